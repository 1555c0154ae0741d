import type { FactsView } from '../../engine/insight.ts';
import { merge } from '../../engine/merge.ts';
import { type FrrVirtualRouter, frrFacts } from '../../sources/frr/facts.ts';
import { oncePerView } from '../once-per-view.ts';
import { parsePrefix } from './prefix.ts';

interface MasterCount extends Pick<VirtualAddress, 'vrid' | 'afi' | 'address'> {
  /** The routers that claim the address. */
  readonly masters: readonly string[];
}

/** Counts the masters of each virtual address. Omits a count of 0 if a master may exist that rackwatch cannot see. */
export function countMasters(facts: FactsView): readonly MasterCount[] {
  const knownRouters = new Set(facts.of(frrFacts).flatMap((target) => (target.facts.vrrp ? [target.target] : [])));
  const hasUnknownRouter = facts.reachability(frrFacts).some(({ target }) => !knownRouters.has(target));
  return virtualAddresses(facts).flatMap(({ address, afi, holders, vrid }) => {
    const masters = holders.filter(({ master, up }) => up && master).map(({ router }) => router);
    // A backup that receives no advertisements would take over, so a backup proves that there is a master.
    const mayHaveMaster = hasUnknownRouter || holders.some(({ state, up }) => !up || state === 'Backup');
    return masters.length > 0 || !mayHaveMaster ? [{ vrid, afi, address, masters }] : [];
  });
}

/** A virtual address of VRRP, with all routers that share it. */
interface VirtualAddress {
  readonly vrid: number;
  readonly afi: string;
  /**
   * Has a suffix if several LANs use the same address. The suffix is the subnet of the LAN, or the interface name if no
   * subnet is known: `fe80::1%192.0.2.0/24`, `fe80::1%vlan10`.
   */
  readonly address: string;
  readonly holders: readonly Holder[];
}

/** A router on which the virtual address is configured, whether it is master or not. */
interface Holder extends Pick<FrrVirtualRouter, 'master' | 'shutdown' | 'state'> {
  readonly router: string;
  /** Whether the router answers. If not, the other values are from its last answer. */
  readonly up: boolean;
}

/** The state of one virtual router on one physical router. */
interface VrrpInstance extends Holder {
  readonly virtual: FrrVirtualRouter;
  /** Subnets of its interface, which identify its LAN. */
  readonly subnets: readonly string[];
}

interface AddressInstance extends VrrpInstance {
  readonly address: string;
}

/**
 * The virtual addresses of all routers. A virtual router is identified by its VRID and its LAN (RFC 9568 section 4.1).
 * Routers on one LAN have the same virtual address. LANs that use the same link-local address differ in their subnets.
 * Interface names are local to a router, so they are only used if one router has the same VRID and address twice.
 * Excludes virtual routers that are shut down everywhere.
 */
export const virtualAddresses = oncePerView((facts): readonly VirtualAddress[] => {
  const vrrpInstances = facts.of(frrFacts).flatMap(({ facts: { vrrp = [] }, target: router, up }) =>
    vrrp.map((virtual): VrrpInstance => {
      const { master, shutdown, state } = virtual;
      return { router, up, master, shutdown, state, virtual, subnets: subnetsOf(virtual) };
    }),
  );
  const addressInstances = vrrpInstances.flatMap((instance) =>
    identifyingAddresses(instance, vrrpInstances).map((address): AddressInstance => {
      // Only a link-local address needs the subnets: any other address identifies its LAN by itself.
      const subnets = isLinkLocal(address) ? instance.subnets : [];
      return merge(instance, { subnets, address });
    }),
  );
  const byAddress = Map.groupBy(addressInstances, ({ address, virtual: { afi, vrid } }) => `${vrid} ${afi} ${address}`);
  return [...byAddress.values()]
    .flatMap(toAddresses)
    .filter(({ holders }) => !holders.every(({ shutdown }) => shutdown));
});

export const isLinkLocal = (address: string): boolean => /^fe[89ab]/i.test(address);

const subnetsOf = ({ interfaceAddresses = [] }: FrrVirtualRouter): readonly string[] =>
  interfaceAddresses
    .filter((address) => !isLinkLocal(address) && !/\/(32|128)$/.test(address))
    .flatMap((address) => parsePrefix(address)?.text ?? []);

const globalAddressesOf = ({ virtual }: VrrpInstance): readonly string[] =>
  virtual.addresses.filter((address) => !isLinkLocal(address));

/**
 * An IPv6 virtual router has a link-local address, usually in addition to global ones (RFC 9568 section 5.2.9). If a
 * router only has the link-local address, this returns the global addresses that the other routers on its LAN have.
 */
function identifyingAddresses(instance: VrrpInstance, all: readonly VrrpInstance[]): readonly string[] {
  const ownAddresses = globalAddressesOf(instance);
  if (ownAddresses.length > 0) return ownAddresses;
  const { addresses, vrid } = instance.virtual;
  const matching = all.filter(
    ({ virtual }) => virtual.vrid === vrid && virtual.addresses.some((address) => addresses.includes(address)),
  );
  const globalAddresses = isOneLan(matching) ? matching.flatMap(globalAddressesOf) : [];
  return globalAddresses.length > 0 ? [...new Set(globalAddresses)] : addresses;
}

/** Whether instances with the same VRID and address are on one LAN, judging by the subnets of their interfaces. */
const isOneLan = (holders: readonly VrrpInstance[]): boolean =>
  new Set(holders.map(({ router }) => router)).size === holders.length && groupByLan(holders).length < 2;

/** Returns one address, or several if one router has it twice or several LANs use it. */
function toAddresses(holders: readonly AddressInstance[]): VirtualAddress[] {
  if (isOneLan(holders)) return [toAddress(holders)];
  const lans = groupByLan(holders);
  const withoutSubnets = holders.filter(({ subnets }) => subnets.length === 0);
  const byInterface = Map.groupBy(withoutSubnets, ({ virtual }) => virtual.interface);
  return [
    ...lans.map((lan) => toAddress(lan, lan[0]?.subnets[0])),
    ...[...byInterface].map(([device, interfaceHolders]) => toAddress(interfaceHolders, device)),
  ];
}

/** Groups routers that have a subnet in common. Omits routers without a known subnet. */
function groupByLan<H extends VrrpInstance>(holders: readonly H[]): readonly (readonly H[])[] {
  let lans: H[][] = [];
  for (const holder of holders.filter(({ subnets }) => subnets.length > 0)) {
    const sharesSubnet = (lan: H[]) =>
      lan.some(({ subnets }) => subnets.some((subnet) => holder.subnets.includes(subnet)));
    lans = [...lans.filter((lan) => !sharesSubnet(lan)), [...lans.filter(sharesSubnet).flat(), holder]];
  }
  return lans;
}

function toAddress(holders: readonly AddressInstance[], scope?: string): VirtualAddress {
  const { address, virtual } = holders[0] as AddressInstance;
  return { vrid: virtual.vrid, afi: virtual.afi, address: scope ? `${address}%${scope}` : address, holders };
}
