import { codeOf } from '../../engine/errors.ts';
import { maxAge } from './ages.ts';
import type { ClusterMember, FullStorageVolume, StoragePool, StorageVolume } from './api.ts';
import type { LxdCluster } from './cluster.ts';
import type { LxdMember } from './member.ts';
import { poolErrorTtlMs } from './pool-list.ts';

/**
 * With this extension, Incus 6.19 and later return snapshots, backups and usage of all volumes of a pool at once, and
 * the plain list omits snapshots. LXD and earlier releases of Incus list snapshots as VOLUME/SNAPSHOT.
 */
export const fullVolumeExtension = 'storage_volume_full';

const pathOf = (pool: string): string => `/1.0/storage-pools/${encodeURIComponent(pool)}/volumes/custom`;

/** Incus 7.0 fails to report the usage of a CephFS volume without a quota, and then also fails the whole list. */
const isQuotaMissing = (error: unknown): boolean =>
  error instanceof Error && error.message.includes('getfattr -n ceph.quota.max_bytes');

/** Lists the volumes of a shared pool with their usage. */
export async function listSharedVolumes(
  cluster: LxdCluster,
  pool: string,
  signal: AbortSignal,
): Promise<readonly FullStorageVolume[]> {
  const path = `${pathOf(pool)}?recursion=2&all-projects=true`;
  try {
    return await cluster.getCached(path, signal, maxAge.state, poolErrorTtlMs);
  } catch (error) {
    if (!isQuotaMissing(error)) throw error;
    const fieldsOf = ({ config }: StorageVolume) => ['snapshots', 'backups', ...(config?.['size'] ? ['state'] : [])];
    return listWithFields(cluster, pool, fieldsOf, signal);
  }
}

const listPlain = (cluster: LxdCluster, pool: string, signal: AbortSignal): Promise<readonly StorageVolume[]> =>
  cluster.getCached(`${pathOf(pool)}?recursion=1&all-projects=true`, signal);

/** Reads fields of the full list, such as `snapshots`, with one request per volume and field. */
async function listWithFields(
  cluster: LxdCluster,
  pool: string,
  fieldsOf: (volume: StorageVolume) => readonly string[],
  signal: AbortSignal,
): Promise<readonly FullStorageVolume[]> {
  const readField = async ({ name, project = 'default' }: StorageVolume, field: string) => {
    const path = `${pathOf(pool)}/${encodeURIComponent(name)}/${field}?recursion=1&project=${encodeURIComponent(project)}`;
    return [field, await cluster.getCached(path, signal, maxAge.state)] as const;
  };
  const results = await Promise.all(
    (await listPlain(cluster, pool, signal)).map(async (volume) => {
      try {
        const fields = await Promise.all(fieldsOf(volume).map((field) => readField(volume, field)));
        return [{ ...volume, ...Object.fromEntries(fields) }];
      } catch (error) {
        // The volume was deleted after the list was read.
        if (codeOf(error) === 'not_found') return [];
        throw error;
      }
    }),
  );
  return results.flat();
}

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
  if (!cluster.hasExtension(fullVolumeExtension)) return joinSnapshots(await listPlain(cluster, pool.name, signal));
  // Avoids the full list for Ceph: to report the usage, the server would count all objects of unmounted volumes.
  if (pool.driver === 'ceph') return listWithFields(cluster, pool.name, () => ['snapshots'], signal);
  return listSharedVolumes(cluster, pool.name, signal);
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
