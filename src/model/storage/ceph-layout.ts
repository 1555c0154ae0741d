import type { CephFacts, CephOsdFacts, CephPoolFacts } from '../../sources/ceph/facts.ts';

/** Whether Ceph's metrics are current. They are stale without a quorum, for example. */
export const isFresh = ({ staleReasons = [] }: Partial<CephFacts>): boolean => staleReasons.length === 0;

/** Whether the daemon runs. Only Ceph decides that: an OSD also works on a member that misses heartbeats. */
export const isOsdUp = ({ up }: CephOsdFacts): boolean => up === true;

/** Whether Ceph places data on the OSD, so that a copy is missing while it is down. */
export const takesData = (osd: CephOsdFacts): boolean => osd.in !== false;

export const isOsdServing = (osd: CephOsdFacts): boolean => isOsdUp(osd) && takesData(osd);

/** False if the OSD may have data, but its host or its state is not reported. */
export const isOsdKnown = (osd: CephOsdFacts): boolean =>
  !takesData(osd) || (osd.member !== '' && osd.up !== undefined && osd.in !== undefined);

/** Whether the OSD may have data of the pool, as far as its CRUSH rule is known. */
export const mayHoldData = (
  { deviceClass: poolClass, roots }: CephPoolFacts,
  { deviceClass, place }: CephOsdFacts,
): boolean =>
  (poolClass === undefined || deviceClass === '' || deviceClass === poolClass) &&
  (!roots || !place || [...place.values()].some((bucket) => roots.includes(bucket)));

/** Failure domain of an OSD: the OSD itself, its host, or a higher bucket such as a rack. */
export function failureDomainOf(
  { id, member, place }: Pick<CephOsdFacts, 'id' | 'member' | 'place'>,
  domain: string,
): string {
  if (domain === 'osd') return `osd.${id}`;
  return domain === 'host' ? member : (place?.get(domain) ?? member);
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

/** `size` and `min_size`, with Ceph's default for the latter. */
export function rawCopiesOf({ minSize, redundancy, size }: CephPoolFacts) {
  if (!redundancy) return size === undefined || minSize === undefined ? undefined : { size, minSize };
  if (redundancy.kind === 'erasure') {
    const { coding, data } = redundancy;
    return { size: size ?? data + coding, minSize: minSize ?? data + Math.min(1, coding - 1) };
  }
  const copies = size ?? redundancy.size;
  return { size: copies, minSize: minSize ?? copies - Math.floor(copies / 2) };
}
