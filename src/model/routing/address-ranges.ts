import { coveredBy, parsePrefix } from './prefix.ts';

/** RFC 1918, the shared addresses of RFC 6598 that VPNs use, and the unique local addresses of RFC 4193. */
export const PRIVATE_RANGES = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '100.64.0.0/10', 'fc00::/7'];
export const LOOPBACK_RANGES = ['127.0.0.0/8', '::1/128'];
export const LINK_LOCAL_RANGES = ['169.254.0.0/16', 'fe80::/10'];

/** Returns a test for whether an address is in one of the ranges. It is false for a host name. */
export function inRanges(ranges: readonly string[]): (address: string) => boolean {
  const isCovered = coveredBy(ranges.map(parsePrefix).filter((prefix) => prefix !== undefined));
  return (address) => {
    const prefix = parsePrefix(address);
    return prefix !== undefined && isCovered(prefix);
  };
}
