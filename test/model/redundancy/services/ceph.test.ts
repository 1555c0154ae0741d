import { expect, test } from 'vitest';
import { ledgerOf } from './ledger.ts';

const ceph = (facts: object) => ({ ceph: [{ facts: { staleReasons: [], ...facts } }] });
const mon = (reachable?: boolean, inQuorum?: boolean, isDown = reachable === false) => {
  return { name: 'm', member: 'm', reachable, inQuorum, isDown };
};
const manager = (state: string) => ({ manager: '10.0.0.11:9283', state });

test.each([
  ['three', [mon(true, true), mon(true, true), mon(true, true)], 2, [3, 3, 2, 1]],
  [
    'one is unreachable, but in the quorum according to an old page',
    [mon(false, true), mon(true, true), mon(true, true)],
    2,
    [2, 3, 2, 0],
  ],
  ['one is unreachable only for rackwatch', Array(3).fill(mon(false, true, false)), 2, [3, 3, 2, 1]],
  ['one out of the quorum', [mon(true, true), mon(true, false), mon(true, true)], 2, [2, 3, 2, 0]],
  ['the quorum is lost', [mon(true), mon(false), mon(false)], 2, [1, 3, 2, -1]],
  [
    'one that is not configured, but known to the manager',
    [mon(undefined, true), mon(undefined, true)],
    2,
    [2, 2, 2, 0],
  ],
  [
    'one that is configured, but not listed by the cluster',
    [mon(true, true), mon(true, true), mon(true, true), mon(false)],
    2,
    [3, 3, 2, 1],
  ],
  ['the majority is unknown', [mon(true), mon(true), mon(true), mon(true), mon(true)], undefined, [5, 5, 3, 2]],
])('monitors: %s', (_name, mons, majority, line) => {
  const observed = ceph({ managers: [manager('active')], mons: { majority, mons } });
  expect(ledgerOf(observed)).toMatchObject({ ceph_mon: line });
});

test.each([
  ['all answer', ['active', 'standby', 'standby'], [3, 3, 1, 2]],
  ['one is missing', ['active', 'unavailable', 'standby'], [2, 3, 1, 1]],
  ['between two active managers', ['unavailable', 'standby', 'standby'], [2, 3, 1, 1]],
])('managers: %s', (_name, states, line) => {
  const observed = ceph({ managers: states.map(manager), mons: { majority: 1, mons: [mon(true)] } });
  expect(ledgerOf(observed)).toMatchObject({ ceph_mgr: line });
});

test('monitors without data do not count as failed', () => {
  const observed = ceph({ managers: [manager('active')], mons: { majority: 2, mons: [mon(), mon(true), mon(true)] } });
  expect(ledgerOf(observed)).not.toHaveProperty('ceph_mon');
});

test.each([
  [
    'none serves a page, and the monitors list both',
    {
      mgrs: [
        { name: 'a', member: 'a', active: true },
        { name: 'b', member: 'b', active: false },
      ],
    },
    [2, 2, 1, 1],
  ],
  ['the monitors list one', { mgrs: [{ name: 'a', member: 'a', active: true }] }, [1, 2, 1, 0]],
  ['none serves a page, without other data', {}, undefined],
  ['the list is outdated', { staleReasons: ['frozen'], mgrs: [{ name: 'a', member: 'a', active: true }] }, undefined],
])('managers that do not respond to rackwatch: %s', (_name, facts, line) => {
  const managers = [manager('unavailable'), manager('unavailable')];
  const observed = ceph({ managers, mons: { majority: 1, mons: [mon(true)] }, ...facts });
  expect(ledgerOf(observed)['ceph_mgr']).toEqual(line);
});

test('without responses of managers and monitors, neither has values', () => {
  const observed = ceph({ managers: [manager('unavailable')], mons: { majority: 1, mons: [mon(false)] } });
  expect(ledgerOf(observed)).toEqual({});
});

const mds = (filesystem?: string, rank?: number) => ({ name: 'x', member: 'x', filesystem, rank });

test.each([
  ['one serves, with two standbys', [mds('fs', 0), mds(), mds()], [3, 2, 1, 2]],
  ['one serves, and never had a standby', [mds('fs', 0)], [1, 1, 1, 0]],
  ['none serves, one is a candidate', [mds()], [1, 1, 1, 0]],
  ['there is no manager', [], [0, 1, 1, -1]],
  ['two ranks, and a standby that replays one of them', [mds('fs', 0), mds('fs', 1), mds('fs')], [3, 3, 2, 1]],
  ['the first rank of two is lost', [mds('fs', 1)], [1, 2, 2, -1]],
  ['standbys of another file system do not count', [mds('fs', 0), mds('other', 0)], [1, 1, 1, 0]],
])('MDS: %s', (_name, mdss, line) => {
  expect(ledgerOf(ceph({ filesystems: ['fs'], mdss }))).toEqual({ 'ceph_mds fs': line });
});

