import type { Attribute, Wear } from './ata-attributes.ts';

/** Returns the used percentage. */
type Read = (attribute: Attribute, hasStatistics: boolean) => number | undefined;

const usedOf = (left = -1): number | undefined => (left >= 0 && left <= 100 ? 100 - left : undefined);
const normalized: Read = ({ value }) => usedOf(value);
const rawLeft: Read = ({ raw }) => usedOf(raw);
/** The normalized value wraps around below 0, while the raw one counts on. */
const wrapping: Read = ({ raw = 0, value = -1 }) => (raw < 1000 && (value + raw) % 256 === 100 ? raw : usedOf(value));
/** With statistics, the normalized value may count up or stay at 100. Without them, the raw one may count up from 0. */
const phison: Read = ({ raw, value }, hasStatistics) => usedOf(hasStatistics || (value === 100 && raw) ? raw : value);

/**
 * The attributes for the life of an SSD. The first row with a value applies; its pattern is for `MODEL; FAMILY; NAME`.
 * The names of 177 and 233 are smartctl's defaults and prove nothing, so those rows need the vendor.
 *
 * Each comment names the source of the id: a family in drivedb.h of smartmontools. The scale is from the drives of that
 * family in https://github.com/linuxhw/EnterpriseDrive.
 */
const lifeAttributes: readonly (readonly [id: number, pattern: RegExp, read: Read])[] = [
  // "Dell Certified Intel S3520 Series SSDs", "Sandisk SATA Cloudspeed Max and GEN2 ESS SSDs"
  [245, /(Percent|Drive)_Life_Remaining/i, normalized],
  // "Samsung based SSDs"
  [177, /^MZ|samsung/i, normalized],
  [173, /samsung.*Wear_Leveling_Count/i, normalized],
  // "Intel 520 Series SSDs" and Intel's later families
  [233, /(^SSDSC|intel|solidigm).*Media_Wearout_Indicator/i, normalized],
  // "Micron 5100 / 52x0 / 5300 / 5400 SSDs". The models for Dell have an unrelated raw value.
  [202, /^MTFDDA\w+T[C-G][A-Z];/i, normalized],
  // "Crucial/Micron Client SSDs", "Crucial/Micron RealSSD m4/C400/P400"
  [202, /^CT\d|^MTFD|crucial|micron|Percent_Lifetime_Remain/i, wrapping],
  // "Silicon Motion based SSDs"
  [169, /Remaining_Lifetime_Perc/i, rawLeft],
  // "Phison Driven SSDs"
  [231, /Phison.*SSD_Life_Left/i, phison],
  // "SandForce Driven SSDs", "Kingston SSDNow UV400/500", "Seagate Nytro SATA SSD"
  [231, /SSD_Life_Left/i, normalized],
  // "Indilinx Barefoot 3 based SSDs"
  [233, /Remaining_Lifetime_Perc/i, normalized],
];

/** From this value of the statistics, a drive may have reached the end of its attribute. */
const NEAR_END_PERCENT = 90;

/** The used percentage in the device statistics, or what smartctl has computed in their place. */
interface StandardWear {
  readonly percent?: number | undefined;
  readonly hasStatistics?: boolean;
}

/** The wear of a SATA SSD according to its vendor's attribute, if it has a known one. @param drive `MODEL; FAMILY` */
export function readVendorWear(
  attributes: readonly Attribute[],
  drive: string,
  { hasStatistics = false, percent: standard }: StandardWear = {},
): Wear | undefined {
  for (const [id, pattern, read] of lifeAttributes) {
    const attribute = attributes.find((one) => one.id === id && pattern.test(`${drive}; ${one.name}`));
    const used = attribute && read(attribute, hasStatistics);
    if (!attribute || used === undefined) continue;
    // Some attributes never leave the start of their scale, and most stop at its end.
    const mayBeStuck = used === 0 || used >= 99;
    // Drives that do not count this raw value have 0, as worn ones do.
    const isImplausible = read === rawLeft && used === 100 && (standard ?? 0) < NEAR_END_PERCENT && !attribute.failsNow;
    return { attribute, usedPercent: mayBeStuck ? Math.max(used, standard ?? 0) : used, isImplausible };
  }
  return undefined;
}
