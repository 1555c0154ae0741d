import type { FactsView } from '../../engine/insight.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import type { LxdFacts, StoragePoolFacts } from '../../sources/lxd/facts.ts';
import { knownList } from '../known-list.ts';
import { nodesByMember } from '../members/hosts.ts';

/** The Ceph pools that hold a storage pool of LXD: one for RBD, and those of the data and metadata for CephFS. */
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
  /** Set if node_exporter reports the reserve of its file system. It includes that reserve, and so do the ratios. */
  readonly usedBytes?: number;
}

/**
 * The server counts the reserve of root as free, although containers cannot use it. A file system counts it as used.
 * Only the size identifies the file system of a pool, so this takes its reserve, and never the usage of another disk.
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
