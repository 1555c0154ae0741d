import { readFamily, type Sample } from '../../../engine/text/read-family.ts';
import { type Attribute, failsAlways, judgeAttributes, MAX_SECTORS } from '../../ata-attributes.ts';
import { readVendorWear } from '../../ata-wear.ts';
import { type Smart, serialOf, wwnOf } from '../../drive.ts';
import { MAX_CELSIUS, possibleValue, type Reading, withAssessment } from './reading.ts';

/** The samples of one drive, by the name of their family without `smartmon_`. */
type Samples = ReadonlyMap<string, Sample>;

/**
 * Decodes the output of smartmon.sh.
 * @param writtenAtMs the time of its file
 */
export function readSmartmon(page: Buffer, writtenAtMs: number): readonly Reading[] {
  const entries = [...groupByDrive(page).values()];
  const readings: Reading[] = [];
  for (const { disk, samples, type } of entries) {
    // RAID controllers and some USB enclosures have several drives behind one device.
    const isShared = /raid|cciss|areca|3ware/.test(type) || entries.filter((one) => one.disk === disk).length > 1;
    const name = disk.slice('/dev/'.length);
    const slot = isShared ? `${name}-${type.replace('sat+', '')}`.replaceAll(/\W+/g, '-') : name;
    const runSeconds = samples.get('smartctl_run')?.value;
    readings.push({
      collector: 'smartmon',
      slot,
      device: isShared ? undefined : name,
      atMs: runSeconds === undefined ? writtenAtMs : 1000 * runSeconds,
      isAsleep: samples.get('device_active')?.value === 0,
      ...decodeIdentity(samples),
      smart: decodeSmart(samples, type),
    });
  }
  return withoutRepeats(readings);
}

/** Multipath lists a drive twice, and so does a RAID controller that passes it through. */
function isSameDrive(a: Reading, b: Reading): boolean {
  if (a.wwn && b.wwn) return a.wwn === b.wwn;
  // Cheap drives and adapters can share a serial number.
  return a.serial !== undefined && a.serial === b.serial && !(a.device && b.device);
}

/** Of the readings of one drive, a failure counts most, then any health, then a device name. */
const weightOf = ({ device, smart }: Reading): number => (smart ? (smart.hasPassed ? 2 : 4) : 0) + (device ? 1 : 0);

function withoutRepeats(readings: readonly Reading[]): readonly Reading[] {
  const sorted = readings.toSorted((a, b) => weightOf(b) - weightOf(a) || (a.slot < b.slot ? -1 : 1));
  return sorted.filter((reading, index) => !sorted.slice(0, index).some((other) => isSameDrive(reading, other)));
}

function groupByDrive(page: Buffer) {
  const drives = new Map<string, { disk: string; type: string; samples: Map<string, Sample> }>();
  const start = page.indexOf('# TYPE smartmon_');
  if (start < 0) return drives;
  const text = page.subarray(start);
  for (const [, name = ''] of text.toString('latin1').matchAll(/^# TYPE smartmon_(\w+) /gm)) {
    if (name.endsWith('_worst')) continue;
    for (const sample of readFamily(text, `smartmon_${name}`)) {
      const [disk = '', type = ''] = [sample.labels.get('disk'), sample.labels.get('type')];
      // smartmon.py, which Debian ships but does not run, has other labels.
      if (!disk.startsWith('/dev/')) continue;
      const drive = drives.get(`${disk} ${type}`) ?? { disk, type, samples: new Map() };
      drives.set(`${disk} ${type}`, drive);
      drive.samples.set(name, sample);
    }
  }
  return drives;
}

const infoOf = (samples: Samples, label: string): string | undefined =>
  samples.get('device_info')?.labels.get(label)?.trim() || undefined;

/** The script of Debian 12 misses the serial number of SAS drives. */
const decodeIdentity = (samples: Samples) => ({
  serial: serialOf(infoOf(samples, 'serial_number')),
  wwn: wwnOf(infoOf(samples, 'lun_id')),
  model: infoOf(samples, 'device_model') ?? infoOf(samples, 'product'),
});

/** About 30 years. */
const MAX_HOURS = 2 ** 18;

function decodeSmart(samples: Samples, type: string): Smart | undefined {
  const health = samples.get('device_smart_healthy')?.value;
  if (health === undefined || !isAssessed(samples, type)) return undefined;
  const attributes = decodeAttributes(samples);
  const rawOf = (id: number) => attributes.find((one) => one.id === id)?.raw;
  const smart = {
    hasPassed: health === 1,
    // Without a sensor, smartctl reports 0.
    celsius: possibleValue(rawOf(194), MAX_CELSIUS) || possibleValue(rawOf(190), MAX_CELSIUS) || undefined,
    powerOnHours: possibleValue(rawOf(9), MAX_HOURS),
  };
  if (attributes.length === 0) return smart;
  // The id of this attribute depends on the release of the script.
  const grownDefects = attributes.find(({ name }) => name === 'grown_defects_count')?.raw;
  if (/^(scsi|megaraid|nvme)/.test(type)) return { ...smart, errors: { reallocated: grownDefects } };
  const model = infoOf(samples, 'device_model') ?? '';
  const drive = `${model}; ${infoOf(samples, 'model_family') ?? ''}`;
  const wear = readVendorWear(attributes, drive);
  // The script omits the rotation rate, so that a hard disk can't be told from an unknown SSD.
  const isSsd = wear || /SSD/.test(drive) || attributes.some(({ name }) => ssdNames.test(name)) ? true : undefined;
  return { ...smart, ...withAssessment(smart.hasPassed, judgeAttributes(attributes, { model, isSsd, wear })) };
}

const ssdNames = /wear|lifetime_remain|(program|erase)_fail|nand_writes|rsvd_blk/;

/**
 * The script reports the health 0 for a drive that gives no self-assessment, as it does for a failed one. For NVMe,
 * it always reports SMART as unavailable, and only the serial number shows that smartctl got an answer.
 */
function isAssessed(samples: Samples, type: string): boolean {
  if (/^(nvme|snt)/.test(type))
    return samples.get('device_smart_healthy')?.value === 1 || infoOf(samples, 'serial_number') !== undefined;
  return ['available', 'enabled'].every((flag) => samples.get(`device_smart_${flag}`)?.value !== 0);
}

function decodeAttributes(samples: Samples): readonly Attribute[] {
  const attributes = new Map<string, Attribute>();
  for (const [family, { labels }] of samples) {
    const name = /^(.+?)(_raw)?_value$/.exec(family)?.[1];
    if (name === undefined) continue;
    const value = samples.get(`${name}_value`)?.value;
    const threshold = samples.get(`${name}_threshold`)?.value ?? 0;
    attributes.set(name, {
      id: Number(labels.get('smart_id')),
      name,
      value,
      raw: possibleValue(samples.get(`${name}_raw_value`)?.value, MAX_SECTORS),
      failsNow: value !== undefined && threshold > 0 && value <= threshold && !failsAlways(value, threshold),
      // The script omits the flags.
      isPrefailure: false,
    });
  }
  return [...attributes.values()];
}
