import { BlockList, isIP } from 'node:net';
import { networkInterfaces } from 'node:os';

export const DEFAULT_LISTEN = '127.0.0.1:9947';

/** Wildcard and loopback addresses, which every machine has. */
const localAddresses = new BlockList();
localAddresses.addAddress('0.0.0.0');
localAddresses.addAddress('::', 'ipv6');
localAddresses.addAddress('::1', 'ipv6');
localAddresses.addSubnet('127.0.0.0', 8);

/** Removes the brackets around an IPv6 address. Other hosts are returned unchanged. */
export const stripBrackets = (host: string): string => host.replace(/^\[|\]$/g, '');

export function splitAddress(address: string): { host: string; port: number } {
  const colon = address.lastIndexOf(':');
  return { host: stripBrackets(address.slice(0, colon)), port: Number(address.slice(colon + 1)) };
}

export const bracketIPv6 = (host: string): string => (host.includes(':') ? `[${host}]` : host);

/** `HOST:PORT` at which a program on this machine reaches a server that listens on `listen`. */
export function localAddressOf(listen: string): string {
  const { host, port } = splitAddress(listen);
  return `${['', '::', '0.0.0.0'].includes(host) ? '127.0.0.1' : bracketIPv6(host)}:${port}`;
}

/** Returns the IP address in `listen` if no interface has it yet, as with a virtual IP. Ignores host names. */
export function findMissingAddress(listen: string): string | undefined {
  const [address = ''] = splitAddress(listen).host.split('%');
  if (isIP(address) === 0) return undefined;
  const familyOf = (ip: string) => (isIP(ip) === 6 ? 'ipv6' : 'ipv4');
  const interfaceAddresses = new BlockList();
  for (const { address: ip } of Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []))
    interfaceAddresses.addAddress(ip, familyOf(ip));
  const isPresent = [localAddresses, interfaceAddresses].some((list) => list.check(address, familyOf(address)));
  return isPresent ? undefined : address;
}
