import { describe, expect, test } from 'vitest';
import { faults } from '../../src/checks/index.ts';
import { DAY_MS } from '../../src/engine/units.ts';
import { toVerdictResponse } from '../../src/http/responses/verdict.ts';
import { computeVerdict, listLostInstances, type Verdict } from '../../src/verdict/incidents/verdict.ts';
import { inputOf } from '../checks/judging.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { listMessages } from './alerts/messages.ts';
import { ceph, instance, lxd, provider } from './small-cluster.ts';

// test/labs/checks/one-story.ts compares all outputs in each scenario of the demo. These are cases that it lacks.

function judge(observed: ObservedCluster, previous?: Verdict, nowMs = 0) {
  const bare = inputOf(observed, { nowMs });
  const input = { ...bare, rows: bare.services.rows };
  const verdict = computeVerdict(input, previous);
  const lost = listLostInstances(verdict).map(({ name }) => name);
  return { ...verdict, verdict, lost, messages: listMessages({ input, verdict }) };
}

const network = (name: string, ipv6: object = {}) => ({
  ...{ project: 'p', name, kind: 'ovn', uplink: 'up', forwards: [], loadBalancers: [] },
  ...{ ipv4: { address: '10.0.0.1/24', routes: [] }, ipv6: { routes: [], ...ipv6 } },
});
const inNetwork = (name: string, member: string, networkName: string) =>
  instance(name, member, {
    nics: [{ device: 'eth0', network: networkName, addresses: [], externalRoutes: [], routes: [] }],
  });
const networked = lxd({
  networks: [network('old'), network('dual', { address: '2001:db8::1/64' })],
  instances: [inNetwork('v4', 'a', 'old'), inNetwork('both', 'b', 'dual')],
});

describe('providers, without a source for OVN', () => {
  const session = (name: string, family: string, isUp: boolean) =>
    provider({ name, established: isUp, families: { [family]: isUp }, withRoutes: undefined });
  const routers = (...states: readonly (readonly [ipv4: boolean, ipv6: boolean])[]) => ({
    ...networked,
    frr: states.map(([ipv4, ipv6], index) => ({
      target: `r${index}`,
      facts: { peers: [session('192.0.2.1', 'ipv4', ipv4), session('2001:db8:f::1', 'ipv6', ipv6)] },
    })),
  });

  test('all lost sessions are one incident, whose JSON still has each finding', () => {
    const { lost, verdict } = judge(routers([false, false], [false, false]));
    expect(lost).toEqual(['p/v4', 'p/both']);
    const { incidents } = toVerdictResponse(verdict);
    expect(incidents.map(({ causes, effects }) => [causes.length, effects.length])).toEqual([[4, 4]]);
  });

  test('the loss of one address family cuts off the networks that use it', () => {
    const { headline, lost } = judge(routers([true, false], [true, false]));
    expect(lost).toEqual(['p/both']);
    expect(headline).toMatch(/no internet access \(IPv6\), so p\/both is cut off\.$/);
  });

  test('equal faults without an outage stay incidents of their own, on one card', () => {
    const { groups, incidents, lost, state } = judge(routers([false, false], [true, true]));
    expect([incidents.length, groups.length, lost, state]).toEqual([2, 1, [], 'degraded']);
  });
});

test('a dead Open vSwitch cuts off the instances of its server', () => {
  const vswitch = { member: 'a', failedInterfaces: [], uplinks: [], instancePorts: 1, vswitchd: 'stopped' };
  const { headline, parts } = judge({ ...networked, ovn: [{ facts: { vswitch } }] });
  expect(headline).toBe('Open vSwitch of a is not running, and p/v4 is cut off.');
  expect(parts.find(({ part }) => part === 'instances')?.sentence).toBe('Broken: p/v4 is cut off.');
});

describe('a lost quorum', () => {
  const mons = ['a', 'b', 'c'].map((name) => ({ name, member: name, reachable: name === 'a', isDown: name !== 'a' }));
  const storage = ceph([], [], { staleReasons: ['no_quorum'], mons: { majority: 2, mons }, managers: [] });
  const facts = {
    pools: [{ name: 'remote', driver: 'ceph', shared: true }],
    instances: [
      ...['db', 'web'].map((name) => instance(name, 'a', { pools: ['remote'] })),
      instance('idle', 'a', { pools: ['remote'], state: 'stopped', lastPowerRunning: false }),
      instance('local', 'a'),
    ],
  };

  test('names the voters, and counts the running instances on Ceph', () => {
    const { messages, headline } = judge({ ...lxd(facts), ...storage });
    expect(headline).toBe('2 monitors are down (b and c), and Ceph has no quorum, so 2 instances hang.');
    expect(messages.find(({ alert }) => alert === 'CephQuorumLost')?.description).toMatch(
      /^Cause: 2 monitors are down \(b and c\)\..* Affected: p\/db and p\/web\.$/,
    );
  });

  test('begins with the loss of the second monitor', () => {
    const first = mons.map((mon) => ({ ...mon, reachable: mon.name !== 'b', isDown: mon.name === 'b' }));
    const { verdict } = judge({ ...lxd(facts), ...ceph([], [], { mons: { majority: 2, mons: first } }) });
    const { incidents } = judge({ ...lxd(facts), ...storage }, verdict, DAY_MS);
    expect(incidents).toMatchObject([{ cause: { thing: 'mon.b', sinceMs: 0 }, sinceMs: DAY_MS }]);
  });

  test('names all voters if they are missing for different reasons', () => {
    const { messages } = judge({ ...lxd(facts, { b: 'offline' }), ...storage });
    expect(messages.find(({ alert }) => alert === 'CephQuorumLost')?.description).toContain('The quorum lacks b and c');
  });
});

test.each([
  ['without a BMC', [], 'b is offline, and p/web is cut off.'],
  ['with a BMC', [{ target: 'b', facts: { member: 'b', powerOn: false } }], 'b is powered off, and p/web is down.'],
])('a dead server %s: the counts have its running instances, and not its stopped ones', (_, bmc, text) => {
  const idle = instance('idle', 'b', { state: 'stopped', lastPowerRunning: false });
  const before = [instance('db', 'a'), instance('web', 'b'), idle];
  const unreported = { state: 'error', configUnknown: true, lastPowerRunning: false };
  const instances = before.map((one) =>
    one.member === 'a' ? one : { ...one, ...unreported, lastKnownState: one.state },
  );
  const previous = judge(lxd({ instances: before })).verdict;
  const { headline, lost, verified } = judge({ ...lxd({ instances }, { b: 'offline' }), bmc }, previous);
  expect([headline, lost]).toEqual([text, ['p/web']]);
  expect(verified).toContainEqual({ text: '1 of 2 instances run', isComplete: false, part: 'instances' });
});

test('each fault with a check has an action, and no other one', () => {
  expect(faults.filter(({ action, check }) => Boolean(action) !== Boolean(check)).map(({ name }) => name)).toEqual([]);
});
