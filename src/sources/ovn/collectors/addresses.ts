import { isIPv4 } from 'node:net';
import { gauge } from '../../../engine/metric.ts';
import type { OvnCollector } from '../client.ts';
import type { AddressPoolFacts } from '../facts.ts';
import { networkOf, OTHER, parseInstancePort } from '../lxd-names.ts';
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
      const ranges = [...switches.rows.values()].flatMap(({ name, other_config }) => {
        const range = readRange(other_config.get('subnet') ?? '', other_config.get('exclude_ips') ?? '');
        const network = networkOf(name);
        return range && network !== OTHER ? [[network, range] as const] : [];
      });
      return countAddresses(new Map(ranges), southbound);
    });
    for (const { free, network, size } of addressPools) {
      emit(addressCount, { network }, size);
      emit(freeCount, { network }, free);
    }
    return { addressPools };
  },
};

/** First and last address as numbers. */
type Span = readonly [first: number, last: number];

interface Range {
  readonly span: Span;
  /** Excluded parts of `span`, sorted and without overlaps. */
  readonly excluded: readonly Span[];
}

const toNumber = (address: string): number =>
  address.split('.').reduce((number, byte) => number * 256 + Number(byte), 0);

/** OVN reserves the first address for the router and the last for broadcasts (ovn-nb(5), `other_config:subnet`). */
function readRange(subnet: string, excludeIps: string): Range | undefined {
  const [address = '', length = ''] = subnet.split('/');
  if (!isIPv4(address) || !/^\d+$/.test(length) || Number(length) > 30) return undefined;
  const size = 2 ** (32 - Number(length));
  const start = Math.floor(toNumber(address) / size) * size;
  const span: Span = [start + 2, start + size - 2];
  const excluded: Span[] = [];
  for (const [from, to] of readSpans(excludeIps)) {
    const first = Math.max(from, span[0], (excluded.at(-1)?.[1] ?? 0) + 1);
    const last = Math.min(to, span[1]);
    if (first <= last) excluded.push([first, last]);
  }
  return { span, excluded };
}

/** Parses and sorts ranges such as `10.0.0.4 10.0.0.30..10.0.0.60`. */
const readSpans = (text: string): readonly Span[] =>
  text
    .split(/[\s,]+/)
    .map((part) => part.split('..'))
    .filter((ends) => ends.every(isIPv4))
    .map(([first = '', last = first]): Span => [toNumber(first), toNumber(last)])
    .sort((a, b) => a[0] - b[0]);

const lengthOf = ([first, last]: Span): number => last - first + 1;

const sizeOf = ({ excluded, span }: Range): number =>
  excluded.reduce((size, part) => size - lengthOf(part), lengthOf(span));

const includes = ({ excluded, span }: Range, address: number): boolean =>
  isWithin(span, address) && !excluded.some((part) => isWithin(part, address));
const isWithin = ([first, last]: Span, address: number): boolean => first <= address && address <= last;

const readCached = createRevisionCache<readonly AddressPoolFacts[]>();

/** The column `mac` contains the requested addresses. `MAC dynamic` means that OVN has chosen one. */
function countAddresses(ranges: ReadonlyMap<string, Range>, southbound: Southbound): readonly AddressPoolFacts[] {
  const usedCounts = new Map<string, number>();
  for (const { logical_port, mac, type } of southbound.table('Port_Binding').rows.values()) {
    const network = type === '' ? parseInstancePort(logical_port)?.network : undefined;
    const range = ranges.get(network ?? '');
    if (network === undefined || !range) continue;
    const words = [...mac].flatMap((text) => text.split(' '));
    const used = words.filter((word) => word === 'dynamic' || (isIPv4(word) && includes(range, toNumber(word))));
    usedCounts.set(network, (usedCounts.get(network) ?? 0) + used.length);
  }
  return Array.from(ranges, ([network, range]) => {
    const size = sizeOf(range);
    return { network, size, free: Math.max(0, size - (usedCounts.get(network) ?? 0)) };
  });
}
