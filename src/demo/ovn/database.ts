import { uuidOf } from '../uuid.ts';
import type { Shape, TableShapes } from './schema.ts';
import { type Contents, encodeChange, encodeValue, isDefault, type Row } from './values.ts';

/** Columns and rows of a table that a client monitors. */
export interface TableRequest {
  readonly columns: readonly string[];
  readonly where?: readonly (readonly [column: string, operator: string, value: unknown])[];
}
export type Requests = Readonly<Record<string, readonly TableRequest[]>>;

interface Transaction {
  readonly id: string;
  readonly contents: Contents;
}

const MAX_HISTORY = 100;

/** A database whose contents follow the simulated cluster, and its history. */
export class DemoDatabase {
  readonly name: string;
  readonly version: string;
  readonly shapes: TableShapes;
  /** Whether it has only one server, like the database of Open vSwitch. */
  readonly isStandalone: boolean;
  readonly #read: () => Contents;
  readonly #history: Transaction[] = [];
  #contents: Contents;
  #json: string;
  #transaction: string;
  /** Index of the newest log entry. */
  index = 1000;
  #leader: string | undefined;

  constructor(name: string, version: string, shapes: TableShapes, read: () => Contents, isStandalone = false) {
    this.name = name;
    this.version = version;
    this.shapes = shapes;
    this.isStandalone = isStandalone;
    this.#read = read;
    this.#contents = read();
    this.#json = JSON.stringify(this.#contents);
    this.#transaction = uuidOf(name, this.index);
  }

  get transaction(): string {
    return this.#transaction;
  }

  /** Returns the leader of these servers. As in RAFT, a leader stays leader while it is in the cluster. */
  leaderOf(cluster: readonly string[]): string | undefined {
    if (this.#leader === undefined || !cluster.includes(this.#leader)) [this.#leader] = cluster;
    return this.#leader;
  }

  /** Reads the contents again, and records a transaction if they have changed. */
  refresh(): void {
    const contents = this.#read();
    const json = JSON.stringify(contents);
    if (json === this.#json) return;
    this.#json = json;
    this.#history.push({ id: this.#transaction, contents: this.#contents });
    if (this.#history.length > MAX_HISTORY) this.#history.shift();
    this.#contents = contents;
    this.#transaction = uuidOf(this.name, ++this.index);
  }

  /** The response to `monitor_cond_since`: the changes since the transaction, or all rows for an unknown one. */
  since(transaction: string, requests: Requests): readonly [found: boolean, last: string, updates: object] {
    if (transaction === this.#transaction) return [true, transaction, {}];
    const earlier = this.#history.find(({ id }) => id === transaction);
    if (earlier) return [true, this.#transaction, this.#updates(requests, earlier.contents, 'insert')];
    return [false, this.#transaction, this.#updates(requests, {}, 'initial')];
  }

  /** `<table-updates2>` between `before` and now. */
  #updates(requests: Requests, before: Contents, newRowKey: 'initial' | 'insert'): object {
    const tables = Object.entries(requests).flatMap(([table, [request]]) => {
      const shapes = this.shapes[table];
      if (!request || !shapes) return [];
      const columns = request.columns.map((column) => [column, shapes[column] as Shape] as const);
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

/** `<row-update2>`; undefined if no monitored column has changed. */
function encodeRowChange(
  oldRow: Row | undefined,
  newRow: Row | undefined,
  columns: readonly (readonly [string, Shape])[],
  newRowKey: string,
): object | undefined {
  if (!newRow) return oldRow && { delete: null };
  if (!oldRow) {
    const values = columns
      .filter(([column, shape]) => !isDefault(newRow[column], shape))
      .map(([column, shape]) => [column, encodeValue(newRow[column], shape)]);
    return { [newRowKey]: Object.fromEntries(values) };
  }
  const changes = columns.flatMap(([column, shape]) => {
    const change = encodeChange(oldRow[column], newRow[column], shape);
    return change === undefined ? [] : [[column, change] as const];
  });
  return changes.length > 0 ? { modify: Object.fromEntries(changes) } : undefined;
}
