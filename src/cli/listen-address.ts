import { BlockList, isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { bracketIPv6, stripBrackets } from '../engine/brackets.ts';

export const DEFAULT_LISTEN = '127.0.0.1:9947';

const familyOf = (ip: string) => (isIP(ip) === 6 ? 'ipv6' : 'ipv4');

const loopback = new BlockList();
loopback.addAddress('::1', 'ipv6');
loopback.addSubnet('127.0.0.0', 8);

export const isLoopback = (host: string): boolean => /^localhost$/i.test(host) || loopback.check(host, familyOf(host));

export const isWildcard = (host: string): boolean => ['', '::', '0.0.0.0'].includes(host);

export function splitAddress(address: string): { host: string; port: number } {
  const colon = address.lastIndexOf(':');
  return { host: stripBrackets(address.slice(0, colon)), port: Number(address.slice(colon + 1)) };
}

/** `HOST:PORT` at which a program on this machine reaches a server that listens on `listen`. */
export function localAddressOf(listen: string): string {
  const { host, port } = splitAddress(listen);
  return `${isWildcard(host) ? '127.0.0.1' : bracketIPv6(host)}:${port}`;
}

/** Returns the IP address in `listen` if no interface has it yet, as with a virtual IP. Ignores host names. */
export function findMissingAddress(listen: string): string | undefined {
  const [address = ''] = splitAddress(listen).host.split('%');
  if (isIP(address) === 0 || isLoopback(address)) return undefined;
  const present = new BlockList();
  const own = Object.values(networkInterfaces()).flatMap((addresses = []) => addresses.map((one) => one.address));
  for (const ip of ['0.0.0.0', '::', ...own]) present.addAddress(ip, familyOf(ip));
  return present.check(address, familyOf(address)) ? undefined : address;
}

export function describeMissingAddress(listen: string): string | undefined {
  const address = findMissingAddress(listen);
  return address && `listen: this machine does not have the address ${address}, so serve will not start`;
}
