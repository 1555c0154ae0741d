import { dirname } from 'node:path';
import type { Logger } from 'pino';
import { isDashboardUsed } from './checks/framework/dashboard-sources.ts';
import { configuredSources } from './config/load.ts';
import { keysOfStart, Reloader, type ReloadOptions } from './config/reloader.ts';
import { type Config, configSchema } from './config/schema.ts';
import { defaultStateFile } from './config/state-location.ts';
import { type CompareFiles, DeliveryWatcher } from './delivery/watcher.ts';
import { type Clock, type MonotonicMs, systemClock, type WallMs, wallOffset } from './engine/clock.ts';
import type { CpuWatch } from './engine/cpu-shortage.ts';
import type { DemoControls } from './engine/demo-controls.ts';
import { describeError } from './engine/errors.ts';
import { type FactsView, factsView } from './engine/insight.ts';
import type { DiscoveredAddress } from './engine/source.ts';
import type { DescribedTarget } from './engine/source-runtime.ts';
import type { TargetView } from './engine/target.ts';
import { allTargets, type FreshRead, type PoolOptions, type TargetFilter, TargetPool } from './engine/target-pool.ts';
import type { InsightResult } from './insights/run-insight.ts';
import { deriveForSources } from './model/derived.ts';
import type { FailureImpact } from './model/redundancy/next-failure/next-failure.ts';
import { freshSources } from './preflight/coverage.ts';
import type { Preflight } from './preflight/preflight.ts';
import type { LinkBases } from './telemetry/alert-links.ts';
import type { ProcessErrors } from './telemetry/process-metrics.ts';
import { Scraper, SELF_SOURCE } from './telemetry/scraper.ts';
import { Evaluator } from './verdict/evaluator.ts';
import type { Verdict } from './verdict/incidents/verdict.ts';
import { evaluatorSettingsOf } from './verdict/settings.ts';
import { UpdateSchedule } from './verdict/update-schedule.ts';

export interface AppOptions extends ReloadOptions {
  readonly config: Config;
  readonly clock?: Clock;
  /** Only `serve` writes the state file. Other commands just read it. */
  readonly writesStateFile?: boolean;
  /** Commands that read once have none, because they could not repeat a read that it discards. */
  readonly watchCpu?: CpuWatch | undefined;
  readonly compareFiles?: CompareFiles | undefined;
  readonly processErrors?: () => ProcessErrors;
  /** Marks the status page as simulated and adds controls to it. */
  readonly demo?: DemoControls;
}

/** Time reserved within the scrape timeout for rendering and sending the response. */
const RESPONSE_RESERVE_MS = 500;

/** The application without HTTP and CLI. It connects the targets of the current configuration with the evaluator. */
export class App {
  readonly demo: DemoControls | undefined;
  readonly log: Logger;
  readonly delivery: DeliveryWatcher;
  readonly #options: AppOptions;
  readonly #clock: Clock;
  readonly #reloader: Reloader;
  #config: Config;
  #wallOffset: number;
  #pool: TargetPool;
  #oldPoolsClosed: Promise<unknown> = Promise.resolve();
  readonly #evaluator: Evaluator;
  readonly #updates: UpdateSchedule;
  readonly #scraper: Scraper;

  readonly #readHealth = () => this.#scraper.readHealth();
  #linksOf: (config: Config) => LinkBases = () => ({});
  readonly #links = new WeakMap<Config, LinkBases>();

  constructor(options: AppOptions) {
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#wallOffset = wallOffset(this.#clock);
    this.#config = options.config;
    this.demo = options.demo;
    this.log = options.log;
    this.delivery = new DeliveryWatcher(
      () => this.#config,
      this.#clock,
      this.log,
      () => this.#evaluator.memoryOf(SELF_SOURCE, ''),
      options.compareFiles,
    );
    this.#reloader = new Reloader(options, this.#clock, (config) => this.#apply(config));
    const { writesStateFile = false, log } = options;
    const settings = evaluatorSettingsOf(options.config, options, this.delivery, this.#readHealth);
    const defaultFolder = options.config.file && dirname(defaultStateFile(options.config.file));
    this.#evaluator = new Evaluator(settings, { log, writesStateFile, defaultFolder, clock: this.#clock });
    this.#pool = this.#openPool(options.config);
    this.#updates = new UpdateSchedule(this.#clock, () => this.#update());
    this.#scraper = new Scraper({
      evaluator: this.#evaluator,
      updates: this.#updates,
      pool: () => this.#pool,
      now: () => this.#now(),
      exportsOnlyUsed: () => this.#config.only_used_metrics,
      links: () => this.#links.getOrInsertComputed(this.#config, this.#linksOf),
      status: { isDemo: this.demo !== undefined, reload: this.#reloader.state, readErrors: options.processErrors },
    });
  }

