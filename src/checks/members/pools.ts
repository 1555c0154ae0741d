import { percent } from '../../engine/units.ts';
import { currentList, knownList } from '../../model/known-list.ts';
import { diskOfPool } from '../../model/members/hosts.ts';
import { type PoolUse, withReserve } from '../../model/storage/storage-pools.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { driverOf, type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { type FindOnTarget, forEachTarget } from '../framework/check.ts';
import { choosePattern } from '../framework/commands.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { afterAChange } from '../framework/delay-rules.ts';
import { dependingOn, type Fault, ofMember } from '../framework/finding.ts';
import type { Limit, Limits } from '../framework/limit.ts';
import { ratioLimit } from '../framework/limit.ts';

/** The fields of a fault that identify a storage pool. Shared pools have no member. */
export const poolFields = ({ member, name }: { readonly name: string; readonly member?: string }) => ({
  thing: thingOf('pool', ...(member === undefined ? [] : [member]), name),
  name: member === undefined ? name : `${name} of ${member}`,
  labels: { pool: name },
  ...ofMember(member),
});

/** For a directory that is not mounted, `storage info` would show the size of the parent file system, and no error. */
const commandToShowFailure = choosePattern(({ thing }, { facts }) => {
  const pool = currentList(facts, lxdFacts, 'failedPools').find((one) => poolFields(one).thing.id === thing);
  return pool?.isUnavailable ? 'lxc storage show POOL --target MEMBER' : 'lxc storage info POOL --target MEMBER';
});

const storagePoolUnavailable = defineFault({
  name: 'StoragePoolUnavailable',
  action: 'Repair the storage pool(s) NAME',
  command: commandToShowFailure,
  delays: [afterAChange],
  metrics: ['lxd_storage_pool_up'],
  check: {
    part: 'members',
    needs: {
      source: lxdFacts,
      collectors: ['shared-storage', 'local-storage'],
      subject: 'the state of the storage pools',
    },
    find: forEachTarget(lxdFacts, ({ failedPools = [] }, { facts }) =>
      failedPools.flatMap((pool) => {
        if (pool.managementError) return [];
        const fields = poolFields(pool);
        const isOnCeph = knownList(facts, lxdFacts, 'pools')?.some(
          ({ driver, name }) => name === pool.name && driverOf({ driver }).layer === 'ceph',
        );
        return {
          ...dependingOn(
            fields,
            (isOnCeph ? facts.of(cephFacts) : []).map(({ target }) => thingId('ceph', target)),
          ),
          state: 'broken',
          text: `the storage pool ${fields.name} cannot be used`,
          isOutOfService: true,
        };
      }),
    ),
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'critical',
    for: [
      '5m',
      'Ceph does not respond during an election, and a host imports its pools one after the other when it starts',
    ],
    thingLabels: ['member', 'pool'],
    otherLabels: ['driver'],
    dashboard: ['rackwatch-cluster', 'Storage pools'],
  },
});

