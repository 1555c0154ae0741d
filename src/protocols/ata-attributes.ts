import { type ErrorCounts, type Health, percentToRatio } from './drive.ts';

/** A SMART attribute of an ATA drive. */
export interface Attribute {
  readonly id: number;
  /** From smartctl's database. A drive that is not in it gets default names, which may be wrong. The case varies. */
  readonly name: string;
  /** The normalized value. */
  readonly value: number | undefined;
  readonly raw: number | undefined;
  readonly failsNow: boolean;
  /** Whether it counts for the self-assessment. */
  readonly isPrefailure: boolean;
}

export interface Wear {
  readonly usedPercent: number | undefined;
  /** The vendor's attribute for the life. */
  readonly attribute?: Attribute | undefined;
  readonly isImplausible?: boolean;
}

/** Some of Kingston's SSDs have the initial value as a threshold. */
export const failsAlways = (value: number | undefined, threshold: number | undefined): boolean =>
  value === 100 && threshold === 100;

/** Micron's C400 has the temperature itself as the normalized value, which therefore fails while the drive is cool. */
const MIN_HOT_CELSIUS = 45;

interface AtaDrive {
  readonly model: string;
  readonly isSsd: boolean | undefined;
  readonly wear: Wear | undefined;
}

export function judgeAttributes(attributes: readonly Attribute[], { isSsd, model, wear }: AtaDrive): Health {
  const failing = attributes.filter(({ failsNow }) => failsNow);
  const temperatures = failing.filter(({ id }) => id === 190 || id === 194);
  const hot = temperatures.filter(({ raw = 0 }) => raw >= MIN_HOT_CELSIUS);
  const others = failing.filter((one) => one !== wear?.attribute && !temperatures.includes(one));
  const isWornOut = wear?.attribute?.failsNow;
  return {
    isSsd,
    isWornOut,
    isTooHot: hot.length > 0,
    isExplained: others.length === 0 && (isWornOut || hot.some(({ isPrefailure }) => isPrefailure)),
    failingAttributes: others.map(({ id, name }) => `${id} ${name}`),
    wearRatio: percentToRatio(wear?.usedPercent),
    hasImplausibleWear: wear?.isImplausible || undefined,
    errors: countAtaErrors(attributes, isSsd, model),
  };
}

/** A larger value packs several counters. */
export const MAX_SECTORS = 2 ** 32 - 1;

function countAtaErrors(attributes: readonly Attribute[], isSsd: boolean | undefined, model: string): ErrorCounts {
  // Some SSDs count their traffic under these numbers, and old ones do not report that they are SSDs.
  const find = (id: number) =>
    attributes.find((one) => one.id === id && !/Host_|Read_Sectors|Not_In_Use/i.test(one.name));
  const sectors = (id: number, standardName: RegExp) => {
    const { name = '', raw } = find(id) ?? {};
    return !isSsd || (standardName.test(name) && (raw ?? 0) <= MAX_SECTORS) ? raw : undefined;
  };
  // Crucial's SSDs show a pending sector for minutes at a time, and only some releases of smartctl rename it.
  const isCrucial = /^(Crucial_)?CT\d/.test(model);
  return {
    reallocated: find(5)?.raw,
    pending: isCrucial ? undefined : sectors(197, /Pending_Sector/i),
    uncorrectable: sectors(198, /Offline_Uncorrectable|Uncorrectable_Sector/i),
    reported: find(187)?.raw,
  };
}
