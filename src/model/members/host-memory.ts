import type { FactsView } from '../../engine/insight.ts';
import { type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import type { NodeFacts } from '../../sources/node/facts.ts';
import { instanceName, knownInstances } from '../instances/index-of-instances.ts';
import { knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';
import { currentNodeFacts, isStranger, nodesByMember } from './hosts.ts';

export interface HostMemory {
  readonly member: string;
  readonly totalBytes: number;
  /** Without the caches that the kernel releases on demand. Undefined if nothing reports it. */
  readonly usedBytes: number | undefined;
  /**
   * True if `usedBytes` includes the ZFS cache, which may take nearly all memory. High usage then doesn't prove a
   * shortage.
   */
  readonly isUpperBound: boolean;
  /** The part of the ZFS cache above its minimum size. `usedBytes` omits this part. */
  readonly zfsCacheBytes?: number;
}

/** The memory of each host that answers, by member: from node_exporter, or else from LXD or Incus. */
export const hostMemories = oncePerView((facts): ReadonlyMap<string, HostMemory> => {
  const memories = new Map<string, HostMemory>();
  for (const { facts: reported, target: member, up } of facts.of(lxdFacts)) {
    if (!up || !reported.host) continue;
    const { memoryTotalBytes: totalBytes, memoryUsedBytes: usedBytes } = reported.host;
    const isUpperBound = usedBytes !== undefined && usesZfs(facts, member);
    memories.set(member, { member, totalBytes, usedBytes, isUpperBound });
  }
  for (const member of nodesByMember(facts).keys()) {
    const { hostMemory } = currentNodeFacts(facts, member);
    if (hostMemory && !isStranger(facts, member)) memories.set(member, withoutZfsCache(facts, member, hostMemory));
  }
  return memories;
});

/** Any ZFS storage pool counts, because a storage pool exists on every member. */
function usesZfs(facts: FactsView, member: string): boolean {
  const { hostFilesystems = [], hostMemory, zpools = [] } = nodesByMember(facts).get(member)?.facts ?? {};
  return (
    knownList(facts, lxdFacts, 'pools')?.some(({ driver }) => driver === 'zfs') ||
    zpools.length > 0 ||
    hostMemory?.zfsCacheBytes !== undefined ||
    hostFilesystems.some(({ fstype }) => fstype === 'zfs')
  );
}

/** The default of `zfs_arc_min` (zfs(4)). */
const DEFAULT_MIN_CACHE_RATIO = 1 / 32;

/** The kernel does not count the ZFS cache as available, although ZFS shrinks it to its minimum on demand. */
function withoutZfsCache(facts: FactsView, member: string, memory: NodeFacts['hostMemory']): HostMemory {
  const {
    totalBytes,
    usedBytes,
    zfsCacheBytes: size,
    zfsMinCacheBytes = DEFAULT_MIN_CACHE_RATIO * totalBytes,
  } = memory;
  if (size === undefined) return { member, totalBytes, usedBytes, isUpperBound: usesZfs(facts, member) };
  const zfsCacheBytes = Math.min(usedBytes, Math.max(0, size - zfsMinCacheBytes));
  return { member, totalBytes, usedBytes: usedBytes - zfsCacheBytes, isUpperBound: false, zfsCacheBytes };
}

export interface MemoryNeed {
  readonly bytes: number;
  /** False for an upper bound. */
  readonly isExact: boolean;
}

/**
 * The memory that each instance needs on a host, if known. A virtual machine needs its limit. A container needs its
 * current usage without caches, up to its limit.
 */
export const memoryNeeds = oncePerView((facts): ReadonlyMap<InstanceFacts, MemoryNeed> => {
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
});

function neededBytesOf({ kind, memoryLimitBytes: limit }: InstanceFacts, used: number | undefined): number | undefined {
  if (kind === 'virtual-machine') return limit ?? used;
  return used === undefined ? limit : Math.min(used, limit ?? used);
}

export const usesMemory = ({ state }: InstanceFacts): boolean => ['running', 'ready', 'frozen'].includes(state);
