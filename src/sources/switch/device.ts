import { codeOf } from '../../engine/errors.ts';
import type { Collector } from '../../engine/source.ts';
import { Memo } from '../../protocols/memo.ts';
import type { Rows, SnmpClient } from '../../protocols/snmp/client.ts';
import { compareOids, toNumber, toText } from '../../protocols/snmp/value.ts';
import type { SwitchFacts } from './facts.ts';
import { uniqueNames } from './labels.ts';
import { entityColumns, entLastChangeTime, interfaceColumns } from './mib.ts';

type Column = keyof typeof interfaceColumns;

export interface Interface {
  readonly index: string;
  readonly ifName: string;
  /** Description of the port; empty if the agent does not return it. */
  readonly ifAlias: string;
  readonly ifType: number | undefined;
  readonly numericColumns: Readonly<Partial<Record<Column, number>>>;
}

export interface Interfaces {
  readonly all: readonly Interface[];
  /** Keyed by `ifIndex`, which other tables refer to. An `ifIndex` can change when the switch reboots. */
  readonly byIndex: ReadonlyMap<string, Interface>;
  /** Number of missing rows at the end of each column. */
  readonly missingRowCounts: ReadonlyMap<Column, number>;
}

const MAX_INVENTORY_AGE_MS = 3_600_000;
/** Cache keys that are invalidated when hardware is added to or removed from the switch. */
const inventoryKeys = ['entities', 'sensor limits', 'component readers', 'transceiver reader'];

/** The client that the collectors of one switch receive. */
export class SwitchDevice {
  readonly name: string;
  readonly snmp: SnmpClient;
  /** Whether the SNMPv2c community is sent unencrypted over the network. */
  readonly hasCleartextLogin: boolean;
  readonly #memo = new Memo();
  #inventoryChangedAt: number | undefined;
  #errorCounts: ReadonlyMap<string, number> = new Map();

  constructor(name: string, snmp: SnmpClient, hasCleartextLogin = false) {
    this.name = name;
    this.snmp = snmp;
    this.hasCleartextLogin = hasCleartextLogin;
  }

  /** Reads the interfaces once per cycle. Most collectors need them, because other tables refer to `ifIndex`. */
  interfaces(signal: AbortSignal): Promise<Interfaces> {
    return this.#memo.perCycle(signal, 'interfaces', async () => {
      const rows = await this.snmp.walk(interfaceColumns, signal);
      const candidates = findMissingRows(rows);
      const oids = candidates.map(({ oid }) => oid);
      const values = await this.snmp.get(oids, signal);
      const nonexistentRows = candidates.filter((_, position) => values[position] === undefined);
      return describeInterfaces(rows, (index, table) =>
        nonexistentRows.some((row) => row.index === index && row.table === table),
      );
    });
  }

  /** Returns the number of damaged frames that each port has received since the last call. */
  countNewErrors(ports: readonly Interface[]): ReadonlyMap<string, number> {
    const previous = this.#errorCounts;
    this.#errorCounts = new Map(
      ports.flatMap(({ ifName, numericColumns }) => {
        const count = numericColumns.dot3StatsFCSErrors ?? numericColumns.ifInErrors;
        return count === undefined ? [] : [[ifName, count]];
      }),
    );
    // A decrease means that the counter was reset.
    return new Map(
      [...this.#errorCounts].map(([port, count]) => [port, Math.max(0, count - (previous.get(port) ?? count))]),
    );
  }

  /** Reads the hardware inventory (ENTITY-MIB). It is cached for an hour, or until hardware is added or removed. */
  entities(signal: AbortSignal): Promise<Rows<keyof typeof entityColumns>> {
    return this.#memo.perCycle(signal, 'entities', async () => {
      const changedAt = toNumber((await this.snmp.get([entLastChangeTime], signal))[0]);
      if (changedAt !== this.#inventoryChangedAt) for (const key of inventoryKeys) this.#memo.forget(key);
      this.#inventoryChangedAt = changedAt;
      return this.readCached('entities', () => this.snmp.walk(entityColumns, signal));
    });
  }

  /** Caches the result for an hour. Use it for data that only changes with the hardware or firmware. */
  readCached<T>(key: string, read: () => Promise<T>): Promise<T> {
    return this.#memo.read(key, MAX_INVENTORY_AGE_MS, read);
  }

  /** Collectors that need the same table share one walk. */
  walkOncePerCycle<C extends string>(
    columns: Readonly<Partial<Record<C, string>>>,
    signal: AbortSignal,
  ): Promise<Rows<C>> {
    return this.#memo.perCycle(signal, JSON.stringify(columns), () => this.snmp.walk(columns, signal));
  }
}

