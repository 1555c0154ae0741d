import type { Logger } from 'pino';
import { type VerdictState, verdictStates } from '../../checks/finding.ts';
import { HISTORY_MS, type Span, type Subject } from '../../checks/history.ts';
import { loadHttpOptions } from '../../config/http-access.ts';
import type { Config } from '../../config/schema.ts';
import { describeError } from '../../engine/errors.ts';
import {
  type FiringAlert,
  JsonApi,
  type Range,
  type RangeSeries,
  readFiringAlerts,
  readRange,
} from '../../protocols/prometheus/api.ts';

/** Minimum interval between requests while a page is open. */
const INTERVAL_MS = 60_000;
const TIMEOUT_MS = 10_000;
/** Step of the range query: about one sample per unit of the history bar, which shows a day in 240 units. */
const STEP_MS = 5 * 60_000;

/** Data from Prometheus and Alertmanager, if their addresses are configured. */
export interface Monitoring {
  /** States of the last 24 hours, including the time before this process was started. */
  readonly history?: ReadonlyMap<Subject, readonly Span[]>;
  readonly alerts?: readonly FiringAlert[];
}

type Links = Config['links'];

/** Reads Prometheus and Alertmanager in the background, so that the page never waits for them. */
export class MonitoringReader {
  readonly #log: Logger;
  readonly #links: () => Links;
  #opened: Links | undefined;
  #prometheus: JsonApi | undefined;
  #alertmanager: JsonApi | undefined;
  #requestedAtMs = Number.NEGATIVE_INFINITY;
  #result: Monitoring = {};

  /** @param links a function, because a reload changes them */
  constructor(links: () => Links, log: Logger) {
    this.#links = links;
    this.#log = log;
  }

  /** Returns the last result, and starts a new request if it is older than a minute. */
  read(nowMs: number): Monitoring {
    this.#open();
    if (nowMs - this.#requestedAtMs >= INTERVAL_MS) {
      this.#requestedAtMs = nowMs;
      void this.refresh(nowMs);
    }
    return this.#result;
  }

  /** Never rejects. If a request fails, its part of the result is missing. */
  async refresh(nowMs: number): Promise<void> {
    const [history, alerts] = await Promise.all([
      this.#query('Prometheus', this.#prometheus, (api) => this.#readHistory(api, nowMs)),
      this.#query('Alertmanager', this.#alertmanager, (api) => readFiringAlerts(api, AbortSignal.timeout(TIMEOUT_MS))),
    ]);
    this.#result = { ...(history && { history }), ...(alerts && { alerts }) };
  }

  async close(): Promise<void> {
    await Promise.all([this.#prometheus?.close(), this.#alertmanager?.close()]);
  }

  #open(): void {
    const links = this.#links();
    if (links === this.#opened) return;
    void this.close();
    this.#opened = links;
    this.#requestedAtMs = Number.NEGATIVE_INFINITY;
    const open = (url: string | undefined) =>
      url === undefined ? undefined : new JsonApi({ url, ...loadHttpOptions(links) });
    this.#prometheus = open(links.prometheus);
    this.#alertmanager = open(links.alertmanager);
  }

  async #readHistory(api: JsonApi, nowMs: number): Promise<ReadonlyMap<Subject, readonly Span[]>> {
    const { cluster } = this.#links();
    const selector = cluster === undefined ? '' : `{cluster=${JSON.stringify(cluster)}}`;
    const toMs = Math.floor(nowMs / STEP_MS) * STEP_MS;
    const range = { fromMs: toMs - HISTORY_MS, toMs, stepMs: STEP_MS };
    const expr = `max by (part, state) (rackwatch_verdict${selector}) == 1`;
    return spansOf(await readRange(api, { expr, ...range }, AbortSignal.timeout(TIMEOUT_MS)), range);
  }

  async #query<T>(name: string, api: JsonApi | undefined, read: (api: JsonApi) => Promise<T>): Promise<T | undefined> {
    try {
      return api && (await read(api));
    } catch (error) {
      this.#log.warn({ reason: describeError(error) }, `query to ${name} failed`);
      return undefined;
    }
  }
}

/** Converts samples to spans of equal state. Gaps are `unknown`. */
export function spansOf(
  series: readonly RangeSeries[],
  range: Omit<Range, 'expr'>,
): ReadonlyMap<Subject, readonly Span[]> {
  const states = new Map<Subject, Map<number, VerdictState>>();
  // If two rackwatch replicas report different states, the worst state wins, because it is written last.
  for (const state of verdictStates.toReversed()) {
    for (const { labels, timesMs } of series.filter((candidate) => candidate.labels['state'] === state)) {
      const part = labels['part'] as Subject;
      const byTime = states.get(part) ?? new Map<number, VerdictState>();
      states.set(part, byTime);
      for (const at of timesMs) byTime.set(at, state);
    }
  }
  return new Map([...states].map(([part, byTime]) => [part, mergeIntoSpans(byTime, range)]));
}

function mergeIntoSpans(
  byTime: ReadonlyMap<number, VerdictState>,
  { fromMs, stepMs, toMs }: Omit<Range, 'expr'>,
): readonly Span[] {
  const spans: Span[] = [];
  for (let at = fromMs; at <= toMs; at += stepMs) {
    const state = byTime.get(at) ?? 'unknown';
    if (spans.at(-1)?.state !== state) spans.push({ state, fromMs: at });
  }
  return spans;
}
