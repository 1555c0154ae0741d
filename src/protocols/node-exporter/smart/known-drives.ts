import * as z from 'zod';
import type { Memory } from '../../../engine/memory.ts';
import { DAY_MS } from '../../../engine/units.ts';
import { errorKinds, recentSamples, type Smart } from '../../drive.ts';
import type { DriveIdentity } from './reading.ts';

/** The collectors only have the present, and nothing about a disk that sleeps. */
export interface KnownDrive extends DriveIdentity {
  /** The first one and the last one of each day, the oldest first. Only the newest has more than its errors. */
  readonly samples: readonly Smart[];
  /** A new drive has appeared while this one was missing. */
  readonly isReplaced?: boolean | undefined;
}

const SMART_DRIVE = 'smart_drive';

const text = z.string().optional();
const number = z.number().optional();
const flag = z.boolean().optional();

const sampleSchema = z.object({
  atMs: number,
  hasPassed: flag,
  hasCriticalWarning: flag,
  isWornOut: flag,
  isTooHot: flag,
  isSpareLow: flag,
  isSsd: flag,
  failingAttributes: z.array(z.string()).optional(),
  wearRatio: number,
  celsius: number,
  powerOnHours: number,
  errors: z.partialRecord(z.enum(errorKinds), number).optional(),
});

const driveSchema = z.object({
  collector: z.enum(['smartmon', 'nvme']),
  slot: z.string(),
  device: text,
  serial: text,
  wwn: text,
  model: text,
  samples: z.array(sampleSchema),
  isReplaced: flag,
});

function parseDrive(value: string): KnownDrive | undefined {
  try {
    return driveSchema.parse(JSON.parse(value));
  } catch {
    return undefined;
  }
}

export const recallDrives = (memory: Memory): readonly KnownDrive[] =>
  Array.from(memory.get(SMART_DRIVE).values(), parseDrive).filter((drive) => drive !== undefined);

export function rememberDrives(memory: Memory, drives: readonly KnownDrive[]): void {
  const entries = new Map<string, string>();
  for (const drive of drives) {
    const name = `${drive.slot} ${drive.serial ?? drive.wwn ?? ''}`.trim();
    // The schema drops other fields, and gives the rest a fixed order.
    if (drive.samples.length > 0) entries.set(name, JSON.stringify(driveSchema.parse(drive)));
  }
  memory.set(SMART_DRIVE, entries);
}

const withoutUnknown = <T extends object>(values: T): Partial<T> =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as Partial<T>;

const dayOf = ({ atMs = 0 }: Smart) => Math.floor(atMs / DAY_MS);

/** A value that the new sample lacks is carried over, because a failed `smartctl -A` is not a recovery. */
export function addSample(samples: readonly Smart[], sample: Smart): readonly Smart[] {
  const last = samples.at(-1);
  const errors = { ...last?.errors, ...withoutUnknown(sample.errors ?? {}) };
  const newest = { ...last, ...withoutUnknown(sample), celsius: sample.celsius, errors };
  const earlier = samples
    .filter((one, index) => (one.atMs ?? 0) < (sample.atMs ?? 0) && (index === 0 || dayOf(one) < dayOf(sample)))
    .map(({ atMs, errors }) => ({ atMs, errors }));
  return recentSamples([...earlier, newest]);
}
