import { SourceError } from '../../engine/errors.ts';
import { parseJson as parse } from '../json.ts';

/**
 * Helpers for FRR's JSON. Fields that are missing or have an unexpected type are unknown, never 0. An unexpected type
 * of a list or object is an error, because otherwise its content would seem to be gone.
 */
export type JsonObject = Readonly<Record<string, unknown>>;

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

const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** An empty object for other types. */
export const objectOf = (value: unknown): JsonObject => (isObject(value) ? value : {});

/** An empty list for other types. */
export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export const objectIn = (object: unknown, key: string): JsonObject => objectOf(objectOf(object)[key]);

export const listIn = (object: unknown, key: string): readonly unknown[] => listOf(objectOf(object)[key]);

/**
 * An empty object if the value is missing.
 * @param name name of the value for the error
 * @throws SourceError protocol for other types
 */
export function readObject(value: unknown, name: string): JsonObject {
  if (value === undefined) return {};
  if (isObject(value)) return value;
  throw new SourceError('protocol', `${name} is not an object: ${excerpt(value)}`);
}

/**
 * An empty list if the value is missing. FRR prints an empty object for some empty lists.
 * @throws SourceError protocol for other types
 */
export function readList(value: unknown, name: string): readonly unknown[] {
  if (value === undefined || (isObject(value) && Object.keys(value).length === 0)) return [];
  if (Array.isArray(value)) return value;
  throw new SourceError('protocol', `${name} is not a list: ${excerpt(value)}`);
}

export const excerpt = (value: unknown): string => String(JSON.stringify(value)).slice(0, 80);

export function numberIn(object: unknown, key: string): number | undefined {
  const value = objectOf(object)[key];
  return typeof value === 'number' && Number.isFinite(value) ? value : undefined;
}

/** FRR counts in 32 bits. After an underflow, values are slightly below 2^32, or negative. */
const MAX_COUNT = 2 ** 31;

/** A gauge, such as the number of prefixes; undefined after an underflow. */
export function countIn(object: unknown, key: string): number | undefined {
  const value = numberIn(object, key);
  return value === undefined || value < 0 || value > MAX_COUNT ? undefined : value;
}

/** A counter, which can exceed 2^31. Undefined if it is negative, above 2^53, or exactly 2^32 - 1. */
export function totalIn(object: unknown, key: string): number | undefined {
  const value = numberIn(object, key);
  return value === undefined || value < 0 || value > Number.MAX_SAFE_INTEGER || value === 2 ** 32 - 1
    ? undefined
    : value;
}

/** An AS number: a number, or a string in dot notation (RFC 5396), which depends on `bgp as-notation`. */
export function asNumberIn(object: unknown, key: string): number | undefined {
  const value = objectOf(object)[key];
  if (typeof value === 'number') return Number.isInteger(value) && value >= 0 && value < 2 ** 32 ? value : undefined;
  const [, high = '0', low] = /^(?:(\d{1,10})\.)?(\d{1,10})$/.exec(typeof value === 'string' ? value : '') ?? [];
  if (low === undefined) return undefined;
  const number = Number(high) * 65_536 + Number(low);
  const isValid = number < 2 ** 32 && (high === '0' || Number(low) < 65_536);
  return isValid ? number : undefined;
}

/** Undefined for empty strings. */
export function textIn(object: unknown, key: string): string | undefined {
  const value = objectOf(object)[key];
  return typeof value === 'string' && value !== '' ? value : undefined;
}

export const isSet = (object: unknown, key: string): boolean => objectOf(object)[key] === true;
