import type { InstanceFacts, ListenerFacts, NetworkFacts } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { canonicalAddress, coveredBy, type Prefix, parsePrefix } from './prefix.ts';

/** Values of the label `origin`. */
export const origins = ['network', 'instance', 'forward', 'load_balancer'] as const;
export type Origin = (typeof origins)[number];

/** A route of a network, an instance or a listen address. */
export interface Announcement {
  readonly prefix: Prefix;
  /** Empty if any next hop is allowed, because the announcing host uses its own address. */
  readonly nexthop: string;
  readonly origin: Origin | 'config';
  /** True if the route must be announced now, false if it must not be, undefined if both are acceptable or unknown. */
  readonly isRequired: boolean | undefined;
  /**
   * Set for an instance that was running when its member stopped answering. The route then stays required, unless
   * another announcement of the same prefix is required.
   */
  readonly wasRequired?: true;
  /** Set if only the BGP peers of this network get the route. */
  readonly scope?: string;
}

/** How the server sends routes to its BGP peers. */
export interface Speaker {
  /** Whether its BGP server has any peers. */
  readonly hasPeers: boolean;
  /** Incus 6.0.4 and later skip a bridge without peers of its own when they start it. Incus 6.0.2 announces it. */
  readonly isIncus: boolean;
  /** The networks with peers, if it only sends a network's routes to the peers of that network or of its uplink. */
  readonly scopes: ReadonlySet<string> | undefined;
}

export const families = ['ipv4', 'ipv6'] as const;

/** LXD has scopes since 6.10 (canonical/lxd#19187). No API extension says so. */
export function describeSpeaker(networks: readonly NetworkFacts[], isIncus: boolean, version: string): Speaker {
  const withPeers = networks.filter(({ hasBgpPeers }) => hasBgpPeers).map(({ name }) => name);
  const [major = 0, minor = 0] = version.split('.').map((part) => Number.parseInt(part, 10));
  const hasScopes = !isIncus && withPeers.length > 0 && (major > 6 || (major === 6 && minor >= 10));
  return { hasPeers: withPeers.length > 0, isIncus, scopes: hasScopes ? new Set(withPeers) : undefined };
}

/** OVN networks are announced by LXD or lxd-bgp, bridges only by LXD. */
const isAnnounced = ({ kind, uplink }: NetworkFacts, hasPeers: boolean): boolean =>
  kind === 'ovn' ? uplink !== undefined : kind === 'bridge' && hasPeers;

/**
 * LXD's BGP server and the separate lxd-bgp daemon both announce subnets without NAT, configured NAT addresses, and
 * the listen addresses of forwards and load balancers that are not in a subnet with NAT.
 * https://documentation.ubuntu.com/lxd/latest/howto/network_bgp/
 */
export function announcementsOfNetwork(network: NetworkFacts, speaker: Speaker): Announcement[] {
  if (!isAnnounced(network, speaker.hasPeers)) return [];
  const announceListeners = (listeners: readonly ListenerFacts[], origin: Origin) =>
    listeners.flatMap(({ address, hasNoPorts }) =>
      isBehindNat(network, address) ? [] : announce(network, address, origin, hasNoPorts ? undefined : true),
    );
  const announcements = [
    ...families.flatMap((family) => announceSubnet(network, family)),
    ...announceListeners(network.forwards ?? [], 'forward'),
    ...announceListeners(network.loadBalancers ?? [], 'load_balancer'),
  ];
  const isOptional = speaker.isIncus && network.kind === 'bridge' && !network.hasBgpPeers;
  return isOptional ? announcements.map(asOptional) : withScope(announcements, network, speaker);
}

/** A forbidden route stays forbidden. */
export function asOptional(route: Announcement): Announcement {
  const { isRequired, nexthop, origin, prefix } = route;
  return isRequired === false ? route : { prefix, nexthop, origin, isRequired: undefined };
}

