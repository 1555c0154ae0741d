import { SourceError } from '../../../engine/errors.ts';
import { sum } from '../../../engine/lists.ts';
import { counter, type Emit, emitKnown, gauge } from '../../../engine/metric.ts';
import type { Pool } from '../../../protocols/ceph/manager/pools.ts';
import { type InactivePgs, inactivePgsOf } from '../monitor-data/inactive-pgs.ts';
import { knownLayout, reportedLayouts, resolveLayout } from '../pool-layout.ts';
import { type CephCollector, requireMetrics } from './collector.ts';

const labels = ['pool'] as const;

/** The keys are the properties of `Pool` that the gauges expose. */
const gauges = {
  storedBytes: gauge('rackwatch_ceph_pool_stored_bytes', { help: 'User data in a pool, excluding copies.', labels }),
  usedBytes: gauge('rackwatch_ceph_pool_used_bytes', {
    help: 'Raw space used by the pool, including all copies.',
    labels,
  }),
  availableBytes: gauge('rackwatch_ceph_pool_available_bytes', {
    help: 'User data that can still be written to a pool before its quota is reached, or the first of its OSDs is full.',
    labels,
  }),
  usedRatio: gauge('rackwatch_ceph_pool_used_ratio', {
    help: 'Used space of the pool relative to the sum of its used and available space.',
    labels,
  }),
  quotaBytes: gauge('rackwatch_ceph_pool_quota_bytes', { help: 'Quota of a pool for user data.', labels }),
  quotaObjects: gauge('rackwatch_ceph_pool_quota_objects', { help: 'Quota of a pool in objects.', labels }),
  objects: gauge('rackwatch_ceph_pool_objects', { help: 'Objects in a pool.', labels }),
  recoveringBytesPerSecond: gauge('rackwatch_ceph_pool_recovery_bytes_per_second', {
    help: 'Rate at which a pool recovers.',
    labels,
  }),
  recoveringObjectsPerSecond: gauge('rackwatch_ceph_pool_recovery_objects_per_second', {
    help: 'Rate at which objects of a pool recover.',
    labels,
  }),
  pgs: gauge('rackwatch_ceph_pool_pgs', { help: 'Placement groups of a pool.', labels }),
} as const;
const operations = counter('rackwatch_ceph_pool_operations_total', {
  help: 'Client operations on a pool.',
  labels: ['pool', 'operation'],
});
const bytes = counter('rackwatch_ceph_pool_bytes_total', {
  help: 'Bytes transferred by client operations on a pool.',
  labels: ['pool', 'operation'],
});
const pgStates = gauge('rackwatch_ceph_pool_pgs_state', {
  help: 'Placement groups of a pool by state.',
  labels: ['pool', 'state'],
});

/** Exposed even with a count of 0, so that their alerts can resolve. Other states are omitted if their count is 0. */
const alwaysExposedStates = new Set([
  ...['active', 'clean', 'degraded', 'undersized', 'remapped', 'recovering', 'backfilling'],
  ...['peering', 'down', 'incomplete', 'inconsistent', 'stale', 'unknown'],
]);

export const pools: CephCollector = {
  name: 'pools',
  help: 'Capacity, quota, client IO, recovery and placement groups of each pool.',
  metrics: [...Object.values(gauges), operations, bytes, pgStates],
  async collect({ client, config, emit, reportItemError, signal }) {
    const reading = await client.read(signal);
    const { cluster } = requireMetrics(reading);
    for (const id of cluster.unnamedPools)
      reportItemError(`pool ${id}`, new SourceError('not_found', 'no manager reports its name'));
    const layouts = reportedLayouts(reading.monitorData);
    const isFresh = reading.freshness.reasons.size === 0;
    const inactivePgs = inactivePgsOf(reading.monitorData);
    const writes = cluster.pools.flatMap((pool) => pool.writes ?? []);
    return {
      completedWrites: writes.length > 0 ? writes.reduce((sum, count) => sum + count) : undefined,
      pools: cluster.pools.map(withinQuota).map((pool) => {
        emitPool(emit, pool);
        const { name, redundancy, storedBytes, usedBytes, availableBytes, pgs } = pool;
        return {
          name,
          redundancy,
          storedBytes,
          usedBytes,
          availableBytes,
          pgs,
          filesystem: pool.filesystem,
          usedQuota: usedQuotaRatioOf(pool),
          ...resolveLayout(pool, config, layouts.get(name)),
          knownLayout: knownLayout(pool, config, layouts.get(name)),
          ...(isFresh
            ? countFaultyPgs(pool)
            : { inactivePgs: inactivePgs && countInactivePgs(name, inactivePgs), undersizedPgs: undefined }),
        };
      }),
    };
  },
};

/** Ceph's own values only depend on the OSDs. A quota of objects is converted with their mean size. */
function withinQuota(pool: Pool): Pool {
  const { availableBytes, objects, quotaBytes, quotaObjects, storedBytes } = pool;
  if (availableBytes === undefined || storedBytes === undefined) return pool;
  const ofObjects = quotaObjects && objects && storedBytes ? (storedBytes * quotaObjects) / objects : undefined;
  const quota = Math.min(quotaBytes || Number.POSITIVE_INFINITY, ofObjects ?? Number.POSITIVE_INFINITY);
  if (quota >= storedBytes + availableBytes) return pool;
  return {
    ...pool,
    availableBytes: Math.max(0, Math.round(quota - storedBytes)),
    usedRatio: Math.min(1, storedBytes / quota),
  };
}

function emitPool(emit: Emit, pool: Pool): void {
  const { name } = pool;
  for (const property of Object.keys(gauges) as (keyof typeof gauges)[])
    emitKnown(emit, gauges[property], { pool: name }, pool[property]);
  emitKnown(emit, operations, { pool: name, operation: 'read' }, pool.reads);
  emitKnown(emit, operations, { pool: name, operation: 'write' }, pool.writes);
  emitKnown(emit, bytes, { pool: name, operation: 'read' }, pool.readBytes);
  emitKnown(emit, bytes, { pool: name, operation: 'write' }, pool.writtenBytes);
  for (const [state, count] of pool.pgStates) {
    if (count > 0 || alwaysExposedStates.has(state)) emit(pgStates, { pool: name, state }, count);
  }
}

/** Returns undefined if the monitors' list of inactive placement groups is incomplete and has none of this pool. */
function countInactivePgs(pool: string, { byPool, total }: InactivePgs): number | undefined {
  const listedCount = sum(byPool.values());
  return byPool.get(pool) ?? (listedCount < total ? undefined : 0);
}

function countFaultyPgs({ pgs, pgStates: states }: Pool) {
  const active = states.get('active');
  return {
    // A placement group without any running OSD keeps its last state and is also `stale`.
    inactivePgs:
      pgs === undefined || active === undefined ? undefined : Math.max(pgs - active, states.get('stale') ?? 0),
    undersizedPgs: states.get('undersized'),
    inconsistentPgs: states.get('inconsistent'),
    pgStates: states,
  };
}

function usedQuotaRatioOf({ objects, quotaBytes, quotaObjects, storedBytes }: Pool): number | undefined {
  const ratios = [
    ...(storedBytes !== undefined && quotaBytes ? [storedBytes / quotaBytes] : []),
    ...(objects !== undefined && quotaObjects ? [objects / quotaObjects] : []),
  ];
  return ratios.length > 0 ? Math.max(...ratios) : undefined;
}
