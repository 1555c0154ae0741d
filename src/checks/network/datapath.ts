import { thingOf } from '../../model/things.ts';
import { ovnFacts, type VswitchFacts } from '../../sources/ovn/facts.ts';
import { forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { ofMember } from '../framework/finding.ts';
import { countLimit, ratioLimit } from '../framework/limit.ts';
import { heldAs, heldPerInstance } from '../framework/recordings.ts';
import { delay, promql, template } from '../framework/template.ts';

export const noVswitch: VswitchFacts = { member: '', failedInterfaces: [], uplinks: [] };

const ovnVswitchDown = defineFault({
  name: 'OvnVswitchDown',
  action: 'Restart Open vSwitch on NAME',
  collectors: ['vswitches'],
  delays: [ifItRepeats],
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ vswitch = noVswitch }, { ageSeconds }) => {
      const { instancePorts = 0, member, vswitchd } = vswitch;
      if (!vswitchd) return [];
      const problem = vswitchd === 'silent' ? 'does not answer' : 'is not running';
      return [
        {
          state: instancePorts > 0 ? 'broken' : 'degraded',
          thing: thingOf('vswitch', member),
          name: member,
          text: `Open vSwitch of ${member} ${problem}`,
          cuts: 'ports',
          cutsOnly: [member],
          plural: 'hosts have no working Open vSwitch',
          isOutOfService: true,
          ...ofMember(member),
          ...(vswitchd === 'silent' && { timeout: { ageSeconds } }),
        },
      ];
    }),
  },
  alert: {
    file: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['2m', 'an upgrade restarts ovs-vswitchd within seconds'],
    labels: mutedWithMember,
    summary: 'Open vSwitch on {{ $labels.member }} does not work',
    description: template`
      ovs-vswitchd on {{ $labels.member }} has crashed, hangs or was stopped. Instances there cannot open connections
      on OVN networks, although OVN still lists their ports as up. Read the log of ovs-vswitchd there, and restart it.
    `,
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

const ovnVswitchPortFailed = defineFault({
  name: 'OvnVswitchPortFailed',
  action: 'Repair or delete the port(s) NAME',
  collectors: ['vswitches'],
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ vswitch: { failedInterfaces, member } = noVswitch }) =>
      failedInterfaces.map(({ error, name }) => ({
        state: 'degraded',
        thing: thingOf('link', member, name),
        name: `${name} of ${member}`,
        isOutOfService: true,
        text: `Open vSwitch of ${member} cannot open the port ${name}`,
        details: [error],
        ...ofMember(member),
      })),
    ),
  },
  alert: {
    file: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'a card that is being replaced, or a driver that is reloaded'],
    labels: mutedWithMember,
    summary: 'Open vSwitch cannot open the port {{ $labels.name }}',
    description: template`
      OVN does not detect this: a gateway on {{ $labels.member }} stays there, and its networks have no external access
      if this is the uplink. ovs-vsctl show on {{ $labels.member }} has the error.
    `,
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

const maxConnections = ratioLimit(0.9, 'Used part of the connection tracking table, as a ratio.');

const nfConntrackEntriesRatio = heldPerInstance(
  'host:node_nf_conntrack_entries:ratio',
  'max without (replica, job) (node_nf_conntrack_entries / (node_nf_conntrack_entries_limit > 0))',
);

