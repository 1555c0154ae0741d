import { decodeDaemons, decodeSockets } from './daemons.ts';
import { decodeClasses } from './device-classes.ts';
import { decodeHealth, FLAG_FAMILY_PREFIX } from './health.ts';
import { decodeImages, imageFamilyPrefixes } from './images.ts';
import { indexBy, scalarValue } from './lookup.ts';
import { decodeOsds } from './osds.ts';
import { decodePools, PG_FAMILY_PREFIX, POOL_FAMILY_PREFIX, unnamedPools } from './pools.ts';
import type { Samples } from './samples.ts';

const COLLECT_COUNT_FAMILY = 'ceph_prometheus_collect_duration_seconds_count';
const COMMIT_FAMILY = 'ceph_paxos_commit';

const decodedFamilies = new Set([
  ...['ceph_health_status', 'ceph_health_detail', 'ceph_daemon_health_metrics', 'ceph_daemon_socket_up'],
  ...['ceph_num_objects_degraded', 'ceph_num_objects_misplaced', 'ceph_num_objects_unfound'],
  ...['ceph_mon_metadata', 'ceph_mon_quorum_status', 'ceph_mgr_metadata', 'ceph_mgr_status'],
  ...['ceph_mds_metadata', 'ceph_fs_metadata', COLLECT_COUNT_FAMILY, COMMIT_FAMILY],
  ...['ceph_cluster_total_bytes', 'ceph_cluster_total_used_raw_bytes'],
  ...['ceph_cluster_by_class_total_bytes', 'ceph_cluster_by_class_total_used_raw_bytes'],
  ...['ceph_osd_metadata', 'ceph_osd_up', 'ceph_osd_in', 'ceph_osd_stat_bytes', 'ceph_osd_stat_bytes_used'],
  ...['ceph_osd_numpg', 'ceph_osd_commit_latency_ms', 'ceph_osd_apply_latency_ms'],
  ...['ceph_osd_nearfull_ratio', 'ceph_osd_full_ratio', 'ceph_disk_occupation'],
  ...['ceph_osd_op_r_latency_sum', 'ceph_osd_op_r_latency_count'],
  ...['ceph_osd_op_w_latency_sum', 'ceph_osd_op_w_latency_count'],
  ...['ceph_bluestore_commit_lat_sum', 'ceph_bluestore_commit_lat_count'],
  ...['ceph_bluestore_txc_commit_lat_sum', 'ceph_bluestore_txc_commit_lat_count'],
]);

const decodedFamilyPrefixes = [FLAG_FAMILY_PREFIX, POOL_FAMILY_PREFIX, PG_FAMILY_PREFIX, ...imageFamilyPrefixes];

/** Whether the functions in this file read the metric family. */
export const isDecodedFamily = (family: string): boolean =>
  decodedFamilies.has(family) || decodedFamilyPrefixes.some((prefix) => family.startsWith(prefix));

/** Decoded metrics of a cluster. */
export type Cluster = ReturnType<typeof decodeCluster>;

export function decodeCluster(samples: Samples) {
  const osds = decodeOsds(samples);
  return {
    health: decodeHealth(samples),
    osds,
    /** The metadata of each OSD about its disks. */
    diskLabels: (samples.get('ceph_disk_occupation') ?? []).map(({ labels }) => labels),
    pools: decodePools(samples),
    unnamedPools: unnamedPools(samples),
    daemons: decodeDaemons(samples),
    sockets: decodeSockets(samples),
    images: decodeImages(samples),
    sizeBytes: scalarValue(samples, 'ceph_cluster_total_bytes'),
    usedBytes: scalarValue(samples, 'ceph_cluster_total_used_raw_bytes'),
    classes: decodeClasses(samples, osds),
    /** Usage at which an OSD is nearfull or full. Managers expose these ratios since 20.2. */
    ratios: {
      nearfull: scalarValue(samples, 'ceph_osd_nearfull_ratio'),
      full: scalarValue(samples, 'ceph_osd_full_ratio'),
    },
  };
}

/**
 * Returns how often the manager has collected its metrics. If the manager loses all monitors, this number stops
 * increasing, and its metrics no longer change.
 */
export const countCollections = (samples: Samples): number | undefined =>
  indexBy(samples, COLLECT_COUNT_FAMILY, 'method').get('get_health');

/** Number of Paxos commits of each monitor since its start. */
export const countCommits = (samples: Samples): ReadonlyMap<string, number> =>
  new Map(
    [...indexBy(samples, COMMIT_FAMILY, 'ceph_daemon')].flatMap(([daemon, count]) => {
      // Early releases of ceph-exporter call the daemon `ceph-mon.a`.
      const [, monitor] = /^(?:ceph-)?mon\.(.+)$/.exec(daemon) ?? [];
      return monitor === undefined ? [] : [[monitor, count] as const];
    }),
  );

/** By the time a manager has collected its metrics this many times, the OSDs have reported to it. */
const WARM_UP_COLLECTIONS = 3;

/**
 * After a failover, the new manager has no reports from OSDs yet. At first it reports a capacity of 0, all placement
 * groups as unknown, and counters of 0. After three collections, such values mean that no OSD is reachable.
 */
export const isAwaitingOsdReports = (samples: Samples): boolean =>
  scalarValue(samples, 'ceph_cluster_total_bytes') === 0 &&
  (countCollections(samples) ?? WARM_UP_COLLECTIONS) < WARM_UP_COLLECTIONS &&
  (samples.get('ceph_osd_up') ?? []).some(({ value }) => value === 1);
