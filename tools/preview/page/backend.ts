import { rangeUtil } from '@grafana/data';
import type { BackendSrv, BackendSrvRequest } from '@grafana/runtime';
import { from } from 'rxjs';

// Replaces Grafana's server for the Prometheus data source. The rules are those of `pkg/promlib` in the repository
// grafana/grafana-prometheus-datasource: `models/query.go` for intervals, and `querydata/response.go` for frames.

/** The page's server forwards this path to Prometheus. */
const PROMETHEUS = '/prometheus';

export const SCRAPE_INTERVAL = '15s';

interface Query {
  readonly refId: string;
  readonly expr: string;
  readonly instant?: boolean;
  readonly legendFormat?: string;
  /** Minimum step, which replaces the scrape interval. */
  readonly interval?: string;
  readonly intervalMs: number;
  readonly maxDataPoints: number;
}

interface QueryRequest {
  readonly queries: readonly Query[];
  readonly from: string;
  readonly to: string;
}

type Point = readonly [seconds: number, value: string];

interface Series {
  readonly metric: Readonly<Record<string, string>>;
  readonly value?: Point;
  readonly values?: readonly Point[];
}

async function askPrometheus(path: string, parameters: object): Promise<unknown> {
  const pairs = Object.entries(parameters).flatMap(([name, value]) => [value].flat().map((item) => [name, `${item}`]));
  const query = new URLSearchParams(pairs);
  // The endpoint for label values only supports GET.
  const response = path.endsWith('/values')
    ? await fetch(`${PROMETHEUS}${path}?${query}`)
    : await fetch(`${PROMETHEUS}${path}`, { method: 'POST', body: query });
  return response.json();
}

async function answer({ data, params, url }: BackendSrvRequest): Promise<unknown> {
  const [, resource] = /\/resources(\/.*)/.exec(url) ?? [];
  if (resource) return askPrometheus(resource, { ...params, ...data });
  if (!url.startsWith('/api/ds/query')) throw new Error(`the preview cannot answer ${url}`);
  const { queries, from, to } = data as QueryRequest;
  const results = queries.map(async (query) => [query.refId, await run(query, Number(from), Number(to))]);
  return { results: Object.fromEntries(await Promise.all(results)) };
}

export const backend = {
  fetch: (request: BackendSrvRequest) => from(answer(request).then((data) => ({ status: 200, data }))),
} as unknown as BackendSrv;

function stepOf({ interval, intervalMs, maxDataPoints }: Query, rangeMs: number): number {
  const minimumMs = interval ? rangeUtil.intervalToMs(interval) : intervalMs;
  return rangeMs / maxDataPoints < minimumMs ? minimumMs : rangeUtil.roundInterval(rangeMs / maxDataPoints);
}

async function run(query: Query, fromMs: number, toMs: number): Promise<object> {
  const stepMs = stepOf(query, toMs - fromMs);
  const scrapeMs = rangeUtil.intervalToMs(query.interval || SCRAPE_INTERVAL);
  const expr = query.expr
    .replaceAll('$__rate_interval', `${Math.max(query.intervalMs + scrapeMs, 4 * scrapeMs)}ms`)
    .replaceAll('$__interval', `${stepMs}ms`)
    .replaceAll(/\$__range|\$\{__range\}/g, `${Math.round((toMs - fromMs) / 1000)}s`);
  const aligned = (ms: number) => (Math.floor(ms / stepMs) * stepMs) / 1000;
  const range = { start: aligned(fromMs), end: aligned(toMs), step: stepMs / 1000 };
  const { data, error } = (await (query.instant
    ? askPrometheus('/api/v1/query', { query: expr, time: toMs / 1000 })
    : askPrometheus('/api/v1/query_range', { query: expr, ...range }))) as {
    readonly error?: string;
    readonly data: { readonly resultType: string; readonly result: readonly Series[] };
  };
  if (error !== undefined) return { error: `${error}: ${expr}`, status: 400 };
  const meta = { custom: { resultType: data.resultType }, executedQueryString: `Step: ${stepMs / 1000}s` };
  // An empty result is one frame without fields.
  if (data.result.length === 0)
    return { frames: [{ schema: { refId: query.refId, meta, fields: [] }, data: { values: [] } }] };
  return { frames: data.result.map((series) => frameOf(series, query, stepMs, meta)) };
}

function frameOf({ metric, value, values = value ? [value] : [] }: Series, query: Query, stepMs: number, meta: object) {
  const name = (query.legendFormat ?? '').replace(/\{\{\s*(.+?)\s*\}\}/g, (_, label: string) => metric[label] ?? '');
  const indexesOf = (text: string) => values.flatMap(([, sample], index) => (sample === text ? [index] : []));
  const fields = [
    { name: 'Time', type: 'time', config: { interval: stepMs } },
    {
      name: metric.__name__ ?? 'Value',
      type: 'number',
      labels: metric,
      config: name ? { displayNameFromDS: name } : {},
    },
  ];
  return {
    schema: { refId: query.refId, meta: { ...meta, type: 'timeseries-multi' }, fields },
    data: {
      values: [values.map(([seconds]) => seconds * 1000), values.map(([, sample]) => Number(sample))],
      entities: [null, { NaN: indexesOf('NaN'), Inf: indexesOf('+Inf'), NegInf: indexesOf('-Inf') }],
    },
  };
}
