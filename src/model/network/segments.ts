import type { FactsView } from '../../engine/insight.ts';
import { type InstanceFacts, lxdFacts, type NetworkFacts, type NicFacts } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { knownInstances } from '../instances/index-of-instances.ts';
import { knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';
import { canonicalAddress, contains, familyOf, type Prefix, parsePrefix } from '../routing/prefix.ts';
import { hasOwnGateway, networkOfNic, networksByName } from './index-of-networks.ts';

/** A connected interface of a running instance. */
export interface Port {
  readonly instance: InstanceFacts;
  readonly nic: NicFacts;
  /** Undefined unless the network is managed by LXD or Incus. */
  readonly network: NetworkFacts | undefined;
  /** The project and the name of an OVN network, or of a bridge with its member. Undefined for other kinds. */
  readonly segment: readonly string[] | undefined;
}

export const listPorts = oncePerView((facts): readonly Port[] => {
  const ports: Port[] = [];
  for (const instance of knownInstances(facts)?.filter(isRunning) ?? [])
    for (const nic of instance.nics) {
      if (nic.isDisconnected) continue;
      const network = networkOfNic(facts, instance, nic);
      ports.push({ instance, nic, network, segment: segmentOf(instance, nic, network) });
    }
  return ports;
});

function segmentOf({ member }: InstanceFacts, nic: NicFacts, network: NetworkFacts | undefined): Port['segment'] {
  const kind = nic.nictype ?? network?.kind;
  if (network && kind === 'ovn') return [network.project, network.name];
  return kind === 'bridge' || kind === 'bridged'
    ? [network?.project ?? 'default', nic.network ?? '', member]
    : undefined;
}

/** Whether a bridge or a bond inside the instance has the address of the interface. The subnets of Docker do not count. */
export const hasInnerAddress = ({ instance, network }: Port, family: Prefix['family']): boolean =>
  instance.innerAddresses?.some((address) =>
    contains(parsePrefix(network?.[family].address ?? ''), parsePrefix(address)),
  ) ?? false;

/**
 * Only a managed bridge or an OVN network can show that the owner has switched an address family off. If its subnets
 * are unknown, the bridge's own addresses decide.
 */
export function isFamilyOff(facts: FactsView, network: NetworkFacts | undefined, family: Prefix['family']): boolean {
  if (!network || !['bridge', 'ovn'].includes(network.kind)) return false;
  if (!network.isConfigHidden || network.ipv4.address || network.ipv6.address) return !network[family].address;
  const bridges = knownList(facts, lxdFacts, 'bridges')?.filter(({ name }) => name === network.name) ?? [];
  return (
    bridges.length > 0 && !bridges.some(({ addresses }) => addresses?.some((address) => familyOf(address) === family))
  );
}

const nameInside = ({ device, interfaceName = device }: NicFacts): string => interfaceName;

/** Images only run DHCP on their first interface, and the server does not answer in a VLAN. */
export function lacksLease({ instance, network, nic, segment }: Port): boolean {
  if (!segment || !network?.dhcpRanges || !instance.reportsAddresses || nic.hasNoIpv4 || nic.vlan) return false;
  const isFirst = instance.nics.every((other) => nameInside(nic) <= nameInside(other));
  return isFirst && !nic.addresses.some((address) => familyOf(address) === 'ipv4');
}

export interface Conflict {
  readonly address: string;
  /** If there is only one holder, it conflicts with the network's gateway. */
  readonly holders: readonly Port[];
}

/**
 * The addresses that are used twice in a segment. A deliberately shared address, as for anycast or VRRP, is not a
 * conflict: each holder either has a route for it, or also has a unique address.
 */
export function listConflicts(facts: FactsView): readonly Conflict[] {
  const holdersByKey = new Map<string, Port[]>();
  const keyOf = ({ nic, segment }: Port, address: string) => `${address} ${segment} ${nic.vlan}`;
  for (const port of listPorts(facts))
    if (port.segment && port.instance.reportsAddresses)
      for (const address of port.nic.addresses) holdersByKey.getOrInsert(keyOf(port, address), []).push(port);
  const hasUniqueAddress = (port: Port, family: string) =>
    port.nic.addresses.some(
      (address) => familyOf(address) === family && holdersByKey.get(keyOf(port, address))?.length === 1,
    );
  const conflicts: Conflict[] = [];
  for (const [key, holders] of holdersByKey) {
    const address = key.slice(0, key.indexOf(' '));
    const dependsOnAddress = (port: Port) => !hasUniqueAddress(port, familyOf(address)) && !isRouted(port.nic, address);
    const isDuplicate =
      holders.some(({ instance }) => instance !== holders[0]?.instance) && holders.some(dependsOnAddress);
    if (isDuplicate || holders.some(({ network, nic }) => !nic.vlan && isGatewayOf(network, address)))
      conflicts.push({ address, holders });
  }
  return conflicts;
}

export interface UplinkConflict {
  readonly address: string;
  readonly networks: readonly NetworkFacts[];
}

/** The addresses that the routers of several OVN networks have on one uplink. */
export function listUplinkConflicts(facts: FactsView): readonly UplinkConflict[] {
  const networksByKey = new Map<string, NetworkFacts[]>();
  for (const network of networksByName(facts).values())
    for (const { nexthop } of hasOwnGateway(network) ? [network.ipv4, network.ipv6] : [])
      if (nexthop)
        networksByKey.getOrInsert(`${canonicalAddress(nexthop) ?? nexthop} ${network.uplink}`, []).push(network);
  return [...networksByKey]
    .filter(([, networks]) => networks.length > 1)
    .map(([key, networks]) => ({ address: key.slice(0, key.indexOf(' ')), networks }));
}

export const isGatewayOf = (network: NetworkFacts | undefined, address: string): boolean =>
  network?.[familyOf(address)].address?.startsWith(`${address}/`) === true;

export const isRouted = ({ externalRoutes, routes = [] }: NicFacts, address: string): boolean =>
  [...routes, ...externalRoutes].some((route) => contains(parsePrefix(route), parsePrefix(address)));
