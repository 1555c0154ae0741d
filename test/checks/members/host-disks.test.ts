import { expect, test } from 'vitest';
import { createMemory, rememberNames } from '../../../src/engine/memory.ts';
import { readHost } from '../../../src/protocols/node-exporter/host-reader.ts';
import { type FilesystemFacts, WRITABLE_DISK } from '../../../src/sources/node/facts.ts';
import { findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { disk, host } from '../../sources/node/hosts.ts';
import { renderAt, rowsOf } from '../../ui/render.ts';
import { watch } from '../../verdict/assessing.ts';
import { lxd } from '../../verdict/small-cluster.ts';

const withDisks = (hostFilesystems: readonly FilesystemFacts[], facts = {}, statuses = {}) => ({
  ...lxd(facts, statuses),
  node: [{ target: 'c', facts: host({ hostFilesystems, zpools: [] }) }],
});
const faultsOf = (verdict: Verdict) =>
  findingsOf(verdict).flatMap(({ check, thing }) => (check.startsWith('HostDisk') ? `${check} ${thing}` : []));

const subvolumes = (more: Partial<FilesystemFacts> = {}) =>
  ['/var/log', '/var', '/'].map((mountpoint) => disk({ mountpoint, device: '/dev/sda2', fstype: 'btrfs', ...more }));
const dataset = (mountpoint: string, usedBytes: number, availableBytes: number) =>
  disk({
    mountpoint,
    device: `rpool/ROOT${mountpoint}`,
    fstype: 'zfs',
    sizeBytes: usedBytes + availableBytes,
    availableBytes,
  });

test.each([
  ['full subvolumes', subvolumes({ availableBytes: 0 }), ['HostDiskNearlyFull disk.c./']],
  ['read-only subvolumes', subvolumes({ isReadOnly: true }), ['HostDiskReadOnly disk.c./']],
  ['datasets of a full pool', [dataset('/', 5e9, 1e6), dataset('/var', 1e9, 2e6)], ['HostDiskNearlyFull disk.c./']],
  [
    'two full disks',
    [disk({ availableBytes: 0 }), disk({ mountpoint: '/var', availableBytes: 0 })],
    ['HostDiskNearlyFull disk.c./', 'HostDiskNearlyFull disk.c./var'],
  ],
  ['a disk that was never writable', [disk({ mountpoint: '/var/snap', availableBytes: 1, isReadOnly: true })], []],
])('the findings about %s', (_, disks, expected) => {
  const read = watch();
  read(withDisks(subvolumes()));
  expect(faultsOf(read(withDisks(disks))).sort()).toEqual(expected);
});

test('the one finding of full subvolumes explains the database on any of them', () => {
  const read = watch();
  read(withDisks(subvolumes()));
  const findings = findingsOf(read(withDisks(subvolumes({ availableBytes: 0 }), {}, { c: 'offline' }), 3));
  expect(findings.find(({ check }) => check === 'MemberOffline')?.cause?.thing).toBe('disk.c./');
  expect(findings.find(({ check }) => check === 'HostDiskNearlyFull')?.blocksDatabase).toBe(true);
});

test.each([
  ['an image', [], []],
  ['a disk that was writable', ['/'], ['/']],
])('a read-only root without space that is %s', (_, writable, listed) => {
  const family = (name: string, value: number) =>
    `# TYPE node_filesystem_${name} gauge\nnode_filesystem_${name}{device="composefs",fstype="overlay",mountpoint="/"} ${value}\n`;
  const page = Buffer.from(family('avail_bytes', 0) + family('readonly', 1) + family('size_bytes', 7e6));
  const memory = createMemory();
  rememberNames(memory, WRITABLE_DISK, writable);
  const { hostFilesystems } = readHost(page, { memory, clock: { now: () => 0 }, reportUnread() {} });
  expect(hostFilesystems?.map(({ mountpoint }) => mountpoint)).toEqual(listed);
});

test('a dataset shows no share, and proves no space in its pool', () => {
  const observed = withDisks([dataset('/', 5e9, 5e9)]);
  expect(
    watch()(observed)
      .verified.map(({ text }) => text)
      .join(),
  ).not.toContain('system disk');
  expect(rowsOf(renderAt('/servers/c', observed), 'File systems')).toEqual([['/ c', '4.7 GiB', '4.7 GiB']]);
});

test.each([
  [{ name: 'local', driver: 'zfs', zpool: 'tank' }, true],
  [{ name: 'rpool', driver: 'dir' }, true],
  [{ name: 'local', driver: 'zfs', zpool: 'rpool', isDataset: true }, true],
  [{ name: 'local', driver: 'zfs', zpool: 'rpool' }, false],
  [{ name: 'rpool', driver: 'zfs' }, false],
])('with the storage pool %j, the space of rpool is not verified: %s', (pool, isListed) => {
  const { notVerified } = watch()(withDisks([dataset('/', 5e9, 5e9)], { pools: [pool] }));
  expect(notVerified.some(({ subject }) => subject === 'the space of the ZFS pool rpool')).toBe(isListed);
});

test.each([
  ['much room', { usedRatio: 0.09 }, 64e9, undefined],
  ['little more than a large reserve', { usedRatio: 0.24 }, 64e9, 'degraded: 88 % full'],
  ['only a large reserve', { usedRatio: 0.37 }, 64e9, 'broken: 100 % full'],
  ['no reserve', { usedRatio: 0.95 }, 0, 'degraded: 95 % full'],
  ['an unknown reserve', { usedRatio: 0.95 }, undefined, 'broken: full (95 %; the rest is usually reserved for root)'],
  [
    'few inodes',
    { usedRatio: 0.99, spaceRatio: 0.09 },
    64e9,
    'broken: out of inodes (99 % used, and 73 % of its space)',
  ],
  ['another disk', { usedRatio: 0.37, sizeBytes: 99e9 }, 64e9, undefined],
  ['no file system', { usedRatio: 0.37, driver: 'lvm' }, 64e9, undefined],
])('a pool counts the reserve of root as its file system does, with %s', (_, use, reservedBytes, expected) => {
  const poolUse = [{ name: 'local', driver: 'dir', member: 'c', sizeBytes: 100e9, ...use }];
  const verdict = watch()(withDisks([disk({ mountpoint: '/srv', reservedBytes })], { poolUse }));
  const found = findingsOf(verdict).find(({ cause }) => !cause);
  expect(found && `${found.state}: ${found.text.replace('the storage pool local of c is ', '')}`).toBe(expected);
});
