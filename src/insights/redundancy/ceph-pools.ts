import { groupBy } from '../../engine/list-at.ts';
import { type CephFacts, type CephOsdFacts, type CephPoolFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { oncePerView } from '../once-per-view.ts';

/** Failures that a pool tolerates without interrupting IO. */
interface PoolTolerance {
  /** Number of hosts with OSDs for the pool, or of racks if the CRUSH rule uses racks. */
  readonly hosts: number;
  /** Number of these hosts with an OSD that is up and in. */
  readonly serving: number;
  /** With fewer working hosts, a placement group could have fewer than `min_size` copies. */
  readonly minimum: number;
  /** By member: whether the pool serves IO without it. */
  readonly survives: ReadonlyMap<string, boolean>;
  /** Members without which the pool would not work even if all OSDs were running. */
  readonly essential: ReadonlySet<string>;
}

export interface PoolRedundancy {
  readonly name: string;
  /** One element, or one for each device class that the pool may use. */
  readonly tolerances: readonly PoolTolerance[];
}

export const poolRedundancies = oncePerView((facts): readonly PoolRedundancy[] =>
  facts.of(cephFacts).flatMap((target) => poolsOf(target.facts)),
);

/** Whether Ceph's metrics are current. They are stale without a quorum, for example. */
export const isFresh = ({ staleReasons = [] }: Partial<CephFacts>): boolean => staleReasons.length === 0;

const isServing = (osd: CephOsdFacts): boolean => osd.up === true && osd.in === true;

const hasKnownHostAndState = (osd: CephOsdFacts): boolean =>
  osd.member !== '' && osd.up !== undefined && osd.in !== undefined;

/**
 * Omits pools that may use an OSD whose host or state is unknown. Such an OSD is ignored if it is out (it has no data),
 * or up and in (it only adds redundancy). Pools with an unknown size or failure domain have no tolerances.
 */
function poolsOf(ceph: Partial<CephFacts>): PoolRedundancy[] {
  const { osds = [], pools = [] } = ceph;
  const known = osds.filter(hasKnownHostAndState);
  if (!isFresh(ceph) || known.length === 0) return [];
  const unknown = osds.filter((osd) => osd.in !== false && !hasKnownHostAndState(osd) && !isServing(osd));
  return pools
    .filter((pool) => !unknown.some((osd) => mayHold(pool, osd)))
    .map((pool) => {
      const { failureDomain: domain, name } = pool;
      if (domain === undefined) return { name, tolerances: [] };
      return { name, tolerances: osdsFor(pool, domain, known).flatMap((osds) => tolerancesOf(pool, domain, osds)) };
    });
}

const unitsOf = (osds: readonly CephOsdFacts[], domain: string): ReadonlySet<string> =>
  new Set(osds.map((osd) => unitOf(osd, domain)));

/** Whether the OSD may have data of the pool, as far as its CRUSH rule is known. */
export const mayHold = (
  { deviceClass: poolClass, roots }: CephPoolFacts,
  { deviceClass, place }: CephOsdFacts,
): boolean =>
  (poolClass === undefined || deviceClass === '' || deviceClass === poolClass) &&
  (!roots || !place || [...place.values()].some((bucket) => roots.includes(bucket)));

/**
 * The OSDs that the pool may use. If its device class is unknown, returns one list for each class with enough failure
 * domains for all copies, or one list of all OSDs if no class has enough.
 */
function osdsFor(pool: CephPoolFacts, domain: string, known: readonly CephOsdFacts[]): (readonly CephOsdFacts[])[] {
  const usable = known.filter((osd) => mayHold(pool, osd));
  const copies = copiesOf(pool)?.size ?? 0;
  const isClassUnknown = pool.deviceClass === undefined && pool.rule === undefined;
  const classes = isClassUnknown ? [...groupBy(usable, ({ deviceClass }) => deviceClass).values()] : [];
  const sufficient = classes.filter((osds) => unitsOf(osds, domain).size >= copies);
  return sufficient.length > 0 || usable.length === 0 ? sufficient : [usable];
}

/** Failure domain of an OSD: the OSD itself, its host, or a higher bucket such as a rack. */
export function unitOf({ id, member, place }: Pick<CephOsdFacts, 'id' | 'member' | 'place'>, domain: string): string {
  if (domain === 'osd') return `osd.${id}`;
  return domain === 'host' ? member : (place?.get(domain) ?? member);
}

/**
 * A pool tolerates `size - min_size` lost copies, including those already missing. Losing a member affects one copy, or
 * one per OSD if OSDs are the failure domain. The states of the placement groups show whether the pool currently works.
 */
function tolerancesOf(pool: CephPoolFacts, domain: string, osds: readonly CephOsdFacts[]): PoolTolerance[] {
  const copies = copiesOf(pool);
  if (!copies) return [];
  const inOsds = osds.filter((osd) => osd.in);
  const serving = osds.filter(isServing);
  const units = { in: unitsOf(inOsds, domain).size, serving: unitsOf(serving, domain).size };
  const spare = spareCopies(pool, copies, units);
  const failed = unitsOf(
    inOsds.filter((osd) => !osd.up),
    domain,
  );
  /** If all missing copies were on the member itself, its loss affects no further ones. */
  const losesNoMoreCopies = (memberOsds: readonly CephOsdFacts[]): boolean => {
    const lost = unitsOf(memberOsds, domain);
    const areAllFailedLost = failed.size > 0 && [...failed].every((unit) => lost.has(unit));
    return (
      pool.inactivePgs === 0 && areAllFailedLost && units.in >= copies.size && lost.size <= copies.size - copies.minSize
    );
  };
  const usedUnits = Math.min(unitsOf(osds, domain).size, copies.size);
  const members = [...groupBy(osds, ({ member }) => member)].map(([member, memberOsds]) => ({
    member,
    memberOsds,
    servingUnits: unitsOf(memberOsds.filter(isServing), domain).size,
  }));
  const hostDomain = domain === 'osd' ? 'host' : domain;
  const hosts = unitsOf(osds, hostDomain).size;
  const unitsByMember = members.map(({ servingUnits }) => servingUnits);
  const tolerated = domain === 'osd' ? countTolerated(unitsByMember, spare) : spare;
  // If the pool does not serve all data, at least one host does not work, whatever its OSDs report.
  const current = Math.min(unitsOf(serving, hostDomain).size, tolerated < 0 ? hosts - 1 : hosts);
  return [
    {
      hosts,
      serving: current,
      minimum: current - tolerated,
      survives: new Map(
        members.map(({ member, memberOsds, servingUnits }) => [
          member,
          servingUnits <= spare || losesNoMoreCopies(memberOsds),
        ]),
      ),
      essential: new Set(
        members
          .filter(({ memberOsds }) => usedUnits - unitsOf(memberOsds, domain).size < copies.minSize)
          .map(({ member }) => member),
      ),
    },
  ];
}

/** Number of further copies that every object can lose; -1 if some data are unavailable. */
function spareCopies(
  { inactivePgs, undersizedPgs }: CephPoolFacts,
  { minSize, size }: { readonly size: number; readonly minSize: number },
  units: { readonly in: number; readonly serving: number },
): number {
  if (inactivePgs) return -1;
  const spare = Math.min(units.serving - minSize, size - minSize - (units.in - units.serving));
  const remaining = undersizedPgs ? Math.min(spare, size - minSize - 1) : spare;
  return inactivePgs === 0 || undersizedPgs ? Math.max(0, remaining) : remaining;
}

/** Number of host failures that `spare` copies tolerate if the hosts with the most OSDs fail first. */
function countTolerated(osdsPerHost: readonly number[], spare: number): number {
  if (spare < 0) return -1;
  let remaining = spare;
  return osdsPerHost
    .filter((loss) => loss > 0)
    .toSorted((a, b) => b - a)
    .filter((loss) => {
      remaining -= loss;
      return remaining >= 0;
    }).length;
}

/**
 * `size` and `min_size` of the pool. If each host has several chunks, both are converted to numbers of hosts, because
 * the loss of a host affects all its chunks.
 */
export function copiesOf(pool: CephPoolFacts) {
  const { copiesPerDomain = 1 } = pool;
  const copies = rawCopiesOf(pool);
  if (!copies || copiesPerDomain === 1) return copies;
  const size = Math.ceil(copies.size / copiesPerDomain);
  return { size, minSize: size - Math.floor((copies.size - copies.minSize) / copiesPerDomain) };
}

function rawCopiesOf({ minSize, redundancy, size }: CephPoolFacts) {
  if (!redundancy) return size === undefined || minSize === undefined ? undefined : { size, minSize };
  if (redundancy.kind === 'erasure') {
    const { coding, data } = redundancy;
    return { size: size ?? data + coding, minSize: minSize ?? data + Math.min(1, coding - 1) };
  }
  const copies = size ?? redundancy.size;
  return { size: copies, minSize: minSize ?? copies - Math.floor(copies / 2) };
}
