import type { FactsView } from '../../engine/insight.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { type LxdFacts, lxdFacts, type StoragePoolFacts } from '../../sources/lxd/facts.ts';
import { knownList } from '../known-list.ts';
import { nodesByMember } from '../members/hosts.ts';

/** The pools of the manager and of the object gateway. */
const isInternal = (name: string): boolean => /^\.|\.rgw\.|^device_health_metrics$/.test(name);

/**
 * The Ceph pool behind a storage pool of the driver `ceph`. If its settings are hidden, that is the only pool of Ceph
 * that can hold images, as in MicroCloud, or else the one with the same name, which is the default.
 */
export function rbdPoolOf(facts: FactsView, { cephPool, name }: Pick<StoragePoolFacts, 'cephPool' | 'name'>): string {
  if (cephPool !== undefined) return cephPool;
  const [only, ...others] = (knownList(facts, cephFacts, 'pools') ?? []).filter(
    (pool) => pool.filesystem === undefined && !isInternal(pool.name),
  );
  const users = knownList(facts, lxdFacts, 'pools')?.filter(({ driver }) => driver === 'ceph');
  return only && others.length === 0 && users?.length === 1 ? only.name : name;
}

/** The Ceph pools behind an LXD storage pool: one pool for RBD, or the data and metadata pools for CephFS. */
export function cephPoolsOf(facts: FactsView, storagePool: StoragePoolFacts): readonly string[] {
  const { driver, filesystem } = storagePool;
  if (driver !== 'cephfs') return driver === 'ceph' ? [rbdPoolOf(facts, storagePool)] : [];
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

/** LXD and Incus report the size of a Ceph pool without regard to its quota. Undefined if the pool has no size. */
export function spaceOfPool(
  facts: FactsView,
  use: PoolUseFacts,
): Record<'usedBytes' | 'sizeBytes', number> | undefined {
  const { sizeBytes, spaceRatio, usedRatio } = use;
  if (!sizeBytes) return undefined;
  const usedBytes = withReserve(facts, use).usedBytes ?? Math.round((spaceRatio ?? usedRatio) * sizeBytes);
  const pool = knownList(facts, lxdFacts, 'pools')?.find(({ name }) => name === use.name);
  const names = pool ? cephPoolsOf(facts, pool) : [];
  const limited = (knownList(facts, cephFacts, 'pools') ?? []).filter(
    ({ name, usedQuota }) => usedQuota !== undefined && names.includes(name),
  );
  const sizes = limited.map(({ availableBytes = sizeBytes }) => usedBytes + availableBytes);
  return { usedBytes, sizeBytes: Math.min(sizeBytes, ...sizes) };
}
