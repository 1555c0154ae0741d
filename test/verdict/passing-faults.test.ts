import { describe, expect, test } from 'vitest';
import type { TargetView } from '../../src/engine/target.ts';
import type { Verdict } from '../../src/verdict/incidents/verdict.ts';
import { findingsOf } from '../../src/verdict/incidents/verdict.ts';
import { stateWord } from '../../src/verdict/text/headline.ts';
import { inputOf, verdictOf } from '../checks/judging.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { ask, ceph, health, host, instance, lxd, member, names, osd, pinned, pool } from '../preflight/asking.ts';
import { start, viewsOf, watch } from './assessing.ts';
import { router } from './small-cluster.ts';

/** Reads every 15 s, beginning with a good read. */
function watchFrom(healthy: ObservedCluster) {
  const evaluator = start(undefined, undefined, Object.keys(healthy));
  const read = watch(evaluator, 15_000);
  read(healthy, 2);
  return { evaluator, read, lines: () => evaluator.records.history.entries.map(stateWord) };
}

const osds = [...'aabbcc'].map((on, id) => osd(id, on));
const storage = (more: object = {}) => ({ ceph: ceph({ osds, ...more }) });
const warning = (name: string, more: object = {}) => health({ checks: [{ name, level: 'warn' }], ...more });

describe('inactive placement groups', () => {
  const peering = { pools: [pool({ inactivePgs: 4 }, { peering: 2, activating: 2 })], ...warning('PG_AVAILABILITY') };
  const ofMonitors = warning('PG_AVAILABILITY', { inactivePgs: 3, pgStates: new Map([['peering', 3]]) });

  test.each([
    ['a manager', peering],
    ['the monitors', ofMonitors],
  ])('that peer according to %s are only an outage if that lasts', (_, facts) => {
    const { lines, read } = watchFrom(storage());
    expect(read(storage(facts), 3).state).toBe('ok');
    read(storage());
    expect(lines()).toEqual([]);
    expect(read(storage(facts), 5).state).toBe('broken');
    expect(lines()).toEqual(['Broken']);
  });

  test('are confirmed although they block the managers', () => {
    const { read } = watchFrom(storage());
    read(storage(peering));
    expect(read(storage({ ...peering, staleReasons: ['frozen'] }), 4).headline).toBe(
      'the pool vms does not serve all data.',
    );
  });

  test.each([
    ['a', 'degraded'],
    ['ab', 'broken'],
  ])('that are stale without the OSDs of %s are %s at first', (hosts, state) => {
    const stale = {
      osds: osds.map((one) => ({ ...one, up: !hosts.includes(one.member) })),
      pools: [pool({ inactivePgs: 4 }, { stale: 4 })],
    };
    expect(watchFrom(storage()).read(storage(stale)).state).toBe(state);
  });

  test('that lack OSDs are an outage at once', () => {
    const pools = [pool({ inactivePgs: 4 }, { peering: 1, peered: 3 })];
    expect(watchFrom(storage()).read(storage({ pools })).state).toBe('broken');
  });
});

