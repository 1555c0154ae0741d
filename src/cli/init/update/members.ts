import { listMemberHosts } from '../member-hosts.ts';
import { acceptsConnections, parseAddress, resolveHost, withHost } from './addresses.ts';
import type { UpdateInput } from './input.ts';
import { type Change, findSibling, valuesAt } from './settings.ts';

export const NODE_KEY = 'sources.node.targets.url';

/** The addresses in entries that also name their member. */
const addressKeys = [NODE_KEY, 'sources.ovn.vswitches.database'];

/** The members that have this address or host name now. */
export async function listMembersAt(host: string, { discovery, lookups }: UpdateInput): Promise<readonly string[]> {
  const hosts = await resolveHost(host, lookups);
  const owners: string[] = [];
  for (const [member, own] of listMemberHosts(discovery.lxd, discovery.access.endpoint)) {
    const addresses = (await Promise.all(own.map((name) => resolveHost(name, lookups)))).flat();
    if (addresses.some((address) => hosts.includes(address))) owners.push(member);
  }
  return owners;
}

export async function findMemberAt(host: string, input: UpdateInput): Promise<string | undefined> {
  const owners = await listMembersAt(host, input);
  return owners.length === 1 ? owners[0] : undefined;
}

export function listMemberEntries({ settings }: UpdateInput) {
  return addressKeys
    .flatMap((key) => valuesAt(settings, key))
    .flatMap((setting) => {
      const address = parseAddress(setting.value);
      const member = findSibling(settings, setting, 'member')?.value;
      return address && member !== undefined ? { setting, address, member } : [];
    });
}

/** Finds the entries of members whose service has left the configured address, and listens on one of the member's own. */
export async function findMovedMembers(input: UpdateInput): Promise<readonly Change[]> {
  const { discovery, lookups } = input;
  const hostsByMember = listMemberHosts(discovery.lxd, discovery.access.endpoint);
  const searches = listMemberEntries(input).map(async ({ address, member, setting }): Promise<Change | undefined> => {
    const owner = await findMemberAt(address.host, input);
    const hosts = hostsByMember.get(member) ?? [];
    if (owner === member || hosts.includes(address.host)) return undefined;
    // If members have swapped their addresses, the wrong one answers.
    if (owner === undefined && (await acceptsConnections(address, lookups))) return undefined;
    for (const host of hosts)
      if (await acceptsConnections({ ...address, host }, lookups))
        return { setting, to: withHost(setting.value, host) };
    return undefined;
  });
  return (await Promise.all(searches)).filter((change) => change !== undefined);
}
