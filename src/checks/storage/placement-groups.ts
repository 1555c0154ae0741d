import { onlineMembers } from '../../model/members/index-of-members.ts';
import { UNKNOWN_POOL } from '../../model/network/paths/path.ts';
import type { PoolService } from '../../model/redundancy/services/pools.ts';
import { hasEnoughLeft } from '../../model/redundancy/services/remainder.ts';
import { thingId, thingOf } from '../../model/things.ts';
import type { CephPoolFacts } from '../../sources/ceph/facts.ts';
import { type CephFacts, cephFacts } from '../../sources/ceph/facts.ts';
import type { TargetInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { afterAChange, ifItIsStuck } from '../framework/delay-rules.ts';
import { type Fault, plural } from '../framework/finding.ts';
import { listAffectedClients, listAffectedPools } from './affected-clients.ts';
import { duringAnOutage, ifFresh } from './freshness.ts';
import { forEachPool, namesOf } from './pools.ts';

const cephObjectsUnfound = defineFault({
  name: 'CephObjectsUnfound',
  action: 'Start all OSDs that have run recently',
  stableText: 'Ceph cannot find some objects',
  metrics: ['rackwatch_ceph_objects_unfound'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: ifFresh(({ health }, { target }) =>
      health?.unfoundObjects
        ? [
            {
              state: 'broken',
              thing: thingOf('ceph', target, 'unfound'),
              value: health.unfoundObjects,
              name: 'Ceph',
              text: `Ceph cannot find ${plural(health.unfoundObjects, 'object')}`,
            },
          ]
        : [],
    ),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'critical',
    for: ['5m', 'Ceph searches for copies while an OSD starts'],
    thingLabels: [],
    dashboard: ['rackwatch-storage', 'Objects'],
  },
});

/** Ceph itself calls a placement group stuck after this time (`mon_pg_stuck_threshold`). */
const PEERING_SECONDS = 60;

/**
 * States through which placement groups pass when OSDs come or go, a pool is created, or another manager takes over.
 */
const passingStates = ['peering', 'activating', 'creating', 'unknown'];

/** Whether some of the inactive placement groups of these pools lack OSDs, as far as their states are known. */
function lacksOsds(
  { inactivePgs = 0, pgStates }: Partial<Pick<CephPoolFacts, 'inactivePgs' | 'pgStates'>>,
  pools: readonly PoolService[],
): boolean {
  // A group is also stale between the stop of its primary and the first report of the next one.
  const states = pools.length > 0 && pools.every(hasEnoughLeft) ? [...passingStates, 'stale'] : passingStates;
  return states.reduce((sum, state) => sum + (pgStates?.get(state) ?? 0), 0) < inactivePgs;
}

/**
 * If Ceph restarts without any OSD, nothing reports them as failed, so they stay `up` for `mon_osd_report_timeout`
 * (15 minutes). All placement groups are then unknown. Once Ceph calls them stuck, there is no reason to wait longer.
 */
function describeSilentOsds(health: CephFacts['health'] | undefined): Pick<Fault, 'isCertain' | 'hint'> {
  const states = [...(health?.pgStates ?? [])].flatMap(([state, count]) => (count > 0 ? state : []));
  if (states.join() !== 'unknown') return {};
  return {
    hint: 'No OSD reports to the manager. Check that the OSDs are running, even if Ceph lists them as up',
    ...(health?.checks.some(({ name }) => name === 'PG_AVAILABILITY') && { isCertain: true }),
  };
}

const cephPgsInactive = defineFault({
  name: 'CephPgsInactive',
  action: 'Start the OSDs that are down',
  stableText: 'NAME does not serve all data',
  delays: [ifItIsStuck(PEERING_SECONDS), afterAChange],
  metrics: ['rackwatch_ceph_pool_pgs', 'rackwatch_ceph_pgs'],
  check: {
    part: 'storage',
    needs: { source: cephFacts, collectors: ['pools'], subject: 'the state of the pools' },
    lacksInput: duringAnOutage,
    find: ifFresh(findInactivePgs),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'critical',
    for: ['5m', 'placement groups peer for seconds when an OSD stops or starts; a new pool takes a minute'],
    thingLabels: ['pool'],
    dashboard: ['rackwatch-storage', 'PGs by state'],
  },
});

/**
 * Reports pools with inactive placement groups. If only the cluster-wide total is known, it reports Ceph as a whole:
 * the monitors report the total before the counts per pool are available.
 */
function findInactivePgs(
  { health, osds = [], pools = [] }: Partial<CephFacts>,
  { facts, services, target }: TargetInput,
): readonly Fault[] {
  const downOsdHosts = [...new Set(osds.flatMap(({ member, up }) => (up === false && member !== '' ? member : [])))];
  const onlineHosts = new Set(onlineMembers(facts).map(({ name }) => name));
  // Offline servers only count as the cause if no OSD is down on an online server.
  const dependsOn = downOsdHosts.some((host) => onlineHosts.has(host))
    ? []
    : downOsdHosts.map((host) => thingId('server', host));
  const failedOsds = osds.flatMap(({ id, member, up }) =>
    up === false && (onlineHosts.size === 0 || onlineHosts.has(member)) ? thingId('osd', id) : [],
  );
  const faults = pools
    .filter(({ inactivePgs = 0 }) => inactivePgs > 0)
    .map(
      ({ name, ...pool }): Fault => ({
        isCertain: lacksOsds(
          pool.pgStates || !health?.pgStates ? pool : health,
          services.pools.filter((one) => one.name === name),
        ),
        state: 'broken',
        thing: thingOf('cephpool', name),
        labels: { pool: name },
        name,
        text: `the pool ${name} does not serve all data`,
        affectsAll: true,
        plural: 'pools do not serve all data',
        dependsOn,
        possibleCauses: dependsOn.length > 0 ? [] : failedOsds,
        ...describeSilentOsds(health),
        ...listAffectedClients(facts, name),
      }),
    );
  if (faults.length > 0 || !health?.inactivePgs) return faults;
  const verb = health.inactivePgs === 1 ? 'does' : 'do';
  const text = `${plural(health.inactivePgs, 'placement group')} of Ceph ${verb} not serve data`;
  const poolsWithoutCounts = namesOf(pools.filter(({ inactivePgs }) => inactivePgs === undefined));
  return [
    {
      state: 'broken',
      thing: thingOf('ceph', target, 'pgs'),
      name: 'Ceph',
      text,
      isCertain: lacksOsds(health, services.pools),
      affectsAll: true,
      cuts: 'cephPool',
      cutsOnly: poolsWithoutCounts.length > 0 ? [...poolsWithoutCounts, UNKNOWN_POOL] : undefined,
      ...describeSilentOsds(health),
      ...listAffectedPools(facts, poolsWithoutCounts),
    },
  ];
}

const cephPgsInconsistent = defineFault({
  name: 'CephPgsInconsistent',
  action: 'Repair the placement groups of NAME',
  stableText: 'copies differ in NAME',
  metrics: ['rackwatch_ceph_pool_pgs_state'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: forEachPool(({ inconsistentPgs = 0, name }) =>
      inconsistentPgs > 0
        ? {
            state: 'degraded',
            plural: 'pools have inconsistent copies',
            value: inconsistentPgs,
            text: `copies differ in ${plural(inconsistentPgs, 'placement group')} of ${name}`,
          }
        : undefined,
    ),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['15m', 'a repair may already be running'],
    thingLabels: ['pool'],
    dashboard: ['rackwatch-storage', 'PGs by state'],
  },
});

export const placementGroupFaults: readonly FaultDefinition[] = [
  cephObjectsUnfound,
  cephPgsInactive,
  cephPgsInconsistent,
];
