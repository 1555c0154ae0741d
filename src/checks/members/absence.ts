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
import { forEachServer, needsBmc } from '../hardware/servers.ts';
import { findMemberFaults } from './worst-fault.ts';

/** While one of these fires, its member is away. */
export const absenceAlerts: readonly string[] = ['MemberInMaintenance', 'MemberOffline', 'MemberHealedAway'];

export const isOffline = ({ check, part, planned }: Finding): boolean =>
  check === 'MemberOffline' || (check === 'BmcPoweredOff' && part === 'members' && !planned);

const memberOffline = defineFault({
  name: 'MemberOffline',
  isRequiredBecause: 'it explains other alerts',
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
    group: 'lxd',
    component: 'lxd',
    severity: 'critical',
    for: ['1m', 'LXD itself waits for 20 s (cluster.offline_threshold)'],
    labels: { absent: 'member' },
    thingLabels: ['member'],
    firesFor: (findings) => findings.filter(isOffline),
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

const bmcPoweredOff = defineFault({
  name: 'BmcPoweredOff',
  action: 'Read the event log, and power on NAME',
  inputs: ['bmc-power'],
  metrics: ['bmc_chassis_power_on'],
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
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['5m', 'a power cycle takes a minute'],
    labels: mutedWithMember,
    thingLabels: ['member'],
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
    group: 'lxd',
    component: 'lxd',
    // No delay, because two writers on one RBD image destroy it.
    severity: 'critical',
    thingLabels: ['member'],
    dashboard: ['rackwatch-cluster', 'Members'],
  },
});

const memberHealedAway = defineFault({
  name: 'MemberHealedAway',
  isRequiredBecause: 'it explains other alerts',
  applies: withSeveralServers,
  action: 'Repair and restore NAME',
  command: 'lxc cluster restore MEMBER',
  check: {
    part: 'members',
    find: findMemberFaults,
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    // No delay, because LXD has already waited for cluster.healing_threshold.
    severity: 'critical',
    labels: { absent: 'member' },
    thingLabels: ['member'],
    firesFor: findingsOfChecks('MemberHealedAway', 'HealedMemberStillPowered'),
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
    group: 'lxd',
    component: 'lxd',
    severity: 'warning',
    for: ['30m', 'during an upgrade, members wait for each other for minutes'],
    thingLabels: ['member'],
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
