import { eventStates, isBoardSpecific, sensorTypeName } from '../../../protocols/ipmi/event-states.ts';
import {
  type AnalogParameters,
  type Sensor,
  type ThresholdName,
  thresholdNames,
} from '../../../protocols/ipmi/sdr-sensor.ts';
import { isThresholdSensor, type SensorValue, type Thresholds } from '../../../protocols/ipmi/sensor-value.ts';
import {
  type HealthState,
  healthStates,
  isInletName,
  type Quantity,
  type SensorReport,
  type ThresholdLabel,
} from './hardware.ts';

const thresholdLabels: Readonly<Record<ThresholdName, ThresholdLabel>> = {
  lnr: 'lower_nonrecoverable',
  lc: 'lower_critical',
  lnc: 'lower_noncritical',
  unc: 'upper_noncritical',
  uc: 'upper_critical',
  unr: 'upper_nonrecoverable',
};

// Sensor types.
const TEMPERATURE = 0x01;
const FAN = 0x04;
const POWER_SUPPLY = 0x08;
const DRIVE = 0x0d;
const ENTITY_PRESENCE = 0x25;
// Event/reading types.
const SENSOR_SPECIFIC = 0x6f;
const PRESENCE = 0x08;
// Entity ids (table 43-13).
export const PROCESSOR_ENTITY = 0x03;
export const SUPPLY_ENTITY = 0x0a;

interface Unit {
  readonly quantity: Quantity;
  readonly unit: string;
  toBaseUnit(value: number): number;
}

const unchanged = (value: number): number => value;

/** Unit codes of sensors (IPMI 2.0 §43.17, table 43-15). Other codes become the unit `ipmi_unit_CODE`. */
const units: Readonly<Record<number, Unit>> = {
  1: { quantity: 'temperature', unit: 'celsius', toBaseUnit: unchanged },
  2: { quantity: 'temperature', unit: 'celsius', toBaseUnit: (fahrenheit) => ((fahrenheit - 32) * 5) / 9 },
  3: { quantity: 'temperature', unit: 'celsius', toBaseUnit: (kelvin) => kelvin - 273.15 },
  4: { quantity: 'voltage', unit: 'volts', toBaseUnit: unchanged },
  5: { quantity: 'current', unit: 'amperes', toBaseUnit: unchanged },
  6: { quantity: 'power', unit: 'watts', toBaseUnit: unchanged },
  7: { quantity: 'other', unit: 'joules', toBaseUnit: unchanged },
  11: { quantity: 'other', unit: 'lux', toBaseUnit: unchanged },
  17: { quantity: 'other', unit: 'cubic_feet_per_minute', toBaseUnit: unchanged },
  18: { quantity: 'fan_rpm', unit: 'rpm', toBaseUnit: unchanged },
  19: { quantity: 'other', unit: 'hertz', toBaseUnit: unchanged },
};

/** Inlet air has the entity id 37h (table 43-13), or 40h in DCMI. */
const isInlet = ({ entityId, name, sensorType }: Sensor): boolean =>
  sensorType === TEMPERATURE && (entityId === 0x37 || entityId === 0x40 || isInletName(name));

export const numberOf = ({ lun, number }: Sensor): string => (lun === 0 ? String(number) : `${lun}.${number}`);

/** The entity id and instance, such as `10.1`. */
export const entityOf = ({ entityId, entityInstance }: Sensor): string => `${entityId}.${entityInstance}`;

export type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/**
 * Converts a sensor's value, states and thresholds to the protocol-independent format. Avoids object spread, because V8
 * would create a hidden class for each object and keep it until the next full garbage collection.
 */
