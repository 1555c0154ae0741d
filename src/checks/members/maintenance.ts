import { viewCluster } from '../../model/cluster-view.ts';
import { isHealed } from '../../model/healing.ts';
import { reportedPhase } from '../../model/maintenance.ts';
import { toleratedFailures } from '../../model/services/rows.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { withSeveralServers } from '../applies.ts';
import type { CheckInput } from '../check.ts';
import { defineFault, type FaultDefinition, findingsOfChecks, mutesByLabels } from '../definition.ts';
import { enumerate, type Fault } from '../finding.ts';
import { ratioLimit } from '../limit.ts';
import { held, heldAcceptances, heldAs, recorded } from '../recordings.ts';
import { perServerComponents } from '../redundancy/missing-units.ts';
import { cluster, delay, promql, template } from '../template.ts';
import { offlineMembers } from './absence.ts';
import { findMemberFaults } from './worst-fault.ts';

const memberMaintenance = held('rackwatch_member_maintenance');

const evacuatedMemberUnreachable = defineFault({
  name: 'EvacuatedMemberUnreachable',
  applies: withSeveralServers,
  action: 'Check the console of NAME',
  mutes: [{ faults: ['MaintenanceOverrun'], equal: ['member'] }],
  check: {
    part: 'members',
    find: findMemberFaults,
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'critical',
    comment: [
      'LXD still reports an evacuated member that has failed as "evacuated", so this uses rackwatch\'s own',
      'connection.',
    ],
    expr: promql`${memberMaintenance} == 1 and on (${cluster}, member) ${held('rackwatch_member_reachable')} == 0`,
    for: ['30m', 'a reboot with memory test and firmware updates takes up to 20 minutes'],
    keepFiringFor: ['7m', 'longer than MaintenanceOverrun, which it mutes'],
    thingLabels: ['member'],
    reports: (findings) => findings.filter(({ check, planned }) => check === 'BmcPoweredOff' && planned),
    summary: '{{ $labels.member }} has not returned from maintenance',
    description: template`
      {{ $labels.member }} was evacuated and has not responded for ${delay}. The cluster still shows it as evacuated.
      Check its console through the BMC, and do not continue with the next member.
    `,
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

const failedMembers = recorded(
  'rackwatch_scrapes:member_failed',
  promql`${offlineMembers} or ${held('rackwatch_member_healed')} == 1`,
);

const memberInMaintenance = defineFault({
  name: 'MemberInMaintenance',
  mutes: mutesByLabels,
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
      'Sends no notification, but mutes the expected alerts of a reboot. The state in LXD is not sufficient: it is',
      '"online" as soon as a restore starts, and remains "evacuated" if the member does not return. Immediate, so',
      'that it starts before them.',
      'It also fires for a failed member that has returned or whose fault is accepted, so that the effects remain',
      'muted. A new name would be unknown to the inhibition rules of existing installations.',
    ],
    expr: promql`
      ${memberMaintenance} == 1
      or (${failedMembers} offset 1m unless ${failedMembers})
      and on (${cluster}, member) ALERTS{alertname=~"MemberOffline|MemberHealedAway", alertstate="firing"}
      or ${failedMembers}
      and on (${cluster}, member) ${heldAcceptances}{alert=~"MemberOffline|MemberHealedAway"}
    `,
    keepFiringFor: [
      '12m',
      'muted faults may last five minutes after the restore, and their alerts five minutes longer',
    ],
    labels: { absent: '{{ $labels.member }}' },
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
    thingLabels: ['member'],
    reports: findingsOfChecks('MemberInMaintenance', 'EvacuatedMemberUnreachable', 'BmcPoweredOff'),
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

const spareNeeded = heldAs(
  'spare_needed',
  promql`
    rackwatch_redundancy_expected{component!~"${perServerComponents}"} - rackwatch_redundancy_current > 1
    and rackwatch_redundancy_faults_tolerated < 1
  `,
);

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
    comment: [
      'Two of forty members in maintenance are not a problem. The alert fires if at least half of all members are',
      'in maintenance, or if a quorum, pool or gateway lacks two members and has no redundancy left. Aggregated',
      'over members, to count them.',
    ],
    expr: promql`
      count by (${cluster}) (${memberMaintenance} == 1) > 1
      and on (${cluster}) (count by (${cluster}) (${memberMaintenance} == 1) >= ${tooManyInMaintenance} * count by (${cluster}) (${memberMaintenance}) or ${spareNeeded})
    `,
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
