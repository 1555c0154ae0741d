import { viewCluster } from '../../model/cluster-view.ts';
import { isHealed } from '../../model/members/healing.ts';
import { reportedPhase } from '../../model/members/maintenance.ts';
import { toleratedFailures } from '../../model/redundancy/services/rows.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { withSeveralServers } from '../framework/applies.ts';
import type { CheckInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition, type SelectFindings } from '../framework/definition.ts';
import { type DatedFinding, enumerate, type Fault, type Finding, mutedUntilOf } from '../framework/finding.ts';
import { ratioLimit } from '../framework/limit.ts';
import { awaitedIf, targetsOf } from '../framework/missing-input.ts';
import { perServerComponents } from '../redundancy/missing-units.ts';
import { isOffline } from './absence.ts';
import { findMemberFaults } from './worst-fault.ts';

const evacuatedMemberUnreachable = defineFault({
  name: 'EvacuatedMemberUnreachable',
  isRequiredBecause: 'it explains other alerts',
  applies: withSeveralServers,
  action: 'Check the console of NAME',
  check: {
    part: 'members',
    // Until its read times out, the member would seem to run, and no longer explain the links that it took down.
    lacksInput: awaitedIf(({ member }, context) =>
      targetsOf(context, lxdFacts).some(({ lacksRecentRead, target }) => lacksRecentRead && target === member),
    ),
    find: findMemberFaults,
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'critical',
    for: ['30m', 'a reboot with memory test and firmware updates takes up to 20 minutes'],
    thingLabels: ['member'],
    isAboutReach: true,
    firesFor: (findings) =>
      findings.filter(({ planned, subject }) => subject.kind === 'server' && planned === 'absent'),
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

const hasFailed = (finding: Finding): boolean =>
  isOffline(finding) || ['MemberHealedAway', 'HealedMemberStillPowered'].includes(finding.check);

/** Neither an acceptance nor planned work ends this alert. If they cover a failure, it begins. */
const expectedAbsences: SelectFindings = (findings) =>
  findings
    .filter((one) => one.subject.kind === 'server' && (one.planned || (hasFailed(one) && mutedUntilOf(one))))
    .map(({ acceptedUntilMs, work, ...finding }) => finding);

const memberInMaintenance = defineFault({
  name: 'MemberInMaintenance',
  isRequiredBecause: 'it explains other alerts',
  action: 'Finish the maintenance of NAME',
  check: {
    part: 'members',
    find: findMemberFaults,
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'none',
    isForRouting: true,
    keepFiringFor: [
      '12m',
      'muted faults may last five minutes after the restore, and their alerts five minutes longer',
    ],
    labels: { absent: 'member' },
    thingLabels: ['member'],
    firesFor: expectedAbsences,
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

/** Leaves a member out once EvacuatedMemberUnreachable notifies about it. */
const lastingMaintenances: SelectFindings = (findings, { limits, nowMs }) => {
  const isReported = ({ check, sinceMs }: DatedFinding) =>
    check === 'EvacuatedMemberUnreachable' && nowMs - sinceMs >= limits.delayMsOf(check);
  const planned = findings.filter(({ planned, subject }) => subject.kind === 'server' && planned);
  const reported = new Set(findings.filter(isReported).map(({ thing }) => thing));
  return planned.filter(({ thing }) => !reported.has(thing));
};

const maintenanceOverrun = defineFault({
  name: 'MaintenanceOverrun',
  judgedAs: 'MemberInMaintenance',
  applies: withSeveralServers,
  metrics: ['rackwatch_member_maintenance'],
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'warning',
    for: ['2h', 'four times the duration of evacuation, reboot and restore with 20 instances'],
    thingLabels: ['member'],
    firesFor: lastingMaintenances,
    conclusion: 'That is longer than a maintenance should take',
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

const tooManyInMaintenance = ratioLimit(0.5, 'Members in maintenance that are too many, as a ratio of all members.');

const severalMembersInMaintenance = defineFault({
  name: 'SeveralMembersInMaintenance',
  applies: withSeveralServers,
  action: 'Restore all evacuated servers but one',
  limit: tooManyInMaintenance,
  check: {
    part: 'members',
    find: findSeveralInMaintenance,
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'critical',
    for: ['2m', 'a restore may end after the next evacuation has started'],
    thingLabels: [],
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

/**
 * Reports two or more members in maintenance if they are too large a part of the cluster, or if a cluster-wide component
 * is missing more than one unit and has no redundancy left.
 */
function findSeveralInMaintenance({ facts, limits, rows }: CheckInput): readonly Fault[] {
  const view = viewCluster(facts);
  const { members = [] } = view;
  const names = members
    .filter((member) => !isHealed(member, view) && reportedPhase(member, view))
    .map(({ name }) => name);
  const isRedundancyLost = rows.some(
    (row) =>
      !perServerComponents.matches(row.component) && row.expected - row.current > 1 && toleratedFailures(row) < 1,
  );
  if (names.length < 2 || (names.length < members.length * limits.of(tooManyInMaintenance) && !isRedundancyLost))
    return [];
  const text = `${names.length} members are in maintenance at once: ${enumerate(names)}`;
  const possibleCauses = names.map((name) => thingId('server', name));
  return [
    {
      state: 'degraded',
      thing: thingOf('redundancy', 'members'),
      name: 'members in maintenance',
      items: names,
      value: names.length,
      text,
      possibleCauses,
    },
  ];
}

export const maintenanceFaults: readonly FaultDefinition[] = [
  evacuatedMemberUnreachable,
  memberInMaintenance,
  maintenanceOverrun,
  severalMembersInMaintenance,
];
