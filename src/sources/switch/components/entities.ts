import type { Rows } from '../../../protocols/snmp/client.ts';
import { type SnmpValue, toNumber, toText } from '../../../protocols/snmp/value.ts';
import type { SwitchDevice } from '../device.ts';
import type { SwitchComponentFacts } from '../facts.ts';
import { findUnit, uniqueNames } from '../labels.ts';
import { type entityColumns, entityStateColumns } from '../mib.ts';

export type Entities = Rows<keyof typeof entityColumns>;

// ENTITY-MIB, PhysicalClass.
const kindsByClass: Readonly<Record<number, SwitchComponentFacts['kind']>> = { 6: 'supply', 7: 'fan' };

export const kindOf = (entities: Entities, index: string): SwitchComponentFacts['kind'] | undefined =>
  kindsByClass[toNumber(entities.get(index)?.class) ?? 0];

/** An entity without a name gets its description, or else its parent's name (RFC 6933). */
export function uniqueEntityNames(entities: Entities, indexes: readonly string[]): ReadonlyMap<string, string> {
  const nameOf = (index: string, depth = 0): string => {
    const { description, name, parent } = entities.get(index) ?? {};
    return toText(name) || toText(description) || (depth < 8 && parent ? nameOf(String(parent), depth + 1) : '');
  };
  return uniqueNames(indexes.map((index) => [index, nameOf(index)]));
}

const CHASSIS = 3;

/** The chassis that contains an entity: its number, or its index if its name has none. */
export function unitOf(entities: Entities, index: string, depth = 0): Pick<SwitchComponentFacts, 'unit'> {
  const { class: type, name, parent } = entities.get(index) ?? {};
  if (toNumber(type) !== CHASSIS) return depth < 8 && parent ? unitOf(entities, String(parent), depth + 1) : {};
  return { unit: findUnit(toText(name)) ?? /^\d+$/.exec(toText(name))?.[0] ?? `#${index}` };
}

/** Reads the state of power supplies and fans from ENTITY-STATE-MIB. Requests only their rows, not those of ports. */
export async function readEntityStates(
  device: SwitchDevice,
  signal: AbortSignal,
): Promise<readonly SwitchComponentFacts[]> {
  const entities = await device.entities(signal);
  const indexes = [...entities.keys()].filter((index) => kindOf(entities, index) !== undefined);
  const oids = Object.values(entityStateColumns).flatMap((column) => indexes.map((index) => `${column}.${index}`));
  const response = await device.snmp.get(oids, signal);
  const values = new Map(oids.map((oid, position) => [oid, response[position]]));
  const names = uniqueEntityNames(entities, indexes);
  return indexes.map((index) => ({
    kind: kindOf(entities, index) ?? 'fan',
    name: names.get(index) ?? index,
    ...unitOf(entities, index),
    health: healthOf(
      values.get(`${entityStateColumns.state}.${index}`),
      values.get(`${entityStateColumns.alarm}.${index}`),
    ),
  }));
}

// ENTITY-STATE-TC-MIB (RFC 4268): EntityOperState, and EntityAlarmStatus, whose bit 0 is the most significant bit.
const [DISABLED, ENABLED] = [2, 3];
const CRITICAL_OR_MAJOR = 0x20 | 0x10;
const MINOR_OR_WARNING = 0x08 | 0x04;

function healthOf(state: SnmpValue | undefined, alarm: SnmpValue | undefined): SwitchComponentFacts['health'] {
  const [alarmBits = 0, ...otherBytes] = Buffer.isBuffer(alarm) ? alarm : [];
  // EntityAlarmStatus fits in one byte. Some agents instead return the same string of digits for all components.
  if (otherBytes.some(Boolean)) return 'unknown';
  if (toNumber(state) === DISABLED || alarmBits & CRITICAL_OR_MAJOR) return 'failed';
  if (alarmBits & MINOR_OR_WARNING) return 'warning';
  return toNumber(state) === ENABLED ? 'ok' : 'unknown';
}