test('the last rank of two needs an MDS after its own has failed', () => {
  const observed = ceph({ filesystems: ['fs'], mdss: [mds('fs', 0)], rankCounts: new Map([['fs', 2]]) });
  expect(ledgerOf(observed)).toEqual({ 'ceph_mds fs': [1, 2, 2, -1] });
});

test('a standby is expected if Ceph reports that it is missing', () => {
  const health = { checks: [{ name: 'MDS_INSUFFICIENT_STANDBY', level: 'warn' }] };
  const observed = ceph({ filesystems: ['fs'], mdss: [mds('fs', 0)], health });
  expect(ledgerOf(observed)).toEqual({ 'ceph_mds fs': [1, 2, 1, 0] });
});

test('while the managers are silent, MDS and OSD hosts have no values', () => {
  const facts = {
    staleReasons: ['no_manager'],
    filesystems: ['fs'],
    mdss: [mds('fs', 0)],
    ...threeHosts,
    pools: [pool({})],
  };
  expect(ledgerOf(ceph(facts))).toEqual({});
});

const osd = (member: string, deviceClass: string, up: boolean | undefined = true, isIn = true) => {
  return { id: String(nextId++), member, deviceClass, up, in: isIn };
};
let nextId = 0;
const pool = (more: object) => ({
  name: 'p',
  redundancy: { kind: 'replicated', size: 3 },
  undersizedPgs: 0,
  failureDomain: 'host',
  ...more,
});
const hosts = (names: string, deviceClass = 'hdd') => [...names].map((name) => osd(name, deviceClass));
const under = (root: string) => (osd: object) => ({ ...osd, place: new Map([['root', root]]) });
const threeHosts = { osds: hosts('abc') };

