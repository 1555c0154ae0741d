import type { FactsView } from '../../engine/insight.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import type { LxdFacts, StoragePoolFacts } from '../../sources/lxd/facts.ts';
import { knownList } from '../known-list.ts';
import { nodesByMember } from '../members/hosts.ts';

/** The Ceph pools behind an LXD storage pool: one pool for RBD, or the data and metadata pools for CephFS. */
export function cephPoolsOf(
  facts: FactsView,
  { cephPool, driver, filesystem, name }: StoragePoolFacts,
): readonly string[] {
  if (driver !== 'cephfs') return driver === 'ceph' ? [cephPool ?? name] : [];
  const pools = (knownList(facts, cephFacts, 'pools') ?? []).filter(
    (pool) => pool.filesystem !== undefined && pool.filesystem === (filesystem ?? pool.filesystem),
  );
  // If the identity may not read the configuration, only a single file system can be matched.
  return new Set(pools.map((pool) => pool.filesystem)).size === 1 ? pools.map((pool) => pool.name) : [];
}

type PoolUseFacts = LxdFacts['poolUse'][number];

export interface PoolUse extends PoolUseFacts {
  /**
   * Only set if node_exporter reports the reserved space of the pool's file system. This value and the ratios then
   * include that space.
   */
  readonly usedBytes?: number;
}

/**
 * Counts the space that is reserved for root as used, because containers cannot use it. The server reports it as free.
 * The pool's file system can only be matched by size, and the match may be wrong, so only its reserved space is used,
 * not its usage.
 */
export function withReserve(facts: FactsView, pool: PoolUseFacts): PoolUse {
  const { driver, member = '', sizeBytes } = pool;
  const disks = nodesByMember(facts).get(member)?.facts.hostFilesystems ?? [];
  const reserves = disks
    .filter((disk) => disk.sizeBytes === sizeBytes && (driver === 'dir' || driver === disk.fstype))
    .flatMap(({ reservedBytes }) => reservedBytes ?? []);
  if (!sizeBytes || reserves.length === 0) return pool;
  const { spaceRatio: reported = pool.usedRatio, ...rest } = pool;
  const spaceRatio = Math.min(1, reported + Math.max(...reserves) / sizeBytes);
  const use = { ...rest, usedBytes: Math.round(spaceRatio * sizeBytes) };
  return pool.usedRatio > spaceRatio ? { ...use, spaceRatio } : { ...use, usedRatio: spaceRatio };
}
