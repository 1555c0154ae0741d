import type { Logger } from 'pino';
import * as z from 'zod';
import { archiveFile, createArchive } from '../../archive/folder.ts';
import { cleanTexts } from '../../engine/clean-text.ts';
import { clusterParts } from '../../engine/cluster-part.ts';
import type { SystemEvent } from '../../model/events/event.ts';
import { eventLevels } from '../../model/events/event.ts';
import type { FailedStart } from '../../model/events/failed-starts.ts';
import type { Stop } from '../../model/events/stops.ts';
import type { ThingKind } from '../../model/things.ts';
import { thingOf } from '../../model/things.ts';
import { stopReasons } from '../../sources/lxd/facts.ts';
import { replaceFile } from '../store/line-file.ts';
import { readOrMoveAside, readVersioned } from '../store/versioned-file.ts';

export interface StoredEvents {
  /** The newest first. */
  readonly events: readonly SystemEvent[];
  readonly failedStarts: readonly FailedStart[];
}

/** The times that `Date` can represent. */
const time = z.number().min(0).max(8.64e15);

const eventSchema = z.object({
  id: z.string(),
  atMs: time,
  firstAtMs: time,
  count: z.number(),
  source: z.string(),
  level: z.enum(eventLevels),
  thing: z
    .object({ kind: z.string(), keys: z.array(z.string()) })
    .transform(({ keys, kind }) => thingOf(kind as ThingKind, ...keys)),
  name: z.string(),
  member: z.string().optional(),
  part: z.enum(clusterParts),
  text: z.string(),
  isExplained: z.boolean(),
});

const recordSchema = z.object({ instance: z.string(), uuid: z.string().optional(), atMs: time, noticedAtMs: time });
const failedStartSchema = recordSchema.extend({ error: z.string(), isNew: z.boolean() });

const fileSchema = z.object({ events: z.array(eventSchema), failedStarts: z.array(failedStartSchema) });

const fileOf = (stateFile: string): string => archiveFile(stateFile, 'events.v1.json');

export const readEvents = (stateFile: string, log: Logger, isWriter: boolean): StoredEvents | undefined =>
  readOrMoveAside(fileOf(stateFile), () => cleanTexts(readVersioned(fileOf(stateFile), fileSchema)), log, isWriter);

export function writeEvents(stateFile: string, { events, failedStarts }: StoredEvents): void {
  createArchive(stateFile);
  replaceFile(fileOf(stateFile), JSON.stringify({ version: 1, events, failedStarts }));
}

const stopsSchema = z.object({ stops: z.array(recordSchema.extend({ reason: z.enum(stopReasons) })) });

const stopsFileOf = (stateFile: string): string => archiveFile(stateFile, 'stops.v1.json');

export function readStops(stateFile: string, log: Logger, isWriter: boolean): readonly Stop[] | undefined {
  const file = stopsFileOf(stateFile);
  return readOrMoveAside(file, () => cleanTexts(readVersioned(file, stopsSchema)), log, isWriter)?.stops;
}

export function writeStops(stateFile: string, stops: readonly Stop[]): void {
  createArchive(stateFile);
  replaceFile(stopsFileOf(stateFile), JSON.stringify({ version: 1, stops }));
}
