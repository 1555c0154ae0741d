import { createHash } from 'node:crypto';
import { WebUrl } from '../protocols/http/web-url.ts';
import { Secret } from '../protocols/secret.ts';
import { tryReadText } from './configured-file.ts';
import { fileKindOf } from './file-paths.ts';

/** A hash of the values and of the files and secrets that they refer to. Never store it: it depends on secrets. */
export function fingerprintOf(values: Readonly<Record<string, unknown>>): string {
  // Not an arrow function: `this[key]` is the original value, while `value` is the result of its toJSON.
  const text = JSON.stringify(values, function (this: Readonly<Record<string, unknown>>, key, value: unknown) {
    const original = this[key];
    if (original instanceof Secret) return tryReveal(original);
    if (original instanceof WebUrl) return original.reveal();
    if (original instanceof Map) return [...original];
    return typeof value === 'string' && fileKindOf(key) !== undefined ? [value, tryReadText(value)] : value;
  });
  return createHash('sha256').update(text).digest('base64');
}

/** Ignores an unreadable secret: the code that uses the secret reports the error. */
function tryReveal(secret: Secret): string | undefined {
  try {
    return secret.reveal();
  } catch {
    return undefined;
  }
}
