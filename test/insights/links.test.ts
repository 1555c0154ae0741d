import { expect, test } from 'vitest';
import { links } from '../../src/insights/links.ts';
import { meshLinks } from '../../src/model/network/mesh-links.ts';
import { findingsOf, verdictOf } from '../checks/judging.ts';
import { linesOf, type ObservedCluster, viewOf } from './targets.ts';

const member = (name: string, status = 'online') => ({ name, url: '', status, roles: [] });
const unknownPorts = (...names: readonly string[]) => names.map((device) => ({ device, up: undefined }));

/** A member that reports no carriers, and a switch with these ports up. */
function witnessed(carriers: Readonly<Record<string, boolean>>, isSwitchUp = true): ObservedCluster {
  const bond = {
    member: 'a',
    device: 'bond0',
    role: 'lan',
    up: true,
    bondLegs: 2,
    ports: unknownPorts('eth0', 'eth1'),
  };
  const port = { member: 'a', device: 'eth2', role: 'wan', up: undefined, ports: unknownPorts('eth2') };
  const ports = Object.entries(carriers).map(([name, isUp]) => ({ ifName: `to-${name}`, ifAlias: `a ${name}`, isUp }));
  return {
    lxd: [
      { target: 'cluster', facts: { members: [member('a')] } },
      { target: 'a', facts: { links: [bond, port] } },
    ],
    switch: [{ target: 'sw01', up: isSwitchUp, facts: { ports } }],
  };
}

const linkFaultsOf = (observed: ObservedCluster) =>
  findingsOf(observed).flatMap(({ check, thing }) => (/^(link|cable)\./.test(thing) ? `${check} ${thing}` : []));

test('the switch supplies the carriers that the member cannot report', () => {
  const observed = witnessed({ eth0: true, eth1: false, eth2: false });
  expect(linesOf(links, viewOf(observed)).sort()).toEqual([
    'rackwatch_link_bond_legs_up{member="a",device="bond0",role="lan"} 1',
    'rackwatch_link_up{member="a",device="eth2",role="wan"} 0',
  ]);
  expect(linkFaultsOf(observed)).toEqual(['LinkDown link.a.eth2', 'BondLegLost link.a.bond0']);
});

test.each([
  ['knows only one leg', witnessed({ eth0: true })],
  ['does not answer', witnessed({ eth0: true, eth1: false, eth2: false }, false)],
])('a switch that %s leaves the carriers unknown', (_what, observed) => {
  expect([linesOf(links, viewOf(observed)), linkFaultsOf(observed)]).toEqual([[], []]);
});

/** A mesh with one subnet, in which the link `to-b` leads to b. */
function mesh(downLinks: readonly string[], offline = ''): ObservedCluster {
  const names = ['a', 'b', 'c'];
  const linksOf = (name: string) =>
    names
      .filter((peer) => peer !== name)
      .map((peer) => ({
        ...{ member: name, device: `to-${peer}`, role: 'mesh', ports: [] },
        ...{ addresses: [`fd00::${name}/64`], up: !downLinks.includes(name + peer) },
      }));
  const members = names.map((name) => member(name, name === offline ? 'offline' : 'online'));
  const hosts = names
    .filter((name) => name !== offline)
    .map((name) => ({ target: name, facts: { links: linksOf(name) } }));
  return { lxd: [{ target: 'cluster', facts: { members, maintenance: [] } }, ...hosts] };
}

test.each([
  ['nothing fails', mesh([]), [], []],
  ['a member is off', mesh(['ab', 'cb'], 'b'), ['a to-b b', 'c to-b b'], ['server.b']],
  ['a cable is pulled', mesh(['ac', 'ca']), ['a to-c c', 'c to-a a'], ['link.a.to-c']],
])('in a mesh with one subnet, if %s', (_what, observed, peers, causes) => {
  expect(meshLinks(viewOf(observed)).map((link) => `${link.member} ${link.device} ${link.peerMember}`)).toEqual(peers);
  const findings = verdictOf(observed).parts.flatMap((part) => part.findings);
  expect(findings.filter(({ cause }) => !cause).map(({ thing }) => thing)).toEqual(causes);
});

const peersOf = (observed: ObservedCluster) => meshLinks(viewOf(observed)).map(({ peerMember }) => peerMember);

test('the links to a member that is cut off from the mesh are no cable between the others', () => {
  const mons = { mons: [{ name: 'b', member: 'b', reachable: true, inQuorum: true }] };
  expect(peersOf({ ...mesh(['ab', 'cb'], 'b'), ceph: [{ target: 'ceph', facts: { mons } }] })).toEqual(['b', 'b']);
});

test('a stopped LXD whose tunnels work does not hide a pulled cable between the others', () => {
  const ovn = ['a', 'c'].map((target) => ({ target, facts: { tunnels: [{ member: target, peer: 'b', up: true }] } }));
  expect(peersOf({ ...mesh(['ac', 'ca'], 'b'), ovn })).toEqual(['c', 'a']);
});
