import { expect, test } from 'vitest';
import type { Finding } from '../../../src/checks/framework/finding.ts';
import { redundancyFindings } from '../../../src/checks/redundancy/missing-units.ts';
import type { RedundancyRow, ServiceRow } from '../../../src/model/redundancy/services/rows.ts';
import { rowOf } from '../../../src/model/redundancy/services/rows.ts';
import type { Component, Unit } from '../../../src/model/redundancy/services/service.ts';
import { hostOfInstance, hostOfMember } from '../../../src/model/redundancy/survival/hosts.ts';
import { thingOf } from '../../../src/model/things.ts';
import type { InstanceFacts } from '../../../src/sources/lxd/facts.ts';
import { findingAbout, rowNeeding } from '../findings.ts';

const ofBackend = (row: RedundancyRow) => rowNeeding(row, thingOf('backend', row.name ?? ''));
const serverDown = (thing: string) => findingAbout('HaproxyServerDown', thing);

test.each([
  ['backend.app.s1', []],
  ['backend.app2.s1', ['redundancy.backend.app']],
])('a fault of %s explains only a missing server of its own backend', (thing, reported) => {
  const rows = [{ component: 'backend', name: 'app', current: 1, expected: 2, minimum: 1 }] as const;
  expect(redundancyFindings(rows.map(ofBackend), [serverDown(thing)]).map((finding) => finding.thing.id)).toEqual(
    reported,
  );
});

test('an unknown backend does not hide that another one has no server', () => {
  const row = { component: 'backend', current: 0, expected: 2, minimum: 1 } as const;
  const rows = [
    { ...row, name: 'app' },
    { ...row, name: 'web' },
  ];
  const unknown: Finding = { ...serverDown('backend.app.s1'), state: 'unknown' };
  expect(redundancyFindings(rows.map(ofBackend), [unknown]).map(({ state, thing }) => [thing.id, state])).toEqual([
    ['redundancy.backend.app', 'unknown'],
    ['redundancy.backend.web', 'broken'],
  ]);
});

/** The row of a service with a working unit on the member b, and this one that is down. */
function lacking(component: Component, unit: Pick<Unit, 'host' | 'needs'>): ServiceRow {
  const units = [
    { name: 'up', host: hostOfMember('b'), works: true },
    { name: 'down', works: false, ...unit },
  ];
  return rowOf({ of: { component }, units }) as ServiceRow;
}
const voters = lacking('lxd_voter', { host: hostOfMember('a') });
const switchBond = lacking('bond_leg', { host: { name: 'sw01' }, needs: [thingOf('port', 'sw01')] });
const origins = lacking('anycast_origin', {
  host: hostOfInstance({ project: 'dns', name: 'ns1', member: 'a' } as InstanceFacts),
  needs: [thingOf('dns', 'authoritative', 'dns', 'ns1')],
});

test.each<[what: string, row: ServiceRow, finding: Finding, isReported: boolean]>([
  ['an offline server', voters, findingAbout('MemberOffline', 'server.a', { isOutOfService: true }), false],
  ['another offline server', voters, findingAbout('MemberOffline', 'server.b', { isOutOfService: true }), true],
  ['a server whose memory is full', voters, findingAbout('MemberMemoryFull', 'server.a'), true],
  ['a port of its switch', switchBond, findingAbout('SwitchLagLegMissing', 'port.sw01.Gi1/0/3'), false],
  ['a port of another switch', switchBond, findingAbout('SwitchLagLegMissing', 'port.sw02.Gi1/0/3'), true],
  ['the instance', origins, findingAbout('InstanceDown', 'instance.dns.ns1', { isOutOfService: true }), false],
  [
    'the DNS server in it',
    origins,
    findingAbout('DnsServiceDown', 'dns.authoritative.dns.ns1', { isOutOfService: true }),
    false,
  ],
  ['the full disk of the instance', origins, findingAbout('InstanceDiskNearlyFull', 'instance.dns.ns1'), true],
  ['another instance', origins, findingAbout('SnapshotOverdue', 'instance.default.www'), true],
])('a missing unit and a fault of %s', (_, row, finding, isReported) => {
  expect(redundancyFindings([row], [finding])).toHaveLength(isReported ? 1 : 0);
});

test('the cause of one outage does not explain another one', () => {
  const row = { component: 'backend', current: 0, expected: 2, minimum: 1 } as const;
  const rows = ['app', 'web', 'api'].map((name) => ({ ...row, name }));
  const findings = redundancyFindings(rows.map(ofBackend), [serverDown('backend.app'), serverDown('backend.api')]);
  expect(findings.map(({ possibleCauses, text }) => [text, possibleCauses])).toEqual([
    ['0 of 2 servers of a backend work (1 needed) for app and api', ['backend.app', 'backend.api']],
    ['0 of 2 servers of a backend work (1 needed) for web', []],
  ]);
});

test('components with different numbers have different findings, in any order', () => {
  const row = { component: 'ovn_gateway', expected: 3, minimum: 1 } as const;
  const rows = ['n1', 'n2', 'n3', 'n4'].map((name, i) => ({ ...row, name, current: i < 2 ? 1 : 2 }));
  const things = (all: readonly RedundancyRow[]) =>
    redundancyFindings(
      all.map((one) => rowNeeding(one)),
      [],
    ).map(({ thing }) => thing.id);
  expect(things(rows)).toEqual(['redundancy.ovn_gateway.n1', 'redundancy.ovn_gateway.n3']);
  expect(things(rows.toReversed()).toSorted()).toEqual(things(rows));
  expect(things(rows.slice(0, 2))).toEqual(['redundancy.ovn_gateway']);
});
