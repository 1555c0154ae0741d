import { SourceError } from '../../../engine/errors.ts';
import type { Metric } from '../../../engine/metric.ts';
import type { Collector } from '../../../engine/source.ts';
import { type OpenFamily, renderSeries, renderValue } from '../../../engine/text/family-text.ts';
import type { SumAndCount } from '../../../protocols/ceph/manager/lookup.ts';
import type { CephClient, Reading } from '../client.ts';
import type { CephSettings } from '../config.ts';
import { staleReasonTexts } from '../evaluate.ts';
import type { CephFacts } from '../facts.ts';
import type { ClusterMetrics } from '../monitor-data/combine.ts';

export type CephCollector = Collector<CephClient, CephFacts, CephSettings>;

/** @throws SourceError `unavailable` if there are no metrics, or if they are too old */
export function requireMetrics({ freshness, managers, metrics }: Reading): ClusterMetrics {
  if (metrics) return metrics;
  const reasons = [...freshness.reasons].map((reason) => staleReasonTexts[reason]);
  const causes = managers.map(
    (answer) => `${answer.manager}: ${answer.state === 'unavailable' ? answer.cause : answer.state}`,
  );
  throw new SourceError('unavailable', [...reasons, ...(freshness.reasons.has('no_manager') ? causes : [])].join('; '));
}

/**
 * Whether a monitor or a manager with current data reports the health. A manager keeps reporting HEALTH_OK after the
 * quorum is lost or after it stops collecting. While no manager answers, the last result is used until it is too old.
 */
export const isHealthKnown = ({ monitorData, freshness: { reasons } }: Reading): boolean =>
  monitorData !== undefined || [...reasons].every((reason) => reason === 'no_manager');

/** A summary without quantiles: `rate(…_sum) / rate(…_count)` is the mean over a time range. */
export const summary = <const L extends string>(
  name: string,
  spec: { readonly help: string; readonly labels: readonly L[] },
): Metric<L> => ({ name, type: 'summary', ...spec });

export function emitSummary<L extends string>(
  family: OpenFamily,
  metric: Metric<L>,
  labels: Readonly<Record<L, string>>,
  value: SumAndCount | undefined,
): void {
  if (!value) return;
  const text = family(metric);
  for (const suffix of ['sum', 'count'] as const)
    text?.add(renderSeries({ ...metric, name: `${metric.name}_${suffix}` }, labels), renderValue(value[suffix]));
}
