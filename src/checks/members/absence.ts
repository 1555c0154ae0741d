import { viewCluster } from '../../model/cluster-view.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { withSeveralServers } from '../applies.ts';
import { allOf } from '../check.ts';
import { defineFault, type FaultDefinition, findingsOfChecks, mutedWithMember, mutesByLabels } from '../definition.ts';
import { forEachServer, needsBmc } from '../hardware/servers.ts';
import { held, heldAs, lxdOrIncus, readTwice, recorded } from '../recordings.ts';
import { ifItLasts } from '../settling.ts';
import { cluster, delay, promql, template } from '../template.ts';
import { findMemberFaults } from './worst-fault.ts';

const memberStatus = heldAs('member_status', lxdOrIncus('cluster_member_status'));

export const offlineMembers = recorded(
  'rackwatch_scrapes:member_offline',
  promql`max without (status) (${memberStatus}{status="offline"}) == 1`,
);

const memberOffline = defineFault({
  name: 'MemberOffline',
  mutes: mutesByLabels,
  applies: withSeveralServers,
  action: 'Check the power and the console of NAME',
  // After a fault of the network, Incus can list members that answer as offline for a minute.
  settles: [ifItLasts(90, 'degraded')],
  check: {
    part: 'members',
    needs: { source: lxdFacts, collectors: ['members'], subject: 'the state of the servers' },
    find: findMemberFaults,
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'critical',
    comment: [
      'Once it fires, one reading keeps it firing. After the return of the member, MemberInMaintenance mutes the',
      'effects, which end later.',
    ],
    expr: promql`
      ${readTwice(offlineMembers)}
      or ${offlineMembers} and on (${cluster}, member) ALERTS{alertname="MemberOffline", alertstate="firing"}
    `,
    for: ['1m', 'LXD itself waits for 20 s (cluster.offline_threshold)'],
    labels: { absent: '{{ $labels.member }}' },
    thingLabels: ['member'],
    reports: (findings) => findings.filter(({ check, part }) => check === 'BmcPoweredOff' && part === 'members'),
    summary: 'Member {{ $labels.member }} is offline',
    description: template`
      {{ $labels.member }} has not responded to the other members for over ${delay}, and was not evacuated. Its
      instances are down or disconnected, and the cluster has less redundancy. {{ with printf
      "rackwatch_finding{${cluster}=%q, check='BmcPoweredOff', member=%q}" $labels.${cluster} $labels.member | query -}}
      Read its events before you switch it on{{ else }}Check ipmitool chassis status first, then the console of the
      server{{ end }}.
    `,
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

const bmcPoweredOff = defineFault({
  name: 'BmcPoweredOff',
  action: 'Read the event log, and power on NAME',
  check: {
    part: 'hardware',
    needs: needsBmc('chassis'),
    find: allOf(
      findMemberFaults,
      forEachServer(({ bmc: { member = '', powerOn }, owner, target }, { facts }) => {
        const fields = { thing: thingOf('server', owner), name: owner };
        if (powerOn === undefined)
          return [
            {
              ...fields,
              state: 'unknown',
              dependsOn: [thingId('collector', 'bmc', target, 'chassis')],
              text: `whether ${owner} has power is unknown`,
            },
          ];
        // A cluster member that is powered off is reported by the member checks instead.
        const isMember = viewCluster(facts).members?.some(({ name }) => name === member);
        if (powerOn || isMember) return [];
        return [{ ...fields, state: 'broken', text: `${owner} is powered off`, isOutOfService: true }];
      }),
    ),
  },
  alert: {
    file: 'bmc',
    component: 'hardware',
    severity: 'warning',
    expr: promql`${held('bmc_chassis_power_on')} == 0`,
    for: ['5m', 'a power cycle takes a minute'],
    labels: mutedWithMember,
    thingLabels: ['member'],
    reports: findingsOfChecks('MemberHealedAway'),
    summary: '{{ $labels.member }} is switched off',
    description: template`
      According to its BMC, {{ $labels.member }} has been switched off for ${delay}, and it is not in maintenance. Read
      ipmitool sel elist before you switch it on with ipmitool chassis power on.
    `,
    dashboard: ['rackwatch-hardware', 'Power state'],
  },
});

const healedMemberStillPowered = defineFault({
  name: 'HealedMemberStillPowered',
  applies: withSeveralServers,
  action: 'Power off NAME',
  mutes: [{ faults: ['MemberHealedAway'], equal: ['member'] }],
  check: {
    part: 'members',
    restsOn: bmcFacts,
    find: findMemberFaults,
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'critical',
    comment: ['Immediate, because two writers on one RBD image destroy it.'],
    expr: promql`${held('rackwatch_member_healed_while_powered')} == 1`,
    keepFiringFor: ['7m', 'longer than MemberHealedAway, which it mutes'],
    thingLabels: ['member'],
    summary: '{{ $labels.member }} was replaced by healing, and is still powered on',
    description: template`
      The cluster has started the instances of {{ $labels.member }} on other members, but according to its BMC the
      server has power. Both may write to the same volumes. Switch it off now with ipmitool chassis power off, then
      check the data.
    `,
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

const memberHealedAway = defineFault({
  name: 'MemberHealedAway',
  mutes: mutesByLabels,
  applies: withSeveralServers,
  action: 'Repair and restore NAME',
  check: {
    part: 'members',
    find: findMemberFaults,
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'critical',
    comment: [
      'MemberOffline ends after healing, because LXD then reports the member as evacuated. The cluster still lacks',
      'a member. Immediate, because LXD has already waited for cluster.healing_threshold.',
    ],
    expr: promql`${held('rackwatch_member_healed')} == 1`,
    labels: { absent: '{{ $labels.member }}' },
    thingLabels: ['member'],
    reports: findingsOfChecks('HealedMemberStillPowered'),
    summary: '{{ $labels.member }} has failed, and its instances were started on other members',
    description: template`
      The cluster has started the instances of {{ $labels.member }} on other members. Until this member is repaired and
      restored, the cluster has less redundancy. Check through its BMC that it is off. After the repair, run lxc (or
      incus) cluster restore {{ $labels.member }}.
    `,
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

const memberBlocked = defineFault({
  name: 'MemberBlocked',
  applies: withSeveralServers,
  action: 'Upgrade all servers to the same release',
  check: {
    part: 'members',
    find: findMemberFaults,
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'warning',
    expr: promql`max without (status) (${memberStatus}{status="blocked"}) == 1`,
    for: ['30m', 'during an upgrade, members wait for each other for minutes'],
    thingLabels: ['member'],
    summary: '{{ $labels.member }} is blocked',
    description: template`
      {{ $labels.member }} has had a different version than other members for ${delay}. Upgraded members wait for the
      older ones, and their API does not work until then. Incus and LXD 5.0 only mark the older members as blocked.
      Later LXD marks both sides, and lxc cluster list says which one is older. Upgrade the older members.
    `,
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

export const absenceFaults: readonly FaultDefinition[] = [
  memberOffline,
  bmcPoweredOff,
  healedMemberStillPowered,
  memberHealedAway,
  memberBlocked,
];
