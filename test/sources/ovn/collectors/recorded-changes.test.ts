import { expect, test } from 'vitest';
import type { OvnClient } from '../../../../src/sources/ovn/client.ts';
import { northboundTables } from '../../../../src/sources/ovn/northbound.ts';
import { southboundTables } from '../../../../src/sources/ovn/southbound.ts';
import { findingsOf } from '../../../checks/judging.ts';
import { createClock } from '../../../demo/manual-clock.ts';
import { collect, map, uuid } from '../collect.ts';
import { type RecordedDatabases, readDatabases, recordingPath } from '../recordings.ts';
import { createClient, createReplica, type Rows } from '../replicas.ts';

const recorded = (name: string) => readDatabases(recordingPath(name));
const healthy = recorded('incus-healthy');

/** A client whose databases change. Each read is 40 s after the previous one. */
function watchDatabases() {
  const clock = createClock();
  const northbound = createReplica(northboundTables, {});
  const southbound = createReplica(southboundTables, {});
  const client = { readNorthbound: async () => northbound, readSouthbound: async () => southbound, northdWrites: 0 };
  const read = async (databases: RecordedDatabases, times = 1): Promise<readonly string[]> => {
    createReplica(northboundTables, databases.northbound, northbound);
    createReplica(southboundTables, databases.southbound, southbound);
    clock.advance(40_000);
    const { facts, lines } = await collect('propagation', client as unknown as OvnClient, new Map(), clock);
    if (times > 1) return read(databases, times - 1);
    const findings = findingsOf({ ovn: [{ facts }] }, { nowMs: clock.now() });
    return [
      ...lines.filter((line) => /_overdue_.* [^0]/.test(line)),
      ...findings.map((one) => `${one.state}: ${one.text}`),
    ];
  };
  return { client, clock, read };
}

const stuck = (changes: number) => [
  `ovn_northd_overdue_changes ${changes}`,
  'broken: ovn-northd does not process network changes',
];

/** The healthy state with other rows in some tables of the northbound database. */
const changeNorthbound = (tables: Rows): RecordedDatabases => ({
  ...healthy,
  northbound: { ...healthy.northbound, ...tables },
});
const withRow = (table: string, row: Rows[string][string]) =>
  changeNorthbound({ [table]: { ...healthy.northbound[table], added: row } });
const balancers = Object.entries(healthy.northbound['Load_Balancer'] ?? {});

test.each(['incus-healthy', 'incus-backends-stopped', 'incus-gateway-unbound', 'lxd-healthy', 'lxd-controller-hangs'])(
  'no change is overdue in %s',
  async (name) => {
    expect(await watchDatabases().read(recorded(name), 4)).toEqual([]);
  },
);

test.each<[string, RecordedDatabases, number]>([
  ['a restarted instance', recorded('incus-northd-hangs'), 1],
  ['a new port', withRow('Logical_Switch_Port', { name: 'incus-net3-instance-x-eth1' }), 1],
  ['deleted ports', changeNorthbound({ Logical_Switch_Port: {} }), 6],
  ['a new switch', withRow('Logical_Switch', { name: 'incus-net9-ls-int' }), 1],
  ['deleted switches', changeNorthbound({ Logical_Switch: {} }), 2],
  ['a deleted load balancer', changeNorthbound({ Load_Balancer: {} }), 1],
  [
    'a changed load balancer',
    changeNorthbound({
      Load_Balancer: Object.fromEntries(balancers.map(([id, row]) => [id, { ...row, vips: map({}) }])),
    }),
    2,
  ],
])('with Incus, ovn-northd is stuck after %s has waited for a minute', async (_, changed, count) => {
  const { read } = watchDatabases();
  await read(healthy);
  expect(await read(changed, 2)).toEqual([]);
  expect(await read(changed)).toEqual(stuck(count));
  expect(await read(healthy)).toEqual([]);
});

