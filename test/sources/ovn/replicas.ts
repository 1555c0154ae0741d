import { Replica } from '../../../src/protocols/ovsdb/replica.ts';
import { decodeSchema, planTables, type TableSpecs } from '../../../src/protocols/ovsdb/tables.ts';
import type { OvnClient } from '../../../src/sources/ovn/client.ts';
import { northboundTables } from '../../../src/sources/ovn/northbound.ts';
import { learnedTables, southboundTables } from '../../../src/sources/ovn/southbound.ts';

/** Rows in the wire format: `{ table: { uuid: { column: value } } }`. */
export type Rows = Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, unknown>>>>>>;

const keys = { string: 'string', number: 'integer', boolean: 'boolean' } as const;

/** @param replica an existing one, whose rows are replaced */
export function createReplica<S extends TableSpecs>(
  specs: S,
  contents: Rows,
  replica = new Replica(specs),
): Replica<S> {
  const tables = Object.entries(specs).map(([table, { columns }]) => [
    table,
    {
      columns: Object.fromEntries(
        Object.entries(columns).map(([name, { key, shape }]) => {
          const unlimited = { key: keys[key], min: 0, max: 'unlimited' };
          const types = {
            scalar: keys[key],
            optional: { key: keys[key], min: 0 },
            set: unlimited,
            map: { ...unlimited, value: 'string' },
          };
          return [name, { type: types[shape] }];
        }),
      ),
    },
  ]);
  const schema = decodeSchema({ name: 'test', version: '1.0.0', tables: Object.fromEntries(tables) });
  const selected = Object.entries(contents).filter(([table]) => table in specs);
  const initial = selected.map(([table, rows]) => [
    table,
    Object.fromEntries(Object.entries(rows).map(([uuid, row]) => [uuid, { initial: row }])),
  ]);
  replica.replace(planTables(specs, schema), Object.fromEntries(initial));
  return replica;
}

/** A client whose replicas have these rows. A database without rows is not configured. */
export function createClient(contents: { northbound?: Rows; southbound?: Rows }): OvnClient {
  const northbound = contents.northbound && createReplica(northboundTables, contents.northbound);
  const southbound = contents.southbound && createReplica(southboundTables, contents.southbound);
  const learned = contents.southbound && createReplica(learnedTables, contents.southbound);
  const client: Pick<
    OvnClient,
    'readNorthbound' | 'readSouthbound' | 'readLearnedAddresses' | 'countMoves' | 'takeWriters'
  > = {
    readNorthbound: async () => northbound,
    readSouthbound: async () => southbound,
    readLearnedAddresses: async () => learned,
    countMoves: () => 0,
    takeWriters: () => [],
  };
  return client as OvnClient;
}
