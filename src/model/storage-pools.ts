import type { FactsView } from '../engine/insight.ts';
import { cephFacts } from '../sources/ceph/facts.ts';
import type { StoragePoolFacts } from '../sources/lxd/facts.ts';
import { knownList } from './known-list.ts';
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
