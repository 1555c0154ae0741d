import type { Rows } from '../../../protocols/snmp/client.ts';
import { type SnmpValue, toNumber, toText } from '../../../protocols/snmp/value.ts';
import type { SwitchDevice } from '../device.ts';
import type { TransceiverFacts } from '../facts.ts';
import { dbmToWatts, divideBy, type ReadingKey, toTransceiverFacts, type UnitConverter } from './reading.ts';

type Kind = TransceiverFacts['kind'];

type Row = Rows<string> extends ReadonlyMap<string, infer R> ? R : never;

/** The columns of one kind of reading in a vendor's table. Each column is an OID suffix, relative to `entry`. */
interface Columns {
  /** One column per lane. */
  readonly values: readonly string[];
  readonly unit: UnitConverter;
  readonly minimum?: string;
  readonly maximum?: string;
  /** Unit of the limits, if it differs from `unit`. */
  readonly limitUnit?: UnitConverter;
}

interface TransceiverTable extends Readonly<Partial<Record<Kind, Columns>>> {
  readonly entry: string;
}

const enterprises = '1.3.6.1.4.1';

/** If a table has both warning and alarm limits, the warning limits are used. */
const tables: readonly TransceiverTable[] = [
  // JUNIPER-DOM-MIB.
  {
    entry: `${enterprises}.2636.3.60.1.1.1.1`,
    received: { values: ['5'], unit: dbmToWatts(100), minimum: '12', maximum: '11' },
    transmitted: { values: ['7'], unit: dbmToWatts(100), minimum: '20', maximum: '19' },
    temperature: { values: ['8'], unit: divideBy(1), minimum: '24', maximum: '23' },
  },
  // ARUBAWIRED-PM-MIB: one row per port, and one per lane.
  {
    entry: `${enterprises}.47196.4.1.1.3.27.1.2`,
    received: { values: ['2.1.12'], unit: divideBy(1000), minimum: '1.1.31', maximum: '1.1.30' },
    transmitted: { values: ['2.1.7'], unit: divideBy(1000), minimum: '1.1.27', maximum: '1.1.26' },
    temperature: { values: ['1.1.2'], unit: divideBy(1), minimum: '1.1.9', maximum: '1.1.7' },
  },
  // HP-ICF-TRANSCEIVER-MIB: ProCurve and ArubaOS-Switch.
  {
    entry: `${enterprises}.11.2.14.11.5.1.82.1.1.1.1`,
    received: { values: ['15'], unit: dbmToWatts(1000), minimum: '37', maximum: '36', limitUnit: divideBy(1e7) },
    transmitted: { values: ['14'], unit: dbmToWatts(1000), minimum: '33', maximum: '32', limitUnit: divideBy(1e7) },
    temperature: { values: ['11'], unit: divideBy(1000), minimum: '21', maximum: '20' },
  },
  // HH3C-TRANSCEIVER-INFO-MIB: Comware.
  {
    entry: `${enterprises}.25506.2.70.1.1.1`,
    received: { values: ['12'], unit: dbmToWatts(100), minimum: '14', maximum: '13' },
    transmitted: { values: ['9'], unit: dbmToWatts(100), minimum: '11', maximum: '10' },
    temperature: { values: ['15'], unit: divideBy(1) },
  },
  // DELL-NETWORKING-IF-EXTENSION-MIB: OS9.
  {
    entry: `${enterprises}.6027.3.11.1.3.1.1`,
    received: { values: ['12', '13', '14', '15'], unit: dbmToWatts(1) },
    transmitted: { values: ['8', '9', '10', '11'], unit: dbmToWatts(1) },
    temperature: { values: ['16'], unit: divideBy(1) },
  },
  // MIKROTIK-MIB.
  {
    entry: `${enterprises}.14988.1.1.19.1.1`,
    received: { values: ['10'], unit: dbmToWatts(1000) },
    transmitted: { values: ['9'], unit: dbmToWatts(1000) },
    temperature: { values: ['6'], unit: divideBy(1) },
  },
];

export const tableReaders = tables.map(
  (table) =>
    async (device: SwitchDevice, signal: AbortSignal): Promise<readonly TransceiverFacts[]> => {
      const rows = await device.snmp.walk(columnsOf(table), signal);
      if (rows.size === 0) return [];
      const { byIndex } = await device.interfaces(signal);
      return [...rows].flatMap(([index, row]) => {
        const [ifIndex = '', lane = ''] = index.split('.');
        const ifName = byIndex.get(ifIndex)?.ifName;
        // A per-lane row inherits the limits from the row of its port.
        const limits = { ...rows.get(ifIndex), ...row };
        return ifName === undefined
          ? []
          : kinds.flatMap((kind) => parseRow(table, { ifName, kind, lane }, row, limits));
      });
    },
);

const kinds = ['received', 'transmitted', 'temperature'] as const;

const columnsOf = ({ entry, ...table }: TransceiverTable): Readonly<Record<string, string>> =>
  Object.fromEntries(
    kinds
      .flatMap((kind) => [...(table[kind]?.values ?? []), table[kind]?.minimum, table[kind]?.maximum])
      .flatMap((column) => (column === undefined ? [] : [[column, `${entry}.${column}`]])),
  );

function parseRow(table: TransceiverTable, key: ReadingKey, row: Row, limits: Row): readonly TransceiverFacts[] {
  const columns = table[key.kind];
  if (!columns) return [];
  const { limitUnit = columns.unit, unit } = columns;
  const limitOf = (column = '') => numbersOf(limits[column]).map(limitUnit)[0];
  const values = columns.values.flatMap((column) => numbersOf(row[column]));
  return values.flatMap((value, laneIndex) => {
    const lane = values.length > 1 ? String(laneIndex + 1) : key.lane;
    return toTransceiverFacts({ ...key, lane }, unit(value), limitOf(columns.minimum), limitOf(columns.maximum));
  });
}

/** Returns one number, or none if there is no value. Some agents return numbers as text. */
const numbersOf = (value: SnmpValue | undefined): readonly number[] => {
  const numberOrText = toNumber(value) ?? toText(value);
  return numberOrText === '' || Number.isNaN(Number(numberOrText)) ? [] : [Number(numberOrText)];
};

/** CISCOSB-PHY-MIB, rlPhyTestGetResult, indexed by interface and test type. The table also contains cable tests. */
const portTestEntry = `${enterprises}.9.6.1.101.90.1.2.1.3`;
const portTests = [
  { kind: 'received', test: 9, unit: dbmToWatts(1000) },
  { kind: 'transmitted', test: 8, unit: dbmToWatts(1000) },
  { kind: 'temperature', test: 5, unit: divideBy(1) },
] as const;
const ETHERNET = 6;

/** Reads the transceivers of Cisco's small business switches (CBS). */
export async function readCbsTransceivers(
  device: SwitchDevice,
  signal: AbortSignal,
): Promise<readonly TransceiverFacts[]> {
  const ports = (await device.interfaces(signal)).all.filter(({ ifType }) => ifType === ETHERNET);
  const tests = ports.flatMap(({ ifName, index }) =>
    portTests.map(({ kind, test, unit }) => ({ ifName, kind, oid: `${portTestEntry}.${index}.${test}`, unit })),
  );
  const oids = tests.map(({ oid }) => oid);
  const values = await device.snmp.get(oids, signal);
  return tests.flatMap(({ ifName, kind, unit }, index) => {
    const value = toNumber(values[index]);
    return toTransceiverFacts({ ifName, kind, lane: '' }, value === undefined ? undefined : unit(value));
  });
}
