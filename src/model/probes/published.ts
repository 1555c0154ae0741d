import { BlockList, isIP } from 'node:net';
import type { FactsView } from '../../engine/insight.ts';
import { type InstanceFacts, lxdFacts, type PortRange } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { knownInstances, lacksDevices } from '../instances/index-of-instances.ts';
import { knownList } from '../known-list.ts';
import { apiHostOf, membersByName } from '../members/index-of-members.ts';
import { knowsNetworks } from '../network/index-of-networks.ts';
import { knownListeners, type Listener } from '../network/listeners.ts';
import { oncePerView } from '../once-per-view.ts';
import { LINK_LOCAL_RANGES, LOOPBACK_RANGES } from '../routing/address-ranges.ts';
import { canonicalAddress, familyOf, parsePrefix } from '../routing/prefix.ts';
import { partOf, thingId } from '../things.ts';
import { instanceThing } from '../things-of-facts.ts';

/** Ports of an address that lead to the same place. */
export interface PortMapping {
  /** Absent for the default mapping, which gets all other ports and keeps their numbers. */
  readonly ports?: { readonly listen: readonly PortRange[]; readonly target: readonly PortRange[] } | undefined;
  readonly instances: readonly InstanceFacts[];
  /** The target of a forward or load balancer. */
  readonly address?: string;
}

/** An address at which the cluster offers something by TCP. */
export interface Publication {
  readonly kind: Listener['kind'] | 'proxy device' | 'external route';
  /** Id of the forward, load balancer, proxy device or external route. */
  readonly id: string;
  /** A prefix for an external route of several addresses. */
  readonly address: string;
  readonly projects: readonly string[];
  readonly mappings: readonly PortMapping[];
  readonly listener?: Listener;
  /** The name of a proxy device. */
  readonly device?: string;
  readonly isProxied?: boolean;
  /**
   * Set if the device listens on all addresses of a server whose API has no network address. rackwatch then runs on
   * that server, and reaches the device on loopback.
   */
  readonly isOnOwnHost?: boolean;
}

const unroutable = new BlockList();
for (const prefix of [...LOOPBACK_RANGES, ...LINK_LOCAL_RANGES, '0.0.0.0/8', '224.0.0.0/3', '::/96', 'ff00::/8']) {
  const [address = '', length] = prefix.split('/');
  unroutable.addSubnet(address, Number(length), familyOf(address));
}

/** False for names, and for loopback, link-local, multicast and unspecified addresses, also as IPv4 in IPv6. */
export const isRoutable = (address: string): boolean =>
  isIP(address) !== 0 && !address.includes('%') && !unroutable.check(address, familyOf(address));

export const isLoopback = (address: string): boolean => address === '::1' || address.startsWith('127.');

function ofListener(listener: Listener): readonly Publication[] {
  const { address, hasNoPorts, kind, network, targets, thing } = listener;
  // A load balancer that uses an LXD pool lists no targets.
  const usesPool = kind === 'load balancer' && !hasNoPorts && targets.length === 0;
  const mappings = usesPool ? [{ instances: [] }] : targets.filter(({ ports }) => !ports || ports.protocol === 'tcp');
  const projects = [network.project, ...targets.flatMap(({ instances }) => instances.map(({ project }) => project))];
  if (mappings.length === 0) return [];
  return [{ kind, id: thing.id, address: canonicalAddress(address) ?? address, projects, mappings, listener }];
}

const routableAmong = (addresses: readonly string[]): readonly string[] =>
  addresses.map((address) => canonicalAddress(address.replace(/\/.*/, '')) ?? '').filter(isRoutable);

function apiAddressesOf(facts: FactsView, name: string): readonly string[] {
  const member = membersByName(facts).get(name);
  return routableAmong([member ? apiHostOf(member) : '', ...(knownList(facts, lxdFacts, 'apiAddresses') ?? [])]);
}