describe('osd.1', () => {
  const withOsd = (state: object, more: object = {}) => storage({ osds: osds.with(1, osd(1, 'a', state)), ...more });
  const copying = { pools: [pool({}, { degraded: 3, recovery_wait: 3 })], ...warning('PG_DEGRADED') };
  const [drained, stopped, starting] = [
    withOsd({ in: false }),
    withOsd({ in: false, up: false }),
    withOsd({ up: false }, warning('OSD_DOWN')),
  ];
  const removed = (more: object = {}) => storage({ osds: osds.toSpliced(1, 1), ...more });

  test("is in maintenance during Ceph's procedure for a new disk", () => {
    const { lines, read } = watchFrom(storage());
    const steps = [
      withOsd({ in: false }, copying),
      drained,
      stopped,
      removed(),
      starting,
      storage(),
      storage(copying),
      storage(),
    ];
    expect(steps.map((step) => read(step, 2).sentence)).toEqual([
      'Maintenance: osd.1 of a is out, and is being emptied.',
      'All is well.',
      'Maintenance: osd.1 of a was taken out and stopped.',
      'Maintenance: osd.1 of a was removed, and is not replaced yet.',
      'Maintenance: osd.1 of a is starting.',
      'All is well.',
      'Maintenance: osd.1 of a is being filled.',
      'All is well.',
    ]);
    expect(new Set(lines())).toEqual(new Set(['Maintenance']));
  });

  test.each([
    ['has failed if Ceph has marked it out', [starting, stopped], 'Degraded'],
    ['has failed if the new one does not start', [drained, stopped, starting], 'Degraded'],
    [
      'has failed if it stops before it is empty',
      [drained, withOsd({ in: false, up: false }, { pools: [pool({}, { undersized: 3 })] })],
      'Degraded',
    ],
    ['is not being filled if nothing is copied', [drained, storage(warning('PG_DEGRADED'))], 'Degraded'],
    ['is missing if it vanishes', [removed()], 'Degraded'],
    ['is in maintenance once it is destroyed', [starting, stopped, removed({ reservedOsds: ['1'] })], 'Maintenance'],
  ])('%s', (_, steps, word) => {
    const { read } = watchFrom(storage());
    expect(steps.map((step) => stateWord(read(step, 10))).at(-1)).toBe(word);
  });
});

test('a new OSD is in maintenance while it is filled, and a later recovery is not', () => {
  const { read } = watchFrom(storage({ reservedOsds: ['6'] }));
  const larger = (more: object) => storage({ osds: [...osds, osd(6, 'c')], ...more });
  const copying = larger({ pools: [pool({}, { degraded: 3, recovering: 3 })], ...warning('PG_DEGRADED') });
  expect([read(copying, 20), read(larger({})), read(copying)].map(stateWord)).toEqual([
    'Maintenance',
    'OK',
    'Degraded',
  ]);
});

describe('a single timeout', () => {
  test.each([
    ['a collector', true],
    ['a whole member', false],
  ])('of %s leaves no line in the history, but a second one does', (_, up) => {
    const healthy = { lxd: lxd() };
    const { evaluator, lines } = watchFrom(healthy);
    const lastCycle = { outcomes: [{ collector: 'warnings', failure: { code: 'timeout' } }] };
    const slow = () =>
      viewsOf(healthy).map((view) =>
        view.target === 'b' ? ({ ...view, up, lastCycle } as unknown as TargetView) : view,
      );
    const counts = [slow(), viewsOf(healthy), slow(), slow()].map((views, step) => {
      evaluator.update(views, (step + 3) * 15_000);
      return lines().length;
    });
    expect(counts).toEqual([0, 0, 0, 1]);
  });

  test('of the Ceph manager leaves no line in the history, but a second one does', () => {
    const { lines, read } = watchFrom(storage());
    read(storage({ staleReasons: ['no_manager'] }));
    expect(lines()).toEqual([]);
    read(storage({ staleReasons: ['no_manager'] }));
    expect(lines()).toEqual(['Unknown']);
  });

  test('of the only router with a provider is no loss of the internet', () => {
    const observed = { frr: [{ ...router('r1'), up: false }, router('r2', { role: 'host' })] };
    expect(verdictOf(observed, { rows: inputOf(observed).services.rows }).state).toBe('unknown');
  });

  test('of two monitors is no loss of the quorum, but a second one is', () => {
    const { lines, read } = watchFrom(storage());
    const silent = { reachable: false, isDown: true, hasTimedOut: true };
    const mons = names.map((name) => ({ name, member: name, reachable: true, ...(name !== 'a' && silent) }));
    const slow = storage({ quorum: 'no', staleReasons: ['no_quorum'], mons: { majority: 2, mons } });
    expect([read(slow), read(storage())].map(({ state }) => state)).toEqual(['unknown', 'ok']);
    expect(lines()).toEqual([]);
    const back = storage({ quorum: 'unknown', staleReasons: ['no_quorum'] });
    expect([slow, back, slow, slow, back].map((step) => read(step).state)).toEqual([
      'unknown',
      'unknown',
      'unknown',
      'broken',
      'broken',
    ]);
  });

  test('of the other load balancer during a reboot is no outage', () => {
    const balancer = (name: string, on: string, more: object) => ({
      target: name,
      facts: { service: { project: 'p', name, member: on }, ...more },
    });
    const cluster = (other: object) => ({
      lxd: lxd({
        members: [member('a', { status: 'evacuated' }), member('b'), member('c')],
        instances: [pinned('lb1', 'a', { state: 'stopped' }), pinned('lb2', 'b')],
      }),
      haproxy: [balancer('lb1', 'a', { answers: false }), balancer('lb2', 'b', other)],
    });
    const { read } = watchFrom(cluster({ answers: true }));
    const slow = cluster({ answers: false, hasTimedOut: true });
    expect([read(slow), read(slow, 2)].map(stateWord)).toEqual(['Maintenance', 'Broken']);
  });
});

