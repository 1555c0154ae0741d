import { SourceError } from './errors.ts';

/*
 * Limits on bytes are not enough, because a few bytes of a response can become a large object in memory.
 * docs/reference/limits.md lists all limits.
 */

/** The default of `max_series`. A Ceph cluster of 1,000 OSDs has about 120,000 series, and 5,000 instances have 65,000. */
export const DEFAULT_MAX_SERIES = 400_000;

/** For lists and tables of monitored systems. The longest real ones have a row for each snapshot or port. */
export const MAX_LIST_ITEMS = 100_000;

/** For texts of which each line becomes an object. */
export const MAX_LINES = 500_000;

/** @throws SourceError `too_large` if `count` exceeds `limit` */
export function requireAtMost(count: number, limit: number, things: string): void {
  if (count > limit) throw new SourceError('too_large', `the response has more than ${limit} ${things}`);
}

/** @throws SourceError `too_large` if the text has more than `MAX_LINES` */
export function requireFewLines(text: Buffer | string): void {
  if (text.length <= MAX_LINES) return;
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0 && count <= MAX_LINES; at = text.indexOf('\n', at + 1)) count++;
  requireAtMost(count, MAX_LINES, 'lines');
}
