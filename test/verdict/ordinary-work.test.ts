import pino from 'pino';
import { expect, test } from 'vitest';
import { expectationsConfig } from '../../src/config/expectations.ts';
import { networkTitle } from '../../src/model/network/index-of-networks.ts';
import { listServices } from '../../src/model/redundancy/services.ts';
import { preparePreflight } from '../../src/preflight/preflight.ts';
import { Expectations } from '../../src/verdict/expectations/expectations.ts';
import { allFindingsOf, findingsOf as listFindings, type Verdict } from '../../src/verdict/incidents/verdict.ts';
import { stateWord } from '../../src/verdict/text/headline.ts';
import { findingsOf, inputOf, verdictOf } from '../checks/judging.ts';
import { type ObservedCluster, viewOf } from '../insights/targets.ts';

const noAddress = { nat: true, routes: [] };
const network = (name: string, number: number, more: object = {}) => ({
  ...{ project: 'web', name, kind: 'ovn', uplink: 'UPLINK', up: true, forwards: [], loadBalancers: [] },
  ipv4: { ...noAddress, address: `10.0.${number}.1/24`, nexthop: `192.0.2.${number}` },
  ipv6: noAddress,
  ...more,
});
const router = (number: number) => ({
  network: `incus-net${number}`,
  external: [`192.0.2.${number}`],
  internal: [`10.0.${number}.1`],
});
const gateway = (number: number, isBound = true) => ({
  network: `incus-net${number}`,
  logicalPort: `cr-incus-net${number}-lr-lrp-ext`,
  candidates: [],
  ...(isBound && { active: { chassis: 'c1', member: 'm1' } }),
});
const instance = (name: string, more: object = {}) => ({
  ...{ project: 'web', name, kind: 'container', member: 'm1', state: 'running', lastPowerRunning: true, pools: [] },
  nics: [{ device: 'eth0', addresses: [], externalRoutes: ['203.0.113.53/32'] }],
  ...more,
});
const stopped = { state: 'stopped', lastPowerRunning: false };
const cluster = (lxd: object, ovn: object = {}, shortLists: string[] = []): ObservedCluster => ({
  lxd: [{ target: 'cluster', facts: { ...lxd }, shortLists }],
  ovn: [{ facts: ovn }],
});
const withGateways = (...numbers: number[]) => ({
  gateways: numbers.map((n) => gateway(n)),
  routers: numbers.map(router),
});

test('a network without a port is named by its addresses, unless another one has the same', () => {
  const isolated = (name: string, address: string) =>
    network(name, 0, { ipv4: noAddress, ipv6: { ...noAddress, address } });
  const networks = [
    network('shop', 3),
    isolated('a', 'FD00:0::1/64'),
    isolated('b', 'fd01::1/64'),
    isolated('c', 'fd01::1/64'),
  ];
  const others = ['fd00::1', 'fd01::1', 'fd01::1'].map((address, index) => ({
    ...router(4 + index),
    external: [],
    internal: [address],
  }));
  const observed = cluster({ networks }, { routers: [router(3), ...others], gateways: [gateway(3, false)] });
  expect([3, 4, 5].map((n) => networkTitle(viewOf(observed), `incus-net${n}`))).toEqual([
    'web/shop',
    'web/a',
    'incus-net5',
  ]);
  expect(findingsOf(observed).map(({ text, thing }) => [thing, text])).toEqual([
    ['gateway.incus-net3', 'web/shop has no gateway'],
  ]);
});

test('stopped copies are no anycast origins, and are not down', () => {
  const countOrigins = (instances: readonly object[], more: object = {}) =>
    listServices(viewOf(cluster({ instances, ...more })), { nowMs: 0 })
      .rows.filter(({ component }) => component === 'anycast_origin')
      .map(({ current, expected }) => `${current}/${expected}`);
  const copy = instance('copy', { ...stopped, autostart: true, neverStarted: true });
  expect(countOrigins([instance('a'), instance('b'), copy, instance('c', stopped)])).toEqual(['2/2']);
  expect(countOrigins([instance('a'), copy])).toEqual([]);
  expect(findingsOf(cluster({ instances: [copy] }))).toEqual([]);
  expect(countOrigins([instance('a'), instance('b', { ...stopped, autostart: true })])).toEqual(['1/2']);
  expect(countOrigins([instance('a'), instance('b', { ...stopped, stopReason: 'itself' })])).toEqual(['1/2']);
});

/** Observes the states one after the other, and returns the things that are missing in the end. */
function missingAfter(...states: readonly ObservedCluster[]) {
  const config = expectationsConfig.parse({});
  const expectations = new Expectations({ config, writesStateFile: false, log: pino({ enabled: false }) });
  for (const observed of states) {
    const targets = inputOf(observed).targets;
    const sources = Object.fromEntries(targets.map(({ source }) => [source, '']));
    expectations.observe({ facts: viewOf(observed), targets, sources, nowMs: 0 });
  }
  return findingsOf(states.at(-1) ?? {}, { missing: expectations.missing() }).flatMap(({ check, text }) =>
    check === 'ExpectedMissing' ? [text] : [],
  );
}

