import { yieldIfNeeded } from '../../../engine/event-loop.ts';
import type { DriveReport, Smart } from '../../drive.ts';
import { mediaOf, percentToRatio, recentSamples, serialOf, sumErrors, withGrowth, wwnOf } from '../../drive.ts';
import { parseJson } from '../../json.ts';
import { entriesAt, type Item, itemAt, itemsAt, numberAt, requireItem, textAt } from './json.ts';

export interface DeviceHealth extends Omit<DriveReport, 'id'> {
  /** Whether the newest sample has a self-assessment. If smartctl has failed, `smart` is from an older one. */
  readonly isAssessed: boolean;
}

/**
 * Decodes `device get-health-metrics`: the JSON of smartctl by time. The samples of 180 days have many megabytes, so only
 * the recent ones are parsed, one at a time. Returns undefined if there is no sample.
 */
export async function decodeDeviceHealth(output: Buffer): Promise<DeviceHealth | undefined> {
  const stored = (await splitSamples(output)).sort((a, b) => b.atMs - a.atMs);
  const samples: Smart[] = [];
  let identity: Omit<DriveReport, 'id'> | undefined;
  for (const { atMs, bytes } of stored) {
    await yieldIfNeeded();
    const item = parseSample(bytes);
    const sample = { atMs, ...decodeSmart(item) };
    if ((sample.hasPassed ?? sumErrors(sample)) === undefined) continue;
    identity ??= decodeIdentity(item);
    if (samples.unshift(sample) > recentSamples(samples).length) break;
  }
  const smart = withGrowth(samples);
  return (
    stored[0] && { ...identity, smart, isAssessed: smart?.atMs === stored[0].atMs && smart.hasPassed !== undefined }
  );
}

const CHUNK_BYTES = 1024 * 1024;
const sampleKey = /"(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)":/g;
const KEY_BYTES = '"YYYYMMDD-HHMMSS":'.length;

async function splitSamples(output: Buffer) {
  const keys: { readonly atMs: number; readonly start: number }[] = [];
  for (let offset = 0; offset < output.length; offset += CHUNK_BYTES) {
    await yieldIfNeeded();
    for (const { 0: key, index } of output
      .toString('latin1', offset, offset + CHUNK_BYTES + KEY_BYTES - 1)
      .matchAll(sampleKey))
      keys.push({ atMs: Date.parse(key.replace(sampleKey, '$1-$2-$3T$4:$5:$6Z')) || 0, start: offset + index });
  }
  return keys.map(({ atMs, start }, i) => ({ atMs, bytes: output.subarray(start + KEY_BYTES, keys[i + 1]?.start) }));
}

/** An invalid sample counts like a failure of smartctl. */
function parseSample(bytes: Buffer): Item {
  try {
    // It ends with a comma, or with the last brace of the answer.
    return requireItem(parseJson(bytes.toString().trimEnd().slice(0, -1)), 'sample');
  } catch {
    return {};
  }
}

function decodeIdentity(item: Item): Omit<DriveReport, 'id'> {
  const hex = (key: string, digits: number) => numberAt(itemAt(item, 'wwn'), key)?.toString(16).padStart(digits, '0');
  const rpm = numberAt(item, 'rotation_rate') ?? (item['nvme_smart_health_information_log'] ? 0 : undefined);
  return {
    serial: serialOf(textAt(item, 'serial_number')),
    wwn: wwnOf(textAt(item, 'logical_unit_id') ?? [hex('naa', 1), hex('oui', 6), hex('id', 9)].join('')),
    model: textAt(item, 'model_name') ?? textAt(item, 'scsi_model_name'),
    sizeBytes: numberAt(itemAt(item, 'user_capacity'), 'bytes'),
    media: mediaOf(rpm),
  };
}

function decodeSmart(item: Item): Smart {
  const nvme = (key: string) => numberAt(itemAt(item, 'nvme_smart_health_information_log'), key);
  const { passed } = itemAt(item, 'smart_status');
  const uncorrected = entriesAt(item, 'scsi_error_counter_log').flatMap(
    ([, log]) => numberAt(log, 'total_uncorrected_errors') ?? [],
  );
  const page = itemsAt(itemAt(item, 'ata_device_statistics'), 'pages').find(({ number }) => number === 7) ?? {};
  const endurance = itemsAt(page, 'table').find(({ offset }) => offset === 8) ?? {};
  return {
    hasPassed: typeof passed === 'boolean' ? passed : undefined,
    hasCriticalWarning: Boolean(nvme('critical_warning')),
    isTooHot: Boolean((nvme('critical_warning') ?? 0) & 2) || undefined,
    isSpareLow: (nvme('available_spare') ?? 100) < (nvme('available_spare_threshold') ?? 0),
    wearRatio: percentToRatio(
      nvme('percentage_used') ??
        numberAt(endurance, 'value') ??
        numberAt(item, 'scsi_percentage_used_endurance_indicator'),
    ),
    // Without a sensor, smartctl reports 0.
    celsius: numberAt(itemAt(item, 'temperature'), 'current') || undefined,
    powerOnHours: numberAt(itemAt(item, 'power_on_time'), 'hours'),
    errors: {
      reallocated: ataCount(item, 5) ?? numberAt(item, 'scsi_grown_defect_list'),
      pending: ataCount(item, 197),
      uncorrectable: ataCount(item, 198),
      reported: uncorrected.length > 0 ? uncorrected.reduce((sum, count) => sum + count) : ataCount(item, 187),
      media: nvme('media_errors'),
    },
  };
}

function ataCount(item: Item, attribute: number): number | undefined {
  const row = itemsAt(itemAt(item, 'ata_smart_attributes'), 'table').find(({ id }) => id === attribute) ?? {};
  // Some SSDs count their traffic under these numbers.
  if (/Host_|Read_Sectors|Not_In_Use/.test(textAt(row, 'name') ?? '')) return undefined;
  // A raw value can pack several counters, which smartctl prints as `0 (2000 0)` or `0/17`.
  const [, first] = /^(\d+)[ /]/.exec(textAt(itemAt(row, 'raw'), 'string') ?? '') ?? [];
  return first === undefined ? numberAt(itemAt(row, 'raw'), 'value') : Number(first);
}
