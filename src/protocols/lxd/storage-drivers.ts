import type { StoragePool } from './api.ts';

interface StorageDriver {
  /** All members use the same data. The server's own list of drivers takes precedence. */
  readonly isShared?: true;
  readonly layer?: 'ceph' | 'linstor';
  /**
   * Where the server gets the size of a pool. If the `storage` itself fails, so does the I/O of instances. They keep
   * working without a management `api`.
   */
  readonly sizeFrom?: 'storage' | 'api';
  /** `thin` volumes take space as they write, so a full pool stops them. `thick` volumes already own their space. */
  readonly provisioning?: 'thin' | 'thick';
  /** A mounted volume can report the size and usage of the whole pool. */
  readonly mountsShowPool?: true;
}

/** The sizes are those of `GetResources` in storage/drivers of LXD and Incus. */
const drivers = new Map<string, StorageDriver>([
  ['dir', { sizeFrom: 'storage', provisioning: 'thin', mountsShowPool: true }],
  ['btrfs', { sizeFrom: 'storage', provisioning: 'thin', mountsShowPool: true }],
  ['zfs', { sizeFrom: 'storage', provisioning: 'thin' }],
  // Unless its configuration says otherwise: see `isThickPool`.
  ['lvm', { sizeFrom: 'storage', provisioning: 'thin' }],
  ['lvmcluster', { isShared: true, sizeFrom: 'storage', provisioning: 'thick' }],
  ['ceph', { isShared: true, sizeFrom: 'storage', provisioning: 'thin', layer: 'ceph' }],
  ['cephfs', { isShared: true, sizeFrom: 'storage', provisioning: 'thin', layer: 'ceph' }],
  // Holds only buckets, and reports no size.
  ['cephobject', { isShared: true, layer: 'ceph' }],
  // Incus does not report the storage below Linstor. Its guide sets up thin pools.
  ['linstor', { isShared: true, sizeFrom: 'api', provisioning: 'thin', layer: 'linstor' }],
  ['truenas', { isShared: true, sizeFrom: 'api', provisioning: 'thin' }],
  ['alletra', { isShared: true, sizeFrom: 'api', provisioning: 'thin' }],
  ['powerflex', { isShared: true, sizeFrom: 'api', provisioning: 'thin' }],
  ['powerstore', { isShared: true, sizeFrom: 'api', provisioning: 'thin' }],
  ['pure', { isShared: true, sizeFrom: 'api', provisioning: 'thin' }],
]);

/** Empty for an unknown driver, so that rackwatch claims no outage for it. */
export const driverOf = ({ driver }: Pick<StoragePool, 'driver'>): StorageDriver => drivers.get(driver) ?? {};

export const isThickPool = (pool: StoragePool): boolean =>
  driverOf(pool).provisioning === 'thick' || /^(false|0|no|off)$/i.test(pool.config?.['lvm.use_thinpool'] ?? '');

/** The server only shows the configuration of a pool to an identity that may edit it. */
export const mayBeThickPool = (pool: StoragePool): boolean => pool.driver === 'lvm' && !pool.config;

/** Whether an error of the pool means that instances cannot use it. A pool has no driver if the server cannot load it. */
export const errorStopsInstances = (pool: StoragePool): boolean =>
  pool.status === 'Unavailable' || pool.driver === '' || driverOf(pool).sizeFrom === 'storage';
