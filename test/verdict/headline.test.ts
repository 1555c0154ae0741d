import { describe, expect, test } from 'vitest';
import { listLayers } from '../../src/model/watching/layers.ts';
import { findingsOf } from '../../src/verdict/incidents/verdict.ts';
import { targetsOf, verdictOf } from '../checks/judging.ts';
import { viewOf } from '../insights/targets.ts';
import { watch } from './assessing.ts';
import { ceph, instance, lxd, router } from './small-cluster.ts';

const stopped = (name: string, member: string, more: object = {}) =>
  instance(name, member, { state: 'stopped', autostart: true, ...more });
const evacuated = { a: 'evacuated' };

describe('the headline', () => {
  test('names the outage with the widest effect first, and hides no other', () => {
    const down = { established: false, families: { ipv4: false } };
    const { headline, sentence } = watch()({
      ...lxd({ instances: [stopped('mail', 'a')] }),
      frr: [router('r1', down)],
      ...ceph([5]),
    });
    expect(headline).toBe('r1 has no session with 192.0.2.1, and the cluster has no internet access (IPv4).');
    expect(sentence).toBe(`Broken: ${headline} Also: p/mail is down. 1 more fault.`);
  });

  test('names all outages of one cause', () => {
    const instances = [...'wxyz'].map((name) => instance(name, 'a', { state: 'error' }));
    const pools = [{ name: 'vms', inactivePgs: 3 }];
    const bmc = [{ target: 'a', facts: { member: 'a', powerOn: false } }];
    const { incidents, sentence } = verdictOf({
      ...lxd({ instances }, { a: 'offline' }),
      ...ceph([0, 1], [], { pools }),
      bmc,
    });
    expect(sentence).toBe(
      'Broken: a is powered off, and the pool vms does not serve all data. Also: 4 instances are down.',
    );
    expect(incidents.map(({ effects, key }) => [key, effects.length])).toEqual([['BmcPoweredOff server.a', 7]]);
  });

  test('a standing warning of Ceph without an effect is no fault', () => {
    const verdict = verdictOf(ceph([], ['BLUESTORE_SLOW_OP_ALERT', 'RECENT_CRASH']));
    expect([verdict.sentence, findingsOf(verdict).map(({ state }) => state)]).toEqual([
      'All is well.',
      ['info', 'info'],
    ]);
  });
});

describe('a maintenance', () => {
  const pinned = stopped('dns', 'a', { evacuate: 'stop' });

  test('covers the server, its instances that are set to stop, its OSDs and the flag noout', () => {
    const verdict = verdictOf({
      ...lxd({ instances: [pinned] }, evacuated),
      ...ceph([0, 1], ['OSD_DOWN', 'OSDMAP_FLAGS'], { health: { flags: ['noout'] } }),
    });
    expect(verdict).toMatchObject({ state: 'degraded', isMaintenance: true, incidents: [{ isMaintenance: true }] });
    expect(verdict.sentence).toBe('Maintenance: a is evacuated, and p/dns is stopped for the maintenance.');
  });

  test.each([
    [
      'a pool',
      ceph([0, 1], [], { pools: [{ name: 'vms', inactivePgs: 1 }] }),
      [],
      /the pool vms does not serve all data/,
    ],
    [
      'the last router',
      { frr: [{ target: 'dns', up: false, facts: {} }] },
      [pinned],
      /a is evacuated, and no router is left/,
    ],
    [
      'an instance that had to move',
      {},
      [stopped('www', 'a', { evacuate: 'migrate' })],
      /a is evacuated, and p\/www is down/,
    ],
    [
      'an instance that did not start after its move',
      {},
      [stopped('www', 'b', { evacuateOrigin: 'a' })],
      /p\/www is down/,
    ],
  ])('is broken if it costs %s', (_name, others, instances, text) => {
    const verdict = verdictOf({ ...lxd({ instances }, evacuated), ...others });
    expect([verdict.state, verdict.isMaintenance, verdict.headline]).toEqual([
      'broken',
      false,
      expect.stringMatching(text),
    ]);
  });

  test.each([
    ['another server', 5, 'c'],
    ['the evacuated server, whose other OSD is up', 0, 'a'],
  ])('does not explain an OSD of %s', (_name, id, member) => {
    const verdict = verdictOf({ ...lxd({}, evacuated), ...ceph([id], ['OSD_DOWN', 'PG_DEGRADED']) });
    expect(verdict.sentence).toBe(`Degraded: osd.${id} of ${member} is down. Also: a is evacuated.`);
    expect(verdict.incidents.map(({ effects }) => effects.length)).toEqual([2, 0]);
  });

  test('lasts while the OSDs return one by one, and recover', () => {
    const pass = watch();
    const states = [[0, 1], [1], []].map(
      (down) => pass({ ...lxd({}, evacuated), ...ceph(down, ['PG_DEGRADED']) }, 3).isMaintenance,
    );
    expect(states).toEqual([true, true, true]);
  });

  test('does not cover an instance that was down before', () => {
    const pass = watch();
    pass(lxd({ instances: [pinned] }), 5);
    expect(pass(lxd({ instances: [pinned] }, evacuated), 3).sentence).toBe('Broken: p/dns is down. 1 more fault.');
  });
});

describe('a layer without a source', () => {
  const observed = lxd({
    pools: [
      { name: 'remote', driver: 'ceph', shared: true },
      { name: 'drbd', driver: 'linstor', shared: true },
    ],
    networks: [{ project: 'default', name: 'UPLINK', kind: 'physical', hasBgpPeers: true, ipv4: {}, ipv6: {} }],
  });

  test('is named, and does not change the state', () => {
    const { sentence, state } = verdictOf(observed);
    expect([state, sentence]).toEqual([
      'ok',
      'No fault was found, but Ceph, BGP and Linstor are in use and not monitored.',
    ]);
    expect(verdictOf({ ...observed, ...ceph([5]) }).sentence).toBe(
      'Degraded: osd.5 of c is down. BGP and Linstor are in use and not monitored.',
    );
  });

  test('is not named once it is declared', () => {
    const layers = listLayers(viewOf(observed), { sources: ['lxd'], notMonitored: ['ceph', 'bgp', 'linstor'] });
    const { sentence, verified } = verdictOf(observed, { layers });
    expect([sentence, verified]).toMatchObject(['All is well.', [{ text: '3 of 3 servers are online' }]]);
  });
});

test('several collectors that time out take one clause', () => {
  const failed = ['images', 'buckets', 'certificates'];
  const targets = targetsOf(lxd()).map((target) => ({ ...target, failed, timedOut: failed }));
  expect(verdictOf(lxd(), { targets, nowMs: 60_000, previous: verdictOf(lxd()) }).headline).toBe(
    '3 collectors failed (images of LXD, buckets of LXD and certificates of LXD), which is not confirmed yet.',
  );
});
