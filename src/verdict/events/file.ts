import * as z from 'zod';
import { disk } from '../../archive/disk.ts';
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
import { type FileFormat, type FileUser, VersionedFile } from '../store/versioned-file.ts';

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
  isYoung: z.boolean().optional(),
});

const recordSchema = z.object({ instance: z.string(), uuid: z.string().optional(), atMs: time, noticedAtMs: time });
const failedStartSchema = recordSchema.extend({ error: z.string(), isNew: z.boolean() });

const fileSchema = z.object({ events: z.array(eventSchema), failedStarts: z.array(failedStartSchema) });

const stopsSchema = z.object({ stops: z.array(recordSchema.extend({ reason: z.enum(stopReasons) })) });

const eventsFormat: FileFormat<StoredEvents> = { name: 'the events', schema: fileSchema.transform(cleanTexts) };

const stopsFormat: FileFormat<{ readonly stops: readonly Stop[] }> = {
  name: 'the stops of instances',
  schema: stopsSchema.transform(cleanTexts),
};

export const openEventFiles = (stateFile: string, user: FileUser) => ({
  stateFile,
  events: new VersionedFile(archiveFile(stateFile, 'events.v1.json'), eventsFormat, user),
  stops: new VersionedFile(archiveFile(stateFile, 'stops.v1.json'), stopsFormat, user),
});

export type EventFiles = ReturnType<typeof openEventFiles>;

/** @returns false if the file is unread */
export const writeInArchive = <Content>(stateFile: string, file: VersionedFile<Content>, content: Content): boolean =>
  file.write((path) => {
    createArchive(stateFile);
    disk.call('replace', path, JSON.stringify({ version: 1, ...content }));
  });
