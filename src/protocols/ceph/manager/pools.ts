import { groupBy, indexBy } from './lookup.ts';
import { countsDeadOsd } from './osds.ts';
import type { Samples } from './samples.ts';

export type Redundancy =
  | { readonly kind: 'replicated'; readonly size: number }
  | { readonly kind: 'erasure'; readonly data: number; readonly coding: number };

export const POOL_FAMILY_PREFIX = 'ceph_pool_';
export const PG_FAMILY_PREFIX = 'ceph_pg_';

/** Metrics of a pool. A value is undefined if Ceph does not report it. */
export type Pool = ReturnType<typeof decodePools>[number];

export function decodePools(samples: Samples) {
  const isOverstated = countsDeadOsd(samples);
  const poolValues = groupBy(samples, POOL_FAMILY_PREFIX, ({ pool_id: id }) => id);
  const pgCounts = groupBy(samples, PG_FAMILY_PREFIX, ({ pool_id: id }) => id);
  return (samples.get('ceph_pool_metadata') ?? []).flatMap(({ labels }) => {
    const { pool_id: id, name } = labels;
    if (id === undefined || name === undefined) return [];
    const value = (property: string) => poolValues.get(id)?.get(property);
    const pgStates = new Map(pgCounts.get(id));
    const pgs = pgStates.get('total');
    pgStates.delete('total');
    const redundancy = parseRedundancy(labels['description']);
    const [stored, storedRaw] = [value('stored'), value('stored_raw')];
    return {
      id,
      name,
      /** The CephFS that keeps its data or metadata in the pool. */
      filesystem: samples
        .get('ceph_fs_metadata')
        ?.find((fs) => `${fs.labels['data_pools']},${fs.labels['metadata_pool']}`.split(',').includes(id))?.labels[
        'name'
      ],
      /** Copies of each object, or data and coding chunks; undefined if the label `description` is missing. */
      redundancy,
      /** User data, without copies. */
      storedBytes: isOverstated ? (withoutCopies(storedRaw, redundancy) ?? stored) : stored,
      /** Raw usage, with all copies. */
      usedBytes: value('bytes_used'),
      /** User data that can be written before the first OSD of the pool's CRUSH rule is full. */
      availableBytes: value('max_avail'),
      /** From 0 to 1, although Ceph calls it a percentage. */
      usedRatio: value('percent_used'),
      // 0 means no quota.
      quotaBytes: value('quota_bytes') || undefined,
      quotaObjects: value('quota_objects') || undefined,
      objects: value('objects'),
      reads: value('rd'),
      writes: value('wr'),
      readBytes: value('rd_bytes'),
      writtenBytes: value('wr_bytes'),
      recoveringBytesPerSecond: value('recovering_bytes_per_sec'),
      recoveringObjectsPerSecond: value('recovering_objects_per_sec'),
      pgs,
      /** Number of PGs by state. A PG can be in several states. */
      pgStates,
    };
  });
}

/**
 * Ceph computes `stored` by dividing the raw bytes by the number of copies that are left. The raw bytes still include
 * those of a dead OSD, so a pool with two of three copies seems to have grown by half.
 */
function withoutCopies(rawBytes: number | undefined, redundancy: Redundancy | undefined): number | undefined {
  if (rawBytes === undefined || !redundancy) return undefined;
  const factor = redundancy.kind === 'erasure' ? 1 + redundancy.coding / redundancy.data : redundancy.size;
  return Math.round(rawBytes / factor);
}

/** Ids of the pools that have metrics, but no name in `ceph_pool_metadata`. */
export function unnamedPools(samples: Samples): readonly string[] {
  const namedIds = new Set((samples.get('ceph_pool_metadata') ?? []).map(({ labels }) => labels['pool_id']));
  return [...indexBy(samples, 'ceph_pool_stored', 'pool_id').keys()].filter((id) => !namedIds.has(id));
}

function parseRedundancy(description = ''): Redundancy | undefined {
  const [, size] = /^replica:(\d+)$/.exec(description) ?? [];
  if (size !== undefined) return { kind: 'replicated', size: Number(size) };
  const [, data, coding] = /^ec:(\d+)\+(\d+)$/.exec(description) ?? [];
  if (data === undefined || coding === undefined) return undefined;
  return { kind: 'erasure', data: Number(data), coding: Number(coding) };
}
