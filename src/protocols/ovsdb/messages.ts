import { type ErrorCode, SourceError } from '../../engine/errors.ts';
import { isObject } from '../json.ts';

export type Message = ReturnType<typeof decodeMessage>;

/**
 * Decodes a message of JSON-RPC 1.0 (RFC 7047 section 4). Both sides can send requests, and notifications have the id
 * null.
 * @throws SourceError `protocol`
 */
export function decodeMessage(value: unknown) {
  if (!isObject(value)) throw new SourceError('protocol', 'a message is not a JSON object');
  const { id, method, params, result, error } = value;
  /** Not part of JSON-RPC: `JsonFramer` splits long messages, and sets `more` on every part except the last. */
  const more = value['more'] === true;
  if (method === undefined) {
    if (id === undefined || id === null) throw new SourceError('protocol', 'a message is neither request nor response');
    return { kind: 'response', id, result, error: error ?? undefined, more } as const;
  }
  if (typeof method !== 'string' || !Array.isArray(params))
    throw new SourceError('protocol', 'a message has an invalid method or invalid parameters');
  if (id === undefined || id === null) return { kind: 'notification', method, params, more } as const;
  return { kind: 'request', id, method, params } as const;
}

export const encodeRequest = (id: number | string, method: string, params: readonly unknown[]): string =>
  JSON.stringify({ id, method, params });

export const encodeResponse = (id: unknown, result: unknown, error: unknown = null): string =>
  JSON.stringify({ id, result, error });

/** Maps the error strings of OVSDB (RFC 7047 section 3.1) and of the unixctl protocol to error codes. */
const errorCodes: readonly (readonly [RegExp, ErrorCode])[] = [
  [/^(unknown method|not supported)|is not a valid command/, 'unsupported'],
  [/^(not allowed|permission error)/, 'forbidden'],
  [/^unknown database/, 'not_found'],
  [/^(database not available|resources exhausted|I\/O error|not owner|timed out|canceled)/, 'unavailable'],
];

/** Converts the error of a response or of an operation: a string, or an object with `error` and `details`. */
export function rpcErrorToSourceError(method: string, error: unknown): SourceError {
  const { error: message, details } = isObject(error) ? error : { error };
  const text = String(message);
  const code = errorCodes.find(([pattern]) => pattern.test(text))?.[1] ?? 'protocol';
  return new SourceError(code, `${method}: ${text.trim()}${typeof details === 'string' ? `: ${details}` : ''}`);
}
