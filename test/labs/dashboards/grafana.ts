import { secondsOf } from '../../alerts/shipped.ts';
import {
  type BuiltDashboard,
  type BuiltPanel,
  type BuiltVariable,
  readLabelValues,
  readQueryResult,
  substitute,
  type Target,
  type Values,
} from '../../dashboards/built.ts';

/* Sends the requests that Grafana sends to Prometheus, by the rules of `pkg/promlib` in Grafana's data source. */

/** A time range in seconds. */
export interface View {
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly end: number;
  readonly range: number;
}

export interface Series {
  readonly metric: Values;
  readonly values: readonly number[];
}

type Point = readonly [seconds: number, value: string];

interface QueryData {
  readonly result: readonly { readonly metric: Values; readonly value?: Point; readonly values?: readonly Point[] }[];
  readonly stats: { readonly samples: { readonly totalQueryableSamples: number } };
}

export type Choice = 'All' | 'one value';

/** The default of the data source, in seconds. */
const ASSUMED_SCRAPE_INTERVAL = 15;

/** Grafana asks for one point per pixel. This is about a quarter of the screen. */
const POINTS = 360;

/**
 * Values for variables whose first value has little data: the managers' pool has no images, most instances have no
 * route, and only the last BMC reports drives.
 */
const preferredValues: Values = { pool: 'lxd-hdd', project: 'infra', name: 'mail', member: 'orilla' };

/** Rejects for an error, a warning or an info of Prometheus. */
async function ask<T>({ headers = {}, url }: View, path: string, parameters: Values): Promise<T> {
  const body = new URLSearchParams(parameters);
  const address = `${url}/api/v1/${path}`;
  const response = await (path.startsWith('label/')
    ? fetch(`${address}?${body}`, { headers })
    : fetch(address, { method: 'POST', headers, body }));
  const answer = (await response.json()) as { error?: string; warnings?: string[]; infos?: string[]; data: T };
  const problems = [answer.error ?? [], answer.warnings ?? [], answer.infos ?? []].flat();
  if (problems.length > 0) throw new Error(`${problems.join('; ')}: ${JSON.stringify(parameters)}`);
  return answer.data;
}

/** @param step in seconds; undefined for an instant query */
export async function runQuery(view: View, query: string, step?: number) {
  const { end, range } = view;
  const times = step ? { start: `${end - range}`, end: `${end}`, step: `${step}` } : { time: `${end}` };
  const { result, stats } = await ask<QueryData>(view, step ? 'query_range' : 'query', {
    query,
    stats: 'true',
    ...times,
  });
  const series: readonly Series[] = result.map(({ metric, value, values = value ? [value] : [] }) => ({
    metric,
    values: values.map(([, text]) => Number(text)),
  }));
  return { series, samplesRead: stats.samples.totalQueryableSamples };
}

async function optionsOf(view: View, { definition = '', regex = '' }: BuiltVariable, values: Values) {
  const expression = readQueryResult(definition);
  if (expression === undefined) {
    const { label, series } = readLabelValues(definition);
    const times = { start: `${view.end - view.range}`, end: `${view.end}` };
    return ask<string[]>(view, `label/${label}/values`, { 'match[]': substitute(series, values), ...times });
  }
  const { series } = await runQuery(view, substitute(expression, values));
  const texts = series.flatMap(({ metric }) => Object.entries(metric).map(([name, value]) => `${name}="${value}"`));
  return texts.flatMap((text) => new RegExp(regex.slice(1, -1)).exec(text)?.[1] ?? []);
}

/** Values of all variables of a dashboard. @param given replaces the choice for some variables */
export async function resolveVariables(view: View, dashboard: BuiltDashboard, choice: Choice, given: Values = {}) {
  const values: Record<string, string> = { __range: `${view.range}s` };
  for (const variable of dashboard.templating.list) {
    const { allValue, current, multi, name, type } = variable;
    if (type === 'textbox') values[name] = current?.value ?? '';
    if (type !== 'query') continue;
    const options = (await optionsOf(view, variable, values)).toSorted();
    const option = options.find((value) => value === preferredValues[name]) ?? options[0];
    if (option === undefined) throw new Error(`${dashboard.title}: variable ${name} has no value`);
    values[name] = given[name] ?? (choice === 'All' && multi ? (allValue ?? `(${options.join('|')})`) : option);
  }
  return values;
}

/** Runs a query of a panel with the default settings of the data source. `points` is the length of a complete line. */
export async function runTarget(view: View, panel: Pick<BuiltPanel, 'interval'>, target: Target, values: Values) {
  const scrapeInterval = target.interval ? secondsOf(target.interval) : ASSUMED_SCRAPE_INTERVAL;
  const step = Math.max(scrapeInterval, secondsOf(panel.interval ?? '1s'), Math.ceil(view.range / POINTS));
  const intervals = {
    __interval: `${step}s`,
    __rate_interval: `${Math.max(step + scrapeInterval, 4 * scrapeInterval)}s`,
  };
  const query = substitute(target.expr, { ...values, ...intervals });
  if (!target.range) return { ...(await runQuery(view, query)), points: 1 };
  const aligned = (seconds: number) => seconds - (seconds % step);
  const end = aligned(view.end);
  const range = end - aligned(view.end - view.range);
  return { ...(await runQuery({ ...view, end, range }, query, step)), points: range / step + 1 };
}