test('changes on their way, rejected changes and objects of other software do not make ovn-northd stuck', async () => {
  const { client, read } = watchDatabases();
  await read(healthy);
  for (const number of [1, 2, 3, 4])
    expect(await read(withRow('Logical_Switch', { name: `incus-net1${number}-ls-int` }))).toEqual([]);
  expect(await read(withRow('Logical_Switch', { name: 'transit' }), 4)).toEqual([]);
  const rejected = withRow('Logical_Switch', { name: 'incus-net9-ls-int' });
  await read(rejected);
  client.northdWrites++;
  expect(await read(rejected, 4)).toEqual([]);
});

test('the age of changes that wait at the first read is unknown', async () => {
  const { read } = watchDatabases();
  const hangs = recorded('incus-northd-hangs');
  expect(await read(hangs)).toEqual(['unknown: network changes have been waiting for ovn-northd for an unknown time']);
  expect(await read(hangs, 2)).toEqual(stuck(1));
});

test('with Incus, an ovn-controller is behind if it leaves a new port unbound for a minute', async () => {
  const { read } = watchDatabases();
  const hangs = recorded('incus-controller-hangs');
  await read(healthy);
  expect(await read(hangs, 2)).toEqual([]);
  expect(await read(hangs)).toEqual([
    'ovn_controller_overdue_ports{member="m3"} 1',
    'degraded: ovn-controller of m3 does not bind new ports',
  ]);
  expect(await read(healthy)).toEqual([]);
});

test('ports that were unbound at the first read, or are disabled, say nothing about ovn-controller', async () => {
  const hangs = recorded('incus-controller-hangs');
  expect(await watchDatabases().read(hangs, 4)).toEqual([]);
  const ports = Object.entries(hangs.northbound['Logical_Switch_Port'] ?? {});
  const Logical_Switch_Port = Object.fromEntries(ports.map(([id, row]) => [id, { ...row, enabled: row['up'] }]));
  const { read } = watchDatabases();
  await read(healthy);
  expect(await read({ ...hangs, northbound: { ...hangs.northbound, Logical_Switch_Port } }, 4)).toEqual([]);
});

test.each([
  ['incus-healthy', 2],
  ['incus-backends-offline', 0],
  ['incus-backends-stopped', 0],
])('the load balancer of %s has %i backends online', async (name, online) => {
  expect((await collect('load-balancers', createClient(recorded(name)))).lines).toEqual([
    `ovn_load_balancer_backends_online{network="incus-net3",vip="203.0.113.20:80",protocol="tcp"} ${online}`,
  ]);
});

test('a port whose chassis is gone is down, although its column `up` stays true', async () => {
  const bindings = Object.entries(healthy.southbound['Port_Binding'] ?? {});
  const Port_Binding = Object.fromEntries(bindings.map(([id, { chassis: _, ...row }]) => [id, row]));
  const { facts } = await collect('ports', createClient({ southbound: { ...healthy.southbound, Port_Binding } }));
  expect(facts.ports?.map(({ state }) => state)).toEqual(['down', 'down', 'down']);
});

test('with Incus, the chassis without ports of a host with two is stale', async () => {
  const Chassis = { ...healthy.southbound['Chassis'], old: { name: 'old', hostname: 'm2', encaps: uuid('none') } };
  const { facts } = await collect('chassis', createClient({ southbound: { ...healthy.southbound, Chassis } }));
  expect(facts.chassis?.filter(({ stale }) => stale).map(({ chassis }) => chassis)).toEqual(['old']);
});

test('the addresses of a router are read from its ports', async () => {
  const { facts } = await collect('gateways', createClient(healthy));
  expect(facts.routers).toEqual([{ network: 'incus-net3', external: ['198.51.100.10'], internal: ['10.10.1.1'] }]);
});

test.each([-7_200_000, 7_200_000])(
  'a step of the clock by %d ms does not change when a change is overdue',
  async (stepMs) => {
    const { clock, read } = watchDatabases();
    const waiting = withRow('Logical_Switch', { name: 'incus-net99-ls-int' });
    await read(healthy);
    await read(waiting);
    clock.step(stepMs);
    expect([await read(waiting), await read(waiting)]).toEqual([[], stuck(1)]);
  },
);
