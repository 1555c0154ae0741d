import { expect, test } from 'vitest';
import { listNotVerified } from '../../../../src/model/watching/not-verified.ts';
import type { Answers } from '../../../sources/lxd/fake-cluster.ts';
import { readHost, type WatchedHost, watchHost } from '../../../sources/lxd/recorded-host.ts';

const healthy = readHost('incus-6.0.4', 'healthy');
const ofIncus = (state: string) => readHost('incus-6.0.4', state);
const ofLxd = readHost('lxd-5.0.2', 'cables-pulled');
const statePath = (device: string) => `/1.0/networks/${device}/state`;
const stateOf = (device: string, changes: object = {}) => ({ ...(healthy[statePath(device)] as object), ...changes });
const notVerifiedOf = ({ app }: WatchedHost) => listNotVerified(app.facts()).map(({ subject }) => subject);

const eth1Pulled: Answers = {
  '/1.0/resources': { ...(healthy['/1.0/resources'] as object), ...(ofLxd['/1.0/resources'] as object) },
  [statePath('eth1')]: ofLxd[statePath('eth1')],
};

test('a healthy host has all links and legs, and the speed of the ports below each link', async () => {
  const host = await watchHost({ release: 'lxd-5.0.2' });
  const { causes, values } = await host.read();
  expect([causes, notVerifiedOf(host)]).toEqual([[], []]);
  expect(values('link_up')).toEqual({ 'bond-sw01': 1, 'br-uplink': 1, 'bond-mesh01': 1, 'bond-mesh02': 1 });
  expect(values('link_bond_legs_up')).toEqual({ 'bond-sw01': 2, 'bond-mesh01': 2, 'bond-mesh02': 2 });
  expect(values('link_speed_bytes_per_second')).toMatchObject({ 'br-uplink': 2e9 / 8, 'bond-mesh01': 20e9 / 8 });
});

test.each([
  ['eth1', 'LinkDown link.orilla.eth1'],
  ['bond-sw01', 'BondLegLost link.orilla.bond-sw01'],
  ['bond-sw01.100', 'BondLegLost link.orilla.bond-sw01'],
  ['br-*', 'BondLegLost link.orilla.bond-sw01'],
])('a pulled cable is found below the link %s', async (device, cause) => {
  const host = await watchHost({ release: 'lxd-5.0.2', links: [{ device, role: 'wan' }] });
  host.change({ [statePath('br-int')]: stateOf('br-hosts', { bridge: null }) });
  expect((await host.read()).causes).toEqual([]);
  host.change(eth1Pulled);
  expect((await host.read()).causes).toEqual([cause]);
});

test('a bond without a carrier is down at the next scrape, whatever its ports report', async () => {
  const host = await watchHost({ release: 'lxd-5.0.2' });
  await host.read();
  host.change({ [statePath('bond-mesh02')]: ofLxd[statePath('bond-mesh02')] });
  expect((await host.read(15)).causes).toEqual(['MeshLinkDown link.orilla.bond-mesh02']);
});

const withCarriers = (carriers: Readonly<Record<string, boolean>>): Answers => {
  const ports = Object.entries(carriers).map(([id, link_detected]) => ({ id, address: id, link_detected }));
  return { '/1.0/resources': { ...(healthy['/1.0/resources'] as object), network: { cards: [{ ports }] } } };
};

test('a bond that regains its carrier has its legs at once', async () => {
  const answers = { ...ofIncus('switch-bond-pulled'), ...withCarriers({ eth0: false, eth1: false }) };
  const host = await watchHost({ release: 'lxd-5.0.2', links: [{ device: 'bond-sw01', role: 'wan' }], answers });
  expect((await host.read()).values('link_bond_legs_up')).toEqual({ 'bond-sw01': 0 });
  host.change(healthy);
  const { causes, values } = await host.read(15);
  expect([causes, values('link_bond_legs_up')]).toEqual([[], { 'bond-sw01': 2 }]);
});

test('a bond without MII monitoring is down without its ports, and an active-backup bond has the speed of one', async () => {
  const bond = { mode: 'active-backup', mii_state: 'up', mii_frequency: 0, lower_devices: ['eth0', 'eth1'] };
  const answers = { [statePath('bond-sw01')]: stateOf('bond-sw01', { bond }) };
  const host = await watchHost({ release: 'lxd-5.0.2', links: [{ device: 'bond-sw01', role: 'wan' }], answers });
  expect((await host.read()).values('link_speed_bytes_per_second')).toEqual({ 'bond-sw01': 1e9 / 8 });
  host.change(withCarriers({ eth0: false, eth1: false }));
  expect((await host.read()).causes).toEqual(['LinkDown link.orilla.bond-sw01']);
});