test.each([
  ['three hosts, three copies', hosts('abc'), pool({}), [3, 3, 2, 1]],
  ['one down', [...hosts('ab'), osd('c', 'hdd', false)], pool({ undersizedPgs: 9 }), [2, 3, 2, 0]],
  ['one down and out', [...hosts('ab'), osd('c', 'hdd', false, false)], pool({ undersizedPgs: 9 }), [2, 3, 2, 0]],
  ['two down', [...hosts('a'), osd('b', 'hdd', false), osd('c', 'hdd', false)], pool({}), [1, 3, 2, -1]],
  [
    'one of the OSDs of a host down',
    [...hosts('aabbc'), osd('c', 'hdd', false)],
    pool({ undersizedPgs: 5 }),
    [3, 3, 3, 0],
  ],
  ['ten hosts tolerate one loss, not eight', hosts('abcdefghij'), pool({}), [10, 10, 9, 1]],
  ['one of ten down', [...hosts('abcdefghi'), osd('j', 'hdd', false)], pool({}), [9, 10, 9, 0]],
  [
    'one of ten removed, its data recovered elsewhere',
    [...hosts('abcdefghi'), osd('j', 'hdd', false, false)],
    pool({}),
    [9, 10, 8, 1],
  ],
  [
    'one of ten removed, its data still recovering',
    [...hosts('abcdefghi'), osd('j', 'hdd', false, false)],
    pool({ undersizedPgs: 1 }),
    [9, 10, 9, 0],
  ],
  ['a custom min_size', hosts('abc'), pool({ minSize: 1 }), [3, 3, 1, 2]],
  ['two copies', hosts('abc'), pool({ redundancy: { kind: 'replicated', size: 2 } }), [3, 3, 2, 1]],
  ['an erasure code', hosts('abcdef'), pool({ redundancy: { kind: 'erasure', data: 4, coding: 2 } }), [6, 6, 5, 1]],
  [
    'an erasure code with one coding chunk',
    hosts('abc'),
    pool({ redundancy: { kind: 'erasure', data: 2, coding: 1 } }),
    [3, 3, 2, 1],
  ],
  [
    'an erasure code with two chunks on each host',
    hosts('abc'),
    pool({
      redundancy: { kind: 'erasure', data: 3, coding: 3 },
      minSize: 4,
      failureDomain: 'host',
      copiesPerDomain: 2,
    }),
    [3, 3, 2, 1],
  ],
  [
    'the same with one spare chunk, which is less than a host',
    hosts('abc'),
    pool({ redundancy: { kind: 'erasure', data: 4, coding: 2 }, failureDomain: 'host', copiesPerDomain: 2 }),
    [3, 3, 3, 0],
  ],
  [
    'the same with one lost chunk, which still serves data',
    hosts('abc'),
    pool({
      redundancy: { kind: 'erasure', data: 4, coding: 2 },
      failureDomain: 'host',
      copiesPerDomain: 2,
      undersizedPgs: 4,
    }),
    [3, 3, 3, 0],
  ],
  ['copies on OSDs, one on each host', hosts('abc'), pool({ failureDomain: 'osd' }), [3, 3, 2, 1]],
  ['an unknown failure domain, one OSD on each host', hosts('abc'), pool({ failureDomain: undefined }), [3, 3, 2, 1]],
  [
    'an unknown failure domain, with unavailable data',
    hosts('aabbcc'),
    pool({ failureDomain: undefined, inactivePgs: 2 }),
    [2, 3, 3, -1],
  ],
  ['copies on OSDs, two on each host', hosts('aabbcc'), pool({ failureDomain: 'osd' }), [3, 3, 3, 0]],
  ['copies on OSDs of one host', hosts('aaa'), pool({ failureDomain: 'osd' }), [1, 1, 1, 0]],
  [
    'two hosts down, and all data served',
    [...hosts('a'), osd('b', 'hdd', false), osd('c', 'hdd', false)],
    pool({ inactivePgs: 0 }),
    [1, 3, 1, 0],
  ],
  [
    'all hosts work, but some data is unavailable',
    hosts('abc'),
    pool({ undersizedPgs: 5, inactivePgs: 2 }),
    [2, 3, 3, -1],
  ],
  ['sizes without a description', hosts('abc'), pool({ redundancy: undefined, size: 3, minSize: 2 }), [3, 3, 2, 1]],
  ['a working OSD on an unknown host', [...hosts('abc'), osd('', '')], pool({}), [3, 3, 2, 1]],
  ['an OSD that is out, without other data', [...hosts('abc'), osd('', '', false, false)], pool({}), [3, 3, 2, 1]],
  [
    'the state of one of another class is unknown',
    [...hosts('abc'), osd('', 'ssd', false)],
    pool({ deviceClass: 'hdd' }),
    [3, 3, 2, 1],
  ],
  ['the class of the pool', [...hosts('abc'), ...hosts('ab', 'ssd')], pool({ deviceClass: 'hdd' }), [3, 3, 2, 1]],
  [
    'the weakest class if that of the pool is unknown',
    [...hosts('abc'), osd('a', 'ssd'), osd('b', 'ssd', false)],
    pool({ redundancy: { kind: 'replicated', size: 2 } }),
    [1, 2, 1, 0],
  ],
  ['not a class with fewer hosts than copies', [...hosts('abc'), ...hosts('a', 'ssd')], pool({}), [3, 3, 2, 1]],
  ['the same while one is down', [...hosts('ab'), osd('c', 'hdd', false), osd('a', '')], pool({}), [2, 3, 2, 0]],
  [
    'one OSD per class and host, in an unknown domain',
    [...hosts('abc'), ...hosts('abc', 'ssd')],
    pool({ failureDomain: undefined }),
    [3, 3, 2, 1],
  ],
  ['copies on two classes', [...hosts('ab'), ...hosts('c', 'ssd')], pool({}), [3, 3, 2, 1]],
  [
    'a rule for all classes',
    [...hosts('abc'), ...hosts('def', 'ssd')],
    pool({ rule: 'r', failureDomain: 'host' }),
    [6, 6, 5, 1],
  ],
  [
    'a rule for some of the hosts',
    [...hosts('abc').map(under('small')), ...hosts('def').map(under('default'))],
    pool({ rule: 'r', roots: ['small'] }),
    [3, 3, 2, 1],
  ],
])('OSD hosts: %s', (_name, osds, pool, line) => {
  expect(ledgerOf(ceph({ osds, pools: [pool] }))).toEqual({ 'ceph_osd_host p': line });
});

test.each([
  ['the host of an OSD that is down is unknown', [...hosts('abc'), osd('', 'hdd', false)], pool({})],
  [
    'host and class of an OSD that is down are unknown',
    [...hosts('abc'), osd('', '', false)],
    pool({ deviceClass: 'hdd' }),
  ],
  ['the state of an OSD is unknown', [...hosts('ab'), { ...osd('c', 'hdd'), up: undefined }], pool({})],
  ['the size of the pool is unknown', hosts('abc'), pool({ redundancy: undefined, size: 3 })],
  ['no OSD has its class', hosts('abc'), pool({ deviceClass: 'nvme' })],
  ['there are no OSDs', [], pool({})],
  ['its rule has an unusual structure', hosts('abc'), pool({ rule: 'r', failureDomain: undefined })],
  ['a host can hold one copy or two', hosts('aabbcc'), pool({ failureDomain: undefined })],
  [
    'there are fewer hosts than copies, and the failure domain is unknown',
    hosts('aaabbb'),
    pool({ failureDomain: undefined }),
  ],
  [
    'an erasure code has more chunks than hosts',
    hosts('aabbccdd'),
    pool({ redundancy: { kind: 'erasure', data: 4, coding: 2 }, inactivePgs: 0, failureDomain: undefined }),
  ],
])('OSD hosts: no value if %s', (_name, osds, pool) => {
  expect(ledgerOf(ceph({ osds, pools: [pool] }))).toEqual({});
});
