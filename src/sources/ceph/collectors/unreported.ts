import type { Cluster } from '../../../protocols/ceph/manager/cluster.ts';
import type { ReadCommand } from '../../../protocols/ceph-monitor/commands.ts';
import { readCommands, remedyForOldKey, requiredCapabilities } from '../../../protocols/ceph-monitor/commands.ts';
import type { Reading } from '../client.ts';
import type { CephSettings } from '../config.ts';
import type { UnreportedValue } from '../facts.ts';
import type { CephCollector } from './collector.ts';

interface OptionalData extends Omit<UnreportedValue, 'remedy'> {
  isUnreported(cluster: Cluster, reading: Reading): boolean;
  remedy(config: CephSettings, reading: Reading): string;
}

const prefixed = (...names: string[]): readonly string[] => names.map((name) => `rackwatch_ceph_${name}`);

/**
 * Since Reef, managers omit performance counters by default. cephadm starts a ceph-exporter on each host, but
 * MicroCeph has none. Ceph advises against the counters of the manager where exporters run.
 */
function perfCounterRemedy({ exporters }: CephSettings, reading: Reading): string {
  const unreachable = [...reading.exporters].flatMap(([url, failure]) => (failure ? [new URL(url).host] : []));
  if (unreachable.length > 0) return `start the ceph-exporter that does not answer: ${unreachable.join(', ')}`;
  if (exporters.length > 0) return 'list the other ceph-exporters under exporters:';
  return 'list every ceph-exporter (port 9926) under exporters:. If there is none, as in MicroCeph, run: ceph config set mgr mgr/prometheus/exclude_perf_counters false';
}

const optionalData: readonly OptionalData[] = [
  {
    subject: 'osd_usage',
    what: 'how full each OSD is, and how many placement groups it has',
    metrics: [
      ...prefixed('osd_size_bytes', 'osd_used_bytes', 'osd_used_ratio', 'osd_deviation_ratio', 'osd_pgs'),
      'rackwatch_survives_osd_loss',
    ],
    // OSDs that are out have no size.
    isUnreported: ({ osds }) =>
      osds.some(({ in: isIn, sizeBytes, up }) => up && isIn !== false && sizeBytes === undefined),
    remedy: perfCounterRemedy,
  },
  {
    subject: 'osd_latency',
    what: 'how long operations take on each OSD',
    metrics: ['osd_operation_latency_seconds', 'osd_bluestore_commit_latency_seconds'].flatMap((name) =>
      prefixed(name, `${name}_sum`, `${name}_count`),
    ),
    isUnreported: ({ osds }) => osds.some(({ readLatency, up, writeLatency }) => up && !readLatency && !writeLatency),
    remedy: perfCounterRemedy,
  },
  {
    subject: 'rbd_images',
    what: 'reads, writes and latency of each RBD image',
    metrics: prefixed('rbd_operations_total', 'rbd_bytes_total', 'rbd_latency_seconds'),
    isUnreported: ({ images, pools }) => images.length === 0 && pools.length > 0,
    remedy: () => 'ceph config set mgr mgr/prometheus/rbd_stats_pools POOL,POOL',
  },
  {
    subject: 'monitors',
    what: 'whether each monitor is reachable, so a lost quorum is not detected',
    metrics: prefixed('mon_reachable', 'mon_address_reachable', 'mons_reachable'),
    isUnreported: (_, { monitors }) => monitors.length === 0,
    remedy: () => 'list the monitors under monitors:',
  },
  {
    subject: 'monitors_word',
    what: 'data that only the monitors have: details and mutes of health checks, a crashed MDS without a standby, placement of pools and whether they survive the loss of a host, the age of blocked operations, elections, clock offsets, crashes, the log, evicted clients, device wear, versions',
    metrics: [
      ...prefixed('manager_differences', 'mon_leader', 'quorum_age_seconds', 'mon_clock_offset_seconds'),
      // Omits the placement group metrics, because their alert also works with the managers' metrics.
      ...prefixed('health_check_count', 'mds_state', 'filesystem_ranks_wanted', 'crashes_new'),
      ...prefixed('daemons', 'pool_copies', 'pool_min_copies', 'pool_layout_info'),
    ],
    isUnreported: (_, { receivedMonitorData }) => receivedMonitorData === undefined,
    remedy: ({ monitor_user: user }) =>
      `set monitor_keyring to the file that this command writes: ceph auth get-or-create ${user} mon '${requiredCapabilities}' -o /etc/rackwatch/ceph.${user}.keyring`,
  },
];

function describeRefusal({ optional, prefix }: ReadCommand, { monitor_user: user }: CephSettings) {
  const remedy = remedyForOldKey(user);
  return optional ? [{ ...optional, reason: `the key does not allow "${prefix}"`, remedy }] : [];
}

export const unreported: CephCollector = {
  name: 'gaps',
  provesReachable: false,
  help: 'Metrics that the cluster does not provide because of its configuration, and the command that enables them. Used by `rackwatch doctor`, the page Monitoring and `rackwatch_untold`.',
  metrics: [],
  async collect({ client, config, signal }) {
    const reading = await client.read(signal);
    const { metrics: clusterMetrics } = reading;
    // If there are no data at all, the other collectors report the failure.
    if (!clusterMetrics) return { unreported: [] };
    const missing = optionalData.filter(({ isUnreported }) => isUnreported(clusterMetrics.cluster, reading));
    return {
      refusedCommands:
        reading.receivedMonitorData?.refused.flatMap((name) => describeRefusal(readCommands[name], config)) ?? [],
      unreported: missing.map(({ metrics, remedy, subject, what }) => ({
        subject,
        what,
        metrics,
        remedy: remedy(config, reading),
      })),
    };
  },
};
