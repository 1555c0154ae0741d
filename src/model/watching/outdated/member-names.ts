import { isIP } from 'node:net';
import type { ClusterValues, ConfiguredAddress, MemberReference } from '../../../config/cluster-values.ts';
import type { FactsView } from '../../../engine/insight.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import { completeList, knownList } from '../../known-list.ts';
import { membersByName } from '../../members/index-of-members.ts';
import { memberByAddress, shortName } from '../../members/joins/match-members.ts';
import type { OutdatedSetting } from './setting.ts';

/** `sources.node.targets` for `sources.node.targets.0.member`. */
const keyOf = ({ path }: MemberReference): string =>
  path.startsWith('members.') ? 'members' : path.replace(/(\.\d+)?\.member$/, '');

/** The lists with one entry for each server, and the source of their targets. */
const sourcesOfLists: Readonly<Record<string, string>> = {
  'sources.node.targets': 'node',
  'sources.bmc.targets': 'bmc',
  'sources.ovn.vswitches': 'ovn',
};

/**
 * Maps each configured name that no longer exists after `cluster rename` to the member's new name, if that is
 * unambiguous.
 */
export function findNewMemberNames(facts: FactsView, values: ClusterValues): ReadonlyMap<string, string> {
  const newNames = new Map<string, string>();
  const oldNames = new Set(
    values.memberNames.map(({ value }) => value).filter((name) => !membersByName(facts).has(name)),
  );
  if (oldNames.size === 0 || !completeList(facts, lxdFacts, 'members')) return newNames;
  for (const oldName of oldNames) {
    const newName = findNewName(facts, values, oldName);
    if (newName !== undefined) newNames.set(oldName, newName);
  }
  return newNames;
}

export function findOutdatedMemberNames(facts: FactsView, values: ClusterValues): readonly OutdatedSetting[] {
  const newNames = findNewMemberNames(facts, values);
  const renamed = values.memberNames.filter(({ value }) => newNames.has(value));
  return Array.from(Map.groupBy(renamed, keyOf), ([key, references]) => ({
    key,
    changes: [...new Set(references.map(({ value }) => `${value} is now called ${newNames.get(value)}`))],
    things: [],
  }));
}

function findNewName(facts: FactsView, values: ClusterValues, oldName: string): string | undefined {
  const lists = [...Map.groupBy(values.memberNames, keyOf)]
    .filter(([key]) => key in sourcesOfLists)
    .map(([key, references]) => ({ key, names: references.map(({ value }) => value) }))
    .filter(({ names }) => names.includes(oldName));
  const isFree = (name: string | undefined) =>
    name !== undefined && membersByName(facts).get(name)?.answers && !lists.some(({ names }) => names.includes(name));
  const byHost = [memberByAddress(facts, addressesOf(facts, values, oldName)), memberByChassis(facts, oldName)];
  if (hasForeignAddress(facts, values, oldName)) return byHost.find(isFree);
  const byElimination = lists.map(({ key, names }) => findOnlyUnlisted(facts, sourcesOfLists[key] ?? '', names));
  return [...byHost, ...byElimination].find(isFree);
}

/**
 * Whether this entry's address belongs to no member, while all other entries in the list have their member's address.
 * The entry is then for another machine.
 */
function hasForeignAddress(facts: FactsView, { addresses }: ClusterValues, name: string): boolean {
  const ownerOf = ({ host }: ConfiguredAddress) => memberByAddress(facts, [host]);
  return [...addresses.values()].some((list) => {
    const namedEntry = list.find(({ host, member }) => member === name && isIP(host));
    const others = list.filter((entry) => entry !== namedEntry);
    return (
      namedEntry &&
      !ownerOf(namedEntry) &&
      others.length > 0 &&
      others.every((entry) => ownerOf(entry) === entry.member)
    );
  });
}

/** The addresses of the server with this name, in the configuration, in Ceph and in OVN. */
function addressesOf(facts: FactsView, { addresses }: ClusterValues, name: string): readonly (string | undefined)[] {
  const hasThisName = ({ member }: { readonly member?: string }) => member === name;
  const configured = [...addresses.values()].flat().filter(hasThisName);
  const osds = knownList(facts, cephFacts, 'osds')?.filter(hasThisName) ?? [];
  const chassis = knownList(facts, ovnFacts, 'chassis')?.filter(hasThisName) ?? [];
  return [
    ...configured.map(({ host }) => host),
    ...osds.map(({ address }) => address),
    ...chassis.flatMap(({ encapAddresses }) => encapAddresses),
  ];
}

/** The member of the chassis whose Open vSwitch is configured under this name, or that has it as its host name. */
function memberByChassis(facts: FactsView, name: string): string | undefined {
  const systemId = facts.of(ovnFacts).find(({ target }) => target === name)?.facts.vswitch?.systemId;
  return knownList(facts, ovnFacts, 'chassis')?.find(
    ({ chassis, hostname = '' }) => chassis === systemId || shortName(hostname) === shortName(name),
  )?.member;
}

/**
 * Finds the renamed member by elimination. The list must have one entry for each member, exactly one entry must match
 * no member, and that entry's server must answer.
 */
function findOnlyUnlisted(facts: FactsView, source: string, names: readonly string[]): string | undefined {
  const members = membersByName(facts);
  const unlisted = [...members.keys()].filter((member) => !names.includes(member));
  const answers = facts.of({ source }).some(({ target, up }) => up && names.includes(target) && !members.has(target));
  return answers && unlisted.length === 1 && names.length === members.size ? unlisted[0] : undefined;
}
