import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { factsView } from '../../../src/engine/insight.ts';
import { listCopies, listRebootNeeds } from '../../../src/model/instances/upkeep.ts';
import { listVolumes } from '../../../src/model/storage/volumes.ts';
import { collectOnce } from '../../sources/lxd/collect.ts';
import { type Answers, cluster, instance } from '../../sources/lxd/fake-cluster.ts';

const INSTANCES = '/1.0/instances?recursion=2&all-projects=true';
const METRICS = '/1.0/metrics?target=m1';

async function read(answers: Answers) {
  const result = await collectOnce({ ...cluster, ...answers }, '    timeout: 5m\n');
  return { ...result, facts: factsView(result.views) };
}

test('lists the last copies of the instances that can be read', async () => {
  const { facts } = await read({});
  expect(listCopies(facts, 0)).toEqual([
    { id: 'web/plain', isRunning: true, isOverdue: false },
    {
      id: 'web/stopped',
      isRunning: false,
      isOverdue: false,
      lastSnapshotMs: Date.UTC(2026, 2, 1),
      lastBackupMs: Date.UTC(2026, 2, 2),
    },
    { id: 'lab/vm', isRunning: true, isOverdue: false },
  ]);
});

test('a list without states does not mean that there are no snapshots', async () => {
  const { facts, page } = await read({
    [INSTANCES]: 500,
    '/1.0/instances?recursion=1&all-projects=true': [instance('a')],
  });
  expect(page).toContain('lxd_instance_info{');
  expect(listCopies(facts, 0)).toEqual([]);
});

test('snapshots are overdue after two intervals of a schedule that applies', async () => {
  const snapshots = [{ created_at: '2026-03-01T00:00:00Z' }];
  const scheduled = (name: string, schedule: string, status = 'Running') =>
    instance(name, { status, snapshots, expanded_config: { 'snapshots.schedule': schedule } });
  const { facts } = await read({
    [INSTANCES]: [scheduled('a', '@daily'), scheduled('b', '@daily', 'Stopped'), scheduled('c', '@never')],
  });
  const overdueAt = (nowMs: number) => listCopies(facts, nowMs).map(({ isOverdue }) => isOverdue);
  expect(overdueAt(Date.UTC(2026, 2, 3))).toEqual([false, false, false]);
  expect(overdueAt(Date.UTC(2026, 2, 3) + 1)).toEqual([true, false, false]);
  expect(listCopies(facts, 0).map(({ schedule }) => schedule)).toEqual(['@daily', '@daily', undefined]);
});

/** File systems of 1000 bytes. */
const mounts = (...rows: [name: string, path: string, fstype: string, used: number][]) =>
  ['size', 'avail']
    .flatMap((field) => [
      `# TYPE lxd_filesystem_${field}_bytes gauge\n`,
      ...rows.map(([name, path, fstype, used]) => {
        const labels = `device="d",fstype="${fstype}",mountpoint="${path}",name="${name}",project="web"`;
        return `lxd_filesystem_${field}_bytes{${labels}} ${field === 'size' ? 1000 : 1000 - used}\n`;
      }),
    ])
    .join('')
    .concat('# EOF\n');
const withDisk = (name: string, device: object, total = 0, more: object = {}) =>
  instance(name, {
    expanded_devices: { d: { type: 'disk', ...device } },
    state: { disk: { d: { usage: 5, total } } },
    ...more,
  });
const volumesOf = async (answers: Answers) =>
  listVolumes((await read(answers)).facts).map(({ id, member, sizeBytes, usedBytes }) => [
    id,
    member,
    usedBytes,
    sizeBytes,
  ]);