const connectionsNearlyFull = defineFault({
  name: 'ConnectionsNearlyFull',
  action: 'Find the instance with the most connections on NAME',
  stableText: 'the connection tracking table of NAME is nearly full',
  limit: maxConnections,
  metrics: ['ovn_vswitch_connections'],
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ vswitch: { connectionsRatio = 0, member } = noVswitch }, { limits }) => {
      if (connectionsRatio <= limits.of(maxConnections)) return [];
      const text = `the connection tracking table of ${member} is ${Math.round(connectionsRatio * 100)} % full`;
      return [
        {
          state: 'degraded',
          thing: thingOf('connections', member),
          name: member,
          text,
          value: connectionsRatio,
          ...ofMember(member),
        },
      ];
    }),
  },
  alert: {
    file: 'ovn',
    component: 'network',
    severity: 'warning',
    comment: [
      "node_exporter reports the kernel's connection tracking table, if prometheus.yml scrapes it. Open vSwitch",
      'reports the table of a userspace datapath.',
    ],
    expr: promql`${nfConntrackEntriesRatio} > ${maxConnections}`,
    for: ['5m', 'closed connections remain in the table for up to two minutes'],
    thingLabels: ['member'],
    otherLabels: ['datapath'],
    summary:
      '{{ or $labels.member $labels.instance }} uses {{ $value | humanizePercentage }} of its connection tracking table',
    description: template`
      The connection tracking table of {{ or $labels.member $labels.instance }} is {{ $value | humanizePercentage }}
      full. When it is full, new connections of all instances there are dropped, first those with NAT and access rules.
      conntrack -S on the member counts the drops. Search for an instance that opens connections and closes none.
    `,
    dashboard: ['rackwatch-network', 'Tracked connections'],
  },
});

const maxLostPackets = countLimit(1, 'Maximum number of packets per second that the datapath of Open vSwitch drops.');

const vswitchDatapathLookupsRate5m = heldAs(
  'ovn_vswitch_datapath_lookups_rate5m',
  'rate(ovn_vswitch_datapath_lookups_total[5m]) and ovn_vswitch_datapath_lookups_total',
);

const ovnPacketsLost = defineFault({
  name: 'OvnPacketsLost',
  subject: 'packet loss in Open vSwitch',
  limit: maxLostPackets,
  alert: {
    file: 'ovn',
    component: 'ovn',
    severity: 'warning',
    comment: ['Packets of new flows wait for ovs-vswitchd. If the queue is full, they are dropped.'],
    expr: promql`max without (result) (${vswitchDatapathLookupsRate5m}{result="lost"}) > ${maxLostPackets}`,
    for: ['10m', 'a port scan takes less time'],
    summary: 'Open vSwitch on {{ $labels.member }} drops packets of new connections',
    description: template`
      ovs-vswitchd on {{ $labels.member }} is too slow for the number of new connections, and the datapath has dropped
      packets for ${delay}. An instance opens very many connections, or the host has no free CPU time. ovs-appctl
      dpctl/show on {{ $labels.member }} counts them as lost.
    `,
    dashboard: ['rackwatch-network', 'Flow misses'],
  },
});

const maxNatDrops = countLimit(1, 'Maximum number of packets per second that NAT drops for lack of a port.');

const natPortsExhausted = defineFault({
  name: 'NatPortsExhausted',
  subject: 'exhausted NAT ports',
  inputs: ['node-exporter'],
  limit: maxNatDrops,
  alert: {
    file: 'ovn',
    component: 'network',
    severity: 'warning',
    comment: [
      'Counts dropped packets whose connection would have the same addresses and ports after NAT as another one.',
      'Two simultaneous packets of a new connection sometimes cause such a drop. More than one drop a second for',
      'minutes means that NAT has no free port.',
    ],
    expr: promql`max without (replica, job) (rate(node_nf_conntrack_stat_insert_failed[5m])) > ${maxNatDrops}`,
    for: ['5m', 'a burst of connections takes less time'],
    summary: 'NAT on {{ or $labels.member $labels.instance }} has no free port for some connections',
    description: template`
      The kernel on {{ or $labels.member $labels.instance }} drops {{ $value | humanize }} packets a second of new
      connections, because after NAT they would be the same as existing ones. A network whose source NAT has one address
      has about 64,000 ports for each destination address and port. conntrack -L on the member shows the destination
      with the most connections.
    `,
    dashboard: ['rackwatch-network', 'Exhausted NAT ports'],
  },
});

export const datapathFaults: readonly FaultDefinition[] = [
  ovnVswitchDown,
  ovnVswitchPortFailed,
  connectionsNearlyFull,
  ovnPacketsLost,
  natPortsExhausted,
];
