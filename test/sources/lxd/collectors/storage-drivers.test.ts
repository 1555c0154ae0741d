import { expect, test } from 'vitest';
import { watch } from '../../../verdict/assessing.ts';
import { instance, lxd } from '../../../verdict/small-cluster.ts';
import { collectOnce } from '../collect.ts';
import { cluster } from '../fake-cluster.ts';

const PATH = '/1.0/storage-pools/data';
const full = { space: { used: 98, total: 100 } };

/** Reads a pool from the fake server, and judges it with one running instance on it. */
async function judge(fields: object, resources: object | number, onMember: object = {}) {
  const pool = { name: 'data', status: 'Created', ...fields };
  const { facts, failures } = await collectOnce({
    ...cluster,
    '/1.0/storage-pools?recursion=1': [pool],
    '/1.0/storage-pools?recursion=1&target=m1': [pool],
    [`${PATH}?target=m1`]: { ...pool, ...onMember },
    [`${PATH}/resources`]: resources,
    [`${PATH}/resources?target=m1`]: resources,
  });
  const targets = [facts['cluster'], facts['m1']];
  const observed = lxd({
    members: [{ name: 'm1', url: '', status: 'online', roles: [] }],
    instances: [instance('web', 'm1', { pools: ['data'] })],
    pools: facts['cluster']?.pools,
    poolUse: targets.flatMap((target) => target?.poolUse ?? []),
    failedPools: targets.flatMap((target) => target?.failedPools ?? []),
  });
  const { parts, sentence } = watch()(observed, 3);
  const checks = parts
    .flatMap(({ findings }) => findings)
    .flatMap(({ check, state }) => (state === 'info' ? [] : check));
  return { checks, failures, sentence };
}

const withApi = ['linstor', 'truenas', 'alletra', 'powerflex', 'powerstore', 'pure'];

test.each([...withApi, 'future'])('an error of a %s pool is one warning', async (driver) => {
  const { checks, failures, sentence } = await judge({ driver }, 500);
  expect(sentence).toMatch(/^Degraded: the storage pool data( of m1)? cannot be managed\./);
  expect(checks).toEqual(['StoragePoolUnmanageable']);
  expect(failures['cluster shared-storage']).toBeUndefined();
});

test.each([
  ...['dir', 'btrfs', 'zfs', 'lvm', 'lvmcluster', 'ceph', 'cephfs'].map((driver) => ({ driver })),
  ...['linstor', 'future'].map((driver) => ({ driver, status: 'Unavailable' })),
])('an error of the pool %j is an outage', async (pool) => {
  expect((await judge(pool, 500)).sentence).toMatch(/^Broken: .* cannot be used, and p\/web hangs/);
});

const lvm = (value: string) => ({ driver: 'lvm', config: { 'lvm.use_thinpool': value } });

test.each([...['dir', 'btrfs', 'zfs', ...withApi].map((driver) => ({ driver })), ...['', 'true'].map(lvm)])(
  'the full pool %j is an outage',
  async (pool) => {
    expect((await judge(pool, full)).sentence).toMatch(/^Broken: .* is 98 % full, and p\/web hangs/);
  },
);

test.each<[object, object, string]>([
  ...['false', 'False', '0', 'no', 'OFF'].map((value): [object, object, string] => [lvm(value), {}, 'allocated']),
  [{ driver: 'lvm' }, lvm('false'), 'allocated'],
  [{ driver: 'lvmcluster', config: null }, {}, 'allocated'],
  [{ driver: 'lvm', config: null }, {}, 'full'],
  [{ driver: 'future' }, {}, 'full'],
])('the full pool %j, with %j on its member, is a warning', async (pool, onMember, word) => {
  const { checks, sentence } = await judge(pool, full, onMember);
  expect(sentence).toMatch(new RegExp(`^Degraded: the storage pool data( of m1)? is 98 % ${word}\\.`));
  expect(checks).toEqual(['StoragePoolNearlyFull']);
});
