import { lookUp } from '../../../engine/look-up.ts';
import { objectIn, objectsIn } from '../../../protocols/json.ts';
import {
  entryKeyOf,
  healthOf,
  isAbsent,
  isInactive,
  numberOf,
  pathOf,
  type Resource,
  textOf,
  unitHealthOf,
} from '../../../protocols/redfish/resource.ts';
import type { ChassisTree } from '../../../protocols/redfish/walk.ts';
import { type HealthState, isInletName, type Quantity, type SensorReport, type ThresholdLabel } from './hardware.ts';
import { type ListedSensor, withFanFaults } from './redfish-fans.ts';

const stateByHealth: Readonly<Record<string, HealthState>> = { ok: 'ok', warning: 'noncritical', critical: 'critical' };

/** Threshold names in the older Redfish model (Thermal and Power; DSP2046, Thermal 1.x) and the newer one (Sensors). */
const thresholdNames: readonly (readonly [label: ThresholdLabel, older: string, newer: string])[] = [
  ['lower_nonrecoverable', 'LowerThresholdFatal', 'LowerFatal'],
  ['lower_critical', 'LowerThresholdCritical', 'LowerCritical'],
  ['lower_noncritical', 'LowerThresholdNonCritical', 'LowerCaution'],
  ['upper_noncritical', 'UpperThresholdNonCritical', 'UpperCaution'],
  ['upper_critical', 'UpperThresholdCritical', 'UpperCritical'],
  ['upper_nonrecoverable', 'UpperThresholdFatal', 'UpperFatal'],
];

interface SensorType {
  readonly kind: string;
  readonly quantity: Quantity;
  /** Only for quantity `other`. */
  readonly unit?: string;
  /** Factor that converts a reading to the base unit. */
  readonly factor?: number;
}

const readingTypes = {
  Temperature: { kind: 'temperature', quantity: 'temperature' },
  Rotational: { kind: 'fan', quantity: 'fan_rpm' },
  Percent: { kind: 'fan', quantity: 'fan_ratio', factor: 0.01 },
  Voltage: { kind: 'voltage', quantity: 'voltage' },
  Current: { kind: 'current', quantity: 'current' },
  Power: { kind: 'power', quantity: 'power' },
  EnergyJoules: { kind: 'energy', quantity: 'other', unit: 'joules' },
  EnergykWh: { kind: 'energy', quantity: 'other', unit: 'joules', factor: 3_600_000 },
  Frequency: { kind: 'frequency', quantity: 'other', unit: 'hertz' },
  Humidity: { kind: 'humidity', quantity: 'other', unit: 'ratio', factor: 0.01 },
} as const satisfies Record<string, SensorType>;

/** Percentages that are not fan speeds, such as utilisation or charge. */
const percentageType: SensorType = { kind: 'share', quantity: 'other', unit: 'ratio', factor: 0.01 };

const readingTypeByUnit: Readonly<Record<string, string>> = {
  Cel: 'Temperature',
  '{rev}/min': 'Rotational',
  RPM: 'Rotational',
  V: 'Voltage',
  A: 'Current',
  W: 'Power',
  J: 'EnergyJoules',
  'kW.h': 'EnergykWh',
  Hz: 'Frequency',
  '%': 'Percent',
};

/** A sensor of unknown type, of which only the health is exposed. */
const unknownType: SensorType = { kind: 'other', quantity: 'other' };

/**
 * Converts the sensors of all chassis. If several chassis have sensors, each sensor number starts with the chassis id.
 * @param hadSeveralChassis `hasSeveralChassis` of the last call, so that an unreadable chassis changes no numbers
 */
export function toSensorReports(
  trees: readonly ChassisTree[],
  hadSeveralChassis: boolean,
): { readonly sensors: readonly SensorReport[]; readonly hasSeveralChassis: boolean } {
  const byChassis = trees.map((tree) => ({
    id: textOf(tree.chassis, 'Id') ?? '',
    sensors: sensorsOfChassis(tree).map(({ entry, ...report }) => report),
  }));
  const hasSeveralChassis = hadSeveralChassis || byChassis.filter(({ sensors }) => sensors.length > 0).length > 1;
  const all = byChassis.flatMap(({ id, sensors }) =>
    hasSeveralChassis ? sensors.map((sensor) => ({ ...sensor, number: `${id}.${sensor.number}` })) : sensors,
  );
  return { sensors: all, hasSeveralChassis };
}

