import type { FactsView } from '../../engine/insight.ts';
import { type InstanceFacts, lxdFacts, type NetworkFacts, type NicFacts } from '../../sources/lxd/facts.ts';
import type { GatewayFacts } from '../../sources/ovn/facts.ts';
import { ovnFacts, type PortFacts, type RouterFacts } from '../../sources/ovn/facts.ts';
import { instancesByUuid } from '../instances/index-of-instances.ts';
import { completeList, currentList, knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';
import { canonicalAddress } from '../routing/prefix.ts';

interface NetworkNames {
  readonly lxdNetwork: string;
  readonly project: string;
}

/** An OVN port, and the LXD instance that it belongs to. */
interface KnownPort extends PortFacts {
  /** Undefined if LXD has no instance with this UUID. */
  readonly instance: InstanceFacts | undefined;
}

/** Instance ports of all OVN targets. */
export const knownInstancePorts = oncePerView((facts): readonly KnownPort[] => {
  const instances = instancesByUuid(facts);
  const ports = knownList(facts, ovnFacts, 'ports') ?? [];
  // V8 gives each object that starts with a spread a hidden class of its own, so these copies are faster to read.
  return ports.map((port) => ({ instance: instances.get(port.instanceUuid), ...port }));
});

/** Ports by network name in OVN. */
export const portsByNetwork = oncePerView(
  (facts): ReadonlyMap<string, readonly KnownPort[]> =>
    Map.groupBy(knownInstancePorts(facts), ({ network }) => network),
);

/** Networks of LXD by `PROJECT/NAME`, such as `default/web`. */
export const networksByName = oncePerView(
  (facts): ReadonlyMap<string, NetworkFacts> =>
    new Map(
      (knownList(facts, lxdFacts, 'networks') ?? []).map((network) => [`${network.project}/${network.name}`, network]),
    ),
);

/** Undefined for an interface of the host. Bridges are always in the project `default`. */
export const networkOfNic = (facts: FactsView, { project }: InstanceFacts, nic: NicFacts): NetworkFacts | undefined =>
  networksByName(facts).get(`${project}/${nic.network}`) ?? networksByName(facts).get(`default/${nic.network}`);

/**
 * Returns a function that finds the project of a network that an instance names: the instance's project or `default`.
 * Incus can share a network of `default` with a project that has its own.
 */
export const networkProjectLookup = oncePerView((facts): ((project: string, network: string | undefined) => string) => {
  const projects = knownList(facts, lxdFacts, 'projects') ?? [];
  const withoutNetworks = new Set(projects.filter(({ ownNetworks }) => !ownNetworks).map(({ name }) => name));
  const networks = networksByName(facts);
  const isShared = (project: string, network = '') =>
    networks.has(`default/${network}`) && !networks.has(`${project}/${network}`);
  return (project, network) => (withoutNetworks.has(project) || isShared(project, network) ? 'default' : project);
});

/**
 * Maps each OVN network to its name and project in LXD, using the first instance with a port on the network, or else
 * the addresses of its router: Incus deletes the port when an instance stops.
 */
export const networkNames = oncePerView((facts): ReadonlyMap<string, NetworkNames> => {
  const projectOf = networkProjectLookup(facts);
  const names = new Map<string, NetworkNames>();
  for (const [network, ports] of portsByNetwork(facts)) {
    for (const { device, instance } of ports) {
      const lxdNetwork = instance?.nics.find((nic) => nic.device === device)?.network;
      if (!instance || lxdNetwork === undefined) continue;
      names.set(network, { lxdNetwork, project: projectOf(instance.project, lxdNetwork) });
      break;
    }
  }
  const routers = (knownList(facts, ovnFacts, 'routers') ?? []).filter(({ network }) => !names.has(network));
  for (const [network, { name, project }] of matchByAddresses(routers, unnamedNetworks(facts, names)))
    names.set(network, { lxdNetwork: name, project });
  return names;
});

/** OVN networks of LXD that are not among `names`. */
export function unnamedNetworks(facts: FactsView, names: ReadonlyMap<string, NetworkNames>): readonly NetworkFacts[] {
  const named = new Set([...names.values()].map(({ lxdNetwork, project }) => `${project}/${lxdNetwork}`));
  return [...networksByName(facts)].flatMap(([name, network]) =>
    network.kind === 'ovn' && !named.has(name) ? [network] : [],
  );
}

/** Omits networks with the same addresses as another one, which is possible without a common uplink. */
function matchByAddresses(routers: readonly RouterFacts[], networks: readonly NetworkFacts[]) {
  // The addresses on the uplink are among the settings that can be hidden.
  const isHidden = networks.some(({ isConfigHidden }) => isConfigHidden);
  const networksByKey = Map.groupBy(networks, ({ ipv4, ipv6 }) =>
    addressKey(isHidden ? [] : [ipv4.nexthop, ipv6.nexthop], [ipv4.address, ipv6.address]),
  );
  const routersByKey = Map.groupBy(routers, ({ external, internal }) => addressKey(isHidden ? [] : external, internal));
  return [...routersByKey].flatMap(([key, [router, ...otherRouters]]) => {
    const [network, ...otherNetworks] = networksByKey.get(key) ?? [];
    const isUnique = otherRouters.length + otherNetworks.length === 0;
    return router && network && isUnique ? [[router.network, network] as const] : [];
  });
}

const addressKey = (...lists: readonly (readonly (string | undefined)[])[]): string =>
  lists
    .map((addresses) => addresses.flatMap((address) => canonicalAddress(address?.replace(/\/.*/, '') ?? '') ?? []))
    .map((addresses) => addresses.toSorted().join())
    .join(' ');

/** The name of an OVN network in texts: `PROJECT/NAME` as in LXD or Incus, or else its name in OVN. */
export function networkTitle(facts: FactsView, network: string): string {
  const names = networkNames(facts).get(network);
  return names ? `${names.project}/${names.lxdNetwork}` : network;
}

/** The name in OVN, such as `incus-net5`, by `PROJECT/NAME`. */
export const ovnNamesByNetwork = oncePerView(
  (facts): ReadonlyMap<string, string> =>
    new Map(Array.from(networkNames(facts).keys(), (network) => [networkTitle(facts, network), network])),
);

/** The current gateways by `PROJECT/NAME` of their network. A child has the gateway of its parent. */
export const gatewaysByNetwork = oncePerView((facts) => withChildren(facts, currentList(facts, ovnFacts, 'gateways')));

/** Like `gatewaysByNetwork`, but includes the last known ones. */
export const knownGatewaysByNetwork = oncePerView((facts) =>
  withChildren(facts, knownList(facts, ovnFacts, 'gateways') ?? []),
);

function withChildren(facts: FactsView, gateways: readonly GatewayFacts[]): ReadonlyMap<string, GatewayFacts> {
  const byNetwork = new Map<string, GatewayFacts>();
  for (const gateway of gateways)
    if (networkNames(facts).has(gateway.network)) byNetwork.set(networkTitle(facts, gateway.network), gateway);
  for (const [name, { parent = '' }] of networksByName(facts)) {
    const gateway = byNetwork.get(parent);
    if (gateway) byNetwork.set(name, gateway);
  }
  return byNetwork;
}

/** Whether the instances, and the networks with their forwards and load balancers, are current and complete. */
export const knowsNetworks = oncePerView(
  (facts): boolean =>
    completeList(facts, lxdFacts, 'instances') !== undefined &&
    completeList(facts, lxdFacts, 'networks')?.every(areListenersKnown) === true,
);

export const areListenersKnown = ({ forwards, loadBalancers }: NetworkFacts): boolean =>
  forwards !== undefined && loadBalancers !== undefined;

/** Whether OVN must have a gateway under the network's own name. */
export const hasOwnGateway = ({ isIncomplete, parent, uplink }: NetworkFacts): boolean =>
  uplink !== undefined && parent === undefined && !isIncomplete;
