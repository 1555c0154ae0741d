import { groupBy } from '../../engine/list-at.ts';
import { type CephFacts, type CephOsdFacts, type CephPoolFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { oncePerView } from '../once-per-view.ts';
import { copiesOf, isFresh, unitOf } from '../redundancy/ceph-pools.ts';

/** An OSD that is up and in. */
export interface ServingOsd {
  readonly id: string;
  readonly member: string;
  readonly size: number;
  readonly used: number;
  readonly place?: ReadonlyMap<string, string>;
}

/** Distribution of copies for the pools on a device class. */
interface Spread {
  /** Minimum number of failure domains per object. */
  readonly copies: number;
  /** Failure domain of an OSD. */
  unitOf(osd: Pick<ServingOsd, 'id' | 'member' | 'place'>): string;
  /** Number of OSDs in each failure domain, whether running or not. */
  readonly osdCounts: ReadonlyMap<string, number>;
}

export interface DeviceClass {
  readonly name: string;
  readonly serving: readonly ServingOsd[];
  /** Bytes on all OSDs that are in. Includes OSDs that are down, because their data must be recovered as well. */
  readonly used: number;
  /** One for each type of failure domain, with the maximum number of copies of the pools on the class. */
  readonly spreads: readonly Spread[];
}

export const deviceClasses = oncePerView((facts): readonly DeviceClass[] =>
  facts.of(cephFacts).flatMap((target) => deviceClassesOf(target.facts)),
);

/**
 * Device classes with sufficient data: host, state and usage of each OSD that is in, and the size of a pool that may
 * use it. Empty while the managers' data are outdated.
 */
function deviceClassesOf(ceph: Partial<CephFacts>): DeviceClass[] {
  if (!isFresh(ceph)) return [];
  const byClass = groupBy(ceph.osds ?? [], ({ deviceClass }) => deviceClass);
  const mostHosts = Math.max(0, ...[...byClass.values()].map(countHosts));
  return [...byClass].flatMap(([name, osds]) => {
    const hosts = countHosts(osds);
    // Assumes that a pool of unknown class uses the classes with a host for each copy, or else with the most hosts.
    const usesClass = (pool: CephPoolFacts) =>
      pool.deviceClass === undefined
        ? Math.min(mostHosts, copiesOf(pool)?.size ?? 0) <= hosts
        : pool.deviceClass === name;
    const spreads = spreadsOf((ceph.pools ?? []).filter(usesClass), osds);
    const running = osds.filter((osd) => osd.up && osd.in);
    const serving = running.flatMap(toServing);
    const isKnown = osds.every((osd) => osd.in === false || (osd.in && osd.member !== '' && osd.up !== undefined));
    if (spreads.length === 0 || !isKnown || serving.length < running.length) return [];
    const used = osds.reduce((sum, osd) => sum + (osd.in ? (osd.usedBytes ?? 0) : 0), 0);
    return [{ name, serving, used, spreads }];
  });
}

const toServing = ({ id, member, place, sizeBytes: size, usedBytes: used }: CephOsdFacts): ServingOsd[] =>
  size === undefined || used === undefined ? [] : [{ id, member, size, used, ...(place ? { place } : {}) }];

const countHosts = (osds: readonly CephOsdFacts[]): number => new Set(osds.map(({ member }) => member)).size;

function spreadsOf(pools: readonly CephPoolFacts[], osds: readonly CephOsdFacts[]): readonly Spread[] {
  const byDomain = new Map<string, number>();
  for (const pool of pools) {
    const copies = copiesOf(pool);
    const { failureDomain } = pool;
    if (!copies || failureDomain === undefined) continue;
    // If OSDs are the failure domain, one host can have all copies.
    const [domain, size] = failureDomain === 'osd' ? ['host', 1] : [failureDomain, copies.size];
    byDomain.set(domain, Math.max(size, byDomain.get(domain) ?? 0));
  }
  return [...byDomain].map(([domain, copies]) => {
    const osdCounts = new Map<string, number>();
    for (const osd of osds) osdCounts.set(unitOf(osd, domain), (osdCounts.get(unitOf(osd, domain)) ?? 0) + 1);
    return { copies, unitOf: (osd) => unitOf(osd, domain), osdCounts };
  });
}
