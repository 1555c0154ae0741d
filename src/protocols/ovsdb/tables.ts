import { SourceError } from '../../engine/errors.ts';
import { isObject } from '../json.ts';
import { type ColumnType, type Datum, decodeColumnType } from './datum.ts';

/** A column to monitor, with its expected type. */
export interface Column<T extends Datum> {
  readonly shape: ColumnType['shape'];
  readonly key: ColumnType['key'];
  /** Value to use if the server's schema lacks the column. */
  readonly fallback: T;
}

export const text: Column<string> = { shape: 'scalar', key: 'string', fallback: '' };
export const integer: Column<number> = { shape: 'scalar', key: 'number', fallback: 0 };
export const flag: Column<boolean> = { shape: 'scalar', key: 'boolean', fallback: false };
export const maybeText: Column<string | undefined> = { shape: 'optional', key: 'string', fallback: undefined };
export const maybeInteger: Column<number | undefined> = { shape: 'optional', key: 'number', fallback: undefined };
export const maybeFlag: Column<boolean | undefined> = { shape: 'optional', key: 'boolean', fallback: undefined };
export const texts: Column<ReadonlySet<string>> = { shape: 'set', key: 'string', fallback: new Set() };
export const dictionary: Column<ReadonlyMap<string, string>> = { shape: 'map', key: 'string', fallback: new Map() };
export const numbers: Column<ReadonlyMap<string, number>> = { shape: 'map', key: 'string', fallback: new Map() };

interface TableSpec {
  readonly columns: Readonly<Record<string, Column<Datum>>>;
  /** Only rows that match at least one of these conditions are monitored (ovsdb-server(7) section 4.1.12). */
  readonly where?: readonly (readonly [column: string, operator: string, value: unknown])[];
}

export type TableSpecs = Readonly<Record<string, TableSpec>>;

export type RowOf<S extends TableSpec> = {
  readonly [K in keyof S['columns']]: S['columns'][K] extends Column<infer T> ? T : never;
};

/** The part of a schema that this client uses (RFC 7047 section 3.2). */
export interface Schema {
  readonly version: string;
  readonly tables: Readonly<Record<string, Readonly<Record<string, ColumnType>>>>;
}

/** @throws SourceError `protocol` */
export function decodeSchema(json: unknown): Schema {
  if (!isObject(json) || !isObject(json['tables'])) throw new SourceError('protocol', 'the schema has no tables');
  const tables: Record<string, Record<string, ColumnType>> = {};
  for (const [name, table] of Object.entries(json['tables'])) {
    const columns = isObject(table) && isObject(table['columns']) ? table['columns'] : {};
    tables[name] = Object.fromEntries(
      Object.entries(columns).map(([column, definition]) => [
        column,
        decodeColumnType(isObject(definition) ? definition['type'] : undefined),
      ]),
    );
  }
  return { version: String(json['version']), tables };
}

/** The monitored columns of a table, with the types that they have in the server's schema. */
export interface TablePlan {
  readonly columns: readonly { readonly name: string; readonly type: ColumnType }[];
  /** A row with the fallback of every column. */
  readonly fallbackRow: Readonly<Record<string, Datum>>;
  readonly where?: TableSpec['where'];
}

export type Plan = ReadonlyMap<string, TablePlan>;

/**
 * Selects the columns that the server has. Missing tables and columns are omitted.
 * @throws SourceError `unsupported` if a column has an unexpected type
 */
export function planTables(specs: TableSpecs, schema: Schema): Plan {
  const plan = new Map<string, TablePlan>();
  for (const [table, { columns: expected, where }] of Object.entries(specs)) {
    const types = schema.tables[table];
    if (!types) continue;
    const columns = Object.entries(expected).flatMap(([name, column]) => {
      const type = types[name];
      if (type) checkType(`${table}.${name}`, column, type);
      return type ? [{ name, type }] : [];
    });
    const fallbackRow = Object.fromEntries(Object.entries(expected).map(([name, { fallback }]) => [name, fallback]));
    plan.set(table, { columns, fallbackRow, ...(where && { where }) });
  }
  return plan;
}

/** Accepts a scalar column where an optional one is expected, because both have at most one value. */
function checkType(column: string, expected: Column<Datum>, { key, shape }: ColumnType): void {
  const shapeMatches = expected.shape === shape || (expected.shape === 'optional' && shape === 'scalar');
  if (!shapeMatches || expected.key !== key)
    throw new SourceError('unsupported', `the column ${column} is a ${shape} of ${key} in this schema`);
}

/** Encodes `<monitor-cond-requests>`. Lists the columns, because by default the server also sends `_version`. */
export const encodeMonitorRequests = (plan: Plan): Readonly<Record<string, readonly unknown[]>> =>
  Object.fromEntries(
    [...plan].map(([table, { columns, where }]) => [
      table,
      [{ columns: columns.map(({ name }) => name), ...(where && { where }) }],
    ]),
  );

/** An id that no transaction has. With it, `monitor_cond_since` returns all rows. */
export const NO_TRANSACTION = '00000000-0000-0000-0000-000000000000';

/** Decodes the result of `monitor_cond_since` (ovsdb-server(7) section 4.1.15). */
export function decodeMonitorReply(result: unknown) {
  if (!Array.isArray(result) || typeof result[0] !== 'boolean' || typeof result[1] !== 'string')
    throw new SourceError('protocol', 'monitor_cond_since did not return found, transaction and tables');
  return {
    /** Whether the server has the requested transaction, so that `updates` only contains later changes. */
    found: result[0],
    transaction: result[1],
    updates: result[2] as unknown,
  };
}