test('the gateway of a deleted network is forgotten, and that of a listed one is missing', () => {
  const networks = [network('a', 3), network('b', 4)];
  const before = cluster({ networks }, withGateways(3, 4));
  const gone = cluster({ networks }, withGateways(3));
  expect(missingAfter(before, gone)).toEqual(['the gateway of web/b is gone']);
  expect(missingAfter(before, cluster({ networks: networks.slice(1) }, withGateways()))).toEqual([
    'the gateway of web/b is gone',
  ]);
  const createdAgain = {
    gateways: [gateway(3), gateway(5)],
    routers: [router(3), { ...router(4), network: 'incus-net5' }],
  };
  expect(missingAfter(before, cluster({ networks }, createdAgain))).toEqual([]);
  // Earlier releases have not stored the name of the network.
  const unnamed = cluster({}, withGateways(3, 4));
  expect(missingAfter(unnamed, gone)).toEqual(['the gateway cr-incus-net4-lr-lrp-ext of ovn is gone']);
  expect(missingAfter(unnamed, cluster({ networks: networks.slice(0, 1) }, withGateways(3)))).toEqual([]);
  const deleted = { networks: networks.slice(0, 1) };
  expect(missingAfter(before, gone, cluster(deleted, withGateways(3)))).toEqual([]);
  expect(missingAfter(before, cluster(deleted, withGateways(3), ['networks']))).toHaveLength(1);
});

test('deleted pools and managed bridges are forgotten, and other links are missing', () => {
  const link = (device: string) => ({ device, member: 'm1', role: 'bridge', up: true, ports: [] });
  const host = (devices: string[], networks: object[], pools: object[]) =>
    cluster({ links: devices.map(link), networks, pools });
  const bridge = network('br0', 3, { project: 'default', kind: 'bridge', uplink: undefined });
  const states = [
    // The list of networks can be older or newer than the links.
    host(['br0', 'br1'], [], [{ name: 'spare', driver: 'dir' }]),
    host(['br0', 'br1'], [bridge], []),
    host(['br0', 'br1'], [], []),
    host([], [], []),
  ];
  expect(missingAfter(...states)).toEqual(['the link br1 is gone']);
});

test('the service of an instance is only missing if the instance should run', () => {
  const withServices = (instances: readonly object[], ...names: string[]) => ({
    ...cluster({ instances }),
    nginx: names.map((name) => ({ target: `web/${name}`, facts: {} })),
  });
  const before = withServices(
    ['a', 'b', 'c', 'd'].map((name) => instance(name)),
    'a',
    'b',
    'c',
    'd',
  );
  const after = withServices(
    [instance('a'), instance('b', stopped), instance('c', { ...stopped, autostart: true })],
    'a',
  );
  expect(missingAfter(before, after)).toEqual(['the target web/c is gone']);
});

const members = ['m1', 'm2', 'm3'].map((name) => ({ name, status: 'online', roles: [], url: '' }));
const unbound = (lxd: object, ovn: object = {}) =>
  cluster({ members, ...lxd }, { gateways: [gateway(3, false)], ...ovn });
const healthy = verdictOf(cluster({ members }), { nowMs: 90_000 });

test.each([
  ['an event', unbound({ lastChangeAtMs: 95_000 })],
  ['a change in OVN', unbound({}, { lastChangeAtMs: 95_000 })],
  ['an operation', unbound({ operations: [{ member: 'm1', description: 'Stopping instance', startedAt: 95 }] })],
])('a fault that begins after %s is a note until it has lasted 30 s', (_, observed) => {
  const first = verdictOf(observed, { nowMs: 100_000, previous: healthy });
  const second = verdictOf(observed, { nowMs: 129_000, previous: first });
  const third = verdictOf(observed, { nowMs: 131_000, previous: second });
  expect([first, second, third].map(({ state }) => state)).toEqual(['ok', 'ok', 'broken']);
  expect(listFindings(first).map(({ text }) => text)).toEqual(['incus-net3 has no gateway, during a change']);
  expect(listFindings(third).map(({ sinceMs }) => sinceMs)).toEqual([100_000]);
  const input = inputOf(observed, { nowMs: 100_000 });
  const { notes } = preparePreflight(input, { findings: allFindingsOf(first) })('m2');
  expect(notes).toContainEqual(expect.objectContaining({ check: 'OvnGatewayUnbound' }));
});

test('other faults are reported at once', () => {
  const stateOf = (observed: ObservedCluster, previous?: Verdict) =>
    verdictOf(observed, { nowMs: 100_000, ...(previous && { previous }) }).state;
  const work = { lastChangeAtMs: 95_000 };
  expect(stateOf(unbound({ lastChangeAtMs: 60_000 }), healthy), 'long after a change').toBe('broken');
  expect(stateOf(unbound(work)), 'at the first read').toBe('broken');
  expect(stateOf(unbound(work), verdictOf(unbound({}), { nowMs: 90_000 })), 'older than the change').toBe('broken');
  const offline = cluster({ ...work, members: [{ ...members[0], status: 'offline' }] });
  expect(stateOf(offline, healthy), 'of a member').toBe('broken');
});

test.each([
  ['evacuating', 'Maintenance'],
  ['evacuated', 'Broken'],
  ['online', 'Broken'],
])('the lost route of a running instance on a member that is %s: %s', (status, word) => {
  const prefix = '203.0.113.53/32';
  const observed = cluster({
    members: [{ name: 'm1', url: '', status, roles: [] }],
    networks: [network('shop', 3, { hasBgpPeers: true })],
    instances: [
      instance('ns1', { nics: [{ device: 'eth0', network: 'shop', addresses: [], externalRoutes: [prefix] }] }),
    ],
  });
  const routes = { missingRoutes: [{ router: 'r', prefix }], unreachablePrefixes: [prefix] };
  expect(stateWord(verdictOf(observed, routes))).toBe(word);
});
