import {
  type BuiltDashboard,
  type BuiltPanel,
  type BuiltVariable,
  readLabelValues,
  readQueryResult,
  substitute,
  type Target,
  type Values,
} from '../../../dashboards/built.ts';
import type { DemoPrometheus } from '../../../support/labs/demo-prometheus.ts';

/** Time range and step of a graph in seconds. */
const RANGE = 40;
const STEP = 10;

/** Values of Grafana's interval variables for this step. */
const builtIn: Values = { __rate_interval: '30s', __interval: '10s', __range: `${RANGE}s` };

/**
 * Values for variables whose first value has little data: the managers' pool has no images, most instances have no
 * route, and only the last BMC reports drives.
 */
const preferredValues: Values = { pool: 'lxd-hdd', project: 'infra', name: 'mail', member: 'orilla' };

export interface Series {
  readonly metric: Values;
  readonly values: readonly number[];
}

interface Answer {
  readonly status: string;
  readonly error?: string;
  readonly warnings?: readonly string[];
  readonly infos?: readonly string[];
  readonly data: {
    readonly result: readonly {
      readonly metric: Values;
      readonly value?: readonly [number, string];
      readonly values?: readonly (readonly [number, string])[];
    }[];
  };
}

export type Choice = 'All' | 'one value';

/** Runs the queries of Grafana against Prometheus. */
export class Reader {
  readonly #url: string;
  readonly #replicas: readonly string[];

  constructor({ prometheus, replicas }: DemoPrometheus) {
    this.#url = prometheus.url;
    this.#replicas = replicas;
  }

  /** Values of all variables of a dashboard, in their order. */
  async resolve({ templating, title }: BuiltDashboard, choice: Choice): Promise<Values> {
    const values: Record<string, string> = { ...builtIn };
    for (const { current, name, type } of templating.list) if (type === 'textbox') values[name] = current?.value ?? '';
    for (const variable of templating.list.filter(({ type }) => type === 'query')) {
      const options = await this.#optionsOf(variable, values);
      const option = options.find((value) => value === preferredValues[variable.name]) ?? options[0];
      if (option === undefined) throw new Error(`${title}: variable ${variable.name} has no value`);
      values[variable.name] = choice === 'All' && variable.multi ? (variable.allValue ?? '') : option;
    }
    return values;
  }

  async #optionsOf({ definition = '' }: BuiltVariable, values: Values): Promise<readonly string[]> {
    const expression = readQueryResult(definition);
    if (expression !== undefined) {
      const response = await fetch(`${this.#url}/api/v1/query?query=${encodeURIComponent(expression)}`);
      const { data } = (await response.json()) as { data: { result: { metric: { cluster?: string } }[] } };
      return data.result.flatMap(({ metric }) => metric.cluster ?? []).toSorted();
    }
    const { label, series } = readLabelValues(definition);
    const match = encodeURIComponent(substitute(series, values));
    const response = await fetch(`${this.#url}/api/v1/label/${label}/values?match[]=${match}`);
    const answer = (await response.json()) as { error?: string; data?: string[] };
    if (!answer.data) throw new Error(`${definition}: ${answer.error}`);
    return answer.data.toSorted();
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
    const parameters = range
      ? { query, start: String(at - RANGE), end: String(at), step: String(STEP) }
      : { query, time: String(at) };
    const body = new URLSearchParams(parameters);
    const response = await fetch(`${this.#url}/api/v1/${range ? 'query_range' : 'query'}`, { method: 'POST', body });
    const answer = (await response.json()) as Answer;
    const problems = [answer.error ?? [], answer.warnings ?? [], answer.infos ?? []].flat();
    if (problems.length > 0) throw new Error(`${problems.join('; ')}: ${query}`);
    return answer.data.result.map(({ metric, value, values = value ? [value] : [] }) => ({
      metric,
      values: values.map(([, text]) => Number(text)),
    }));
  }
}

/** Returns problems of the result of a query. */
export function faultsOf(series: readonly Series[]): string[] {
  if (series.length === 0) return ['no series'];
  return series.every(({ values }) => values.every((value) => !Number.isFinite(value))) ? ['no number'] : [];
}

/** Labels that only some things have: a network that is cut off, and a host that does not report its used memory. */
const optionalLabels: readonly string[] = [
  'Path to the internet: cut_at',
  ...['RAM', 'Memory', 'Memory by member'].map((panel) => `${panel}: scope`),
];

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
