import { codeOf, describeError, OutOfServiceError, SourceError } from '../../../engine/errors.ts';
import { type Emit, emitKnown, gauge } from '../../../engine/metric.ts';
import { systemMessage } from '../../../engine/plain-text.ts';
import type { CollectInput } from '../../../engine/source.ts';
import { maxAge } from '../../../protocols/lxd/ages.ts';
import type { FullStorageVolume, PoolResources, StoragePool } from '../../../protocols/lxd/api.ts';
import type { MemberContext } from '../../../protocols/lxd/member.ts';
import { listPools, poolErrorTtlMs, withPerPoolFallback, withStatusOn } from '../../../protocols/lxd/pool-list.ts';
import { readEach } from '../../../protocols/lxd/read-each.ts';
import { newestCreatedAt } from '../../../protocols/lxd/snapshot-schedule.ts';
import { errorStopsInstances, isThickPool, mayBeThickPool } from '../../../protocols/lxd/storage-drivers.ts';
import { fullVolumeExtension, listMemberVolumes, listSharedVolumes } from '../../../protocols/lxd/volume-list.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import type { LxdConfig } from '../config.ts';
import { type FailedPoolFacts, knownFacts, type LxdFacts } from '../facts.ts';
import type { PoolUseFacts } from '../limit-facts.ts';
import type { VolumeUseFacts } from '../upkeep-facts.ts';
import { type ClusterCollector, itemTimeoutMs, type MemberCollector } from './collector.ts';

const labels = ['pool', 'driver', 'member'] as const;

const up = gauge('lxd_storage_pool_up', {
  help: '1 if the server can read the size of the storage pool, 0 if it reports an error.',
  labels,
});
const size = gauge('lxd_storage_pool_size_bytes', { help: 'Size of the storage pool.', labels });
const used = gauge('lxd_storage_pool_used_bytes', { help: 'Space of the storage pool in use.', labels });
const inodesTotal = gauge('lxd_storage_pool_inodes', { help: 'Inodes of the storage pool.', labels });
const inodesUsed = gauge('lxd_storage_pool_inodes_used', { help: 'Inodes of the storage pool in use.', labels });

const volumeLabelNames = ['project', 'pool', 'volume', 'member'] as const;

const volumeUsed = gauge('lxd_volume_used_bytes', { help: 'Used space of a custom volume.', labels: volumeLabelNames });
const volumeSize = gauge('lxd_volume_size_bytes', {
  help: 'Size or quota of the custom volume.',
  labels: volumeLabelNames,
});

const newestVolumeBackup = gauge('lxd_volume_newest_backup_timestamp_seconds', {
  help: 'Time of the newest backup of the custom volume on the server, in seconds since the epoch.',
  labels: volumeLabelNames,
});

const metrics = [up, size, used, inodesTotal, inodesUsed, volumeUsed, volumeSize, newestVolumeBackup];

const entryKeys = { failedPools: ['name'], poolUse: ['name'], volumeUse: ['project', 'pool', 'name'] } as const;

export const sharedStorage: ClusterCollector = {
  name: 'shared-storage',
  help: 'Size and usage of shared storage pools, read once a minute because the server queries Ceph.',
  scope: 'cluster',
  metrics,
  entryKeys,
  async collect(input) {
    const { client, signal } = input;
    await client.topology(signal);
    const pools = await listPools(client, signal);
    const sharedPools = pools.filter((pool) => client.isShared(pool));
    const usage = await emitPools(input, {
      cluster: client,
      pools: sharedPools,
      member: '',
      readResources: (path, itemSignal) => client.getCached(path, itemSignal, maxAge.list, poolErrorTtlMs),
      listVolumes: (pool, itemSignal) => listSharedVolumes(client, pool, itemSignal),
    });
    const facts = pools.map((pool) => ({
      name: pool.name,
      driver: pool.driver,
      shared: sharedPools.includes(pool),
      ...(pool.driver === 'ceph' ? cephPoolFacts(pool) : {}),
      ...knownFacts({
        filesystem: pool.config?.['cephfs.path']?.split('/')[0],
        isDataset: pool.config?.['zfs.pool_name']?.includes('/') || undefined,
        zpool: pool.config?.['zfs.pool_name']?.split('/')[0],
      }),
    }));
    return { pools: facts, ...usage };
  },
};

const cephPoolFacts = ({ config, name, used_by: urls = [] }: StoragePool) => ({
  ...(config ? { cephPool: config['ceph.osd.pool_name'] ?? name } : {}),
  volumes: urls.flatMap((url) => {
    const [, volume, query = ''] = /\/volumes\/custom\/([^/?]+)(?:\?(.*))?$/.exec(url) ?? [];
    const project = new URLSearchParams(query).get('project') ?? 'default';
    return volume ? [{ project, name: decodeURIComponent(volume) }] : [];
  }),
});

