import type { ClusterPart } from '../../engine/cluster-part.ts';
import type { FactsOf } from '../../engine/insight.ts';
import type { Check, CheckContext, LacksInput } from './check.ts';
import { type Count, type Counter, countsOf } from './counts.ts';
import { type Fault, labelSetsOf } from './finding.ts';
import { metricsOf } from './metric-names.ts';
import { hasFailedReads } from './missing-input.ts';
import { hasRate, type Reading, rateOf } from './readings.ts';

/** A current series of a metric. */
export interface Measured<L extends string> {
  /** With the prefix `lxd_` also for Incus. */
  readonly metric: string;
  readonly labels: Readonly<Record<L, string>>;
  readonly value: number;
  readonly readings: readonly Reading[] | undefined;
}

interface Measure<L extends string> extends Pick<Counter, 'readingCount' | 'isStored'> {
  readonly part: ClusterPart;
  readonly source: FactsOf<object>;
  readonly metrics: readonly string[];
  /** The labels that distinguish the series. A label that a metric lacks is empty. */
  readonly labels: readonly L[];
  /** Set if the check needs `readings`. */
  readonly windowMinutes?: number;
  /** Skips the other series, which saves time. @param keys the values of `labels` */
  isNeeded?(keys: readonly string[]): boolean;
  /** A finding has the labels of the series from which it follows, or those that they share. */
  find(series: readonly Measured<L>[], context: CheckContext): readonly Fault[];
}

/** How long a series that has only a value is remembered, to tell a failed read from its end. */
const VALUE_WINDOW_MINUTES = 10;

/** A check on values that a source only has as metrics, or on their rates. */
export function measuredCheck<const L extends string>(measure: Measure<L>): Check {
  const { find, isNeeded, labels: names, metrics, part, source, windowMinutes, ...options } = measure;
  const families = metrics.flatMap((metric) => metricsOf({ metrics: [metric] }).map((family) => ({ family, metric })));
  const counter: Counter = {
    ...options,
    counts: windowMinutes ? 'readings' : 'value',
    windowMinutes: windowMinutes ?? VALUE_WINDOW_MINUTES,
    read({ facts, samples }, visit) {
      // A sample does not name its target, so the last read of any target counts.
      const ages = facts.of(source).map(({ ageSeconds }) => ageSeconds);
      const age = ages.length > 0 ? Math.min(...ages) : 0;
      for (const { family, metric } of families)
        samples(family, names, (keys, value) => isNeeded?.(keys) !== false && visit([...keys, metric], value, age));
    },
  };
  // A count keeps its `keys` from one read to the next.
  const labelsByKeys = new WeakMap<readonly string[], Record<L, string>>();
  const toLabels = (keys: readonly string[]) =>
    Object.fromEntries(names.map((name, index) => [name, keys[index]])) as Record<L, string>;
  const toSeries = ({ keys, readings, value }: Count): Measured<L> => ({
    metric: keys.at(-1) ?? '',
    labels: labelsByKeys.getOrInsertComputed(keys, toLabels),
    value: Number(value),
    readings,
  });
  return {
    part,
    counter,
    restsOn: source,
    lacksInput: untilMeasured(counter, names, source),
    find(context) {
      const series = countsOf(context.counts, counter).filter(isCurrent).map(toSeries);
      return series.length === 0 ? [] : find(series, context);
    },
  };
}

export const isCurrent = ({ unreadSinceMs }: Count): boolean => unreadSinceMs === undefined;

/** Keeps a finding while its series are missing after a failed read, or are too new for a rate. */
export const untilMeasured =
  (counter: Counter, names: readonly string[], source: FactsOf<object>): LacksInput =>
  (previous, context) => {
    const [labels = {}] = labelSetsOf(previous);
    const counts = countsOf(context.counts, counter).filter(({ keys }) =>
      names.every((name, index) => !labels[name] || !keys[index] || labels[name] === keys[index]),
    );
    if (counts.some((count) => isCurrent(count) && count.readings && !hasRate(count.readings))) return 'awaited';
    const isMissing = counts.length === 0 || !counts.every(isCurrent);
    return isMissing && hasFailedReads(context, source) ? 'unread' : undefined;
  };

/** Groups series by some of their labels. Each group has at least one. */
export const groupSeries = <L extends string>(series: readonly Measured<L>[], ...names: readonly NoInfer<L>[]) =>
  [...Map.groupBy(series, ({ labels }) => names.map((name) => labels[name]).join('\n')).values()] as [
    Measured<L>,
    ...Measured<L>[],
  ][];

export const totalRateOf = (series: readonly Measured<string>[]): number =>
  series.reduce((sum, { readings }) => sum + rateOf(readings), 0);

/** `0.25`, `3.1`, `120`. */
export const roughly = (value: number): string => String(Number(value.toPrecision(2)));
