import type { Attribute, Wear } from '../../../ata-attributes.ts';
import { readVendorWear } from '../../../ata-wear.ts';
import { isTooFastAtaWear, possibleAtaWear } from '../../../drive.ts';
import { type JsonObject, numberIn, objectIn, objectsIn, textIn } from '../../../json.ts';

/** Omits a wear that the other values of the sample contradict. */
export function decodeAtaWear(sample: JsonObject, attributes: readonly Attribute[]): Wear {
  const wear = readWear(sample, attributes);
  return wear.isImplausible ? { ...wear, usedPercent: undefined } : wear;
}

/** The vendor's attribute has precedence, because the statistics of many models wrap around or have another scale. */
function readWear(sample: JsonObject, attributes: readonly Attribute[]): Wear {
  const statistics = statisticAt(sample, 7, 0x08);
  const standard = possibleAtaWear(statistics ?? computedWear(sample, attributes));
  const drive = `${textIn(sample, 'model_name')}; ${textIn(sample, 'model_family')}`;
  const ofVendor = readVendorWear(attributes, drive, { percent: standard, hasStatistics: statistics !== undefined });
  return ofVendor ?? { usedPercent: standard, isImplausible: seemsToCountDown(sample, standard) };
}

function statisticAt(sample: JsonObject, pageNumber: number, itemOffset: number): number | undefined {
  const page = objectsIn(objectIn(sample, 'ata_device_statistics'), 'pages').find(
    ({ number }) => number === pageNumber,
  );
  return numberIn(objectsIn(page ?? {}, 'table').find(({ offset }) => offset === itemOffset) ?? {}, 'value');
}

/** 8 GiB */
const FEW_SECTORS = 2 ** 24;

/** The statistics claim more wear than the hours allow, or most of the life with next to nothing written. */
function seemsToCountDown(sample: JsonObject, percent = 0): boolean {
  const writtenSectors = statisticAt(sample, 1, 0x18) ?? Number.POSITIVE_INFINITY;
  const hours = numberIn(objectIn(sample, 'power_on_time'), 'hours');
  return isTooFastAtaWear(percent, hours) || (percent > 50 && percent <= 100 && writtenSectors < FEW_SECTORS);
}

/** smartctl 7.5 repeats the statistics, or guesses from these names, also if the attribute is a constant 0 or 100. */
function computedWear(sample: JsonObject, attributes: readonly Attribute[]): number | undefined {
  const used = numberIn(objectIn(sample, 'endurance_used'), 'current_percent');
  const isGuess = attributes.some(({ name }) => /^(SSD_Life_Left|Wear_Leveling)/.test(name));
  return isGuess && (used === 0 || used === 100) ? undefined : used;
}
