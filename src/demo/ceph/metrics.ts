import { sumOf } from '../../engine/lists.ts';
import { voters } from '../rack.ts';
import { type CephCluster, VERSION } from './cluster.ts';
import { writeImageMetrics } from './image-metrics.ts';
import { MetricsWriter } from './metrics-writer.ts';
import { writeOsdMetrics } from './osd-metrics.ts';
import { FILESYSTEM, writePoolMetrics } from './pool-metrics.ts';

/** Ceph's prometheus module collects on a timer, not on request. The interval is divided by `RackState.speed`. */
const COLLECT_INTERVAL_MS = 15_000;

const osdFlags = 'noup nodown noout noin nobackfill norebalance norecover noscrub nodeep_scrub'.split(' ');

/** The metrics that describe the cluster. */
export function renderMetrics(cluster: CephCluster, activeManager: string): string {
  const writer = new MetricsWriter();
  writeHealth(writer, cluster);
  writeDaemons(writer, cluster, activeManager);
  writeOsdMetrics(writer, cluster);
  writePoolMetrics(writer, cluster);
  writeImageMetrics(writer, cluster.state);
  return writer.text;
}

/** The end of the page: the number of collections. */
export function renderCollections(cluster: CephCluster, activeManager: string): string {
  const writer = new MetricsWriter();
  const { clock, speed } = cluster.state;
  const uptimeMs = clock.now() - cluster.state.bootedAt(activeManager);
  const collections = Math.floor((uptimeMs * speed) / COLLECT_INTERVAL_MS);
  writer.average(
    'prometheus_collect_duration_seconds',
    'The sum of seconds took to collect all metrics of this exporter',
    [
      [{ method: 'get_health' }, collections * 0.0012, collections],
      [{ method: 'get_osd_stats' }, collections * 0.0017, collections],
    ],
  );
  return writer.end();
}

function writeHealth(writer: MetricsWriter, cluster: CephCluster): void {
  const checks = cluster.listChecks();
  const activeChecks = checks.filter(({ isActive }) => isActive);
  const hasError = activeChecks.some(({ severity }) => severity === 'HEALTH_ERR');
  const status = hasError ? 2 : Math.min(activeChecks.length, 1);
  writer.singleSample('health_status', 'untyped', 'Cluster health status', status);
  writer.family(
    'health_detail',
    'gauge',
    'healthcheck status by type (0=inactive, 1=active)',
    checks.map(({ isActive, name, severity }) => [{ name, severity }, isActive ? 1 : 0]),
  );
  const slowOps = sumOf([...cluster.state.faults.slowOps.values()], (count) => count);
  writer.singleSample(
    'healthcheck_slow_ops',
    'gauge',
    'OSD or Monitor requests taking a long time to process',
    slowOps,
  );
  const { flags } = cluster;
  for (const flag of osdFlags)
    writer.singleSample(`osd_flag_${flag}`, 'untyped', `OSD Flag ${flag}`, flags.has(flag) ? 1 : 0);
}

function writeDaemons(writer: MetricsWriter, cluster: CephCluster, activeManager: string): void {
  const { activeMds, mdsMembers, monitorMembers, state } = cluster;
  const managers = voters.map(({ name }) => name).filter((name) => state.isReachable(name));
  writer.family(
    'mon_quorum_status',
    'gauge',
    'Monitors in quorum',
    voters.map(({ name }) => [{ ceph_daemon: `mon.${name}` }, monitorMembers.includes(name) ? 1 : 0]),
  );
  writer.family(
    'mon_metadata',
    'untyped',
    'MON Metadata',
    voters.map(({ address, name }, rank) => [
      { ceph_daemon: `mon.${name}`, hostname: name, public_addr: address, rank, ceph_version: VERSION },
      1,
    ]),
  );
  writer.family(
    'mgr_metadata',
    'gauge',
    'MGR metadata',
    managers.map((name) => [{ ceph_daemon: `mgr.${name}`, hostname: name, ceph_version: VERSION }, 1]),
  );
  writer.family(
    'mgr_status',
    'gauge',
    'MGR status (0=standby, 1=active)',
    managers.map((name) => [{ ceph_daemon: `mgr.${name}` }, name === activeManager ? 1 : 0]),
  );
  writer.family('fs_metadata', 'untyped', 'FS Metadata', [
    [
      { data_pools: FILESYSTEM.dataPoolId, fs_id: 1, metadata_pool: FILESYSTEM.metadataPoolId, name: FILESYSTEM.name },
      1,
    ],
  ]);
  writer.family(
    'mds_metadata',
    'untyped',
    'MDS Metadata',
    voters
      .filter(({ name }) => mdsMembers.includes(name))
      .map(({ address, name }) => {
        const publicAddress = `${address}:6800/1`;
        const labels = {
          ceph_daemon: `mds.${name}`,
          hostname: name,
          public_addr: publicAddress,
          ceph_version: VERSION,
          ...(name === activeMds ? { fs_id: 1, rank: 0 } : { fs_id: -1, rank: -1 }),
        };
        return [labels, 1];
      }),
  );
}
