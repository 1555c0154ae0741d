import { objectIn, objectsIn } from '../../../protocols/json.ts';
import { pathKeyOf, pathOf, placeOf, type Resource, textOf } from '../../../protocols/redfish/resource.ts';
import { isFaultyHealth, type SensorReport } from './hardware.ts';

/** A sensor with the resource that it was read from. */
export interface ListedSensor extends SensorReport {
  readonly entry: Resource;
}

/**
 * Adds the faults of `others` to the fans in `sensors`. A BMC can describe one fan in up to three resources, and report
 * its fault in only one of them. A faulty fan that matches no sensor is added without a speed, so that it is reported
 * but doesn't count as one more fan.
 */
export function withFanFaults(sensors: readonly ListedSensor[], others: readonly ListedSensor[]): ListedSensor[] {
  const merged = [...sensors];
  for (const other of others) {
    const { health, kind, quantity, value, ...rest } = other;
    if (kind !== 'fan' || !isFaultyHealth(health) || sensors.includes(other)) continue;
    const matches = findSameFan(other, merged);
    const [match] = matches;
    if (!match) merged.push({ ...rest, kind, health, thresholds: {} });
    else if (!matches.some((sensor) => sensor.health === health || sensor.health === 'critical'))
      merged[merged.indexOf(match)] = { ...match, health };
  }
  return merged;
}

/** A fan can have a linked sensor for each rotor. Without a link, a name or an id has to match exactly one sensor. */
function findSameFan(fan: ListedSensor, sensors: readonly ListedSensor[]): readonly ListedSensor[] {
  const candidates = sensors.filter(({ kind }) => kind === 'fan');
  const linked = candidates.filter(({ entry }) => linksTo(fan.entry, entry) || linksTo(entry, fan.entry));
  if (linked.length > 0) return linked;
  const id = idOf(fan);
  const byName = candidates.filter(({ name }) => name === fan.name || name === placeOf(fan.entry));
  const byId = candidates.filter((sensor) => id !== undefined && idOf(sensor) === id);
  return [byName, byId].find((matches) => matches.length === 1) ?? [];
}

const idOf = ({ entry }: ListedSensor): string | undefined => textOf(entry, 'Id', 'MemberId', 'MemberID');

function linksTo(from: Resource, to: Resource): boolean {
  const links = objectsIn(from, 'RelatedItem').map(pathOf);
  links.push(textOf(objectIn(from, 'SpeedPercent'), 'DataSourceUri'));
  return links.some((link) => link !== undefined && pathKeyOf(link) === pathKeyOf(pathOf(to)));
}
