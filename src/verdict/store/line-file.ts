import type { z } from 'zod';
import { disk, ifExists } from '../../archive/disk.ts';
import { parseStoredJson } from '../../archive/stored-json.ts';
import { cleanTexts } from '../../engine/clean-text.ts';
import { invalidName } from './invalid-files.ts';
import { readStored, readWithSize } from './stored-file.ts';

// Files of JSON lines, to which commands append while `serve` reads and compacts them. They need no lock.

/** Returns an empty text if the file does not exist. */
export const readIfExists = (file: string): string => ifExists(() => readStored(file)) ?? '';

export function parseJson(text: string): unknown {
  try {
    return parseStoredJson(text);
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

const MAX_ATTEMPTS = 5;

/** Appends the entries, and repeats that if the file was replaced in the meantime. */
export function appendLines(file: string, entries: readonly object[]): void {
  if (entries.length === 0) return;
  const text = toText(entries);
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    disk.call('appendDurably', file, text);
    if (`\n${readIfExists(file)}`.includes(`\n${text}`)) return;
  }
  throw new Error(`${file}: another program keeps replacing the file`);
}

/**
 * Replaces the file by the entries that `select` returns for its text. Only one process may do this. A line that is
 * appended to the old file before the replacement is copied here; `appendLines` repeats a later one.
 */
export function compactLines(file: string, select: (text: string) => readonly object[]): void {
  const { size, text } = readWithSize(file);
  disk.call('replaceStart', file, size, toText(select(text)));
}

const MAX_OBSOLETE_LINES = 200;

interface LineFormat<T> {
  readonly schema: z.ZodType<T>;
  /** The lines that no later one replaces. */
  readonly latest: (all: readonly T[]) => ReadonlyMap<string, T>;
}

/** Compacts the file if many of its lines have expired or were replaced, or if one is invalid. In that case, it keeps a copy. */
export function compactExpired<T extends { readonly untilMs: number }>(
  file: string,
  lines: readonly T[],
  { hasInvalid, latest, schema }: LineFormat<T> & { readonly hasInvalid: boolean },
  nowMs: number,
): void {
  const select = (all: readonly T[]) => [...latest(all).values()].filter(({ untilMs }) => nowMs < untilMs);
  const isLong = lines.length > MAX_OBSOLETE_LINES && lines.length - select(lines).length > MAX_OBSOLETE_LINES;
  if (!isLong && !hasInvalid) return;
  compactLines(file, (text) => {
    const valid = parseLines(schema, text);
    if (valid.length < splitLines(text).length) disk.call('replace', invalidName(file), text);
    return select(valid);
  });
}
