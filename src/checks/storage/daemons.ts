import { isMemberDown } from '../../model/members/index-of-members.ts';
import { monitorsOf } from '../../model/redundancy/services/ceph.ts';
import { majorityOf } from '../../model/redundancy/services/service.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { type CephFacts, cephFacts } from '../../sources/ceph/facts.ts';
import type { TargetInput } from '../framework/check.ts';
import { bothFrom, ifTwoSidesRepeat } from '../framework/conflicts.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { ifItIsStuck, ifItRepeats } from '../framework/delay-rules.ts';
import { dependingOn, enumerate, type Fault, ofMember } from '../framework/finding.ts';
import { awaitedIf } from '../framework/missing-input.ts';
import { duringAnOutage, evenIfStale, ifFresh } from './freshness.ts';

const cephQuorumLost = defineFault({
  name: 'CephQuorumLost',
  action: 'Start the monitors of Ceph, or repair their network',
  delays: [ifItRepeats],
  metrics: ['rackwatch_ceph_quorum_state'],
  check: {
    part: 'storage',
    lacksInput: awaitedIf(
      ({ isUnconfirmed }, { facts }) =>
        !isUnconfirmed && facts.of(cephFacts)[0]?.facts.staleReasons?.includes('quorum_unclear'),
    ),
    find: evenIfStale(findLostQuorum),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'critical',
    for: ['1m', 'monitors elect a new quorum within seconds'],
    thingLabels: [],
    isAboutReach: true,
    dashboard: ['rackwatch-storage', 'Quorum'],
  },
});

/** Offline members explain the lost quorum only if the remaining monitors are too few for a majority. */
function findLostQuorum(
  ceph: Partial<CephFacts>,
  { ageSeconds, check, facts, previousFindings, target }: TargetInput,
): readonly Fault[] {
  if (!ceph.staleReasons?.includes('no_quorum')) return [];
  // The reason remains after the return of the monitors, until a manager collects again. That confirms nothing.
  const isBack = ceph.quorum === 'yes' || ceph.quorum === 'unknown';
  if (isBack && previousFindings?.every((finding) => finding.check !== check || finding.isUnconfirmed)) return [];
  const monitors = monitorsOf(ceph);
  const restsOnTimeout = previousFindings && monitors.some(({ hasTimedOut }) => hasTimedOut);
  const offline = monitors.filter(({ member }) => isMemberDown(facts, member));
  const isExplained = monitors.length - offline.length < (ceph.mons?.majority ?? majorityOf(monitors.length));
  const silent = monitors.filter(({ reachable }) => reachable === false);
  const dependsOn = isExplained
    ? offline.map(({ member }) => thingId('server', member))
    : silent.filter((monitor) => !offline.includes(monitor)).map(({ name }) => thingId('mon', name));
  const text = 'Ceph has no quorum';
  return [
    {
      state: 'broken',
      thing: thingOf('ceph', target),
      name: 'Ceph',
      text,
      brief: text,
      missingVoters: silent.map(({ member, name }) => member || name),
      affectsAll: true,
      cuts: 'monitors',
      isOutOfService: true,
      dependsOn,
      ...(restsOnTimeout && { timeout: { ageSeconds } }),
    },
  ];
}

const cephDataStale = defineFault({
  name: 'CephDataStale',
  action: 'Check the managers of Ceph',
  delays: [ifItRepeats],
  metrics: ['rackwatch_ceph_data_fresh'],
  check: {
    part: 'storage',
    needs: { source: cephFacts, collectors: ['freshness'], subject: 'the freshness of the Ceph data' },
    find: evenIfStale(findStaleData),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['5m', 'a failover of the manager takes half a minute to a minute'],
    thingLabels: [],
    isAboutReach: true,
    dashboard: ['rackwatch-storage', 'Manager data'],
  },
});

const staleTexts: Readonly<Record<string, string>> = {
  no_quorum: 'the monitors have no quorum',
  quorum_unclear: 'too few monitors are reachable to know whether they have a quorum',
  no_manager: 'no manager answers',
  frozen: 'the manager serves stale metrics',
};

function findStaleData(
  { mgrs = [], staleReasons = [] }: Partial<CephFacts>,
  { ageSeconds, previousFindings, target }: TargetInput,
): readonly Fault[] {
  if (staleReasons.length === 0) return [];
  const thing = thingOf('target', 'ceph', target);
  const reasons = enumerate(staleReasons.map((reason) => staleTexts[reason] ?? reason));
  const text = `the state of Ceph is out of date: ${reasons}`;
  // A standby takes over up to a minute after the server of the active manager has gone.
  const lostManagers = staleReasons.includes('no_manager') ? mgrs.filter(({ active }) => active) : [];
  // Only `frozen` has lasted already. The other reasons can follow from one slow answer.
  const hasTimedOut = previousFindings !== undefined && !staleReasons.includes('frozen');
  return [
    {
      state: 'unknown',
      thing,
      name: 'Ceph',
      text,
      dependsOn: [thingId('ceph', target), ...lostManagers.map(({ member }) => thingId('server', member))],
      ...(hasTimedOut && { timeout: { ageSeconds } }),
    },
  ];
}

