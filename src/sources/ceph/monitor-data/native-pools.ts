import type { OsdMapPool } from '../../../protocols/ceph-monitor/answers/osd-map.ts';
import { numberIn } from '../../../protocols/json.ts';
import { type NativeFamily, nativeFamily } from './native-family.ts';
import type { MonitorData } from './reader.ts';

/** Pool statistics of `ceph df` that managers expose as `ceph_pool_NAME`. */
const dfStatNames = [
  ...['max_avail', 'avail_raw', 'stored', 'stored_raw', 'objects', 'dirty', 'bytes_used', 'percent_used'],
  ...['rd', 'rd_bytes', 'wr', 'wr_bytes', 'compress_bytes_used', 'compress_under_bytes'],
];
const counterNames = new Set(['rd', 'rd_bytes', 'wr', 'wr_bytes']);

/** Builds the pool and capacity metrics. Omits placement group states, because `ceph status` has none by pool. */
export function* nativePools(monitorData: MonitorData, hasCurrentUsage: boolean): Generator<NativeFamily> {
  const { osdMap } = monitorData.answers;
  if (osdMap) yield* poolSettings(osdMap.pools);
  if (hasCurrentUsage) yield* poolUsage(monitorData.answers);
}

function* poolSettings(pools: readonly OsdMapPool[]): Generator<NativeFamily> {
  const family = (name: string, help: string, read: (pool: OsdMapPool) => number | undefined) => {
    const samples = pools.map((pool) => [{ pool_id: String(pool.id) }, read(pool)] as const);
    return nativeFamily(name, 'gauge', help, samples);
  };
  const metadata = pools.map(({ id, name, size, erasure }) => {
    const copies = size === undefined ? '' : `replica:${size}`;
    const description = erasure ? `ec:${erasure.data}+${erasure.coding}` : copies;
    return [{ pool_id: String(id), name, type: erasure ? 'erasure' : 'replicated', description }, 1] as const;
  });
  yield nativeFamily('ceph_pool_metadata', 'untyped', 'POOL Metadata', metadata);
  yield family('ceph_pg_total', 'PG Total Count per Pool', ({ pgs }) => pgs);
  yield family('ceph_pool_quota_bytes', 'DF pool quota_bytes', ({ quotaBytes }) => quotaBytes);
  yield family('ceph_pool_quota_objects', 'DF pool quota_objects', ({ quotaObjects }) => quotaObjects);
}

function* poolUsage({ capacity, poolActivity, status }: MonitorData['answers']): Generator<NativeFamily> {
  const clusterGauge = (name: string, help: string, value: number | undefined) =>
    nativeFamily(name, 'gauge', help, [[{}, value]]);
  if (capacity) {
    yield clusterGauge('ceph_cluster_total_bytes', 'DF total_bytes', capacity.sizeBytes);
    yield clusterGauge('ceph_cluster_total_used_bytes', 'DF total_used_bytes', capacity.usedDataBytes);
    yield clusterGauge('ceph_cluster_total_used_raw_bytes', 'DF total_used_raw_bytes', capacity.usedBytes);
    for (const [name, key] of [['total_bytes', 'sizeBytes'] as const, ['total_used_raw_bytes', 'usedBytes'] as const]) {
      const samples = capacity.classes.map((usage) => [{ device_class: usage.name }, usage[key]] as const);
      yield nativeFamily(`ceph_cluster_by_class_${name}`, 'gauge', `DF ${name}`, samples);
    }
    for (const name of dfStatNames) {
      const samples = [...capacity.pools].map(
        ([id, stats]) => [{ pool_id: String(id) }, numberIn(stats, name)] as const,
      );
      yield nativeFamily(`ceph_pool_${name}`, counterNames.has(name) ? 'counter' : 'gauge', `DF pool ${name}`, samples);
    }
  }
  for (const key of ['bytes', 'objects'] as const) {
    const samples = [...(poolActivity ?? [])].map(([id, rate]) => [{ pool_id: String(id) }, rate[key]] as const);
    const name = `recovering_${key}_per_sec`;
    yield nativeFamily(`ceph_pool_${name}`, 'gauge', `OSD pool stats: ${name}`, samples);
  }
  if (!status) return;
  yield clusterGauge('ceph_num_objects_degraded', 'Number of degraded objects', status.degradedObjects);
  yield clusterGauge('ceph_num_objects_misplaced', 'Number of misplaced objects', status.misplacedObjects);
  yield clusterGauge('ceph_num_objects_unfound', 'Number of unfound objects', status.unfoundObjects);
}
