import { isIP } from 'node:net';
import type { ClusterValues, ConfiguredAddress } from '../../../config/cluster-values.ts';
import type { FactsView } from '../../../engine/insight.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { currentList } from '../../known-list.ts';
import { apiHostOf, membersByName } from '../../members/index-of-members.ts';
import { createMemberLookup, listMemberAddresses } from '../../redundancy/survival/server-members.ts';
import { type AddressList, addressLists, type Place } from './address-lists.ts';
import type { OutdatedSetting } from './setting.ts';

/**
 * For each configured host, the member that last had it as its cluster address. The value is empty for a host that has
 * answered but is not a cluster address, such as an address on a management network.
 */
export type AddressOwners = ReadonlyMap<string, string>;

interface SurveyedList extends AddressList {
  readonly key: string;
  readonly entries: readonly ConfiguredAddress[];
}

interface Move {
  readonly entry: ConfiguredAddress;
  /** More than one if several servers have moved, and nothing tells which is which. */
  readonly to: readonly Place[];
}

function surveyLists(facts: FactsView, { addresses }: ClusterValues): readonly SurveyedList[] {
  const lists: SurveyedList[] = [];
  for (const [key, entries] of addresses) {
    const survey = addressLists[key];
    if (survey && entries.length > 0) lists.push({ key, entries, ...survey(facts) });
  }
  return lists;
}

/** Finds the configured addresses that are silent, while the cluster shows that the same server works at a new one. */
export function findOutdatedAddresses(
  facts: FactsView,
  values: ClusterValues,
  remembered: AddressOwners,
): readonly OutdatedSetting[] {
  const lists = surveyLists(facts, values);
  // One list can reveal the former owner of an address, which helps to interpret the other lists.
  const owners = new Map(remembered);
  for (const { entry, to } of lists.flatMap((list) => findMoves(facts, list, remembered)))
    if (to.length === 1 && to[0]?.member && !owners.has(entry.host)) owners.set(entry.host, to[0].member);
  return lists.flatMap((list) => toSetting(list, findMoves(facts, list, owners)) ?? []);
}

function toSetting(list: SurveyedList, moves: readonly Move[]): OutdatedSetting | undefined {
  if (moves.length === 0) return undefined;
  const things = moves.flatMap(({ entry }) => list.thingsOf(entry));
  // Another silent address may be the real reason why nothing is read.
  const explainsAll = list.entries.filter((entry) => !list.answers(entry)).length === moves.length;
  if (explainsAll && list.unreadTarget) things.push(list.unreadTarget);
  return { key: list.key, changes: describeMoves(moves), things };
}

function describeMoves(moves: readonly Move[]): readonly string[] {
  const isKnown = ({ to }: Move) => to.length === 1 && Boolean(to[0]?.member);
  const known = moves
    .filter(isKnown)
    .map(({ entry, to: [place] }) => `${place?.member} has moved from ${entry.host} to ${place?.host}`);
  const others = moves.filter((move) => !isKnown(move));
  if (others.length === 0) return known;
  const oldHosts = others.map(({ entry }) => entry.host);
  const newHosts = new Set(others.flatMap(({ to }) => to.map(({ host }) => host)));
  return [...known, `the cluster now uses ${[...newHosts].join(', ')} instead of ${oldHosts.join(', ')}`];
}

function findMoves(facts: FactsView, list: SurveyedList, owners: AddressOwners): readonly Move[] {
  const silent = list.entries.filter((entry) => isIP(entry.host) && list.answers(entry) === false);
  if (silent.length === 0) return [];
  const places = listPlaces(facts, list);
  const inUse = new Set([
    ...places.map(({ host }) => host),
    ...listMemberAddresses(facts).map(({ address }) => address),
  ]);
  const abandoned = silent.filter(({ host }) => !inUse.has(host));
  const unlisted = places.filter(({ host }) => isIP(host) && !list.entries.some((entry) => entry.host === host));
  // A list that uses other addresses than the cluster does, such as a management network, cannot be compared with the
  // cluster.
  const others = list.entries.filter((entry) => !silent.includes(entry));
  const isComparable = others.length > 0 && others.every((entry) => places.some(({ host }) => host === entry.host));
  return abandoned.flatMap((entry) => {
    const formerOwner = owners.get(entry.host);
    if (!formerOwner && (!isComparable || (formerOwner === '' && !list.places))) return [];
    const owner = [entry.member, formerOwner].find((name = '') => membersByName(facts).has(name));
    const to = unlisted.filter(({ member }) => owner === undefined || member === owner);
    const isEvident = owner === undefined ? to.length === abandoned.length : to.length > 0;
    return isEvident && to.every(({ works }) => works) ? { entry, to } : [];
  });
}

function listPlaces(facts: FactsView, { places }: AddressList): readonly Place[] {
  const memberOf = createMemberLookup(facts, {});
  if (places) return places.map((place) => ({ ...place, member: place.member ?? memberOf(place.host) }));
  return currentList(facts, lxdFacts, 'members').map((member) => ({
    host: apiHostOf(member),
    member: member.name,
    works: member.status !== 'offline' && membersByName(facts).get(member.name)?.answers === true,
  }));
}

/** Returns the updated owners after a read, without the hosts that are no longer configured. */
export function learnOwners(facts: FactsView, values: ClusterValues, earlier: AddressOwners): AddressOwners {
  const byHost = Map.groupBy(currentList(facts, lxdFacts, 'members'), apiHostOf);
  if (byHost.size === 0) return earlier;
  const owners = new Map<string, string>();
  for (const list of surveyLists(facts, values))
    for (const entry of list.entries) {
      const members = byHost.get(entry.host);
      if (members && members.length > 1) continue;
      const owner = members?.[0]?.name ?? earlier.get(entry.host) ?? (list.answers(entry) ? '' : undefined);
      if (owner !== undefined) owners.set(entry.host, owner);
    }
  return owners;
}
