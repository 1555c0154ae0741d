import { describe, expect, test } from 'vitest';
import { readShippedAlerts } from '../../../src/cli/alerts/shipped-alerts.ts';
import { listAlertsThatCannotFire } from '../../../src/cli/doctor/cannot-fire.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { factsView } from '../../../src/engine/insight.ts';
import type { TargetView } from '../../../src/engine/target.ts';
import { insights } from '../../../src/insights/index.ts';
import type { FrrFacts } from '../../../src/sources/frr/facts.ts';
import { sources } from '../../../src/sources/index.ts';

const peer = (name: string, remoteAs: number, more: object = {}) => ({
  vrf: 'default',
  name,
  remoteAs,
  role: 'other',
  families: {},
  otherFamilies: {},
  dynamic: false,
  ...more,
});
const router = (facts: object, { up = true, failure }: { up?: boolean; failure?: object } = {}): TargetView =>
  ({
    source: 'frr',
    target: 'r1',
    up,
    snapshot: { facts: facts as Partial<FrrFacts> },
    lastCycle: { outcomes: [{ collector: 'bgp', failure }] },
  }) as never;

const alerts = readShippedAlerts();

function idle(views: readonly TargetView[], roles: object, more: object = {}) {
  const frr = { routers: [{ name: 'r1', sockets: '/x' }], roles, ...more };
  const config = parseConfig(configSchema(sources, insights), JSON.stringify({ sources: { frr } }), 'test');
  return listAlertsThatCannotFire({ config, sources, insights, views, facts: factsView(views), alerts, nowMs: 0 });
}

const provider = peer('192.0.2.1', 64500, { role: 'transit', peerGroup: 'CORE' });

describe('roles that match a peer', () => {
  test.each([[64500], ['192.0.2.1'], ['CORE']])('%s', (word) => {
    const found = idle([router({ peers: [provider] })], { transit: [word] });
    expect(found.filter(({ reason }) => reason.includes('transit'))).toEqual([]);
  });
});

test('a role without a peer disables its alerts, and a role is proposed', () => {
  const peers = [peer('192.0.2.1', 64500), peer('10.0.0.2', 64513)];
  const [found] = idle([router({ peers })], { transit: [99999, 'NOSUCHGROUP'] });
  expect(found).toMatchObject({
    source: 'frr',
    reason:
      'roles: transit: 99999, NOSUCHGROUP: no peer of any router has this AS number, group or name; transit: [64500] may be right: AS 64500 is a public AS',
    intended: false,
  });
  expect(found?.alerts).toEqual(expect.arrayContaining(['BgpTransitLost', 'BgpTransitGone', 'BgpTransitPeerDown']));
});

test('an entry without a peer is harmless if another entry of the role has one', () => {
  const [found] = idle([router({ peers: [provider] })], { transit: ['CORE', 'OLD'] });
  expect(found).toMatchObject({ alerts: [], intended: false, reason: expect.stringContaining('transit: OLD:') });
});

test('a router without bgpd has no peer of any role', () => {
  const [found] = idle([router({ daemons: [{ name: 'zebra', up: true }] })], { transit: [64500] });
  expect(found).toMatchObject({ intended: false, reason: expect.stringContaining('64500: no peer of any router') });
});

test('a configuration without roles is intentional', () => {
  const [found] = idle([router({ peers: [peer('192.0.2.1', 64500)] })], {});
  expect(found).toMatchObject({
    intended: true,
    reason: expect.stringContaining('roles: transit: is empty; transit: [64500]'),
  });
});

test('reports nothing for unread routers', () => {
  const roles = { transit: [1] };
  expect(idle([router({}, { up: false })], roles)).toEqual([]);
  expect(idle([router({ peers: [] }, { failure: { code: 'protocol', message: 'x' } })], roles)).toEqual([]);
});

test('a group is not reported as missing while the groups of some peers are unknown', () => {
  const peers = [peer('192.0.2.1', 64500), peer('192.0.2.2', 64500)];
  const found = idle([router({ peers })], { transit: ['CORE'] }, { neighbors_per_cycle: 1 });
  expect(found.filter(({ reason }) => reason.includes('CORE'))).toEqual([]);
});

test('lists a disabled collector with its alerts, as a problem only if its roles are configured', () => {
  const off = { collectors: { neighbors: false } };
  expect(idle([router({ peers: [provider] })], {}, off)[0]).toMatchObject({ intended: true });
  const found = idle([router({ peers: [provider] })], { transit: ['CORE'] }, off);
  expect(found[0]).toMatchObject({ source: 'frr', reason: 'collectors: neighbors: is false', intended: false });
  expect(found[0]?.alerts).toContain('BgpTransitLost');
});
