import { statSync } from 'node:fs';
import { userInfo } from 'node:os';
import type * as z from 'zod';
import { describeError } from '../engine/errors.ts';
import { FileLimitError, readLimited } from '../engine/limited-file.ts';
import { decodeText, type FileText, MAX_TEXT_BYTES } from '../protocols/text-file.ts';

export function tryReadText(file: string): FileText {
  try {
    return decodeText(readLimited(file, MAX_TEXT_BYTES));
  } catch (error) {
    return { fault: describeFileError(error) };
  }
}

/** Undefined if the file is missing, forbidden or damaged. */
export function readJsonFile<T>(file: string, schema: z.ZodType<T>): T | undefined {
  try {
    return schema.parse(JSON.parse(tryReadText(file).text ?? ''));
  } catch {
    return undefined;
  }
}

/** Returns the part of the message that follows the file name, such as `does not exist`. */
export function describeFileError(error: unknown): string {
  if (error instanceof FileLimitError) return error.fault;
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  const messages: Readonly<Record<string, string>> = {
    ENOENT: 'does not exist',
    ENOTDIR: 'does not exist: a part of its path is not a folder',
    EACCES: `cannot be read by ${describeUser()}`,
    EPERM: `cannot be read by ${describeUser()}`,
    EISDIR: 'is a folder, not a file',
    ELOOP: 'is a loop of symbolic links',
  };
  return messages[code] ?? `cannot be read: ${describeError(error)}`;
}

/** Returns a warning if every user can read the file. */
export function checkWorldReadable(file: string): string | undefined {
  const { mode } = statSync(file);
  return (mode & 0o004) === 0 ? undefined : 'can be read by every user of this host: chmod 640 or 600';
}

function describeUser(): string {
  try {
    return `the user ${userInfo().username}`;
  } catch {
    return `the user ${process.getuid?.() ?? '?'}`;
  }
}
