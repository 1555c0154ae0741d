import type { Thing } from '../../model/things.ts';
import { allOf } from '../check.ts';
import {
  defineFault,
  type FaultDefinition,
  findingsOfChecks,
  mutedInMaintenance,
  mutedWithMember,
  mutesByLabels,
  type SelectFindings,
} from '../definition.ts';
import { releasedConstant } from '../limit.ts';
import { findMemberFaults } from '../members/worst-fault.ts';
import { held, heldAs } from '../recordings.ts';
import { ifItRepeats } from '../settling.ts';
import { cluster, delay, promql, template } from '../template.ts';
import { fasterAlerts, lostServices, namingServers } from './blackout-alerts.ts';
import { silentOvnFaults } from './silent-ovn.ts';
import { findUnreachableTargets, untilDiscovered } from './unreachable.ts';

const oneSource = releasedConstant(1);

const targetUp = held('rackwatch_target_up');

const reachableMonitors = heldAs('monitors_reachable', 'rackwatch_ceph_mons_reachable');

const allSourcesSilent = defineFault({
  name: 'AllSourcesSilent',
  judgedAs: 'ClusterSilent',
  // If the whole cluster or the connection to it is down, the pager is notified only once.
  mutes: [
    {
      faults: [
        'ClusterSilent',
        'MemberSilent',
        'CephSilent',
        'OvnSilent',
        'OvnVswitchSilent',
        'FrrAllRoutersSilent',
        'FrrRouterSilent',
        'TargetSilent',
      ],
    },
    { faults: ['ProbeFailing', 'ProbesCutOff', ...fasterAlerts.keys()] },
  ],
  limit: oneSource,
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'critical',
    comment: [
      'Each target is covered by one of the following *Silent alerts, which test/alerts/targets.test.ts checks.',
      'This alert fires before those about single sources, and mutes them. It ignores BMCs and switches, which work',
      'without the servers, and services, which are read less often. Aggregated over all sources, because there is',
      'one cause. Ceph counts as up for a while with the last page of its manager, so its monitors decide.',
    ],
    expr: promql`
      max by (${cluster}) (${targetUp}{source=~"lxd|incus|ovn|frr"} or ${targetUp}{source="ceph"} unless on (${cluster}) ${reachableMonitors} == 0) == 0
      and count by (${cluster}) (count by (${cluster}, source) (${targetUp}{source=~"lxd|incus|ceph|ovn|frr"})) > ${oneSource}
    `,
    for: ['2m', 'same as FrrAllRoutersSilent, the fastest alert about a single source'],
    keepFiringFor: ['14m', 'longer than the alerts of single sources, which it mutes'],
    thingLabels: [],
    reports: findingsOfChecks('ClusterSilent', 'CephSilent', 'OvnSilent', 'OvnVswitchSilent', 'FrrRouterSilent'),
    summary: namingServers('No monitored system responds'),
    description: template`
      No source has responded to rackwatch for ${delay}. Ping a server from another host. If it does not answer,
      check its power, its cables and the switch. Otherwise check the connection of rackwatch.
    `,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const targetSilent = defineFault({
  name: 'TargetSilent',
  action: 'Find out with rackwatch doctor why NAME cannot be read',
  settles: [ifItRepeats],
  check: {
    part: 'watching',
    lacksInput: untilDiscovered,
    find: findUnreachableTargets,
  },
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    comment: [
      'Targets of all sources that none of the following alerts covers. An absent member mutes its node_exporter.',
    ],
    expr: promql`
      ${targetUp}{source!~"lxd|incus|ceph|ovn|frr|bmc|node"} == 0
      or label_replace(${targetUp}{source="node"}, "absent", "$1", "target", "(.*)") == 0
      or ${targetUp}{source=~"lxd|incus", target="instances"} == 0
    `,
    for: ['5m', 'longer than a restart'],
    thingLabels: ['source', 'target'],
    summary: '{{ $labels.target }} ({{ $labels.source }}) does not respond',
    description: template`
      {{ $labels.target }} of the source {{ $labels.source }} has not responded to rackwatch for ${delay}. Its metrics
      are missing, and alerts that use them cannot fire. The page Monitoring of rackwatch shows the reason, and rackwatch
      doctor tries again.
    `,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const clusterSilent = defineFault({
  name: 'ClusterSilent',
  action: 'Check the power and the network, then LXD or Incus',
  settles: [ifItRepeats],
  mutes: [
    { faults: ['TargetSilent'], equal: ['source'] },
    { faults: ['TargetSilent'], labels: { source: 'node' } },
    { faults: ['ProbesCutOff'] },
  ],
  check: {
    part: 'members',
    find: findUnreachableTargets,
  },
  alert: {
    file: 'rackwatch',
    component: 'lxd',
    severity: 'critical',
    expr: promql`max without (target) (${targetUp}{source=~"lxd|incus", target="cluster"}) == 0`,
    for: ['3m', 'rackwatch uses any member; three minutes are longer than an election of the leader'],
    keepFiringFor: ['7m', 'longer than TargetSilent, which it mutes'],
    thingLabels: [],
    reports: lostServices,
    summary: namingServers('LXD or Incus responds on no server'),
    description: template`
      LXD or Incus has responded on no server for ${delay}. Ping the server from another host. If it does not answer,
      check its power, its cable and the switch. Otherwise run systemctl status snap.lxd.daemon, or incus, there.
    `,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const isMemberTarget = ({ keys: [source = '', target = ''] }: Thing): boolean =>
  ['lxd', 'incus'].includes(source) && !['cluster', 'instances'].includes(target);

/** The check only reports a member without a worse fault, and none without a list of members. Its target is silent in any case. */
const silentMembers: SelectFindings = (findings) =>
  findings.filter(({ check, subject }) => check === 'TargetSilent' && isMemberTarget(subject));

const memberSilent = defineFault({
  name: 'MemberSilent',
  action: 'Check the daemon and the network of NAME',
  settles: [ifItRepeats],
  check: {
    part: 'members',
    find: allOf(findUnreachableTargets, findMemberFaults),
  },
  alert: {
    file: 'rackwatch',
    component: 'lxd',
    severity: 'warning',
    comment: ['Aggregated over source and target, because the label `member` has the name of the target.'],
    expr: promql`max without (source, target) (label_replace(${targetUp}{source=~"lxd|incus", target!~"cluster|instances"}, "member", "$1", "target", "(.*)")) == 0`,
    for: ['5m', 'an upgrade stops the LXD daemon for one or two minutes'],
    labels: mutedWithMember,
    thingLabels: ['member'],
    reports: silentMembers,
    summary: 'LXD or Incus on {{ $labels.member }} does not respond',
    description: template`
      LXD or Incus on {{ $labels.member }} has not responded to rackwatch for ${delay}. Metrics of its links, local
      storage and instances are missing. Run systemctl status snap.lxd.daemon, or incus, there.
    `,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const cephSilent = defineFault({
  name: 'CephSilent',
  mutes: mutesByLabels,
  action: 'Check the monitors and managers of Ceph',
  settles: [ifItRepeats],
  check: {
    part: 'storage',
    find: findUnreachableTargets,
  },
  alert: {
    file: 'rackwatch',
    component: 'ceph',
    severity: 'critical',
    comment: [
      'If managers do not respond but a monitor does, CephDataStale fires instead. Aggregated over the Ceph',
      'clusters of one configuration.',
    ],
    expr: promql`
      max without (target) (${targetUp}{source="ceph"}) == 0 unless on (${cluster}) ${reachableMonitors} > 0
    `,
    for: ['3m', 'a failover of the manager takes half a minute, and the monitors respond meanwhile'],
    keepFiringFor: ['12m', 'the warnings that it mutes end later, because managers return after the monitors'],
    thingLabels: [],
    summary: 'Ceph does not respond',
    description: template`
      No manager and no monitor has responded for ${delay}. The storage is down, or rackwatch has no connection to it.
      Run ceph -s on a member.
    `,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const frrAllRoutersSilent = defineFault({
  name: 'FrrAllRoutersSilent',
  judgedAs: 'FrrRouterSilent',
  mutes: [{ faults: ['FrrRouterSilent'] }],
  alert: {
    file: 'rackwatch',
    component: 'frr',
    severity: 'critical',
    comment: ['Aggregated over the routers, because the alert fires only if all of them are silent.'],
    expr: promql`max without (target) (${targetUp}{source="frr"}) == 0`,
    for: ['2m', 'routers restart one after the other, never all together'],
    keepFiringFor: ['10m', 'the routers do not return together'],
    thingLabels: [],
    reports: findingsOfChecks('FrrRouterSilent'),
    summary: 'No router responds',
    description: template`
      None of the FRR routers has responded for ${delay}. If they are down, the cluster has no internet access. Run lxc
      (or incus) list frr, and check whether a service is reachable from outside.
    `,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const absentRouter = heldAs(
  'target_absent',
  promql`topk by (${cluster}, target) (1, rackwatch_absence_info{target!=""} or on (${cluster}, target) last_over_time(rackwatch_absence_info{target!=""}[1h]))`,
);

const frrRouterSilent = defineFault({
  name: 'FrrRouterSilent',
  action: 'Check NAME',
  settles: [ifItRepeats],
  check: {
    part: 'routing',
    find: findUnreachableTargets,
  },
  alert: {
    file: 'rackwatch',
    component: 'frr',
    severity: 'warning',
    expr: promql`
      (max without (source) (${targetUp}{source="frr"}) == 0) * on (${cluster}, target) group_left (absent) ${absentRouter}
      or ignoring (absent) max without (source) (${targetUp}{source="frr"}) == 0
    `,
    for: ['5m', 'time for the instance to restart and for its daemons to load their routes'],
    labels: mutedInMaintenance,
    thingLabels: ['target'],
    summary: 'Router {{ $labels.target }} does not respond',
    description: template`
      {{ $labels.target }} has not responded to rackwatch for ${delay}. The other routers carry its traffic. Run lxc (or
      incus) list {{ $labels.target }}, and systemctl status frr in it.
    `,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

export const silentSourceFaults: readonly FaultDefinition[] = [
  allSourcesSilent,
  targetSilent,
  clusterSilent,
  memberSilent,
  cephSilent,
  ...silentOvnFaults,
  frrAllRoutersSilent,
  frrRouterSilent,
];
