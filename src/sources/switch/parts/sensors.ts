import type { Rows } from '../../../protocols/snmp/client.ts';
import { toNumber } from '../../../protocols/snmp/value.ts';
import type { SwitchDevice } from '../device.ts';
import { ciscoSensorColumns, ciscoThresholdColumns, sensorColumns } from '../mib.ts';

/** Sensors by entity index. */
export async function readSensors(device: SwitchDevice, signal: AbortSignal) {
  const rows = [
    ...(await device.walkOnce(ciscoSensorColumns, signal)),
    ...(await device.walkOnce(sensorColumns, signal)),
  ];
  return new Map(
    rows.flatMap(([index, row]) => {
      const sensor = describe(row);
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
const UNITS_SCALE = 9;
const [OK, NONOPERATIONAL] = [1, 3];
/** EntitySensorValue for readings out of range and limits that are not set. */
const OUT_OF_RANGE = 1_000_000_000;

type Row = Rows<keyof typeof sensorColumns> extends ReadonlyMap<string, infer R> ? R : never;

/** The value is missing if the switch has no reading. `scale` converts raw limits of the sensor to its unit. */
function describe(row: Row) {
  const [type, status, raw] = [toNumber(row.type), toNumber(row.status), toNumber(row.value)];
  const unit = units[(type ?? 0) - 1];
  if (unit === undefined || status === undefined) return undefined;
  // A negative precision is the number of accurate digits, not an exponent.
  const exponent = 3 * ((toNumber(row.scale) ?? UNITS_SCALE) - UNITS_SCALE) - Math.max(0, toNumber(row.precision) ?? 0);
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

// CISCO-ENTITY-SENSOR-MIB: SensorThresholdRelation. 1 and 2 are a minimum, 3 and 4 a maximum.
const LAST_MINIMUM = 2;
const LAST_MAXIMUM = 4;

/** Warning limits of ARISTA-ENTITY-SENSOR-MIB, by entity. */
const aristaLimitColumns = {
  lowest: '1.3.6.1.4.1.30065.3.12.1.1.1.1',
  highest: '1.3.6.1.4.1.30065.3.12.1.1.1.3',
} as const;

/** Returns raw limits by entity index. The function `scale` of the sensor converts them to its unit. */
export const readSensorLimits = (device: SwitchDevice, signal: AbortSignal): Promise<ReadonlyMap<string, Limits>> =>
  device.remember('sensor limits', async () => {
    const limits = new Map<string, { lowest: number[]; highest: number[] }>();
    const add = (index: string, kind: keyof Limits, value: number | undefined) => {
      const sensorLimits = limits.get(index) ?? { lowest: [], highest: [] };
      limits.set(index, sensorLimits);
      if (value !== undefined) sensorLimits[kind].push(value);
    };
    for (const [index, row] of await device.snmp.walk(ciscoThresholdColumns, signal)) {
      // Without a relation, the comparisons below are false, and the limit is ignored.
      const relation = toNumber(row.relation) ?? Number.NaN;
      const kind = relation <= LAST_MINIMUM ? 'lowest' : 'highest';
      if (relation <= LAST_MAXIMUM) add(index.split('.')[0] ?? '', kind, toNumber(row.value));
    }
    for (const [index, { highest, lowest }] of await device.snmp.walk(aristaLimitColumns, signal)) {
      add(index, 'lowest', toNumber(lowest));
      add(index, 'highest', toNumber(highest));
    }
    return limits;
  });
