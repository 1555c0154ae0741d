import { isIPv4 } from 'node:net';
import { gauge } from '../../../engine/metric.ts';
import type { OvnCollector } from '../client.ts';
import type { AddressPoolFacts } from '../facts.ts';
import { networkOf, OTHER_NETWORK, parseInstancePort } from '../lxd-names.ts';
import type { Southbound } from '../southbound.ts';
import { createRevisionCache } from './revision-cache.ts';

const addressCount = gauge('ovn_network_addresses', {
  help: 'IPv4 addresses that OVN can assign to instances of the network.',
  labels: ['network'],
});
const freeCount = gauge('ovn_network_addresses_free', {
  help: 'IPv4 addresses of the network that no port uses.',
  labels: ['network'],
});

export const addresses: OvnCollector = {
  name: 'addresses',
  help: 'Free IPv4 addresses of each network.',
  metrics: [addressCount, freeCount],
  isNeeded: ({ northbound, southbound }) => northbound.length > 0 && southbound.length > 0,
  async collect({ client, emit, signal }) {
    const [northbound, southbound] = await Promise.all([client.readNorthbound(signal), client.readSouthbound(signal)]);
    if (!northbound || !southbound) return undefined;
    const switches = northbound.table('Logical_Switch');
    const addressPools = readCached(client, [switches, southbound.table('Port_Binding')], () => {
      const pools = [...switches.rows.values()].flatMap(({ name, other_config }) => {
        const pool = parsePool(other_config.get('subnet') ?? '', other_config.get('exclude_ips') ?? '');
        const network = networkOf(name);
        return pool && network !== OTHER_NETWORK ? [[network, pool] as const] : [];
      });
      return countAddresses(new Map(pools), southbound);
    });
    for (const { free, network, size } of addressPools) {
      emit(addressCount, { network }, size);
      emit(freeCount, { network }, free);
    }
    return { addressPools };
  },
};

/** First and last address as numbers. */
type AddressRange = readonly [first: number, last: number];

interface AddressPool {
  readonly range: AddressRange;
  /** Excluded parts of `range`, sorted and without overlaps. */
  readonly excluded: readonly AddressRange[];
}

const toNumber = (address: string): number =>
  address.split('.').reduce((number, byte) => number * 256 + Number(byte), 0);

/** OVN reserves the first address for the router and the last for broadcasts (ovn-nb(5), `other_config:subnet`). */
function parsePool(subnet: string, excludeIps: string): AddressPool | undefined {
  const [address = '', length = ''] = subnet.split('/');
  if (!isIPv4(address) || !/^\d+$/.test(length) || Number(length) > 30) return undefined;
  const size = 2 ** (32 - Number(length));
  const start = Math.floor(toNumber(address) / size) * size;
  const range: AddressRange = [start + 2, start + size - 2];
  const excluded: AddressRange[] = [];
  for (const [from, to] of parseRanges(excludeIps)) {
    const first = Math.max(from, range[0], (excluded.at(-1)?.[1] ?? 0) + 1);
    const last = Math.min(to, range[1]);
    if (first <= last) excluded.push([first, last]);
  }
  return { range, excluded };
}

/** Parses and sorts ranges such as `10.0.0.4 10.0.0.30..10.0.0.60`. */
const parseRanges = (text: string): readonly AddressRange[] =>
  text
    .split(/[\s,]+/)
    .map((entry) => entry.split('..'))
    .filter((ends) => ends.every(isIPv4))
    .map(([first = '', last = first]): AddressRange => [toNumber(first), toNumber(last)])
    .sort((a, b) => a[0] - b[0]);

const lengthOf = ([first, last]: AddressRange): number => last - first + 1;

const sizeOf = ({ excluded, range }: AddressPool): number =>
  excluded.reduce((size, gap) => size - lengthOf(gap), lengthOf(range));

const isAssignable = ({ excluded, range }: AddressPool, address: number): boolean =>
  isWithin(range, address) && !excluded.some((gap) => isWithin(gap, address));
const isWithin = ([first, last]: AddressRange, address: number): boolean => first <= address && address <= last;

const readCached = createRevisionCache<readonly AddressPoolFacts[]>();

/** The column `mac` lists a port's MAC and IP addresses. The keyword `dynamic` stands for an IP that OVN assigns. */
function countAddresses(pools: ReadonlyMap<string, AddressPool>, southbound: Southbound): readonly AddressPoolFacts[] {
  const usedCounts = new Map<string, number>();
  for (const { logical_port, mac, type } of southbound.table('Port_Binding').rows.values()) {
    const network = type === '' ? parseInstancePort(logical_port)?.network : undefined;
    const pool = pools.get(network ?? '');
    if (network === undefined || !pool) continue;
    const tokens = [...mac].flatMap((text) => text.split(' '));
    const used = tokens.filter((text) => text === 'dynamic' || (isIPv4(text) && isAssignable(pool, toNumber(text))));
    usedCounts.set(network, (usedCounts.get(network) ?? 0) + used.length);
  }
  return Array.from(pools, ([network, pool]) => {
    const size = sizeOf(pool);
    return { network, size, free: Math.max(0, size - (usedCounts.get(network) ?? 0)) };
  });
}
