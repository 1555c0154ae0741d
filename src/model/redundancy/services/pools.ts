import type { CephPoolFacts } from '../../../sources/ceph/facts.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import {
  failureDomainOf,
  isFresh,
  isOsdKnown,
  isOsdServing,
  mayHoldData,
  rawCopiesOf,
  takesData,
} from '../../storage/ceph-layout.ts';
import { thingOf } from '../../things.ts';
import { serverOf } from '../survival/hosts.ts';
import type { OsdUnit } from './ceph.ts';
import { countLeft } from './remainder.ts';
import type { Service, ServiceKind, Shortfall, Survey } from './service.ts';
export interface PoolService extends Service<OsdUnit> {
  /** The pool with the layout that Ceph reports, without overrides from the configuration. Used to judge reboots. */
  readonly pool: CephPoolFacts;
  /**
   * Whether copies are missing on OSDs that are up. Ceph only reports the number of such placement groups, so any of
   * them may have a complete copy on a member. Without recovery, exactly the copies on stopped OSDs are missing.
   */
  isRecovering(down: readonly OsdUnit[]): boolean;
}

const pools: ServiceKind = { component: 'ceph_osd_host', resource: 'storage_availability', hasOnePerHost: true };

/** Number of placement groups in the most frequent of these states. */
export const countPgs = ({ pgStates }: Pick<CephPoolFacts, 'pgStates'>, ...states: readonly string[]): number =>
  Math.max(0, ...states.map((state) => pgStates?.get(state) ?? 0));

const recoveryStates = [
  ...['recovering', 'recovery_wait', 'recovery_toofull', 'recovery_unfound', 'forced_recovery'],
  ...['backfilling', 'backfill_wait', 'backfill_toofull', 'backfill_unfound', 'forced_backfill', 'remapped'],
];

export const countDegraded = (pool: CephPoolFacts): number =>
  Math.max(countPgs(pool, 'degraded'), pool.undersizedPgs ?? 0);

export const withData = (osds: readonly OsdUnit[]): readonly OsdUnit[] => osds.filter(({ osd }) => takesData(osd));

const isClassUnknown = ({ deviceClass, rule }: CephPoolFacts): boolean =>
  deviceClass === undefined && rule === undefined;

const byClass = (units: readonly OsdUnit[]) => [...Map.groupBy(units, ({ osd }) => osd.deviceClass).values()];

export const listPools = ({ facts }: Survey, osds: readonly OsdUnit[]): readonly PoolService[] =>
  facts
    .of(cephFacts)
    .flatMap(({ facts: ceph }) => (isFresh(ceph) ? (ceph.pools ?? []) : []).map((pool) => withKnownLayout(pool, osds)));

/** The configuration can override the layout that Ceph reports, but reboots are only judged by the reported layout. */
function withKnownLayout(configured: CephPoolFacts, osds: readonly OsdUnit[]): PoolService {
  const assumed = rawCopiesOf(configured);
  const known = toService({ ...configured, ...configured.knownLayout }, osds, assumed);
  return {
    ...toService(configured, osds, assumed),
    pool: known.pool,
    isRecovering: known.isRecovering,
    beforeReboot: () => known,
  };
}

function toService(
  pool: CephPoolFacts,
  siblings: readonly OsdUnit[],
  assumed: ReturnType<typeof rawCopiesOf>,
): PoolService {
  const { failureDomain, inactivePgs, name, rule, undersizedPgs } = pool;
  const size = pool.size ?? assumed?.size ?? 0;
  const units = siblings.filter(({ osd }) => mayHoldData(pool, osd));
  const groups = groupOsds(units, failureDomain);
  const { isRecovering, ...counters } = countCopies(pool, size, units);
  // Nothing is assumed about an unusual rule, nor about a pool with more copies than hosts.
  const isPlaced = failureDomain !== undefined || (rule === undefined && groups.length >= size);
  // An OSD that works only adds redundancy, wherever it is.
  const isKnown = groups.length > 0 && units.every(({ osd }) => isOsdKnown(osd) || isOsdServing(osd));
  return {
    of: pools,
    name,
    pool,
    units,
    minimum: pool.minSize ?? assumed?.minSize ?? 1,
    isServing: inactivePgs === undefined && !undersizedPgs ? undefined : !inactivePgs,
    isUncounted: !(assumed && isPlaced && isKnown),
    needs: inactivePgs ? [thingOf('cephpool', name)] : units.flatMap(({ osd, thing }) => (takesData(osd) ? [] : thing)),
    copies: { ...counters, groups, countedGroups: groupsOfWeakestClass(pool, size, units) ?? groups, siblings },
    isRecovering,
  };
}

/** By server, or by the failure domain if that is larger. */
function groupOsds(units: readonly OsdUnit[], domain = 'host'): readonly (readonly OsdUnit[])[] {
  const keyOf = ({ host, osd }: OsdUnit) =>
    ['osd', 'host'].includes(domain) ? serverOf(host) : failureDomainOf(osd, domain);
  const groups = Map.groupBy(
    units.filter(({ osd }) => osd.member !== ''),
    keyOf,
  );
  return [...groups.values()].map((group) => group.filter(({ osd }) => isOsdServing(osd)));
}

