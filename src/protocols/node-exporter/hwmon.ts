import { readFamily } from '../../engine/text/read-family.ts';

export interface HwmonFacts {
  readonly hostSensors: {
    /** Sorted by id. */
    readonly chips: readonly HwmonChip[];
    /** False if the collector has not reported success, so that chips may be missing. */
    readonly isComplete: boolean;
  };
}

/** One folder of /sys/class/hwmon. Its values are as the driver reports them, even if they are nonsense. */
export interface HwmonChip {
  /** node_exporter derives it from the device path, so it survives a reboot: `platform_coretemp_0`. */
  readonly id: string;
  /** Such as `coretemp` or `nct6798`. */
  readonly driver: string;
  /** In °C, without negative readings. */
  readonly temperatures: readonly HwmonInput[];
  /** In revolutions per minute. */
  readonly fans: readonly HwmonInput[];
}

export interface HwmonInput {
  /** Such as `temp1` or `fan2`. */
  readonly id: string;
  readonly label: string | undefined;
  readonly value: number;
  readonly critical: number | undefined;
}

const byId = (a: { readonly id: string }, b: { readonly id: string }): number =>
  a.id.localeCompare(b.id, 'en', { numeric: true });

/** node_exporter converts 17900 millidegrees to 17.900000000000002. */
const round = (value: number): number => Math.round(1000 * value) / 1000;

const keyOf = (labels: ReadonlyMap<string, string>): string => `${labels.get('chip')} ${labels.get('sensor')}`;

const indexSamples = (page: Buffer, family: string) =>
  new Map(readFamily(page, family).map((sample) => [keyOf(sample.labels), sample]));

/** Returns the inputs by chip, without those that the driver marks as faulty. */
function readInputs(page: Buffer, type: 'temp' | 'fan', unit: string): ReadonlyMap<string, readonly HwmonInput[]> {
  const names = indexSamples(page, 'node_hwmon_sensor_label');
  const limits = indexSamples(page, `node_hwmon_${type}_crit_${unit}`);
  const faults = indexSamples(page, `node_hwmon_${type}_fault`);
  const byChip = new Map<string, HwmonInput[]>();
  for (const [key, { labels, value }] of indexSamples(page, `node_hwmon_${type}_${unit}`)) {
    if (faults.get(key)?.value === 1) continue;
    const { chip = '', sensor = '' } = Object.fromEntries(labels);
    const label = names.get(key)?.labels.get('label');
    const limit = limits.get(key);
    const inputs = byChip.getOrInsertComputed(chip, () => []);
    inputs.push({ id: sensor, label, value: round(value), critical: limit && round(limit.value) });
  }
  for (const inputs of byChip.values()) inputs.sort(byId);
  return byChip;
}

/** A VMware guest can report a constant 100 °C for its CPU (pi-hole/pi-hole#3136, henrygd/beszel#1264). */
const isVmwareGuest = (page: Buffer): boolean =>
  readFamily(page, 'node_dmi_info').some(({ labels }) => labels.get('system_vendor')?.startsWith('VMware'));

/** Undefined if the collector is disabled or has failed without any result. */
export function readHwmon(page: Buffer): HwmonFacts['hostSensors'] | undefined {
  const temperatures = readInputs(page, 'temp', 'celsius');
  const fans = readInputs(page, 'fan', 'rpm');
  const drivers = new Map(
    readFamily(page, 'node_hwmon_chip_names').map(({ labels }) => [labels.get('chip') ?? '', labels.get('chip_name')]),
  );
  const isComplete = readFamily(page, 'node_scrape_collector_success').some(
    ({ labels, value }) => labels.get('collector') === 'hwmon' && value === 1,
  );
  const ids = new Set([...drivers.keys(), ...temperatures.keys(), ...fans.keys()]);
  if (ids.size === 0 && !isComplete) return undefined;
  const chips = [...ids].map((id) => ({
    id,
    driver: drivers.get(id) ?? id,
    temperatures: temperatures.get(id) ?? [],
    fans: fans.get(id) ?? [],
  }));
  chips.sort(byId);
  return { chips: isVmwareGuest(page) ? chips.filter(({ driver }) => driver !== 'coretemp') : chips, isComplete };
}