describe('members that are listed as offline', () => {
  const nics = [{ device: 'eth0', addresses: [], externalRoutes: ['192.0.2.53/32'] }];
  const candidates = names.map((name) => ({ chassis: name, member: name }));
  const unreported = { state: 'error', configUnknown: true, lastKnownState: 'running' };
  const cluster = (offline: string, more: object = {}) => ({
    lxd: lxd({
      members: names.map((name) => member(name, offline.includes(name) ? { status: 'offline' } : {})),
      instances: ['a', 'b'].map((on) => instance(`ns-${on}`, on, { nics, ...(offline.includes(on) && unreported) })),
      ...more,
    }),
    ovn: [{ facts: { gateways: [{ network: 'n', active: candidates[0], candidates }] } }],
    ...storage(),
  });
  const countsOf = (observed: ObservedCluster) =>
    Object.fromEntries(inputOf(observed).services.rows.map(({ component, current }) => [component, current]));
  const allUnits = { lxd_voter: 2, ceph_mon: 3, ceph_osd_host: 3, ovn_gateway: 3, anycast_origin: 2 };

  test('keep their units and the quorum while they answer', () => {
    expect(countsOf(cluster('abc'))).toEqual(allUnits);
    expect(watchFrom(cluster('')).read(cluster('abc')).sentence).toMatch(
      /^Degraded: 3 servers are listed as offline, but answer/,
    );
  });

  test('keep their units if only LXD has crashed', () => {
    expect(countsOf(cluster('b', { hosts: [host('a'), { ...host('b'), up: false }, host('c')] }))).toEqual(allUnits);
  });

  test('are only broken if they do not answer', () => {
    const { read } = watchFrom(cluster(''));
    const dead = cluster('b', { hosts: [{ ...host('b'), up: false }] });
    const verdicts = [read(cluster('b'), 5), read(cluster('b'), 2), read(cluster('')), read(dead)];
    expect(verdicts.map(({ state }) => state)).toEqual(['degraded', 'degraded', 'ok', 'broken']);
  });

  test('may not be rebooted while a pool needs their OSDs', () => {
    const observed = { ...cluster('b'), ...storage({ osds: osds.with(0, osd(0, 'a', { up: false })) }) };
    expect(ask(cluster('b'), 'b').reasons.map(({ thing }) => thing)).not.toContain('cephpool.vms');
    expect(ask(observed, 'b').reasons).toContainEqual(
      expect.objectContaining({ thing: 'cephpool.vms', isUnknown: false }),
    );
  });

  test('count as down for preflight', () => {
    const things = ask(cluster('b')).reasons.map(({ thing }) => thing);
    expect(things).toEqual(expect.arrayContaining(['database.cluster', 'ceph.quorum', 'cephpool.vms']));
    expect(ask(cluster('bc'), 'b').reasons.map(({ thing }) => thing)).toContain('database.cluster');
  });

  test('are so since the last good read at most, whatever an old warning says', () => {
    const outage = cluster('b', { currentOutages: [{ member: 'b', since: 1 }] });
    const startOf = (verdict: Verdict) => findingsOf(verdict).find(({ check }) => check === 'MemberOffline')?.sinceMs;
    expect(startOf(watchFrom(cluster('')).read(outage, 3))).toBe(30_000);
    expect(startOf(watch()(outage, 3))).toBe(1000);
  });
});