export type SwitchCollector<Config = unknown> = Collector<SwitchDevice, SwitchFacts, Config>;

type Table = keyof typeof columnsByTable;
type IsAbsent = (index: string, table: Table) => boolean;

function describeInterfaces(rows: Rows<Column>, isAbsent: IsAbsent): Interfaces {
  const names = uniqueNames([...rows].map(([index, row]) => [index, toText(row.ifName) || toText(row.ifDescr)]));
  const all = [...rows].map(([index, row]): Interface => {
    const numbers = Object.fromEntries(
      Object.entries(row).flatMap(([column, value]) => {
        const number = toNumber(value);
        return number === undefined ? [] : [[column, number]];
      }),
    );
    const ifName = names.get(index) ?? '';
    return { index, ifName, ifAlias: toText(row.ifAlias), ifType: toNumber(row.ifType), numericColumns: numbers };
  });
  return {
    all,
    byIndex: new Map(all.map((port) => [port.index, port])),
    missingRowCounts: countMissing(rows, isAbsent),
  };
}

/** Every port has these columns, so they must all have the same number of rows. */
const columnsByTable = {
  ifTable: ['ifAdminStatus', 'ifOperStatus', 'ifInDiscards', 'ifInErrors', 'ifOutDiscards', 'ifOutErrors'],
  ifXTable: ['ifName', 'ifHCInOctets', 'ifHCOutOctets', 'ifHighSpeed', 'ifAlias'],
} as const;
const ETHERNET = 6;

const portsOf = (rows: Rows<Column>) =>
  [...rows].filter(([, { ifType }]) => ifType === undefined || ifType === ETHERNET);

/**
 * Finds ports without a row in ifTable or ifXTable, and returns the OID of each port's name in that table. A GET of
 * this OID shows whether the row does not exist or the walk was truncated. Management ports can lack a row (RFC 2863
 * §3.1.1), and some agents number the two tables differently.
 */
const findMissingRows = (rows: Rows<Column>) =>
  portsOf(rows).flatMap(([index, row]) => {
    const isMissing = (table: Table) => columnsByTable[table].every((column) => row[column] === undefined);
    return [
      ...(isMissing('ifXTable') ? [{ index, table: 'ifXTable', oid: `${interfaceColumns.ifName}.${index}` }] : []),
      ...(isMissing('ifTable') ? [{ index, table: 'ifTable', oid: `${interfaceColumns.ifDescr}.${index}` }] : []),
    ];
  });

/**
 * Counts the ports that are missing at the end of each column. An agent that fails during a walk truncates the table
 * without an error. Ignores empty (unsupported) columns, and non-Ethernet interfaces, which can lack counters.
 */
function countMissing(rows: Rows<Column>, isAbsent: IsAbsent): ReadonlyMap<Column, number> {
  const ports = portsOf(rows).map(([index]) => index);
  const countAfterLast = (column: Column, expected: readonly string[]): readonly [Column, number] => {
    const lastIndex = [...rows].findLast(([, row]) => row[column] !== undefined)?.[0];
    return [column, lastIndex === undefined ? 0 : expected.filter((index) => compareOids(index, lastIndex) > 0).length];
  };
  return new Map(
    (['ifTable', 'ifXTable'] as const).flatMap((table) => {
      const expected = ports.filter((index) => !isAbsent(index, table));
      return columnsByTable[table].map((column) => countAfterLast(column, expected));
    }),
  );
}

/** Some agents return an error for a table that they do not implement, or that the SNMP user may not read. */
export const fallbackIfRejected = <T, F>(response: Promise<T>, fallback: F): Promise<T | F> =>
  response.catch((error: unknown) => {
    if (['forbidden', 'unavailable'].includes(codeOf(error))) return fallback;
    throw error;
  });
