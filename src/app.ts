import type { Logger } from 'pino';
import { Assessment, type AssessmentSettings } from './checks/assessment.ts';
import type { VerdictHistory } from './checks/history.ts';
import type { Preflight } from './checks/preflight/preflight.ts';
import type { Verdict } from './checks/verdict.ts';
import { configuredInsights, configuredSources, loadConfig, settingsDigests } from './config/load.ts';
import type { Config } from './config/schema.ts';
import { type Clock, systemClock } from './engine/clock.ts';
import { describeError } from './engine/errors.ts';
import { yieldNow } from './engine/event-loop.ts';
import { type AnyInsight, type FactsView, factsView } from './engine/insight.ts';
import type { Emit } from './engine/metric.ts';
import type { AnySource, Discovered } from './engine/source.ts';
import type { TargetView } from './engine/target.ts';
import { type DescribedTarget, everything, type TargetFilter, TargetPool } from './engine/target-pool.ts';
import { expose } from './engine/text/exposition.ts';
import { SampleBuffer } from './engine/text/sample-buffer.ts';
import type { Outlook } from './insights/next-failure/next-failure.ts';
import type { InsightResult } from './insights/run-insight.ts';
import type { ServerMembers } from './insights/survival/server-members.ts';
import { createProcessRegistry } from './telemetry/process-metrics.ts';
import { emitTarget, type ProcessErrors, type ReloadState, renderSelfMetrics } from './telemetry/self-metrics.ts';

export interface AppOptions {
  readonly config: Config;
  /** File that `reload` reads. Without it, a reload fails. */
  readonly configFile?: string;
  /** Selects the part of the configuration for this process; all of it by default. */
  readonly pick?: (config: Config) => Config;
  readonly sources: readonly AnySource[];
  readonly insights: readonly AnyInsight[];
  readonly log: Logger;
  readonly clock?: Clock;
  /** Whether to write the state file. Only `serve` does; other commands just read it. */
  readonly keepsState?: boolean;
  readonly processErrors?: () => ProcessErrors;
  /** Marks the status page as simulated and adds controls to it. */
  readonly demo?: DemoControls;
}

/** Controls of the simulated cluster on the status page. */
export interface DemoControls {
  readonly chapters: readonly {
    readonly title: string;
    readonly scenarios: readonly { readonly name: string; readonly help: string }[];
  }[];
  /** The current or last scenario. */
  readonly playing:
    | {
        readonly scenario: { readonly name: string };
        readonly log: readonly { readonly at: number; readonly text: string }[];
      }
    | undefined;
  /** Resets the cluster and starts a scenario. @throws for an unknown name */
  play(name: string): void;
  /** Stops the scenario and resets the cluster. */
  reset(): void;
}

/** Value of `?source=` for rackwatch's own metrics and the insights. */
const SELF = 'rackwatch';

/** Time reserved within the scrape timeout for rendering and sending the response. */
const RESPONSE_MS = 500;

/** Maximum length of the error message for an invalid configuration, which has one line per problem. */
export const MAX_PROBLEMS_TEXT = 20_000;

/** The application without HTTP and CLI: configuration, targets, insights and checks. */
export class App {
  readonly demo: DemoControls | undefined;
  readonly log: Logger;
  readonly registry = createProcessRegistry();
  readonly #options: AppOptions;
  readonly #clock: Clock;
  readonly #reload: ReloadState;
  #config: Config;
  #pool: TargetPool;
  /** Resolves when the pools of earlier configurations are closed. */
  #retired: Promise<unknown> = Promise.resolve();
  /** Resolves when the last reload has finished. */
  #reloading: Promise<void> = Promise.resolve();
  #nextReload: Promise<void> | undefined;
  readonly #assessment: Assessment;

  constructor(options: AppOptions) {
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#config = options.config;
    this.demo = options.demo;
    this.log = options.log;
    this.#reload = { successful: true, lastSuccessAt: this.#clock.now() };
    this.#pool = this.#openPool(options.config);
    const { keepsState = false, log } = options;
    this.#assessment = new Assessment(this.#settingsOf(options.config), { log, keepsState, clock: this.#clock });
  }

  get config(): Config {
    return this.#config;
  }

  /** Time at which a scrape with this timeout stops waiting for targets, in milliseconds of the monotonic clock. */
  deadline(timeoutMs = this.#config.scrape_timeout): number {
    return this.#clock.monotonic() + Math.max(timeoutMs - RESPONSE_MS, timeoutMs / 2);
  }

  /** Reads the targets and returns the metrics text as a list of buffers. */
  async scrape(deadline: number, filter: TargetFilter = everything): Promise<Buffer[]> {
    const isSelfOnly = filter.sources.length > 0 && filter.sources.every((name) => name === SELF);
    const views = isSelfOnly ? [] : await this.#pool.read(deadline, filter);
    return this.#render(views, filter);
  }

  /** Reads an address that is not a configured target. @throws SourceError if it must not be probed */
  async probe(source: string, address: string, module: string, deadline: number): Promise<Buffer[]> {
    const view = await this.#pool.probe(source, address, module, deadline);
    const buffer = new SampleBuffer();
    emitTarget(buffer.emit, view);
    return expose([buffer.seal(), ...(view.snapshot?.texts ?? [])]);
  }

  /** Addresses for the service discovery of Prometheus. */
  discover(source: string): readonly Discovered[] {
    return this.#pool.discover(source);
  }

