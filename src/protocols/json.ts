import { SourceError } from '../engine/errors.ts';

/** JSON.parse takes up to a microsecond for each list and object, and blocks the event loop. */
const MAX_LISTS_AND_OBJECTS = 100_000;

/** Shorter texts cannot contain that many lists and objects. */
const MIN_CHECKED_LENGTH = 64 * 1024;

/**
 * Like JSON.parse, but rejects responses with so many brackets that they would block the event loop for seconds.
 * @throws SourceError `too_large`, or a SyntaxError whose message quotes part of `text`
 */
export function parseJson(text: string): unknown {
  if (text.length > MIN_CHECKED_LENGTH && hasTooManyBrackets(text))
    throw new SourceError('too_large', `the response has more than ${MAX_LISTS_AND_OBJECTS} lists and objects`);
  return JSON.parse(text);
}

/** Whether `code` is the character code of [ or {. */
export const isOpeningBracket = (code: number): boolean => code === 0x5b || code === 0x7b;

function hasTooManyBrackets(text: string): boolean {
  let count = 0;
  for (let index = 0; index < text.length; index++)
    if (isOpeningBracket(text.charCodeAt(index)) && ++count > MAX_LISTS_AND_OBJECTS) return true;
  return false;
}

/** The responses of supported servers are nested at most a dozen levels deep. */
const MAX_DEPTH = 100;

/** Call on entering a list or object. @throws SourceError `protocol` if the new depth exceeds `MAX_DEPTH` */
export function incrementDepth(depth: number): number {
  if (depth >= MAX_DEPTH) throw new SourceError('protocol', `the response has more than ${MAX_DEPTH} nested levels`);
  return depth + 1;
}

/* Accessors for parsed JSON. A value of an unexpected type is treated as missing, and a missing number is never 0. */

export type JsonObject = Readonly<Record<string, unknown>>;

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** @throws SourceError `protocol` if the value is not an object */
export function requireObject(value: unknown, name: string): JsonObject {
  if (isObject(value)) return value;
  throw new SourceError('protocol', `${name}: not an object`);
}

export const objectOf = (value: unknown): JsonObject => (isObject(value) ? value : {});

export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export const objectsOf = (value: unknown): JsonObject[] => listOf(value).filter(isObject);

export const objectIn = (object: unknown, key: string): JsonObject => objectOf(objectOf(object)[key]);

export const listIn = (object: unknown, key: string): readonly unknown[] => listOf(objectOf(object)[key]);

export const objectsIn = (object: unknown, key: string): JsonObject[] => objectsOf(objectOf(object)[key]);

export const entriesIn = (object: unknown, key: string): readonly (readonly [string, JsonObject])[] =>
  Object.entries(objectIn(object, key)).filter((entry): entry is [string, JsonObject] => isObject(entry[1]));

export function numberIn(object: unknown, key: string): number | undefined {
  const value = objectOf(object)[key];
  return typeof value === 'number' && Number.isFinite(value) ? value : undefined;
}

/** Returns undefined for an empty string. */
export function textIn(object: unknown, key: string): string | undefined {
  const value = objectOf(object)[key];
  return typeof value === 'string' && value !== '' ? value : undefined;
}

export const textsIn = (object: unknown, key: string): readonly string[] =>
  listIn(object, key).filter((value) => typeof value === 'string');

/** Maps the number in the field `key` of each object to the result of `read`. Skips missing and negative numbers. */
export function indexObjects<T>(
  objects: readonly JsonObject[],
  key: string,
  read: (object: JsonObject) => T,
): ReadonlyMap<number, T> {
  const index = new Map<number, T>();
  for (const object of objects) {
    const id = numberIn(object, key);
    if (id !== undefined && id >= 0) index.set(id, read(object));
  }
  return index;
}
