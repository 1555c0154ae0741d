import { expect, test } from 'vitest';
import { collectOnce } from '../collect.ts';
import { cluster } from '../fake-cluster.ts';

// Incomplete lists of the server, and things without data.

const lines = (page: string, family: string): string[] =>
  page.split('\n').filter((line) => line.startsWith(`${family}{`));

test('if the server cannot load a pool, the others are read individually', async () => {
  const { facts, page } = await collectOnce({
    ...cluster,
    '/1.0/storage-pools?recursion=1&target=m2': 500,
    '/1.0/storage-pools?target=m2': ['local', 'my%20tank', 'gone'].map((name) => `/1.0/storage-pools/${name}`),
    '/1.0/storage-pools/local?target=m2': { name: 'local', driver: 'dir' },
    '/1.0/storage-pools/my%20tank?target=m2': 500,
    '/1.0/storage-pools/my%20tank/resources?target=m2': 500,
  });
  expect(lines(page, 'lxd_storage_pool_up').filter((line) => line.includes('m2'))).toEqual([
    'lxd_storage_pool_up{pool="local",driver="dir",member="m2"} 1',
    'lxd_storage_pool_up{pool="my tank",member="m2"} 0',
  ]);
  expect(facts['m2']?.failedPools).toEqual([{ name: 'my tank', member: 'm2' }]);
});

test('a pool has no size if its disk is missing, or if its driver does not report the size', async () => {
  const { page } = await collectOnce({
    ...cluster,
    '/1.0/storage-pools?recursion=1&target=m2': [{ name: 'local', driver: 'dir', status: 'Unavailable' }],
    '/1.0/storage-pools/remote/resources': { space: { total: 0 }, inodes: { total: 0 } },
  });
  expect(lines(page, 'lxd_storage_pool_up')).toEqual([
    'lxd_storage_pool_up{pool="local",driver="zfs",member="m1"} 1',
    'lxd_storage_pool_up{pool="local",driver="dir",member="m2"} 0',
  ]);
  expect(lines(page, 'lxd_storage_pool_size_bytes')).toHaveLength(1);
});

const restricted = {
  ...cluster,
  '/1.0/metrics?target=m1': 403,
  '/1.0/metrics?project=web&target=m1': 'lxd_procs_total{name="plain",project="web",type="container"} 3\n# EOF\n',
  '/1.0/metrics?project=lab&target=m1': 500,
  '/1.0/projects?recursion=1': [{ name: 'lab' }, { name: 'web' }],
  '/1.0/projects?recursion=1&target=m1': [{ name: 'lab' }, { name: 'web' }],
};

test('a project whose page fails does not affect those of others', async () => {
  const { failures, page } = await collectOnce(restricted);
  expect(page).toContain('lxd_procs_total{name="plain",project="web",type="container",member="m1"} 3\n');
  expect(failures['m1 native']?.message).toMatch(/^metrics of project lab: /);
});

test('the list of instances is marked as incomplete if other projects are hidden or unreadable', async () => {
  const [list, briefList] = ['/1.0/instances?recursion=2', '/1.0/instances?recursion=1'];
  const lists = { [`${list}&project=web`]: [], [`${list}&project=lab`]: [], [`${briefList}&project=web`]: [] };
  expect((await collectOnce(cluster)).facts['instances']?.isRestricted).toBeUndefined();
  for (const answers of [
    // A newer server does not report the restriction.
    {},
    { '/1.0/projects?recursion=1': [{ name: 'default' }, { name: 'web' }], '/1.0/warnings?recursion=1': 403 },
    { ...lists, [`${list}&all-projects=true`]: 403 },
    {
      ...{ ...lists, [`${list}&all-projects=true`]: 500, [`${list}&project=lab`]: 500 },
      ...{ [`${briefList}&all-projects=true`]: 500, [`${briefList}&project=lab`]: 500 },
    },
  ])
    expect((await collectOnce({ ...restricted, ...answers })).facts['instances']?.isRestricted).toBe(true);
});

test('an invalid list of projects does not affect instances, and a failed state is named', async () => {
  const { facts, failures, page } = await collectOnce({
    ...cluster,
    '/1.0/projects?recursion=1': {},
    '/1.0/cluster/members/m1/state?target=m1': 500,
  });
  expect(lines(page, 'lxd_instance_info')).toHaveLength(4);
  expect(['m1', 'm2'].map((member) => facts[member]?.host?.memoryUsedBytes)).toEqual([10_000, 1000]);
  expect(failures['m1 hosts']?.message).toMatch(/^state of the member: /);
});