test('the free space of a ZFS pool is not the size of a root disk', async () => {
  const root = { path: '/', pool: 'local' };
  const volumes = await volumesOf({
    [INSTANCES]: [
      withDisk('free', root),
      withDisk('quota', root, 1000),
      withDisk('vm', root, 0, { type: 'virtual-machine' }),
      withDisk('rbd', { path: '/', pool: 'remote' }),
    ],
    [METRICS]: mounts(
      ['free', '/', 'zfs', 10],
      ['quota', '/', 'zfs', 20],
      ['vm', '/', 'zfs', 30],
      ['rbd', '/', 'ext4', 40],
    ),
  });
  expect(volumes).toEqual([
    ['web/rbd', 'm1', 40, 1000],
    ['web/vm', 'm1', 30, 1000],
    ['web/quota', 'm1', 20, 1000],
    ['web/free', 'm1', 10, undefined],
  ]);
});

test('each custom volume is listed once, in the project that owns it', async () => {
  const data = (pool: string, source = 'data') => ({ path: '/srv', pool, source });
  const volumes = await volumesOf({
    '/1.0': { ...(cluster['/1.0'] as object), api_extensions: ['clustering', 'metrics', 'storage_volume_full'] },
    '/1.0/storage-pools/local/volumes/custom?recursion=2&all-projects=true&target=m1': [
      { name: 'data', project: 'default', state: { usage: { used: 70, total: 100 } } },
      { name: 'detached', project: 'default', state: { usage: { used: 60, total: 0 } } },
    ],
    [INSTANCES]: [
      withDisk('a', data('remote')),
      withDisk('b', data('remote', 'data/sub'), 0, { location: 'm2' }),
      withDisk('c', data('local')),
      withDisk('d', data('local'), 50, { location: 'm2' }),
      withDisk('e', { ...data('local', 'vm'), 'source.type': 'virtual-machine' }),
    ],
    [METRICS]: mounts(['a', '/srv', 'ext4', 80]),
  });
  expect(volumes).toEqual([
    ['default/remote/data', undefined, 80, 1000],
    ['default/local/data/m1', 'm1', 70, 100],
    ['default/local/detached/m1', 'm1', 60, undefined],
    ['default/local/data/m2', 'm2', 5, 50],
  ]);
});

test('the recorded LXD 5.0.2 has a snapshot, and no usage of volumes on dir', async () => {
  const recorded = (file: string) => readFileSync(new URL(`../../fixtures/lxd-5.0.2/${file}`, import.meta.url), 'utf8');
  const { facts } = await read({
    [INSTANCES]: JSON.parse(recorded('instances-full.json')).metadata,
    '/1.0/storage-pools?recursion=1': JSON.parse(recorded('storage-pools.json')).metadata,
    [METRICS]: recorded('metrics.prom'),
  });
  const { lastSnapshotMs } = listCopies(facts, 0).find(({ id }) => id === 'default/c1') ?? {};
  expect(Math.floor(Number(lastSnapshotMs) / 1000)).toBe(Date.parse('2026-11-22T06:38:46Z') / 1000);
  expect(listVolumes(facts)).toEqual([]);
});

test.each([
  [{ state: { needs_reboot: true } }, ['m1']],
  [{ state: { needs_reboot: false } }, []],
  [{ state: null }, []],
  ['not JSON', []],
  [403, []],
  [404, []],
  [502, []],
])('with the update state %j of IncusOS, %j need a reboot, and nothing fails', async (answer, members) => {
  const path = '/os/1.0/system/update?target=m1';
  const server = cluster['/1.0?target=m1'] as { environment: object };
  const { facts, failures, requests } = await read({
    '/1.0?target=m1': { ...server, environment: { ...server.environment, os_name: 'IncusOS' } },
    [path]: answer,
  });
  expect(listRebootNeeds(facts).map(({ member }) => member)).toEqual(members);
  expect(failures).toEqual({});
  expect(requests.filter((request) => request.startsWith('/os/'))).toEqual([path]);
});

test('a relayed node_reboot_required counts if it is 1', async () => {
  const page = (value: number) =>
    `# TYPE node_reboot_required gauge\nnode_reboot_required ${value}\n${cluster[METRICS]}`;
  const { facts } = await read({ [METRICS]: page(0), '/1.0/metrics?target=m2': page(1) });
  expect(listRebootNeeds(facts)).toEqual([{ member: 'm2', reason: 'updated packages require it' }]);
});
