import { meshLinks } from '../../model/mesh-links.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { linkThing } from '../../model/things-of-facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { withSeveralServers } from '../applies.ts';
import { type CheckInput, forEachTarget } from '../check.ts';
import { defineFault, type FaultDefinition, findingsOfChecks } from '../definition.ts';
import { flappingCheck } from '../flapping.ts';
import { amountLimit } from '../limit.ts';
import { afterAChange } from '../settling.ts';
import { delay, template } from '../template.ts';

const meshLinksBetween = (facts: CheckInput['facts'], member: string, peer: string): readonly string[] =>
  meshLinks(facts).flatMap((link) => (link.member === member && link.peerMember === peer ? [linkThing(link).id] : []));

const ovnTunnelDown = defineFault({
  name: 'OvnTunnelDown',
  action: 'Check the network from NAME',
  applies: withSeveralServers,
  inputs: ['tunnels'],
  settles: [afterAChange],
  metrics: ['ovn_tunnel_up'],
  check: {
    part: 'network',
    needs: { source: ovnFacts, collectors: ['tunnels'], subject: 'the state of the tunnels' },
    find: forEachTarget(ovnFacts, ({ tunnels = [] }, { facts }) =>
      tunnels
        .filter(({ up }) => up === false)
        .map(({ member, peer }) => ({
          state: 'degraded',
          thing: thingOf('tunnel', member, peer),
          name: `${member} to ${peer}`,
          labels: { peer },
          member,
          text: `${member} does not reach ${peer} through their tunnel`,
          plural: 'tunnels are down',
          dependsOn: [
            ...[peer, member].flatMap((end) => [thingId('server', end), thingId('vswitch', end)]),
            ...meshLinksBetween(facts, member, peer),
          ],
          // Both ends report the same fault. The finding of the member whose name sorts first counts as the cause.
          possibleCauses: peer < member ? [thingId('tunnel', peer, member)] : [],
        })),
    ),
  },
  alert: {
    file: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['2m', 'BFD takes seconds, and the failure of a member is detected by then'],
    labels: { absent: '{{ $labels.peer }}', maintenance: 'expected' },
    thingLabels: ['member', 'peer'],
    otherLabels: ['interface'],
    summary: 'The tunnel from {{ $labels.member }} to {{ $labels.peer }} is down',
    description: template`
      Open vSwitch on {{ $labels.member }} has not reached {{ $labels.peer }} through the tunnel for ${delay}. Instances
      on these members cannot reach each other, and gateways may move. Test ping between the tunnel addresses, with
      small and with full-sized packets.
    `,
    dashboard: ['rackwatch-network', 'Tunnels'],
  },
});

const maxFlaps = amountLimit(6, 'Maximum number of state changes of a tunnel within half an hour.');

const ovnTunnelFlapping = defineFault({
  name: 'OvnTunnelFlapping',
  action: 'Check the network from NAME',
  stableText: 'the tunnel from NAME flaps',
  explains: 'OvnTunnelDown',
  applies: withSeveralServers,
  inputs: ['tunnels'],
  limit: maxFlaps,
  metrics: ['ovn_tunnel_flaps_total'],
  check: flappingCheck({
    part: 'network',
    metric: 'ovn_tunnel_flaps_total',
    labels: ['member', 'peer', 'interface'],
    counts: 'increase',
    windowMinutes: 30,
    losses: ['OvnTunnelDown'],
    isTooOften: (count, limits) => count > limits.of(maxFlaps),
    describe: ({ member, peer }) => ({
      thing: thingOf('tunnel', member, peer),
      name: `${member} to ${peer}`,
      member,
      text: `the tunnel from ${member} to ${peer} has failed or returned`,
      plural: 'tunnels flap',
    }),
  }),
  alert: {
    file: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['1m', 'the range of the query already delays the alert'],
    thingLabels: ['member', 'peer'],
    otherLabels: ['interface'],
    reports: findingsOfChecks('OvnTunnelDown'),
    summary: 'The tunnel from {{ $labels.member }} to {{ $labels.peer }} flaps',
    description: template`
      BFD on the tunnel from {{ $labels.member }} to {{ $labels.peer }} has changed its state {{ $value }} times within
      half an hour. Each time, gateways move and connections are interrupted. Check for packet loss between the two
      members.
    `,
    dashboard: ['rackwatch-network', 'Restarts, recomputations and flaps'],
  },
});

export const ovnTunnelFaults: readonly FaultDefinition[] = [ovnTunnelDown, ovnTunnelFlapping];