/** The status of a pool that may not be mounted. An error of it counts, and its size does not. */
const UNREAD = 'Unread';

/** Reads each member directly, because LXD would wait ten seconds for an offline one. */
export const localStorage: MemberCollector = {
  name: 'local-storage',
  help: 'Size and usage of local storage pools, read once a minute.',
  scope: 'member',
  metrics,
  entryKeys,
  async collect(input) {
    const { client, signal } = input;
    await client.checkReachable(signal);
    const pools = await withPerPoolFallback(client, client.list('/1.0/storage-pools', signal), signal);
    const isLocal = (pool: StoragePool) => !client.cluster.isShared(pool);
    // A single member can also fail to mount a shared pool, which causes a warning.
    const hasWarning = client.cluster.isClustered && client.cluster.hasWarning('Storage pool unavailable', client.name);
    const deadline = withTimeout(signal, itemTimeoutMs(input.config) / 2);
    const readStatus = (pool: StoragePool) =>
      withStatusOn(client, pool, deadline).catch((error: unknown): StoragePool => {
        input.reportItemError(`status of storage pool ${pool.name}`, error);
        return { ...pool, status: UNREAD };
      });
    const onMember = await Promise.all(pools.filter((pool) => isLocal(pool) || hasWarning).map(readStatus));
    const usage = await emitPools(input, {
      cluster: client.cluster,
      pools: onMember.filter((pool) => isLocal(pool) || pool.status === 'Unavailable'),
      member: client.name,
      readResources: (path, itemSignal) => client.memo.read(path, maxAge.list, () => client.get(path, itemSignal)),
      listVolumes: (pool, itemSignal) => listMemberVolumes(client, pool, itemSignal),
    });
    const poolSources = onMember.flatMap(listSources);
    return { ...usage, ...(poolSources.length > 0 && { poolSources }) };
  },
};

/** ZFS and LVM replace `source` by a name. The first one only counts if it cannot mean another device by now. */
function listSources({ config, name: pool }: StoragePool): LxdFacts['poolSources'] {
  const initial = config?.['volatile.initial_source'];
  const files = (initial?.startsWith('/dev/disk/') ? initial : config?.['source'])?.split(',') ?? [];
  return files
    .filter((file) => file.startsWith('/dev/'))
    .map((file) => ({ pool, file: file.replace(/-part\d+$|(?<=\dn\d+)p\d+$|(?<=^\/dev\/[sv]d[a-z]+)\d+$/, '') }));
}

type Input = Pick<CollectInput<unknown, LxdConfig>, 'config' | 'emit' | 'reportItemError' | 'signal'>;

interface PoolOptions {
  readonly cluster: MemberContext;
  readonly pools: readonly StoragePool[];
  /** Empty for shared pools. */
  readonly member: string;
  readonly readResources: (path: string, signal: AbortSignal) => Promise<PoolResources>;
  readonly listVolumes: (pool: string, signal: AbortSignal) => Promise<readonly FullStorageVolume[]>;
}

async function emitPools(input: Input, options: PoolOptions): Promise<Partial<LxdFacts>> {
  const [usage, volumeUse] = await Promise.all([emitUsage(input, options), emitVolumes(input, options)]);
  return { ...usage, ...(volumeUse.length > 0 && { volumeUse }) };
}

async function emitUsage(
  { config, emit, reportItemError, signal }: Input,
  { member, pools, readResources }: PoolOptions,
): Promise<Pick<LxdFacts, 'failedPools' | 'poolUse'>> {
  const failedPools: FailedPoolFacts[] = [];
  const poolUse: PoolUseFacts[] = [];
  const memberField = member === '' ? {} : { member };
  await readEach({
    items: pools,
    signal,
    timeoutMs: itemTimeoutMs(config),
    // Only the collector of shared pools has just had a response (`topology`). A member's pool list may be cached.
    hasAnswered: member === '',
    async read(item, itemSignal) {
      const { driver, name: pool, status } = item;
      // For a directory that is not mounted, the server would report the size of the parent file system.
      if (status === 'Unavailable') throw new SourceError('unavailable', 'the server reports it as unavailable');
      // A pool that is not created on all members yet has no size, and no volumes.
      if (status === 'Pending' || status === 'Errored') return;
      const path = `/1.0/storage-pools/${encodeURIComponent(pool)}/resources`;
      const resources = await readResources(path, itemSignal).catch(ignoreMissing);
      // Some drivers without a size, such as cephobject, report 0.
      if (!resources?.space.total || status === UNREAD) return;
      emitPool(emit, { pool, driver, member }, resources);
      poolUse.push({ ...toPoolUse(item, resources), ...memberField });
    },
    onFailure(item, error) {
      const { driver, name: pool } = item;
      if (!isFaultOfPool(error)) return reportItemError(`storage pool ${pool}`, error, ['failedPools', 'poolUse']);
      emit(up, { pool, driver, member }, 0);
      if (errorStopsInstances(item)) {
        const isUnavailable = item.status === 'Unavailable' || undefined;
        failedPools.push({ name: pool, ...memberField, ...knownFacts({ isUnavailable }) });
        reportItemError(`storage pool ${pool}`, new OutOfServiceError(error));
      } else failedPools.push({ name: pool, ...memberField, managementError: systemMessage(describeError(error)) });
    },
  });
  return { failedPools, poolUse };
}