  /** Allowed values of `?source=`. */
  get sourceNames(): readonly string[] {
    return [...this.#pool.sources, SELF];
  }

  /** The last results of all targets. Does not read them. */
  views(): readonly TargetView[] {
    return this.#pool.views();
  }

  /** Reads version, clock and advice of each reachable target, with one or two requests. */
  describe(): Promise<readonly DescribedTarget[]> {
    return this.#pool.describe();
  }

  facts(): FactsView {
    return factsView(this.#pool.views());
  }

  verdict(): Verdict {
    return this.#assessment.verdict(this.#pool.views(), this.#clock.now());
  }

  /** Whether a member can be rebooted now, from the last results. @throws SourceError if there is no such member */
  preflight(member: string): Preflight {
    return this.#assessment.preflight(this.#pool.views(), this.#clock.now(), member);
  }

  /** Dashboard UIDs by kind of thing, as declared by the sources. */
  get dashboards(): Readonly<Record<string, string>> {
    return Object.assign(
      { finding: 'rackwatch-cluster' },
      ...this.#options.sources.map(({ profile }) => profile.dashboards),
    );
  }

  /** The verdicts of the last day. */
  get history(): VerdictHistory {
    return this.#assessment.history;
  }

  /** Configured mapping from the addresses of OVN database servers to members. */
  get serverMembers(): ServerMembers {
    return this.#assessment.serverMembers;
  }

  outlook(): Outlook {
    return this.#assessment.outlook({ facts: this.facts(), nowMs: this.#clock.now() });
  }

  deriveInsights(): Promise<readonly InsightResult[]> {
    return this.#assessment.derive({ facts: this.facts(), nowMs: this.#clock.now() });
  }

  /** Whether every configured target has been read at least once. Reads them if not. */
  async ready(): Promise<boolean> {
    const views = this.#pool.views();
    if (views.length > 0 && views.every((view) => view.newest)) return true;
    const read = await this.#pool.read(this.deadline());
    return read.every((view) => view.newest);
  }

  /** Applies the changed file, or throws and keeps the old configuration. */
  reload(): Promise<void> {
    // All calls during a running reload share one further reload, so the file is read after the last of these calls.
    this.#nextReload ??= this.#reloading.then(() => {
      this.#nextReload = undefined;
      const reloading = this.#reloadNow();
      this.#reloading = reloading.catch(() => undefined);
      return reloading;
    });
    return this.#nextReload;
  }

  async #reloadNow(): Promise<void> {
    try {
      if (!this.#options.configFile) throw new Error('there is no configuration file to reload');
      const { configFile, pick = (fullConfig) => fullConfig } = this.#options;
      const config = pick(
        loadConfig(configFile, this.#options.sources, this.#options.insights, (line) => this.log.warn(line)),
      );
      const oldPool = this.#pool;
      const newPool = this.#openPool(config, oldPool);
      this.#pool = newPool;
      for (const key of ['listen', 'web_config_file'] as const)
        if (config[key] !== this.#config[key]) this.log.warn(`the new ${key} takes effect at the next start`);
      this.#config = config;
      this.#assessment.configure(this.#settingsOf(config));
      this.log.level = config.log.level;
      this.#reload.successful = true;
      this.#reload.lastSuccessAt = this.#clock.now();
      this.log.info('configuration reloaded');
      this.#retired = Promise.all([this.#retired, oldPool.retire(newPool)]);
      await this.#retired;
    } catch (error) {
      this.#reload.successful = false;
      this.log.error(
        { reason: describeError(error, MAX_PROBLEMS_TEXT) },
        'configuration not reloaded; keeping the old one',
      );
      throw error;
    }
  }

  async close(): Promise<void> {
    await Promise.all([this.#pool.close(), this.#retired, this.#assessment.close()]);
  }

  #settingsOf(config: Config): AssessmentSettings {
    return {
      insights: configuredInsights(config, this.#options.insights),
      expectations: config.expectations,
      limits: config.limits,
      digests: settingsDigests(config, this.#options.sources),
      profiles: new Map(this.#options.sources.map(({ name, profile }) => [name, profile])),
    };
  }

  #openPool(config: Config, previous?: TargetPool): TargetPool {
    // The level of the main logger changes only after a successful reload, so the new pool gets its own logger.
    const log = previous ? this.log.child({}, { level: config.log.level }) : this.log;
    return new TargetPool(configuredSources(config, this.#options.sources), { log, clock: this.#clock }, previous);
  }

  /**
   * Only unfiltered scrapes and `?source=rackwatch` include insights and process metrics, because other scrapes cover
   * only a part of the cluster.
   */
  async #render(views: readonly TargetView[], filter: TargetFilter): Promise<Buffer[]> {
    const hasSelf = filter.targets.length === 0 && (filter.sources.length === 0 || filter.sources.includes(SELF));
    // All calls below get the same list of views, so that the facts are joined only once.
    const [allViews, nowMs] = [this.#pool.views(), this.#clock.now()];
    const conclusions = hasSelf
      ? {
          verdict: this.#assessment.verdict(allViews, nowMs),
          readiness: await this.#assessment.readiness(allViews, nowMs),
          emitExpectations: (emit: Emit) => this.#assessment.emitExpectations(emit),
        }
      : undefined;
    const insights = hasSelf ? await this.#assessment.derive({ facts: factsView(allViews), nowMs }) : [];
    await yieldNow();
    const processErrors = this.#options.processErrors?.();
    const isDemo = this.demo !== undefined;
    const chunks = expose([
      renderSelfMetrics({ views, insights, reload: this.#reload, isDemo, processErrors, conclusions }),
      ...views.flatMap((view) => view.snapshot?.texts ?? []),
      ...insights.flatMap((insight) => insight.text ?? []),
    ]);
    return hasSelf ? [...chunks, Buffer.from(await this.registry.metrics())] : chunks;
  }
}
