import { isIP, isIPv4 } from 'node:net';

/** A normalized prefix. */
export interface Prefix {
  readonly family: 'ipv4' | 'ipv6';
  /** Network address as a number. */
  readonly network: bigint;
  readonly length: number;
  /** Canonical form (RFC 5952), as FRR prints it, such as 2001:db8::/64. */
  readonly text: string;
}

export const addressBits = { ipv4: 32, ipv6: 128 } as const;

/** Parses an address with an optional prefix length; undefined for invalid text. Host bits are cleared. */
export const parsePrefix = cached(readPrefix);

/** Normalizes an address to FRR's format; undefined for invalid text. */
export const canonicalAddress = cached((text) => {
  const number = parseAddress(text);
  return number === undefined ? undefined : formatAddress(isIPv4(text) ? 'ipv4' : 'ipv6', number);
});

/** A full cache needs a few megabytes. */
const MAX_CACHE_ENTRIES = 16_384;

/** Caches results, because every scrape parses the same strings, and parsing would dominate the scrape time. */
function cached<T>(parse: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => {
    const cachedValue = cache.get(text);
    if (cachedValue !== undefined || cache.has(text)) return cachedValue as T;
    if (cache.size >= MAX_CACHE_ENTRIES) cache.clear();
    const value = parse(text);
    cache.set(text, value);
    return value;
  };
}

function readPrefix(text: string): Prefix | undefined {
  const [address = '', lengthText, ...rest] = text.trim().split('/');
  const number = parseAddress(address);
  if (number === undefined || rest.length > 0) return undefined;
  const family = isIPv4(address) ? 'ipv4' : 'ipv6';
  const width = addressBits[family];
  const length = lengthText === undefined ? width : /^\d{1,3}$/.test(lengthText) ? Number(lengthText) : width + 1;
  if (length > width) return undefined;
  const hostBits = BigInt(width - length);
  const network = (number >> hostBits) << hostBits;
  return { family, network, length, text: `${formatAddress(family, network)}/${length}` };
}

/** Returns a test for whether a prefix is within or equal to one of `prefixes`. It costs one lookup per length. */
export function coveredBy(prefixes: readonly Prefix[]): (prefix: Prefix) => boolean {
  const keyOf = (family: string, network: bigint, length: number) => `${family} ${network}/${length}`;
  const keys = new Set(prefixes.map(({ family, length, network }) => keyOf(family, network, length)));
  const lengths = [...new Set(prefixes.map(({ length }) => length))];
  return ({ family, length, network }) =>
    lengths.some((shorter) => {
      const hostBits = BigInt(addressBits[family] - shorter);
      return shorter <= length && keys.has(keyOf(family, (network >> hostBits) << hostBits, shorter));
    });
}

export const familyOf = (prefix: string): Prefix['family'] => (prefix.includes(':') ? 'ipv6' : 'ipv4');

/** Whether `inner` is within or equal to `outer`. */
export const contains = (outer: Prefix | undefined, inner: Prefix | undefined): boolean =>
  outer !== undefined &&
  outer.family === inner?.family &&
  outer.length <= inner.length &&
  (outer.network ^ inner.network) >> BigInt(addressBits[outer.family] - outer.length) === 0n;

/**
 * The prefix that contains all addresses of a family.
 * @param family `ipv4` or `ipv6`, optionally followed by a VRF name
 */
export const allAddressesOf = (family: string): string => (family.startsWith('ipv6') ? '::/0' : '0.0.0.0/0');

function parseAddress(address: string): bigint | undefined {
  const family = address.includes('%') ? 0 : isIP(address);
  if (family === 4) return fromGroups(address.split('.').map(Number), 8n);
  return family === 6 ? fromGroups(ipv6Groups(address), 16n) : undefined;
}

const fromGroups = (groups: readonly number[], bits: bigint): bigint =>
  groups.reduce((number, group) => (number << bits) | BigInt(group), 0n);

/** The eight groups of a valid IPv6 address. */
function ipv6Groups(address: string): number[] {
  const [head = '', tail] = address.split('::');
  const headGroups = readGroups(head);
  if (tail === undefined) return headGroups;
  const tailGroups = readGroups(tail);
  return [...headGroups, ...Array<number>(8 - headGroups.length - tailGroups.length).fill(0), ...tailGroups];
}

const readGroups = (text: string): number[] =>
  text === ''
    ? []
    : text.split(':').flatMap((group) => (group.includes('.') ? ipv4ToGroups(group) : Number.parseInt(group, 16)));

/** The last 32 bits can be an IPv4 address (RFC 4291, 2.2). */
function ipv4ToGroups(dotted: string): number[] {
  const [a = 0, b = 0, c = 0, d = 0] = dotted.split('.').map(Number);
  return [(a << 8) | b, (c << 8) | d];
}

export function formatAddress(family: Prefix['family'], number: bigint): string {
  if (family === 'ipv4') return toGroups(number, 4, 8).join('.');
  const groups = toGroups(number, 8, 16);
  const [start, count] = longestZeroRun(groups);
  const hex = (run: readonly number[]) => run.map((group) => group.toString(16)).join(':');
  return count < 2 ? hex(groups) : `${hex(groups.slice(0, start))}::${hex(groups.slice(start + count))}`;
}

const toGroups = (number: bigint, count: number, bits: number): number[] =>
  Array.from({ length: count }, (_, index) =>
    Number(BigInt.asUintN(bits, number >> BigInt(bits * (count - 1 - index)))),
  );

/** Start and length of the longest run of zeros; the first one if there are several (RFC 5952, 4.2). */
function longestZeroRun(groups: readonly number[]): readonly [start: number, count: number] {
  let best: readonly [number, number] = [0, 0];
  let start = 0;
  for (const [index, group] of groups.entries()) {
    if (group !== 0) start = index + 1;
    else if (index + 1 - start > best[1]) best = [start, index + 1 - start];
  }
  return best;
}
