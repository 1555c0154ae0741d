/** Descriptor of a metric. Declare it at module level, not per scrape. */
export interface Metric<L extends string = string> {
  readonly name: string;
  readonly type: MetricType;
  readonly help: string;
  readonly labels: readonly L[];
}

export type MetricType = 'gauge' | 'counter' | 'histogram' | 'summary' | 'untyped';

interface MetricOptions<L extends string> {
  /** One sentence of at most 120 characters: meaning and unit. Details belong in tools/docs/metric-notes.yaml. */
  readonly help: string;
  readonly labels?: readonly L[];
}

/** A value that can rise and fall. States are 0 or 1. */
export const gauge = <const L extends string = never>(name: string, options: MetricOptions<L>): Metric<L> =>
  createMetric('gauge', name, options);

/** A value that only rises, except for a reset to 0. */
export const counter = <const L extends string = never>(name: string, options: MetricOptions<L>): Metric<L> =>
  createMetric('counter', name, options);

/** A gauge that is always 1 and has its information in labels. */
export const info = <const L extends string>(name: string, options: MetricOptions<L>): Metric<L> => {
  if (!name.endsWith('_info')) throw new TypeError(`${name}: the name of an info metric ends in _info`);
  return createMetric('gauge', name, options);
};

/** A value for every label. The dummy property ' ' makes TypeScript reject labels for a metric that has none. */
type LabelValues<L extends string> = Readonly<Record<L, string>> & { readonly ' '?: never };

/** Writes a sample. A missing or unknown label is a type error. `labels` can be reused after the call. */
export type Emit = <L extends string>(metric: Metric<L>, labels: LabelValues<L>, value: number) => void;

// https://prometheus.io/docs/concepts/data_model/#metric-names-and-labels
const metricNamePattern = /^[a-zA-Z_:][a-zA-Z0-9_:]*$/;
const labelNamePattern = /^(?!__)[a-zA-Z_][a-zA-Z0-9_]*$/;

function createMetric<L extends string>(
  type: MetricType,
  name: string,
  { help, labels = [] }: MetricOptions<L>,
): Metric<L> {
  if (!metricNamePattern.test(name)) throw new TypeError(`${name}: not a metric name`);
  if ((type === 'counter') !== name.endsWith('_total'))
    throw new TypeError(`${name}: counters end in _total, gauges do not`);
  for (const label of labels)
    if (!labelNamePattern.test(label)) throw new TypeError(`${name}: ${label} is not a label name`);
  return { name, type, help, labels };
}

/** Emits a sample unless the value is undefined or null. Some servers send null although the type excludes it. */
export function emitKnown<L extends string>(
  emit: Emit,
  metric: Metric<L>,
  labels: LabelValues<L>,
  value: number | boolean | undefined,
): void {
  if (value !== undefined && value !== null) emit(metric, labels, Number(value));
}

/** Emits `values[key]` as `metrics[key]` for each key of `metrics`. Skips undefined values. */
export function emitValues<L extends string, K extends string>(
  emit: Emit,
  metrics: Readonly<Record<K, Metric<L>>>,
  labels: LabelValues<L>,
  values: Readonly<Record<NoInfer<K>, number | boolean | undefined>>,
): void {
  for (const property in metrics) emitKnown(emit, metrics[property], labels, values[property]);
}

/**
 * Emits 1 for the current state and 0 for all others, like a StateSet of OpenMetrics. All are 0 if the state is
 * undefined or not in the list.
 */
export function emitState<L extends string, S extends L>(
  emit: Emit,
  metric: Metric<L>,
  labels: LabelValues<Exclude<L, S>>,
  label: S,
  states: readonly string[],
  current: string | undefined,
): void {
  // All calls of `emit` share one object, filled in the order of the metric's labels. With a spread, V8 would create a
  // hidden class for each object, which stays in memory until the next full garbage collection.
  const allLabels = {} as Record<L, string>;
  for (const name of metric.labels) allLabels[name] = (labels as Readonly<Record<L, string>>)[name];
  for (const state of states) {
    allLabels[label] = state as Record<L, string>[S];
    emit(metric, allLabels, state === current ? 1 : 0);
  }
}
