import { hash } from 'node:crypto';

/** Control characters, halves of surrogate pairs, line separators, and characters that change the direction of text. */
const unsafe = /[\p{Cc}\p{Cs}\u2028\u2029\u202a-\u202e\u2066-\u2069]+/gu;

/** Matches all unsafe text, and also valid surrogate pairs. Much faster than `unsafe`. */
const suspicious = /[^\x20-\x7e\u00a0-\u2027]/;

/** No real name, path or message is longer. */
export const MAX_NAME_LENGTH = 4096;
/** Far below the limit, so that an id that contains a shortened name is not shortened again. */
const KEPT_LENGTH = 100;

/**
 * Replaces characters that a terminal or a URL encoder would not treat as text by a space. Shortens a very long text,
 * and ends it with a digest, so that different names stay different.
 */
export function cleanText(text: string): string {
  if (text.length > MAX_NAME_LENGTH)
    return `${cleanText(text.slice(0, KEPT_LENGTH))}…${hash('sha256', text).slice(0, 12)}`;
  return suspicious.test(text) ? text.replaceAll(unsafe, ' ') : text;
}

/** Lists without unsafe text. Sources reuse unchanged ones in the next cycle. */
const cleanLists = new WeakSet<object>();

/** Applies `cleanText` to all strings in plain data. Returns the same object unless something has changed in it. */
export function cleanTexts<T>(value: T): T {
  if (typeof value === 'string') return cleanText(value) as T;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return cleanList(value) as T;
  if (value instanceof Map) return ifChanged(value, [...value], (entries) => new Map(entries)) as T;
  if (value instanceof Set) return ifChanged(value, [...value], (items) => new Set(items)) as T;
  return Object.getPrototypeOf(value) === Object.prototype
    ? (cleanObject(value as Record<string, unknown>) as T)
    : value;
}

/** Short lists are checked faster than they are remembered. */
const MIN_REMEMBERED_LENGTH = 16;

function cleanList<T>(list: readonly T[]): readonly T[] {
  const isLong = list.length >= MIN_REMEMBERED_LENGTH;
  if (isLong && cleanLists.has(list)) return list;
  if (list.some((item) => !Object.is(cleanTexts(item), item))) return list.map((item) => cleanTexts(item));
  if (isLong) cleanLists.add(list);
  return list;
}

function ifChanged<C, T>(collection: C, items: readonly T[], create: (items: readonly T[]) => C): C {
  const cleanItems = cleanList(items);
  return cleanItems === items ? collection : create(cleanItems);
}

function cleanObject(object: Record<string, unknown>): Record<string, unknown> {
  let result = object;
  for (const key in object) {
    const value = cleanTexts(object[key]);
    if (!Object.is(value, object[key])) result = { ...result, [key]: value };
  }
  return result;
}
