import { describe, expect, test } from 'vitest';
import { MINUTE_MS } from '../../src/engine/units.ts';
import { findingsOf } from '../../src/verdict/incidents/verdict.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { disk, host } from '../sources/node/hosts.ts';
import { temporaryFile } from '../support/temporary.ts';
import { start, watch } from './assessing.ts';
import { ceph, instance, lxd, router } from './small-cluster.ts';

const WELL = 'All is well.';

describe('the address of an instance', () => {
  const web = (addresses: readonly string[], more: object = {}) =>
    lxd({
      instances: [
        instance('web', 'a', {
          reportsAddresses: true,
          nics: [{ device: 'eth0', addresses, externalRoutes: [] }],
          ...more,
        }),
      ],
    });
  const LOST = 'Broken: p/web has lost its IPv4 address on eth0.';

  test('may have been absent from the start', () => {
    expect(watch()(web([]), 20).sentence).toBe(WELL);
  });

  test('is a fault once it has stayed away, also after days', () => {
    const pass = watch();
    pass(web(['10.0.0.1', '2001:db8::1']));
    pass(web([], { state: 'stopped', lastPowerRunning: false }));
    const lost = LOST.replace('Broken', 'Degraded');
    expect([5, 3].map((minutes) => pass(web(['2001:db8::1']), minutes).sentence)).toEqual([WELL, lost]);
    expect(pass(web(['2001:db8::1']), 2 * 24 * 4, 15 * MINUTE_MS).sentence).toBe(lost);
    expect(pass(web(['10.0.0.2', '2001:db8::1'])).sentence).toBe(WELL);
  });

  test('is still expected after a restart of rackwatch', async () => {
    const file = temporaryFile('state');
    const first = start(file);
    watch(first)(web(['10.0.0.1']));
    await first.close();
    expect(watch(start(file))(web([]), 8).sentence).toBe(LOST);
  });

  test.each([
    ['the instance was created again', { uuid: 'new' }],
    ['its agent has stopped', { reportsAddresses: undefined }],
    ['the interface was removed', { nics: [] }],
  ])('is not expected if %s', (_name, change) => {
    const pass = watch();
    pass(web(['10.0.0.1']));
    expect(findingsOf(pass(web([], change), 10))).toEqual([]);
  });
});

describe('routes', () => {
  const only = (direction: string) => ({ withRoutes: { received: [], advertised: [], [direction]: ['ipv4'] } });
  const installed = (count: number) => ({ installedRoutes: [{ vrf: 'default', afi: 'ipv4', count }] });
  const advertisedTo = (...peers: string[]) => ({ advertisedTo: new Map([['203.0.113.0/24', peers]]) });
  const healthy = (name: string) => router(name, {}, { ...installed(3), ...advertisedTo('192.0.2.1') });

  test('are gone with the last provider', () => {
    const pass = watch();
    const complete = { bgpInstances: [{ vrf: 'default', families: [] }] };
    pass({ frr: [router('r1', {}, complete), router('r2', {}, complete)] });
    const shutDown = (name: string) =>
      router(name, { adminDown: true, established: false, families: { ipv4: false } }, complete);
    expect(pass({ frr: [shutDown('r1'), router('r2', {}, complete)] }).sentence).toBe(WELL);
    expect(pass({ frr: [shutDown('r1'), shutDown('r2')] }).sentence).toBe(
      'Broken: the cluster has no internet access.',
    );
  });

  test.each([
    [[router('r1', only('received')), healthy('r2')], 'Degraded: r1 no longer advertises IPv4 routes to 192.0.2.1.'],
    [
      [router('r1', only('received')), router('r2', only('received'))],
      'Broken: no router advertises IPv4 routes to a provider, so the internet does not reach the cluster.',
    ],
    [
      [router('r1', only('advertised')), router('r2', only('advertised'))],
      'Broken: no provider sends IPv4 routes, so the cluster does not reach the internet.',
    ],
    [
      [router('r1', {}, installed(0)), healthy('r2')],
      'Broken: r1 receives IPv4 routes, but has installed none of them in its kernel.',
    ],
    [
      [router('r1', {}, advertisedTo('10.0.0.2')), router('r2', {}, advertisedTo())],
      'Broken: 203.0.113.0/24 is no longer advertised to any provider.',
    ],
  ])('that were there and are gone: %#', (frr, sentence) => {
    const pass = watch();
    pass({ frr: [healthy('r1'), healthy('r2')] });
    expect([pass({ frr }).sentence, pass({ frr }, 2).sentence]).toEqual([WELL, sentence]);
    expect(watch()({ frr }, 10).sentence).toBe(WELL);
  });
});