function sensorsOfChassis(tree: ChassisTree): readonly ListedSensor[] {
  const older = sensorsOfOlderModel(tree);
  const sensors = tree.sensors.map(toSensorReport);
  const fans = tree.fans.map(toFanReport);
  const hasSpeeds = sensors.some(({ kind }) => kind === 'fan');
  const selected = selectMoreComplete(older, hasSpeeds ? sensors : [...sensors, ...fans]);
  const usesOlderHealth = older.some((fan) => fan.kind === 'fan' && fan.health && selected.includes(fan));
  return usesOlderHealth ? selected : withFanFaults(selected, [...sensors, ...fans]);
}

/** Selects the more complete model for each kind of sensor. Merging would list sensors twice, under two names. */
function selectMoreComplete(allOlder: readonly ListedSensor[], allNewer: readonly ListedSensor[]): ListedSensor[] {
  const kinds = new Set([...allOlder, ...allNewer].map(({ kind }) => kind));
  return [...kinds].flatMap((kind) => {
    const older = allOlder.filter((sensor) => sensor.kind === kind);
    const newer = allNewer.filter((sensor) => sensor.kind === kind);
    if (newer.length > older.length) return newer;
    return newer.length === older.length && countKnownFields(newer) > countKnownFields(older) ? newer : older;
  });
}

const countKnownFields = (reports: readonly SensorReport[]): number =>
  reports.filter(({ health }) => health !== undefined).length +
  reports.filter(({ value }) => value !== undefined).length;

function sensorsOfOlderModel({ power, thermal }: ChassisTree): ListedSensor[] {
  return [
    ...objectsIn(thermal, 'Temperatures').map((entry, index) => {
      const reading = numberOf(entry, 'ReadingCelsius') ?? numberOf(entry, 'CurrentReading');
      return toReport(entry, readingTypes.Temperature, reading, `t${index}`);
    }),
    ...objectsIn(thermal, 'Fans').map((entry, index) => {
      const isPercent = /^(percent|%)/i.test(textOf(entry, 'ReadingUnits', 'Units') ?? '');
      const reading = numberOf(entry, 'Reading') ?? numberOf(entry, 'ReadingRPM') ?? numberOf(entry, 'CurrentReading');
      return toReport(entry, readingTypes[isPercent ? 'Percent' : 'Rotational'], reading, `f${index}`);
    }),
    ...objectsIn(power, 'Voltages').map((entry, index) =>
      toReport(entry, readingTypes.Voltage, numberOf(entry, 'ReadingVolts'), `v${index}`),
    ),
  ];
}

function toSensorReport(sensor: Resource, index: number): ListedSensor {
  const type = typeOf(sensor);
  return toReport(sensor, type ?? unknownType, type && numberOf(sensor, 'Reading'), `s${index}`);
}

/** Some Sensor resources have no ReadingType, only units (UCUM). */
function typeOf(sensor: Resource): SensorType | undefined {
  const type = textOf(sensor, 'ReadingType') ?? lookUp(readingTypeByUnit, textOf(sensor, 'ReadingUnits') ?? '') ?? '';
  const isFan = textOf(sensor, 'PhysicalContext') === 'Fan' || /\bfan/i.test(textOf(sensor, 'Name') ?? '');
  if (type === 'Percent' && !isFan) return percentageType;
  return (readingTypes as Readonly<Record<string, SensorType>>)[type];
}

function toFanReport(fan: Resource, index: number): ListedSensor {
  const speed = objectIn(fan, 'SpeedPercent');
  const rpm = numberOf(speed, 'SpeedRPM');
  return rpm === undefined
    ? toReport(fan, readingTypes.Percent, numberOf(speed, 'Reading'), `f${index}`)
    : toReport(fan, readingTypes.Rotational, rpm, `f${index}`);
}

