import { expect, test } from 'vitest';
import { preparePreflight } from '../../../src/preflight/preflight.ts';
import type { FilesystemFacts } from '../../../src/sources/node/facts.ts';
import { allFindingsOf, findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import type { LatestResult } from '../../../src/verdict/records.ts';
import { disk, host } from '../../sources/node/hosts.ts';
import { renderAt, rowsOf, textOf } from '../../ui/render.ts';
import { start, watch } from '../../verdict/assessing.ts';
import { lxd } from '../../verdict/small-cluster.ts';

const withDisks = (...hostFilesystems: FilesystemFacts[]) => ({
  node: [{ target: 'c', facts: host({ hostFilesystems }) }],
});
const full = (mountpoint = '/') => disk({ mountpoint, availableBytes: 0 });
const causeOf = (verdict: Verdict, check: string) => {
  const finding = findingsOf(verdict).find((one) => one.check === check);
  return finding && (finding.cause?.thing ?? 'none');
};

test.each([
  ['a full root', [full()], 'disk.c./'],
  ['a root without inodes', [disk({ freeInodes: 0 })], 'disk.c./'],
  ['a read-only root', [disk({ isReadOnly: true })], 'disk.c./'],
  ['a full disk of the snap', [disk(), full('/var/snap/lxd')], 'disk.c./var/snap/lxd'],
  ['a root that still has space', [disk({ availableBytes: 2e9 })], 'none'],
  ['a full log', [disk(), full('/var/log')], 'none'],
  ['a full root beside the disk of the database', [full(), disk({ mountpoint: '/var' })], 'none'],
])('the cause of an offline member with %s', (_, disks, cause) => {
  const read = watch();
  read({ ...lxd(), ...withDisks(disk()) });
  expect(causeOf(read({ ...lxd({}, { c: 'offline' }), ...withDisks(...disks) }, 3), 'MemberOffline')).toBe(cause);
});

test('a full disk does not explain a server that has died, and stays a fault when the member is back', () => {
  const read = watch();
  expect(read({ ...lxd(), ...withDisks(full()) }).verified.map(({ text }) => text)).toContain(
    '0 of 1 system disk has space, without those of a, b',
  );
  const dead = read({ ...lxd({}, { c: 'offline' }), node: [{ target: 'c', facts: {}, up: false }] });
  expect(causeOf(dead, 'MemberOffline')).toBe('none');
  expect(causeOf(dead, 'TargetSilent')).toBe('server.c');
  expect(read({ ...lxd(), ...withDisks(full()) }, 3).sentence).toBe("Degraded: c's system disk (/) is 100 % full.");
});

test.each([
  ['has a full disk', withDisks(full()), /100 % full, and LXD on c does not answer\.$/, 'disk.c./'],
  ['answers', withDisks(disk()), /LXD on c does not answer/, 'none'],
  ['is silent too', { node: [{ target: 'c', facts: {}, up: false }] }, /: c does not answer/, 'none'],
])('the only LXD is silent, and its host %s', (_, node, sentence, cause) => {
  const read = watch();
  read({ ...lxd({ members: [{ name: 'c', url: '', status: 'online', roles: [] }] }), ...withDisks(disk()) });
  const verdict = read(
    { lxd: ['instances', 'cluster', 'c'].map((target) => ({ target, facts: {}, up: false })), ...node },
    5,
  );
  expect(verdict.sentence).toMatch(sentence);
  expect(causeOf(verdict, 'ClusterSilent')).toBe(cause);
  expect(verdict.incidents).toHaveLength(1);
});

test.each(['node', 'incus'])('from %s, a read-only disk is only a fault if it was writable', (source) => {
  const read = watch();
  const isFault = (isReadOnly: boolean) =>
    causeOf(read({ [source]: withDisks(disk({ isReadOnly })).node }), 'HostDiskReadOnly') !== undefined;
  expect([true, false, true, false].map(isFault)).toEqual([false, false, true, false]);
});

test.each([
  [100e9, 'disk.c./'],
  [200e9, 'none'],
])('the cause of a full pool of %d bytes, beside a full system disk', (sizeBytes, cause) => {
  const poolUse = [{ name: 'local', driver: 'dir', member: 'c', usedRatio: 1, sizeBytes }];
  const verdict = watch()({ lxd: [{ target: 'c', facts: { poolUse } }], ...withDisks(full()) });
  expect(causeOf(verdict, 'StoragePoolFull')).toBe(cause);
});

test('a storage pool has the state of its ZFS pool', () => {
  const pools = ['tank', 'other'].map((zpool) => ({ name: `on-${zpool}`, driver: 'zfs', shared: false, zpool }));
  const node = [{ target: 'c', facts: host({ zpools: [{ name: 'tank', state: 'degraded' }] }) }];
  const rows = rowsOf(renderAt('/storage', { ...lxd({ pools }), node }), 'Storage pools');
  expect(rows.map(([, state]) => state === 'degraded')).toEqual([true, false]);
});

test.each([
  ['a full database disk', [full()], ['a', 'b', 'c']],
  ['a read-only log', [disk(), disk({ mountpoint: '/var/log', isReadOnly: true })], ['c']],
  ['a disk that still has space', [disk({ availableBytes: 2e9 })], []],
])('the reboots that %s prevents, also after node_exporter has stopped', (_, disks, prevented) => {
  const evaluator = start();
  const read = watch(evaluator);
  read({ ...lxd(), ...withDisks(disk(), disk({ mountpoint: '/var/log' })) });
  for (const node of [withDisks(...disks).node, [{ target: 'c', facts: {}, up: false }]]) {
    const verdict = read({ ...lxd(), node }, 5);
    const ask = preparePreflight((evaluator.records.latest as LatestResult).input, {
      findings: allFindingsOf(verdict),
    });
    expect(
      ['a', 'b', 'c'].filter((member) => ask(member).reasons.some(({ check }) => check.startsWith('HostDisk'))),
    ).toEqual(prevented);
  }
});

test('a misspelled member is named, and is no further server', () => {
  const facts = host({
    hostCpu: { cpus: 2, busySeconds: 1, totalSeconds: 2 },
    hostMemory: { totalBytes: 2, usedBytes: 1, zfsCacheBytes: 0 },
  });
  const observed = { lxd: [...(lxd()['lxd'] ?? []), { target: 'c', facts: {} }], node: [{ target: 'c.lan', facts }] };
  expect(rowsOf(renderAt('/servers', observed), 'Servers').map(([name]) => name)).toEqual(['a', 'b', 'c']);
  expect(textOf(renderAt('/monitoring', observed))).toContain('correct member: c.lan in sources.node');
});
