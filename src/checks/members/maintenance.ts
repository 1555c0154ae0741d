import { viewCluster } from '../../model/cluster-view.ts';
import { isHealed } from '../../model/members/healing.ts';
import { reportedPhase } from '../../model/members/maintenance.ts';
import { toleratedFailures } from '../../model/redundancy/services/rows.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { withSeveralServers } from '../framework/applies.ts';
import type { CheckInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition, findingsOfChecks, type SelectFindings } from '../framework/definition.ts';
import { enumerate, type Fault, type Finding, mutedUntilOf } from '../framework/finding.ts';
import { ratioLimit } from '../framework/limit.ts';
import { awaitedIf, targetsOf } from '../framework/missing-input.ts';
import { held, mergedAlerts } from '../framework/recordings.ts';
import { cluster, delay, promql, template } from '../framework/template.ts';
import { perServerComponents } from '../redundancy/missing-units.ts';
import { isOffline } from './absence.ts';
import { findMemberFaults } from './worst-fault.ts';

const memberMaintenance = held('rackwatch_member_maintenance');

const evacuatedMemberUnreachable = defineFault({
  name: 'EvacuatedMemberUnreachable',
  isRequiredBecause: 'it mutes other alerts',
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
    file: 'lxd',
    component: 'lxd',
    severity: 'critical',
    for: ['30m', 'a reboot with memory test and firmware updates takes up to 20 minutes'],
    thingLabels: ['member'],
    isAboutReach: true,
    firesFor: (findings) =>
      findings.filter(({ planned, subject }) => subject.kind === 'server' && planned === 'absent'),
    summary: '{{ $labels.member }} has not returned from maintenance',
    description: template`
      {{ $labels.member }} was evacuated and has not responded for ${delay}. The cluster still shows it as evacuated.
      Check its console through the BMC, and do not continue with the next member.
    `,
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

const FAILURES = 'alertname=~"MemberOffline|MemberHealedAway"';

const memberInMaintenance = defineFault({
  name: 'MemberInMaintenance',
  isRequiredBecause: 'it mutes other alerts',
  action: 'Finish the maintenance of NAME',
  check: {
    part: 'members',
    find: findMemberFaults,
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'none',
    comment: [
      'Sends no notification, but mutes the alerts of a reboot that no finding can explain. Immediate, so that it starts',
      'before them. Those outlast a failure too, so it takes over when the member returns. Aggregated over the two',
      'alerts of a failure.',
    ],
    expr: promql`
      max without (alertname, explained) (${mergedAlerts}{${FAILURES}} offset 1m)
      unless on (${cluster}, member) ${mergedAlerts}{${FAILURES}}
      and on (${cluster}, member) ALERTS{${FAILURES}, alertstate="firing"}
    `,
    keepFiringFor: [
      '12m',
      'muted faults may last five minutes after the restore, and their alerts five minutes longer',
    ],
    labels: { absent: '{{ $labels.member }}' },
    thingLabels: ['member'],
    firesFor: expectedAbsences,
    summary: '{{ $labels.member }} is in maintenance or recovering',
    description: template`
      An evacuation of {{ $labels.member }} has started, and its restore has not ended, or it has just returned after a
      failure. Expected alerts are muted, all others are not.
    `,
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

const maintenanceOverrun = defineFault({
  name: 'MaintenanceOverrun',
  subject: 'a forgotten maintenance',
  applies: withSeveralServers,
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'warning',
    expr: promql`${memberMaintenance} == 1`,
    for: ['2h', 'four times the duration of evacuation, reboot and restore with 20 instances'],
    keepFiringFor: ['3m', 'shorter than usual, because a maintenance has a clear end'],
    thingLabels: ['member'],
    reports: findingsOfChecks('MemberInMaintenance', 'EvacuatedMemberUnreachable', 'BmcPoweredOff'),
    coveredBy: 'EvacuatedMemberUnreachable',
    summary: template`{{ $labels.member }} has been in maintenance for over ${delay}`,
    description: template`
      The evacuation of {{ $labels.member }} started more than ${delay} ago, and its restore has not ended. Until then,
      the next failure may cause an outage, and alerts are muted. If the work is finished, run lxc (or incus) cluster
      restore {{ $labels.member }}.
    `,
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
    file: 'lxd',
    component: 'lxd',
    severity: 'critical',
    for: ['2m', 'a restore may end after the next evacuation has started'],
    thingLabels: [],
    summary: '{{ $value }} members are in maintenance at the same time, and redundancy is exhausted',
    description: template`
      With {{ $value }} evacuated members, a quorum, a pool or a gateway is lost, or would be after the next failure.
      Stop, and restore one of the members before you reboot the next one. The dashboard about redundancy shows the
      affected components.
    `,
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
