import * as z from 'zod';
import { Secret } from '../protocols/secret.ts';
import { readText } from '../protocols/text-file.ts';

/** Schema of a key that ends in `_file` and names a file with a secret. Trailing newlines are ignored. */
export const secretFile = () =>
  z
    .string()
    .min(1)
    .transform((path) => new Secret(() => withoutLineEnd(readText(path))));

/** Editors and `echo` end a file with a newline, which Kubernetes keeps when it turns the file into a variable. */
const withoutLineEnd = (text: string): string => text.replace(/[\r\n]\s*$/, '');

const inlineSecretError =
  'secrets are not allowed in the configuration: use `{ env: NAME }` for an environment variable, or the key that ends in _file';

/** A secret in the environment: `{ env: NAME }`. */
export const secretEnv = () =>
  z
    .strictObject(
      { env: z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, 'not the name of an environment variable') },
      { error: ({ code }) => (code === 'invalid_type' ? inlineSecretError : undefined) },
    )
    .transform(({ env }) => new Secret(() => readVariable(env)));

function readVariable(name: string): string {
  const value = process.env[name];
  if (value === undefined) throw new Error(`the environment variable ${name} is not set`);
  return withoutLineEnd(value);
}
