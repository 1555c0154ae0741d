import { once } from 'node:events';
import { connect, type NetConnectOpts } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { startOvn } from '../../../src/demo/ovn/index.ts';
import { RackState } from '../../../src/demo/state.ts';
import {
  type RecordedDatabases,
  type RecordedServer,
  readDatabases,
  readServers,
} from '../../sources/ovn/recordings.ts';
import type { Rows } from '../../sources/ovn/replicas.ts';
import { createClock } from '../manual-clock.ts';
import { causeFault, expectSameChanges, type Fields } from './recorded-fault.ts';
import { incusFaults, lxdFaults, raftFaults } from './tables/ovn.ts';

const rowsOf = (database: Rows, table: string) => Object.values(database[table] ?? {});

function databaseFields({ northbound, southbound }: RecordedDatabases): Fields {
  const [global = {}] = rowsOf(northbound, 'NB_Global');
  const numberOf = (column: string, row = global) => Number(row[column] ?? 0);
  const isOfInstance = (name: unknown) => String(name).includes('-instance-');
  const ports = rowsOf(northbound, 'Logical_Switch_Port').filter(({ name }) => isOfInstance(name));
  const bindings = rowsOf(southbound, 'Port_Binding');
  const gateways = bindings.filter(({ type }) => type === 'chassisredirect');
  const confirmed = rowsOf(southbound, 'Chassis_Private').map((row) => numberOf('nb_cfg', row));
  const monitors = rowsOf(southbound, 'Service_Monitor');
  return {
    'nb_cfg is used': numberOf('nb_cfg') > 0,
    'sb_cfg is behind': numberOf('sb_cfg') < numberOf('nb_cfg'),
    'hv_cfg is behind sb_cfg': numberOf('hv_cfg') < numberOf('sb_cfg'),
    'nb_cfg_timestamp is ahead': numberOf('nb_cfg_timestamp') > numberOf('sb_cfg_timestamp'),
    chassis: rowsOf(southbound, 'Chassis').length,
    'chassis behind': confirmed.filter((number) => number < numberOf('sb_cfg')).length,
    'ports without up': ports.filter(({ up }) => up === undefined).length,
    'unbound ports': bindings.filter((row) => isOfInstance(row['logical_port']) && !row['chassis'] && !row['up'])
      .length,
    'unbound gateways': gateways.filter(({ chassis }) => !chassis).length,
    'gateways that are not up': gateways.filter(({ up }) => !up).length,
    'a backend has no monitor': monitors.length < countCheckedBackends(northbound),
    'a monitor is offline': monitors.some(({ status }) => status === 'offline'),
  };
}

const countCheckedBackends = (northbound: Rows): number =>
  rowsOf(northbound, 'Load_Balancer')
    .filter(({ health_check }) => health_check)
    .flatMap(({ vips }) => (vips as ['map', string[][]])[1].flatMap(([, backends = '']) => backends.split(','))).length;

function raftFields(servers: readonly RecordedServer[]): Fields {
  const rows = servers.flatMap((server) => (server ? [server.database] : []));
  const status = servers[0]?.status ?? '';
  const addresses = [...status.matchAll(/ at (\S+)\)/g)].map(([, address]) => address);
  return {
    running: rows.length,
    connected: rows.filter(({ connected }) => connected).length,
    leaders: rows.filter(({ leader }) => leader).length,
    clusters: new Set(rows.map(({ cid }) => String(cid))).size,
    status: /^Status: (.*)$/m.exec(status)?.[1],
    members: addresses.length,
    'addresses of members': new Set(addresses).size,
    'members that run': rows.filter(({ sid }) => status.includes(`(${(sid as string[])[1]?.slice(0, 4)} at`)).length,
    'incoming connections': status.match(/ <-/g)?.length ?? 0,
  };
}

/** Returns the result of one JSON-RPC request; undefined if the server closes the connection. */
async function request(address: string, method: string, ...params: unknown[]) {
  const options: NetConnectOpts = address.startsWith('/')
    ? { path: address }
    : { port: Number(address.split(':')[2]), host: '127.0.0.1' };
  const socket = connect(options);
  await once(socket, 'connect');
  socket.end(JSON.stringify({ id: 1, method, params }));
  const text = await socket.toArray().then(
    (chunks) => chunks.join(''),
    () => '',
  );
  return text === '' ? undefined : JSON.parse(text).result;
}

type Database = 'northbound' | 'southbound';
type DemoConfig = Record<Database, string[]> & { unixctl: Record<Database, string> };
const schemas = { northbound: 'OVN_Northbound', southbound: 'OVN_Southbound' };

/** Starts the demo in the good or the bad state, after some changes of networks. */
async function startDemo(server: 'lxd' | 'incus', scenario?: string): Promise<DemoConfig> {
  const clock = createClock();
  const state = new RackState(clock, 1, server);
  if (scenario) causeFault(state, scenario);
  const system = await startOvn(state);
  onTestFinished(() => system.close());
  const config = system.config as DemoConfig;
  clock.advance(200_000);
  const sequence = async () => rowsOf(await dump(config, 'northbound'), 'NB_Global')[0]?.['nb_cfg'] ?? 0;
  await expect.poll(sequence).toBe(server === 'lxd' ? 4753 : 0);
  return config;
}

/** Requests the columns that the demo has. */
async function dump(config: DemoConfig, db: Database): Promise<Rows> {
  const [address = ''] = config[db];
  const { tables } = await request(address, 'get_schema', schemas[db]);
  const requests = Object.keys(tables).map((table) => [table, [{ columns: Object.keys(tables[table].columns) }]]);
  const [, , updates] = await request(
    address,
    'monitor_cond_since',
    schemas[db],
    'all',
    Object.fromEntries(requests),
    '',
  );
  const unwrap = (rows: object) => Object.fromEntries(Object.entries(rows).map(([id, row]) => [id, row.initial]));
  return Object.fromEntries(Object.entries(updates).map(([table, rows]) => [table, unwrap(rows as object)]));
}

const cases = [
  ...incusFaults.map((fault) => ({ ...fault, server: 'incus' as const })),
  ...lxdFaults.map((fault) => ({ ...fault, server: 'lxd' as const })),
];

test.each(cases)('$scenario changes the databases as with $server', async ({ bad, good, scenario, server }) => {
  const simulate = async (fault?: string) => {
    const config = await startDemo(server, fault);
    return databaseFields({
      northbound: await dump(config, 'northbound'),
      southbound: await dump(config, 'southbound'),
    });
  };
  const real = [databaseFields(readDatabases(good)), databaseFields(readDatabases(bad))] as const;
  const demo = await Promise.all([simulate(), simulate(scenario)]);
  expectSameChanges(real, demo);
  expect(demo[0]['nb_cfg is used']).toBe(real[0]['nb_cfg is used']);
});

test.each(raftFaults)('$scenario changes the cluster as in Open vSwitch', async ({ bad, good, scenario }) => {
  const db = scenario === 'raft-lost' ? 'northbound' : 'southbound';
  const simulate = async (fault?: string) => {
    const config = await startDemo('incus', fault);
    const status = await request(config.unixctl[db], 'cluster/status', schemas[db]);
    const results = await Promise.all(config[db].map((address) => request(address, 'transact', '_Server')));
    return raftFields(results.map((result) => (result ? { database: result[0].rows[0], status } : null)));
  };
  const demo = await Promise.all([simulate(), simulate(scenario)]);
  expectSameChanges([raftFields(readServers(good)), raftFields(readServers(bad))], demo);
});