const storagePoolUnmanageable = defineFault({
  name: 'StoragePoolUnmanageable',
  action: 'Check the management API of the storage pool(s) NAME',
  command: commandToShowFailure,
  delays: [afterAChange],
  metrics: ['lxd_storage_pool_up'],
  check: {
    part: 'members',
    find: forEachTarget(lxdFacts, ({ failedPools = [] }) =>
      failedPools.flatMap((pool) => {
        if (!pool.managementError) return [];
        const fields = poolFields(pool);
        return {
          ...fields,
          state: 'degraded',
          text: `the storage pool ${fields.name} cannot be managed`,
          details: [pool.managementError],
        };
      }),
    ),
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'warning',
    for: ['10m', 'ignores a reboot of the server that runs the storage controller'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});

const nearlyFull = ratioLimit(0.85, 'Used space of a local storage pool, as a ratio.');

const storagePoolNearlyFull = defineFault({
  name: 'StoragePoolNearlyFull',
  action: 'Make room in the storage pool(s) NAME',
  stableText: 'the storage pool NAME is nearly full',
  limit: nearlyFull,
  metrics: ['lxd_storage_pool_used_bytes'],
  check: {
    part: 'members',
    find: forEachTarget(lxdFacts, findFullPools(nearlyFull, 'degraded')),
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'warning',
    for: ['30m', 'a backup temporarily needs space'],
    thingLabels: ['member', 'pool'],
    otherLabels: ['driver'],
    dashboard: ['rackwatch-cluster', 'Storage pools over time'],
  },
});

/** File systems such as btrfs and ZFS reject writes before they are completely full. */
const full = ratioLimit(0.97, 'Used space of a local storage pool at which its instances may stop, as a ratio.');

/**
 * The server counts the blocks that ext4 reserves for root as free, and does not name the file system. They are 5 % of
 * the device (mke2fs(8)), which is a little more of the reported size.
 */
const FULL_WITH_RESERVE = 0.945;

/** A threshold that the operator has set applies to all drivers. */
const fullDirRatio = (limits: Limits): number =>
  limits.of(full) === full.defaultValue ? FULL_WITH_RESERVE : limits.of(full);

/** Completes a sentence about the pool. Undefined if it is below the limit. */
function describeUse(pool: PoolUse, limit: Limit, limits: Limits): string | undefined {
  const { driver, spaceRatio, usedBytes, usedRatio } = pool;
  if (usedRatio > limits.of(limit)) {
    if (spaceRatio === undefined) return `is ${percent(usedRatio)} ${pool.isThick ? 'allocated' : 'full'}`;
    return `${limit === full ? 'is out of' : 'is running out of'} inodes (${percent(usedRatio)} used, and ${percent(spaceRatio)} of its space)`;
  }
  const isReserveUnknown = driver === 'dir' && usedBytes === undefined;
  const hasOnlyReserve = limit === full && isReserveUnknown && (spaceRatio ?? usedRatio) > fullDirRatio(limits);
  return hasOnlyReserve
    ? `is full (${percent(spaceRatio ?? usedRatio)}; the rest is usually reserved for root)`
    : undefined;
}

const stopsWritesWhenFull = (pool: PoolUse): boolean =>
  driverOf(pool).provisioning === 'thin' && !pool.isThick && !pool.mayBeThick;

/** Excludes pools on Ceph, which the storage checks cover. */
function findFullPools(limit: Limit, state: Fault['state']): FindOnTarget<LxdFacts> {
  return ({ poolUse = [] }, { facts, limits, target }) =>
    poolUse
      .filter((pool) => driverOf(pool).layer !== 'ceph' && (state !== 'broken' || stopsWritesWhenFull(pool)))
      .map((pool) => withReserve(facts, pool))
      .filter((pool) => describeUse(pool, limit, limits))
      .map((pool) => {
        // Drops `dependsOn`, because a member that is down or in maintenance is not the cause of a full pool.
        const { dependsOn: _, ...fields } = poolFields(pool);
        const disk = diskOfPool(facts, target, pool.sizeBytes);
        return {
          ...fields,
          possibleCauses: disk ? [disk.id] : [],
          value: pool.usedRatio,
          state,
          text: `the storage pool ${fields.name} ${describeUse(pool, limit, limits)}`,
        };
      });
}

const storagePoolFull = defineFault({
  name: 'StoragePoolFull',
  action: 'Make room in the storage pool(s) NAME',
  stableText: 'the storage pool NAME is full',
  explains: 'StoragePoolNearlyFull',
  limit: full,
  metrics: ['lxd_storage_pool_used_bytes'],
  check: {
    part: 'members',
    find: forEachTarget(lxdFacts, findFullPools(full, 'broken')),
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'critical',
    for: ['2m', 'short, because the remaining space can run out within minutes'],
    thingLabels: ['member', 'pool'],
    otherLabels: ['driver'],
    dashboard: ['rackwatch-cluster', 'Storage pools over time'],
  },
});

export const localPoolFaults: readonly FaultDefinition[] = [
  storagePoolUnavailable,
  storagePoolUnmanageable,
  storagePoolNearlyFull,
  storagePoolFull,
];
