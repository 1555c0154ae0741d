import { BlockList, isIP, isIPv6 } from 'node:net';
import { domainToASCII } from 'node:url';
import { normalizeHost } from '../protocols/address.ts';

/* The entries of `no_proxy`. The variable has no standard, so this accepts what curl, Go, Python and Java accept. */

/** @param host as `hostOf` returns it */
type HostTest = (host: string) => boolean;

export const splitNoProxy = (text: string): readonly string[] => text.split(/[\s,;|]+/).filter(Boolean);

/** In lower case, and without brackets or a final dot. */
const hostOf = ({ hostname }: URL): string => normalizeHost(hostname).replace(/\.$/, '');

const portOf = ({ port, protocol }: URL): number => Number(port || (protocol === 'https:' ? 443 : 80));

/** @returns a test for the URLs that an entry covers, or undefined if the entry is invalid */
export function parseNoProxyEntry(entry: string): ((url: URL) => boolean) | undefined {
  const text = entry.replace(/^https?:\/\//i, '').replace(/\/$/, '');
  const [, pattern = text, port] = /^(\[.+\]|[^:]+):(\d{1,5})$/.exec(text) ?? [];
  const isHost = parseRange(pattern) ?? parseName(pattern);
  return isHost && ((url) => isHost(hostOf(url)) && (port === undefined || Number(port) === portOf(url)));
}

/** An IP address or a prefix. It only matches IP addresses, because names are not resolved. */
function parseRange(pattern: string): HostTest | undefined {
  const [, text = '', length] = /^([^/%]+)(?:\/(\d{1,3}))?$/.exec(pattern) ?? [];
  const address = normalizeHost(text);
  const bits = isIPv6(address) ? 128 : 32;
  if (isIP(address) === 0 || Number(length ?? bits) > bits) return undefined;
  const family = isIPv6(address) ? 'ipv6' : 'ipv4';
  const range = new BlockList();
  range.addSubnet(address, Number(length ?? bits), family);
  return (host) => isIP(host) === isIP(address) && range.check(host, family);
}

/** A domain with its subdomains, with or without a leading `.` or `*.`. Any other `*` stands for any text. */
function parseName(pattern: string): HostTest | undefined {
  const name = pattern.replace(/^\*?\.|\.$/g, '');
  if (!/^[\p{L}\p{N}_*.-]+$/u.test(name)) return undefined;
  const ascii = /^[\w*.-]+$/.test(name) ? name : domainToASCII(name);
  const expression = ascii.replaceAll('.', '\\.').replaceAll(/\*+/g, '.*');
  // `10.*` must not match 192.0.10.1, or www.10.example.net.
  const subdomains = /^\d[\d.*]*$/.test(name) ? '' : '(.+\\.)?';
  const matcher = new RegExp(`^${subdomains}${expression}$`, 'i');
  return (host) => matcher.test(host);
}
