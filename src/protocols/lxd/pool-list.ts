import { codeOf } from '../../engine/errors.ts';
import { maxAge } from './ages.ts';
import type { StoragePool } from './api.ts';
import type { LxdCluster } from './cluster.ts';
import type { LxdMember } from './member.ts';
import type { LxdApi } from './server.ts';

const PATH = '/1.0/storage-pools';

/** Whether the error may come from the pool itself, not from the connection or a missing permission. */
const isPoolError = (error: unknown): boolean => ['timeout', 'unavailable'].includes(codeOf(error));

/** Only pool errors are cached, because each request to a hanging pool leaves a stuck process on the server. */
export const poolErrorTtlMs = (error: unknown): number => (isPoolError(error) ? maxAge.list : 0);

/** The list of a standalone server includes the status of the pools, which changes without an event. */
export const listPools = (cluster: LxdCluster, signal: AbortSignal): Promise<readonly StoragePool[]> =>
  withPerPoolFallback(
    cluster,
    cluster.getCached(`${PATH}?recursion=1`, signal, cluster.isClustered ? undefined : maxAge.list),
    signal,
  );

/**
 * Returns the pool with its status and configuration on a member. In a cluster, the list has a pool as `Created` even if the member
 * could not mount it. The listed status remains if the identity or the server does not allow this request.
 */
export async function withStatusOn(member: LxdMember, pool: StoragePool, signal: AbortSignal): Promise<StoragePool> {
  if (!member.cluster.isClustered || pool.status !== 'Created') return pool;
  const path = `${PATH}/${encodeURIComponent(pool.name)}`;
  const request = () => member.get<StoragePool>(path, signal, { target: member.name });
  const local = await member.memo
    .read(path, maxAge.list, request, () => maxAge.list)
    .catch((error: unknown) => {
      if (!['forbidden', 'not_found', 'unsupported'].includes(codeOf(error))) throw error;
    });
  return {
    ...pool,
    ...(local?.config && { config: local.config }),
    ...(local?.status === 'Unavailable' && { status: local.status }),
  };
}

/**
 * Returns the result of `list`. If it fails because the server cannot load one of the pools, such as a ZFS pool without
 * the kernel module, reads each pool separately.
 */
export async function withPerPoolFallback(
  api: Pick<LxdApi, 'get'>,
  list: Promise<readonly StoragePool[]>,
  signal: AbortSignal,
): Promise<readonly StoragePool[]> {
  try {
    return await list;
  } catch (error) {
    if (codeOf(error) !== 'unavailable') throw error;
    const urls = await api.get<readonly string[]>(PATH, signal);
    const names = urls.flatMap((url) => /\/storage-pools\/([^/?]+)/.exec(url)?.[1] ?? []).map(decodeURIComponent);
    const pools = (await Promise.all(names.map((name) => readPool(api, name, signal)))).flat();
    // Without any pool, none has caused the error.
    if (pools.length === 0) throw error;
    return pools;
  }
}

/** Returns an empty list if the pool was deleted. */
async function readPool(api: Pick<LxdApi, 'get'>, name: string, signal: AbortSignal): Promise<StoragePool[]> {
  try {
    return [await api.get<StoragePool>(`${PATH}/${encodeURIComponent(name)}`, signal)];
  } catch (error) {
    if (codeOf(error) === 'not_found') return [];
    if (codeOf(error) !== 'unavailable') throw error;
    return [{ name, driver: '' }];
  }
}
