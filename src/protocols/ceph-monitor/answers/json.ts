import { SourceError } from '../../../engine/errors.ts';

/* Type-checked accessors for JSON responses. A value of an unexpected type is treated as missing. */

/** A JSON object. */
export type Item = Readonly<Record<string, unknown>>;

export const isItem = (value: unknown): value is Item =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** @throws SourceError `protocol` if the value is not an object */
export function requireItem(value: unknown, command: string): Item {
  if (isItem(value)) return value;
  throw new SourceError('protocol', `${command}: not an object`);
}

export const itemAt = (item: Item, key: string): Item => (isItem(item[key]) ? item[key] : {});

export const itemsOf = (value: unknown): readonly Item[] => (Array.isArray(value) ? value.filter(isItem) : []);

export const itemsAt = (item: Item, key: string): readonly Item[] => itemsOf(item[key]);

export const entriesAt = (item: Item, key: string): readonly (readonly [string, Item])[] =>
  Object.entries(itemAt(item, key)).filter((entry): entry is [string, Item] => isItem(entry[1]));

/** Maps the number in field `key` of each item to the result of `read`. Skips missing and negative numbers. */
export const indexItems = <T>(items: readonly Item[], key: string, read: (item: Item) => T): ReadonlyMap<number, T> =>
  new Map(
    items.flatMap((item) => {
      const id = numberAt(item, key);
      return id === undefined || id < 0 ? [] : [[id, read(item)] as const];
    }),
  );

export function numberAt(item: Item, key: string): number | undefined {
  const value = item[key];
  return typeof value === 'number' && Number.isFinite(value) ? value : undefined;
}

export function textAt(item: Item, key: string): string | undefined {
  const value = item[key];
  return typeof value === 'string' && value !== '' ? value : undefined;
}

export const textsAt = (item: Item, key: string): readonly string[] =>
  Array.isArray(item[key]) ? item[key].filter((value): value is string => typeof value === 'string') : [];
