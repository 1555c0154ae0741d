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
  /** Whether the pool still serves IO after the loss of each member. */
  readonly survives: ReadonlyMap<string, boolean>;
  /** Members without which the pool would not work even if all OSDs were running. */
  readonly essentialMembers: ReadonlySet<string>;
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
 * Omits pools that may use an OSD with an unknown host or state, unless that OSD is out (it has no data), or up and in
 * (it only adds redundancy). `tolerances` is empty for pools with an unknown size or failure domain.
 */
function poolsOf(ceph: Partial<CephFacts>): PoolRedundancy[] {
  const { osds = [], pools = [] } = ceph;
  const knownOsds = osds.filter(hasKnownHostAndState);
  if (!isFresh(ceph) || knownOsds.length === 0) return [];
  const unknownOsds = osds.filter((osd) => osd.in !== false && !hasKnownHostAndState(osd) && !isServing(osd));
  return pools
    .filter((pool) => !unknownOsds.some((osd) => mayHoldData(pool, osd)))
    .map((pool) => {
      const { failureDomain: domain, name } = pool;
      if (domain === undefined) return { name, tolerances: [] };
      return { name, tolerances: osdsFor(pool, domain, knownOsds).flatMap((osds) => tolerancesOf(pool, domain, osds)) };
    });
}

const domainsOf = (osds: readonly CephOsdFacts[], domain: string): ReadonlySet<string> =>
  new Set(osds.map((osd) => failureDomainOf(osd, domain)));

/** Whether the OSD may have data of the pool, as far as its CRUSH rule is known. */
export const mayHoldData = (
  { deviceClass: poolClass, roots }: CephPoolFacts,
  { deviceClass, place }: CephOsdFacts,
): boolean =>
  (poolClass === undefined || deviceClass === '' || deviceClass === poolClass) &&
  (!roots || !place || [...place.values()].some((bucket) => roots.includes(bucket)));

/**
 * The OSDs that the pool may use. If its device class is unknown, returns one list for each class with enough failure
 * domains for all copies, or one list of all OSDs if no class has enough.
 */
function osdsFor(pool: CephPoolFacts, domain: string, allOsds: readonly CephOsdFacts[]): (readonly CephOsdFacts[])[] {
  const usable = allOsds.filter((osd) => mayHoldData(pool, osd));
  const copies = copiesOf(pool)?.size ?? 0;
  const isClassUnknown = pool.deviceClass === undefined && pool.rule === undefined;
  const classes = isClassUnknown ? [...groupBy(usable, ({ deviceClass }) => deviceClass).values()] : [];
  const sufficient = classes.filter((osds) => domainsOf(osds, domain).size >= copies);
  return sufficient.length > 0 || usable.length === 0 ? sufficient : [usable];
}

/** Failure domain of an OSD: the OSD itself, its host, or a higher bucket such as a rack. */
export function failureDomainOf(
  { id, member, place }: Pick<CephOsdFacts, 'id' | 'member' | 'place'>,
  domain: string,
): string {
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
  const domainCounts = { in: domainsOf(inOsds, domain).size, serving: domainsOf(serving, domain).size };
  const spare = spareCopies(pool, copies, domainCounts);
  const failedDomains = domainsOf(
    inOsds.filter((osd) => !osd.up),
    domain,
  );
  /** Whether the member's failure domains include all failed ones, and the pool tolerates losing them completely. */
  const losesNoMoreCopies = (memberOsds: readonly CephOsdFacts[]): boolean => {
    const lostDomains = domainsOf(memberOsds, domain);
    const hasAllFailures = failedDomains.size > 0 && [...failedDomains].every((name) => lostDomains.has(name));
    const isLossTolerable = lostDomains.size <= copies.size - copies.minSize;
    return pool.inactivePgs === 0 && hasAllFailures && domainCounts.in >= copies.size && isLossTolerable;
  };
  const usedDomains = Math.min(domainsOf(osds, domain).size, copies.size);
  const members = [...groupBy(osds, ({ member }) => member)].map(([member, memberOsds]) => ({
    member,
    memberOsds,
    servingDomains: domainsOf(memberOsds.filter(isServing), domain).size,
  }));
  const hostDomain = domain === 'osd' ? 'host' : domain;
  const hosts = domainsOf(osds, hostDomain).size;
  const domainsByMember = members.map(({ servingDomains }) => servingDomains);
  const tolerated = domain === 'osd' ? countTolerated(domainsByMember, spare) : spare;
  // If the pool does not serve all data, count at least one host as failed, even if all OSDs are up.
  const servingHosts = Math.min(domainsOf(serving, hostDomain).size, tolerated < 0 ? hosts - 1 : hosts);
  return [
    {
      hosts,
      serving: servingHosts,
      minimum: servingHosts - tolerated,
      survives: new Map(
        members.map(({ member, memberOsds, servingDomains }) => [
          member,
          servingDomains <= spare || losesNoMoreCopies(memberOsds),
        ]),
      ),
      essentialMembers: new Set(
        members
          .filter(({ memberOsds }) => usedDomains - domainsOf(memberOsds, domain).size < copies.minSize)
          .map(({ member }) => member),
      ),
    },
  ];
}

/** Number of further copies that every object can lose; negative if some data is unavailable. */
function spareCopies(
  { inactivePgs, undersizedPgs }: CephPoolFacts,
  { minSize, size }: { readonly size: number; readonly minSize: number },
  domainCounts: { readonly in: number; readonly serving: number },
): number {
  if (inactivePgs) return -1;
  const spare = Math.min(domainCounts.serving - minSize, size - minSize - (domainCounts.in - domainCounts.serving));
  const remaining = undersizedPgs ? Math.min(spare, size - minSize - 1) : spare;
  return inactivePgs === 0 || undersizedPgs ? Math.max(0, remaining) : remaining;
}

/** Number of hosts that can fail without losing more than `spare` OSDs. Those with the most OSDs fail first. */
function countTolerated(osdsPerHost: readonly number[], spare: number): number {
  if (spare < 0) return -1;
  let remaining = spare;
  return osdsPerHost
    .filter((osdCount) => osdCount > 0)
    .toSorted((a, b) => b - a)
    .filter((osdCount) => {
      remaining -= osdCount;
      return remaining >= 0;
    }).length;
}

/**
 * `size` and `min_size` of the pool. If each host stores several copies or chunks, both are converted to numbers of
 * hosts, because the loss of a host affects all of them.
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
