import type { FactsView } from '../engine/insight.ts';
import { frrFacts } from '../sources/frr/facts.ts';
import type { NetworkFacts } from '../sources/lxd/facts.ts';
import { type GatewayFacts, ovnFacts } from '../sources/ovn/facts.ts';
import { findCables } from './cables.ts';
import { isMemberDown } from './index-of-members.ts';
import { networkNames, networksByName } from './index-of-networks.ts';
import { currentList } from './known-list.ts';
import { oncePerView } from './once-per-view.ts';
import { missingRoutesOf } from './routes.ts';
import { exchangedFamilies } from './services/routing.ts';
import { uplinkOf } from './uplinks.ts';

/** Segments of the path from a network to the internet, in order. */
type PathSegment = 'gateway' | 'member' | 'uplink_port' | 'switch_port' | 'route' | 'provider';

/** Path of an OVN network to the internet, as far as known. */
export interface Egress {
  /** Name of the network in OVN. */
  readonly network: string;
  /** Name and project in LXD or Incus, if they are known. */
  readonly name: string;
  readonly project: string;
  /** Member, uplink ports, switch ports and providers: `langara → enp3s0f1 → sw01 Gi1/0/5 → 192.0.2.1`. */
  readonly path: string;
  /** The first segment that is down, if any. */
  readonly cutAt?: PathSegment;
}

/** Paths of all networks with a gateway. */
export const egressPaths = oncePerView((facts): readonly Egress[] => {
  const providers = findProviders(facts);
  const lostNexthops = findLostNexthops(facts);
  return currentList(facts, ovnFacts, 'gateways').map((gateway): Egress => {
    const { network } = gateway;
    const { lxdNetwork: name = network, project = '' } = networkNames(facts).get(network) ?? {};
    const pathToSwitch = followToSwitch(facts, gateway);
    const hasRoute = !hasLostRoute(networksByName(facts).get(`${project}/${name}`), lostNexthops);
    const cutAt = pathToSwitch.cutAt ?? (!hasRoute ? 'route' : providers?.length === 0 ? 'provider' : undefined);
    const path = [...pathToSwitch.path, ...(providers?.length ? [providers.join(', ')] : [])].join(' → ');
    return { network, name, project, path, ...(cutAt && { cutAt }) };
  });
});

/** Follows the path from the gateway to the switch ports. */
function followToSwitch(
  facts: FactsView,
  { active, network }: GatewayFacts,
): { readonly path: readonly string[]; readonly cutAt?: PathSegment } {
  if (!active) return { path: [], cutAt: 'gateway' };
  const { member } = active;
  if (isMemberDown(facts, member)) return { path: [member], cutAt: 'member' };
  const uplink = uplinkOf(facts, network, member);
  if (!uplink) return { path: [member] };
  const ports = uplink.ports.map(({ name }) => name);
  const path = [member, ...(ports.length > 0 ? [ports.join(', ')] : [])];
  if (!uplink.works) return { path, cutAt: 'uplink_port' };
  const devices = [...ports, ...uplink.lowerDevices];
  const cables = findCables(facts).filter((cable) => cable.member === member && devices.includes(cable.device));
  if (cables.length === 0) return { path };
  path.push(cables.map((cable) => `${cable.switch} ${cable.ifName}`).join(', '));
  return cables.some(({ isUpAtSwitch }) => isUpAtSwitch) ? { path } : { path, cutAt: 'switch_port' };
}

/** Next hops of the network prefixes that are missing on all reachable routers. */
function findLostNexthops(facts: FactsView): ReadonlySet<string> {
  const { missingRoutes, unreachablePrefixes } = missingRoutesOf(facts, {
    ignore: [],
    expect: [],
    origins: ['network'],
  });
  const unreachable = new Set(unreachablePrefixes);
  return new Set(missingRoutes.filter(({ prefix }) => unreachable.has(prefix)).map(({ nexthop }) => nexthop));
}

const hasLostRoute = (network: NetworkFacts | undefined, lostNexthops: ReadonlySet<string>): boolean =>
  [network?.ipv4.nexthop, network?.ipv6.nexthop].some((nexthop) => nexthop !== undefined && lostNexthops.has(nexthop));

/** Upstream providers whose BGP session exchanges routes. Undefined if no reachable router has a transit peer. */
function findProviders(facts: FactsView): readonly string[] | undefined {
  const peers = currentList(facts, frrFacts, 'peers').filter(({ role }) => role === 'transit');
  if (peers.length === 0) return undefined;
  const workingPeers = peers.filter((peer) => exchangedFamilies(peer).length > 0);
  return [...new Set(workingPeers.map(({ description, name }) => description ?? name))];
}
