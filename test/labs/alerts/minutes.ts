import type { Series } from '../../alerts/replay/series.ts';
import type { LabelSet } from '../../alerts/shipped.ts';

/** One character per minute: a digit, or `_` without a sample. */
export const seriesOf = (name: string, labels: LabelSet, minutes: string): Series => ({
  name,
  labels: { job: 'rackwatch', ...labels },
  values: [...minutes].flatMap((digit) => Array(4).fill(digit === '_' ? undefined : Number(digit))),
});

/** @param ranks `_` while its scrapes fail, and `o` for an old release */
export const replica = (instance: string, ranks: string, sources = 'lxd') => [
  seriesOf('up', { instance }, ranks.replaceAll(/[^_]/g, '1').replaceAll('_', '0')),
  seriesOf('rackwatch_build_info', { instance }, ranks.replaceAll(/[^_]/g, '1')),
  seriesOf('rackwatch_replica_rank', { instance, sources }, ranks.replaceAll('o', '_')),
];
