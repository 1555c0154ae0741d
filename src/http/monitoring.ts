import type { Logger } from 'pino';
import { type VerdictState, verdictStates } from '../checks/framework/finding.ts';
import { loadLinkOptions } from '../config/monitoring-access.ts';
import type { Config } from '../config/schema.ts';
import { describeError } from '../engine/errors.ts';
import { JsonApi, type Range, type RangeSeries, readRange } from '../protocols/prometheus/api.ts';
import type { MonitoringData } from '../ui/context.ts';
import { HISTORY_MS, type HistoryScope, type Span } from '../verdict/history/history.ts';

/** Minimum interval between requests while a page is open. */
const REFRESH_INTERVAL_MS = 60_000;
const TIMEOUT_MS = 10_000;
/** Step of the range query. Each step has every state that occurred within it. */
const STEP_MS = 5 * 60_000;

type Settings = Pick<Config, 'file' | 'links'>;

/** Reads Prometheus in the background, so that the page never waits for it. */
export class MonitoringReader {
  readonly #log: Logger;
  readonly #getConfig: () => Settings;
  #appliedLinks: Config['links'] | undefined;
  #prometheus: JsonApi | undefined;
  #requestedAtMs = Number.NEGATIVE_INFINITY;
  #result: MonitoringData = {};

  /** `getConfig` is a function because a reload can change the `links` section of the configuration. */
  constructor(getConfig: () => Settings, log: Logger) {
    this.#getConfig = getConfig;
    this.#log = log;
  }

  /** Returns the last result, and starts a refresh in the background at most once a minute. */
  read(nowMs: number): MonitoringData {
    this.#updateClients();
    if (performance.now() - this.#requestedAtMs >= REFRESH_INTERVAL_MS) {
      this.#requestedAtMs = performance.now();
      void this.refresh(nowMs);
    }
    return this.#result;
  }

  /** Never rejects. If a request fails, the result lacks `history`. */
  async refresh(nowMs: number): Promise<void> {
    try {
      this.#result = this.#prometheus ? { history: await this.#readHistory(this.#prometheus, nowMs) } : {};
    } catch (error) {
      this.#log.warn({ reason: describeError(error) }, 'query to Prometheus failed');
      this.#result = {};
    }
  }

  async close(): Promise<void> {
    await this.#prometheus?.close();
  }

  #updateClients(): void {
    const config = this.#getConfig();
    const { links } = config;
    if (links === this.#appliedLinks) return;
    void this.close();
    this.#appliedLinks = links;
    this.#requestedAtMs = Number.NEGATIVE_INFINITY;
    this.#prometheus =
      links.prometheus && new JsonApi({ url: links.prometheus, ...loadLinkOptions(config, 'prometheus') });
  }

  async #readHistory(api: JsonApi, nowMs: number): Promise<ReadonlyMap<HistoryScope, readonly Span[]>> {
    const { cluster } = this.#getConfig().links;
    const selector = cluster === undefined ? '' : `{cluster=${JSON.stringify(cluster)}}`;
    const toMs = Math.floor(nowMs / STEP_MS) * STEP_MS;
    const range = { fromMs: toMs - HISTORY_MS, toMs, stepMs: STEP_MS };
    const expr = `max by (part, state) (max_over_time(rackwatch_verdict${selector}[${STEP_MS / 1000}s])) == 1`;
    return spansOf(await readRange(api, { expr, ...range }, AbortSignal.timeout(TIMEOUT_MS)), range);
  }
}

/** Converts samples to spans of equal state. A sample describes the step before it. Gaps are `unknown`. */
export function spansOf(
  series: readonly RangeSeries[],
  range: Omit<Range, 'expr'>,
): ReadonlyMap<HistoryScope, readonly Span[]> {
  const statesByPart = new Map<HistoryScope, Map<number, VerdictState>>();
  // If a step or two replicas of rackwatch have different states, the worst state wins, because it is written last.
  for (const state of verdictStates.toReversed()) {
    for (const { labels, timesMs } of series.filter((candidate) => candidate.labels['state'] === state)) {
      const part = labels['part'] as HistoryScope;
      const byTime = statesByPart.getOrInsertComputed(part, () => new Map<number, VerdictState>());
      for (const at of timesMs) byTime.set(at, state);
    }
  }
  return new Map([...statesByPart].map(([part, byTime]) => [part, mergeIntoSpans(byTime, range)]));
}

function mergeIntoSpans(
  byTime: ReadonlyMap<number, VerdictState>,
  { fromMs, stepMs, toMs }: Omit<Range, 'expr'>,
): readonly Span[] {
  const spans: Span[] = [];
  for (let at = fromMs; at <= toMs; at += stepMs) {
    const state = byTime.get(at) ?? 'unknown';
    if (spans.at(-1)?.state !== state) spans.push({ state, fromMs: at - stepMs });
  }
  return spans;
}
