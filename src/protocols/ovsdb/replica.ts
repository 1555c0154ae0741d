import { SourceError } from '../../engine/errors.ts';
import { MAX_LIST_ITEMS, requireAtMost } from '../../engine/size-limits.ts';
import { isObject } from '../json.ts';
import { applyDatum, type Datum, decodeDatum, defaultDatum } from './datum.ts';
import type { Plan, RowOf, TablePlan, TableSpecs } from './tables.ts';

type Row = Readonly<Record<string, Datum>>;
type JsonObject = Readonly<Record<string, unknown>>;
type Tables = ReadonlyMap<string, { rows: Map<string, Row>; revision: number }>;

/** Rows of a table by UUID. An update replaces a changed row with a new object. */
export interface Table<R> {
  readonly rows: ReadonlyMap<string, R>;
  /** Increases with every change, so that derived results can be cached until it changes. */
  readonly revision: number;
}

/**
 * Called for each row that was added (`before` undefined), changed or deleted (`after` undefined), after the whole
 * update was applied.
 */
export type RowObserver = (table: string, before: Row | undefined, after: Row | undefined) => void;

/**
 * Local copy of selected columns of a database. Does no I/O. `replace` sets all rows, and `apply` applies changes in
 * the format `<table-updates2>` (ovsdb-server(7) section 4.1.14).
 */
export class Replica<S extends TableSpecs> {
  readonly #tables: Tables;
  readonly #observe: RowObserver;
  #plan: Plan = new Map();
  /** Holds the new tables of `replace` until all their rows have arrived. */
  #incoming: { readonly plan: Plan; readonly tables: Tables } | undefined;

  constructor(specs: S, observe: RowObserver = () => {}) {
    this.#tables = createTables(Object.keys(specs));
    this.#observe = observe;
  }

  table<K extends keyof S & string>(name: K): Table<RowOf<S[K]>> {
    // The plan creates rows according to the specs, so they have this type.
    return this.#tables.get(name) as unknown as Table<RowOf<S[K]>>;
  }

  /** Replaces all rows. If `more` is set, buffers the rows until a call with the same plan and without `more`. */
  replace(plan: Plan, updates: unknown, more = false): void {
    if (this.#incoming?.plan !== plan) this.#incoming = { plan, tables: createTables(this.#tables.keys()) };
    const { tables } = this.#incoming;
    applyTableUpdates(tables, plan, updates);
    if (more) return;
    this.#incoming = undefined;
    this.#plan = plan;
    const replacedTables = [...this.#tables].map(([name, table]) => ({ name, table, oldRows: table.rows }));
    for (const { name, table } of replacedTables) {
      table.rows = tables.get(name)?.rows ?? new Map();
      table.revision++;
    }
    for (const { name, oldRows, table } of replacedTables) {
      for (const [uuid, row] of table.rows) this.#observe(name, oldRows.get(uuid), row);
      for (const [uuid, row] of oldRows) if (!table.rows.has(uuid)) this.#observe(name, row, undefined);
    }
  }

  /**
   * @throws SourceError `protocol` if the update does not match the rows. The caller must then reload all rows
   * with `replace`.
   */
  apply(updates: unknown): void {
    const changes: Parameters<RowObserver>[] = [];
    applyTableUpdates(this.#tables, this.#plan, updates, (...change) => changes.push(change));
    for (const change of changes) this.#observe(...change);
  }
}

const createTables = (names: Iterable<string>): Tables =>
  new Map([...names].map((name) => [name, { rows: new Map(), revision: 0 }]));

function applyTableUpdates(tables: Tables, plan: Plan, updates: unknown, observe: RowObserver = () => {}): void {
  for (const [name, rows] of Object.entries(asObject(updates))) {
    const table = tables.get(name);
    const tablePlan = plan.get(name);
    if (!table || !tablePlan)
      throw new SourceError('protocol', `an update has the table ${name}, which was not requested`);
    table.revision++;
    for (const [uuid, change] of Object.entries(asObject(rows))) {
      const before = table.rows.get(uuid);
      const after = applyRowUpdate(before, asObject(change), tablePlan);
      if (after) table.rows.set(uuid, after);
      else table.rows.delete(uuid);
      observe(name, before, after);
    }
    requireAtMost(table.rows.size, MAX_LIST_ITEMS, `rows in the table ${name}`);
  }
}

/** Applies a `<row-update2>`. Returns the new row, or undefined if the row was deleted. */
function applyRowUpdate(row: Row | undefined, change: JsonObject, plan: TablePlan): Row | undefined {
  const { initial, insert = initial, modify } = change;
  if (insert !== undefined) return decodeRow(asObject(insert), plan);
  if (!row) throw new SourceError('protocol', 'an update changes an unknown row');
  if (modify !== undefined) return modifyRow(row, asObject(modify), plan);
  // `delete` has the value null.
  if ('delete' in change) return undefined;
  throw new SourceError('protocol', 'an update of a row has an unknown type');
}

function decodeRow(json: JsonObject, { columns, fallbackRow }: TablePlan): Row {
  // All rows of a table have the same keys in the same order, so that V8 stores them compactly.
  const row = { ...fallbackRow };
  for (const { name, type } of columns) {
    const value = json[name];
    row[name] = value === undefined ? defaultDatum(type) : decodeDatum(value, type);
  }
  return row;
}

function modifyRow(previous: Row, json: JsonObject, { columns }: TablePlan): Row {
  const row = { ...previous };
  for (const { name, type } of columns) {
    const value = json[name];
    if (value !== undefined) row[name] = applyDatum(previous[name], value, type);
  }
  return row;
}

function asObject(value: unknown): JsonObject {
  if (!isObject(value)) throw new SourceError('protocol', 'an update is not an object');
  return value;
}
