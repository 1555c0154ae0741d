import { listMemberHosts } from '../member-hosts.ts';
import { acceptsConnections, parseAddress, resolveHost, withHost } from './addresses.ts';
import type { UpdateInput } from './input.ts';
import { type Change, findSibling, valuesAt } from './settings.ts';

export const NODE_KEY = 'sources.node.targets.url';

/** Settings that hold an address and have a `member` key next to them. */
const addressKeys = [NODE_KEY, 'sources.ovn.vswitches.database'];

/** The members that have this address or host name now. */
export async function listMembersAt(host: string, { discovery, lookups }: UpdateInput): Promise<readonly string[]> {
  const hosts = await resolveHost(host, lookups);
  const matchingMembers: string[] = [];
  for (const [member, memberHosts] of listMemberHosts(discovery.lxd, discovery.access.endpoint)) {
    const addresses = (await Promise.all(memberHosts.map((name) => resolveHost(name, lookups)))).flat();
    if (addresses.some((address) => hosts.includes(address))) matchingMembers.push(member);
  }
  return matchingMembers;
}

export async function findMemberAt(host: string, input: UpdateInput): Promise<string | undefined> {
  const matchingMembers = await listMembersAt(host, input);
  return matchingMembers.length === 1 ? matchingMembers[0] : undefined;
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

/** Finds the entries whose service has moved from the configured address to one of the member's current addresses. */
export async function findMovedMembers(input: UpdateInput): Promise<readonly Change[]> {
  const { discovery, lookups } = input;
  const hostsByMember = listMemberHosts(discovery.lxd, discovery.access.endpoint);
  const searches = listMemberEntries(input).map(async ({ address, member, setting }): Promise<Change | undefined> => {
    const memberAtAddress = await findMemberAt(address.host, input);
    const hosts = hostsByMember.get(member) ?? [];
    if (memberAtAddress === member || hosts.includes(address.host)) return undefined;
    // An answer only confirms an address that no other member has. After a swap of addresses, the wrong member answers.
    if (memberAtAddress === undefined && (await acceptsConnections(address, lookups))) return undefined;
    for (const host of hosts)
      if (await acceptsConnections({ ...address, host }, lookups))
        return { setting, to: withHost(setting.value, host) };
    return undefined;
  });
  return (await Promise.all(searches)).filter((change) => change !== undefined);
}
