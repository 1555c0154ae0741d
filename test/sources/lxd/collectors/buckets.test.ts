import { expect, test } from 'vitest';
import { collectOnce } from '../collect.ts';
import { cluster } from '../fake-cluster.ts';

const info = cluster['/1.0'] as { api_extensions: readonly string[] };
const withExtension = (extension: string) => ({
  ...cluster,
  '/1.0': { ...info, api_extensions: [...info.api_extensions, extension] },
});
const lines = (page: string, family: RegExp): string[] =>
  page.split('\n').filter((line) => !line.startsWith('#') && family.test(line));

const bucketsPath = (pool: string) => `/1.0/storage-pools/${pool}/buckets?recursion=1&all-projects=true`;
const withBuckets = {
  ...withExtension('storage_buckets_all_projects'),
  [bucketsPath('remote')]: { status: 400, error: 'Storage pool driver "ceph" does not support buckets' },
  [bucketsPath('objects')]: [{ name: 'backups', project: 'web', location: '', config: { size: '50GiB' } }],
  [bucketsPath('local')]: [
    { name: 'cache', project: 'default', location: 'm1', config: {} },
    { name: 'cache', project: 'default', location: 'm2', config: null },
  ],
};

test('exposes buckets once for a shared pool and by member for local ones; pools without bucket support are no error', async () => {
  const { failures, page } = await collectOnce(withBuckets);
  expect(failures).toEqual({});
  expect(lines(page, /^lxd_bucket_/).sort()).toEqual([
    'lxd_bucket_info{project="default",pool="local",bucket="cache",member="m1"} 1',
    'lxd_bucket_info{project="default",pool="local",bucket="cache",member="m2"} 1',
    'lxd_bucket_info{project="web",pool="objects",bucket="backups"} 1',
    'lxd_bucket_limit_bytes{project="web",pool="objects",bucket="backups"} 53687091200',
  ]);
});

test('a pool whose buckets cannot be listed is named, and does not affect others', async () => {
  const { failures, page } = await collectOnce({ ...withBuckets, [bucketsPath('local')]: 500 });
  expect(failures['cluster buckets']?.message).toMatch(/^buckets of storage pool local: /);
  expect(lines(page, /^lxd_bucket_info/)).toHaveLength(1);
});

test('does not read buckets of a server that only lists them by project', async () => {
  const { requests } = await collectOnce(cluster);
  expect(requests.filter((path) => /buckets|recursion=2&all-projects=true&target/.test(path))).toEqual([]);
});

const volumes = '/1.0/storage-pools/local/volumes/custom?recursion=2&all-projects=true&target=';
const withVolumes = {
  ...withExtension('storage_volume_full'),
  '/1.0/storage-pools/objects/volumes/custom?recursion=2&all-projects=true': [],
  [`${volumes}m1`]: [
    { name: 'data', project: 'web', state: { usage: { used: 700, total: 1000 } } },
    { name: 'free', project: 'web', state: { usage: { used: 5, total: 0 } } },
    { name: 'unknown', project: 'web', state: { usage: null }, backups: [{ created_at: '2026-03-01T00:00:00Z' }] },
  ],
  [`${volumes}m2`]: [{ name: 'data', project: 'web', state: { usage: { total: 1000 } } }],
};

test('each member reports the usage of its local volumes, and volumes on Ceph are not read', async () => {
  const { requests, failures, page } = await collectOnce(withVolumes);
  expect(failures).toEqual({});
  expect(lines(page, /^lxd_volume_/).sort()).toEqual([
    'lxd_volume_newest_backup_timestamp_seconds{project="web",pool="local",volume="unknown",member="m1"} 1772323200',
    'lxd_volume_size_bytes{project="web",pool="local",volume="data",member="m1"} 1000',
    'lxd_volume_size_bytes{project="web",pool="local",volume="data",member="m2"} 1000',
    'lxd_volume_used_bytes{project="web",pool="local",volume="data",member="m1"} 700',
    'lxd_volume_used_bytes{project="web",pool="local",volume="free",member="m1"} 5',
  ]);
  expect(requests.filter((path) => path.includes('/remote/volumes'))).toEqual([]);
});

