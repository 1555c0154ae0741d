import { judgeAttributes } from '../../../ata-attributes.ts';
import { type Health, judgeNvmeLog, percentToRatio, type Smart } from '../../../drive.ts';
import { entriesIn, type JsonObject, numberIn, objectIn, textIn } from '../../../json.ts';
import { decodeAttributes } from './attributes.ts';
import { hasFailedSelfTest } from './self-tests.ts';
import { decodeAtaWear } from './wear.ts';

/** Decodes the JSON of `smartctl -x`. */
export function decodeSmart(sample: JsonObject): Smart {
  const { passed } = objectIn(sample, 'smart_status');
  const { isExplained, ...health } = decodeHealth(sample);
  return {
    ...health,
    hasPassed: typeof passed === 'boolean' ? passed || isExplained : undefined,
    hasFailedSelfTest: hasFailedSelfTest(sample),
    // Without a sensor, smartctl reports 0.
    celsius: numberIn(objectIn(sample, 'temperature'), 'current') || undefined,
    powerOnHours: numberIn(objectIn(sample, 'power_on_time'), 'hours'),
  };
}

const NVME_LOG = 'nvme_smart_health_information_log';

function decodeHealth(sample: JsonObject): Health {
  if (sample[NVME_LOG]) return decodeNvme(objectIn(sample, NVME_LOG));
  return sample['ata_smart_attributes'] || sample['ata_device_statistics'] ? decodeAta(sample) : decodeScsi(sample);
}

const decodeNvme = (log: JsonObject): Health =>
  judgeNvmeLog({
    warning: numberIn(log, 'critical_warning') ?? 0,
    spare: numberIn(log, 'available_spare'),
    minSpare: numberIn(log, 'available_spare_threshold'),
    usedPercent: numberIn(log, 'percentage_used'),
    mediaErrors: numberIn(log, 'media_errors'),
  });

function decodeScsi(sample: JsonObject): Health {
  const uncorrected = entriesIn(sample, 'scsi_error_counter_log')
    .map(([, log]) => numberIn(log, 'total_uncorrected_errors'))
    .filter((count) => count !== undefined);
  const { asc, ascq } = objectIn(objectIn(sample, 'smart_status'), 'scsi');
  // "Warning - specified temperature exceeded"
  const isTooHot = asc === 0x0b && ascq === 0x01;
  return {
    isTooHot,
    isExplained: isTooHot,
    wearRatio: percentToRatio(
      numberIn(sample, 'scsi_percentage_used_endurance_indicator') ??
        numberIn(objectIn(sample, 'endurance_used'), 'current_percent'),
    ),
    errors: {
      reallocated: numberIn(sample, 'scsi_grown_defect_list'),
      reported: uncorrected.length > 0 ? uncorrected.reduce((sum, count) => sum + count) : undefined,
    },
  };
}

function decodeAta(sample: JsonObject): Health {
  const attributes = decodeAttributes(sample);
  const rpm = numberIn(sample, 'rotation_rate');
  const wear = rpm ? undefined : decodeAtaWear(sample, attributes);
  const isSsd = rpm === 0 || wear?.usedPercent !== undefined || wear?.isImplausible === true;
  return judgeAttributes(attributes, { isSsd, wear, model: textIn(sample, 'model_name') ?? '' });
}
