import type { FactsView } from '../../engine/insight.ts';
import type { KnownThing } from '../../model/inventories/things.ts';
import { currentList } from '../../model/known-list.ts';
import { networkTitle } from '../../model/network/index-of-networks.ts';
import { uplinkOf } from '../../model/network/uplinks.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { networkOfExternalPort, type OvnFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { withSeveralServers } from '../framework/applies.ts';
import { type CheckContext, forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance, mutedWithMember } from '../framework/definition.ts';
import { afterAChange } from '../framework/delay-rules.ts';
import { affectedNetwork, enumerate, type Fault, isAbsence } from '../framework/finding.ts';
import { flappingCheck } from '../framework/flapping.ts';
import { amountLimit } from '../framework/limit.ts';

/** Includes the routers that have lost their gateway chassis or their external port, which removes the gateway's row. */
function listUnbound(
  { gateways = [], routers = [] }: Partial<OvnFacts>,
  missing: readonly KnownThing[],
): readonly string[] {
  const lost = new Set(missing.filter(({ kind }) => kind === 'gateway').map(({ name }) => networkOfExternalPort(name)));
  return [
    ...gateways.filter(({ active }) => active === undefined),
    ...routers.filter(({ network }) => lost.has(network)),
  ].map(({ network }) => network);
}

const ovnGatewayUnbound = defineFault({
  name: 'OvnGatewayUnbound',
  action: 'Start ovn-controller on a server that can be the gateway',
  delays: [afterAChange],
  metrics: ['ovn_gateway_unbound'],
  check: {
    part: 'network',
    needs: { source: ovnFacts, collectors: ['gateways'], subject: 'the state of the gateways' },
    find: forEachTarget(ovnFacts, (ovn, { facts, missing }) =>
      listUnbound(ovn, missing).map((network) => ({
        state: 'broken',
        thing: thingOf('gateway', network),
        labels: { network },
        name: networkTitle(facts, network),
        text: `${networkTitle(facts, network)} has no gateway`,
        plural: 'networks have no gateway',
      })),
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'critical',
    for: ['2m', 'a failover takes seconds with BFD, or up to a minute without'],
    thingLabels: ['network'],
    dashboard: ['rackwatch-network', 'Networks'],
  },
});

/** A gateway that has left an absent server is where it should be. */
function findDisplacedGateways({ facts, findings }: CheckContext): readonly Fault[] {
  const away = new Set(findings.filter(isAbsence).map(({ name }) => name));
  return currentList(facts, ovnFacts, 'gateways').flatMap(({ active, candidates, network }): Fault | [] => {
    const best = candidates.filter(({ priority }) => priority === candidates[0]?.priority);
    if (!active || best.length === 0 || best.some(({ chassis }) => chassis === active.chassis)) return [];
    if (best.every(({ member = '' }) => away.has(member))) return [];
    const name = networkTitle(facts, network);
    return {
      state: 'info',
      thing: thingOf('gateway', network),
      name,
      labels: { network },
      text: `the gateway of ${name} is not on its preferred chassis`,
      plural: 'gateways are not on their preferred chassis',
    };
  });
}

const ovnGatewayNotPreferred = defineFault({
  name: 'OvnGatewayNotPreferred',
  action: 'Check the preferred chassis of the network(s) NAME',
  applies: withSeveralServers,
  metrics: ['ovn_gateway_on_preferred_chassis'],
  check: { part: 'network', find: findDisplacedGateways },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'info',
    for: ['1h', 'after a reboot, gateways return within seconds'],
    labels: mutedInMaintenance,
    thingLabels: ['network'],
    otherLabels: ['absent'],
    dashboard: ['rackwatch-network', 'Networks'],
  },
});

/** A reboot moves a gateway twice: to another chassis and back. */
const maxMoves = amountLimit(6, 'Maximum number of moves of a gateway within half an hour.');

const ovnGatewayMoving = defineFault({
  name: 'OvnGatewayMoving',
  action: 'Check the tunnels and the system-ids of the hosts of NAME',
  stableText: 'the gateway of NAME moves repeatedly',
  applies: withSeveralServers,
  limit: maxMoves,
  metrics: ['ovn_gateway_moves_total'],
  check: flappingCheck({
    part: 'network',
    metric: 'ovn_gateway_moves_total',
    labels: ['network'],
    counts: 'increase',
    windowMinutes: 30,
    isTooOften: (count, limits) => count > limits.of(maxMoves),
    describe({ network }, facts) {
      const name = facts ? networkTitle(facts, network) : network;
      const text = `the gateway of ${name} has moved`;
      return { thing: thingOf('gateway', network), name, text, plural: 'gateways move repeatedly' };
    },
  }),
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['1m', 'the range of the query already delays the alert'],
    thingLabels: ['network'],
    dashboard: ['rackwatch-network', 'Gateway moves'],
  },
});

const ovnNextHopDown = defineFault({
  name: 'OvnNextHopDown',
  action: 'Check the next hop and its BFD session',
  collectors: ['bfd'],
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ nextHops = [] }, { facts }) =>
      nextHops
        .filter(({ state }) => state === 'down' || state === 'init')
        .map(({ peer, port }) => {
          const network = networkOfExternalPort(port);
          const title = network && networkTitle(facts, network);
          return {
            state: 'degraded',
            thing: thingOf('bfd', 'ovn', port, peer),
            name: `${title ?? port} with ${peer}`,
            text: `the router ${title ? `of ${title}` : `port ${port}`} does not reach its next hop ${peer}`,
            plural: 'next hops are down',
            affects: title ? [affectedNetwork(title)] : [],
          };
        }),
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'a router that restarts'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

const ovnUplinkDown = defineFault({
  name: 'OvnUplinkDown',
  action: 'Connect the uplink of NAME',
  inputs: ['uplink-carrier'],
  delays: [afterAChange],
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ gateways = [] }, { facts }) =>
      gateways.flatMap(({ active, network }) => (active ? findFailedUplink(facts, network, active.member) : [])),
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'critical',
    for: ['2m', 'a switch that restarts a port'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

function findFailedUplink(facts: FactsView, network: string, member: string): readonly Fault[] {
  const uplink = uplinkOf(facts, network, member);
  if (!uplink || uplink.works) return [];
  const ports = uplink.ports.map(({ name }) => name);
  const reason = ports.length > 0 ? `no link at ${enumerate(ports)} of` : 'no uplink port on';
  return [
    {
      state: 'broken',
      thing: thingOf('gateway', network),
      name: networkTitle(facts, network),
      member,
      text: `${networkTitle(facts, network)} has no external access: ${reason} ${member}`,
      plural: 'networks have no external access',
      // A VLAN such as `bond0.51` also fails if its parent `bond0` fails.
      dependsOn: [
        thingId('server', member),
        ...[...ports.flatMap((port) => [port, port.replace(/\.\d+$/, '')]), ...uplink.lowerDevices].map((device) =>
          thingId('link', member, device),
        ),
      ],
    },
  ];
}

export const ovnGatewayFaults: readonly FaultDefinition[] = [
  ovnGatewayUnbound,
  ovnGatewayNotPreferred,
  ovnGatewayMoving,
  ovnNextHopDown,
  ovnUplinkDown,
];