/** The routable addresses of a server: first those of its API, then the last known ones of its links. */
export function addressesOfServer(facts: FactsView, name: string): readonly string[] {
  const links = (knownList(facts, lxdFacts, 'links') ?? []).filter((link) => link.member === name);
  return [...apiAddressesOf(facts, name), ...routableAmong(links.flatMap(({ addresses = [] }) => addresses))];
}

/**
 * Chooses an address for a device that listens on all addresses of a server. Prefers the address of the server's API.
 */
function addressOfServer(facts: FactsView, name: string, wildcard: string): string | undefined {
  const addresses = addressesOfServer(facts, name);
  // The proxy accepts both families at either wildcard.
  return addresses.find((address) => familyOf(address) === familyOf(wildcard)) ?? addresses[0];
}

const ofProxies = (facts: FactsView, instance: InstanceFacts): readonly Publication[] =>
  (instance.proxies ?? []).map(({ address: text, device, isNat, ...ports }) => {
    const address = canonicalAddress(text) ?? text;
    const isWildcard = address === '0.0.0.0' || address === '::';
    return {
      kind: 'proxy device',
      id: partOf(instanceThing(instance), device).id,
      address: (isWildcard && addressOfServer(facts, instance.member, address)) || address,
      projects: [instance.project],
      mappings: [{ ports, instances: [instance] }],
      device,
      isProxied: !isNat,
      isOnOwnHost: isWildcard && apiAddressesOf(facts, instance.member).length === 0,
    };
  });

/** Includes stopped instances, which announce nothing. */
function instancesByRoute(facts: FactsView): ReadonlyMap<string, readonly InstanceFacts[]> {
  const byRoute = new Map<string, InstanceFacts[]>();
  for (const instance of knownInstances(facts) ?? [])
    for (const { externalRoutes } of instance.nics)
      for (const prefix of externalRoutes.flatMap((route) => parsePrefix(route) ?? []))
        byRoute.getOrInsert(prefix.text, []).push(instance);
  return byRoute;
}

const ofRoute = ([prefix, instances]: readonly [string, readonly InstanceFacts[]]): Publication => ({
  kind: 'external route',
  id: thingId('prefix', prefix),
  address: prefix.replace(familyOf(prefix) === 'ipv4' ? /\/32$/ : /\/128$/, ''),
  projects: instances.map(({ project }) => project),
  mappings: [{ instances }],
});

export const listPublications = oncePerView((facts): readonly Publication[] => {
  // A copy of an instance has the same proxy devices. Running instances come first, because they hold the ports.
  const withProxies = (knownInstances(facts) ?? [])
    .filter(({ proxies }) => proxies)
    .toSorted((a, b) => Number(isRunning(b)) - Number(isRunning(a)));
  return [
    ...knownListeners(facts).flatMap(ofListener),
    ...withProxies.flatMap((instance) => ofProxies(facts, instance)),
    ...[...instancesByRoute(facts)].map(ofRoute),
  ];
});

/** Position of a port in a list of ranges, or -1. */
function indexOfPort(ranges: readonly PortRange[], port: number): number {
  let skipped = 0;
  for (const [first, last] of ranges) {
    if (port >= first && port <= last) return skipped + port - first;
    skipped += last - first + 1;
  }
  return -1;
}

/** The mappings that get the connections to a port. */
export function mappingsOf({ mappings }: Publication, port: number): readonly PortMapping[] {
  const explicit = mappings.filter(({ ports }) => ports && indexOfPort(ports.listen, port) >= 0);
  return explicit.length > 0 ? explicit : mappings.filter(({ ports }) => !ports);
}

/** The port in the instance, or 0 for a unix socket. */
export function targetPortOf({ ports }: PortMapping, port: number): number {
  if (!ports) return port;
  let index = indexOfPort(ports.listen, port);
  for (const [first, last] of ports.target) {
    if (first + index <= last) return first + index;
    index -= last - first + 1;
  }
  return ports.target[0]?.[0] ?? 0;
}

/** The proxy devices of an instance are unknown if its server has not answered since the start of rackwatch. */
export const knowsPublications = (facts: FactsView): boolean =>
  knowsNetworks(facts) && !knownInstances(facts)?.some(lacksDevices);
