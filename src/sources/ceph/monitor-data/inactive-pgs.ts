import type { MonitorData } from './reader.ts';

/** Inactive placement groups according to the monitors. */
export interface InactivePgs {
  readonly total: number;
  /** By pool, as listed by `ceph health detail`: at most fifty PGs, and only after a minute of inactivity. */
  readonly byPool: ReadonlyMap<string, number>;
}

/** Does not depend on the managers, which can hang in an outage. Returns undefined without data from the monitors. */
export function inactivePgsOf(monitorData: MonitorData | undefined): InactivePgs | undefined {
  const { health, osdMap, status } = monitorData?.answers ?? {};
  if (status?.total === undefined) return undefined;
  const inactiveCount = status.total - (status.byState.get('active') ?? 0);
  // A placement group without any running OSD keeps its last state, such as `active`, and is marked `stale`.
  const total = Math.max(inactiveCount, status.byState.get('stale') ?? 0);
  const poolNames = new Map(osdMap?.pools.map(({ id, name }) => [String(id), name]));
  const { details = [] } = health?.checks.find(({ name }) => name === 'PG_AVAILABILITY') ?? {};
  const listedPgs = new Set(details.flatMap((detail) => /^pg (\d+\.[0-9a-f]+) /.exec(detail)?.[1] ?? []));
  const byPool = new Map<string, number>();
  for (const pg of total > 0 ? listedPgs : []) {
    const pool = poolNames.get(pg.split('.')[0] ?? '');
    if (pool !== undefined) byPool.set(pool, (byPool.get(pool) ?? 0) + 1);
  }
  return { total, byPool };
}
