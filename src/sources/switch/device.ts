import { codeOf } from '../../engine/errors.ts';
import type { Collector } from '../../engine/source.ts';
import { Memo } from '../../protocols/memo.ts';
import type { Rows, SnmpClient } from '../../protocols/snmp/client.ts';
import { toNumber, toText } from '../../protocols/snmp/value.ts';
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
  /** Indexes of the ports that have had an `ifOperStatus`. */
  readonly #portsWithState = new Set<string>();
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
      return { ...describeInterfaces(rows), missingRowCounts: await this.#countMissingRows(rows, signal) };
    });
  }

  /**
   * An agent that fails during a walk truncates a column without an error. Other agents have no values for their last
   * ports, such as management ports (RFC 2863 §3.1.1). A GET tells the two apart. A port that has lost its state
   * always counts.
   */
  async #countMissingRows(rows: Rows<Column>, signal: AbortSignal): Promise<ReadonlyMap<Column, number>> {
    for (const [index, row] of rows) if (row.ifOperStatus !== undefined) this.#portsWithState.add(index);
    for (const index of this.#portsWithState) if (!rows.has(index)) this.#portsWithState.delete(index);
    const counts = new Map<Column, number>();
    for (const column of portColumns) {
      const missing = listPortsAfterEnd(rows, column);
      const oids = [...new Set([...missing.slice(0, 1), ...missing.slice(-1)])].map(
        (index) => `${interfaceColumns[column]}.${index}`,
      );
      const exists = (await this.snmp.get(oids, signal)).some((value) => value !== undefined);
      const hadState = column === 'ifOperStatus' && missing.some((index) => this.#portsWithState.has(index));
      counts.set(column, exists || hadState ? missing.length : 0);
    }
    return counts;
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

function describeInterfaces(rows: Rows<Column>): Omit<Interfaces, 'missingRowCounts'> {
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
  return { all, byIndex: new Map(all.map((port) => [port.index, port])) };
}

/** The columns of ifTable and ifXTable that every port should have. */
const portColumns = [
  ...(['ifAdminStatus', 'ifOperStatus', 'ifInDiscards', 'ifInErrors', 'ifOutDiscards', 'ifOutErrors'] as const),
  ...(['ifName', 'ifHCInOctets', 'ifHCOutOctets', 'ifHighSpeed', 'ifAlias'] as const),
];
const ETHERNET = 6;

/** Ignores empty (unsupported) columns, and non-Ethernet interfaces, which can lack counters. */
function listPortsAfterEnd(rows: Rows<Column>, column: Column): readonly string[] {
  const entries = [...rows];
  const last = entries.findLastIndex(([, row]) => row[column] !== undefined);
  if (last < 0) return [];
  return entries
    .slice(last + 1)
    .filter(([, { ifType }]) => ifType === undefined || ifType === ETHERNET)
    .map(([index]) => index);
}

/** Some agents return an error for a table that they do not implement, or that the SNMP user may not read. */
export const fallbackIfRejected = <T, F>(response: Promise<T>, fallback: F): Promise<T | F> =>
  response.catch((error: unknown) => {
    if (['forbidden', 'unavailable'].includes(codeOf(error))) return fallback;
    throw error;
  });