/**
 * For a pool with an unknown device class, returns the groups of the class that has the fewest working hosts. Only
 * considers classes with enough hosts for all copies.
 */
function groupsOfWeakestClass(pool: CephPoolFacts, size: number, units: readonly OsdUnit[]) {
  if (!isClassUnknown(pool)) return undefined;
  const countWorking = (groups: readonly (readonly OsdUnit[])[]) => groups.filter(({ length }) => length > 0).length;
  return byClass(units)
    .map((osds) => groupOsds(osds, pool.failureDomain))
    .filter(({ length }) => length >= size)
    .sort((a, b) => countWorking(a) - countWorking(b))[0];
}

/**
 * An unknown failure domain is assumed to be `host` at best and `osd` at worst. Larger domains can be ignored, because
 * the loss of a server never affects more copies there.
 */
function countCopies(pool: CephPoolFacts, size: number, units: readonly OsdUnit[]) {
  const { copiesPerDomain = 1, failureDomain } = pool;
  const placeIn = (domain: string) => {
    // One machine can have several CRUSH buckets of the type `host`.
    const copiesOn = (osds: readonly OsdUnit[]) =>
      new Set(osds.map(({ osd }) => osd.place?.get(domain) ?? failureDomainOf(osd, domain))).size * copiesPerDomain;
    // `placed` is less than `size` if too few failure domains have OSDs that are marked in.
    return { copiesOn, placed: Math.min(size, ...possibleOsds(pool, units).map((osds) => copiesOn(withData(osds)))) };
  };
  const best = placeIn(failureDomain ?? 'host');
  const worst = failureDomain === undefined ? placeIn('osd') : best;
  const isDegraded = countDegraded(pool) > 0;
  const isCopying = countPgs(pool, ...recoveryStates) > 0 || countPgs(pool, 'degraded') > (pool.undersizedPgs ?? 0);
  const isRecovering = (down: readonly OsdUnit[]) =>
    isDegraded && (isCopying || (withData(down).length === 0 && best.placed === size));
  const remaining = ({ down, how, isWorst, lost, moving }: Shortfall<OsdUnit>): number => {
    const { copiesOn, placed } = isWorst ? worst : best;
    const stopped = withData(down);
    const complete = placed - (isRecovering(down) ? 1 : 0);
    if (how === 'fails') {
      const gone = [...stopped, ...withData(lost)];
      // A CRUSH rule that ignores both hosts and device classes is very unusual. Assuming one would suppress the
      // metrics.
      const sets = failureDomain === undefined && isClassUnknown(pool) ? byClass(gone) : [gone];
      return Math.max(0, complete - Math.max(best.copiesOn(gone), ...sets.map(copiesOn)));
    }
    // An OSD that moves is only away for a moment. That is acceptable while no other copy is missing.
    const away = isDegraded || stopped.length > 0 ? [...new Set([...lost, ...moving])] : lost;
    // A remapped placement group need not follow its rule, and can have a copy on each OSD of a host.
    const ifRemapped = countPgs(pool, 'remapped') > 0 ? away.length + copiesOn(stopped) : 0;
    return Math.max(0, complete - Math.max(ifRemapped, copiesOn([...stopped, ...away])));
  };
  const designed = Math.min(size, best.copiesOn(units));
  return { isRecovering, remaining, remainingByDesign: (lost: readonly OsdUnit[]) => designed - best.copiesOn(lost) };
}

/** If the rule of a degraded pool is unknown, it may be limited to any device class. */
function possibleOsds(pool: CephPoolFacts, units: readonly OsdUnit[]): readonly (readonly OsdUnit[])[] {
  return isClassUnknown(pool) && countDegraded(pool) > 0 ? byClass(units) : [units];
}

/**
 * The number of copies that all data would keep if these OSDs stopped now. Undefined unless all their pools would
 * certainly stay available.
 */
export function copiesWithout(services: readonly PoolService[], osds: readonly string[]): number | undefined {
  const left = services.flatMap((service) => {
    const { pool, units } = service;
    const lost = units.filter(({ osd }) => osds.includes(`osd.${osd.id}`));
    if (lost.length === 0) return [];
    const down = units.filter(({ works }) => !works);
    const copies = countLeft(service.beforeReboot?.('') ?? service, {
      how: 'reboots',
      isWorst: true,
      down,
      lost,
      moving: [],
    });
    const isClean =
      pool.inactivePgs === 0 && pool.pgStates?.has('degraded') && countDegraded(pool) === 0 && !pool.inconsistentPgs;
    return isClean && pool.minSize !== undefined && copies >= pool.minSize ? copies : 0;
  });
  return left.length === 0 || left.includes(0) ? undefined : Math.min(...left);
}
