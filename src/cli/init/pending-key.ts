import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { readText } from '../../protocols/text-file.ts';
import { replaceFile } from '../replace-file.ts';
import { keepAsOld } from './files.ts';

const schema = z.object({
  version: z.literal(1),
  endpoint: z.string(),
  /** SHA-256 of the server's certificate. */
  pin: z.string(),
  /** SHA-256 of the token. */
  tokenDigest: z.string(),
  identity: z.object({ certificate: z.string(), key: z.string() }),
});

/** A new key, from before its token is sent until the configuration names it. A token works only once. */
export type PendingKey = z.output<typeof schema>;

const fileIn = (folder: string): string => join(folder, '.pending-key.json');

export function readPendingKey(folder: string): PendingKey | undefined {
  const file = fileIn(folder);
  if (!existsSync(file)) return undefined;
  const text = readText(file);
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    keepAsOld(file);
    process.stdout.write(`! ${file} is damaged or from a newer release, and was moved to ${file}.old.\n`);
    return undefined;
  }
}

/** Without a key, it deletes the file. */
export function setPendingKey(folder: string, key: PendingKey | undefined): void {
  if (key) replaceFile(fileIn(folder), JSON.stringify(key), 0o600);
  else rmSync(fileIn(folder), { force: true });
}
