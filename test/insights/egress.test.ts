import { expect, test } from 'vitest';
import { cutsOf } from './egress.ts';
import type { ObservedCluster } from './targets.ts';

const active = { chassis: 'c1', member: 'm1' };
const port = (works: boolean) => ({ physicalNetwork: 'uplink', bridge: 'br', ports: [{ name: 'eth9', works }] });
const transit = (isUp: boolean) => ({
  vrf: 'default',
  name: '192.0.2.1',
  role: 'transit',
  established: isUp,
  families: { ipv4: isUp },
  otherFamilies: {},
});

const rack = ({ gateway = { active } as object, works = true, isUp = true, isPortUp = true }): ObservedCluster => ({
  lxd: [{ target: 'm1', facts: { members: [{ name: 'm1', status: 'online', url: '', roles: [] }] } }],
  ovn: [
    { facts: { gateways: [{ network: 'lxd-net5', logicalPort: 'cr-x', candidates: [], ...gateway }] } },
    { target: 'm1', facts: { vswitch: { member: 'm1', failedInterfaces: [], uplinks: [port(works)] } } },
  ],
  switch: [{ target: 'sw01', facts: { ports: [{ ifName: 'Gi1', ifAlias: 'm1 eth9', isUp: isPortUp }] } }],
  frr: [{ target: 'r1', facts: { peers: [transit(isUp)] } }],
});

test.each<[cutAt: string | undefined, rack: Parameters<typeof rack>[0]]>([
  [undefined, {}],
  ['gateway', { gateway: {} }],
  ['uplink_port', { works: false }],
  ['provider', { isUp: false }],
])('the path is interrupted at: %s', (cutAt, fault) => {
  expect(cutsOf(rack(fault))).toEqual([cutAt]);
});

test('without routers and Open vSwitch the path is not reported as interrupted', () => {
  const { lxd = [], ovn = [] } = rack({});
  expect(cutsOf({ lxd, ovn: ovn.slice(0, 1) })).toEqual([undefined]);
});
