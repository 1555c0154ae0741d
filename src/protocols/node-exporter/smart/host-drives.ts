import type { Memory } from '../../../engine/memory.ts';
import { DAY_MS } from '../../../engine/units.ts';
import { type DriveReport, type Smart, type Unread, withGrowth } from '../../drive.ts';
import { addSample, type KnownDrive, recallDrives, rememberDrives } from './known-drives.ts';
import { isSameNvmeSample, type Match, matchReadings } from './match-readings.ts';
import { hasIdentity, type Reading, type SmartCollector } from './reading.ts';
import { listReadings } from './readings.ts';
import { driveWithoutSmart, missingFile, sleepingDrive, staleFile, unlistedDrive } from './remedies.ts';

export type SmartDrive = DriveReport & {
  /** Only a current sample confirms that the drive exists. */
  readonly presence: 'confirmed' | 'unconfirmed' | 'replaced';
};

/** Debian's timers run every 15 minutes. */
const MAX_FILE_AGE_MS = 3_600_000;
/** How long the last sample of a sleeping disk proves its health, as with Ceph's samples. */
const MAX_SLEEP_MS = 3 * DAY_MS;
/** After this time, a drive that its working collector no longer lists is taken to be removed. */
const MAX_UNLISTED_MS = 30 * DAY_MS;

interface Context {
  readonly nowMs: number;
  readonly bootMs: number;
  readonly matches: readonly Match[];
}

/** A drive after this read. */
interface Outcome {
  readonly drive: KnownDrive;
  readonly isCurrent: boolean;
  readonly unread: Unread | undefined;
}

/**
 * Reads the files of the smartmon and nvme collectors from node_exporter's page. A drive keeps its last sample until it has
 * a newer one, so that a stale or missing file, a sleeping disk and a restart of rackwatch don't end a fault.
 */
export function readSmartDrives(page: Buffer, memory: Memory, nowMs: number, bootSeconds = 0): readonly SmartDrive[] {
  const bootMs = 1000 * bootSeconds;
  const matches = matchReadings(listReadings(page, bootMs), recallDrives(memory), bootMs);
  const context = { nowMs, bootMs, matches };
  const hasMissing = matches.some(({ known, readings }) => readings.length === 0 && mayBeAsleep(known));
  const outcomes: Outcome[] = [];
  for (const match of matches) {
    const [reading, other] = match.readings;
    // After a reboot, a known disk can sleep under a new name. It must not get a second row.
    if (hasMissing && isUnknownSleeper(match)) continue;
    const outcome = reading ? readListed(match.known, reading, other, context) : readMissing(match.known, context);
    if (outcome) outcomes.push(outcome);
  }
  rememberDrives(
    memory,
    outcomes.map(({ drive }) => drive),
  );
  return outcomes.map((outcome) => toReport(outcome, bootMs));
}

const isFresh = ({ atMs }: Reading, nowMs: number) => Math.abs(nowMs - atMs) <= MAX_FILE_AGE_MS;

const isUnknownSleeper = ({ known, readings }: Match) => !known && readings[0]?.isAsleep === true;

const mayBeAsleep = (known: KnownDrive | undefined) => known?.collector === 'smartmon' && !known.isReplaced;

const sampleAgeMs = ({ samples }: KnownDrive, nowMs: number) => nowMs - (samples.at(-1)?.atMs ?? 0);

const whyAsleep = (drive: KnownDrive, nowMs: number) =>
  sampleAgeMs(drive, nowMs) > MAX_SLEEP_MS ? sleepingDrive : undefined;

