import { DAY_MS } from '../engine/units.ts';

/** Sources omit what they do not know. */
type Optional<T> = { readonly [K in keyof T]?: T[K] | undefined };

/** What one source knows about a physical drive. */
export type DriveReport = {
  /** The source's own name of the drive, unique on its server. */
  readonly id: string;
} & Optional<{
  /** Never a placeholder. */
  serial: string;
  /** See `wwnOf`. */
  wwn: string;
  model: string;
  /** `HDD` or `SSD`. */
  media: string;
  sizeBytes: number;
  bay: string;
  /** Such as `sda`. It changes at reboots. */
  device: string;
  /** The port, as in /dev/disk/by-path. */
  path: string;
  isRemovable: boolean;
  /** Daemons of Ceph, such as `osd.5`. */
  daemons: readonly string[];
  /** A local storage pool. */
  pool: string;
  /** Used share of the rated writes. It can exceed 1. */
  wearRatio: number;
  /** The latest time at which Ceph expects the failure. */
  failsByMs: number;
  smart: Smart;
  unread: Unread;
}>;

/** Why the current health of a drive is unknown. */
export interface Unread {
  readonly reason: string;
  readonly remedy: string;
  /** No answer has arrived, so that earlier faults may still exist. */
  readonly isPending?: boolean;
}

export const errorKinds = ['reallocated', 'pending', 'uncorrectable', 'reported', 'media'] as const;
export type ErrorCounts = Optional<Record<(typeof errorKinds)[number], number>>;

export type Smart = Optional<{
  /** Time of a stored sample. */
  atMs: number;
  /** The self-assessment and the critical warning, apart from what `isWornOut` and `isTooHot` explain. */
  hasPassed: boolean;
  hasCriticalWarning: boolean;
  /** By the drive's own thresholds. */
  isWornOut: boolean;
  isTooHot: boolean;
  hasFailedSelfTest: boolean;
  /** The other ATA attributes that fail now, such as `184 End-to-End_Error`. */
  failingAttributes: readonly string[];
  /** Only set for ATA. */
  isSsd: boolean;
  isSpareLow: boolean;
  wearRatio: number;
  /** Its wear contradicts its other values. `wearRatio` is absent, and a copy of that wear is wrong as well. */
  hasImplausibleWear: boolean;
  celsius: number;
  powerOnHours: number;
  errors: ErrorCounts;
  /** The increase of `errors`, and their sum in each sample, within `GROWTH_DAYS`. */
  growth: ErrorCounts;
  trend: readonly number[];
}>;

const GROWTH_DAYS = 30;

export function sumErrors({ errors = {} }: Smart = {}): number | undefined {
  const counts = Object.values(errors).filter((count) => count !== undefined);
  return counts.length === 0 ? undefined : counts.reduce((sum, count) => sum + count);
}

/** The samples by which growth is judged, and at least two. @param samples the oldest first */
export const recentSamples = (samples: readonly Smart[]): readonly Smart[] =>
  samples.filter(
    ({ atMs = 0 }, i) => i >= samples.length - 2 || (samples.at(-1)?.atMs ?? 0) - atMs <= GROWTH_DAYS * DAY_MS,
  );

/** The last sample, with the growth of its errors. */
export function withGrowth(samples: readonly Smart[]): Smart | undefined {
  const recent = recentSamples(samples);
  const growth = errorKinds.map((kind) => {
    const counts = recent.flatMap(({ errors }) => errors?.[kind] ?? []);
    return [kind, Math.max(0, (counts.at(-1) ?? 0) - (counts[0] ?? 0))];
  });
  const trend = recent.flatMap((sample) => sumErrors(sample) ?? []);
  return recent[0] && { ...recent.at(-1), growth: Object.fromEntries(growth), trend };
}

export const percentToRatio = (percent: number | undefined): number | undefined => percent && percent / 100;

/** The statistics of ATA have one byte for the used percentage. Many SSDs that do not count it set all its bits. */
export const possibleAtaWear = (percent: number | undefined): number | undefined =>
  percent !== undefined && percent >= 0 && percent < 255 ? percent : undefined;

/** In https://github.com/linuxhw/EnterpriseDrive, the statistics of worn SATA SSDs took 11 hours or more for a percent. */
const MIN_HOURS_PER_PERCENT = 10;
/** A new drive can show a few percent, from rounding and from tests in the factory. */
const INITIAL_PERCENT = 10;

/** Some SATA SSDs report their remaining life in place of the used one, and seem to be worn out from the first day. */
export const isTooFastAtaWear = (percent: number | undefined, powerOnHours: number | undefined): boolean =>
  percent !== undefined &&
  powerOnHours !== undefined &&
  percent > Math.max(INITIAL_PERCENT, powerOnHours / MIN_HOURS_PER_PERCENT);