function toPoolUse(pool: StoragePool, { inodes, space }: PoolResources): PoolUseFacts {
  const spaceRatio = usedRatioOf(space);
  const usedRatio = Math.max(spaceRatio, usedRatioOf(inodes));
  const use = { name: pool.name, driver: pool.driver, sizeBytes: space.total, usedRatio };
  return {
    ...use,
    ...(usedRatio > spaceRatio && { spaceRatio }),
    ...(isThickPool(pool) && { isThick: true }),
    ...(mayBeThickPool(pool) && { mayBeThick: true }),
  };
}

/** A timeout, also one within the server, and a busy database say nothing about the pool. */
const isFaultOfPool = (error: unknown): boolean =>
  codeOf(error) === 'unavailable' &&
  !/answered 50[24]|deadline exceeded|database is locked|begin transaction/i.test(describeError(error));

const usedRatioOf = ({ total, used = 0 }: { readonly used?: number; readonly total: number } = { total: 0 }): number =>
  total > 0 ? used / total : 0;

/** Ignores the errors of pools that do not report their size, or that do not exist on this member. */
function ignoreMissing(error: unknown): undefined {
  if (!['unsupported', 'not_found'].includes(codeOf(error))) throw error;
}

function emitPool(
  emit: Emit,
  poolLabels: Readonly<Record<(typeof labels)[number], string>>,
  { inodes, space }: PoolResources,
): void {
  emit(up, poolLabels, 1);
  emit(size, poolLabels, space.total);
  // The server omits 0.
  emit(used, poolLabels, space.used ?? 0);
  if (!inodes || inodes.total === 0) return;
  emit(inodesTotal, poolLabels, inodes.total);
  emitKnown(emit, inodesUsed, poolLabels, inodes.used);
}

const isBlockVolume = (contentType = 'filesystem'): true | undefined => contentType !== 'filesystem' || undefined;

async function emitVolumes(
  { config, emit, reportItemError, signal }: Input,
  { cluster, listVolumes, member, pools }: PoolOptions,
): Promise<readonly VolumeUseFacts[]> {
  if (!cluster.hasExtension(fullVolumeExtension)) return [];
  const volumeUse: VolumeUseFacts[] = [];
  // On a standalone server, the label `member` is empty, as in the metrics of the collector `volumes`.
  const memberLabel = cluster.isClustered ? member : '';
  await readEach({
    // Skips Ceph pools, because the server counts all objects of an unmounted volume to calculate its usage.
    items: pools.filter(({ driver }) => driver !== 'ceph'),
    signal,
    timeoutMs: itemTimeoutMs(config),
    hasAnswered: true,
    async read({ driver, name: pool }, itemSignal) {
      // For CephFS, Incus reports the quota as the usage.
      const hasUsage = driver !== 'cephfs';
      for (const { backups, content_type, name: volume, project = 'default', state } of await listVolumes(
        pool,
        itemSignal,
      )) {
        const volumeLabels = { project, pool, volume, member: memberLabel };
        // The server omits unknown values and reports 0 for volumes without a size.
        const usedBytes = (hasUsage && state?.usage?.used) || undefined;
        const sizeBytes = state?.usage?.total || undefined;
        emitKnown(emit, volumeUsed, volumeLabels, usedBytes);
        emitKnown(emit, volumeSize, volumeLabels, sizeBytes);
        if (usedBytes)
          volumeUse.push({
            project,
            pool,
            name: volume,
            member: memberLabel,
            usedBytes,
            sizeBytes,
            isUpperBound: isBlockVolume(content_type),
          });
        emitKnown(emit, newestVolumeBackup, volumeLabels, newestCreatedAt(backups ?? []));
      }
    },
    onFailure: ({ name }, error) => reportItemError(`volumes of storage pool ${name}`, error, ['volumeUse']),
  });
  return volumeUse;
}
