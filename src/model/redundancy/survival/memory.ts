import type { FactsView } from '../../../engine/insight.ts';
import { sum } from '../../../engine/lists.ts';
import { type InstanceFacts, lxdFacts } from '../../../sources/lxd/facts.ts';
import { allInstances, knownInstances } from '../../instances/index-of-instances.ts';
import { knownList } from '../../known-list.ts';
import { type HostMemory, hostMemories, type MemoryNeed, memoryNeeds } from '../../members/host-memory.ts';
import { membersByName, onlineMembers } from '../../members/index-of-members.ts';
import { oncePerView } from '../../once-per-view.ts';
import type { Departure } from '../services/remainder.ts';
import { type Destination, findDestinations, isPinnedToMember } from './destinations.ts';
import { type Loss, marginOf } from './loss.ts';

/** `hidden-by-cache`: the instances only fit if enough of the other members' used memory is ZFS cache. */
export type MemoryFit = Loss | 'hidden-by-cache' | 'inexact';

/**
 * Estimates for each online member whether the other members have enough memory for the instances that would move. The
 * members that may run a set of instances need enough free memory in total, and each instance must fit on one.
 *
 * Usage that includes a cache is only an upper bound, so it can prove that the instances fit, but not a shortage. The
 * total usage of a host's instances is a lower bound of the host's usage, so it can only prove a shortage. There is no
 * result if the memory of an instance or of another member is unknown, or if a placement scriptlet decides.
 */
function estimateFits(facts: FactsView, how: Departure['how']): ReadonlyMap<string, MemoryFit> {
  const members = [...membersByName(facts).values()];
  const online = onlineMembers(facts).flatMap(({ name }) => hostMemories(facts).get(name) ?? []);
  const areListsKnown = knownInstances(facts) && knownList(facts, lxdFacts, 'pools');
  if (members.length < 2 || !areListsKnown || online.length < onlineMembers(facts).length) return new Map();
  const hosts = online.map((memory) => ({ ...memory, ...boundsOf(facts, memory) }));
  const fits = new Map<string, MemoryFit>();
  for (const { answers, name } of members) {
    const others = hosts.filter(({ member }) => member !== name);
    if (answers) fits.set(name, estimateFit(facts, findDestinations(facts, name, how), name, others));
  }
  return fits;
}

export const memoryFits = oncePerView((facts) => estimateFits(facts, 'fails'));

export const evacuationFits = oncePerView((facts) => estimateFits(facts, 'reboots'));

export const memoryLosses = (facts: FactsView): readonly Loss[] =>
  [...memoryFits(facts).values()].filter((fit) => typeof fit !== 'string');

interface Room {
  readonly member: string;
  readonly freeBytes: number;
}

/** The free memory of a host is between these values. */
interface Bounds {
  readonly least: Room;
  readonly most: Room;
}

function boundsOf(facts: FactsView, { isUpperBound, member, totalBytes, usedBytes }: HostMemory): Bounds {
  const roomWith = (bytes: number): Room => ({ member, freeBytes: Math.max(0, totalBytes - bytes) });
  const least = roomWith(usedBytes ?? totalBytes);
  if (usedBytes !== undefined && !isUpperBound) return { least, most: least };
  const instances = facts.of(lxdFacts).find(({ target }) => target === member)?.facts.memoryWithoutCache ?? [];
  return { least, most: roomWith(Math.min(usedBytes ?? totalBytes, sum(instances.map(({ bytes }) => bytes)))) };
}

function estimateFit(
  facts: FactsView,
  destinations: readonly Destination[],
  member: string,
  others: readonly (HostMemory & Bounds)[],
): MemoryFit {
  const needs = memoryNeeds(facts);
  const moving = destinations.filter((destination) => !isPinnedToMember(destination));
  const hasStrandedInstance = moving.some(({ members }) => members?.length === 0);
  const marginWith = (bound: keyof Bounds) =>
    smallestMargin(
      moving,
      others.map((host) => host[bound]),
      needs,
    );
  const least = marginWith('least');
  if (least === undefined) return hasStrandedInstance ? { member, resource: 'memory', survives: false } : 'inexact';
  const total = sum(others.map(({ totalBytes }) => totalBytes));
  const loss = (survives: boolean, bytes: number): Loss => ({
    member,
    resource: 'memory',
    survives,
    margin: marginOf(bytes, total),
  });
  // If the list of instances is incomplete, unlisted ones would move as well, so only a shortage is certain.
  const canProveFit = allInstances(facts) && others.every(({ usedBytes }) => usedBytes !== undefined);
  if (least >= 0 && canProveFit && !hasStrandedInstance) return loss(true, least);
  const most = marginWith('most') ?? least;
  const isExact = moving.every(({ instance }) => needs.get(instance)?.isExact);
  if (hasStrandedInstance || (most < 0 && isExact)) return loss(false, most);
  return least < 0 && others.some(({ isUpperBound }) => isUpperBound) ? 'hidden-by-cache' : 'inexact';
}

/** Smallest margin (free minus needed bytes) of any set of destination members. Undefined if it is unknown. */
function smallestMargin(
  moving: readonly Destination[],
  hosts: readonly Room[],
  needs: ReadonlyMap<InstanceFacts, MemoryNeed>,
): number | undefined {
  const loadsByMembers = new Map<readonly string[], number[]>();
  for (const { instance, members } of moving) {
    const bytes = needs.get(instance)?.bytes;
    if (bytes === undefined || !members) return undefined;
    loadsByMembers.getOrInsert(members, []).push(bytes);
  }
  const restricted = [...loadsByMembers.keys()].filter(({ length }) => length < hosts.length);
  const margins = restricted.map((destinations) => {
    const memberSet = new Set(destinations);
    return marginOn(
      hosts.filter(({ member }) => memberSet.has(member)),
      [...loadsByMembers].flatMap(([members, loads]) => (members.every((name) => memberSet.has(name)) ? loads : [])),
    );
  });
  return Math.min(marginOn(hosts, [...loadsByMembers.values()].flat()), ...margins);
}

function marginOn(hosts: readonly Room[], required: readonly number[]): number {
  let [totalFree, largestFree] = [0, 0];
  for (const { freeBytes } of hosts) {
    totalFree += freeBytes;
    largestFree = Math.max(largestFree, freeBytes);
  }
  const margin = totalFree - sum(required);
  const marginOfLargest = largestFree - Math.max(0, ...required);
  return marginOfLargest < 0 ? Math.min(margin, marginOfLargest) : margin;
}
