import { SourceError } from '../../engine/errors.ts';
import { isObject } from '../json.ts';
import { flag, maybeText, type RowOf, text } from './tables.ts';

/**
 * Monitored columns of `_Server` (ovsdb-server(5)). Excludes `index`, which changes with every transaction. `schema`
 * contains the schema as JSON, and only changes when the database is converted to another schema.
 */
export const serverTables = {
  Database: {
    columns: {
      name: text,
      model: text,
      connected: flag,
      leader: flag,
      cid: maybeText,
      sid: maybeText,
      schema: maybeText,
    },
  },
} as const;

export type DatabaseRow = RowOf<typeof serverTables.Database>;

/** State of a server's copy of a database. */
type ServerState = Omit<DatabaseRow, 'schema'>;

export interface ServerQueryResult {
  readonly state: ServerState;
  /** Index of the last applied Raft log entry; undefined for standalone databases. */
  readonly index: number | undefined;
}

const queriedColumns = ['name', 'model', 'connected', 'leader', 'cid', 'sid', 'index'];

/** Query for the state of a server. A server answers it even without a quorum. */
export const encodeServerQuery = (database: string): readonly unknown[] => [
  '_Server',
  { op: 'select', table: 'Database', where: [['name', '==', database]], columns: queriedColumns },
];

/** @throws SourceError `not_found` if the server does not have the database */
export function decodeServerQueryResult(result: unknown, database: string): ServerQueryResult {
  const rows = Array.isArray(result) && isObject(result[0]) ? result[0]['rows'] : undefined;
  if (!Array.isArray(rows)) throw new SourceError('protocol', 'invalid response to the query of _Server');
  const row: unknown = rows[0];
  if (!isObject(row)) throw new SourceError('not_found', `the server has no database ${database}`);
  const state: ServerState = {
    name: database,
    model: String(row['model']),
    connected: row['connected'] === true,
    leader: row['leader'] === true,
    cid: readUuid(row['cid']),
    sid: readUuid(row['sid']),
  };
  return { state, index: typeof row['index'] === 'number' ? row['index'] : undefined };
}

const readUuid = (value: unknown): string | undefined =>
  Array.isArray(value) && value[0] === 'uuid' ? String(value[1]) : undefined;
