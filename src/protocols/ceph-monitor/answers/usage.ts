import { entriesAt, indexItems, itemAt, itemsAt, itemsOf, numberAt, requireItem, textAt } from './json.ts';

const KIB = 1024;

/** Decodes `df detail`. The monitor answers with the figures that the active manager last reported. */
export function decodeCapacity(answer: unknown) {
  const df = requireItem(answer, 'df');
  const stats = itemAt(df, 'stats');
  return {
    sizeBytes: numberAt(stats, 'total_bytes'),
    usedBytes: numberAt(stats, 'total_used_raw_bytes'),
    /** Excludes space that BlueStore has not allocated to objects, so it is slightly smaller than `usedBytes`. */
    usedDataBytes: numberAt(stats, 'total_used_bytes'),
    classes: entriesAt(df, 'stats_by_class').map(([name, usage]) => ({
      name,
      sizeBytes: numberAt(usage, 'total_bytes'),
      usedBytes: numberAt(usage, 'total_used_raw_bytes'),
    })),
    /** `stats` of each pool as Ceph returns them, by pool number. */
    pools: indexItems(itemsAt(df, 'pools'), 'id', (pool) => itemAt(pool, 'stats')),
  };
}

/** Decodes `osd df`, by OSD number. The size is 0 until an OSD has started for the first time. */
export const decodeOsdUsage = (answer: unknown) =>
  indexItems(itemsAt(requireItem(answer, 'osd df'), 'nodes'), 'id', (node) => {
    const [size, used] = [numberAt(node, 'kb') || undefined, numberAt(node, 'kb_used')];
    const usedBytes = size === undefined || used === undefined ? undefined : used * KIB;
    return { sizeBytes: size && size * KIB, usedBytes, pgs: numberAt(node, 'pgs') };
  });

/** Decodes `osd perf`, by OSD number. */
export const decodeOsdLatency = (answer: unknown) =>
  indexItems(itemsAt(itemAt(requireItem(answer, 'osd perf'), 'osdstats'), 'osd_perf_infos'), 'id', (info) => {
    const stats = itemAt(info, 'perf_stats');
    return { commitMs: numberAt(stats, 'commit_latency_ms'), applyMs: numberAt(stats, 'apply_latency_ms') };
  });

/** Decodes `osd pool stats`: recovery per second, by pool number. Ceph omits the rates if a pool is not recovering. */
export const decodePoolActivity = (answer: unknown) =>
  indexItems(itemsOf(answer), 'pool_id', (pool) => {
    const rate = itemAt(pool, 'recovery_rate');
    const bytes = numberAt(rate, 'recovering_bytes_per_sec') ?? 0;
    return { bytes, objects: numberAt(rate, 'recovering_objects_per_sec') ?? 0 };
  });

/** Decodes `status`: the number of placement groups in each state. */
export function decodePgStates(answer: unknown) {
  const map = itemAt(requireItem(answer, 'status'), 'pgmap');
  const byState = new Map<string, number>();
  for (const group of itemsAt(map, 'pgs_by_state')) {
    for (const state of new Set((textAt(group, 'state_name') ?? '').split('+')))
      byState.set(state, (byState.get(state) ?? 0) + (numberAt(group, 'count') ?? 0));
  }
  // Ceph omits counts of 0.
  return {
    total: numberAt(map, 'num_pgs'),
    /** A placement group in several states is counted in each. */
    byState,
    degradedObjects: numberAt(map, 'degraded_objects') ?? 0,
    misplacedObjects: numberAt(map, 'misplaced_objects') ?? 0,
    unfoundObjects: numberAt(map, 'unfound_objects') ?? 0,
  };
}
