import { eventStates, isBoardSpecific, sensorTypeName } from '../../../protocols/ipmi/event-states.ts';
import type { Sensor } from '../../../protocols/ipmi/sdr-sensor.ts';
import { isThresholdSensor } from '../../../protocols/ipmi/sensor-value.ts';
import type { Component, PowerSupply } from './hardware.ts';
import { entityOf, numberOf, PROCESSOR_ENTITY, SUPPLY_ENTITY } from './ipmi-sensor.ts';
import { findSupplies, type SensedPart } from './ipmi-supplies.ts';
import { PartIdentifier, type SensorIdentity } from './part-identifier.ts';

/** The parts of a board, without their states. They follow from its records, so an unreadable sensor changes no id. */
export interface IpmiParts {
  /** In the order of the sensors. */
  readonly identities: readonly SensorIdentity[];
  readonly supplies: readonly { readonly supply: PowerSupply; readonly sensors: readonly Sensor[] }[];
  /** In IPMI, a drive, memory module or processor is one discrete sensor. */
  readonly components: ReadonlyMap<Sensor, Component>;
}

/** Boards of the same model share their list of sensors, and so their parts. */
const partsBySensors = new WeakMap<readonly Sensor[], IpmiParts>();

export function listParts(sensors: readonly Sensor[]): IpmiParts {
  const parts = partsBySensors.get(sensors) ?? identifyParts(sensors);
  partsBySensors.set(sensors, parts);
  return parts;
}

/** The name of a sensor, or that of its part if other sensors have the same name. */
export function nameOfSensor(sensor: Sensor, allSensors: readonly Sensor[]): string {
  const { components, identities, supplies } = listParts(allSensors);
  if (!identities[allSensors.indexOf(sensor)]?.shared?.name) return sensor.name;
  const part = components.get(sensor) ?? supplies.find(({ sensors }) => sensors.includes(sensor))?.supply;
  return part?.name ?? sensor.name;
}

function identifyParts(allSensors: readonly Sensor[]): IpmiParts {
  const identifier = new PartIdentifier();
  const supplies = identifier.identifyParts(withPlaces(findSupplies(allSensors), SUPPLY_ENTITY));
  const components = identifier.identifyParts(withPlaces(findComponents(allSensors), PROCESSOR_ENTITY));
  return {
    identities: identifier.identifySensors(allSensors.map(describeSensor)),
    supplies: supplies.map(({ sensors, ...supply }) => ({ supply, sensors })),
    components: new Map(components.map(({ sensors, ...component }) => [sensors[0], component])),
  };
}

const hasStates = ({ eventReadingType, sensorType }: Sensor): boolean =>
  eventStates(eventReadingType, sensorType).length > 0;

const describeSensor = (sensor: Sensor) => ({
  name: sensor.name,
  number: numberOf(sensor),
  entity: entityOf(sensor),
  isFan: sensorTypeName(sensor.sensorType) === 'fan' && sensor.analog !== undefined,
  isDiscrete: hasStates(sensor),
});

function findComponents(sensors: readonly Sensor[]): SensedPart<Component>[] {
  const components: SensedPart<Component>[] = [];
  for (const sensor of sensors) {
    const kind = sensorTypeName(sensor.sensorType);
    if (kind !== 'drive' && kind !== 'memory' && kind !== 'processor') continue;
    const hasHealth = isThresholdSensor(sensor) || (hasStates(sensor) && !isBoardSpecific(sensor.eventReadingType));
    if (sensor.analog || !hasHealth) continue;
    const { name, specifiedName } = sensor;
    const id = entityOf(sensor);
    const formerly = specifiedName === undefined ? undefined : { name: specifiedName, id };
    components.push({ kind, name, id, formerly, sensorNumber: numberOf(sensor), sensors: [sensor] });
  }
  return components;
}

/**
 * Takes the entity instance for the number on the chassis, if the parts of one name count from 1. That holds for the
 * supplies and processors of Dell, Intel, Quanta and HPE, but not for drives: Intel's `HDD 0` has the instance 1.
 */
function withPlaces<T extends SensedPart>(parts: readonly T[], entityId: number): T[] {
  return parts.map((part) => {
    const namesakes = parts.filter(({ kind, name }) => kind === part.kind && name === part.name);
    const isCounted = namesakes.every(
      ({ sensors: [sensor] }) =>
        sensor.entityId === entityId && sensor.entityInstance >= 1 && sensor.entityInstance <= namesakes.length,
    );
    return isCounted ? { ...part, place: String(part.sensors[0].entityInstance) } : part;
  });
}