describe('Ceph that completes no writes', () => {
  const slow = { health: { slowOps: new Map([['osd.1', 4]]) } };
  const blocked = (daemons: string) => ({
    name: 'SLOW_OPS',
    summary: `9 slow ops, oldest one blocked for 253 sec, ${daemons} slow ops`,
  });
  const blockedManager = { staleReasons: ['frozen'] };
  const stateAfter = (...steps: readonly ObservedCluster[]) => {
    const pass = watch();
    return steps.map((step) => pass(step)).at(-1)?.headline;
  };
  const times = (count: number, create: (minute: number) => ObservedCluster) =>
    Array.from({ length: count }, (_, minute) => create(minute));

  test.each([
    ['laggy placement groups', times(3, () => ceph([], [], { health: { laggyPgs: 20 } }))],
    ['a write counter that stands still', times(5, () => ceph([], ['SLOW_OPS'], { ...slow, completedWrites: 7 }))],
    ['an operation that has been blocked for minutes', [ceph([], [blocked('osd.1 has')])]],
    [
      'a manager that waits for the pools',
      times(3, () => ceph([], [], { ...blockedManager, managerReadsPools: true })),
    ],
    [
      'a manager that hangs after slow operations',
      [ceph([], ['SLOW_OPS']), ...times(3, () => ceph([], [], blockedManager))],
    ],
  ])('is broken with %s', (_name, steps) => {
    expect(stateAfter(...steps)).toBe('Ceph does not complete writes.');
  });

  test.each([
    ['a minute of laggy placement groups', times(2, () => ceph([], [], { health: { laggyPgs: 20 } }))],
    [
      'slow writes that are completed',
      times(9, (minute) => ceph([], ['SLOW_OPS'], { ...slow, completedWrites: minute })),
    ],
    ['idle clients', times(9, () => ceph([], [], { completedWrites: 7 }))],
    ['an operation that a monitor keeps', times(9, () => ceph([], [blocked('mon.a has')]))],
    ['the last operations of a dead OSD', times(9, () => ceph([1], [blocked('osd.1 has')], slow))],
    ['a manager that hangs alone', [ceph(), ...times(9, () => ceph([], [], blockedManager))]],
  ])('is not reported for %s', (_name, steps) => {
    expect(stateAfter(...steps)).not.toContain('complete writes');
  });
});

test('a flag that the managers do not name is a pause if clients stop writing', () => {
  const unreported = [{ subject: 'monitors_word', what: '', metrics: [], remedy: '' }];
  const flagged = (completedWrites: number) => ceph([], ['OSDMAP_FLAGS'], { completedWrites, unreported });
  const pass = watch();
  const sentences = [pass(flagged(1), 5), pass(flagged(2)), pass(flagged(2), 30)].map(({ sentence }) => sentence);
  expect(sentences).toEqual([
    ...Array(2).fill('Degraded: Ceph reports OSDMAP_FLAGS.'),
    'Broken: Ceph seems to be paused.',
  ]);
});