export function toSensorReport(sensor: Sensor, value: SensorValue, thresholds: Thresholds): Mutable<SensorReport> {
  const unit = sensor.analog && unitOf(sensor, sensor.analog);
  const health = healthOf(sensor, value);
  const report: Mutable<SensorReport> = {
    name: sensor.name,
    number: numberOf(sensor),
    kind: sensorTypeName(sensor.sensorType),
    thresholds: convertThresholds(thresholds, unit),
    states: statesOf(sensor, value),
  };
  if (health) report.health = health;
  if (isInlet(sensor)) report.isInlet = true;
  if (sensor.entityId === SUPPLY_ENTITY) report.supplyEntity = entityOf(sensor);
  if (!unit) return report;
  report.quantity = unit.quantity;
  report.unit = unit.unit;
  if (value.value !== undefined) report.value = unit.toBaseUnit(value.value);
  return report;
}

function convertThresholds(thresholds: Thresholds, unit: Unit | undefined): SensorReport['thresholds'] {
  const converted: Mutable<SensorReport['thresholds']> = {};
  if (!unit) return converted;
  for (const name of thresholdNames) {
    const value = thresholds[name];
    if (value !== undefined) converted[thresholdLabels[name]] = unit.toBaseUnit(value);
  }
  return converted;
}

function unitOf(sensor: Sensor, analog: AnalogParameters): Unit {
  if (analog.isPercent) {
    const quantity = sensor.sensorType === FAN ? 'fan_ratio' : 'other';
    return { quantity, unit: 'ratio', toBaseUnit: (percent) => percent / 100 };
  }
  const isSimpleUnit = analog.modifierUse === 0 && analog.rate === 0;
  const unit = isSimpleUnit ? units[analog.baseUnit] : undefined;
  return unit ?? { quantity: 'other', unit: `ipmi_unit_${analog.baseUnit}`, toBaseUnit: unchanged };
}

function healthOf(sensor: Sensor, { isAvailable, states }: SensorValue): HealthState | undefined {
  if (!isAvailable) return 'absent';
  if (states === undefined) return undefined;
  return isThresholdSensor(sensor) ? thresholdHealth(states) : discreteHealth(sensor, states);
}

/** Bits 0 to 2 are the lower noncritical, critical and nonrecoverable thresholds. Bits 3 to 5 are the upper ones. */
function thresholdHealth(states: number): HealthState {
  if ((states & 0b100100) !== 0) return 'nonrecoverable';
  if ((states & 0b010010) !== 0) return 'critical';
  return (states & 0b001001) !== 0 ? 'noncritical' : 'ok';
}

/** Returns the health of the worst asserted state, or undefined if the meaning of the states is vendor-specific. */
function discreteHealth(sensor: Sensor, states: number): HealthState | undefined {
  const standardStates = eventStates(sensor.eventReadingType, sensor.sensorType);
  if (standardStates.length === 0 || isBoardSpecific(sensor.eventReadingType)) return undefined;
  if (isAbsent(sensor, states)) return 'absent';
  let worst = 0;
  for (const [offset, { severity }] of standardStates.entries())
    if ((states >> offset) & 1) worst = Math.max(worst, healthStates.indexOf(severity ?? 'ok'));
  return healthStates[worst];
}

function isAbsent({ eventReadingType, readableMask, sensorType }: Sensor, states: number): boolean {
  if (eventReadingType === PRESENCE) return (states & 0x01) !== 0;
  if (eventReadingType !== SENSOR_SPECIFIC) return false;
  if (sensorType === ENTITY_PRESENCE) return (states & 0x02) !== 0;
  const hasPresenceBit = sensorType === POWER_SUPPLY || sensorType === DRIVE;
  return hasPresenceBit && (readableMask & 0x01) !== 0 && states === 0;
}

/** Returns the standard states that the sensor supports or currently asserts. */
function statesOf(sensor: Sensor, { isAvailable, states }: SensorValue): SensorReport['states'] {
  if (isThresholdSensor(sensor) || !isAvailable || states === undefined) return [];
  return eventStates(sensor.eventReadingType, sensor.sensorType).flatMap(({ name }, offset) => {
    const isAsserted = ((states >> offset) & 1) === 1;
    const isSupported = name !== '' && (isAsserted || (sensor.readableMask >> offset) & 1);
    return isSupported ? [{ name, isAsserted }] : [];
  });
}
