import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import * as z from 'zod';
import { disk } from '../../archive/disk.ts';
import { cleanTexts } from '../../engine/clean-text.ts';
import { describeError } from '../../engine/errors.ts';
import { DAY_MS } from '../../engine/units.ts';
import type { KnownThing } from '../../model/inventories/things.ts';
import { invalidName } from '../store/invalid-files.ts';
import { appendLines, parseLines, splitLines } from '../store/line-file.ts';
import { readStored } from '../store/stored-file.ts';
import { type FileFormat, readVersioned } from '../store/versioned-file.ts';
import type { Pattern } from './memory.ts';

const thingKey = z.strictObject({ source: z.string(), target: z.string(), kind: z.string(), name: z.string() });

const thingSchema = thingKey.extend({
  member: z.string().optional(),
  of: thingKey.pick({ kind: true, name: true }).optional(),
  sinceMs: z.number(),
  missingSinceMs: z.number().optional(),
});

const stateSchema = z.strictObject({
  version: z.literal(1).optional(),
  /** Digest of each source's settings. Targets that disappear when the digest changes were removed on purpose. */
  sources: z.record(z.string(), z.string()),
  things: z.array(thingSchema),
});

export interface State {
  readonly sources: Readonly<Record<string, string>>;
  readonly things: readonly KnownThing[];
}

/** 0.9.0 stored an unexplained stop without a value, and stopped warning after a day. Those stops stay excused. */
function dropExpiredStops(state: State): State {
  const expiredBeforeMs = Date.now() - DAY_MS;
  const oldStops = new Set<string>();
  for (const { kind, name, of } of state.things)
    if (kind === 'idle_instance' && Number(of?.name) <= expiredBeforeMs) oldStops.add(name);
  const isExpired = ({ kind, name, of }: KnownThing) =>
    kind === 'unexplained_stop' && of?.name === '' && oldStops.has(name);
  return { ...state, things: state.things.filter((thing) => !isExpired(thing)) };
}

export const stateFormat: FileFormat<State> = {
  name: 'state_file',
  // Earlier releases stored names as the systems reported them.
  schema: stateSchema.transform(cleanTexts).transform(dropExpiredStops),
};

export const emptyState: State = { sources: {}, things: [] };

/**
 * Reads the state. Returns an empty state if the file does not exist.
 * @throws Error with the name of the file if it is unreadable or invalid
 */
export function readState(file: string): State {
  try {
    return readVersioned(file, stateFormat.schema) ?? emptyState;
  } catch (error) {
    throw new Error(`${file}: cannot read the state file: ${describeError(error).slice(0, 200)}`, { cause: error });
  }
}

export function writeState(file: string, { sources, things }: State): void {
  disk.call('replaceDurably', file, `${JSON.stringify({ version: 1, sources, things })}\n`, dirname(file));
}

/** Separate state file for a process that reads only some sources, because two processes must not share a file. */
export const partialStateFile = (file: string, sources: readonly string[]): string =>
  `${file}.part-${sources.toSorted().join('-')}`;

/** The state file, and those of processes that read only some sources. */
export function stateFiles(file: string): readonly string[] {
  const directory = dirname(file);
  const prefix = `${basename(file)}.part-`;
  const names = existsSync(directory) ? readdirSync(directory) : [];
  const partials = names.filter((name) => name.startsWith(prefix) && /^[a-z-]+$/.test(name.slice(prefix.length)));
  return [file, ...partials.map((name) => join(directory, name))];
}

const acceptFile = (file: string): string => `${file}.accept`;

export const appendAcceptances = (file: string, patterns: readonly Pattern[]): void =>
  appendLines(acceptFile(file), patterns);

/** Reads and removes the entries that `rackwatch accept` has written. Keeps a file with invalid lines. @throws an error of `Disk` */
export function takeAcceptances(file: string, take: (patterns: readonly Pattern[]) => void): void {
  const takenFile = `${file}.accept.taken`;
  // A hang can have interrupted the previous call.
  if (!disk.call('exists', takenFile)) {
    if (!disk.call('exists', acceptFile(file))) return;
    // A file that can't be read keeps its name.
    readStored(acceptFile(file));
    // Entries that are written from now on go to a new file.
    disk.call('rename', acceptFile(file), takenFile);
  }
  const text = readStored(takenFile);
  const patterns = parseLines(thingKey.partial(), text);
  take(patterns);
  if (patterns.length === splitLines(text).length) disk.call('remove', takenFile);
  else disk.call('rename', takenFile, invalidName(acceptFile(file)));
}
