import {
  type BuiltDashboard,
  type BuiltPanel,
  substitute,
  type Target,
  type Values,
} from '../../../dashboards/built.ts';
import { type Choice, resolveVariables, runQuery, type Series } from '../../../labs/dashboards/grafana.ts';
import type { DemoPrometheus } from '../../../support/labs/demo-prometheus.ts';

/** Time range and step of a graph in seconds. Subqueries have a step at each whole minute, and a range needs one. */
const RANGE = 60;
const STEP = 10;

/** Values of Grafana's interval variables for this step. */
const builtIn: Values = { __rate_interval: '30s', __interval: '10s' };

/** Runs the queries of Grafana against Prometheus. */
export class Reader {
  readonly #url: string;
  readonly #replicas: readonly string[];

  constructor({ prometheus, replicas }: DemoPrometheus) {
    this.#url = prometheus.url;
    this.#replicas = replicas;
  }

  /** Values of all variables of a dashboard. */
  async resolve(dashboard: BuiltDashboard, choice: Choice): Promise<Values> {
    const view = { url: this.#url, end: Date.now() / 1000, range: RANGE };
    return { ...(await resolveVariables(view, dashboard, choice)), ...builtIn };
  }

  /** Runs a query with the options of its panel; rejects for an error, a warning or an info of Prometheus. */
  async run(target: Target, values: Values, at: number): Promise<readonly Series[]> {
    return this.#query(target, substitute(target.expr, values), at);
  }

  /** Whether a query returns about half of its value for a single replica. */
  async countsTwice(series: readonly Series[], target: Target, values: Values, at: number): Promise<boolean> {
    // The busiest series differ between scrapes, and therefore between replicas.
    if (target.expr.includes('topk(')) return false;
    // Each replica measures its own durations, whose maximum can be far above those of either replica.
    if (target.expr.includes('rackwatch_insight_duration_seconds')) return false;
    // Panels about rackwatch itself show each replica.
    if (series.some(({ metric }) => 'instance' in metric)) return false;
    for (const replica of this.#replicas) {
      const expression = target.expr.replaceAll('job=~"$job"', `job=~"$job", instance="${replica}"`);
      const ofReplica = await this.#query(target, substitute(expression, values), at);
      if (series.length === ofReplica.length && total(series) <= 1.7 * total(ofReplica)) return false;
    }
    return true;
  }

  async #query({ range }: Target, query: string, at: number): Promise<readonly Series[]> {
    return (await runQuery({ url: this.#url, end: at, range: RANGE }, query, range ? STEP : undefined)).series;
  }
}

/** Returns problems of the result of a query. */
export function faultsOf(series: readonly Series[]): string[] {
  if (series.length === 0) return ['no series'];
  return series.every(({ values }) => values.every((value) => !Number.isFinite(value))) ? ['no number'] : [];
}

/** Labels that only some things have: a network that is cut off. */
const optionalLabels: readonly string[] = ['Path to the internet: cut_at'];

/** Labels that the panel uses but no series of a query has. */
export function labelFaultsOf(panel: BuiltPanel, target: Target, series: readonly Series[]): string[] {
  if (series.length === 0) return [];
  const faults: string[] = [];
  const isTable = target.format === 'table';
  // The first query of a table determines its rows. The others are joined by common labels.
  const expectedLabels = isTable ? (target.refId === 'A' ? columnsOf(panel) : []) : legendOf(target);
  // The series for an empty result only has one label, whose value is `none`.
  const realSeries = series.filter(({ metric }) => Object.values(metric).join() !== 'none');
  if (realSeries.length === 0) return [];
  const otherTargets = (panel.targets ?? []).filter((candidate) => candidate !== target);
  const isOfOtherTarget = (label: string) =>
    isTable && otherTargets.some(({ expr = '' }) => new RegExp(`by \\([^)]*\\b${label}\\b`).test(expr));
  for (const label of expectedLabels) {
    if (optionalLabels.includes(`${panel.title}: ${label}`) || isOfOtherTarget(label)) continue;
    const withoutLabel = realSeries.filter(({ metric }) => !(label in metric));
    if (withoutLabel.length > (isTable ? realSeries.length - 1 : 0)) faults.push(`no label ${label}`);
  }
  return faults;
}

const legendOf = ({ legendFormat = '' }: Target): string[] =>
  [...legendFormat.matchAll(/\{\{(\w+)\}\}/g)].map(([, label = '']) => label);

/** Labels that are columns of a table. */
function columnsOf({ transformations = [] }: BuiltPanel): string[] {
  const { options } = transformations.find(({ id }) => id === 'organize') ?? {};
  return Object.keys((options?.['indexByName'] ?? {}) as object).filter((name) => !name.startsWith('Value'));
}

/** Sum of the latest values of all series. */
const total = (series: readonly Series[]): number =>
  series
    .map(({ values }) => Math.abs(values.at(-1) ?? 0))
    .reduce((sum, value) => sum + (Number.isFinite(value) ? value : 0), 0);
