import { isIPv6, SocketAddress } from 'node:net';

/**
 * Returns an IPv6 address in its canonical form (RFC 5952) without brackets, an IPv4-mapped address as IPv4, and any
 * other address or host name in lower case.
 */
export function normalizeHost(text: string): string {
  const unbracketed = text.startsWith('[') && text.endsWith(']') ? text.slice(1, -1) : text;
  const [address = '', ...zone] = unbracketed.split('%');
  if (!isIPv6(address)) return text.toLowerCase();
  const canonical = new URL(`http://[${address}]`).hostname.slice(1, -1);
  const mapped = /^::ffff:([0-9a-f]{1,4}):([0-9a-f]{1,4})$/.exec(canonical);
  if (!mapped || zone.length > 0) return [canonical, ...zone].join('%');
  const groups = mapped.slice(1).map((group) => Number.parseInt(group, 16));
  return groups.flatMap((group) => [group >> 8, group & 255]).join('.');
}

/** Returns an IPv6 prefix in the notation of inet_ntop(3), which FRR uses, and any other text unchanged. */
export function normalizePrefix(prefix: string): string {
  const [address = '', ...length] = prefix.split('/');
  return isIPv6(address) ? [new SocketAddress({ address, family: 'ipv6' }).address, ...length].join('/') : prefix;
}
