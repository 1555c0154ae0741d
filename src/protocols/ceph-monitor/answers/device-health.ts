import { yieldIfNeeded } from '../../../engine/event-loop.ts';
import type { DriveReport, Smart } from '../../drive.ts';
import { mediaOf, recentSamples, serialOf, sumErrors, withGrowth, wwnOf } from '../../drive.ts';
import { type JsonObject, numberIn, objectIn, parseJson, requireObject, textIn } from '../../json.ts';
import { decodeSmart } from './smart/smart.ts';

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
function parseSample(bytes: Buffer): JsonObject {
  try {
    // It ends with a comma, or with the last brace of the answer.
    return requireObject(parseJson(bytes.toString().trimEnd().slice(0, -1)), 'sample');
  } catch {
    return {};
  }
}

function decodeIdentity(item: JsonObject): Omit<DriveReport, 'id'> {
  const hex = (key: string, digits: number) => numberIn(objectIn(item, 'wwn'), key)?.toString(16).padStart(digits, '0');
  const rpm = numberIn(item, 'rotation_rate') ?? (item['nvme_smart_health_information_log'] ? 0 : undefined);
  return {
    serial: serialOf(textIn(item, 'serial_number')),
    wwn: wwnOf(textIn(item, 'logical_unit_id') ?? [hex('naa', 1), hex('oui', 6), hex('id', 9)].join('')),
    model: textIn(item, 'model_name') ?? textIn(item, 'scsi_model_name'),
    sizeBytes: numberIn(objectIn(item, 'user_capacity'), 'bytes'),
    media: mediaOf(rpm),
  };
}
