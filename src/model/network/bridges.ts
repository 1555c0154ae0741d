import type { FactsView } from '../../engine/insight.ts';
import { lxdFacts, type NetworkFacts } from '../../sources/lxd/facts.ts';
import { type ClusterView, isRunning, viewCluster } from '../cluster-view.ts';
import { knownList } from '../known-list.ts';
import { parsePrefix } from '../routing/prefix.ts';
import { networkProjectLookup } from './index-of-networks.ts';

interface PoolUsage {
  readonly project: string;
  readonly network: string;
  readonly member: string;
  readonly size: number;
  readonly free: number;
}

/** The DHCP pool usage of each bridge on each online member. Each member runs its own DHCP server. */
export function listBridgePools(facts: FactsView): readonly PoolUsage[] {
  const view = viewCluster(facts);
  const members = (view.members ?? []).filter(({ status }) => status === 'online').map(({ name }) => name);
  const pools = (knownList(facts, lxdFacts, 'networks') ?? []).flatMap(findPool);
  if (!view.instances || pools.length === 0) return [];
  const used = usedAddresses(view, networkProjectLookup(facts), new Set(pools.map(({ key }) => key)));
  return pools.flatMap(({ key, network, project, ranges, size }) =>
    members.map((member) => {
      const taken = [...(used.get(`${key} ${member}`) ?? [])].filter((address) =>
        ranges.some(([first, last]) => first <= address && address <= last),
      );
      return { project, network, member, size, free: size - taken.length };
    }),
  );
}

interface DhcpPool {
  readonly key: string;
  readonly project: string;
  readonly network: string;
  readonly ranges: readonly AddressRange[];
  readonly size: number;
}

const networkKey = (project: string, network: string): string => JSON.stringify([project, network]);

function findPool(network: NetworkFacts): DhcpPool[] {
  const { name, project } = network;
  const ranges = dhcpRangesOf(network);
  const size = ranges.reduce((sum, [first, last]) => sum + Math.max(0, last - first + 1), 0);
  return size === 0 ? [] : [{ key: networkKey(project, name), project, network: name, ranges, size }];
}

/** Inclusive range of IPv4 addresses, as integers. */
type AddressRange = readonly [first: number, last: number];

const ipv4ToNumber = (address: string): number => {
  const prefix = parsePrefix(address);
  return prefix?.family === 'ipv4' ? Number(prefix.network) : Number.NaN;
};

/** By default, dnsmasq uses all addresses except the network, bridge (first host) and broadcast addresses. */
function dhcpRangesOf({ dhcpRanges, ipv4, kind }: NetworkFacts): readonly AddressRange[] {
  if (kind !== 'bridge' || dhcpRanges === undefined) return [];
  const subnet = parsePrefix(ipv4.address ?? '');
  if (subnet?.family !== 'ipv4') return [];
  if (dhcpRanges.length > 0) return dhcpRanges.map(([first, last]) => [ipv4ToNumber(first), ipv4ToNumber(last)]);
  const start = Number(subnet.network);
  return [[start + 2, start + 2 ** (32 - subnet.length) - 2]];
}

/** Addresses of running instances by network key and member. Limited to `networkKeys`, as parsing is slow. */
function usedAddresses(
  { instances = [] }: ClusterView,
  projectOf: (project: string, network: string) => string,
  networkKeys: ReadonlySet<string>,
): ReadonlyMap<string, ReadonlySet<number>> {
  const used = new Map<string, Set<number>>();
  for (const { member, nics, project } of instances.filter(isRunning)) {
    for (const { addresses, network = '' } of nics) {
      const key = networkKey(projectOf(project, network), network);
      if (!networkKeys.has(key)) continue;
      const numbers = used.getOrInsertComputed(`${key} ${member}`, () => new Set());
      for (const address of addresses.map(ipv4ToNumber)) if (!Number.isNaN(address)) numbers.add(address);
    }
  }
  return used;
}