const cephMonitorDown = defineFault({
  name: 'CephMonitorDown',
  action: 'Start or repair the Ceph monitor(s) NAME',
  delays: [ifItRepeats],
  metrics: ['rackwatch_ceph_mon_in_quorum', 'rackwatch_ceph_mon_reachable'],
  check: {
    // Monitors answer rackwatch directly, even while the data from the managers is stale.
    part: 'storage',
    needs: { source: cephFacts, collectors: ['monitors'], subject: 'the state of the monitors' },
    find: evenIfStale(findDownMonitors),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['5m', 'a monitor that restarts is back within seconds'],
    labels: mutedWithMember,
    thingLabels: ['mon'],
    otherLabels: ['member'],
    isAboutReach: true,
    dashboard: ['rackwatch-storage', 'Monitors'],
  },
});

function findDownMonitors(ceph: Partial<CephFacts>, { ageSeconds, target }: TargetInput): readonly Fault[] {
  return monitorsOf(ceph)
    .filter(
      ({ hasTimedOut, inQuorum, isDown, reachable }) => (inQuorum ?? reachable) === false || (isDown && hasTimedOut),
    )
    .map(({ hasTimedOut, inQuorum, member, name, reachable }) => ({
      // A lost quorum explains why a monitor that answers is outside of it.
      ...dependingOn(ofMember(member), reachable === false ? [] : [thingId('ceph', target)]),
      state: 'degraded',
      thing: thingOf('mon', name),
      labels: { mon: name },
      name,
      isOutOfService: true,
      plural: 'monitors are down',
      text: `the monitor ${name} ${inQuorum === false ? 'is out of the quorum' : 'does not answer'}`,
      ...(hasTimedOut && inQuorum !== false && { timeout: { ageSeconds } }),
    }));
}

const cephFilesystemDown = defineFault({
  name: 'CephFilesystemDown',
  action: 'Start an MDS for NAME',
  // An MDS replays its journal after each start. Ceph needs half a minute to show that it lacks the OSDs for that.
  delays: [ifItIsStuck(60)],
  metrics: ['rackwatch_ceph_filesystem_ranks'],
  check: {
    part: 'storage',
    needs: { source: cephFacts, collectors: ['daemons'], subject: 'the state of the file systems' },
    lacksInput: duringAnOutage,
    find: ifFresh(findUnservedFilesystems),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'critical',
    for: ['3m', 'a standby takes over after 15 seconds and replays its journal'],
    thingLabels: ['filesystem'],
    dashboard: ['rackwatch-storage', 'File systems'],
  },
});

function findUnservedFilesystems(
  { filesystems = [], mdss = [], pools = [] }: Partial<CephFacts>,
  { target }: TargetInput,
): readonly Fault[] {
  return filesystems
    .filter((name) => !mdss.some(({ filesystem, rank }) => filesystem === name && rank !== undefined))
    .map((name) => ({
      state: 'broken',
      thing: thingOf('filesystem', name),
      labels: { filesystem: name },
      name,
      text: `no MDS serves ${name}`,
      cuts: 'filesystem',
      ...(mdss.some(({ filesystem }) => filesystem === name)
        ? {
            action: `Check the OSDs, then the log of the MDS of ${name}`,
            hint: 'An MDS is running, but has not become active',
            possibleCauses: [
              thingId('ceph', target, 'pgs'),
              ...pools.flatMap((pool) =>
                pool.filesystem === name && pool.inactivePgs ? thingId('cephpool', pool.name) : [],
              ),
            ],
          }
        : { isCertain: true }),
    }));
}

const conflictTexts: Readonly<Record<string, string>> = {
  several_active: 'several Ceph managers claim to be active: one of them is cut off and serves stale metrics',
  monitors_unreachable: 'rackwatch cannot reach the Ceph monitors',
  other_active: 'the monitors of Ceph report another active manager than the one that responds',
};

const cephManagersConflict = defineFault({
  name: 'CephManagersConflict',
  action: 'Check the managers of Ceph and their addresses',
  delays: [
    ifTwoSidesRepeat(({ subject }) =>
      subject.keys.includes('monitors_unreachable') ? [] : bothFrom(cephFacts, subject.keys[0] ?? ''),
    ),
  ],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: ifFresh(({ conflicts = [] }, { target }) =>
      conflicts.map((conflict) => ({
        state: 'degraded',
        thing: thingOf('ceph', target, conflict),
        name: 'Ceph',
        text: conflictTexts[conflict] ?? conflict,
      })),
    ),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['10m', 'a failover takes less time'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-storage', 'Faults'],
  },
});

export const cephDaemonFaults: readonly FaultDefinition[] = [
  cephQuorumLost,
  cephDataStale,
  cephMonitorDown,
  cephFilesystemDown,
  cephManagersConflict,
];
