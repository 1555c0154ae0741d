import { drivesOf, nvmeHealthOf } from './drives.ts';
import type { Family, Sample } from './host-families.ts';
import { hostCpu, hostLoadOf } from './load.ts';
import { isStandalone } from './rack.ts';
import type { RackState } from './state.ts';

interface Temperature {
  readonly label: string;
  readonly celsius: number;
  readonly critical?: number;
}

interface Chip {
  readonly chip: string;
  readonly driver: string;
  readonly temperatures: readonly Temperature[];
  readonly rpms?: readonly number[];
}

const CPU_CRITICAL_CELSIUS = 100;

function cpuChip(celsius: number): Chip {
  const cores = Array.from({ length: hostCpu.coresPerSocket }, (_, core) => ({
    label: `Core ${core}`,
    celsius: celsius - (core % 4),
  }));
  const temperatures = [{ label: 'Package id 0', celsius }, ...cores];
  return {
    chip: 'platform_coretemp_0',
    driver: 'coretemp',
    temperatures: temperatures.map((one) => ({ ...one, critical: CPU_CRITICAL_CELSIUS })),
  };
}

const driveChips = (member: string): readonly Chip[] =>
  drivesOf(member)
    .filter(({ isSsd }) => isSsd)
    .map((drive) => {
      const celsius = nvmeHealthOf(drive, undefined).celsius - 0.15;
      return {
        chip: `nvme_${drive.device.replace(/n1$/, '')}`,
        driver: 'nvme',
        temperatures: [
          { label: 'Composite', celsius, critical: 84.85 },
          { label: 'Sensor 1', celsius },
          { label: 'Sensor 2', celsius: celsius + 24 },
        ],
      };
    });

/** As on most desktop boards, the AUXTIN inputs and three fan headers are not connected. */
const boardChip = (cpuFanRpm: number, caseFanRpm: number): Chip => ({
  chip: 'platform_nct6775_656',
  driver: 'nct6798',
  temperatures: [
    { label: 'SYSTIN', celsius: 33, critical: 125 },
    { label: 'CPUTIN', celsius: 38.5, critical: 125 },
    { label: 'AUXTIN0', celsius: 112, critical: 100 },
    { label: 'AUXTIN1', celsius: 127, critical: 100 },
    { label: 'AUXTIN2', celsius: -128, critical: 100 },
    { label: 'PCH_CHIP_TEMP', celsius: 0 },
  ],
  rpms: [caseFanRpm, cpuFanRpm, 0, 0, 65_535],
});

function chipsOf(member: string, state: RackState): readonly Chip[] {
  const busyRatio = Math.min(1, hostLoadOf(member, state).load / hostCpu.threads);
  const isOverheated = state.faults.overheatedHosts.has(member);
  const cpuFanRpm = isOverheated ? 0 : Math.round(950 + 1200 * busyRatio);
  return [
    ...driveChips(member),
    cpuChip(isOverheated ? CPU_CRITICAL_CELSIUS : Math.round(41 + 45 * busyRatio)),
    boardChip(cpuFanRpm, isOverheated ? 1650 : 720),
  ];
}

/** The families of the collector `hwmon`. Only the single server has them, because the others have a BMC. */
export function sensorFamilies(member: string, state: RackState): readonly Family[] {
  if (!isStandalone) return [];
  const names: Sample[] = [];
  const labels: Sample[] = [];
  const readings: Sample[] = [];
  const limits: Sample[] = [];
  const fans: Sample[] = [];
  for (const { chip, driver, rpms = [], temperatures } of chipsOf(member, state)) {
    names.push([{ chip, chip_name: driver }, 1]);
    for (const [index, { celsius, critical, label }] of temperatures.entries()) {
      const sensor = `temp${index + 1}`;
      readings.push([{ chip, sensor }, celsius]);
      labels.push([{ chip, label, sensor }, 1]);
      if (critical !== undefined) limits.push([{ chip, sensor }, critical]);
    }
    for (const [index, rpm] of rpms.entries()) fans.push([{ chip, sensor: `fan${index + 1}` }, rpm]);
  }
  return [
    ['node_hwmon_chip_names', 'gauge', 'Annotation metric for human-readable chip names', names],
    ['node_hwmon_fan_rpm', 'gauge', 'Hardware monitor for fan revolutions per minute (input)', fans],
    ['node_hwmon_sensor_label', 'gauge', 'Label for given chip and sensor', labels],
    ['node_hwmon_temp_celsius', 'gauge', 'Hardware monitor for temperature (input)', readings],
    ['node_hwmon_temp_crit_celsius', 'gauge', 'Hardware monitor for temperature (crit)', limits],
  ];
}
