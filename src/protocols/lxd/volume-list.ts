import { codeOf } from '../../engine/errors.ts';
import { maxAge } from './ages.ts';
import type { ClusterMember, FullStorageVolume, Snapshot, StoragePool, StorageVolume } from './api.ts';
import type { LxdCluster } from './cluster.ts';
import type { LxdMember } from './member.ts';
import { poolErrorTtlMs } from './pool-list.ts';

/**
 * With this extension, Incus 6.19 and later return snapshots, backups and usage of all volumes of a pool at once, and
 * the plain list omits snapshots. LXD and earlier releases of Incus list snapshots as VOLUME/SNAPSHOT.
 */
export const fullVolumeExtension = 'storage_volume_full';

const pathOf = (pool: string): string => `/1.0/storage-pools/${encodeURIComponent(pool)}/volumes/custom`;

/** Lists the volumes of a shared pool with their usage. */
export const listSharedVolumes = (
  cluster: LxdCluster,
  pool: string,
  signal: AbortSignal,
): Promise<readonly FullStorageVolume[]> =>
  cluster.getCached(`${pathOf(pool)}?recursion=2&all-projects=true`, signal, maxAge.state, poolErrorTtlMs);

/**
 * Lists the volumes of one member with their usage. If the list included other members, the server would open a
 * connection for each of their volumes.
 */
export function listMemberVolumes(
  member: LxdMember,
  pool: string,
  signal: AbortSignal,
): Promise<readonly FullStorageVolume[]> {
  const path = pathOf(pool);
  const query = { recursion: 2, 'all-projects': true, target: member.cluster.isClustered ? member.name : undefined };
  return member.memo.read(path, maxAge.state, () => member.get(path, signal, query), poolErrorTtlMs);
}

/** The scope of one volume list: a whole pool, or a local pool on one member. */
export interface PoolScope {
  readonly pool: StoragePool;
  readonly member?: LxdMember;
}

/** Returns one scope per pool. With `storage_volume_full`, a local pool has one scope per online member. */
export function poolScopes(
  cluster: LxdCluster,
  pools: readonly StoragePool[],
  members: readonly ClusterMember[],
): readonly PoolScope[] {
  const offline = new Set(members.filter(({ status }) => status === 'Offline').map(({ server_name: name }) => name));
  return pools.flatMap((pool): readonly PoolScope[] =>
    cluster.hasExtension(fullVolumeExtension) && !cluster.isShared(pool)
      ? cluster.members.filter(({ name }) => !offline.has(name)).map((member) => ({ pool, member }))
      : [{ pool }],
  );
}

/** Lists volumes with their snapshots. */
export async function listVolumesWithSnapshots(
  cluster: LxdCluster,
  { member, pool }: PoolScope,
  signal: AbortSignal,
): Promise<readonly FullStorageVolume[]> {
  if (member) return listMemberVolumes(member, pool.name, signal);
  const hasFullList = cluster.hasExtension(fullVolumeExtension);
  // Avoids the full list for Ceph: to report the usage, the server would count all objects of unmounted volumes.
  if (hasFullList && pool.driver !== 'ceph') return listSharedVolumes(cluster, pool.name, signal);
  const path = pathOf(pool.name);
  const volumes = await cluster.getCached<readonly StorageVolume[]>(`${path}?recursion=1&all-projects=true`, signal);
  if (!hasFullList) return joinSnapshots(volumes);
  const results = await Promise.all(
    volumes.map(async (volume) => {
      const query = `recursion=1&project=${encodeURIComponent(volume.project ?? 'default')}`;
      const snapshotPath = `${path}/${encodeURIComponent(volume.name)}/snapshots?${query}`;
      try {
        return [
          { ...volume, snapshots: await cluster.getCached<readonly Snapshot[]>(snapshotPath, signal, maxAge.state) },
        ];
      } catch (error) {
        // The volume was deleted after the list was read.
        if (codeOf(error) === 'not_found') return [];
        throw error;
      }
    }),
  );
  return results.flat();
}

/** Assigns the snapshots in a list, named VOLUME/SNAPSHOT, to their volumes. */
function joinSnapshots(list: readonly StorageVolume[]): readonly FullStorageVolume[] {
  const keyOf = ({ location = '', name, project = 'default' }: StorageVolume) =>
    JSON.stringify([project, location, name.split('/')[0]]);
  const volumes = list.filter(({ name }) => !name.includes('/'));
  const snapshots = new Map(volumes.map((volume) => [keyOf(volume), [] as StorageVolume[]]));
  for (const entry of list) if (entry.name.includes('/')) snapshots.get(keyOf(entry))?.push(entry);
  return volumes.map((volume) => ({ ...volume, snapshots: snapshots.get(keyOf(volume)) ?? [] }));
}
