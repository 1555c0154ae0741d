import { join } from 'node:path';
import type { Measure } from '../usage/measures.ts';
import type { Usage } from '../usage/usage.ts';
import type { WeekFolders } from './week-folders.ts';

/* The last readings of the instances' counters, so that the next process can count the use in between.
 * Only a stop saves them: in each checkpoint, they would triple what the archive writes. */

interface Stored {
  readonly measure: Measure;
  readonly readings: readonly (readonly [id: string, atMs: number, total: number])[];
}

const fileIn = (folders: WeekFolders): string => join(folders.root, 'counters.v1.jsonl');

export function loadCounters(folders: WeekFolders, usage: Usage): void {
  for (const { measure, readings } of folders.read<Stored>(fileIn(folders)))
    for (const [id, atMs, total] of readings) usage.increaseOf(measure, id).last ??= { atMs, total };
}

export const deleteCounters = (folders: WeekFolders): void => folders.replace(fileIn(folders), []);

export function saveCounters(folders: WeekFolders, usage: Usage): void {
  const records = [...usage.increases].map(
    ([measure, byId]): Stored => ({
      measure,
      readings: [...byId].flatMap(([id, { last }]) => (last ? [[id, Math.round(last.atMs), last.total] as const] : [])),
    }),
  );
  folders.replace(fileIn(folders), records);
}
