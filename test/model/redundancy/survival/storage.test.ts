import { expect, test } from 'vitest';
import { memberLosses, osdLosses } from './losses.ts';

const keys = { usable_ratio: 0.8 };
const ceph = (facts: object) => ({ ceph: [{ facts: { staleReasons: [], ...facts } }] });
const pool = (size: number, more: object = {}) => ({
  name: 'p',
  redundancy: { kind: 'replicated', size },
  undersizedPgs: 0,
  failureDomain: 'host',
  ...more,
});

interface Osd {
  readonly sizeBytes?: number | undefined;
  readonly usedBytes?: number | undefined;
  readonly lastUsedBytes?: number;
  readonly up?: boolean;
  readonly in?: boolean;
}

/** OSDs of 100 bytes with 40 used. Their ids are their positions in the list. */
const osds = (...list: readonly (readonly [member: string, more?: Osd])[]) =>
  list.map(([member, more], id) => ({
    id: String(id),
    member,
    deviceClass: 'hdd',
    up: true,
    in: true,
    sizeBytes: 100,
    usedBytes: 40,
    ...more,
  }));
const hosts = (names: string, more: Osd = {}) => osds(...[...names].map((name) => [name, more] as const));

/** Racks with two hosts each: a and b in r1, c and d in r2 … */
const racked = (names: string, more: Osd = {}) =>
  hosts(names, more).map((osd) => ({
    ...osd,
    place: new Map([['rack', `r${Math.floor((osd.member.charCodeAt(0) - 97) / 2) + 1}`]]),
  }));
const byRack = { failureDomain: 'rack' };

const losses = (resource: string, facts: object) =>
  Object.fromEntries(
    Object.entries(memberLosses(ceph(facts), { keys })).flatMap(([name, line]) =>
      name.includes(` ${resource} `) ? [[name.replace(` ${resource}`, ''), line]] : [],
    ),
  );

test.each([
  ['three hosts tolerate the loss of any', hosts('abc'), pool(3), { 'a p': [1], 'b p': [1], 'c p': [1] }],
  [
    'with one down, they tolerate no other loss',
    [...hosts('ab'), ...hosts('c', { up: false })],
    pool(3),
    { 'a p': [0], 'b p': [0], 'c p': [1] },
  ],
  [
    'with one OSD of a host down, they only tolerate the loss of that host',
    [...hosts('aabbc'), ...hosts('c', { up: false })],
    pool(3, { undersizedPgs: 5, inactivePgs: 0 }),
    { 'a p': [0], 'b p': [0], 'c p': [1] },
  ],
  ['two copies need both of two hosts', hosts('ab'), pool(2, { minSize: 2 }), { 'a p': [0], 'b p': [0] }],
  [
    'if copies are distributed over OSDs, a host can hold a copy per OSD',
    hosts('aabc'),
    pool(3, { failureDomain: 'osd' }),
    { 'a p': [0], 'b p': [1], 'c p': [1] },
  ],
  [
    'without a known failure domain, only results that are the same for hosts and OSDs',
    hosts('aabc'),
    pool(3, { failureDomain: undefined }),
    { 'b p': [1], 'c p': [1] },
  ],
  [
    'a host in a rack holds at most one copy',
    racked('abcd'),
    pool(2, { ...byRack, minSize: 1 }),
    { 'a p': [1], 'b p': [1], 'c p': [1], 'd p': [1] },
  ],
  [
    'with one rack down, all hosts of the other are needed',
    [...racked('ab'), ...racked('cd').map((osd) => ({ ...osd, id: `1${osd.id}`, up: false }))],
    pool(2, { ...byRack, minSize: 1 }),
    { 'a p': [0], 'b p': [0], 'c p': [1], 'd p': [1] },
  ],
])('availability: %s', (_name, list, pool, expected) => {
  expect(losses('storage_availability', { osds: list, pools: [pool] })).toEqual(expected);
});

