import { type CephFacts, type CephOsdFacts, type CephPoolFacts, cephFacts } from '../../../sources/ceph/facts.ts';
import { oncePerView } from '../../once-per-view.ts';
import { copiesOf, failureDomainOf, isFresh, isOsdKnown, isOsdServing, takesData } from '../../storage/ceph-layout.ts';

/** An OSD that is up and in. */
export interface ServingOsd {
  readonly id: string;
  readonly member: string;
  readonly size: number;
  readonly used: number;
  /** CRUSH bucket of each type, such as the OSD's rack. */
  readonly place?: ReadonlyMap<string, string>;
}

/** How the pools of a device class distribute their copies over one type of failure domain, such as hosts. */
interface CopyLayout {
  /** Number of distinct failure domains that each object needs. */
  readonly copies: number;
  /** Returns the failure domain of an OSD, such as the name of its host. */
  domainOf(osd: Pick<ServingOsd, 'id' | 'member' | 'place'>): string;
  /** Number of OSDs in each failure domain, including OSDs that are down. */
  readonly osdCounts: ReadonlyMap<string, number>;
}

export interface DeviceClass {
  readonly name: string;
  readonly serving: readonly ServingOsd[];
  /** Bytes on all OSDs that are in. Includes OSDs that are down, because their data must be recovered as well. */
  readonly used: number;
  /** One entry per type of failure domain. If pools differ, the entry has the highest number of copies. */
  readonly copyLayouts: readonly CopyLayout[];
}

export const deviceClasses = oncePerView((facts): readonly DeviceClass[] =>
  facts.of(cephFacts).flatMap((target) => deviceClassesOf(target.facts)),
);

/**
 * Omits a device class unless the host, state and usage of each "in" OSD are known, as well as the size of at least one
 * pool that may use the class. Returns an empty list while the managers' data is stale.
 */
function deviceClassesOf(ceph: Partial<CephFacts>): DeviceClass[] {
  if (!isFresh(ceph)) return [];
  const byClass = Map.groupBy(ceph.osds ?? [], ({ deviceClass }) => deviceClass);
  const maxHostCount = Math.max(0, ...[...byClass.values()].map(countHosts));
  return [...byClass].flatMap(([name, osds]) => {
    const hostCount = countHosts(osds);
    // A pool with an unknown device class is assumed to use every class that has enough hosts for its copies. If no
    // class has enough, it is assumed to use the classes with the most hosts.
    const usesClass = (pool: CephPoolFacts) =>
      pool.deviceClass === undefined
        ? Math.min(maxHostCount, copiesOf(pool)?.size ?? 0) <= hostCount
        : pool.deviceClass === name;
    const layouts = copyLayoutsOf((ceph.pools ?? []).filter(usesClass), osds);
    const running = osds.filter(isOsdServing);
    const serving = running.flatMap(toServing);
    const isKnown = osds.every(isOsdKnown);
    if (layouts.length === 0 || !isKnown || serving.length < running.length) return [];
    const used = osds.reduce((sum, osd) => sum + (takesData(osd) ? (osd.usedBytes ?? osd.lastUsedBytes ?? 0) : 0), 0);
    return [{ name, serving, used, copyLayouts: layouts }];
  });
}

const toServing = ({ id, member, place, sizeBytes: size, usedBytes: used }: CephOsdFacts): ServingOsd[] =>
  size === undefined || used === undefined ? [] : [{ id, member, size, used, ...(place ? { place } : {}) }];

const countHosts = (osds: readonly CephOsdFacts[]): number => new Set(osds.map(({ member }) => member)).size;

function copyLayoutsOf(pools: readonly CephPoolFacts[], osds: readonly CephOsdFacts[]): readonly CopyLayout[] {
  const copiesByDomainType = new Map<string, number>();
  for (const pool of pools) {
    const copies = copiesOf(pool);
    const { failureDomain } = pool;
    if (!copies || failureDomain === undefined) continue;
    // If OSDs are the failure domain, one host can have all copies.
    const [domain, size] = failureDomain === 'osd' ? ['host', 1] : [failureDomain, copies.size];
    copiesByDomainType.set(domain, Math.max(size, copiesByDomainType.get(domain) ?? 0));
  }
  return [...copiesByDomainType].map(([domain, copies]) => {
    const osdCounts = new Map<string, number>();
    for (const osd of osds)
      osdCounts.set(failureDomainOf(osd, domain), (osdCounts.get(failureDomainOf(osd, domain)) ?? 0) + 1);
    return { copies, domainOf: (osd) => failureDomainOf(osd, domain), osdCounts };
  });
}
