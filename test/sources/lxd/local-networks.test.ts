import { expect, test } from 'vitest';
import { listNotVerified } from '../../../src/model/watching/not-verified.ts';
import { lxdFacts } from '../../../src/sources/lxd/facts.ts';
import { findingsOf } from '../../checks/judging.ts';
import { cutsOf } from '../../insights/egress.ts';
import { type ObservedCluster, viewOf } from '../../insights/targets.ts';
import { readHost, type WatchedHost, watchHost } from './recorded-host.ts';

const UPLINK = '/1.0/networks/UPLINK?project=default&target=orilla';
const CORE = '/1.0/networks/core?project=default&target=orilla';
const LIST = '/1.0/networks?recursion=1&project=default';
const healthy = readHost('incus-6.0.4', 'healthy');
const NAMES = '/1.0/networks?project=default';
const names = healthy['/1.0/networks'] as readonly string[];
const uplink = healthy['/1.0/networks/UPLINK'] as object;
const vlanDown = readHost('incus-6.0.4', 'uplink-vlan-down');

/** Adds a gateway on the member, and its Open vSwitch, whose uplink port is the veth. */
function withOvn({ app }: WatchedHost, hasVswitch = true): ObservedCluster {
  const gateway = { network: 'incus-net2', candidates: [], active: { chassis: 'c', member: 'orilla' } };
  const uplinks = [{ physicalNetwork: 'UPLINK', bridge: 'incusovn1', ports: [{ name: 'incusovn1b', works: true }] }];
  const vswitch = { target: 'orilla', facts: { vswitch: { member: 'orilla', failedInterfaces: [], uplinks } } };
  return { lxd: app.facts().of(lxdFacts), ovn: [{ facts: { gateways: [gateway] } }, ...(hasVswitch ? [vswitch] : [])] };
}

test.each([
  ['uplink-vlan-down', true],
  ['uplink-vlan-down', false],
  ['switch-bond-pulled', true],
])(
  '%s cuts the uplink behind a Linux bridge without any configured link (Open vSwitch: %s)',
  async (state, hasVswitch) => {
    const host = await watchHost({ release: 'incus-6.0.4', links: [] });
    await host.read();
    expect(cutsOf(withOvn(host, hasVswitch))).toEqual([undefined]);
    host.change(readHost('incus-6.0.4', state));
    await host.read(15);
    expect(cutsOf(withOvn(host, hasVswitch))).toEqual(['uplink_port']);
    expect(findingsOf(withOvn(host, hasVswitch))).toMatchObject([
      { check: 'OvnUplinkDown', state: 'broken', text: expect.stringContaining('no link at br-uplink of orilla') },
    ]);
  },
);

test('without the parent of the uplink, a configured bridge replaces it, or else it is not verified', async () => {
  const answers = { ...vlanDown, [UPLINK]: { ...uplink, config: {} } };
  const host = await watchHost({ release: 'lxd-5.0.2', answers });
  await host.read();
  expect([cutsOf(withOvn(host)), listNotVerified(viewOf({ ...withOvn(host), ovn: [] }))]).toEqual([
    ['uplink_port'],
    [],
  ]);
  const blind = await watchHost({ release: 'lxd-5.0.2', answers, links: [] });
  expect((await blind.read()).causes).toEqual([]);
  expect(cutsOf(withOvn(blind))).toEqual([undefined]);
  expect(listNotVerified(viewOf(withOvn(blind)))).toContainEqual(
    expect.objectContaining({ subject: 'the uplink behind incusovn1b of orilla' }),
  );
});

test.each([
  ['a VLAN of its parent', { parent: 'bond-sw01', vlan: '100' }, 'uplink_port'],
  ['a bridge with VLAN filtering', { parent: 'br-uplink', vlan: '7' }, 'uplink_port'],
  ['a bridge of Open vSwitch, whose own interface is down', { parent: 'br-ex' }, undefined],
])('the uplink can be %s', async (_what, config, cutAt) => {
  const internal = { ...(healthy['/1.0/networks/eth0/state'] as object), state: 'down' };
  const answers = { ...vlanDown, '/1.0/networks/br-ex/state': internal, [UPLINK]: { ...uplink, config } };
  const host = await watchHost({ release: 'lxd-5.0.2', answers, links: [] });
  await host.read();
  expect(cutsOf(withOvn(host, false))).toEqual([cutAt]);
});

test('a network that one member could not start is found, although the list has it as created', async () => {
  const host = await watchHost({ release: 'incus-7.0.2' });
  expect((await host.read()).values('network_member_up')).toEqual({ UPLINK: 1, core: 1 });
  host.change({ [UPLINK]: { ...uplink, status: 'Unavailable' } });
  const { findings, values } = await host.read();
  expect(findings).toMatchObject([{ member: 'orilla', text: 'the network UPLINK is not started on orilla' }]);
  expect([values('network_member_up'), values('network_up')]).toEqual([
    { UPLINK: 0, core: 1 },
    { UPLINK: 1, core: 1 },
  ]);
});

test('a started OVN network is read again after a warning, and explains it', async () => {
  const host = await watchHost({ release: 'incus-7.0.2' });
  await host.read();
  const warning = {
    status: 'new',
    type: 'Network unavailable',
    severity: 'high',
    location: 'orilla',
    project: 'default',
  };
  host.change({ [CORE]: { name: 'core', type: 'ovn', status: 'Unavailable' }, '/1.0/warnings?recursion=1': [warning] });
  await host.read();
  expect((await host.read(15)).causes).toEqual(['NetworkUnavailable network.default.core.orilla']);
  host.change({ [CORE]: { name: 'core', type: 'ovn', status: 'Created' }, '/1.0/warnings?recursion=1': [] });
  expect((await host.read()).causes).toEqual([]);
});

test.each([403, 404])('a network whose status on the member is hidden (%i) is no fault', async (status) => {
  const { causes, values } = await (await watchHost({ release: 'incus-7.0.2', answers: { [CORE]: status } })).read();
  expect([causes, values('network_member_up')]).toEqual([[], { UPLINK: 1 }]);
});

test('managed networks are read one by one, and a new one is found', async () => {
  const host = await watchHost({ release: 'incus-7.0.2' });
  await host.read();
  const added = { name: 'new', type: 'bridge', managed: true, status: 'Created' };
  host.change({ [NAMES]: ['/1.0/networks/new', ...names], '/1.0/networks/new?project=default': added });
  expect((await host.read()).values('network_up')).toEqual({ new: 1, UPLINK: 1, core: 1 });
  expect(host.requests).not.toContain(LIST);
});

test.each([
  ['is sorted', names.toSorted()],
  ['starts with an interface', [names[3], ...names.filter((url) => url !== names[3])]],
  ['starts with lo', [...names.slice(2), ...names.slice(0, 2)]],
])('if the list of names %s, the whole list is read once', async (_what, urls) => {
  const listed = urls.map((url = '') => {
    const name = url.split('/').at(-1) ?? '';
    return { name, type: 'bridge', status: 'Created', managed: ['UPLINK', 'core'].includes(name) };
  });
  const answers = {
    [NAMES]: urls,
    [LIST]: listed,
    '/1.0/networks/eth0?project=default': { name: 'eth0', managed: false },
  };
  const host = await watchHost({ release: 'incus-7.0.2', answers });
  await host.read();
  host.change({ [NAMES]: [...urls, '/1.0/networks/tap0a1b2c3d'] });
  expect((await host.read()).values('network_up')).toEqual({ UPLINK: 1, core: 1 });
  expect(host.requests.filter((path) => path === LIST)).toHaveLength(1);
});
