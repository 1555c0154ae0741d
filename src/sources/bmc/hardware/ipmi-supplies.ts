import type { Sensor } from '../../../protocols/ipmi/sdr-sensor.ts';
import { assertedStatesOf, type PowerSupply, type SensorReport } from './hardware.ts';
import { entityOf, numberOf, SUPPLY_ENTITY } from './ipmi-sensor.ts';
import type { Part } from './part-identifier.ts';

/** A part with the sensors that report its state. */
export type SensedPart<T = Part> = T & { readonly sensors: readonly [Sensor, ...Sensor[]] };

/**
 * Whether this is a status sensor of a power supply: sensor type 08h, with sensor-specific states. Power sensors (watts)
 * and the redundancy sensor on Dell's boards have the same sensor type, but do not represent a supply.
 */
const isPowerSupplySensor = ({ eventReadingType, sensorType }: Sensor): boolean =>
  sensorType === 0x08 && eventReadingType === 0x6f;

/**
 * The start of a sensor's name that names its supply: `PSU1` of `PSU1 AC Lost`, `PS 2`, `Power Supply 1`. Released ids
 * depend on it, so it is narrower than the pattern in supply-sensors.ts.
 */
const supplyPrefix = /^(?:PSU?|PWS|P(?:owe|w)r[ _-]?Supply)[ _-]?(\d+)/i;

/** `PS1 Status` is the sensor of the power supply PS1. */
const withoutStatus = (name: string): string => name.replace(/[ _-]?status$/i, '') || name;

const hasSupplyEntity = ({ entityId, entityInstance }: Sensor): boolean =>
  entityId === SUPPLY_ENTITY && entityInstance > 0;

/** The number in the name, or else the entity if it is a power supply. Undefined if neither identifies a supply. */
const bayOf = (sensor: Sensor): string | undefined =>
  supplyPrefix.exec(sensor.name)?.[1] ?? (hasSupplyEntity(sensor) ? entityOf(sensor) : undefined);

const supportsPresence = ({ readableMask }: Sensor): boolean => (readableMask & 0x01) !== 0;

/** Combines the sensors of each physical supply. Sensors with the same name belong to different supplies. */
export function findSupplies(allSensors: readonly Sensor[]): SensedPart<PowerSupply>[] {
  const sensors = allSensors.filter(isPowerSupplySensor);
  const keyOf = (sensor: Sensor) => {
    const isNameShared = sensors.some(
      (other) => other !== sensor && other.name === sensor.name && bayOf(other) === bayOf(sensor),
    );
    return (isNameShared ? undefined : bayOf(sensor)) ?? `#${sensors.indexOf(sensor)}`;
  };
  return [...Map.groupBy(sensors, keyOf).values()].map((group) => describeSupply(group as [Sensor, ...Sensor[]]));
}

function describeSupply(sensors: readonly [Sensor, ...Sensor[]]): SensedPart<PowerSupply> {
  const withPresence = sensors.filter(supportsPresence);
  const naming = withPresence.length > 0 ? withPresence : sensors;
  const [first = sensors[0]] = naming;
  const entity = entityOf(first);
  const supply = { name: withoutStatus(first.name), id: entity, entity, sensorNumber: numberOf(first), sensors };
  // Such a sensor, as Dell's `PSU Mismatch`, only counts as a supply while it reports presence or absence.
  if (withPresence.length === 0 && bayOf(first) === undefined) return { ...supply, listedFor: 'state' };
  if (naming.length === 1) return supply;
  // Earlier releases had a supply for each sensor that reports presence.
  const aliases = naming.map((sensor) => ({ name: withoutStatus(sensor.name), id: entityOf(sensor) }));
  const prefix = supplyPrefix.exec(first.name)?.[0];
  if (prefix === undefined) return { ...supply, aliases };
  // Boards with several sensors for each supply often give all of them the same entity.
  return { ...supply, name: prefix, id: hasSupplyEntity(first) ? entity : prefix, aliases };
}

const reportsPresence = ({ health, states }: SensorReport): boolean =>
  health === 'absent' || states.some(({ name }) => name === 'presence_detected');

/** Adds the state to a supply. Undefined if none of its sensors has answered. */
export function withSupplyState(supply: PowerSupply, reports: readonly SensorReport[]): PowerSupply | undefined {
  if (reports.length === 0 || (supply.listedFor && !reports.some(reportsPresence))) return undefined;
  const asserted = new Set(reports.flatMap(assertedStatesOf));
  // Some boards clear the presence bit when they report a fault.
  if (reports.some(reportsPresence) && asserted.size === 0) return { ...supply, isPresent: false };
  const isInputLost = asserted.has('input_lost') || asserted.has('input_lost_or_out_of_range');
  return {
    ...supply,
    isPresent: true,
    // Supermicro's boards report a failure in addition to the lost input if the power cord is unplugged.
    hasFailed: asserted.has('failure_detected') && !isInputLost,
    isFailurePredicted: asserted.has('predictive_failure'),
    isInputLost,
    isInputOutOfRange: asserted.has('input_out_of_range'),
    hasConfigurationError: asserted.has('configuration_error'),
  };
}
