import type { Rows } from '../../../protocols/snmp/client.ts';
import { toNumber } from '../../../protocols/snmp/value.ts';
import type { SwitchDevice } from '../device.ts';
import { ciscoSensorColumns, ciscoThresholdColumns, sensorColumns } from '../mib.ts';

/** Returns the sensors keyed by entity index. */
export async function readSensors(device: SwitchDevice, signal: AbortSignal) {
  const rows = [
    ...(await device.walkOncePerCycle(ciscoSensorColumns, signal)),
    ...(await device.walkOncePerCycle(sensorColumns, signal)),
  ];
  return new Map(
    rows.flatMap(([index, row]) => {
      const sensor = parseSensor(row);
      return sensor ? [[index, sensor]] : [];
    }),
  );
}

// RFC 3433 §3, EntitySensorDataType. Boolean sensors (12) have no unit. CISCO-ENTITY-SENSOR-MIB adds enumerations (13),
// which have none either, and dBm (14).
const units = [
  ...['other', 'unknown', 'volts', 'volts', 'amperes', 'watts', 'hertz', 'celsius', 'percent', 'rpm', 'cmm'],
  ...[undefined, undefined, 'dbm'],
];
/** EntitySensorDataScale of values without an SI prefix. Each step is a factor of 1000: 8 is milli, and 10 is kilo. */
const BASE_SCALE = 9;
const [OK, NONOPERATIONAL] = [1, 3];
/** This EntitySensorValue marks a reading that is out of range, or a limit that is not set. */
const OUT_OF_RANGE = 1_000_000_000;

type Row = Rows<keyof typeof sensorColumns> extends ReadonlyMap<string, infer R> ? R : never;

/** In the result, `value` is undefined if the switch has no reading. `scale` converts a raw limit to `unit`. */
function parseSensor(row: Row) {
  const [type, status, raw] = [toNumber(row.type), toNumber(row.status), toNumber(row.value)];
  const unit = units[(type ?? 0) - 1];
  if (unit === undefined || status === undefined) return undefined;
  // A negative precision is the number of accurate digits, not an exponent.
  const exponent = 3 * ((toNumber(row.scale) ?? BASE_SCALE) - BASE_SCALE) - Math.max(0, toNumber(row.precision) ?? 0);
  // Converted through a decimal string, so that 235 tenths are exactly 23.5.
  const scale = (number: number) => (Math.abs(number) >= OUT_OF_RANGE ? undefined : Number(`${number}e${exponent}`));
  const value = status === OK && raw !== undefined ? scale(raw) : undefined;
  return { unit, value, isFaulty: status === NONOPERATIONAL, scale };
}

/** Raw limits. A sensor can have several of each kind, such as a warning and an alarm limit. */
interface Limits {
  readonly lowest: readonly number[];
  readonly highest: readonly number[];
}

// CISCO-ENTITY-SENSOR-MIB: SensorThresholdRelation. Relations 1 and 2 define a minimum, 3 and 4 a maximum.
const LAST_MINIMUM_RELATION = 2;
const LAST_MAXIMUM_RELATION = 4;

/** Warning limits of ARISTA-ENTITY-SENSOR-MIB, indexed by entity. */
const aristaLimitColumns = {
  lowest: '1.3.6.1.4.1.30065.3.12.1.1.1.1',
  highest: '1.3.6.1.4.1.30065.3.12.1.1.1.3',
} as const;

/** Returns raw limits by entity index. Convert them with the sensor's `scale` function. */
export const readSensorLimits = (device: SwitchDevice, signal: AbortSignal): Promise<ReadonlyMap<string, Limits>> =>
  device.readCached('sensor limits', async () => {
    const limits = new Map<string, { lowest: number[]; highest: number[] }>();
    const add = (index: string, kind: keyof Limits, value: number | undefined) => {
      const sensorLimits = limits.get(index) ?? { lowest: [], highest: [] };
      limits.set(index, sensorLimits);
      if (value !== undefined) sensorLimits[kind].push(value);
    };
    for (const [index, row] of await device.snmp.walk(ciscoThresholdColumns, signal)) {
      // Without a relation, the comparisons below are false, and the limit is ignored.
      const relation = toNumber(row.relation) ?? Number.NaN;
      const kind = relation <= LAST_MINIMUM_RELATION ? 'lowest' : 'highest';
      if (relation <= LAST_MAXIMUM_RELATION) add(index.split('.')[0] ?? '', kind, toNumber(row.value));
    }
    for (const [index, { highest, lowest }] of await device.snmp.walk(aristaLimitColumns, signal)) {
      add(index, 'lowest', toNumber(lowest));
      add(index, 'highest', toNumber(highest));
    }
    return limits;
  });
