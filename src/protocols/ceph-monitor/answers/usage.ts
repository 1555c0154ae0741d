import {
  entriesIn,
  indexObjects,
  numberIn,
  objectIn,
  objectsIn,
  objectsOf,
  requireObject,
  textIn,
} from '../../json.ts';

const KIB = 1024;

/** Decodes `df detail`. The monitor answers with the figures that the active manager last reported. */
export function decodeCapacity(answer: unknown) {
  const df = requireObject(answer, 'df');
  const stats = objectIn(df, 'stats');
  return {
    sizeBytes: numberIn(stats, 'total_bytes'),
    usedBytes: numberIn(stats, 'total_used_raw_bytes'),
    /** Excludes space that BlueStore has not allocated to objects, so it is slightly smaller than `usedBytes`. */
    usedDataBytes: numberIn(stats, 'total_used_bytes'),
    classes: entriesIn(df, 'stats_by_class').map(([name, usage]) => ({
      name,
      sizeBytes: numberIn(usage, 'total_bytes'),
      usedBytes: numberIn(usage, 'total_used_raw_bytes'),
    })),
    /** `stats` of each pool as Ceph returns them, by pool number. */
    pools: indexObjects(objectsIn(df, 'pools'), 'id', (pool) => objectIn(pool, 'stats')),
  };
}

/** Decodes `osd df`, by OSD number. The size is 0 until an OSD has started for the first time. */
export const decodeOsdUsage = (answer: unknown) =>
  indexObjects(objectsIn(requireObject(answer, 'osd df'), 'nodes'), 'id', (node) => {
    const [size, used] = [numberIn(node, 'kb') || undefined, numberIn(node, 'kb_used')];
    const usedBytes = size === undefined || used === undefined ? undefined : used * KIB;
    return { sizeBytes: size && size * KIB, usedBytes, pgs: numberIn(node, 'pgs') };
  });

/** Decodes `osd perf`, by OSD number. */
export const decodeOsdLatency = (answer: unknown) =>
  indexObjects(objectsIn(objectIn(requireObject(answer, 'osd perf'), 'osdstats'), 'osd_perf_infos'), 'id', (info) => {
    const stats = objectIn(info, 'perf_stats');
    return { commitMs: numberIn(stats, 'commit_latency_ms'), applyMs: numberIn(stats, 'apply_latency_ms') };
  });

/** Decodes `osd pool stats`: recovery per second, by pool number. Ceph omits the rates if a pool is not recovering. */
export const decodePoolActivity = (answer: unknown) =>
  indexObjects(objectsOf(answer), 'pool_id', (pool) => {
    const rate = objectIn(pool, 'recovery_rate');
    const bytes = numberIn(rate, 'recovering_bytes_per_sec') ?? 0;
    return { bytes, objects: numberIn(rate, 'recovering_objects_per_sec') ?? 0 };
  });

/** Decodes `status`: the number of placement groups in each state. */
export function decodePgStates(answer: unknown) {
  const map = objectIn(requireObject(answer, 'status'), 'pgmap');
  const byState = new Map<string, number>();
  for (const group of objectsIn(map, 'pgs_by_state')) {
    for (const state of new Set((textIn(group, 'state_name') ?? '').split('+')))
      byState.set(state, (byState.get(state) ?? 0) + (numberIn(group, 'count') ?? 0));
  }
  // Ceph omits counts of 0.
  return {
    total: numberIn(map, 'num_pgs'),
    /** A placement group in several states is counted in each. */
    byState,
    degradedObjects: numberIn(map, 'degraded_objects') ?? 0,
    misplacedObjects: numberIn(map, 'misplaced_objects') ?? 0,
    unfoundObjects: numberIn(map, 'unfound_objects') ?? 0,
  };
}
