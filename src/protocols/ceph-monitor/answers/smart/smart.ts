import { judgeAttributes } from '../../../ata-attributes.ts';
import { type Health, judgeNvmeLog, percentToRatio, type Smart } from '../../../drive.ts';
import { entriesAt, type Item, itemAt, numberAt, textAt } from '../json.ts';
import { decodeAttributes } from './attributes.ts';
import { hasFailedSelfTest } from './self-tests.ts';
import { decodeAtaWear } from './wear.ts';

/** Decodes the JSON of `smartctl -x`. */
export function decodeSmart(sample: Item): Smart {
  const { passed } = itemAt(sample, 'smart_status');
  const { isExplained, ...health } = decodeHealth(sample);
  return {
    ...health,
    hasPassed: typeof passed === 'boolean' ? passed || isExplained : undefined,
    hasFailedSelfTest: hasFailedSelfTest(sample),
    // Without a sensor, smartctl reports 0.
    celsius: numberAt(itemAt(sample, 'temperature'), 'current') || undefined,
    powerOnHours: numberAt(itemAt(sample, 'power_on_time'), 'hours'),
  };
}

const NVME_LOG = 'nvme_smart_health_information_log';

function decodeHealth(sample: Item): Health {
  if (sample[NVME_LOG]) return decodeNvme(itemAt(sample, NVME_LOG));
  return sample['ata_smart_attributes'] || sample['ata_device_statistics'] ? decodeAta(sample) : decodeScsi(sample);
}

const decodeNvme = (log: Item): Health =>
  judgeNvmeLog({
    warning: numberAt(log, 'critical_warning') ?? 0,
    spare: numberAt(log, 'available_spare'),
    minSpare: numberAt(log, 'available_spare_threshold'),
    usedPercent: numberAt(log, 'percentage_used'),
    mediaErrors: numberAt(log, 'media_errors'),
  });

function decodeScsi(sample: Item): Health {
  const uncorrected = entriesAt(sample, 'scsi_error_counter_log')
    .map(([, log]) => numberAt(log, 'total_uncorrected_errors'))
    .filter((count) => count !== undefined);
  const { asc, ascq } = itemAt(itemAt(sample, 'smart_status'), 'scsi');
  // "Warning - specified temperature exceeded"
  const isTooHot = asc === 0x0b && ascq === 0x01;
  return {
    isTooHot,
    isExplained: isTooHot,
    wearRatio: percentToRatio(
      numberAt(sample, 'scsi_percentage_used_endurance_indicator') ??
        numberAt(itemAt(sample, 'endurance_used'), 'current_percent'),
    ),
    errors: {
      reallocated: numberAt(sample, 'scsi_grown_defect_list'),
      reported: uncorrected.length > 0 ? uncorrected.reduce((sum, count) => sum + count) : undefined,
    },
  };
}

function decodeAta(sample: Item): Health {
  const attributes = decodeAttributes(sample);
  const rpm = numberAt(sample, 'rotation_rate');
  const wear = rpm ? undefined : decodeAtaWear(sample, attributes);
  const isSsd = rpm === 0 || wear?.usedPercent !== undefined || wear?.isImplausible === true;
  return judgeAttributes(attributes, { isSsd, wear, model: textAt(sample, 'model_name') ?? '' });
}
