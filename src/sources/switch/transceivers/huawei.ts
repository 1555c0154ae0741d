import type { Rows } from '../../../protocols/snmp/client.ts';
import { toNumber, toText } from '../../../protocols/snmp/value.ts';
import { uniqueEntityNames } from '../components/entities.ts';
import type { SwitchDevice } from '../device.ts';
import type { TransceiverFacts } from '../facts.ts';
import { dbmToWatts, divideBy, toTransceiverFacts, type UnitConverter } from './reading.ts';

/** HUAWEI-ENTITY-EXTENT-MIB, hwOpticalModuleInfoTable, indexed by entity. Limits are in hundredths of dBm. */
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
  const names = uniqueEntityNames(await device.entities(signal), [...rows.keys()]);
  return [...rows].flatMap(([index, row]) => {
    const ifName = names.get(index) ?? index;
    const powerReadings = (['received', 'transmitted'] as const).flatMap((kind) => {
      const [minimum, maximum] = [row[`${kind}Min`], row[`${kind}Max`]].map((limit) => {
        const value = toNumber(limit);
        return value === undefined ? undefined : dbmToWatts(100)(value);
      });
      return wattsOf(kind, row).flatMap((watts, laneIndex, lanes) => {
        const lane = lanes.length > 1 ? String(laneIndex + 1) : '';
        return toTransceiverFacts({ ifName, kind, lane }, watts, minimum, maximum);
      });
    });
    return [
      ...powerReadings,
      ...toTransceiverFacts({ ifName, kind: 'temperature', lane: '' }, toNumber(row.temperature)),
    ];
  });
}

/**
 * Returns the optical power of each lane in watts. The units vary between switches. The value for the whole module is
 * in hundredths of dBm (as the MIB specifies) or in microwatts. The per-lane values are in dBm or in hundredths of
 * dBm. They are sampled separately, so they only come close to the module's value.
 */
function wattsOf(kind: 'received' | 'transmitted', row: Row): readonly number[] {
  const value = toNumber(row[kind]);
  if (value === undefined || value === NO_READING) return [];
  const lanes = toText(row[`${kind}Lanes`]).split(',').map(Number.parseFloat);
  const [firstLane = Number.NaN] = lanes;
  if (!Number.isNaN(firstLane)) return lanes.map(dbmToWatts(areInDbm(lanes, value) ? 1 : 100));
  const hasNegativeValue = [row.received, row.transmitted].some((power) => (toNumber(power) ?? 0) < NO_READING);
  const unit: UnitConverter = hasNegativeValue ? dbmToWatts(100) : divideBy(1e6);
  return [unit(value)];
}

/** No module reaches 10 dBm, so a value from 1,000 is in microwatts. Such switches have lanes in hundredths of dBm. */
const MAX_HUNDREDTHS_OF_DBM = 1000;

function areInDbm(lanes: readonly number[], moduleValue: number): boolean {
  const known = lanes.filter(Number.isFinite);
  const distance = (factor: number) => Math.min(...known.map((lane) => Math.abs(factor * lane - moduleValue)));
  return moduleValue < MAX_HUNDREDTHS_OF_DBM && distance(100) < distance(1);
}
