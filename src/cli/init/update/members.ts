import { normalizeHost } from '../../../protocols/address.ts';
import { NODE_PORT } from '../discover-nodes.ts';
import { listMemberHosts } from '../member-hosts.ts';
import { acceptsConnections, parseAddress, resolveHost, withHost } from './addresses.ts';
import type { UpdateInput } from './input.ts';
import { type Change, findSibling, type Setting, valuesAt } from './settings.ts';

const NODE_KEY = 'sources.node.targets.url';

/** The addresses in entries that also name their member. */
const addressKeys = [NODE_KEY, 'sources.ovn.vswitches.database'];

/** The members that have this address or host name now. */
async function listMembersAt(host: string, { discovery, lookups }: UpdateInput): Promise<readonly string[]> {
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

function listMemberEntries({ settings }: UpdateInput) {
  return addressKeys
    .flatMap((key) => valuesAt(settings, key))
    .flatMap((setting) => {
      const address = parseAddress(setting.value);
      const member = findSibling(settings, setting, 'member')?.value;
      return address && member !== undefined ? { setting, address, member } : [];
    });
}

/** BMCs in `fleet` are included, because they only change if another entry shows the new name. */
const namesMember = ({ isKey, key, path }: Setting): boolean =>
  isKey
    ? path.length === 2 && path[0] === 'members'
    : /^(sources|insights)\..*\.member$|^insights\.survival\.servers\./.test(key);

type MemberEntry = ReturnType<typeof listMemberEntries>[number];

/** If it has, the entry is for another machine behind one of its ports, such as an instance. */
function hasOwnService(member: string, entry: MemberEntry, all: readonly MemberEntry[], input: UpdateInput): boolean {
  if (all.some((other) => other.setting.key === entry.setting.key && other.member === member)) return true;
  const hasExporter = input.discovery.nodes.some((node) => node.member === member);
  return entry.setting.key === NODE_KEY && hasExporter && !entry.address.ports.includes(NODE_PORT);
}

/** For each name that no member has any more, the members to which its addresses or its BMC belong. */
async function findOwners(input: UpdateInput): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const { discovery, settings } = input;
  const isGone = (name: string) => !discovery.lxd.members.some((member) => member.name === name);
  const claims = new Map<string, Set<string>>();
  const claim = (old: string, member: string | undefined) =>
    member !== undefined && claims.set(old, (claims.get(old) ?? new Set<string>()).add(member));
  const entries = listMemberEntries(input);
  for (const entry of entries.filter(({ member }) => isGone(member)))
    for (const member of await listMembersAt(entry.address.host, input))
      if (!hasOwnService(member, entry, entries, input)) claim(entry.member, member);
  for (const setting of valuesAt(settings, 'sources.bmc.targets.address')) {
    const member = findSibling(settings, setting, 'member')?.value ?? '';
    const found = discovery.bmcs.find(({ address }) => normalizeHost(address) === normalizeHost(setting.value));
    if (isGone(member)) claim(member, found?.member);
  }
  return claims;
}

/** A new name applies to every setting with the old one. */
export async function findRenamedMembers(input: UpdateInput): Promise<readonly Change[]> {
  const references = input.settings.filter(namesMember);
  const changes: Change[] = [];
  const taken = new Set<string>();
  for (const [old, [name = '', ...others]] of await findOwners(input)) {
    if (others.length > 0 || taken.has(name) || isBeside(old, name, references)) continue;
    taken.add(name);
    for (const setting of references) if (setting.value === old) changes.push({ setting, to: name });
  }
  return changes;
}

/** A list cannot have the same member twice. */
function isBeside(old: string, name: string, references: readonly Setting[]): boolean {
  const listsOf = (value: string) =>
    references
      .filter((setting) => setting.value === value && /^members\.|\.(targets|vswitches)\.member$/.test(setting.key))
      .map(({ isKey, key }) => (isKey ? 'members' : key));
  return listsOf(old).some((list) => listsOf(name).includes(list));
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
