import type { FactsView } from '../../engine/insight.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { deriveForDomains } from '../failure-domains.ts';
import { knownList } from '../known-list.ts';
import { type PoolRedundancy, poolRedundancies } from '../redundancy/ceph-pools.ts';
import { type DeviceClass, deviceClasses, type ServingOsd } from './device-classes.ts';
import { type Loss, marginOf } from './loss.ts';

/** Whether each pool works, and each device class can restore its copies, after the loss of a host. */
export const storageLosses = (facts: FactsView, usableRatio: number): readonly Loss[] =>
  deriveForDomains(
    facts,
    (possible) => [
      ...poolRedundancies(possible).flatMap(availabilityLosses),
      ...deviceClasses(possible).flatMap((deviceClass) => recoveryLosses(deviceClass, usableRatio)),
    ],
    ({ member, name, resource, survives }) => JSON.stringify([member, name, resource, survives]),
  );

/** See `poolRedundancies`. If a pool may use one of several device classes, it must survive on each. */
const availabilityLosses = ({ name, tolerances }: PoolRedundancy): Loss[] =>
  [...new Set(tolerances.flatMap(({ survives }) => [...survives.keys()]))].map((member) => ({
    member,
    resource: 'storage_availability',
    name,
    survives: survivesWithout(member, tolerances),
    failsByDesign: tolerances.some(({ essential }) => essential.has(member)),
  }));

const survivesWithout = (member: string, tolerances: PoolRedundancy['tolerances']): boolean =>
  tolerances.every(({ survives }) => survives.get(member) ?? true);

/** Pools for which it is unknown whether they keep working without the member. */
export function poolsWithUnknownAvailability(facts: FactsView, member: string): readonly string[] {
  if (!knownList(facts, cephFacts, 'osds')?.some((osd) => osd.member === member)) return [];
  const knownPools = deriveForDomains(
    facts,
    (possible) =>
      poolRedundancies(possible).flatMap(({ name, tolerances }) =>
        tolerances.length === 0 ? [] : [{ name, survives: survivesWithout(member, tolerances) }],
      ),
    ({ name, survives }) => JSON.stringify([name, survives]),
  );
  return poolRedundancies(facts).flatMap(({ name }) => (knownPools.some((pool) => pool.name === name) ? [] : [name]));
}

/**
 * Whether all copies could be restored on the remaining hosts, each on a different host or rack, with an average usage
 * below the limit. If fewer hosts than copies remain, nothing can be restored, and the margin is minus the bytes on the
 * lost host: three hosts with three copies can never restore the third copy.
 */
function recoveryLosses({ name, serving, spreads, used }: DeviceClass, usableRatio: number): Loss[] {
  return [...new Set(serving.map(({ member }) => member))].map((member) => {
    const remaining = serving.filter((osd) => osd.member !== member);
    const lostBytes = serving.reduce((sum, osd) => sum + (osd.member === member ? osd.used : 0), 0);
    const margins = spreads.map(({ copies, unitOf }) => {
      const usable = sumBy(remaining, unitOf, ({ size }) => size * usableRatio);
      const hasEnoughDomains = usable.size >= copies;
      const bytes = hasEnoughDomains ? storableBytes([...usable.values()], copies) - used : -lostBytes;
      return { hasEnoughDomains, bytes };
    });
    const bytes = Math.min(...margins.map((margin) => margin.bytes));
    const margin = marginOf(
      bytes,
      remaining.reduce((sum, { size }) => sum + size * usableRatio, 0),
    );
    const survives = bytes >= 0 && margins.every(({ hasEnoughDomains }) => hasEnoughDomains);
    return { member, resource: 'storage_recovery', name, survives, margin };
  });
}

function sumBy(
  osds: readonly ServingOsd[],
  unitOf: (osd: ServingOsd) => string,
  read: (osd: ServingOsd) => number,
): ReadonlyMap<string, number> {
  const sums = new Map<string, number>();
  for (const osd of osds) sums.set(unitOf(osd), (sums.get(unitOf(osd)) ?? 0) + read(osd));
  return sums;
}

const freeOf = ({ size, used }: ServingOsd, usableRatio: number): number => Math.max(0, size * usableRatio - used);

/**
 * Maximum raw bytes x that hosts can store with `copies` copies on different hosts. A host has at most one copy of each
 * object, so each of the k largest hosts stores at most x/copies, and the others at most their capacity, restBytes. So
 * x is at most restBytes × copies / (copies - k) for each k below `copies`.
 */
function storableBytes(capacities: readonly number[], copies: number): number {
  const sorted = capacities.toSorted((a, b) => b - a);
  let restBytes = sorted.reduce((sum, bytes) => sum + bytes, 0);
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
 * only the other OSDs of its class on the same host can store them; otherwise any host can. There is no result for an
 * OSD that was always the only one of its class on a host: its loss is that of the host, see `storage_recovery`.
 */
export const osdLosses = (facts: FactsView, usableRatio: number): readonly OsdLoss[] =>
  deriveForDomains(
    facts,
    (possible) => lossesOf(possible, usableRatio),
    ({ osd, survives }) => JSON.stringify([osd, survives]),
  );

const lossesOf = (facts: FactsView, usableRatio: number): OsdLoss[] =>
  deviceClasses(facts).flatMap(({ name, serving, spreads }) => {
    const totalFree = serving.reduce((sum, osd) => sum + freeOf(osd, usableRatio), 0);
    const freeFunctions = spreads.map(({ copies, unitOf }) => {
      const freeByUnit = sumBy(serving, unitOf, (osd) => freeOf(osd, usableRatio));
      return (osd: ServingOsd) => (freeByUnit.size > copies ? totalFree : (freeByUnit.get(unitOf(osd)) ?? 0));
    });
    const isOnlyOsdOfHost = (osd: ServingOsd) =>
      spreads.some(({ copies, osdCounts, unitOf }) => osdCounts.size <= copies && osdCounts.get(unitOf(osd)) === 1);
    return serving
      .filter((osd) => !isOnlyOsdOfHost(osd))
      .map((osd) => {
        const free = Math.min(...freeFunctions.map((freeFor) => freeFor(osd)));
        const marginBytes = free - freeOf(osd, usableRatio) - osd.used;
        return { osd: osd.id, member: osd.member, deviceClass: name, survives: marginBytes >= 0, marginBytes };
      });
  });
