import type { FactsView } from '../../engine/insight.ts';
import { type CephFacts, type CephMonitorFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { deriveForDomains } from '../failure-domains.ts';
import { isFresh, poolRedundancies } from './ceph-pools.ts';
import { majorityOf, type Quorum, type RedundancyRow, toRow } from './row.ts';

/** Monitors, managers, MDS and OSD hosts of all reachable Ceph clusters. */
export const cephRows = (facts: FactsView): RedundancyRow[] => [
  ...facts.of(cephFacts).flatMap(({ facts: ceph }) => {
    const quorum = monitorQuorum(ceph);
    return [...(quorum ? [toRow('ceph_mon', quorum)] : []), ...countManagers(ceph), ...countMds(ceph)];
  }),
  ...deriveForDomains(facts, countOsdHosts, (row) => JSON.stringify(row)),
];

/**
 * Returns the monitors that the cluster lists, or the configured monitors until that list is known. A configured
 * monitor that is missing from the list is omitted, because it was removed or has another name.
 */
export function monitorsOf({ mons }: Partial<CephFacts>): readonly CephMonitorFacts[] {
  const all = mons?.mons ?? [];
  const listed = all.filter(({ inQuorum }) => inQuorum !== undefined);
  return listed.length > 0 ? listed : all;
}

/**
 * A monitor counts as working if it is in the quorum or, while the quorum is unknown, if it responds to rackwatch.
 * Returns undefined if a monitor's state is unknown. Also returns undefined if no monitor or manager responds, because
 * rackwatch itself may be disconnected.
 */
export function monitorQuorum(ceph: Partial<CephFacts>): Quorum<CephMonitorFacts> | undefined {
  const monitors = monitorsOf(ceph);
  const isUnknown = monitors.some(({ inQuorum, reachable }) => inQuorum === undefined && reachable === undefined);
  if (monitors.length === 0 || isUnknown || !hasAnyDaemonAnswered(ceph)) return undefined;
  const working = monitors.filter(({ inQuorum, isDown, reachable }) => !isDown && (inQuorum ?? reachable));
  return { working, expected: monitors.length, minimum: ceph.mons?.majority ?? majorityOf(monitors.length) };
}

const hasAnyDaemonAnswered = ({ managers = [], mons }: Partial<CephFacts>): boolean =>
  managers.some(({ state }) => state !== 'unavailable') || (mons?.mons ?? []).some(({ reachable }) => reachable);

/**
 * Counts the running managers that the cluster lists or, without that list, the configured managers that respond. A
 * silent manager only counts as failed if the cluster's data is fresh, because a standby can refuse connections, as
 * can an active manager that is waiting for storage.
 */
function countManagers(ceph: Partial<CephFacts>): RedundancyRow[] {
  const { managers = [], mgrs = [] } = ceph;
  const listed = isFresh(ceph) ? mgrs.filter(({ active }) => active !== undefined).length : 0;
  const answering = managers.filter(({ state }) => state !== 'unavailable').length;
  const isKnown = listed > 0 || answering === managers.length || (answering > 0 && isFresh(ceph));
  if (managers.length === 0 || !isKnown) return [];
  const expected = Math.max(managers.length, listed);
  return [{ component: 'ceph_mgr', current: listed || answering, expected, minimum: 1 }];
}

/**
 * Counts the MDS daemons that serve each file system or can take over. A shared standby counts for every file system.
 * The minimum is the number of ranks. A standby is only expected if one exists or Ceph requires one
 * (`standby_count_wanted`), because a single MDS can be intentional.
 */
function countMds(ceph: Partial<CephFacts>): RedundancyRow[] {
  const { filesystems = [], health, mdss = [], rankCounts } = ceph;
  if (!isFresh(ceph)) return [];
  const lacksStandby = health?.checks.some(({ name }) => name === 'MDS_INSUFFICIENT_STANDBY') ?? false;
  const sharedStandbys = mdss.filter(({ filesystem, rank }) => filesystem === undefined && rank === undefined);
  return filesystems.map((name) => {
    const assigned = mdss.filter(({ filesystem }) => filesystem === name);
    const minimum = Math.max(rankCounts?.get(name) ?? 1, ...assigned.map(({ rank }) => (rank ?? 0) + 1));
    const current = assigned.length + sharedStandbys.length;
    const expected = minimum + (lacksStandby || current > minimum ? 1 : 0);
    return { component: 'ceph_mds', name, current, expected, minimum };
  });
}

/** Counts the OSD hosts of each pool. If the pool's device class is ambiguous, the least redundant class is used. */
function countOsdHosts(facts: FactsView): RedundancyRow[] {
  return poolRedundancies(facts).flatMap(({ name, tolerances }) => {
    const [worst] = tolerances.toSorted((a, b) => a.serving - a.minimum - (b.serving - b.minimum));
    if (!worst) return [];
    const { hosts: expected, minimum, serving: current } = worst;
    return [{ component: 'ceph_osd_host', name, current, expected, minimum }];
  });
}