test.each([
  [
    'three hosts cannot recover a third copy',
    hosts('abc'),
    pool(3),
    { 'a hdd': [0, -40, -0.25], 'b hdd': [0, -40, -0.25], 'c hdd': [0, -40, -0.25] },
  ],
  [
    'three hosts can recover the second of two copies',
    hosts('abc'),
    pool(2),
    { 'a hdd': [1, 40, 0.25], 'b hdd': [1, 40, 0.25], 'c hdd': [1, 40, 0.25] },
  ],
  [
    'four hosts can recover the third copy',
    hosts('abcd'),
    pool(3),
    { 'a hdd': [1, 80, 80 / 240], 'b hdd': [1, 80, 80 / 240], 'c hdd': [1, 80, 80 / 240], 'd hdd': [1, 80, 80 / 240] },
  ],
  [
    'an OSD that is out does not matter, on any host',
    [...hosts('abc'), ...osds(['', { up: false, in: false }])],
    pool(2),
    { 'a hdd': [1, 40, 0.25], 'b hdd': [1, 40, 0.25], 'c hdd': [1, 40, 0.25] },
  ],
  [
    'two racks recover the data of a host in its own rack',
    racked('abcd', { usedBytes: 30 }),
    pool(2, byRack),
    // The rack with one remaining host can hold 80, so both together 160.
    { 'a hdd': [1, 40, 40 / 240], 'b hdd': [1, 40, 40 / 240], 'c hdd': [1, 40, 40 / 240], 'd hdd': [1, 40, 40 / 240] },
  ],
  [
    'a rack with one host is lost with it',
    racked('abc'),
    pool(2, byRack),
    { 'a hdd': [1, 40, 0.25], 'b hdd': [1, 40, 0.25], 'c hdd': [0, -40, -0.25] },
  ],
  [
    'full OSDs have no space',
    hosts('abc', { usedBytes: 70 }),
    pool(2),
    { 'a hdd': [0, -50, -0.3125], 'b hdd': [0, -50, -0.3125], 'c hdd': [0, -50, -0.3125] },
  ],
  [
    'copies that are not distributed over hosts can share one',
    hosts('ab', { usedBytes: 30 }),
    pool(3, { failureDomain: 'osd' }),
    { 'a hdd': [1, 20, 0.25], 'b hdd': [1, 20, 0.25] },
  ],
  [
    'data of OSDs that were already down must be recovered as well',
    [...hosts('abc'), ...hosts('d', { up: false, usedBytes: undefined, lastUsedBytes: 40 })],
    pool(2),
    { 'a hdd': [1, 0, 0], 'b hdd': [1, 0, 0], 'c hdd': [1, 0, 0] },
  ],
  [
    'data of OSDs that are out has been recovered',
    [...hosts('abc'), ...hosts('d', { up: false, in: false })],
    pool(2),
    { 'a hdd': [1, 40, 0.25], 'b hdd': [1, 40, 0.25], 'c hdd': [1, 40, 0.25] },
  ],
  [
    'one large host cannot hold both copies',
    osds(['a'], ['b'], ['c', { sizeBytes: 1000 }]),
    pool(2),
    { 'a hdd': [1, 40, 40 / 880], 'b hdd': [1, 40, 40 / 880], 'c hdd': [1, 40, 0.25] },
  ],
  [
    'a pool with two copies cannot be on a device class with one host',
    [...hosts('abc'), ...hosts('a').map((osd) => ({ ...osd, id: '9', deviceClass: 'nvme' }))],
    pool(2),
    { 'a hdd': [1, 40, 0.25], 'b hdd': [1, 40, 0.25], 'c hdd': [1, 40, 0.25] },
  ],
  [
    'two copies fit on OSDs with any failure domain',
    hosts('aabbcc'),
    pool(2, { failureDomain: undefined }),
    { 'a hdd': [1, 80, 0.25], 'b hdd': [1, 80, 0.25], 'c hdd': [1, 80, 0.25] },
  ],
  [
    'three copies only fit on two hosts if a host can hold several',
    hosts('abc'),
    pool(3, { failureDomain: undefined }),
    {},
  ],
  ['unused hosts', hosts('ab', { usedBytes: 0 }), pool(2), { 'a hdd': [0, 0, 0], 'b hdd': [0, 0, 0] }],
])('recovery: %s', (_name, list, pool, expected) => {
  const found = losses('storage_recovery', { osds: list, pools: [pool] });
  expect(Object.keys(found)).toEqual(Object.keys(expected));
  for (const [name, line] of Object.entries(expected)) {
    for (const [i, value] of line.entries()) expect(found[name]?.[i]).toBeCloseTo(value, 9);
  }
});

const twoEach = osds(['a'], ['a'], ['b'], ['b'], ['c'], ['c']);

test.each([
  ['another OSD of the host can hold all data', twoEach, pool(3), '0 a hdd', [1, 0]],
  [
    'the other OSD of the host has no space',
    osds(['a', { usedBytes: 41 }], ['a'], ['b'], ['c']),
    pool(3),
    '0 a hdd',
    [0, -1],
  ],
  ['it is the only OSD of its host', hosts('abc'), pool(3), '0 a hdd', undefined],
  [
    'it is the only OSD of its host, and the others are full',
    hosts('abcd', { usedBytes: 75 }),
    pool(3),
    '0 a hdd',
    [0, -60],
  ],
  ['with more hosts than copies, all hosts can hold data', hosts('abcd'), pool(3), '0 a hdd', [1, 80]],
  [
    'the other OSD of the host has no space, but other hosts do',
    osds(['a', { usedBytes: 41 }], ['a'], ['b'], ['c']),
    pool(3, { failureDomain: undefined }),
    '0 a hdd',
    undefined,
  ],
  ['an OSD that is down holds no data', osds(['a'], ['a', { up: false }], ['b'], ['c']), pool(3), '0 a hdd', [0, -40]],
  [
    'a nearly full OSD receives no data',
    osds(['a'], ['a', { usedBytes: 90 }], ['b'], ['c']),
    pool(3),
    '0 a hdd',
    [0, -40],
  ],
])('an OSD fails: %s', (_name, list, pool, name, line) => {
  expect(osdLosses(ceph({ osds: list, pools: [pool] }), { keys })[name]).toEqual(line);
});

test('an OSD that is down or out cannot be lost again', () => {
  const list = osds(['a'], ['a', { up: false }], ['b', { in: false }]);
  expect(Object.keys(osdLosses(ceph({ osds: list, pools: [pool(1)] })))).toEqual(['0 a hdd']);
});

test.each([
  ['the size of an OSD is unknown', { osds: hosts('abc', { sizeBytes: undefined }), pools: [pool(2)] }],
  ['the host of an OSD is unknown', { osds: osds(['a'], ['']), pools: [pool(2)] }],
  ['no pool uses the device class', { osds: hosts('abc'), pools: [pool(2, { deviceClass: 'ssd' })] }],
  ['the sizes of all pools are unknown', { osds: hosts('abc'), pools: [pool(2, { redundancy: undefined })] }],
  ['the managers are silent', { osds: hosts('abc'), pools: [pool(2)], staleReasons: ['no_manager'] }],
  ['there are no OSDs', { pools: [pool(2)] }],
])('no values about recovery if %s', (_name, facts) => {
  expect(losses('storage_recovery', facts)).toEqual({});
  expect(osdLosses(ceph(facts))).toEqual({});
});
