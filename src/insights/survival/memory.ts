import type { FactsView } from '../../engine/insight.ts';
import { type HostFacts, type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { instanceName, instancesOf } from '../index-of-instances.ts';
import { hostsByMember, membersByName, onlineMembers } from '../index-of-members.ts';
import { knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';
import { type Destination, findDestinations, isBound } from './destinations.ts';
import { type Loss, marginOf } from './loss.ts';

/**
 * Whether the other members have enough memory for the running instances that would move. A virtual machine needs its
 * limit, a container its current usage without page cache, up to its limit. Usage that includes the cache is only an
 * upper bound: it can show that the instances fit, but not that they do not. This is an estimate: for each set of
 * instances, the members that may run them must have enough free memory in total, and each instance must fit on one of
 * them. There is no result for offline members, if the memory of an instance or the free memory of another member is
 * unknown, or if a placement scriptlet decides.
 */
export const memoryLosses = oncePerView((facts): readonly Loss[] => {
  const members = [...membersByName(facts).values()];
  const hosts = hostsByMember(facts);
  const candidates = onlineMembers(facts);
  const arePoolsKnown = knownList(facts, lxdFacts, 'pools') !== undefined;
  if (members.length < 2 || !instancesOf(facts) || !arePoolsKnown || !candidates.every(({ name }) => hosts.has(name)))
    return [];
  const isPartial = facts.of(lxdFacts).some((target) => target.facts.instancesPartial);
  const needs = needsOf(facts);
  return members.flatMap((member): Loss[] => {
    if (!member.answers) return [];
    const moving = findDestinations(facts, member.name).filter((destination) => !isBound(destination));
    const otherHosts = candidates
      .filter(({ name }) => name !== member.name)
      .map(({ name }) => hosts.get(name) as HostFacts);
    const hasStrandedInstance = moving.some(({ members: targets }) => targets?.length === 0);
    const margin = smallestMargin(moving, otherHosts, needs);
    if (margin === undefined)
      return hasStrandedInstance ? [{ member: member.name, resource: 'memory', survives: false }] : [];
    const survives = margin >= 0 && !hasStrandedInstance;
    const isExact = moving.every(({ instance }) => needs.get(instance)?.isExact);
    // If the list of instances is incomplete, unlisted ones would move as well, so only a shortage is certain.
    const isCertain = hasStrandedInstance || (isPartial ? isExact && !survives : isExact || survives);
    const total = otherHosts.reduce((sum, { memoryTotalBytes }) => sum + memoryTotalBytes, 0);
    return isCertain ? [{ member: member.name, resource: 'memory', survives, margin: marginOf(margin, total) }] : [];
  });
});

interface Need {
  readonly bytes: number;
  /** False for an upper bound. */
  readonly isExact: boolean;
}

/** Memory that each instance needs on another member, if known. */
function needsOf(facts: FactsView): ReadonlyMap<InstanceFacts, Need> {
  const usedWithCache = knownList(facts, lxdFacts, 'memoryUsedBytes') ?? [];
  const usedWithoutCache = new Map(
    (knownList(facts, lxdFacts, 'memoryWithoutCache') ?? []).map((usage) => [instanceName(usage), usage.bytes]),
  );
  return new Map(
    (instancesOf(facts) ?? []).flatMap((instance, index) => {
      const exactBytes = usedWithoutCache.get(instanceName(instance));
      const bytes = memoryOf(instance, exactBytes ?? usedWithCache[index]);
      const isExact = instance.kind === 'virtual-machine' || exactBytes !== undefined;
      return bytes === undefined ? [] : [[instance, { bytes, isExact }] as const];
    }),
  );
}

function memoryOf({ kind, memoryLimitBytes: limit }: InstanceFacts, used: number | undefined): number | undefined {
  if (kind === 'virtual-machine') return limit ?? used;
  return used === undefined ? limit : Math.min(used, limit ?? used);
}

const freeOf = ({ memoryTotalBytes, memoryUsedBytes }: HostFacts): number =>
  Math.max(0, memoryTotalBytes - memoryUsedBytes);

/** Free minus needed bytes: the minimum over the sets of members that instances may move to; undefined if unknown. */
function smallestMargin(
  moving: readonly Destination[],
  hosts: readonly HostFacts[],
  needs: ReadonlyMap<InstanceFacts, Need>,
): number | undefined {
  const loads = moving.map(({ instance, members }) => ({ bytes: needs.get(instance)?.bytes, members }));
  const knownLoads = loads.flatMap(({ bytes, members }) =>
    bytes === undefined || !members ? [] : [{ bytes, members }],
  );
  if (knownLoads.length < loads.length) return undefined;
  const memberSets = new Map(knownLoads.map(({ members }) => [members.join('\n'), new Set(members)]));
  const margins = [new Set(hosts.map(({ member }) => member)), ...memberSets.values()].map((memberSet) => {
    const required = knownLoads
      .filter(({ members }) => members.every((name) => memberSet.has(name)))
      .map(({ bytes }) => bytes);
    const free = hosts.filter(({ member }) => memberSet.has(member)).map(freeOf);
    const margin = sum(free) - sum(required);
    const marginOfLargest = Math.max(0, ...free) - Math.max(0, ...required);
    return marginOfLargest < 0 ? Math.min(margin, marginOfLargest) : margin;
  });
  return Math.min(...margins);
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
