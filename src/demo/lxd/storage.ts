import { sumOf } from '../../engine/lists.ts';
import { usedDiskBytesOf, volumeOf } from '../load.ts';
import { instances, isStandalone, members, osds, projects } from '../rack.ts';
import type { RackState } from '../state.ts';
import { fractionOf } from '../wave.ts';
import { ApiError, type ApiRequest, urlOf } from './request.ts';

interface StoragePool {
  readonly name: string;
  readonly driver: string;
  readonly config: Readonly<Record<string, string>>;
}

const cephPool = (name: string): StoragePool => ({
  name,
  driver: 'ceph',
  config: {
    'ceph.cluster_name': 'ceph',
    'ceph.osd.pg_num': '128',
    'ceph.osd.pool_name': `lxd-${name}`,
    'ceph.user.name': 'lxd',
    'volatile.pool.pristine': 'true',
  },
});

export const storagePools: readonly StoragePool[] = [
  cephPool('hdd'),
  cephPool('ssd'),
  {
    name: 'shared',
    driver: 'cephfs',
    config: { 'cephfs.cluster_name': 'ceph', 'cephfs.path': 'lxd-cephfs', 'cephfs.user.name': 'lxd' },
  },
  { name: 'local', driver: 'zfs', config: { 'zfs.pool_name': 'local' } },
].filter(({ name }) => !isStandalone || name === 'local');

/** The pool of the custom volumes, and of most instances. */
export const mainPool = isStandalone ? 'local' : 'hdd';

/** Databases, CI and web servers use the fast pool. */
export const cephPoolOf = (project: string): 'hdd' | 'ssd' => (['db', 'ci', 'web'].includes(project) ? 'ssd' : 'hdd');
export const poolOf = (project: string): string => (isStandalone ? mainPool : cephPoolOf(project));

/** `GET /1.0/storage-pools?recursion=1` */
export const listStoragePools = () =>
  storagePools.map(({ config, driver, name }) => ({
    config,
    description: '',
    name,
    driver,
    used_by: [
      ...instances
        .filter(({ project }) => poolOf(project) === name)
        .map((instance) => urlOf('instances', instance.name, instance.project)),
      ...projects.filter((project) => poolOf(project) === name).map((project) => urlOf('profiles', 'default', project)),
    ],
    status: 'Created',
    locations: members.map((member) => member.name),
  }));

/** `GET /1.0/storage-pools/NAME`. Only with `target` does it have the status on a member. */
export function showStoragePool({ member, path: [name], query, state }: ApiRequest) {
  const pool = listStoragePools().find((listed) => listed.name === name);
  if (!pool) throw new ApiError(404, 'Storage pool not found');
  const hasFailed = query.has('target') && name === 'local' && state.faults.failedPools.has(member);
  return hasFailed ? { ...pool, status: 'Unavailable' } : pool;
}

/** `GET /1.0/storage-pools/NAME/resources`, which also succeeds for a pool that is not mounted. */
export function showStoragePoolResources({ member, path: [name = ''], state }: ApiRequest) {
  if (!storagePools.some((pool) => pool.name === name)) throw new ApiError(404, 'Storage pool not found');
  return resourcesOfPool(name, member, state);
}

const LOCAL_POOL_BYTES = 200e9;

export function resourcesOfPool(name: string, member: string, state: RackState) {
  if (isStandalone)
    return { space: { used: usedDiskBytes(name, state), total: 1.8e12 }, inodes: { used: 0, total: 0 } };
  if (name === 'local') {
    const growthBytes = (state.clock.now() - state.bootedAt(member)) * 0.05;
    const initialRatio = state.faults.localPoolRatios.get(member) ?? 0.1 + 0.2 * fractionOf(`${member}/local`);
    const used = Math.min(LOCAL_POOL_BYTES, Math.floor(LOCAL_POOL_BYTES * initialRatio + growthBytes));
    return { space: { used, total: LOCAL_POOL_BYTES }, inodes: { used: 0, total: 0 } };
  }
  // Ceph stores three copies. The free space of a pool is that of its device class.
  const deviceClass = name === 'ssd' ? 'ssd' : 'hdd';
  const osdsOfClass = osds.filter((osd) => osd.deviceClass === deviceClass);
  const total = Math.floor((sumOf(osdsOfClass, ({ sizeBytes }) => sizeBytes) / 3) * 0.95);
  const instanceBytes = usedDiskBytes(deviceClass, state);
  if (name !== 'shared') return { space: { used: instanceBytes, total }, inodes: { used: 0, total: 0 } };
  const files = 1_840_000 + Math.floor((state.clock.now() - state.bootedAt(member)) / 40_000);
  return { space: { used: files * 900_000, total: total - instanceBytes }, inodes: { used: files, total: files } };
}

const volumeBytes = sumOf(instances, (instance) => volumeOf(instance)?.usage ?? 0);

/** Used space of the instances and custom volumes in a pool. */
export const usedDiskBytes = (pool: string, state: RackState): number =>
  sumOf(
    instances.filter(({ project }) => poolOf(project) === pool),
    (instance) => usedDiskBytesOf(instance, state),
  ) + (pool === mainPool ? volumeBytes : 0);
