import { sumErrors } from '../../drive.ts';
import type { KnownDrive } from './known-drives.ts';
import { hasIdentity, type Reading } from './reading.ts';

/** A drive with all that is known about it. It has readings, a past, or both. */
export interface Match {
  known?: KnownDrive | undefined;
  /** One for each collector that lists it. */
  readonly readings: Reading[];
}

type Test = (known: KnownDrive, reading: Reading) => boolean;

const hasSameIdentity: Test = (known, { serial, wwn }) =>
  serial && known.serial ? serial === known.serial : wwn !== undefined && wwn === known.wwn;

/** After a hot swap, node_exporter has the serial number of the new drive, and the file still has the values of the old one. */
export const isSameNvmeSample: Test = (known, { atMs, collector, slot }) =>
  collector === 'nvme' && known.collector === 'nvme' && known.slot === slot && known.samples.at(-1)?.atMs === atMs;

/** Finds the known drive of each reading. The known drives without a reading come last. */
export function matchReadings(
  readings: readonly Reading[],
  drives: readonly KnownDrive[],
  bootMs: number,
): readonly Match[] {
  const matches = groupReadings(readings);
  const free = new Set(drives);
  const tests: readonly Test[] = [
    isSameNvmeSample,
    // Cheap drives can share a serial number.
    (known, reading) => hasSameIdentity(known, reading) && known.slot === reading.slot,
    hasSameIdentity,
    (known, reading) => known.slot === reading.slot && !known.isReplaced && mayBeSame(known, reading, bootMs),
  ];
  for (const test of tests)
    for (const match of matches.filter(({ known }) => !known)) {
      match.known = [...free].find((known) => match.readings.some((reading) => test(known, reading)));
      if (match.known) free.delete(match.known);
    }
  // A drive that only had a device name has lost its identity to the drive that has this name now.
  const missing = [...free].filter((known) => hasIdentity(known) || !readings.some(({ slot }) => slot === known.slot));
  return [...matches, ...missing.map((known) => ({ known, readings: [] }))];
}

/** Both collectors can list an NVMe drive. */
function groupReadings(readings: readonly Reading[]): readonly Match[] {
  const matches: Match[] = [];
  for (const reading of readings) {
    const isSame = ({ collector, serial, slot }: Reading) =>
      collector !== reading.collector && (serial && reading.serial ? serial === reading.serial : slot === reading.slot);
    const match = matches.find((one) => one.readings.every(isSame));
    if (match) match.readings.push(reading);
    else matches.push({ readings: [reading] });
  }
  return matches;
}

/** Allows for drives that count their hours coarsely. */
const SPARE_HOURS = 24;

/** For a drive in the same slot. If it is another one, the difference between their counters would look like new errors. */
function mayBeSame(known: KnownDrive, reading: Reading, bootMs: number): boolean {
  if (hasIdentity(known) && hasIdentity(reading)) return false;
  if (!reading.smart) return true;
  const last = known.samples.at(-1) ?? {};
  const { atMs = 0, powerOnHours } = last;
  const addedHours = (reading.smart.powerOnHours ?? Number.NaN) - (powerOnHours ?? Number.NaN);
  if (addedHours < 0 || addedHours > (reading.atMs - atMs) / 3_600_000 + SPARE_HOURS) return false;
  return atMs >= bootMs || (!hasIdentity(known) && sumErrors(last) === sumErrors(reading.smart));
}