test.each([
  ['switch-bond-pulled', 'LinkDown link.orilla.bond-sw01', ['bond-sw01', 'br-uplink']],
  ['uplink-vlan-down', 'LinkDown link.orilla.br-uplink', ['br-uplink']],
  ['mesh-bond-pulled', 'MeshLinkDown link.orilla.bond-mesh02', ['bond-mesh02']],
])('Incus 6.0.4: %s is one fault', async (state, cause, downLinks) => {
  const host = await watchHost({ release: 'incus-6.0.4' });
  expect((await host.read()).causes).toEqual([]);
  host.change(ofIncus(state));
  const { causes, values } = await host.read(15);
  expect(causes).toEqual([cause]);
  expect(Object.keys(values('link_up')).filter((device) => values('link_up')[device] === 0)).toEqual(downLinks);
});

test.each([
  ['one-leg-pulled', 'BondLegLost link.orilla.bond-sw01'],
  ['switch-bond-pulled', 'LinkDown link.orilla.bond-sw01'],
  ['uplink-vlan-down', 'LinkDown link.orilla.br-uplink'],
  ['mesh-bond-pulled', 'MeshLinkDown link.orilla.bond-mesh02'],
])('Incus 7.0.2: %s is one fault', async (state, cause) => {
  const host = await watchHost({ release: 'incus-7.0.2', answers: readHost('incus-7.0.2', 'healthy') });
  expect([(await host.read()).causes, notVerifiedOf(host)]).toEqual([[], []]);
  host.change(readHost('incus-7.0.2', state));
  expect((await host.read()).causes).toEqual([cause]);
});

test('Incus 6.0.4: frozen values have no sample, leave the state ok, and are listed as not verified', async () => {
  const links = ['bond-sw01', 'eth2'].map((device) => ({ device, role: 'wan' }));
  const host = await watchHost({ release: 'incus-6.0.4', links, answers: ofIncus('one-leg-pulled') });
  const { values } = await host.read();
  expect(host.app.verdict().state).toBe('ok');
  expect([values('link_up'), values('rackwatch_member_cpus')]).toEqual([{ 'bond-sw01': 1 }, { orilla: 1 }]);
  const frozen = ['link_bond_legs_up', 'link_speed_bytes_per_second', 'rackwatch_member_memory_used_bytes'];
  expect([...frozen, 'cluster_member_load_average'].map(values)).toEqual([{}, {}, {}, {}]);
  expect(notVerifiedOf(host)).toEqual([
    'the used memory of the hosts',
    'the speed of the links',
    'the carrier of eth0, eth1, eth2 of orilla',
  ]);
});

test.each([
  ...['6.0.4', '6.0.5', '6.10', '6.10.1', '6.17'].map((version) => [`incus-${version}`, false] as const),
  ...['incus-6.0.3', 'incus-6.0.6', 'incus-6.1', 'incus-6.18', 'incus-7.0.2', 'lxd-6.10'].map(
    (name) => [name, true] as const,
  ),
])('the used memory of %s is current: %s', async (release, isCurrent) => {
  const { values } = await (await watchHost({ release })).read();
  expect('orilla' in values('rackwatch_member_memory_used_bytes')).toBe(isCurrent);
});

test('Incus 6.0.4: a port of an LACP bond that receives nothing is lost, if another one receives', async () => {
  const host = await watchHost({ release: 'incus-6.0.4', links: [{ device: 'bond-sw01', role: 'wan' }] });
  let bytes_received = 0;
  const afterMinute = async (...receiving: readonly string[]) => {
    bytes_received += 124;
    for (const port of receiving) host.change({ [statePath(port)]: stateOf(port, { counters: { bytes_received } }) });
    const { causes, values } = await host.read();
    return [causes.length, values('link_bond_legs_up')['bond-sw01']];
  };
  for (let minute = 0; minute < 4; minute++) expect(await afterMinute()).toEqual([0, undefined]);
  expect(await afterMinute('eth0', 'eth1')).toEqual([0, undefined]);
  expect(await afterMinute('eth0')).toEqual([0, undefined]);
  expect(await afterMinute('eth0')).toEqual([1, 1]);
  expect(await afterMinute('eth0', 'eth1')).toEqual([0, undefined]);
});

const incusOs = (carriers: Readonly<Record<string, boolean>>): Answers => {
  const samples = Object.entries(carriers).map(
    ([name, up]) => `node_network_carrier{device="${name}"} ${Number(up)}\n`,
  );
  const bond = { mode: '802.3ad', mii_state: 'up', lower_devices: Object.keys(carriers) };
  const upper_devices = ['_buplink', '_i020000000001', 'veth0a1b2c3d', 'my-instance'];
  const plain = [...Object.keys(carriers), '_vuplink', 'my-instance'].map((name) => [statePath(name), stateOf('eth0')]);
  return {
    ...withCarriers(carriers),
    ...Object.fromEntries(plain),
    '/1.0/networks': ['/1.0/networks/uplink', '/1.0/networks/wan'],
    [statePath('uplink')]: stateOf('br-uplink', { bridge: { upper_devices } }),
    [statePath('wan')]: stateOf('bond-sw01.100', { vlan: { lower_device: '_vuplink' } }),
    [statePath('_buplink')]: stateOf('bond-sw01', { bond }),
    '/1.0/metrics': `\n# TYPE node_network_carrier gauge\n${samples.join('')}# EOF\n`,
  };
};

