import { expect, test } from 'vitest';
import { survival } from '../../../../src/insights/survival.ts';
import { absences } from '../../../../src/model/redundancy/survival/absences.ts';
import { type ObservedCluster, valuesOf, viewOf } from '../../../insights/targets.ts';

const members = ['m1', 'm2', 'm3'];

const instance = (name: string, member: string, more: object = {}) => ({
  project: 'p',
  name,
  member,
  kind: 'container',
  state: 'running',
  lastPowerRunning: true,
  pools: [],
  nics: [],
  ...more,
});

/** Direct links between members have their own networks, and links to the switch share one. */
const links = (member: string, ...mesh: readonly (readonly string[])[]) => ({
  target: member,
  facts: {
    links: [
      { member, device: 'bond0', role: 'hosts', up: true, ports: [], addresses: [`10.0.0.${member.slice(1)}/24`] },
      ...mesh.map((addresses, index) => ({
        member,
        device: `mesh${index}`,
        role: 'mesh',
        up: true,
        ports: [],
        addresses,
      })),
    ],
  },
});

const lxd = (instances: readonly object[] = []) => [
  {
    target: 'cluster',
    facts: { members: members.map((name) => ({ name, url: '', status: 'online', roles: [] })), instances },
  },
  links('m1', ['10.1.0.1/30'], ['10.1.2.2/30']),
  links('m2', ['10.1.1.1/30', '2001:db8:1::1/64'], ['10.1.0.2/30']),
  links('m3', ['10.1.2.1/30'], ['2001:DB8:1::2/64']),
];

const peer = (name: string, role: string, more: object = {}) => ({
  vrf: 'default',
  name,
  role,
  remoteAs: 64512,
  established: true,
  adminDown: false,
  limitHit: false,
  dynamic: false,
  families: {},
  otherFamilies: {},
  ...more,
});

/** Explained faults with the labels that they have. */
const explained = (observed: ObservedCluster): readonly string[] =>
  absences(viewOf(observed), {}).map((labels) =>
    Object.entries(labels)
      .filter(([, value]) => value !== '')
      .map(([name, value]) => `${name}=${value}`)
      .join(' '),
  );

test('a direct link between members belongs to the one with the same network', () => {
  expect(explained({ lxd: lxd() })).toEqual([
    'absent=m2 member=m1 device=mesh0',
    'absent=m3 member=m1 device=mesh1',
    'absent=m3 member=m2 device=mesh0',
    'absent=m1 member=m2 device=mesh1',
    'absent=m1 member=m3 device=mesh0',
    'absent=m2 member=m3 device=mesh1',
  ]);
});

test('a shared network of three members does not show the destination of a link', () => {
  const shared = members.map((member) => links(member, [`10.1.0.${member.slice(1)}/24`]));
  expect(explained({ lxd: [...lxd().slice(0, 1), ...shared] })).toEqual([]);
});

test('routers belong to the member that they return to, and sessions have two ends', () => {
  const routers = [
    instance('r1', 'm1'),
    instance('r2', 'm3', {
      evacuateOrigin: 'm2',
      nics: [{ device: 'eth0', addresses: ['10.9.0.2'], externalRoutes: [] }],
    }),
  ];
  const peers = [
    peer('192.0.2.1', 'transit'),
    peer('10.0.0.3', 'host'),
    peer('10.9.0.2', 'internal'),
    peer('10.9.0.9', 'other', { description: 'customer' }),
    peer('fe80::1', 'internal', { description: 'to R2, second line' }),
    peer('eth7', 'host', { hostname: 'm3.example.net' }),
    // The same address in another VRF is another machine.
    peer('10.0.0.3', 'host', { vrf: 'red' }),
  ];
  const observed = {
    lxd: [{ ...lxd(routers)[0] }, links('m3')] as ObservedCluster[string],
    frr: [{ target: 'r1', facts: { peers } }],
  };
  const silent = { target: 'r2', up: false, facts: {} };
  expect(explained({ ...observed, frr: [...observed.frr, silent] })).toEqual([
    'absent=m1 target=r1',
    'absent=m2 target=r2',
    'absent=m1 router=r1 vrf=default peer=192.0.2.1 member=m1',
    'absent=m3 router=r1 vrf=default peer=10.0.0.3 member=m1',
    'absent=m2 router=r1 vrf=default peer=10.9.0.2 member=m1',
    'router=r1 vrf=default peer=10.9.0.9 member=m1',
    'absent=m2 router=r1 vrf=default peer=fe80::1 member=m1',
    'absent=m3 router=r1 vrf=default peer=eth7 member=m1',
    'router=r1 vrf=red peer=10.0.0.3 member=m1',
  ]);
});

test('if two instances have the same name, the router has no known member', () => {
  const instances = [instance('r1', 'm1'), instance('r1', 'm2', { project: 'q' })];
  expect(
    explained({ lxd: lxd(instances).slice(0, 1), frr: [{ target: 'r1', facts: { peers: [peer('a', 'other')] } }] }),
  ).toEqual([]);
});

test('OVN on a member: database servers, its own gateways, and backends', () => {
  const ovn = {
    databases: ['northbound', 'southbound'].map((db) => ({
      db,
      servers: [
        { server: '10.0.0.1:6641', up: true },
        { server: '192.0.2.9:6641', up: false },
      ],
    })),
    gateways: [
      {
        network: 'n1',
        logicalPort: 'cr',
        candidates: [
          { chassis: 'c2', member: 'm2', priority: 2 },
          { chassis: 'c1', member: 'm1', priority: 1 },
        ],
      },
      { network: 'n2', logicalPort: 'cr', candidates: [{ chassis: 'c9', priority: 1 }] },
      {
        network: 'n3',
        logicalPort: 'cr',
        candidates: ['m2', 'm1'].map((member) => ({ chassis: member, member, priority: 0 })),
      },
    ],
    backends: [
      { network: 'n1', backend: '10.3.0.1:443', instanceUuid: 'u1' },
      { network: 'n1', backend: '10.3.0.2:443', instanceUuid: 'gone' },
    ],
  };
  const observed = { lxd: [lxd([instance('www', 'm3', { uuid: 'u1' })])[0], links('m1')] as ObservedCluster[string] };
  expect(explained({ ...observed, ovn: [{ target: 'ovn', facts: ovn }] })).toEqual([
    'absent=m1 server=10.0.0.1:6641',
    'absent=m2 network=n1',
    'absent=m3 network=n1 backend=10.3.0.1:443',
  ]);
  const series = [...valuesOf(survival, { ...observed, ovn: [{ target: 'ovn', facts: ovn }] }).keys()];
  expect(series.filter((line) => line.startsWith('rackwatch_absence_info'))).toEqual([
    'rackwatch_absence_info{absent="m2",network="n1"}',
  ]);
});
