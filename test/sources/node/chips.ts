/** A missing label is empty. */
type Temperature = readonly [label: string, celsius: number, critical?: number];

/** A sensor chip as the kernel presents it. Its inputs are numbered from 1. */
export interface Chip {
  readonly driver: string;
  /** The end of its path below /sys/devices. */
  readonly device: string;
  readonly temperatures: readonly Temperature[];
  readonly rpms?: readonly number[];
}

export const unlabelled = (...values: readonly number[]): Temperature[] => values.map((celsius) => ['', celsius]);

export const chip = (driver: string, temperatures: Chip['temperatures'], rpms: readonly number[] = []): Chip => ({
  driver,
  device: `platform/${driver}.0`,
  temperatures,
  rpms,
});

export const zone = (driver: string, celsius: number, critical?: number, index = 0): Chip => ({
  driver,
  device: `thermal/thermal_zone${index}`,
  temperatures: [critical === undefined ? ['', celsius] : ['', celsius, critical]],
});

export function intel(critical: number, ofPackage: number | undefined, cores: readonly number[], socket = 0): Chip {
  const temperatures = cores.map((celsius, core): Temperature => [`Core ${core}`, celsius, critical]);
  if (ofPackage !== undefined) temperatures.unshift([`Package id ${socket}`, ofPackage, critical]);
  return { driver: 'coretemp', device: `platform/coretemp.${socket}`, temperatures };
}

export const amd = (temperatures: Chip['temperatures'], die = 0): Chip => ({
  driver: 'k10temp',
  device: `pci0000:00/0000:00:${18 + die}.3`,
  temperatures,
});

export const nvme = (index: number, celsius: number, critical: number, ...others: readonly number[]): Chip => ({
  driver: 'nvme',
  device: `nvme/nvme${index}`,
  temperatures: [['Composite', celsius, critical], ...others.map((one, i): Temperature => [`Sensor ${i + 1}`, one])],
});

export const sata = (port: number, celsius: number, critical: number): Chip => ({
  driver: 'drivetemp',
  device: `target${port}:0:0/${port}:0:0:0`,
  temperatures: [['', celsius, critical]],
});

/** What node_exporter makes of these chips. test/labs/hosts/sensors.test.ts runs the real one. */
export function pageOf(chips: readonly Chip[], success = 1): Buffer {
  const lines = [`node_scrape_collector_success{collector="hwmon"} ${success}`];
  for (const { device, driver, rpms = [], temperatures } of chips) {
    const id = `chip="${device.replace(/[^a-z0-9:]/g, '_')}"`;
    lines.push(`node_hwmon_chip_names{${id},chip_name="${driver}"} 1`);
    for (const [index, [label, celsius, critical]] of temperatures.entries()) {
      const input = `${id},sensor="temp${index + 1}"`;
      lines.push(`node_hwmon_temp_celsius{${input}} ${celsius}`);
      if (label) lines.push(`node_hwmon_sensor_label{${input},label="${label}"} 1`);
      if (critical !== undefined) lines.push(`node_hwmon_temp_crit_celsius{${input}} ${critical}`);
    }
    for (const [index, rpm] of rpms.entries()) lines.push(`node_hwmon_fan_rpm{${id},sensor="fan${index + 1}"} ${rpm}`);
  }
  let page = '';
  for (const family of new Set(lines.map((line) => line.split('{')[0])))
    page += `# TYPE ${family} gauge\n${lines.filter((line) => line.startsWith(`${family}{`)).join('\n')}\n`;
  return Buffer.from(page);
}