/** Dell's boards report this temperature, the minimum of a signed byte, for sensors without a reading. */
const NO_READING_CELSIUS = -128;

/** Lower values mean that there is no reading. */
const minValidReadings: Readonly<Partial<Record<Quantity, number>>> = {
  temperature: NO_READING_CELSIUS + 1,
  fan_rpm: 0,
  fan_ratio: 0,
};

const isValidReading = (entry: Resource, quantity: Quantity, reading: number | undefined): reading is number =>
  reading !== undefined &&
  !isInactive(entry) &&
  isPossible(quantity, reading) &&
  reading >= (minValidReadings[quantity] ?? Number.NEGATIVE_INFINITY);

/** No server has such a voltage. iLO 6 reports unscaled values around 33,000 with a warning, and 65,535 for no limit. */
const MAX_VOLTS = 1000;

const isPossible = (quantity: Quantity, value = 0): boolean => quantity !== 'voltage' || Math.abs(value) <= MAX_VOLTS;

function toReport(
  entry: Resource,
  { factor = 1, kind, quantity, unit }: SensorType,
  reading: number | undefined,
  fallbackNumber: string,
): ListedSensor {
  const thresholds = isAbsent(entry) ? {} : thresholdsOf(entry, quantity, factor);
  const reportedHealth = lookUp(stateByHealth, (kind === 'fan' ? unitHealthOf(entry) : healthOf(entry)) ?? '');
  const health = isFalseWarning(kind, reportedHealth, reading, thresholds) ? 'ok' : reportedHealth;
  const number = numberOf(entry, 'SensorNumber') ?? numberOf(entry, 'Number');
  return {
    entry,
    name: textOf(entry, 'Name', 'FanName') ?? 'unnamed',
    number: number === undefined ? (textOf(entry, 'MemberId', 'MemberID', 'Id') ?? fallbackNumber) : String(number),
    kind,
    quantity,
    ...(unit === undefined ? {} : { unit }),
    ...(isInlet(entry, quantity) ? { isInlet: true } : {}),
    supplyEntity: supplyEntityOf(entry),
    ...(isValidReading(entry, quantity, reading) ? { value: reading * factor } : {}),
    ...(isAbsent(entry) ? { health: 'absent' as const } : health && isPossible(quantity, reading) ? { health } : {}),
    thresholds,
    states: [],
  };
}

/** The path of the one supply that a sensor links to. Empty if the BMC only says that it measures some supply. */
function supplyEntityOf(entry: Resource): string | undefined {
  const paths = objectsIn(entry, 'RelatedItem').map((item) => entryKeyOf(pathOf(item) ?? ''));
  const supplyPaths = paths.filter((path) => path.includes('powersupplies/'));
  const isInSupply = textOf(entry, 'PhysicalContext') === 'PowerSupply';
  // A system fan links to everything that it cools.
  if (supplyPaths.length === 1 && (isInSupply || paths.length === 1)) return supplyPaths[0];
  return isInSupply ? '' : undefined;
}

/** Some releases of iLO 6 report a warning for all voltages, although they are within their limits. */
const isFalseWarning = (
  kind: string,
  health: HealthState | undefined,
  reading = Number.NaN,
  { lower_noncritical: lowest = Number.NaN, upper_noncritical: highest = Number.NaN }: SensorReport['thresholds'],
): boolean => kind === 'voltage' && health === 'noncritical' && reading >= lowest && reading <= highest;

const isInlet = (entry: Resource, quantity: Quantity): boolean =>
  quantity === 'temperature' &&
  (textOf(entry, 'PhysicalContext') === 'Intake' || isInletName(textOf(entry, 'Name') ?? ''));

const thresholdsOf = (entry: Resource, quantity: Quantity, factor: number): SensorReport['thresholds'] =>
  Object.fromEntries(
    thresholdNames.flatMap(([label, older, newer]) => {
      const value = numberOf(objectIn(objectIn(entry, 'Thresholds'), newer), 'Reading') ?? numberOf(entry, older);
      return value === undefined || !isPossible(quantity, value) ? [] : [[label, value * factor]];
    }),
  );
