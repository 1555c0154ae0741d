import { type Cluster, decodeCluster, isDecodedFamily } from '../../../protocols/ceph/manager/cluster.ts';
import { parseSamples, type Samples } from '../../../protocols/ceph/manager/samples.ts';
import { wantedSections } from '../../../protocols/ceph/manager/sections.ts';
import { healthFamilies } from '../native-families.ts';
import { nativeDaemons, reportedHost } from './native-daemons.ts';
import { type NativeFamily, renderNativeText } from './native-family.ts';
import { nativeOsds } from './native-osds.ts';
import { nativePools } from './native-pools.ts';
import type { MonitorData } from './reader.ts';

/** Metrics of the active manager and, since Reef, of each host's ceph-exporter. `bodies` are the HTTP responses. */
export interface ManagerMetrics {
  readonly bodies: readonly Buffer[];
  readonly samples: Samples;
  readonly cluster: Cluster;
}

/** Metrics of managers, exporters and monitors. Data from the monitors replace the `replacedFamilies` of a body. */
export interface ClusterMetrics {
  readonly bodies: readonly { readonly bytes: Buffer; readonly replacedFamilies: ReadonlySet<string> }[];
  readonly cluster: Cluster;
}

/**
 * Combines the data of monitors and managers. Monitors have precedence for health, quorum, the state of OSDs and the
 * hosts of all daemons, and managers for the rest. If the managers' metrics are missing or outdated, monitors have
 * precedence for everything.
 * @param isFresh whether the managers' metrics are current
 * @param hasCurrentUsage whether a manager has recently sent capacity and IO to the monitors; if not, both are omitted
 */
export async function combineMetrics(
  managers: ManagerMetrics | undefined,
  monitorData: MonitorData | undefined,
  { isFresh, hasCurrentUsage }: { readonly isFresh: boolean; readonly hasCurrentUsage: boolean },
): Promise<{ readonly metrics: ClusterMetrics | undefined; readonly differences: ReadonlyMap<string, number> }> {
  if (!monitorData) return { metrics: managers && toClusterMetrics(managers), differences: new Map() };
  const { bodies = [], samples: managerSamples = new Map() } = managers ?? {};
  const managerFamilies = listFamilies(bodies);
  const families = [
    ...nativeDaemons(monitorData),
    ...nativeOsds(monitorData),
    ...nativePools(monitorData, hasCurrentUsage),
  ].flatMap((family) => {
    const { name } = family;
    if (family.samples.length === 0) return [];
    if (areMonitorsPreferred(name, monitorData) || !isFresh || !managerFamilies.has(name)) return family;
    return /^ceph_(mon|mgr|mds|osd)_metadata$/.test(name) ? correctHosts(family, managerSamples, monitorData) : [];
  });
  const bytes = renderNativeText(families);
  const samples = await parseSamples(bytes, isDecodedFamily);
  const replacedFamilies = new Set([...families.map(({ name }) => name), ...(isFresh ? [] : healthFamilies)]);
  const remainingSamples = [...managerSamples].filter(([family]) => !replacedFamilies.has(family));
  const cluster = decodeCluster(new Map([...remainingSamples, ...samples]));
  const metrics: ClusterMetrics = {
    bodies: [...bodies.map((body) => ({ bytes: body, replacedFamilies })), { bytes, replacedFamilies: new Set() }],
    cluster: correctMdsRanks(omitUnlistedOsds(cluster, monitorData), monitorData),
  };
  return { metrics, differences: countDifferences(isFresh ? managerSamples : new Map(), samples) };
}

const toClusterMetrics = ({ bodies, cluster }: ManagerMetrics): ClusterMetrics => ({
  bodies: bodies.map((bytes) => ({ bytes, replacedFamilies: new Set() })),
  cluster,
});

/** Names of all metric families in the responses, including families that rackwatch does not parse. */
function listFamilies(bodies: readonly Buffer[]): ReadonlySet<string> {
  const names = new Set<string>();
  const addName = (name: string) => {
    names.add(name);
    return false;
  };
  for (const body of bodies) Array.from(wantedSections(body, addName));
  return names;
}

