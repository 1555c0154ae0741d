import { expect, test } from 'vitest';
import { bmcThings } from '../../../src/model/inventories/bmc-things.ts';
import { cephThings } from '../../../src/model/inventories/ceph-things.ts';
import { lxdThings } from '../../../src/model/inventories/index.ts';
import { switchThings } from '../../../src/model/inventories/switch-things.ts';
import type { Inventory, Lister } from '../../../src/model/inventories/things.ts';
import { viewOf } from '../../insights/targets.ts';

const listed = (lister: Lister, source: string, facts: object, ...shortLists: string[]): readonly Inventory[] =>
  lister(viewOf({ [source]: [{ facts: { ...facts }, shortLists }] }))[0]?.inventories ?? [];

/** Expected things by kind, with their member. */
const namesByKind = (inventories: readonly Inventory[]) =>
  Object.fromEntries(
    inventories.map(({ kind, things }) => [kind, things.map(({ member, name }) => [name, member ?? ''].join(' @'))]),
  );

const part = (kind: string, name: string, id: string, health = 'ok') => ({ kind, name, id, health });
const server = {
  member: 'abydos',
  powerOn: true,
  powerSupplies: [
    { name: 'PS', id: '10.1', isPresent: true },
    { name: 'PS', id: '10.2', isPresent: false },
  ],
  components: [
    part('drive', 'Disk 0', 'Disk.Bay.0'),
    part('drive', 'Disk 1', 'Disk.Bay.1', 'critical'),
    part('drive', 'Disk 2', 'Disk.Bay.2', 'absent'),
    part('memory', 'A1', 'A1'),
    part('system', 'whole', '1'),
  ],
  fans: [
    { name: 'FAN1', number: '65', health: 'critical', hasSpeed: true },
    { name: 'FAN2', number: '66', health: 'absent', hasSpeed: false },
  ],
};

test("servers: power supplies, fans and components by the BMC's own key. A failed drive exists, an absent one does not", () => {
  expect(namesByKind(listed(bmcThings, 'bmc', server))).toEqual({
    power_supply: ['PS (10.1) @abydos', 'PS (10.2) @abydos'],
    installed_power_supply: ['PS (10.1) @abydos'],
    reporting_power_supply: [],
    fan: ['FAN1 (65) @abydos'],
    drive: ['Disk 0 (Disk.Bay.0) @abydos', 'Disk 1 (Disk.Bay.1) @abydos'],
    memory: ['A1 @abydos'],
    processor: [],
    controller: [],
    volume: [],
    battery: [],
  });
});

test('nothing is missing if a server is off or was read incompletely', () => {
  expect(listed(bmcThings, 'bmc', { ...server, powerOn: false })).toEqual([]);
  const { powerOn: _, ...unknown } = server;
  expect(listed(bmcThings, 'bmc', unknown)).toEqual([]);
  expect(Object.keys(namesByKind(listed(bmcThings, 'bmc', server, 'powerSupplies')))).not.toContain('power_supply');
  // A supply that disappears from the list is only reported as a missing `power_supply`.
  expect(listed(bmcThings, 'bmc', server)).toContainEqual(
    expect.objectContaining({ kind: 'installed_power_supply', unread: 'others' }),
  );
  expect(Object.keys(namesByKind(listed(bmcThings, 'bmc', server, 'components')))).toEqual([
    'power_supply',
    'installed_power_supply',
    'reporting_power_supply',
    'fan',
  ]);
  expect(Object.keys(namesByKind(listed(bmcThings, 'bmc', server, 'fans')))).not.toContain('fan');
});

const daemon = (name: string, member: string) => ({ name, member });
const cluster = {
  staleReasons: [],
  mons: { majority: 2, mons: [daemon('a', 'abydos'), daemon('b', 'langara')] },
  mgrs: [daemon('x', 'abydos')],
  mdss: [daemon('fs.x', 'langara')],
  osds: [{ id: '0', member: 'abydos', up: false }],
  exporters: [
    { exporter: '10.0.0.11:9926', member: 'abydos', up: true },
    { exporter: '10.0.0.12:9926', member: 'langara', up: false },
  ],
};

