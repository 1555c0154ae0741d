import { defineInsight, type FactsView } from '../engine/insight.ts';
import { groupBy } from '../engine/list-at.ts';
import { gauge } from '../engine/metric.ts';
import { type FrrVirtualRouter, frrFacts } from '../sources/frr/facts.ts';
import { parsePrefix } from './routes/prefix.ts';

const masters = gauge('frr_vrrp_masters', {
  help: 'Number of VRRP masters of a virtual address.',
  labels: ['vrid', 'afi', 'address'],
});

/** Combines all routers, because no single router can detect that there are two masters. */
export const vrrp = defineInsight({
  name: 'vrrp',
  help: 'Masters of each virtual address over all routers: 0 means no gateway, 2 a conflict.',
  metrics: [masters],
  derive({ emit, facts }) {
    for (const { address, afi, count, vrid } of countMasters(facts))
      emit(masters, { vrid: String(vrid), afi, address }, count);
  },
});

interface MasterCount extends Pick<VirtualAddress, 'vrid' | 'afi' | 'address'> {
  readonly count: number;
}

/** Masters of each virtual address. 0 is only reported if no unreachable router can be the master. */
export function countMasters(facts: FactsView): readonly MasterCount[] {
  const routers = new Set(facts.of(frrFacts).flatMap((target) => (target.facts.vrrp ? [target.target] : [])));
  const isAnyUnknown = facts.reachability(frrFacts).some(({ target }) => !routers.has(target));
  return virtualAddresses(facts).flatMap(({ address, afi, holders, vrid }) => {
    const count = holders.filter(({ master, up }) => up && master).length;
    // A backup that receives no advertisements would take over, so a backup proves that there is a master.
    const mayHaveMaster = isAnyUnknown || holders.some(({ state, up }) => !up || state === 'Backup');
    return count > 0 || !mayHaveMaster ? [{ vrid, afi, address, count }] : [];
  });
}

/** A virtual address of VRRP, with all routers that share it. */
interface VirtualAddress {
  readonly vrid: number;
  readonly afi: string;
  /**
   * If several LANs use the same address, it has their subnet or, without one, the interface as a suffix:
   * `fe80::1%192.0.2.0/24`, `fe80::1%vlan10`.
   */
  readonly address: string;
  readonly holders: readonly Holder[];
}

interface Holder extends Pick<FrrVirtualRouter, 'master' | 'shutdown' | 'state'> {
  readonly router: string;
  /** Whether the router answers. If not, the other values are from its last answer. */
  readonly up: boolean;
}

/** A virtual router as one physical router runs it. */
interface VrrpInstance extends Holder {
  readonly virtual: FrrVirtualRouter;
  /** Subnets of its interface, which identify its LAN. */
  readonly networks: readonly string[];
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
export function virtualAddresses(facts: FactsView): readonly VirtualAddress[] {
  const vrrpInstances = facts.of(frrFacts).flatMap(({ facts: { vrrp = [] }, target: router, up }) =>
    vrrp.map((virtual): VrrpInstance => {
      const { master, shutdown, state } = virtual;
      return { router, up, master, shutdown, state, virtual, networks: networksOf(virtual) };
    }),
  );
  const addressInstances = vrrpInstances.flatMap((instance) =>
    identifyingAddresses(instance, vrrpInstances).map((address): AddressInstance => {
      // Only a link-local address needs the subnets: any other address identifies its LAN by itself.
      const networks = isLinkLocal(address) ? instance.networks : [];
      return { ...instance, networks, address };
    }),
  );
  const byAddress = groupBy(addressInstances, ({ address, virtual: { afi, vrid } }) => `${vrid} ${afi} ${address}`);
  return [...byAddress.values()]
    .flatMap(toAddresses)
    .filter(({ holders }) => !holders.every(({ shutdown }) => shutdown));
}

export const isLinkLocal = (address: string): boolean => /^fe[89ab]/i.test(address);

const networksOf = ({ interfaceAddresses = [] }: FrrVirtualRouter): readonly string[] =>
  interfaceAddresses
    .filter((address) => !isLinkLocal(address) && !/\/(32|128)$/.test(address))
    .flatMap((address) => parsePrefix(address)?.text ?? []);

const globalAddressesOf = ({ virtual }: VrrpInstance): readonly string[] =>
  virtual.addresses.filter((address) => !isLinkLocal(address));

/**
 * An IPv6 virtual router has a link-local address, usually in addition to global ones (RFC 9568 section 5.2.9). If a
 * router only has the link-local one, the global ones of the others identify it.
 */
function identifyingAddresses(instance: VrrpInstance, all: readonly VrrpInstance[]): readonly string[] {
  const own = globalAddressesOf(instance);
  if (own.length > 0) return own;
  const { addresses, vrid } = instance.virtual;
  const same = all.filter(
    ({ virtual }) => virtual.vrid === vrid && virtual.addresses.some((address) => addresses.includes(address)),
  );
  const global = isOneLan(same) ? same.flatMap(globalAddressesOf) : [];
  return global.length > 0 ? [...new Set(global)] : addresses;
}

/** Whether the same VRID and address belong to one virtual router, as far as the networks of the interfaces show. */
const isOneLan = (holders: readonly VrrpInstance[]): boolean =>
  new Set(holders.map(({ router }) => router)).size === holders.length && groupByLan(holders).length < 2;

/** Returns one address, or several if one router has it twice or several LANs use it. */
function toAddresses(holders: readonly AddressInstance[]): VirtualAddress[] {
  if (isOneLan(holders)) return [toAddress(holders)];
  const lans = groupByLan(holders);
  const withoutNetworks = holders.filter(({ networks }) => networks.length === 0);
  const byInterface = groupBy(withoutNetworks, ({ virtual }) => virtual.interface);
  return [
    ...lans.map((lan) => toAddress(lan, lan[0]?.networks[0])),
    ...[...byInterface].map(([device, interfaceHolders]) => toAddress(interfaceHolders, device)),
  ];
}

/** Routers of one LAN have a network in common. Omits those without a known network. */
function groupByLan<H extends VrrpInstance>(holders: readonly H[]): readonly (readonly H[])[] {
  let lans: H[][] = [];
  for (const holder of holders.filter(({ networks }) => networks.length > 0)) {
    const sharesNetwork = (lan: H[]) =>
      lan.some(({ networks }) => networks.some((network) => holder.networks.includes(network)));
    lans = [...lans.filter((lan) => !sharesNetwork(lan)), [...lans.filter(sharesNetwork).flat(), holder]];
  }
  return lans;
}

function toAddress(holders: readonly AddressInstance[], scope?: string): VirtualAddress {
  const { address, virtual } = holders[0] as AddressInstance;
  return { vrid: virtual.vrid, afi: virtual.afi, address: scope ? `${address}%${scope}` : address, holders };
}