interface NvmeWarnings {
  /** The warning about reliability, which many drives set when they reach their rated writes. */
  readonly isDegraded: boolean;
  /** Any but those about reliability and temperature. */
  readonly hasOtherWarning: boolean;
  readonly isSpareLow: boolean;
  readonly usedPercent: number | undefined;
}

export function judgeNvmeWarnings({ hasOtherWarning, isDegraded, isSpareLow, usedPercent }: NvmeWarnings): Smart {
  const isWornOut = isDegraded && !isSpareLow && (usedPercent ?? 0) >= 100;
  const hasCriticalWarning = hasOtherWarning || (isDegraded && !isWornOut);
  return { hasCriticalWarning, isWornOut, isSpareLow, wearRatio: percentToRatio(usedPercent) };
}

/** `isExplained`: wear or heat is a sufficient reason for a failed self-assessment. */
export type Health = Smart & { readonly isExplained: boolean };

/** `spare` and `minSpare` have the same unit. */
type NvmeLog = { readonly warning: number } & Optional<
  Record<'spare' | 'minSpare' | 'usedPercent' | 'mediaErrors', number>
>;

/** Bits of the critical warning. */
const TEMPERATURE = 0x02;
const RELIABILITY = 0x04;

export function judgeNvmeLog({ mediaErrors, minSpare = 0, spare = minSpare, usedPercent, warning }: NvmeLog): Health {
  const health = judgeNvmeWarnings({
    isDegraded: (warning & RELIABILITY) !== 0,
    hasOtherWarning: (warning & ~(TEMPERATURE | RELIABILITY)) !== 0,
    isSpareLow: spare < minSpare,
    usedPercent,
  });
  return {
    ...health,
    isTooHot: (warning & TEMPERATURE) !== 0,
    isExplained: warning !== 0 && !health.hasCriticalWarning,
    errors: { media: mediaErrors },
  };
}

const placeholder =
  /^(n\/?a|none|null|unknown|unavailable|unspecified|default( string)?|not ?(available|specified|applicable|provided|present)|(no |system )?serial ?(number)?|to be filled.*|0?12345678(90?)?(abc(def?)?)?|f{4,}|x{4,}|(0x)?[0\W]*)$/i;

/** Returns the serial number, or undefined for placeholders such as `N/A`. udev replaces spaces by underscores. */
export const serialOf = (text: string | undefined): string | undefined =>
  text === undefined || placeholder.test(text.replaceAll('_', ' ').trim()) ? undefined : text.trim();

/** The hexadecimal digits of a world wide name, which each source spells differently. */
export const wwnOf = (text = ''): string | undefined =>
  /^(?:wwn-|nvme-)?(?:0x|naa\.|eui\.)?(?!.0+$)([\da-f]{16,32})$/.exec(
    text.trim().toLowerCase().replaceAll(':', ''),
  )?.[1];

/** False for network block devices, devices of the kernel, optical drives and the virtual media of a BMC. */
export const isDrive = ({ device = '', model = '', path = '' }: Omit<DriveReport, 'id'>): boolean =>
  !/^(rbd|nbd|drbd|zd|loop|z?ram|dm-|md|bcache|sr|fd|mmcblk\d+boot)\d|^scini/.test(device) &&
  !/(^|-)(iscsi|fc|nvmf)-/.test(path) &&
  !/virtual[ _]?(cd|dvd|floppy|hdisk|media|flash)|^(linux|lio-org.*)$|flasharray|netapp[ _]ontap|ceph[ _]bdev|file-(stor|cd)[ _]gadget/i.test(
    model,
  );

/** A disk of a virtual machine, which has no SMART data. */
export const isVirtualDrive = ({ device = '', model = '' }: Omit<DriveReport, 'id'>): boolean =>
  /^x?vd[a-z]/.test(device) || /qemu|vbox|vmware|virtual[ _]disk|elastic[ _]block|persistentdisk/i.test(model);

/** `bay 3` for `3`. Some labels already say what they are, such as `Slot 3`. */
export const describeBay = (bay: string): string => (/bay|slot/i.test(bay) ? bay : `bay ${bay}`);

/** `nvme0` for its namespace `nvme0n1`. Other names don't change. */
export const controllerOf = (device: string): string => /^nvme\d+/.exec(device)?.[0] ?? device;

/** LXD reports 1 for a device that only the kernel calls rotational, such as a virtual disk. */
export const mediaOf = (rpm = 1): string | undefined => (rpm === 0 ? 'SSD' : rpm > 1 ? 'HDD' : undefined);
