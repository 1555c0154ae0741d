import { groupBy } from '../../engine/list-at.ts';
import { failureDomainOf } from '../../model/redundancy/ceph-pools.ts';
import type { CephPoolFacts } from '../../sources/ceph/facts.ts';
import type { OsdUnit } from './ceph.ts';

/** A pool with the OSDs that may hold its data. */
export interface PoolWithOsds extends CephPoolFacts {
  /** The OSDs that are in, but do not work. */
  readonly stopped: readonly OsdUnit[];
  /** Number of copies for which CRUSH has a place, regardless of `size`. */
  countPlaces(domain: string): number;
}

export interface PlacedPool extends PoolWithOsds {
  readonly size: number;
}

export const hasSize = (pool: PoolWithOsds): pool is PlacedPool => pool.size !== undefined;

export function withOsds(pool: CephPoolFacts, osds: readonly OsdUnit[]): PoolWithOsds {
  const places = new Map<string, number>();
  return {
    ...pool,
    stopped: osds.filter(({ osd, works }) => osd.in !== false && !works),
    countPlaces(domain) {
      const count = places.get(domain) ?? countPlaces(pool, osds, domain);
      places.set(domain, count);
      return count;
    },
  };
}

/** Number of placement groups in the most frequent of these states. */
export const countPgs = ({ pgStates }: CephPoolFacts, ...states: readonly string[]): number =>
  Math.max(0, ...states.map((state) => pgStates?.get(state) ?? 0));

const recoveryStates = [
  ...['recovering', 'recovery_wait', 'recovery_toofull', 'recovery_unfound', 'forced_recovery'],
  ...['backfilling', 'backfill_wait', 'backfill_toofull', 'backfill_unfound', 'forced_backfill', 'remapped'],
];

export const countDegraded = (pool: CephPoolFacts): number =>
  Math.max(countPgs(pool, 'degraded'), pool.undersizedPgs ?? 0);

/**
 * Whether copies are missing on OSDs that are up. Ceph only reports the number of such placement groups, so any of them
 * may have its only complete copy on the member. Without recovery, exactly the copies on stopped OSDs are missing.
 */
export function isRecovering(pool: PlacedPool, domain: string): boolean {
  if (countDegraded(pool) === 0) return false;
  return (
    countPgs(pool, ...recoveryStates) > 0 ||
    countPgs(pool, 'degraded') > (pool.undersizedPgs ?? 0) ||
    !(pool.stopped.length > 0 || placedCopies(pool, domain) < pool.size)
  );
}

/** The lowest number of copies or chunks that a placement group can have after the `lost` OSDs have stopped. */
export function remainingCopies(pool: PlacedPool, domain: string, lost: readonly OsdUnit[]): number {
  const { stopped } = pool;
  const copiesOn = (osds: readonly OsdUnit[]) => countDomains(osds, domain) * (pool.copiesPerDomain ?? 1);
  // A remapped placement group need not follow its rule, and can have a copy on each OSD of a host.
  const missing =
    countPgs(pool, 'remapped') > 0
      ? Math.max(lost.length + copiesOn(stopped), copiesOn([...stopped, ...lost]))
      : copiesOn([...stopped, ...lost]);
  return Math.max(0, placedCopies(pool, domain) - missing);
}

/** One machine can have several CRUSH buckets of the type `host`. */
const countDomains = (osds: readonly OsdUnit[], domain: string): number =>
  new Set(osds.map(({ osd }) => osd.place?.get(domain) ?? failureDomainOf(osd, domain))).size;

/** Fewer than `size` if too few failure domains are in. */
const placedCopies = (pool: PlacedPool, domain: string): number => Math.min(pool.size, pool.countPlaces(domain));

/** If the rule of an undersized pool is unknown, it may be limited to the smallest device class. */
function countPlaces(pool: CephPoolFacts, all: readonly OsdUnit[], domain: string): number {
  const isClassUnknown = pool.deviceClass === undefined && pool.rule === undefined && countDegraded(pool) > 0;
  const classes = isClassUnknown ? [...groupBy(all, ({ osd }) => osd.deviceClass).values()] : [all];
  const domainCounts = classes.map((osds) =>
    countDomains(
      osds.filter(({ osd }) => osd.in !== false),
      domain,
    ),
  );
  return Math.min(...domainCounts) * (pool.copiesPerDomain ?? 1);
}