describe('elections', () => {
  const ovn = (leader: number, term?: number): ObservedCluster => {
    const servers = [0, 1, 2].map((index) => ({
      server: `s${index}`,
      up: true,
      connected: true,
      model: 'clustered',
      leader: index === leader % 3,
    }));
    const raftServers = term === undefined ? [] : [{ db: 'northbound', server: 's0', status: 'member', term }];
    return { ovn: [{ facts: { databases: [{ db: 'northbound', servers }], raftServers } }] };
  };
  const members = (leader: number) =>
    [0, 1, 2].map((index) => ({
      name: `m${index}`,
      url: '',
      status: 'online',
      roles: [index === leader % 3 ? 'database-leader' : 'database'],
    }));

  test.each([
    ["OVN's northbound database", (count: number) => ovn(0, 5 * count)],
    ["OVN's northbound database", (count: number) => ovn(count)],
    ["Ceph's quorum", (count: number) => ceph([], [], { electionEpoch: 2 * count })],
    ['the cluster database', (count: number) => lxd({ members: members(count) })],
  ])('in %s are a fault while they are constant', (name, elected) => {
    const pass = watch();
    const sentences = [0, 1, 2, 3, 4, 5].map((count) => pass(elected(count)).sentence);
    expect(sentences.slice(4)).toEqual([
      WELL,
      `Degraded: ${name} has elected a leader at least 5 times in 10 minutes.`,
    ]);
    expect(pass(elected(5), 10).sentence).toBe(WELL);
  });
});

test('an instance that stays at its memory limit is a fault', () => {
  const pass = watch();
  const full = lxd({ memoryWithoutCache: [{ project: 'p', name: 'db', bytes: 995, totalBytes: 1000 }] });
  expect([pass(full, 2).sentence, pass(full, 2).sentence]).toEqual([
    WELL,
    'Degraded: p/db is at its memory limit (100 % without caches).',
  ]);
});

test.each([
  [995, 20, 'Broken: p/db stalls at its memory limit, and keeps rereading its files.'],
  [995, 10, 'Degraded: p/db is at its memory limit (100 % without caches).'],
  [500, 20, WELL],
])('an instance that uses %i of 1000 bytes, and reads %i a second', (bytes, readBytesPerSecond, sentence) => {
  const memoryWithoutCache = [{ project: 'p', name: 'db', bytes, totalBytes: 1000, readBytesPerSecond }];
  expect(watch()(lxd({ memoryWithoutCache }), 4).sentence).toBe(sentence);
});

test.each([
  ['degraded', 'Degraded: the ZFS pool local of a is degraded.'],
  ['unavail', 'Broken: the ZFS pool local of a is unavailable.'],
  ['online', WELL],
])('a ZFS pool of a host is %s', (state, sentence) => {
  const facts = host({
    hostFilesystems: [disk({ mountpoint: '/usr', availableBytes: 0 })],
    zpools: [{ name: 'local', state }],
  });
  expect(watch()({ node: [{ target: 'a', facts }] }).sentence).toBe(sentence);
});

describe('a timeout is unknown until it repeats', () => {
  const server = {
    project: 'p',
    name: 'ns',
    member: '',
    role: 'resolver',
    group: 'resolvers',
    hasAnswered: false,
    hasTimedOut: true,
  };
  const servers = [
    { server: 's0', up: true, connected: true },
    ...['s1', 's2'].map((name) => ({ server: name, up: false, hasTimedOut: true })),
  ];

  test.each([
    ['a DNS server', { dns: [{ facts: { server } }] }, ['unknown', 'broken', 'broken']],
    [
      'servers of OVN',
      { ovn: [{ facts: { databases: [{ db: 'northbound', servers }] } }] },
      ['unknown', 'degraded', 'degraded'],
    ],
    [
      'a control channel',
      { unbound: [{ facts: { service: server, answers: false, hasTimedOut: true } }] },
      ['unknown', 'degraded', 'degraded'],
    ],
  ])('%s', (_name, observed, states) => {
    const pass = watch();
    expect(states.map(() => pass(observed).state)).toEqual(states);
  });
});
