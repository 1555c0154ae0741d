import { listClusterValues, listMemberReferences } from '../../../config/cluster-values.ts';
import { findNewMemberNames } from '../../../model/watching/outdated/member-names.ts';
import { normalizeHost } from '../../../protocols/address.ts';
import { NODE_PORT } from '../discover-nodes.ts';
import { Progress } from '../progress.ts';
import type { UpdateInput } from './input.ts';
import { listMemberEntries, listMembersAt, NODE_KEY } from './members.ts';
import { type Change, findSibling, type Setting, valuesAt } from './settings.ts';

/**
 * Whether the setting holds a member name. It is safe to include the BMCs in `fleet`, because they are only renamed if
 * another entry shows the new name.
 */
const namesMember = ({ isKey, key, path }: Setting): boolean =>
  isKey
    ? path.length === 2 && path[0] === 'members'
    : /^(sources|insights)\..*\.member$|^insights\.survival\.servers\./.test(key);

type MemberEntry = ReturnType<typeof listMemberEntries>[number];

/**
 * If the member already runs this service itself, the entry belongs to another machine, such as an instance behind a
 * forwarded port.
 */
function hasOwnService(member: string, entry: MemberEntry, all: readonly MemberEntry[], input: UpdateInput): boolean {
  if (all.some((other) => other.setting.key === entry.setting.key && other.member === member)) return true;
  const hasExporter = input.discovery.nodes.some((node) => node.member === member);
  return entry.setting.key === NODE_KEY && hasExporter && !entry.address.ports.includes(NODE_PORT);
}

/** A possible rename: no member is called `old` any more, and an entry with that name points to `member`. */
interface RenameCandidate {
  readonly old: string;
  readonly member: string;
}

async function listCandidates(input: UpdateInput): Promise<readonly RenameCandidate[]> {
  const isGone = (name: string) => !input.discovery.lxd.members.some((member) => member.name === name);
  const entries = listMemberEntries(input);
  const candidates = listBmcCandidates(input).filter(({ old }) => isGone(old));
  for (const { address, member: old } of entries.filter(({ member }) => isGone(member)))
    for (const member of await listMembersAt(address.host, input)) candidates.push({ old, member });
  const isUnmatched = (name: string) => isGone(name) && !candidates.some(({ old }) => old === name);
  if (listMemberReferences(input.config).some(({ value }) => isUnmatched(value)))
    for (const [old, member] of await askSources(input)) if (isUnmatched(old)) candidates.push({ old, member });
  return candidates.filter(
    ({ member, old }) => !entries.some((entry) => entry.member === old && hasOwnService(member, entry, entries, input)),
  );
}

/** `--bmc` matches each BMC to a member by the board UUID, which stays the same after a rename. */
function listBmcCandidates({ discovery, settings }: UpdateInput): RenameCandidate[] {
  const candidates: RenameCandidate[] = [];
  for (const setting of valuesAt(settings, 'sources.bmc.targets.address')) {
    const old = findSibling(settings, setting, 'member')?.value;
    const member = discovery.bmcs.find(
      ({ address }) => normalizeHost(address) === normalizeHost(setting.value),
    )?.member;
    if (old !== undefined && member !== undefined) candidates.push({ old, member });
  }
  return candidates;
}

/**
 * Maps old names to new ones in the same way as `serve`. That method also compares the host names in Ceph and OVN, and
 * takes into account which BMCs answer.
 */
async function askSources({ config, discovery, lookups }: UpdateInput): Promise<ReadonlyMap<string, string>> {
  const { server } = discovery.lxd;
  const names = [server, 'node', 'ceph', 'ovn', 'bmc'].filter((name) => config.sources[name]);
  const settings = Object.fromEntries(names.map((name) => [name, config.sources[name] ?? {}]));
  const { facts } = await new Progress().watch('the configured sources', lookups.readSources(settings));
  return facts ? findNewMemberNames(facts, listClusterValues(config)) : new Map();
}

/** Replaces a member's old name in every setting that has it. */
export async function findRenamedMembers(input: UpdateInput): Promise<readonly Change[]> {
  const references = input.settings.filter(namesMember);
  const candidates = await listCandidates(input);
  // Each old name must match exactly one member, and each member exactly one old name.
  const isUnambiguous = ({ member, old }: RenameCandidate) =>
    candidates.every((other) => (other.old === old) === (other.member === member)) &&
    !areInSameList(old, member, references);
  const newNames = new Map(candidates.filter(isUnambiguous).map(({ member, old }) => [old, member]));
  return references
    .filter(({ value }) => newNames.has(value))
    .map((setting) => ({ setting, to: newNames.get(setting.value) ?? '' }));
}

/** If a list already has both names, the rename would put the same member into it twice. */
function areInSameList(old: string, name: string, references: readonly Setting[]): boolean {
  const listsOf = (value: string) =>
    references
      .filter((setting) => setting.value === value && /^members\.|\.(targets|vswitches)\.member$/.test(setting.key))
      .map(({ isKey, key }) => (isKey ? 'members' : key));
  return listsOf(old).some((list) => listsOf(name).includes(list));
}
