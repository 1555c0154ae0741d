import { closeSync, constants, fchownSync, fsyncSync, openSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { z } from 'zod';
import { cleanTexts } from '../engine/clean-text.ts';
import { readStored } from './stored-file.ts';

// Files of JSON lines, to which commands append while `serve` reads and compacts them. They need no lock.

export const isNotFound = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'ENOENT';

/** Returns an empty text if the file does not exist. */
export function readIfExists(file: string): string {
  try {
    return readStored(file);
  } catch (error) {
    if (isNotFound(error)) return '';
    throw error;
  }
}

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export const splitLines = (text: string): readonly string[] => text.split('\n').filter((line) => line.trim() !== '');

/** Parses JSON lines. Ignores invalid ones. */
export const parseLines = <T>(schema: z.ZodType<T>, text: string): readonly T[] =>
  splitLines(text).flatMap((line) => {
    const { data, success } = schema.safeParse(parseJson(line));
    return success ? [cleanTexts(data)] : [];
  });

const toText = (entries: readonly object[]): string => entries.map((entry) => `${JSON.stringify(entry)}\n`).join('');

export function replaceFile(file: string, text: string): void {
  writeFileSync(`${file}.new`, text, { mode: 0o600 });
  renameSync(`${file}.new`, file);
}

const MAX_ATTEMPTS = 5;

/**
 * Appends the entries, and repeats that if the file was replaced in the meantime. If run as root, gives the file the
 * owner of the state file.
 */
export function appendLines(file: string, entries: readonly object[], stateFile: string): void {
  if (entries.length === 0) return;
  const text = toText(entries);
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    append(file, text, stateFile);
    if (`\n${readIfExists(file)}`.includes(`\n${text}`)) return;
  }
  throw new Error(`${file}: another program keeps replacing the file`);
}

function append(file: string, text: string, stateFile: string): void {
  // Root must not follow a symbolic link, which the user of the service could have created.
  const { O_APPEND, O_CREAT, O_NOFOLLOW, O_RDWR } = constants;
  const descriptor = openSync(file, O_RDWR | O_APPEND | O_CREAT | O_NOFOLLOW, 0o600);
  try {
    if (process.getuid?.() === 0) {
      const { gid, uid } = statSync(stateFile, { throwIfNoEntry: false }) ?? statSync(dirname(stateFile));
      fchownSync(descriptor, uid, gid);
    }
    // A full disk or an editor can leave the last line without its end.
    const existing = readStored(file, descriptor);
    writeFileSync(descriptor, existing === '' || existing.endsWith('\n') ? text : `\n${text}`);
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Replaces the file by the entries that `select` returns for its text. Only one process may do this. A line that is
 * appended to the old file before the replacement is copied here; `appendLines` repeats a later one.
 */
export function compactLines(file: string, select: (text: string) => readonly object[]): void {
  const descriptor = openSync(file, 'r');
  try {
    const entries = select(readStored(file, descriptor));
    writeFileSync(`${file}.new`, toText(entries), { mode: 0o600, flush: true });
    renameSync(`${file}.new`, file);
    // The descriptor is at the end of what was read above.
    const appended = readStored(file, descriptor);
    if (appended !== '') append(file, appended, file);
  } finally {
    closeSync(descriptor);
  }
}
