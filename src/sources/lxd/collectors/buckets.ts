import { codeOf } from '../../../engine/errors.ts';
import { emitKnown, gauge, info } from '../../../engine/metric.ts';
import { maxAge } from '../../../protocols/lxd/ages.ts';
import type { StorageBucket } from '../../../protocols/lxd/api.ts';
import type { LxdCluster } from '../../../protocols/lxd/cluster.ts';
import { parseBytes } from '../../../protocols/lxd/limits.ts';
import { listPools } from '../../../protocols/lxd/pool-list.ts';
import { readEach } from '../../../protocols/lxd/read-each.ts';
import { type ClusterCollector, itemTimeoutMs } from './collector.ts';

const labels = ['project', 'pool', 'bucket', 'member'] as const;

const bucketInfo = info('lxd_bucket_info', { help: 'Storage buckets.', labels });
const sizeLimit = gauge('lxd_bucket_limit_bytes', { help: 'Size limit of the bucket.', labels });

export const buckets: ClusterCollector = {
  name: 'buckets',
  help: 'Storage buckets of all projects with their limits. Requires the API extension storage_buckets_all_projects (LXD 5.21.4, Incus 6).',
  scope: 'cluster',
  metrics: [bucketInfo, sizeLimit],
  async collect({ client, config, emit, reportItemError, signal }) {
    await client.topology(signal);
    if (!client.hasExtension('storage_buckets_all_projects')) return undefined;
    await readEach({
      items: await listPools(client, signal),
      signal,
      timeoutMs: itemTimeoutMs(config),
      async read({ name: pool }, deadline) {
        for (const bucket of await listBuckets(client, pool, deadline)) {
          const { location = '', name, project = 'default' } = bucket;
          const bucketLabels = { project, pool, bucket: name, member: location === 'none' ? '' : location };
          emit(bucketInfo, bucketLabels, 1);
          emitKnown(emit, sizeLimit, bucketLabels, parseBytes(bucket.config?.['size']));
        }
      },
      onFailure: ({ name }, error) => reportItemError(`buckets of storage pool ${name}`, error),
    });
    return undefined;
  },
};

/** Includes `not_found`, because a pool can be deleted after it was listed. */
const hasNoBuckets = (error: unknown): boolean => ['unsupported', 'not_found'].includes(codeOf(error));

/** Returns [] if the pool does not support buckets. Most types do not, and only this request's error reveals it. */
async function listBuckets(client: LxdCluster, pool: string, signal: AbortSignal): Promise<readonly StorageBucket[]> {
  const path = `/1.0/storage-pools/${encodeURIComponent(pool)}/buckets?recursion=1&all-projects=true`;
  try {
    return await client.getCached(path, signal, maxAge.list, (error) => (hasNoBuckets(error) ? maxAge.list : 0));
  } catch (error) {
    if (hasNoBuckets(error)) return [];
    throw error;
  }
}
