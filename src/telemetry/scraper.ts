import type { Registry } from 'prom-client';
import type { MonotonicMs, WallMs } from '../engine/clock.ts';
import { yieldIfNeeded } from '../engine/event-loop.ts';
import type { Emit } from '../engine/metric.ts';
import { exposedTexts } from '../engine/snapshot.ts';
import type { TargetView } from '../engine/target.ts';
import type { TargetFilter, TargetPool } from '../engine/target-pool.ts';
import { expose } from '../engine/text/exposition.ts';
import type { Families } from '../engine/text/family-text.ts';
import { SampleBuffer } from '../engine/text/sample-buffer.ts';
import type { ProcessHealth } from '../model/watching/process-health.ts';
import type { Evaluator } from '../verdict/evaluator.ts';
import type { Evaluation } from '../verdict/records.ts';
import type { UpdateSchedule } from '../verdict/update-schedule.ts';
import type { LinkBases } from './alert-links.ts';
import { createProcessRegistry, createStatusRegistry, type ProcessStatus } from './process-metrics.ts';
import { emitTarget, emitTimeZone, renderSelfMetrics } from './self-metrics.ts';
import { isUsedFamily } from './used-families.ts';

/** Value of `?source=` for rackwatch's own metrics and the insights. */
export const SELF_SOURCE = 'rackwatch';

/**
 * Only unfiltered scrapes and `?source=rackwatch` include insights and resource usage, because other scrapes cover
 * only a part of the cluster.
 */
const includesSelfIn = ({ sources, targets }: TargetFilter): boolean =>
  targets.length === 0 && (sources.length === 0 || sources.includes(SELF_SOURCE));

type SelfMetrics = Parameters<typeof renderSelfMetrics>[0];
type Scrape = Omit<SelfMetrics, 'conclusions' | 'insights' | 'links' | 'startedAtMs'>;

interface ScraperOptions {
  readonly evaluator: Evaluator;
  readonly updates: UpdateSchedule;
  /** A reload replaces the pool, even during a scrape. */
  pool(): TargetPool;
  now(): WallMs;
  /** The current value of `only_used_metrics`. */
  exportsOnlyUsed(): boolean;
  links(): LinkBases;
  readonly status: ProcessStatus;
}

/** Produces the text of `/metrics` and `/probe`, as lists of buffers. */
export class Scraper {
  readonly registry = createProcessRegistry();
  readonly #statusRegistry: Registry;
  readonly #options: ScraperOptions;
  readonly #startedAtMs: WallMs;
  #rendered: Promise<unknown> = Promise.resolve();
  #failedInsights: readonly string[] = [];

  constructor(options: ScraperOptions) {
    this.#options = options;
    this.#startedAtMs = options.now();
    this.#statusRegistry = createStatusRegistry(options.status);
  }

  readHealth(): ProcessHealth {
    const { readErrors, reload } = this.#options.status;
    const errors = readErrors?.() ?? { uncaughtErrors: 0, droppedLines: 0 };
    return { ...errors, hasRejectedConfig: !reload.successful, failedInsights: this.#failedInsights };
  }

  /** @param isAbandoned whether the client has left. The text is then empty. */
  async scrape(deadline: MonotonicMs, filter: TargetFilter, isAbandoned: () => boolean): Promise<Buffer[]> {
    const { pool, updates } = this.#options;
    const isSelfOnly = filter.sources.length > 0 && filter.sources.every((name) => name === SELF_SOURCE);
    const views = isSelfOnly ? [] : await pool().scrape(deadline, filter, () => updates.later());
    if (!includesSelfIn(filter)) return this.#renderPart(views, filter);
    // One at a time, so that scrapes that time out while they wait take no CPU time from the next.
    const text = this.#rendered.then(() => (isAbandoned() ? [] : this.#renderWithSelf(views)));
    this.#rendered = Promise.allSettled([text]).then(yieldIfNeeded);
    const chunks = await text;
    if (chunks.length === 0) updates.soon();
    return chunks;
  }

  async probe(source: string, address: string, module: string, deadline: MonotonicMs): Promise<Buffer[]> {
    const view = await this.#options.pool().probe(source, address, module, deadline);
    const buffer = new SampleBuffer();
    emitTarget(buffer.emit, view);
    emitTimeZone(buffer.emit, this.#options.now());
    return this.#expose([buffer.seal(), ...exposedTexts(view.snapshot)]);
  }

  #renderPart(views: readonly TargetView[], filter: TargetFilter): Promise<Buffer[]> {
    const { evaluator, now, pool, updates } = this.#options;
    updates.soon();
    const nowMs = now();
    const scraped = [...new Set([...filter.sources, ...views.map(({ source }) => source)])];
    const alerts = evaluator.reportAlerts(pool().sources, scraped);
    return this.#render({ views, alerts, nowMs });
  }

  async #renderWithSelf(views: readonly TargetView[]): Promise<Buffer[]> {
    const { evaluator, now, pool, updates } = this.#options;
    const allViews = pool().views();
    const nowMs = now();
    const evaluation = updates.run(() => evaluator.update(allViews, nowMs));
    const alerts = evaluator.reportAlerts(pool().sources, undefined);
    const chunks = await this.#render({ views, alerts, nowMs }, evaluation);
    return [...chunks, await this.#renderRegistry(this.registry)];
  }

  async #renderRegistry(registry: Registry): Promise<Buffer> {
    const names = registry.getMetricsAsArray().map(({ name }) => name);
    const exported = this.#options.exportsOnlyUsed() ? names.filter(isUsedFamily) : names;
    const texts = await Promise.all(exported.map((name) => registry.getSingleMetricAsString(name)));
    return Buffer.from(texts.map((text) => `${text}\n`).join(''));
  }

  #expose(texts: readonly Families[]): Buffer[] {
    return expose(texts, this.#options.exportsOnlyUsed() ? isUsedFamily : undefined);
  }

  /** Without an evaluation, the text has neither the verdict nor the insights. */
  async #render(scrape: Scrape, evaluation?: Evaluation): Promise<Buffer[]> {
    const { evaluator } = this.#options;
    const conclusions = evaluation && {
      verdict: evaluation.verdict,
      ownCertificates: evaluation.input.ownCertificates,
      rebootReadiness: await evaluator.rebootAnswers.recent(evaluation),
      emitExpectations: (emit: Emit) => evaluator.emitExpectations(emit),
    };
    const insights = evaluation ? await evaluator.deriveInsights(evaluation) : [];
    if (evaluation) this.#failedInsights = insights.filter(({ failure }) => failure).map(({ insight }) => insight);
    await yieldIfNeeded();
    const chunks = this.#expose([
      renderSelfMetrics({
        ...scrape,
        insights,
        conclusions,
        links: this.#options.links(),
        startedAtMs: this.#startedAtMs,
      }),
      ...scrape.views.flatMap(({ snapshot }) => exposedTexts(snapshot)),
      ...insights.flatMap(({ text }) => text ?? []),
    ]);
    return [await this.#renderRegistry(this.#statusRegistry), ...chunks];
  }
}