test('unreadable volumes do not affect the size of their pool', async () => {
  const { failures, page } = await collectOnce({ ...withVolumes, [`${volumes}m1`]: 500 });
  expect(failures['m1 local-storage']?.message).toMatch(/^volumes of storage pool local: /);
  expect(page).toContain('lxd_storage_pool_up{pool="local",driver="zfs",member="m1"} 1\n');
});

test('counts snapshots of volumes if the server omits them in the plain list', async () => {
  const snapshots = ['2026-03-01T00:00:00Z', '2026-03-02T00:00:00Z'].map((created_at) => ({ name: 's', created_at }));
  const cephVolume = { name: 'shared data', project: 'my lab', location: '', config: {} };
  const deletedVolume = { ...cephVolume, name: 'deleted meanwhile' };
  const { failures, page } = await collectOnce({
    ...withVolumes,
    '/1.0': { ...info, api_extensions: [...info.api_extensions, 'storage_volumes_created_at', 'storage_volume_full'] },
    [`${volumes}m1`]: [{ name: 'data', project: 'web', location: 'm1', snapshots }],
    [`${volumes}m2`]: [{ name: 'data', project: 'web', location: 'm2', snapshots: null }],
    '/1.0/storage-pools/remote/volumes/custom?recursion=1&all-projects=true': [cephVolume, deletedVolume],
    '/1.0/storage-pools/remote/volumes/custom/shared%20data/snapshots?recursion=1&project=my%20lab': snapshots.slice(1),
  });
  expect(failures).toEqual({});
  expect(lines(page, /^lxd_volume_snapshots/).sort()).toEqual([
    'lxd_volume_snapshots{project="my lab",pool="remote",volume="shared data"} 1',
    'lxd_volume_snapshots{project="web",pool="local",volume="data",member="m1"} 2',
    'lxd_volume_snapshots{project="web",pool="local",volume="data",member="m2"} 0',
  ]);
});

test('Incus 7.0.2 reports the quota of a CephFS volume as its usage, and fails the full list without one', async () => {
  const path = '/1.0/storage-pools/objects/volumes/custom';
  const file = '/var/lib/incus/storage-pools/shared/custom/web_files';
  const error = `Failed to run: getfattr -n ceph.quota.max_bytes --only-values ${file}: exit status 1 (${file}: ceph.quota.max_bytes: No such attribute)`;
  const { failures, page } = await collectOnce({
    ...withVolumes,
    '/1.0/storage-pools?recursion=1': [{ name: 'objects', driver: 'cephfs', status: 'Created' }],
    [`${path}?recursion=2&all-projects=true`]: { status: 500, error },
    [`${path}?recursion=1&all-projects=true`]: [
      { name: 'files', project: 'web', config: {} },
      { name: 'mail', project: 'web', config: { size: '1000B' } },
    ],
    [`${path}/files/state?recursion=1&project=web`]: { status: 500, error },
    [`${path}/files/snapshots?recursion=1&project=web`]: [],
    [`${path}/files/backups?recursion=1&project=web`]: [{ created_at: '2026-03-01T00:00:00Z' }],
    [`${path}/mail/state?recursion=1&project=web`]: { usage: { used: 1000, total: 1000 } },
    [`${path}/mail/snapshots?recursion=1&project=web`]: [],
    [`${path}/mail/backups?recursion=1&project=web`]: [],
  });
  expect(failures).toEqual({});
  expect(lines(page, /^lxd_volume_.*pool="objects"/).sort()).toEqual([
    'lxd_volume_newest_backup_timestamp_seconds{project="web",pool="objects",volume="files"} 1772323200',
    'lxd_volume_size_bytes{project="web",pool="objects",volume="mail"} 1000',
  ]);
});
