import type { FactsView } from '../../engine/insight.ts';
import type { KnownThing } from '../../model/inventories/things.ts';
import { networkTitle } from '../../model/network/index-of-networks.ts';
import { uplinkOf } from '../../model/network/uplinks.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { networkOfExternalPort, type OvnFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { withSeveralServers } from '../framework/applies.ts';
import { forEachTarget } from '../framework/check.ts';
import {
  defineFault,
  type FaultDefinition,
  mutedInMaintenance,
  mutedWithMember,
  networkName,
} from '../framework/definition.ts';
import { afterAChange } from '../framework/delay-rules.ts';
import { affectedNetwork, enumerate, type Fault } from '../framework/finding.ts';
import { amountLimit, inWords } from '../framework/limit.ts';
import { held, heldAs } from '../framework/recordings.ts';
import { cluster, delay, promql, template } from '../framework/template.ts';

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
    file: 'ovn',
    component: 'ovn',
    severity: 'critical',
    for: ['2m', 'a failover takes seconds with BFD, or up to a minute without'],
    thingLabels: ['network'],
    summary: template`Network ${networkName} has no gateway`,
    description: template`
      The gateway of ${networkName} has had no chassis for ${delay}. Its instances have no external connection in either
      direction. Run ovn-sbctl show, then check that ovn-controller runs on the members that can have the gateway.
    `,
    dashboard: ['rackwatch-network', 'Networks'],
  },
});

const absentGateway = heldAs(
  'ovn_absent_gateway',
  promql`topk by (${cluster}, network) (1, rackwatch_absence_info or on (${cluster}, network) last_over_time(rackwatch_absence_info[1h]))`,
);

const ovnGatewayNotPreferred = defineFault({
  name: 'OvnGatewayNotPreferred',
  applies: withSeveralServers,
  alert: {
    file: 'ovn',
    component: 'ovn',
    severity: 'info',
    expr: promql`
      (${held('ovn_gateway_on_preferred_chassis')} == 0) * on (${cluster}, network) group_left (absent) ${absentGateway}
      or ignoring (absent) ${held('ovn_gateway_on_preferred_chassis')} == 0
    `,
    for: ['1h', 'after a reboot, gateways return within seconds'],
    labels: mutedInMaintenance,
    summary: template`The gateway of ${networkName} is not on its preferred chassis`,
    description: template`
      The gateway of ${networkName} has been on a chassis with a lower priority for ${delay}. The gateway works, but its
      preferred chassis does not. Compare ovn-sbctl show with ovn-nbctl list ha_chassis.
    `,
    dashboard: ['rackwatch-network', 'Networks'],
  },
});

const maxMoves = amountLimit(6, 'Maximum number of moves of a gateway within half an hour.');

const gatewayMovesIncrease30m = heldAs(
  'ovn_gateway_moves_increase30m',
  'increase(ovn_gateway_moves_total[30m]) and ovn_gateway_moves_total',
);

const ovnGatewayMoving = defineFault({
  name: 'OvnGatewayMoving',
  applies: withSeveralServers,
  limit: maxMoves,
  alert: {
    file: 'ovn',
    component: 'ovn',
    severity: 'warning',
    comment: ['A reboot moves a gateway twice: to another chassis and back.'],
    expr: promql`${gatewayMovesIncrease30m} > ${maxMoves}`,
    for: ['1m', 'the range of the query already delays the alert'],
    summary: template`The gateway of ${networkName} moves repeatedly`,
    description: template`
      The gateway of ${networkName} has moved to another chassis more than ${inWords(maxMoves, 'time')} within half an hour. Each time,
      external connections are interrupted. Possible causes are two hosts with the same system-id, or flapping tunnels.
    `,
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
    file: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'a router that restarts'],
    labels: mutedWithMember,
    summary: 'A logical router cannot reach its next hop: {{ $labels.name }}',
    description: template`
      BFD between the router port and the next hop is down, and OVN does not use the routes over it. Without another
      next hop, the network has no external access. Check the next hop and its BFD session.
    `,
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
    file: 'ovn',
    component: 'ovn',
    severity: 'critical',
    for: ['2m', 'a switch that restarts a port'],
    labels: mutedWithMember,
    summary: '{{ $labels.name }} has no external access through {{ $labels.member }}',
    description: template`
      Its gateway is on {{ $labels.member }}, and no port of the uplink bridge there has a link. OVN does not detect
      this, and does not move the gateway. Connect the cable, or evacuate {{ $labels.member }}.
    `,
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
