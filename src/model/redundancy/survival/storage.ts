import type { FactsView } from '../../../engine/insight.ts';
import { sum } from '../../../engine/lists.ts';
import { deriveForDomains } from '../failure-domains.ts';
import { type DeviceClass, deviceClasses, type ServingOsd } from './device-classes.ts';
import { type Loss, marginOf } from './loss.ts';

/** For each host, whether each device class can recover without it. */
export const storageLosses = (facts: FactsView, usableRatio: number): readonly Loss[] =>
  deriveForDomains(
    facts,
    (assumedFacts) => deviceClasses(assumedFacts).flatMap((deviceClass) => recoveryLosses(deviceClass, usableRatio)),
    ({ member, name, resource, survives }) => JSON.stringify([member, name, resource, survives]),
  );

/**
 * Whether Ceph could restore all copies on the remaining hosts, each on a different host or rack, without exceeding
 * `usableRatio` on average. Nothing can be restored if fewer hosts than copies remain, as in a cluster with three hosts
 * and three copies. The margin is then negative, and equals the bytes on the lost host.
 */
function recoveryLosses({ name, serving, copyLayouts, used }: DeviceClass, usableRatio: number): Loss[] {
  const usableOf = (osds: readonly ServingOsd[], lostMember?: string) => {
    let bytes = 0;
    for (const { member, size } of osds) if (member !== lostMember) bytes += size * usableRatio;
    return bytes;
  };
  const layouts = copyLayouts.map(({ copies, domainOf }) => {
    const domains = [...Map.groupBy(serving, domainOf)].map(([domain, osds]) => ({
      domain,
      osds,
      usable: usableOf(osds),
    }));
    // Sorted here, so that `storableBytes` has little to do for each member.
    return { copies, domainOf, domains: domains.toSorted((a, b) => b.usable - a.usable) };
  });
  return [...Map.groupBy(serving, ({ member }) => member)].map(([member, lost]) => {
    const lostBytes = lost.reduce((sum, osd) => sum + osd.used, 0);
    const margins = layouts.map(({ copies, domainOf, domains }) => {
      const affected = lost.map(domainOf);
      const capacities: number[] = [];
      for (const { domain, osds, usable } of domains) {
        if (!affected.includes(domain)) capacities.push(usable);
        else if (osds.some((osd) => osd.member !== member)) capacities.push(usableOf(osds, member));
      }
      const hasEnoughDomains = capacities.length >= copies;
      return {
        copies,
        hasEnoughDomains,
        bytes: hasEnoughDomains ? storableBytes(capacities, copies) - used : -lostBytes,
      };
    });
    const bytes = Math.min(...margins.map((margin) => margin.bytes));
    const margin = marginOf(bytes, usableOf(serving, member));
    const survives = bytes >= 0 && margins.every(({ hasEnoughDomains }) => hasEnoughDomains);
    const copiesWithoutPlace = margins.find(({ hasEnoughDomains }) => !hasEnoughDomains)?.copies;
    return { member, resource: 'storage_recovery', name, survives, margin, copiesWithoutPlace };
  });
}

function sumBy(
  osds: readonly ServingOsd[],
  keyOf: (osd: ServingOsd) => string,
  bytesOf: (osd: ServingOsd) => number,
): ReadonlyMap<string, number> {
  const sums = new Map<string, number>();
  for (const osd of osds) {
    const key = keyOf(osd);
    sums.set(key, (sums.get(key) ?? 0) + bytesOf(osd));
  }
  return sums;
}

const freeBytesOf = ({ size, used }: ServingOsd, usableRatio: number): number => Math.max(0, size * usableRatio - used);

/**
 * Returns the maximum raw bytes x that the hosts can store if each copy must be on a different host. Each of the k
 * largest hosts stores at most x / copies. The other hosts store at most their total capacity, restBytes. Therefore
 * x <= restBytes × copies / (copies - k) for every k < copies.
 */
function storableBytes(capacities: readonly number[], copies: number): number {
  const sorted = capacities.toSorted((a, b) => b - a);
  let restBytes = sum(sorted);
  let bound = restBytes;
  for (let k = 1; k < copies; k++) {
    restBytes -= sorted[k - 1] ?? 0;
    bound = Math.min(bound, (restBytes * copies) / (copies - k));
  }
  return bound;
}

export interface OsdLoss {
  readonly osd: string;
  readonly member: string;
  readonly deviceClass: string;
  readonly survives: boolean;
  /** Remaining space; negative for a shortage. */
  readonly marginBytes: number;
}

/**
 * Whether the data of each OSD could be restored after its loss. If there are no more hosts (or racks) than copies,
 * the data must move to OSDs of the same class on the same host. An OSD is omitted if that host has no other OSD of the
 * class, because losing it is equivalent to losing the host, which `storage_recovery` covers.
 */
export const osdLosses = (facts: FactsView, usableRatio: number): readonly OsdLoss[] =>
  deriveForDomains(
    facts,
    (assumedFacts) => computeOsdLosses(assumedFacts, usableRatio),
    ({ osd, survives }) => JSON.stringify([osd, survives]),
  );

const computeOsdLosses = (facts: FactsView, usableRatio: number): OsdLoss[] =>
  deviceClasses(facts).flatMap(({ name, serving, copyLayouts }) => {
    const totalFree = serving.reduce((sum, osd) => sum + freeBytesOf(osd, usableRatio), 0);
    const freeSpaceLookups = copyLayouts.map(({ copies, domainOf }) => {
      const freeByDomain = sumBy(serving, domainOf, (osd) => freeBytesOf(osd, usableRatio));
      return (osd: ServingOsd) => (freeByDomain.size > copies ? totalFree : (freeByDomain.get(domainOf(osd)) ?? 0));
    });
    const isOnlyOsdOfHost = (osd: ServingOsd) =>
      copyLayouts.some(
        ({ copies, osdCounts, domainOf }) => osdCounts.size <= copies && osdCounts.get(domainOf(osd)) === 1,
      );
    return serving
      .filter((osd) => !isOnlyOsdOfHost(osd))
      .map((osd) => {
        const free = Math.min(...freeSpaceLookups.map((freeBytesFor) => freeBytesFor(osd)));
        const marginBytes = free - freeBytesOf(osd, usableRatio) - osd.used;
        return { osd: osd.id, member: osd.member, deviceClass: name, survives: marginBytes >= 0, marginBytes };
      });
  });
