import type { NodeFacts } from '../../../sources/node/facts.ts';

type Chip = NodeFacts['hostSensors']['chips'][number];
type Input = Chip['temperatures'][number];

/** A CPU or a drive. Their sensors are built in, so they cannot be unconnected like the inputs of a mainboard. */
export interface Device {
  /** The id of its chip. */
  readonly id: string;
  readonly kind: 'cpu' | 'drive';
  /** Unique on its server: `CPU`, `CPU #2`, `nvme0`, `SATA 2:0:0:0`. */
  readonly name: string;
  readonly celsius: number | undefined;
  readonly criticalCelsius: number | undefined;
}

export interface Reading {
  /** Unique in its list: `nct6798 fan2`. */
  readonly name: string;
  readonly value: number;
}

export interface Sensors {
  readonly devices: readonly Device[];
  /** Only the fans that are turning, because an empty fan header looks the same as a stopped fan. */
  readonly fans: readonly Reading[];
  /** The temperatures of all other chips. They may be nonsense. */
  readonly unverified: readonly Reading[];
}

/** Inputs without a sensor read 0 °C, or the minimum or maximum of a signed byte. */
const isTemperature = ({ value }: Pick<Input, 'value'>): boolean => value > 0 && value < 127;

/** Devices without a limit report 0 °C, or the minimum or maximum 16-bit value in kelvin. */
const isLimit = (celsius = 0): boolean => celsius >= 50 && celsius < 127;

/** Tachometers without a signal can read nearly 0 or up to 65,535 rpm. Only servers with a BMC have faster fans. */
const isTurning = ({ value }: Pick<Input, 'value'>): boolean => value >= 100 && value <= 12_000;

/** Limits the number of metric series per server. */
const MAX_ENTRIES = 128;
const MAX_NAME_LENGTH = 60;

/** node_exporter repeats the reading of a thermal zone as temp0, without the limit. */
const withoutZoneCopy = (inputs: readonly Input[]) => inputs.filter(({ id }) => id !== 'temp0');

const firstInput = (inputs: readonly Input[]) => inputs.filter(({ id }) => id === 'temp1');

/** Tctl and Tccd are up to 27 °C too high on the CPUs that also have Tdie. */
function amdInput(inputs: readonly Input[]): readonly Input[] {
  const die = inputs.filter(({ label }) => label?.toLowerCase() === 'tdie');
  return die.length > 0 ? die : firstInput(inputs);
}

interface Driver {
  readonly pattern: RegExp;
  readonly kind: Device['kind'];
  readonly nameOf: (chipId: string) => string;
  /** The inputs that measure the device. The hottest one counts. */
  readonly select: (inputs: readonly Input[]) => readonly Input[];
}

const cpu = { kind: 'cpu', nameOf: () => 'CPU' } as const;

/** The chip is `nvme_nvme0`. With older kernels, it ends with the PCI address: `0000:00:01_1_0000:01:00_0`. */
const nvmeName = (chipId: string): string =>
  /nvme\d+/.exec(chipId)?.[0] ?? `NVMe ${chipId.replace(/^.*_(\w{4}:\w\w:\w\w)_(\d)$/, '$1.$2')}`;

/** The chip ends with the SCSI address: `target2:0:0_2:0:0:0`. */
const sataName = (chipId: string): string => `SATA ${chipId.replace(/^.*_/, '')}`;

const drivers: readonly Driver[] = [
  { ...cpu, pattern: /^coretemp$/, select: (inputs) => inputs },
  { ...cpu, pattern: /^(k10temp|zenpower)$/, select: amdInput },
  // Thermal zones of ARM boards.
  { ...cpu, pattern: /^(cpu|soc|package|bigcore|littlecore|bcm2835)\d*_thermal$/, select: firstInput },
  // The limit of an NVMe drive only applies to Composite. Its other sensors can be hotter, or stuck.
  { kind: 'drive', pattern: /^nvme$/, nameOf: nvmeName, select: firstInput },
  { kind: 'drive', pattern: /^drivetemp$/, nameOf: sataName, select: firstInput },
];

function toDevice({ id, temperatures }: Chip, { kind, nameOf, select }: Driver): Device {
  const [hottest] = select(temperatures)
    .filter(isTemperature)
    .sort((a, b) => b.value - a.value);
  const criticalCelsius = isLimit(hottest?.critical) ? hottest?.critical : undefined;
  return { id, kind, name: nameOf(id), celsius: hottest?.value, criticalCelsius };
}

const toReadings = ({ driver }: Chip, inputs: readonly Input[]): readonly Reading[] =>
  inputs.map(({ id, label, value }) => ({ name: `${driver} ${label || id}`, value }));

/** Numbers the entries that share a name, such as the CPUs of two sockets. */
function withUniqueNames<T extends { readonly name: string }>(all: readonly T[]): readonly T[] {
  const entries = all.slice(0, MAX_ENTRIES).map((entry) => ({ ...entry, name: entry.name.slice(0, MAX_NAME_LENGTH) }));
  return entries.map((entry) => {
    const namesakes = entries.filter(({ name }) => name === entry.name);
    return namesakes.length === 1 ? entry : { ...entry, name: `${entry.name} #${namesakes.indexOf(entry) + 1}` };
  });
}

/** Separates the readings that can be trusted from the rest. Alarm bits and the limits of other chips are ignored. */
export function classifyChips(chips: readonly Chip[]): Sensors {
  const devices: Device[] = [];
  const fans: Reading[] = [];
  const unverified: Reading[] = [];
  for (const chip of chips) {
    const driver = drivers.find(({ pattern }) => pattern.test(chip.driver));
    if (driver) devices.push(toDevice(chip, driver));
    else unverified.push(...toReadings(chip, withoutZoneCopy(chip.temperatures)));
    fans.push(...toReadings(chip, chip.fans));
  }
  devices.sort((a, b) => a.kind.localeCompare(b.kind));
  return {
    devices: withUniqueNames(devices),
    // Named before the filter, so that a fan keeps its name while another one stands still.
    fans: withUniqueNames(fans).filter(isTurning),
    unverified: withUniqueNames(unverified).filter(isTemperature),
  };
}
