import { groupBy } from '../../../engine/list-at.ts';
import type { Sensor } from '../../../protocols/ipmi/sdr-sensor.ts';
import { type PowerSupply, type SensorReport, withUniqueIds } from './hardware.ts';

/**
 * Whether this is a status sensor of a power supply: sensor type 08h, with sensor-specific states. Power sensors (watts)
 * and the redundancy sensor on Dell's boards have the same sensor type, but do not represent a supply.
 */
export const isPowerSupplySensor = ({ eventReadingType, sensorType }: Sensor): boolean =>
  sensorType === 0x08 && eventReadingType === 0x6f;

/** The start of a sensor's name that names its supply: `PSU1` of `PSU1 AC Lost`, `PS 2`, `Power Supply 1`. */
const supplyPrefix = /^(?:PSU?|PWS|P(?:owe|w)r[ _-]?Supply)[ _-]?(\d+)/i;

/** `PS1 Status` is the sensor of the power supply PS1. */
const withoutStatus = (name: string): string => name.replace(/[ _-]?status$/i, '') || name;

/** The names that the supply of this sensor can have. */
export const supplyNamesOf = (sensor: string): readonly string[] => [
  withoutStatus(sensor),
  ...(supplyPrefix.exec(sensor)?.slice(0, 1) ?? []),
];

/** The number in the name, or else the entity if it is a power supply (0Ah). Undefined if neither identifies a supply. */
const bayOf = ({ entity = '', name }: SensorReport): string | undefined =>
  supplyPrefix.exec(name)?.[1] ?? (/^10\.[1-9]/.test(entity) ? entity : undefined);

const reportsPresence = ({ health, states }: SensorReport): boolean =>
  health === 'absent' || states.some(({ name }) => name === 'presence_detected');

/** Combines the sensors of each physical supply. Sensors with the same name belong to different supplies. */
export function toPowerSupplies(sensors: readonly SensorReport[]): PowerSupply[] {
  const keyOf = (sensor: SensorReport) => {
    const isNameShared = sensors.some(
      (other) => other !== sensor && other.name === sensor.name && bayOf(other) === bayOf(sensor),
    );
    return (isNameShared ? undefined : bayOf(sensor)) ?? `#${sensors.indexOf(sensor)}`;
  };
  const described = sensors.filter((sensor) => reportsPresence(sensor) || bayOf(sensor) !== undefined);
  return withUniqueIds([...groupBy(described, keyOf).values()].map(toPowerSupply), ({ name }) => name);
}

function toPowerSupply(sensors: readonly SensorReport[]): PowerSupply {
  const asserted = new Set(
    sensors.flatMap(({ states }) => states.flatMap(({ isAsserted, name }) => (isAsserted ? name : []))),
  );
  const identity = identify(sensors);
  // Some boards clear the presence bit when they report a fault.
  if (sensors.some(reportsPresence) && asserted.size === 0) return { ...identity, isPresent: false };
  const isInputLost = asserted.has('input_lost') || asserted.has('input_lost_or_out_of_range');
  return {
    ...identity,
    isPresent: true,
    // Supermicro's boards report a failure in addition to the lost input if the power cord is unplugged.
    hasFailed: asserted.has('failure_detected') && !isInputLost,
    isFailurePredicted: asserted.has('predictive_failure'),
    isInputLost,
    isInputOutOfRange: asserted.has('input_out_of_range'),
    hasConfigurationError: asserted.has('configuration_error'),
  };
}

/** Earlier releases had a supply for each sensor that reports presence. */
function identify(sensors: readonly SensorReport[]): Pick<PowerSupply, 'id' | 'name' | 'aliases'> {
  const withPresence = sensors.filter(reportsPresence);
  const names = (withPresence.length > 0 ? withPresence : sensors).map(({ entity: id = '', name }) => ({
    name: withoutStatus(name),
    id,
  }));
  const [first = { name: '', id: '' }] = names;
  if (names.length < 2) return first;
  const prefix = supplyPrefix.exec(first.name)?.[0];
  // Boards with several sensors for each supply often give all of them the same entity.
  return {
    name: prefix ?? first.name,
    id: /^10\.[1-9]/.test(first.id) ? first.id : (prefix ?? first.id),
    aliases: names,
  };
}
