import { isIP, isIPv4 } from 'node:net';
import ipaddr from 'ipaddr.js';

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
  // ipaddr.js also accepts zones, and forms such as `127.1`.
  if (address.includes('%') || isIP(address) === 0) return undefined;
  // It would read `::192.0.2.1` as `::ffff:192.0.2.1`.
  const bytes = ipaddr.parse(address.replace(/^::(?=\d+\.)/, '::0:')).toByteArray();
  return BigInt(`0x${Buffer.from(bytes).toString('hex')}`);
}

export function formatAddress(family: Prefix['family'], number: bigint): string {
  const bytes = Buffer.from(number.toString(16).padStart(addressBits[family] / 4, '0'), 'hex');
  return ipaddr.fromByteArray([...bytes]).toString();
}
