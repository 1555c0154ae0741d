import { percent } from '../../engine/units.ts';
import { answeringNodes } from '../../model/members/hosts.ts';
import { thingOf } from '../../model/things.ts';
import { nodeFacts } from '../../sources/node/facts.ts';
import { ovnFacts, type VswitchFacts } from '../../sources/ovn/facts.ts';
import { allOf, type CheckContext, forEachTarget } from '../framework/check.ts';
import { type Counter, countsOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { ifItRepeats, untilItsAlert } from '../framework/delay-rules.ts';
import { type Fault, ofMember } from '../framework/finding.ts';
import { countLimit, ratioLimit } from '../framework/limit.ts';
import { isCurrent, measuredCheck, untilMeasured } from '../framework/measured.ts';
import { rateOf } from '../framework/readings.ts';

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
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['2m', 'an upgrade restarts ovs-vswitchd within seconds'],
    labels: mutedWithMember,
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
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'a card that is being replaced, or a driver that is reloaded'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

const maxConnections = ratioLimit(0.9, 'Used part of the connection tracking table, as a ratio.');

function judgeConnections(member: string, ratio: number | undefined, { limits }: CheckContext): readonly Fault[] {
  if (ratio === undefined || ratio <= limits.of(maxConnections)) return [];
  const text = `the connection tracking table of ${member} is ${percent(ratio)} full`;
  return [
    { state: 'degraded', thing: thingOf('connections', member), name: member, text, value: ratio, ...ofMember(member) },
  ];
}

const connectionsNearlyFull = defineFault({
  name: 'ConnectionsNearlyFull',
  action: 'Find the instance with the most connections on NAME',
  stableText: 'the connection tracking table of NAME is nearly full',
  limit: maxConnections,
  metrics: ['ovn_vswitch_connections'],
  check: {
    part: 'network',
    // Open vSwitch has the table of a userspace datapath, and node_exporter that of the kernel.
    find: allOf(
      forEachTarget(ovnFacts, ({ vswitch: { connectionsRatio, member } = noVswitch }, context) =>
        judgeConnections(member, connectionsRatio, context),
      ),
      (context) =>
        answeringNodes(context.facts).flatMap(({ facts, target }) =>
          judgeConnections(target, facts.hostConnections?.usedRatio, context),
        ),
    ),
  },
  alert: {
    group: 'ovn',
    component: 'network',
    severity: 'warning',
    for: ['5m', 'closed connections remain in the table for up to two minutes'],
    thingLabels: ['member'],
    otherLabels: ['datapath'],
    dashboard: ['rackwatch-network', 'Tracked connections'],
  },
});

const maxLostPackets = countLimit(1, 'Maximum number of packets per second that the datapath of Open vSwitch drops.');

const ovnPacketsLost = defineFault({
  name: 'OvnPacketsLost',
  action: 'Find the instance with the most new connections on NAME',
  subject: 'packet loss in Open vSwitch',
  limit: maxLostPackets,
  delays: [untilItsAlert],
  metrics: ['ovn_vswitch_datapath_lookups_total'],
  // Packets of new flows wait for ovs-vswitchd. If the queue is full, they are dropped.
  check: measuredCheck({
    part: 'network',
    source: ovnFacts,
    metrics: ['ovn_vswitch_datapath_lookups_total'],
    labels: ['member', 'datapath', 'result'],
    windowMinutes: 5,
    isNeeded: ([, , result]) => result === 'lost',
    find: (series, { limits }) =>
      series
        .filter(({ readings }) => rateOf(readings) > limits.of(maxLostPackets))
        .map(({ labels: { datapath, member }, readings }) => ({
          state: 'degraded',
          thing: thingOf('vswitch', member, datapath),
          name: member,
          labels: { member, datapath },
          value: rateOf(readings),
          text: `Open vSwitch on ${member} drops packets of new connections`,
          ...ofMember(member),
        })),
  }),
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['10m', 'a port scan takes less time'],
    thingLabels: ['member', 'datapath'],
    dashboard: ['rackwatch-network', 'Flow misses'],
  },
});

const maxNatDrops = countLimit(1, 'Maximum number of packets per second that NAT drops for lack of a port.');

/** Two simultaneous packets of a new connection sometimes cause such a drop too, but not once a second for minutes. */
const natDrops: Counter = {
  counts: 'readings',
  windowMinutes: 5,
  read({ facts }, visit) {
    for (const node of answeringNodes(facts))
      visit([node.target], node.facts.hostConnections?.failedInserts, node.ageSeconds);
  },
};

const natPortsExhausted = defineFault({
  name: 'NatPortsExhausted',
  action: 'Find the destination with the most connections on NAME',
  subject: 'exhausted NAT ports',
  inputs: ['node-exporter'],
  limit: maxNatDrops,
  delays: [untilItsAlert],
  check: {
    part: 'network',
    counter: natDrops,
    restsOn: nodeFacts,
    lacksInput: untilMeasured(natDrops, ['member'], nodeFacts),
    find: ({ counts, limits }) =>
      countsOf(counts, natDrops)
        .filter((count) => isCurrent(count) && rateOf(count.readings) > limits.of(maxNatDrops))
        .map(({ keys: [member = ''], readings }) => ({
          state: 'degraded',
          thing: thingOf('connections', member),
          name: member,
          labels: { member },
          value: rateOf(readings),
          text: `NAT on ${member} has no free port for some connections`,
          ...ofMember(member),
        })),
  },
  alert: {
    group: 'hosts',
    component: 'network',
    severity: 'warning',
    for: ['5m', 'a burst of connections takes less time'],
    thingLabels: ['member'],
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
