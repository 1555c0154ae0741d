import { uuidOf } from '../uuid.ts';
import type { ColumnTypeName, TableSchemas } from './schema.ts';
import { type Contents, encodeChange, encodeValue, isDefault, type Row } from './values.ts';

/** Columns and rows of a table that a client monitors. */
export interface TableRequest {
  readonly columns: readonly string[];
  readonly where?: readonly (readonly [column: string, operator: string, value: unknown])[];
}
export type MonitorRequests = Readonly<Record<string, readonly TableRequest[]>>;

interface Transaction {
  readonly id: string;
  readonly contents: Contents;
}

const MAX_HISTORY = 100;

/** An OVSDB database whose contents are derived from the simulated cluster. Keeps a history of recent transactions. */
export class DemoDatabase {
  readonly name: string;
  readonly version: string;
  readonly tables: TableSchemas;
  /** Whether it has only one server, like the database of Open vSwitch. */
  readonly isStandalone: boolean;
  readonly #read: () => Contents;
  readonly #history: Transaction[] = [];
  #contents: Contents;
  #contentsJson: string;
  #transactionId: string;
  /** Index of the newest entry in the Raft log. */
  index = 1000;
  #leader: string | undefined;

  constructor(name: string, version: string, tables: TableSchemas, read: () => Contents, isStandalone = false) {
    this.name = name;
    this.version = version;
    this.tables = tables;
    this.isStandalone = isStandalone;
    this.#read = read;
    this.#contents = read();
    this.#contentsJson = JSON.stringify(this.#contents);
    this.#transactionId = uuidOf(name, this.index);
  }

  get transactionId(): string {
    return this.#transactionId;
  }

  /** Returns the Raft leader among the members in `cluster`. The leader only changes when it is no longer listed. */
  leaderOf(cluster: readonly string[]): string | undefined {
    if (this.#leader === undefined || !cluster.includes(this.#leader)) [this.#leader] = cluster;
    return this.#leader;
  }

  /** Reads the contents again, and records a transaction if they have changed. */
  refresh(): void {
    const contents = this.#read();
    const json = JSON.stringify(contents);
    if (json === this.#contentsJson) return;
    this.#contentsJson = json;
    this.#history.push({ id: this.#transactionId, contents: this.#contents });
    if (this.#history.length > MAX_HISTORY) this.#history.shift();
    this.#contents = contents;
    this.#transactionId = uuidOf(this.name, ++this.index);
  }

  /** The response to `monitor_cond_since`: the changes since the transaction, or all rows if its ID is unknown. */
  changesSince(
    transactionId: string,
    requests: MonitorRequests,
  ): readonly [found: boolean, lastId: string, updates: object] {
    if (transactionId === this.#transactionId) return [true, transactionId, {}];
    const earlier = this.#history.find(({ id }) => id === transactionId);
    if (earlier) return [true, this.#transactionId, this.#encodeUpdates(requests, earlier.contents, 'insert')];
    return [false, this.#transactionId, this.#encodeUpdates(requests, {}, 'initial')];
  }

  /** Encodes the changes since `before` as `<table-updates2>` of ovsdb-server(7). */
  #encodeUpdates(requests: MonitorRequests, before: Contents, newRowKey: 'initial' | 'insert'): object {
    const tables = Object.entries(requests).flatMap(([table, [request]]) => {
      const columnTypes = this.tables[table];
      if (!request || !columnTypes) return [];
      const columns = request.columns.map((column) => [column, columnTypes[column] as ColumnTypeName] as const);
      const oldRows = before[table] ?? {};
      const newRows = this.#contents[table] ?? {};
      const changes = [...new Set([...Object.keys(oldRows), ...Object.keys(newRows)])].flatMap((uuid) => {
        const [oldRow, newRow] = [selectRow(oldRows[uuid], request), selectRow(newRows[uuid], request)];
        const change = encodeRowChange(oldRow, newRow, columns, newRowKey);
        return change ? [[uuid, change] as const] : [];
      });
      return changes.length > 0 ? [[table, Object.fromEntries(changes)] as const] : [];
    });
    return Object.fromEntries(tables);
  }
}

/** Returns undefined if the client does not monitor the row. */
const selectRow = (row: Row | undefined, { where }: TableRequest): Row | undefined =>
  row && (!where || where.some(([column, , value]) => row[column] === value)) ? row : undefined;

/** Encodes a `<row-update2>` of ovsdb-server(7). Returns undefined if no monitored column has changed. */
function encodeRowChange(
  oldRow: Row | undefined,
  newRow: Row | undefined,
  columns: readonly (readonly [string, ColumnTypeName])[],
  newRowKey: string,
): object | undefined {
  if (!newRow) return oldRow && { delete: null };
  if (!oldRow) {
    const values = columns
      .filter(([column, type]) => !isDefault(newRow[column], type))
      .map(([column, type]) => [column, encodeValue(newRow[column], type)]);
    return { [newRowKey]: Object.fromEntries(values) };
  }
  const changes = columns.flatMap(([column, type]) => {
    const change = encodeChange(oldRow[column], newRow[column], type);
    return change === undefined ? [] : [[column, change] as const];
  });
  return changes.length > 0 ? { modify: Object.fromEntries(changes) } : undefined;
}