  /** Completes the links in notifications, once the address of the web UI is known. */
  linkWith(linksOf: (config: Config) => LinkBases): void {
    this.#linksOf = linksOf;
    this.#links.delete(this.#config);
  }

  get registry(): Scraper['registry'] {
    return this.#scraper.registry;
  }

  get config(): Config {
    return this.#config;
  }

  get configSchema(): ReturnType<typeof configSchema> {
    return configSchema(this.#options.sources, this.#options.insights);
  }

  get configFile(): string | undefined {
    return this.#options.configFile;
  }

  /** Time at which a scrape with this timeout stops waiting for targets, in milliseconds of the monotonic clock. */
  deadline(timeoutMs = this.#config.scrape_timeout): MonotonicMs {
    return this.#clock.monotonic() + Math.max(timeoutMs - RESPONSE_RESERVE_MS, timeoutMs / 2);
  }

  /** Reads the targets, updates the state, and returns the text of `/metrics`. */
  scrape(deadline: MonotonicMs, filter: TargetFilter = allTargets, isAbandoned = () => false): Promise<Buffer[]> {
    return this.#scraper.scrape(deadline, filter, isAbandoned);
  }

  /** Records a scrape from outside. `scrape` does not, because commands call it too. */
  recordScrape(isFromPrometheus: boolean): void {
    this.delivery.recordScrape(isFromPrometheus);
  }

  /** Reads all targets once. Unlike a scrape, it neither updates the state nor suspends `readUnscraped`. */
  async read(deadline: MonotonicMs): Promise<void> {
    await this.#pool.read(deadline);
  }

  /** Reads the targets without a recent scrape, and updates the state. @param intervalMs time until the next call */
  async readUnscraped(intervalMs: number, signal: AbortSignal): Promise<void> {
    const hasRead = await this.#pool.readUnscraped(intervalMs, () => this.#updates.later());
    if (hasRead && !signal.aborted) this.update();
  }

  /** Runs the checks on the latest results, and updates the state. */
  update(): void {
    this.#updates.run(() => this.#update());
  }

  /** The time of an evaluation. After a step of the wall clock, it first moves the start of every running delay. */
  #now(): WallMs {
    const stepMs = wallOffset(this.#clock) - this.#wallOffset;
    this.#wallOffset += stepMs;
    if (stepMs !== 0) this.#evaluator.followClock(stepMs);
    return this.#clock.now();
  }

  #update(): void {
    try {
      this.#evaluator.update(this.#pool.views(), this.#now());
    } catch (error) {
      this.log.error({ reason: describeError(error) }, 'cannot evaluate the targets');
    }
  }

  /** Reads an address that is not a configured target. @throws SourceError if probing it is not allowed */
  probe(source: string, address: string, module: string, deadline: MonotonicMs): Promise<Buffer[]> {
    return this.#scraper.probe(source, address, module, deadline);
  }

  /** Addresses for the service discovery of Prometheus. */
  discover(source: string): readonly DiscoveredAddress[] {
    return this.#pool.discover(source);
  }

