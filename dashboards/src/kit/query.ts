import { DataqueryBuilder, PromQueryFormat } from '@grafana/grafana-foundation-sdk/prometheus';
import { minStepOf } from './rate-window.ts';

/** The data source variable of all dashboards. */
export const datasource = { type: 'prometheus', uid: '${datasource}' };

/** PromQL expressions by their legend, in the format of Grafana: `{{member}}`. */
export type Queries = Readonly<Record<string, string>>;

/** Returns 0 if `expr` is empty but `condition` is not. If both are empty, the value is unknown and stays absent. */
export const orZero = (expr: string, condition: string): string => `${expr} or 0 * max(${condition})`;

/** For tables: returns a row "none" if `expr` is empty but `condition` is not. */
export const orNoRow = (expr: string, condition: string, label: string): string =>
  `${expr} or on() label_replace(0 * max(${condition}), "${label}", "none", "", "")`;

/**
 * Shows a series "none" with the value 0 if `expr` is empty but `condition` is not. That series has none of `labels`, so
 * the legend uses the label `series`, into which the values of `labels` are joined.
 */
export const orNone = (expr: string, condition: string, ...labels: readonly string[]): Queries => ({
  '{{series}}': orNoRow(
    `label_join(${expr}, "series", " ", ${labels.map((label) => `"${label}"`).join(', ')})`,
    condition,
    'series',
  ),
});

/**
 * Selects the series that rank highest in the time range, and shows them for the whole range; `topk` alone would select
 * different series at each step. `rank` has one value for each series, such as its maximum in the range.
 */
export const highestSeries = (count: number, expr: string, labels: string, rank: string): string =>
  `${expr} and on(${labels}) topk(${count}, max by (${labels}) (${rank}))`;

/** Applies a function to the whole time range of a selector. Prometheus evaluates it once, not at each step. */
export const overRange = (rangeFunction: string, selector: string): string =>
  `${rangeFunction}(${selector}[$__range] @ end())`;

/**
 * The step is fixed, so that the result does not depend on the width of the panel.
 * @param expr in parentheses
 */
export const percentile95 = (expr: string): string => `quantile_over_time(0.95, ${expr}[\${__range}:1m] @ end())`;

export const refIdOf = (index: number): string => String.fromCharCode(65 + index);

function createTarget(expr: string, index: number): DataqueryBuilder {
  const target = new DataqueryBuilder().refId(refIdOf(index)).datasource(datasource).expr(expr);
  const minStep = minStepOf(expr);
  return minStep === undefined ? target : target.interval(minStep);
}

/** For graphs and timelines. */
export const rangeTargets = (queries: Queries) =>
  Object.entries(queries).map(([legend, expr], index) => createTarget(expr, index).legendFormat(legend).range());

/** Instant queries at the end of the time range, for single values and bars. */
export const instantTargets = (queries: Queries) =>
  Object.entries(queries).map(([legend, expr], index) => createTarget(expr, index).legendFormat(legend).instant());

/** Instant queries at the end of the time range, in table format. */
export const tableTargets = (queries: readonly string[]) =>
  queries.map((expr, index) => createTarget(expr, index).format(PromQueryFormat.Table).instant());

/**
 * Firing alerts of the cluster. Alerts without `cluster` need the label `component`, to exclude unrelated rules.
 */
export const firingAlerts = (matchers: string): string =>
  `(ALERTS{cluster=~"$cluster", cluster!="", alertstate="firing", ${matchers}} or ALERTS{cluster="", component!="", alertstate="firing", ${matchers}})`;

/**
 * Selects the cluster, and series without the label `cluster`. If the label is set by `external_labels`, only alerts
 * have it, so links in notifications set the variable to a value that no series has.
 */
export const ofCluster = 'cluster=~"$cluster|"';

/** Gives series without the label `cluster` a name, for the variable and for lists of clusters. */
export const withClusterName = (expr: string): string => `label_replace(${expr}, "cluster", "default", "cluster", "")`;
