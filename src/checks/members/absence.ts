import { viewCluster } from '../../model/cluster-view.ts';
import { lacksPowerState } from '../../model/inventories/bmc-things.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { withSeveralServers } from '../framework/applies.ts';
import { allOf } from '../framework/check.ts';
import { defineFault, type FaultDefinition, findingsOfChecks, mutedWithMember } from '../framework/definition.ts';
import { ifItLasts } from '../framework/delay-rules.ts';
import type { Finding } from '../framework/finding.ts';
import { heldForeign } from '../framework/recordings.ts';
import { cluster, delay, promql, template } from '../framework/template.ts';
import { forEachServer, needsBmc } from '../hardware/servers.ts';
import { findMemberFaults } from './worst-fault.ts';

/** While one of these fires, its member is away. */
export const absenceAlerts: readonly string[] = ['MemberInMaintenance', 'MemberOffline', 'MemberHealedAway'];

export const absenceMatcher = `alertname=~"${absenceAlerts.join('|')}"`;

export const isOffline = ({ check, part, planned }: Finding): boolean =>
  check === 'MemberOffline' || (check === 'BmcPoweredOff' && part === 'members' && !planned);

const memberOffline = defineFault({
  name: 'MemberOffline',
  isRequiredBecause: 'it mutes other alerts',
  applies: withSeveralServers,
  action: 'Check the power and the console of NAME',
  // After a fault of the network, Incus can list members that answer as offline for a minute. The wait delays the alert.
  delays: [ifItLasts(90, 'degraded')],
  metrics: ['lxd_cluster_member_status'],
  check: {
    part: 'members',
    needs: { source: lxdFacts, collectors: ['members'], subject: 'the state of the servers' },
    find: findMemberFaults,
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'critical',
    for: ['1m', 'LXD itself waits for 20 s (cluster.offline_threshold)'],
    labels: { absent: '{{ $labels.member }}' },
    thingLabels: ['member'],
    reports: (findings) => findings.filter(({ check, part }) => check === 'BmcPoweredOff' && part === 'members'),
    firesFor: (findings) => findings.filter(isOffline),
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
  inputs: ['bmc-power'],
  check: {
    part: 'hardware',
    needs: needsBmc('chassis'),
    find: allOf(
      findMemberFaults,
      forEachServer(({ bmc, owner, target }, { facts, hasSeen }) => {
        if (lacksPowerState(bmc, target, hasSeen)) return [];
        const { member = '', powerOn } = bmc;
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
    expr: promql`${heldForeign('bmc_chassis_power_on')} == 0`,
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
  isRequiredBecause: 'it mutes other alerts',
  applies: withSeveralServers,
  action: 'Repair and restore NAME',
  command: 'lxc cluster restore MEMBER',
  check: {
    part: 'members',
    find: findMemberFaults,
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'critical',
    comment: ['Immediate, because LXD has already waited for cluster.healing_threshold.'],
    labels: { absent: '{{ $labels.member }}' },
    thingLabels: ['member'],
    firesFor: findingsOfChecks('MemberHealedAway', 'HealedMemberStillPowered'),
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
  metrics: ['lxd_cluster_member_status'],
  check: {
    part: 'members',
    find: findMemberFaults,
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'warning',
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
