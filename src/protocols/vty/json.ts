import { SourceError } from '../../engine/errors.ts';
import { isObject, type JsonObject, numberIn, objectOf, parseJson as parse } from '../json.ts';

/*
 * Helpers for FRR's JSON. `readObject` and `readList` throw for a wrong type, because an empty result would look as if
 * all items were gone.
 */

/** @throws SourceError protocol */
export function parseJson(text: string, command: string): unknown {
  // Some versions print nothing for a protocol or address family that is not configured.
  if (text.trim() === '') return {};
  try {
    return parse(text);
  } catch (cause) {
    if (cause instanceof SourceError) throw new SourceError(cause.code, `${command}: ${cause.message}`);
    throw new SourceError('protocol', `the reply to ${command} is not JSON: ${firstLine(text)}`, { cause });
  }
}

export const firstLine = (text: string): string => (text.trim().split('\n', 1)[0] as string).slice(0, 120);

/**
 * Returns an empty object if the value is missing.
 * @param name name of the value in the error message
 * @throws SourceError protocol for other types
 */
export function readObject(value: unknown, name: string): JsonObject {
  if (value === undefined) return {};
  if (isObject(value)) return value;
  throw new SourceError('protocol', `${name} is not an object: ${excerpt(value)}`);
}

/**
 * Returns an empty list if the value is missing. FRR prints an empty object for some empty lists.
 * @throws SourceError protocol for other types
 */
export function readList(value: unknown, name: string): readonly unknown[] {
  if (value === undefined || (isObject(value) && Object.keys(value).length === 0)) return [];
  if (Array.isArray(value)) return value;
  throw new SourceError('protocol', `${name} is not a list: ${excerpt(value)}`);
}

export const excerpt = (value: unknown): string => String(JSON.stringify(value)).slice(0, 80);

/** FRR uses 32-bit integers for counts. After an underflow, values are slightly below 2^32, or negative. */
const MAX_COUNT = 2 ** 31;

/** Reads a gauge, such as the number of prefixes. Returns undefined if it has underflowed. */
export function countIn(object: unknown, key: string): number | undefined {
  const value = numberIn(object, key);
  return value === undefined || value < 0 || value > MAX_COUNT ? undefined : value;
}

/** Reads a counter, which can exceed 2^31. Returns undefined if it is negative, above 2^53, or exactly 2^32 - 1. */
export function counterIn(object: unknown, key: string): number | undefined {
  const value = numberIn(object, key);
  return value === undefined || value < 0 || value > Number.MAX_SAFE_INTEGER || value === 2 ** 32 - 1
    ? undefined
    : value;
}

/** Reads an AS number. FRR prints a number or a string in dot notation (RFC 5396), depending on `bgp as-notation`. */
export function asnIn(object: unknown, key: string): number | undefined {
  const value = objectOf(object)[key];
  if (typeof value === 'number') return Number.isInteger(value) && value >= 0 && value < 2 ** 32 ? value : undefined;
  const [, high = '0', low] = /^(?:(\d{1,10})\.)?(\d{1,10})$/.exec(typeof value === 'string' ? value : '') ?? [];
  if (low === undefined) return undefined;
  const number = Number(high) * 65_536 + Number(low);
  const isValid = number < 2 ** 32 && (high === '0' || Number(low) < 65_536);
  return isValid ? number : undefined;
}

export const isSet = (object: unknown, key: string): boolean => objectOf(object)[key] === true;
