import type { Rows } from '../../../protocols/snmp/client.ts';
import { toNumber, toText } from '../../../protocols/snmp/value.ts';
import type { SwitchDevice } from '../device.ts';
import type { TransceiverFacts } from '../facts.ts';
import { nameEntities } from '../parts/entities.ts';
import { dbm, describeReading, linear, type Unit } from './reading.ts';

/** HUAWEI-ENTITY-EXTENT-MIB, hwOpticalModuleInfoTable, by entity. Limits are in hundredths of dBm. */
const entry = '1.3.6.1.4.1.2011.5.25.31.1.1.3.1';
const columns = {
  temperature: `${entry}.5`,
  received: `${entry}.8`,
  receivedLanes: `${entry}.32`,
  receivedMin: `${entry}.13`,
  receivedMax: `${entry}.14`,
  transmitted: `${entry}.9`,
  transmittedLanes: `${entry}.33`,
  transmittedMin: `${entry}.15`,
  transmittedMax: `${entry}.16`,
} as const;
type Row = Rows<keyof typeof columns> extends ReadonlyMap<string, infer R> ? R : never;

const NO_READING = -1;

export async function readHuaweiModules(
  device: SwitchDevice,
  signal: AbortSignal,
): Promise<readonly TransceiverFacts[]> {
  const rows = await device.snmp.walk(columns, signal);
  if (rows.size === 0) return [];
  const names = nameEntities(await device.entities(signal), [...rows.keys()]);
  return [...rows].flatMap(([index, row]) => {
    const ifName = names.get(index) ?? index;
    const light = (['received', 'transmitted'] as const).flatMap((kind) => {
      const [minimum, maximum] = [row[`${kind}Min`], row[`${kind}Max`]].map((limit) => {
        const value = toNumber(limit);
        return value === undefined ? undefined : dbm(100)(value);
      });
      return wattsOf(kind, row).flatMap((watts, laser, all) => {
        const lane = all.length > 1 ? String(laser + 1) : '';
        return describeReading({ ifName, kind, lane }, watts, minimum, maximum);
      });
    });
    return [...light, ...describeReading({ ifName, kind: 'temperature', lane: '' }, toNumber(row.temperature))];
  });
}

/**
 * Returns the optical power of each lane in watts. The module's value is in hundredths of dBm (as in the MIB) or in
 * microwatts. The lane values are in dBm if the first is a hundredth of the module's value, else in hundredths of dBm.
 */
function wattsOf(kind: 'received' | 'transmitted', row: Row): readonly number[] {
  const value = toNumber(row[kind]);
  if (value === undefined || value === NO_READING) return [];
  const lanes = toText(row[`${kind}Lanes`]).split(',').map(Number.parseFloat);
  const [first = Number.NaN] = lanes;
  if (!Number.isNaN(first)) return lanes.map(dbm(Math.abs(100 * first - value) <= 1 ? 1 : 100));
  const isNegative = [row.received, row.transmitted].some((light) => (toNumber(light) ?? 0) < NO_READING);
  const unit: Unit = isNegative ? dbm(100) : linear(1e6);
  return [unit(value)];
}
