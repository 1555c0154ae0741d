import { expect, test } from 'vitest';
import { fillIn } from '../../src/checks/index.ts';
import { alerts } from '../alerts/shipped.ts';
import { disk, host } from '../sources/node/hosts.ts';
import { ceph, instance, lxd, router } from '../verdict/small-cluster.ts';
import { findingsOf, verdictOf } from './judging.ts';

// The tests with real daemons compare the keys of these findings.

const ovn = (facts: object) => ({ ovn: [{ facts }] });
const northd = (status: string) => ovn({ northd: { status, connected: false } });
const controller = (status: string) =>
  ovn({ vswitch: { member: 'a', failedInterfaces: [], uplinks: [], controller: status } });
const unboundPort = {
  ...lxd({ instances: [instance('web', 'a')] }),
  ...ovn({ ports: [{ network: 'incus-net1', instanceUuid: 'web', device: 'eth0', location: 'a', state: 'down' }] }),
};
const mons = { mons: ['a', 'b', 'c'].map((name) => ({ name, member: '', inQuorum: name !== 'c' })) };

test.each([
  ['OvnNorthdCutOff northd.local', 'the ovn-northd on the host of rackwatch is not running', northd('stopped')],
  ['OvnNorthdCutOff northd.local', 'the ovn-northd on the host of rackwatch does not answer', northd('silent')],
  ['OvnControllerCutOff controller.a', 'ovn-controller of a is not running', controller('stopped')],
  ['OvnControllerCutOff controller.a', 'ovn-controller of a does not answer', controller('silent')],
  [
    'OvnControllerCutOff controller.a',
    'ovn-controller of a ignores all changes, because ovn-northd has another version',
    controller('mismatched'),
  ],
  ['OvnPortDown nic.p.web.eth0', 'the port eth0 of p/web is bound to no chassis', unboundPort],
  ['CephMonitorDown mon.c', 'the monitor c is out of the quorum', ceph([], [], { mons })],
  [
    'CephFlagLeftSet ceph.ceph.nodown',
    'the flag nodown is set in Ceph',
    ceph([], [], { health: { flags: ['nodown'] } }),
  ],
])('%s: %s', (key, text, observed) => {
  expect(findingsOf(observed).map((found) => [`${found.check} ${found.thing}`, found.text])).toContainEqual([
    key,
    text,
  ]);
});

test('the exchange of routes is listed as verified', () => {
  expect(verdictOf({ frr: [router('r1'), router('r2')] }).verified.map(({ text }) => text)).toContain(
    '2 of 2 sessions with providers exchange routes',
  );
});

test('the daemons of OVN without a control socket are listed as not verified', () => {
  const observed = ovn({
    networks: [{ network: 'incus-net1' }],
    chassis: ['a', 'b'].map((member) => ({ chassis: member, member, encapAddresses: [] })),
    databases: ['northbound', 'southbound'].map((db) => ({ db, servers: [] })),
  });
  expect(verdictOf(observed).notVerified.map(({ subject }) => subject)).toEqual([
    'the tunnels between a, b',
    'whether an ovn-northd runs while no network changes',
    'whether ovn-controller hangs on a, b',
  ]);
});

test('a text about a path starts with its server or instance, and the name stays as released', () => {
  const findings = findingsOf({
    ...lxd({ filesystems: [{ project: 'p', name: 'web', mountOrDevice: '/srv', usedBytes: 95, sizeBytes: 100 }] }),
    node: [{ target: 'a', facts: host({ hostFilesystems: [disk({ availableBytes: 5e9 })] }) }],
  });
  expect(findings.map((one) => [one.name, one.text, fillIn('stableText', [one])]).sort()).toEqual([
    ['/ of a', "a's system disk (/) is 95 % full", "a's system disk (/) is nearly full"],
    ['p/web', "p/web's disk (/srv) is 95 % full", 'p/web has a nearly full disk'],
  ]);
});

test('no summary of an alert starts with a path', () => {
  for (const { annotations } of alerts) expect(annotations['summary']).not.toMatch(/^\{\{[^}]*mountpoint/);
});