/** Other software may still announce a network that has no peers. */
function withScope(routes: Announcement[], network: NetworkFacts, { scopes }: Speaker): Announcement[] {
  if (!scopes) return routes;
  const scope = network.uplink ?? network.name;
  return routes.map((route) => (scopes.has(scope) ? { ...route, scope } : asOptional(route)));
}

/** External routes of an instance are announced while it runs, with the next hop of its network. */
export function announcementsOfInstance(
  instance: InstanceFacts,
  networkOf: (name: string) => NetworkFacts | undefined,
  speaker: Speaker,
): Announcement[] {
  // The route is optional if the instance is frozen (LXD announces it, lxd-bgp does not) or in the state `error` (its
  // member does not respond).
  const isRequired = isRunning(instance) ? true : instance.state === 'stopped' ? false : undefined;
  const wasRequired = isRunning({ state: instance.lastKnownState ?? '' });
  const announcements: Announcement[] = [];
  for (const { externalRoutes, network: name } of instance.nics) {
    // Skip the lookup in the common case of no external routes.
    const network = name === undefined || externalRoutes.length === 0 ? undefined : networkOf(name);
    if (!network || !isAnnounced(network, speaker.hasPeers)) continue;
    const routes = externalRoutes.flatMap((route) => announce(network, route, 'instance', isRequired));
    const lastRoutes = wasRequired ? routes.map((route) => ({ ...route, wasRequired })) : routes;
    announcements.push(...withScope(lastRoutes, network, speaker));
  }
  return announcements;
}

function announceSubnet(network: NetworkFacts, family: (typeof families)[number]): Announcement[] {
  const { address, nat, natAddress } = network[family];
  return [
    ...(address === undefined ? [] : announce(network, address, 'network', !nat)),
    ...(nat && natAddress !== undefined ? announce(network, natAddress, 'network', true) : []),
  ];
}

/** Ignores invalid prefixes, which only a later version of LXD could accept. */
function announce(network: NetworkFacts, text: string, origin: Origin, required: boolean | undefined): Announcement[] {
  const prefix = parsePrefix(text);
  if (!prefix) return [];
  const { nexthop: configured } = network[prefix.family];
  const nexthop = configured === undefined ? undefined : canonicalAddress(configured);
  // An OVN network without an address on the uplink is unreachable there, so its next hop is unknown.
  // If the settings are hidden, any next hop will do.
  const isUnknown = nexthop === undefined && network.kind === 'ovn' && !network.isConfigHidden && required;
  return [{ prefix, nexthop: nexthop ?? '', origin, isRequired: isUnknown ? undefined : required }];
}

function isBehindNat(network: NetworkFacts, address: string): boolean {
  const prefix = parsePrefix(address);
  if (!prefix) return false;
  const { address: subnetText = '', nat } = network[prefix.family];
  const subnet = parsePrefix(subnetText);
  return nat && subnet !== undefined && coveredBy([subnet])(prefix);
}

/**
 * Prefixes that only LXD may announce: the `ipvX.routes` of uplinks and announced networks, and the subnets of
 * announced networks. A subnet is omitted if Incus announces the address of each instance in it, or if that is hidden.
 */
export function reservedPrefixesOf(networks: readonly NetworkFacts[], { hasPeers }: Speaker): Prefix[] {
  const uplinks = new Set(networks.flatMap(({ uplink }) => uplink ?? []));
  return networks.flatMap((network) => {
    const { ipv4, ipv6, name, project } = network;
    const hasAnnouncements = isAnnounced(network, hasPeers);
    const isUplink = project === 'default' && uplinks.has(name);
    const routes = hasAnnouncements || isUplink ? [...ipv4.routes, ...ipv6.routes] : [];
    const subnets =
      hasAnnouncements && !network.isConfigHidden
        ? [ipv4, ipv6].flatMap(({ address, announcesInstances }) => (announcesInstances ? [] : address))
        : [];
    return [...routes, ...subnets].flatMap((text = '') => parsePrefix(text) ?? []);
  });
}