  /** Allowed values of `?source=`. */
  get sourceNames(): readonly string[] {
    return [...this.#pool.sources, SELF_SOURCE];
  }

  /** Returns the latest result of each target without starting a new read. */
  views(filter?: TargetFilter): readonly TargetView[] {
    return this.#pool.views(filter);
  }

  /** For `doctor`: reads the version, clock offset and recommended fixes of each reachable target (1 or 2 requests). */
  describe(): Promise<readonly DescribedTarget[]> {
    return this.#pool.describe();
  }

  /** Waits for the data that sources read in the background, such as that of SMART. */
  finishReads(): Promise<void> {
    return this.#pool.finishReads();
  }

  facts(): FactsView {
    return factsView(this.#pool.views());
  }

  /** The verdict on the latest results. Changes no state. */
  verdict(): Verdict {
    return this.#evaluator.verdict(this.#pool.views(), this.#now());
  }

  /** Whether the latest results allow a reboot of the member. @throws SourceError if there is no such member */
  preflight(member: string): Preflight {
    return this.#evaluator.preflight(this.#pool.views(), this.#now(), member);
  }

  /** Like `preflight`, but confirms a yes with data that are collected after this call. */
  async confirmedPreflight(member: string, read = () => this.readForPreflight()): Promise<Preflight> {
    const preliminary = this.preflight(member);
    if (preliminary.answer !== 'yes') return preliminary;
    const { failures, views } = await read();
    return this.#evaluator.preflight(views, this.#now(), member, failures);
  }

  /** Reads the sources that a preflight needs, regardless of `min_age`. */
  readForPreflight(): Promise<FreshRead> {
    return this.#pool.readAfresh(freshSources);
  }

  /** Dashboard UIDs by kind of thing, as declared by the sources, without those that `configure` does not write. */
  get dashboards(): Readonly<Record<string, string>> {
    const declared = this.#options.sources.flatMap(({ profile }) => Object.entries(profile.dashboards ?? {}));
    const written = declared.filter(([, uid]) => isDashboardUsed(uid, this.config.sources));
    return { finding: 'rackwatch-cluster', ...Object.fromEntries(written) };
  }

  /** What the pages show: the last result, and the past. */
  get evaluator(): Pick<
    Evaluator,
    'openOutages' | 'records' | 'weeklyReport' | 'rebootAnswers' | 'failureImpact' | 'serverMembers' | 'nameOfFault'
  > {
    return this.#evaluator;
  }

  failureImpact(): FailureImpact {
    return this.#evaluator.failureImpact({ facts: this.facts(), nowMs: this.#now() });
  }

  deriveInsights(): Promise<readonly InsightResult[]> {
    return this.#evaluator.deriveInsights(this.#evaluator.preview(this.#pool.views(), this.#now()));
  }

  /** Whether every configured target has been read at least once. If not, reads the targets and checks again. */
  async ready(): Promise<boolean> {
    const views = this.#pool.views();
    if (views.length > 0 && views.every((view) => view.lastCycle)) return true;
    const refreshedViews = await this.#pool.read(this.deadline());
    return refreshedViews.every((view) => view.lastCycle);
  }

  /** Reloads the configuration file. If that fails, throws and keeps the old configuration. */
  async reload(): Promise<void> {
    await this.#reloader.reload();
    // `configure` reloads rackwatch last, so Prometheus and Alertmanager may have new files too.
    await this.delivery.refresh();
  }

  /** Switches to a reloaded configuration at once. Resolves when the sources that it replaces are closed. */
  #apply(config: Config): Promise<unknown> {
    const oldPool = this.#pool;
    this.#pool = this.#openPool(config, oldPool);
    for (const key of keysOfStart)
      if (config[key] !== this.#config[key]) this.log.warn(`the new ${key} takes effect at the next start`);
    this.#config = config;
    this.#evaluator.configure(evaluatorSettingsOf(config, this.#options, this.delivery, this.#readHealth));
    this.log.level = config.log.level;
    this.#oldPoolsClosed = Promise.all([this.#oldPoolsClosed, oldPool.retire(this.#pool)]);
    return this.#oldPoolsClosed;
  }

  async close(): Promise<void> {
    // Closing the sources fails their running cycles, which must not be stored as faults.
    this.#updates.close();
    await Promise.all([this.#pool.close(), this.#oldPoolsClosed, this.#evaluator.close()]);
  }

  #openPool(config: Config, previous?: TargetPool): TargetPool {
    // The level of the main logger changes only after a successful reload, so the new pool gets its own logger.
    const log = previous ? this.log.child({}, { level: config.log.level }) : this.log;
    const options: PoolOptions = {
      log,
      clock: this.#clock,
      watchCpu: this.#options.watchCpu,
      memoryOf: this.#evaluator.memoryOf,
      derive: (views, earlier) =>
        deriveForSources(this.#evaluator.factsOf(views, this.#clock.now()), earlier, this.#evaluator.remembered),
    };
    return new TargetPool(configuredSources(config, this.#options.sources), options, previous);
  }
}