/**
 * Whether monitors have better data for a family than managers. A manager lags by up to 15 s, or indefinitely if it is
 * disconnected from the monitors. It also reports the old host of a moved disk until the next failover.
 */
const areMonitorsPreferred = (family: string, { answers }: MonitorData): boolean =>
  (family === 'ceph_osd_metadata' && answers.osdMetadata !== undefined && answers.crushMap !== undefined) ||
  family === 'ceph_health_detail' ||
  family.startsWith('ceph_osd_flag_') ||
  Object.values(comparedFamilies).includes(family);

/**
 * Returns the manager's metadata with the hosts that the monitors report. After `ceph mon remove`, the manager of
 * 16.2.15 gives a monitor the host of the one that had its rank, until the next failover.
 */
function correctHosts(family: NativeFamily, managerSamples: Samples, monitorData: MonitorData): NativeFamily {
  const byDaemon = new Map(managerSamples.get(family.name)?.map(({ labels }) => [labels['ceph_daemon'], labels]));
  // The list of monitors must match the quorum, which is newer than the manager's data.
  const daemons =
    family.name === 'ceph_mon_metadata'
      ? family.samples.map(([labels]) => byDaemon.get(labels['ceph_daemon']) ?? labels)
      : [...byDaemon.values()];
  const samples = daemons.map((labels) => {
    const hostname = reportedHost(monitorData, labels['ceph_daemon'] ?? '');
    return [hostname ? { ...labels, hostname } : labels, 1] as const;
  });
  return { ...family, samples };
}

/** A manager keeps the counters of a destroyed OSD. */
function omitUnlistedOsds(cluster: Cluster, { answers: { osdMap } }: MonitorData): Cluster {
  if (!osdMap) return cluster;
  const listedIds = new Set(osdMap.osds.map(({ id }) => String(id)));
  return { ...cluster, osds: cluster.osds.filter(({ id }) => listedIds.has(id)) };
}

/**
 * Keeps the rank only for an active MDS; managers also report one in replay and standby-replay. Omits a dead MDS, which
 * keeps its rank if there is no standby. Also omits stopped file systems (`ceph fs set NAME down true`).
 */
function correctMdsRanks(cluster: Cluster, { answers: { filesystems, mdsMetadata } }: MonitorData): Cluster {
  if (!filesystems) return cluster;
  const hosts = new Map(cluster.daemons.mdss.map(({ id, host }) => [id, host]));
  const liveMdss = filesystems.mdss.filter(({ state }) => state !== 'laggy');
  const mdss = liveMdss.map(({ name, fileSystem, rank, state }) => ({
    id: name,
    host: mdsMetadata?.get(name)?.host ?? hosts.get(name),
    filesystem: fileSystem,
    rank: state === 'active' ? rank : undefined,
  }));
  const runningNames = filesystems.fileSystems.filter(({ ranks }) => ranks > 0).map(({ name }) => name);
  return { ...cluster, daemons: { ...cluster.daemons, mdss, filesystems: runningNames } };
}

/** Families that both managers and monitors report, by label `subject` of `rackwatch_ceph_manager_differences`. */
const comparedFamilies: Readonly<Record<string, string>> = {
  health: 'ceph_health_status',
  quorum: 'ceph_mon_quorum_status',
  osd_up: 'ceph_osd_up',
  osd_in: 'ceph_osd_in',
};

/** Number of differences between a manager and the monitors, by subject. Omits a subject that either side lacks. */
function countDifferences(managerSamples: Samples, monitorSamples: Samples): ReadonlyMap<string, number> {
  return new Map(
    Object.entries(comparedFamilies).flatMap(([subject, family]) => {
      const [fromManager, fromMonitors] = [managerSamples.get(family), monitorSamples.get(family)];
      if (!fromManager || !fromMonitors) return [];
      const values = new Map(fromMonitors.map(({ labels, value }) => [labels['ceph_daemon'], value]));
      const mismatches = fromManager.filter(({ labels, value }) => values.get(labels['ceph_daemon']) !== value).length;
      const inBoth = fromManager.filter(({ labels }) => values.has(labels['ceph_daemon'])).length;
      return [[subject, mismatches + Math.max(0, fromMonitors.length - inBoth)] as const];
    }),
  );
}
