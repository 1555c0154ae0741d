import { describe, expect, test } from 'vitest';
import type { TargetView } from '../../../src/engine/target.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';

interface Answer {
  readonly facts: object;
  readonly up?: boolean;
  readonly ageSeconds?: number;
  readonly durationSeconds?: number;
}

/** Returns a function that makes the next update, 15 s later, and returns the states of the check's findings. */
function watch(source: string, check: string) {
  const evaluator = start();
  let nowMs = 0;
  return (...answers: readonly Answer[]) => {
    const views = answers.map(({ ageSeconds = 0, durationSeconds, facts, up = true }, index) => {
      const [view] = viewsOf({ [source]: [{ target: index === 0 ? source : `other${index}`, facts, up }] });
      return { ...view, ageSeconds, snapshot: { facts, durationSeconds } } as TargetView;
    });
    nowMs += 15_000;
    return findingsOf(evaluator.update(views, nowMs).verdict).flatMap((one) => (one.check === check ? one.state : []));
  };
}

const router = (state: string) => ({
  facts: {
    vrrp: [{ vrid: 1, afi: 'ipv4', interface: 'eth0', addresses: ['192.0.2.1'], state, master: state === 'Master' }],
  },
});
const [master, backup] = [router('Master'), router('Backup')];

const vswitch = (member: string, systemId: string) => ({
  facts: { vswitch: { member, systemId, failedInterfaces: [], uplinks: [] } },
});

const balancer = (name: string, isUp: boolean) => ({
  facts: {
    service: { name, project: '', member: '' },
    servers: [{ backend: 'web', name: 'www', address: '192.0.2.8', port: 80, isUp }],
  },
});

describe.each([
  ['VrrpMasterCount', 'frr', master, backup, master, 'broken', []],
  ['OvnSystemIdShared', 'ovn', vswitch('a', 'x'), vswitch('b', 'y'), vswitch('b', 'x'), 'broken', []],
  // The backend itself is down once no load balancer reaches it.
  [
    'HaproxyNoServers',
    'haproxy',
    balancer('a', true),
    balancer('b', true),
    balancer('b', false),
    'degraded',
    ['broken'],
  ],
])('%s', (check, source, first, agreeing, conflicting, state, afterTimeout) => {
  test('ignores the last answer of a target that has gone silent', () => {
    const update = watch(source, check);
    expect(update(first, agreeing)).toEqual([]);
    for (const ageSeconds of [15, 30, 45]) expect(update({ ...first, ageSeconds }, conflicting)).toEqual(['info']);
    expect(update({ ...first, ageSeconds: 60, up: false }, conflicting)).toEqual(afterTimeout);
  });

  test('counts after both have answered again', () => {
    const update = watch(source, check);
    update(first, agreeing);
    expect(update(first, conflicting)).toEqual(['info']);
    expect(update({ ...first, durationSeconds: 20 }, conflicting), 'a read that started earlier').toEqual(['info']);
    expect(update(first, conflicting)).toEqual([state]);
  });

  test('counts at once in the first read', () => {
    expect(watch(source, check)(first, conflicting)).toEqual([state]);
  });
});

test.each([true, false])('a silent third master (still up: %s) does not hide a split brain', (up) => {
  const update = watch('frr', 'VrrpMasterCount');
  update(master, backup, backup);
  update({ ...master, up, ageSeconds: 15 }, master, master);
  expect(update({ ...master, up, ageSeconds: 30 }, master, master)).toEqual(['broken']);
});

test('a virtual router without a master is broken at once', () => {
  const update = watch('frr', 'VrrpMasterCount');
  update(master, backup);
  expect(update(router('Initialize'), router('Initialize'))).toEqual(['broken']);
});

const leaders = ['a', 'b'].map((server) => ({ server, up: true, leader: true, connected: true, model: 'clustered' }));

test.each([
  ['OvnDatabaseSplit', 'ovn', { databases: [{ db: 'northbound', servers: leaders }] }, 'broken'],
  ['CephManagersConflict', 'ceph', { conflicts: ['several_active'], isFresh: true }, 'degraded'],
])('%s, whose sides come from one target, needs a second read', (check, source, facts, state) => {
  const update = watch(source, check);
  update({ facts: {} });
  expect(update({ facts })).toEqual(['info']);
  expect(update({ facts, ageSeconds: 15 })).toEqual(['info']);
  expect(update({ facts })).toEqual([state]);
});

test('a silent router explains the sessions that its peers have lost', () => {
  const peers = [
    { name: '192.0.2.11', hostname: 'r1', vrf: 'default', families: {}, otherFamilies: {}, established: false },
  ];
  const views = viewsOf({
    frr: [
      { target: 'r1', up: false, facts: {} },
      { target: 'r2', facts: { peers } },
    ],
  });
  expect(start().update(views, 0).verdict.incidents).toMatchObject([
    { state: 'degraded', cause: { check: 'FrrRouterSilent' } },
  ]);
});
