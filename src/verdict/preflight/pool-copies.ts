import { groupBy } from '../../engine/list-at.ts';
import { failureDomainOf } from '../../model/redundancy/ceph-pools.ts';
import type { CephPoolFacts } from '../../sources/ceph/facts.ts';
import type { OsdUnit } from './ceph.ts';

/** A pool with a known size, and the OSDs that may hold its data. */
export interface PlacedPool extends CephPoolFacts {
  readonly size: number;
  readonly osds: readonly OsdUnit[];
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
  const hasStoppedOsd = pool.osds.some(({ osd, works }) => osd.in !== false && !works);
  return (
    countPgs(pool, ...recoveryStates) > 0 ||
    countPgs(pool, 'degraded') > (pool.undersizedPgs ?? 0) ||
    !(hasStoppedOsd || placedCopies(pool, domain) < pool.size)
  );
}

/** The lowest number of copies or chunks that a placement group can have after the `lost` OSDs have stopped. */
export function remainingCopies(pool: PlacedPool, domain: string, lost: readonly OsdUnit[]): number {
  const stopped = pool.osds.filter(({ osd, works }) => osd.in !== false && !works);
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

/**
 * Number of copies for which CRUSH has a place: fewer than `size` if too few failure domains are in. If the rule of an
 * undersized pool is unknown, it may be limited to the smallest device class.
 */
function placedCopies(pool: PlacedPool, domain: string): number {
  const isClassUnknown = pool.deviceClass === undefined && pool.rule === undefined && countDegraded(pool) > 0;
  const classes = isClassUnknown ? [...groupBy(pool.osds, ({ osd }) => osd.deviceClass).values()] : [pool.osds];
  const domainCounts = classes.map((osds) =>
    countDomains(
      osds.filter(({ osd }) => osd.in !== false),
      domain,
    ),
  );
  return Math.min(pool.size, Math.min(...domainCounts) * (pool.copiesPerDomain ?? 1));
}
