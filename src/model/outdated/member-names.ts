import type { ClusterValues, MemberReference } from '../../config/cluster-values.ts';
import type { FactsView } from '../../engine/insight.ts';
import { groupBy } from '../../engine/list-at.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { membersByName } from '../index-of-members.ts';
import { memberByAddress, shortName } from '../joins/match-members.ts';
import { completeList, knownList } from '../known-list.ts';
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

/** Finds the member names that no member has since `cluster rename`, if it is evident which member each one means. */
export function findOutdatedMemberNames(facts: FactsView, values: ClusterValues): readonly OutdatedSetting[] {
  const members = membersByName(facts);
  const unknown = values.memberNames.filter(({ value }) => !members.has(value));
  if (unknown.length === 0 || !completeList(facts, lxdFacts, 'members')) return [];
  const oldNames = [...new Set(unknown.map(({ value }) => value))];
  const newNames = new Map(oldNames.map((name) => [name, findNewName(facts, values, name)]));
  const renamed = unknown.filter(({ value }) => newNames.get(value) !== undefined);
  return Array.from(groupBy(renamed, keyOf), ([key, references]) => ({
    key,
    changes: [...new Set(references.map(({ value }) => `${value} is now called ${newNames.get(value)}`))],
    things: [],
  }));
}

function findNewName(facts: FactsView, values: ClusterValues, oldName: string): string | undefined {
  const lists = [...groupBy(values.memberNames, keyOf)]
    .filter(([key]) => key in sourcesOfLists)
    .map(([key, references]) => ({ key, names: references.map(({ value }) => value) }))
    .filter(({ names }) => names.includes(oldName));
  const isFree = (name: string | undefined) =>
    name !== undefined && membersByName(facts).get(name)?.answers && !lists.some(({ names }) => names.includes(name));
  const byHost = [memberByAddress(facts, addressesOf(facts, values, oldName)), memberByChassis(facts, oldName)];
  const byElimination = lists.map(({ key, names }) => findOnlyUnlisted(facts, sourcesOfLists[key] ?? '', names));
  return [...byHost, ...byElimination].find(isFree);
}

/** The addresses of the server with this name, in the configuration, in Ceph and in OVN. */
function addressesOf(facts: FactsView, { addresses }: ClusterValues, name: string): readonly (string | undefined)[] {
  const isOwn = ({ member }: { readonly member?: string }) => member === name;
  const configured = [...addresses.values()].flat().filter(isOwn);
  const osds = knownList(facts, cephFacts, 'osds')?.filter(isOwn) ?? [];
  const chassis = knownList(facts, ovnFacts, 'chassis')?.filter(isOwn) ?? [];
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

/** The list must have one entry for each member, of which only one matches nothing. That server must answer. */
function findOnlyUnlisted(facts: FactsView, source: string, names: readonly string[]): string | undefined {
  const members = membersByName(facts);
  const unlisted = [...members.keys()].filter((member) => !names.includes(member));
  const answers = facts.of({ source }).some(({ target, up }) => up && names.includes(target) && !members.has(target));
  return answers && unlisted.length === 1 && names.length === members.size ? unlisted[0] : undefined;
}
