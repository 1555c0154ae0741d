import { normalizeHost } from '../../protocols/address.ts';
import type { FoundLxd, Member } from './discover-lxd.ts';

/**
 * The addresses at which this host may reach each member, with the API address first.
 * @param endpoint a standalone server is where this host has reached it, whatever it listens on
 */
export function listMemberHosts(
  { clustered, members }: FoundLxd,
  endpoint: string,
): ReadonlyMap<string, readonly string[]> {
  const reached = endpoint.startsWith('unix:') ? '127.0.0.1' : new URL(endpoint).hostname;
  if (!clustered) return new Map(members.map(({ name }) => [name, [normalizeHost(reached)]]));
  const othersOf = ({ apiAddresses, host, otherAddresses }: Member) =>
    [...new Set([...otherAddresses, ...apiAddresses])].filter((address) => address !== host);
  // A bridge, such as lxdbr0 or docker0, can have the same address on each member.
  const all = members.flatMap(othersOf);
  const isUnique = (address: string) => all.indexOf(address) === all.lastIndexOf(address);
  const hostsOf = (member: Member) => [...(member.host ? [member.host] : []), ...othersOf(member).filter(isUnique)];
  return new Map(members.map((member) => [member.name, hostsOf(member).map(normalizeHost)]));
}
