import { expect, test } from 'vitest';
import { egressPaths } from '../../src/model/egress.ts';
import { type ObservedCluster, viewOf } from './targets.ts';

const active = { chassis: 'c1', member: 'm1' };
const port = (works: boolean) => ({ physicalNetwork: 'uplink', bridge: 'br', ports: [{ name: 'eth9', works }] });
const transit = (isUp: boolean) => ({ vrf: 'default', name: '192.0.2.1', role: 'transit', families: { ipv4: isUp } });

const rack = ({ gateway = { active } as object, works = true, isUp = true, isPortUp = true }): ObservedCluster => ({
  lxd: [{ target: 'm1', facts: { members: [{ name: 'm1', status: 'online', url: '' }] } }],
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
  expect(egressPaths(viewOf(rack(fault))).map((path) => path.cutAt)).toEqual([cutAt]);
});

test('the path names its parts', () => {
  expect(egressPaths(viewOf(rack({})))[0]?.path).toMatch(/^m1 → eth9 → .*192\.0\.2\.1$/);
});

test('without routers and Open vSwitch the path is not reported as interrupted', () => {
  const { lxd = [], ovn = [] } = rack({});
  expect(egressPaths(viewOf({ lxd, ovn: ovn.slice(0, 1) }))).toMatchObject([{ path: 'm1' }]);
});