test('Ceph: daemons. An OSD that is down exists, a silent exporter does not', () => {
  expect(namesByKind(listed(cephThings, 'ceph', cluster))).toEqual({
    monitor: ['a @abydos', 'b @langara'],
    manager: ['x @abydos'],
    mds: ['fs.x @langara'],
    exporter: ['10.0.0.11:9926 @abydos'],
    osd: ['0 @abydos'],
  });
});

test('Ceph: admin sockets that respond to exporters. Those of stopped daemons are covered by the daemon', () => {
  const socket = (name: string, isSocketUp: boolean) => ({ daemon: name, member: 'abydos', isSocketUp });
  const sockets = [socket('osd.0', false), socket('osd.1', false), socket('mon.a', true), socket('client.rgw.x', true)];
  const osds = [...cluster.osds, { id: '1', member: 'abydos', up: true }];
  const [inventory] = listed(cephThings, 'ceph', { ...cluster, osds, sockets }).filter(
    ({ kind }) => kind === 'daemon_socket',
  );
  expect(inventory?.things.map(({ name, of }) => [name, of?.kind])).toEqual([
    ['osd.0', 'osd'],
    ['mon.a', 'monitor'],
    ['client.rgw.x', undefined],
  ]);
});

test('Ceph: the socket of a stopped daemon is not missing if it has none, as after a reboot', () => {
  const sockets = [{ daemon: 'osd.1', member: 'abydos', isSocketUp: true }];
  const inventories = listed(cephThings, 'ceph', { ...cluster, sockets });
  expect(inventories.find(({ kind }) => kind === 'daemon_socket')).toMatchObject({
    things: [{ name: 'osd.1' }],
    unread: expect.arrayContaining(['osd.0']),
  });
});

test('Ceph: a thing with a changed role is not missing', () => {
  expect(listed(cephThings, 'ceph', { ...cluster, staleReasons: ['no_manager'] })).toEqual([]);
  expect(listed(cephThings, 'ceph', {})).toEqual([]);
});

test('monitors are not expected by their names in the configuration', () => {
  const early = { ...cluster, mons: { majority: undefined, mons: [daemon('10.0.0.11', '')] } };
  expect(Object.keys(namesByKind(listed(cephThings, 'ceph', early)))).not.toContain('monitor');
});

test('monitors that the cluster does not list are not expected', () => {
  const mons = [{ ...daemon('a', 'abydos'), inQuorum: true }, daemon('old.example.net', '')];
  expect(namesByKind(listed(cephThings, 'ceph', { ...cluster, mons: { majority: 2, mons } }))).toMatchObject({
    monitor: ['a @abydos'],
  });
});

test('LXD: members and pools, and the links of a member if all of them were read', () => {
  const facts = {
    members: [{ name: 'abydos' }, { name: 'langara' }],
    pools: [{ name: 'local' }],
    links: [{ device: 'bond0', member: 'abydos' }],
  };
  expect(namesByKind(listed(lxdThings, 'lxd', facts))).toEqual({
    member: ['abydos @', 'langara @'],
    storage_pool: ['local @'],
    link: ['bond0 @abydos'],
  });
  expect(Object.keys(namesByKind(listed(lxdThings, 'lxd', facts, 'links')))).not.toContain('link');
});

test('switches: installed power supplies and fans, and none while they are unreadable', () => {
  const bay = (kind: string, name: string, health: string) => ({ kind, name, health });
  const components = [bay('supply', 'PS1', 'ok'), bay('supply', 'PS2', 'absent'), bay('fan', 'Fan1', 'failed')];
  expect(namesByKind(listed(switchThings, 'switch', { components }))).toEqual({
    power_supply: ['PS1 @'],
    reporting_power_supply: ['PS1 @'],
    reporting_fan: ['Fan1 @'],
    reporting_temperature: [],
    fan: ['Fan1 @'],
  });
  expect(listed(switchThings, 'switch', {})).toEqual([]);
});
