import { SourceError } from '../engine/errors.ts';
import { requireAtMost } from '../engine/size-limits.ts';

/** JSON.parse takes up to a microsecond for each list and object, and blocks the event loop. */
const MAX_LISTS_AND_OBJECTS = 100_000;
const MAX_VALUES = 2_000_000;

/** Shorter texts cannot contain that many lists and objects. */
const MIN_CHECKED_LENGTH = 64 * 1024;

/**
 * Like JSON.parse, but rejects responses that would block the event loop for seconds, or fill the memory.
 * @throws SourceError `too_large`, or a SyntaxError whose message quotes part of `text`
 */
export const parseJson = (text: string): unknown =>
  text.length > MIN_CHECKED_LENGTH ? new JsonBudget(MAX_LISTS_AND_OBJECTS, MAX_VALUES).parse(text) : JSON.parse(text);

/** Whether `code` is the character code of [ or {. */
export const isOpeningBracket = (code: number): boolean => code === 0x5b || code === 0x7b;

const QUOTE = 0x22;
const COMMA = 0x2c;
const BACKSLASH = 0x5c;

/** Limits what the parts of one response contain together. Counts before it parses, so that nothing is allocated. */
export class JsonBudget {
  readonly #maxListsAndObjects: number;
  readonly #maxValues: number;
  #listsAndObjects = 0;
  #values = 0;

  constructor(maxListsAndObjects: number, maxValues: number) {
    this.#maxListsAndObjects = maxListsAndObjects;
    this.#maxValues = maxValues;
  }

  /** For a response that may be long. Its limits grow with a limit of more than 64 MiB. */
  static forLongResponse(maxBytes: number): JsonBudget {
    const factor = Math.ceil(maxBytes / 2 ** 26);
    return new JsonBudget(factor * 1_000_000, factor * 3_000_000);
  }

  /** @throws like `parseJson` */
  parse(text: string): unknown {
    let isInString = false;
    for (let index = 0; index < text.length; index++) {
      const code = text.charCodeAt(index);
      // Brackets in a string, such as an instance's description, cost nothing.
      if (code === QUOTE) isInString = !isInString;
      else if (isInString) index += code === BACKSLASH ? 1 : 0;
      else if (code === COMMA) this.#values++;
      else if (isOpeningBracket(code)) this.#listsAndObjects++;
    }
    requireAtMost(this.#listsAndObjects, this.#maxListsAndObjects, 'lists and objects');
    requireAtMost(this.#values, this.#maxValues, 'values');
    return JSON.parse(text);
  }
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