/** @param other the reading of smartmon, if the nvme collector has the first */
function readListed(
  known: KnownDrive | undefined,
  reading: Reading,
  other: Reading | undefined,
  context: Context,
): Outcome {
  const { nowMs } = context;
  if (known?.collector === 'nvme' && reading.collector === 'smartmon')
    return { drive: withFailure(known, reading), isCurrent: false, unread: whyMissing('nvme', context) };
  const drive = withReading(known, reading, nowMs);
  if (!isFresh(reading, nowMs))
    return { drive: withFailure(drive, other), isCurrent: false, unread: staleFile(reading.collector) };
  if (reading.smart) return { drive, isCurrent: true, unread: undefined };
  return { drive, isCurrent: false, unread: reading.isAsleep ? whyAsleep(drive, nowMs) : driveWithoutSmart };
}

function withReading(known: KnownDrive | undefined, reading: Reading, nowMs: number): KnownDrive {
  if (known?.serial && reading.serial !== known.serial && isSameNvmeSample(known, reading)) return known;
  const { atMs, collector, device, model = known?.model, serial = known?.serial, slot, smart } = reading;
  const identity = { collector, slot, device, serial, model, wwn: reading.wwn ?? known?.wwn };
  const samples = known?.samples ?? [];
  const isNews = smart && (isFresh(reading, nowMs) || atMs >= (samples.at(-1)?.atMs ?? 0));
  return { ...identity, samples: isNews ? addSample(samples, { ...smart, atMs: atMs || undefined }) : samples };
}

/** smartmon only has the self-assessment of an NVMe drive. It can start a fault, but can't show that one has ended. */
function withFailure(drive: KnownDrive, reading: Reading | undefined): KnownDrive {
  const last: Smart = drive.samples.at(-1) ?? {};
  const isExplained = last.isWornOut || last.isTooHot;
  if (reading?.smart?.hasPassed !== false || reading.atMs <= (last.atMs ?? 0) || isExplained) return drive;
  return { ...drive, samples: addSample(drive.samples, { hasPassed: false, atMs: reading.atMs }) };
}

const readingsOf = (collector: SmartCollector, { matches }: Context) =>
  matches.flatMap(({ readings }) => readings).filter((reading) => reading.collector === collector);

const isWorking = (collector: SmartCollector, context: Context) =>
  readingsOf(collector, context).some((reading) => isFresh(reading, context.nowMs));

function whyMissing(collector: SmartCollector, context: Context): Unread {
  if (isWorking(collector, context)) return unlistedDrive(collector);
  return readingsOf(collector, context).length > 0 ? staleFile(collector) : missingFile(collector);
}

/** Undefined if the drive is forgotten. */
function readMissing(drive: KnownDrive | undefined, context: Context): Outcome | undefined {
  if (!drive) return undefined;
  const { matches, nowMs } = context;
  const outcome = { drive, isCurrent: false, unread: whyMissing(drive.collector, context) };
  if (!isWorking(drive.collector, context)) return outcome;
  if (mayBeAsleep(drive) && matches.some(isUnknownSleeper)) return { ...outcome, unread: whyAsleep(drive, nowMs) };
  if (sampleAgeMs(drive, nowMs) > MAX_UNLISTED_MS) return undefined;
  const hasNewDrive = matches.some(({ known, readings }) => !known && readings[0]?.smart);
  return hasNewDrive ? { ...outcome, drive: { ...drive, isReplaced: true } } : outcome;
}

function toReport({ drive, isCurrent, unread }: Outcome, bootMs: number): SmartDrive {
  const { device, isReplaced, model, samples, serial, slot, wwn } = drive;
  const smart = withGrowth(samples);
  const media = slot.startsWith('nvme') || smart?.isSsd ? 'SSD' : undefined;
  const presence = isCurrent ? 'confirmed' : isReplaced ? 'replaced' : 'unconfirmed';
  const report = { id: slot, device, serial, wwn, model, media, presence } as const;
  // Another drive may have this name since the reboot, so nobody gets the sample, and the findings stay as they are.
  if (unread && smart && !hasIdentity(drive) && (smart.atMs ?? 0) < bootMs)
    return { ...report, unread: { ...unread, isPending: true } };
  return { ...report, smart, unread };
}
