import type { FactsView } from '../../engine/insight.ts';
import { listAt } from '../../engine/list-at.ts';
import { type HostFacts, type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { allInstances, instanceName, knownInstances } from '../index-of-instances.ts';
import { hostsByMember, membersByName, onlineMembers } from '../index-of-members.ts';
import { knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';
import { type Destination, findDestinations, isPinnedToMember } from './destinations.ts';
import { type Loss, marginOf } from './loss.ts';

/**
 * Estimates for each online member whether the other members have enough memory for the instances that would move.
 * The members that may run a set of instances need enough free memory in total, and each instance must fit on one.
 *
 * A virtual machine needs its memory limit. A container needs its current usage without page cache, up to its limit.
 * Usage that includes the cache is only an upper bound, so it can prove that the instances fit, but not a shortage.
 * If a host does not report its used memory, only that of its instances counts, which can prove a shortage, but no fit.
 * There is no result if the memory of an instance or of another member is unknown, or if a placement scriptlet decides.
 */
export const memoryLosses = oncePerView((facts): readonly Loss[] => {
  const members = [...membersByName(facts).values()];
  const hosts = hostsByMember(facts);
  const candidates = onlineMembers(facts);
  const arePoolsKnown = knownList(facts, lxdFacts, 'pools') !== undefined;
  if (
    members.length < 2 ||
    !knownInstances(facts) ||
    !arePoolsKnown ||
    !candidates.every(({ name }) => hosts.has(name))
  )
    return [];
  const isOptimistic =
    !allInstances(facts) || [...hosts.values()].some(({ memoryUsedBytes }) => memoryUsedBytes === undefined);
  const needs = memoryNeedsOf(facts);
  const onlineHosts = candidates.map(({ name }) => withUsedMemory(hosts.get(name) as HostFacts, facts));
  return members.flatMap((member): Loss[] => {
    if (!member.answers) return [];
    const moving = findDestinations(facts, member.name).filter((destination) => !isPinnedToMember(destination));
    const otherHosts = onlineHosts.filter((_, index) => candidates[index] !== member);
    const hasStrandedInstance = moving.some(({ members: targets }) => targets?.length === 0);
    const margin = smallestMargin(moving, otherHosts, needs);
    if (margin === undefined)
      return hasStrandedInstance ? [{ member: member.name, resource: 'memory', survives: false }] : [];
    const survives = margin >= 0 && !hasStrandedInstance;
    const isExact = moving.every(({ instance }) => needs.get(instance)?.isExact);
    // If the list of instances is incomplete, unlisted ones would move as well, so only a shortage is certain.
    const isCertain = hasStrandedInstance || (isOptimistic ? isExact && !survives : isExact || survives);
    const total = otherHosts.reduce((sum, { memoryTotalBytes }) => sum + memoryTotalBytes, 0);
    return isCertain ? [{ member: member.name, resource: 'memory', survives, margin: marginOf(margin, total) }] : [];
  });
});

interface MemoryNeed {
  readonly bytes: number;
  /** False for an upper bound. */
  readonly isExact: boolean;
}

/** Memory that each instance needs on another member, if known. */
function memoryNeedsOf(facts: FactsView): ReadonlyMap<InstanceFacts, MemoryNeed> {
  const usedWithCache = knownList(facts, lxdFacts, 'memoryUsedBytes') ?? [];
  const usedWithoutCache = new Map(
    (knownList(facts, lxdFacts, 'memoryWithoutCache') ?? []).map((usage) => [instanceName(usage), usage.bytes]),
  );
  const needs = new Map<InstanceFacts, MemoryNeed>();
  for (const [index, instance] of (knownInstances(facts) ?? []).entries()) {
    const exactBytes = usedWithoutCache.get(instanceName(instance));
    const bytes = neededBytesOf(instance, exactBytes ?? usedWithCache[index]);
    const isExact = instance.kind === 'virtual-machine' || exactBytes !== undefined;
    if (bytes !== undefined) needs.set(instance, { bytes, isExact });
  }
  return needs;
}

function neededBytesOf({ kind, memoryLimitBytes: limit }: InstanceFacts, used: number | undefined): number | undefined {
  if (kind === 'virtual-machine') return limit ?? used;
  return used === undefined ? limit : Math.min(used, limit ?? used);
}

function withUsedMemory(host: HostFacts, facts: FactsView): HostFacts {
  if (host.memoryUsedBytes !== undefined) return host;
  const instances = facts.of(lxdFacts).find(({ target }) => target === host.member)?.facts.memoryWithoutCache ?? [];
  return { ...host, memoryUsedBytes: sum(instances.map(({ bytes }) => bytes)) };
}

const freeBytesOf = ({ memoryTotalBytes, memoryUsedBytes = 0 }: HostFacts): number =>
  Math.max(0, memoryTotalBytes - memoryUsedBytes);

/** Smallest margin (free minus needed bytes) of any set of destination members. Undefined if it is unknown. */
function smallestMargin(
  moving: readonly Destination[],
  hosts: readonly HostFacts[],
  needs: ReadonlyMap<InstanceFacts, MemoryNeed>,
): number | undefined {
  const loadsByMembers = new Map<readonly string[], number[]>();
  for (const { instance, members } of moving) {
    const bytes = needs.get(instance)?.bytes;
    if (bytes === undefined || !members) return undefined;
    listAt(loadsByMembers, members).push(bytes);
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

function marginOn(hosts: readonly HostFacts[], required: readonly number[]): number {
  let [totalFree, largestFree] = [0, 0];
  for (const host of hosts) {
    totalFree += freeBytesOf(host);
    largestFree = Math.max(largestFree, freeBytesOf(host));
  }
  const margin = totalFree - sum(required);
  const marginOfLargest = largestFree - Math.max(0, ...required);
  return marginOfLargest < 0 ? Math.min(margin, marginOfLargest) : margin;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
