import { listClusterValues, listMemberReferences } from '../../../config/cluster-values.ts';
import { findNewMemberNames } from '../../../model/watching/outdated/member-names.ts';
import { normalizeHost } from '../../../protocols/address.ts';
import { NODE_PORT } from '../discover-nodes.ts';
import { Progress } from '../progress.ts';
import type { UpdateInput } from './input.ts';
import { listMemberEntries, listMembersAt, NODE_KEY } from './members.ts';
import { type Change, findSibling, type Setting, valuesAt } from './settings.ts';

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

/** A name that no member has any more, and a member to which one of its entries belongs. */
interface Claim {
  readonly old: string;
  readonly member: string;
}

async function listClaims(input: UpdateInput): Promise<readonly Claim[]> {
  const isGone = (name: string) => !input.discovery.lxd.members.some((member) => member.name === name);
  const entries = listMemberEntries(input);
  const claims = claimsOfBmcs(input).filter(({ old }) => isGone(old));
  for (const { address, member: old } of entries.filter(({ member }) => isGone(member)))
    for (const member of await listMembersAt(address.host, input)) claims.push({ old, member });
  const isOpen = (name: string) => isGone(name) && !claims.some(({ old }) => old === name);
  if (listMemberReferences(input.config).some(({ value }) => isOpen(value)))
    for (const [old, member] of await askSources(input)) if (isOpen(old)) claims.push({ old, member });
  return claims.filter(
    ({ member, old }) => !entries.some((entry) => entry.member === old && hasOwnService(member, entry, entries, input)),
  );
}

/** `--bmc` has matched these to their members by the UUID of the board. */
function claimsOfBmcs({ discovery, settings }: UpdateInput): Claim[] {
  const claims: Claim[] = [];
  for (const setting of valuesAt(settings, 'sources.bmc.targets.address')) {
    const old = findSibling(settings, setting, 'member')?.value;
    const member = discovery.bmcs.find(
      ({ address }) => normalizeHost(address) === normalizeHost(setting.value),
    )?.member;
    if (old !== undefined && member !== undefined) claims.push({ old, member });
  }
  return claims;
}

/** The names that `serve` reports as outdated. It also compares those of Ceph and OVN, and knows which BMCs answer. */
async function askSources({ config, discovery, lookups }: UpdateInput): Promise<ReadonlyMap<string, string>> {
  const { server } = discovery.lxd;
  const names = [server, 'node', 'ceph', 'ovn', 'bmc'].filter((name) => config.sources[name]);
  const settings = Object.fromEntries(names.map((name) => [name, config.sources[name] ?? {}]));
  const { facts } = await new Progress().watch('the configured sources', lookups.readSources(settings));
  return facts ? findNewMemberNames(facts, listClusterValues(config)) : new Map();
}

/** A new name applies to every setting with the old one. */
export async function findRenamedMembers(input: UpdateInput): Promise<readonly Change[]> {
  const references = input.settings.filter(namesMember);
  const claims = await listClaims(input);
  // Each old name needs exactly one new one, and the other way round.
  const isEvident = ({ member, old }: Claim) =>
    claims.every((other) => (other.old === old) === (other.member === member)) && !isBeside(old, member, references);
  const newNames = new Map(claims.filter(isEvident).map(({ member, old }) => [old, member]));
  return references
    .filter(({ value }) => newNames.has(value))
    .map((setting) => ({ setting, to: newNames.get(setting.value) ?? '' }));
}

/** A list cannot have the same member twice. */
function isBeside(old: string, name: string, references: readonly Setting[]): boolean {
  const listsOf = (value: string) =>
    references
      .filter((setting) => setting.value === value && /^members\.|\.(targets|vswitches)\.member$/.test(setting.key))
      .map(({ isKey, key }) => (isKey ? 'members' : key));
  return listsOf(old).some((list) => listsOf(name).includes(list));
}
