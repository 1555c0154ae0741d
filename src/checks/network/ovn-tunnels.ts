import { currentList } from '../../model/known-list.ts';
import { currentLinks } from '../../model/network/links.ts';
import { meshLinks } from '../../model/network/mesh-links.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { linkThing } from '../../model/things-of-facts.ts';
import { ovnFacts, type TunnelFacts } from '../../sources/ovn/facts.ts';
import { withSeveralServers } from '../framework/applies.ts';
import { type CheckInput, type Find, forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { afterAChange } from '../framework/delay-rules.ts';
import { actionWithHint, enumerate, type Fault } from '../framework/finding.ts';
import { flappingCheck } from '../framework/flapping.ts';
import { amountLimit } from '../framework/limit.ts';

const meshLinksBetween = (facts: CheckInput['facts'], member: string, peer: string): readonly string[] =>
  meshLinks(facts).flatMap((link) => (link.member === member && link.peerMember === peer ? [linkThing(link).id] : []));

const tunnelId = ({ member, peer }: TunnelFacts): string => thingId('tunnel', member, peer);

/** The failed tunnels of one member to several others. */
interface CommonEnd {
  readonly member: string;
  readonly peers: readonly string[];
  /** The id of the tunnel whose finding stands for all. */
  readonly first: string;
}

function indexPeers(tunnels: readonly TunnelFacts[]): ReadonlyMap<string, ReadonlySet<string>> {
  const peers = new Map<string, Set<string>>();
  const add = (end: string, other: string) => peers.set(end, (peers.get(end) ?? new Set<string>()).add(other));
  for (const { member, peer } of tunnels) {
    add(member, peer);
    add(peer, member);
  }
  return peers;
}

/** Assigns each failed tunnel to the end that has lost more peers. One on a failed mesh link has its own cause. */
function findCommonEnds(facts: CheckInput['facts']): ReadonlyMap<string, CommonEnd> {
  const failedLinks = new Set(currentLinks(facts).flatMap((link) => (link.up === false ? linkThing(link).id : [])));
  const failed = currentList(facts, ovnFacts, 'tunnels').filter(
    ({ member, peer, up }) => up === false && !meshLinksBetween(facts, member, peer).some((id) => failedLinks.has(id)),
  );
  const all = indexPeers(failed);
  const byEnd = Map.groupBy(failed, ({ member, peer }) => {
    const lead = (all.get(member)?.size ?? 0) - (all.get(peer)?.size ?? 0);
    return lead === 0 ? undefined : lead > 0 ? member : peer;
  });
  const ends = new Map<string, CommonEnd>();
  for (const [member, tunnels] of byEnd) {
    const peers = [...(indexPeers(tunnels).get(member ?? '') ?? [])].sort();
    const ids = tunnels.map(tunnelId).sort();
    if (member !== undefined && peers.length > 1)
      for (const id of ids) ends.set(id, { member, peers, first: ids[0] as string });
  }
  return ends;
}

function describeTunnel(facts: CheckInput['facts'], tunnel: TunnelFacts, end: CommonEnd | undefined): Fault {
  const { member, peer } = tunnel;
  const fault: Fault = {
    state: 'degraded',
    thing: thingOf('tunnel', member, peer),
    name: `${member} to ${peer}`,
    labels: { member, peer },
    member,
    text: `${member} does not reach ${peer} through their tunnel`,
    plural: 'tunnels are down',
    dependsOn: [
      ...[peer, member].flatMap((name) =>
        (['server', 'vswitch', 'controller'] as const).map((kind) => thingId(kind, name)),
      ),
      ...meshLinksBetween(facts, member, peer),
    ],
    // Both ends report the same fault. The finding of the member whose name sorts first counts as the cause.
    possibleCauses: peer < member ? [thingId('tunnel', peer, member)] : [],
  };
  if (!end) return fault;
  if (end.first !== tunnelId(tunnel)) return { ...fault, possibleCauses: [end.first] };
  return {
    ...fault,
    member: end.member,
    text: `${end.member} has lost its tunnels to ${enumerate(end.peers)}`,
    ...actionWithHint(`Check Open vSwitch on ${end.member}, and the link that carries its tunnels`),
    possibleCauses: [],
  };
}

const findFailedTunnels: Find = (context) => {
  const ends = findCommonEnds(context.facts);
  const find = forEachTarget(ovnFacts, ({ tunnels = [] }) =>
    tunnels
      .filter(({ up }) => up === false)
      .map((tunnel) => describeTunnel(context.facts, tunnel, ends.get(tunnelId(tunnel)))),
  );
  return find(context);
};

const ovnTunnelDown = defineFault({
  name: 'OvnTunnelDown',
  action: 'Check the network from NAME',
  applies: withSeveralServers,
  inputs: ['tunnels'],
  delays: [afterAChange],
  metrics: ['ovn_tunnel_up'],
  check: {
    part: 'network',
    needs: { source: ovnFacts, collectors: ['tunnels'], subject: 'the state of the tunnels' },
    find: findFailedTunnels,
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['2m', 'BFD takes seconds, and the failure of a member is detected by then'],
    labels: { absent: 'peer', maintenance: 'expected' },
    thingLabels: ['member', 'peer'],
    otherLabels: ['interface'],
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
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['1m', 'the count already delays the alert'],
    thingLabels: ['member', 'peer'],
    otherLabels: ['interface'],
    dashboard: ['rackwatch-network', 'Restarts, recomputations and flaps'],
  },
});

export const ovnTunnelFaults: readonly FaultDefinition[] = [ovnTunnelDown, ovnTunnelFlapping];