test.each([
  ['incus-7.3', 'uplink', 'link_bond_legs_up'],
  ['incus-7.3', 'wan', 'link_bond_legs_up'],
  ['incus-6.17', 'uplink', 'rackwatch_link_bond_legs_up'],
])('IncusOS with %s: a lost leg is found below %s', async (release, device, family) => {
  const answers = incusOs({ _p020000000001: true, _p020000000002: false });
  const { causes, values } = await (await watchHost({ release, links: [{ device, role: 'wan' }], answers })).read();
  expect([causes, values(family)]).toEqual([['BondLegLost link.orilla._buplink'], { _buplink: 1 }]);
});

test('a device without hardware follows its administrative state, which is listed as not verified', async () => {
  const answers = { [statePath('genev_sys_6081')]: stateOf('eth0') };
  const host = await watchHost({ release: 'lxd-5.0.2', links: [{ device: 'genev*', role: 'tunnel' }], answers });
  expect((await host.read()).values('link_up')).toEqual({ genev_sys_6081: 1 });
  expect(notVerifiedOf(host)).toEqual(['the carrier of genev_sys_6081 of orilla']);
});

test('devices that name each other as their lower device end the walk', async () => {
  const answers = { [statePath('bond-sw01')]: stateOf('bond-sw01.100', { vlan: { lower_device: 'br-uplink' } }) };
  const { values } = await (await watchHost({ release: 'lxd-5.0.2', answers })).read();
  expect(values('link_mtu_bytes')).toMatchObject({ 'br-uplink': 1500 });
});

test('in a minute, networks are not listed with recursion, and ports are not read', async () => {
  const host = await watchHost({ release: 'lxd-5.0.2' });
  await host.read();
  const before = host.requests.length;
  for (let scrape = 0; scrape < 4; scrape++) await host.read(15.1);
  const counts: Record<string, number> = {};
  for (const path of host.requests.slice(before).filter((url) => /networks|resources/.test(url)))
    counts[path] = (counts[path] ?? 0) + 1;
  const eachScrape = ['bond-sw01', 'bond-sw01.100', 'br-uplink', 'bond-mesh01', 'bond-mesh02'];
  expect(counts).toEqual({
    ...Object.fromEntries(eachScrape.map((device) => [`${statePath(device)}?target=orilla`, 4])),
    '/1.0/resources?target=orilla': 1,
    '/1.0/networks?target=orilla': 1,
    '/1.0/networks?project=default': 1,
    '/1.0/networks/UPLINK?project=default': 1,
    '/1.0/networks/core?project=default': 1,
    '/1.0/networks/UPLINK?project=default&target=orilla': 1,
  });
});

const listing = (...names: readonly string[]): Answers => ({
  '/1.0/networks': names.map((name) => `/1.0/networks/${name}`),
});

test('a wildcard selects neither networks without a device nor the interfaces of instances', async () => {
  const nic = { type: 'nic', host_name: 'web-nic' };
  const web = { name: 'web', project: 'default', location: 'orilla', status: 'Stopped', expanded_devices: { nic } };
  const answers = {
    ...listing('core', 'web-nic', 'tap0123abcd', 'wg0', 'br-lost'),
    [statePath('core')]: undefined,
    ...Object.fromEntries(['web-nic', 'tap0123abcd', 'wg0'].map((name) => [statePath(name), stateOf('eth0')])),
    '/1.0/instances?recursion=1&all-projects=true': [web],
    '/1.0/instances?recursion=2&all-projects=true': [web],
  };
  const host = await watchHost({ release: 'lxd-5.0.2', links: [{ device: '*', role: 'wan' }], answers });
  expect((await host.read()).values('link_up')).toEqual({ wg0: 1, 'br-lost': 0 });

  const bridge = { upper_devices: ['web-nic', 'wg0'] };
  host.change({
    ...listing('wg0', 'br-lost'),
    [statePath('br-lost')]: stateOf('br-hosts', { bridge }),
    [statePath('wg0')]: stateOf('eth0', { state: 'down' }),
  });
  expect((await host.read()).values('link_up')).toEqual({ wg0: 0, 'br-lost': 0 });
});

test('a bond that is down is found below a bridge that has another one', async () => {
  const bridge = { upper_devices: ['bond-mesh01', 'bond-mesh02'] };
  const answers = { [statePath('br-hosts')]: stateOf('br-hosts', { bridge }) };
  const host = await watchHost({ release: 'lxd-5.0.2', links: [{ device: 'br-hosts', role: 'wan' }], answers });
  expect((await host.read()).causes).toEqual([]);
  host.change({ [statePath('bond-mesh02')]: ofLxd[statePath('bond-mesh02')] });
  const { causes, values } = await host.read();
  expect([causes, values('link_up')]).toEqual([
    ['LinkDown link.orilla.bond-mesh02'],
    { 'br-hosts': 1, 'bond-mesh02': 0 },
  ]);
});
