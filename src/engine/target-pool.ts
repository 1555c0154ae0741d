import type { Clock } from './clock.ts';
import { describeError, SourceError } from './errors.ts';
import type { AnySource, Derived, DiscoveredAddress, Io, MemberNames, SourceSettings } from './source.ts';
import { type DescribedTarget, SourceRuntime } from './source-runtime.ts';
import type { Target, TargetView } from './target.ts';

/** A configured source before it is opened. */
export interface ConfiguredSource {
  readonly source: AnySource;
  readonly settings: SourceSettings;
  /** Maps the name of a host in this source to the name of the configured member. */
  readonly members?: ReadonlyMap<string, string>;
  /** Changes whenever a setting or file of the source changes. If absent, every reload reopens the source. */
  readonly fingerprint?: string;
}

/** An empty list selects everything. */
export interface TargetFilter {
  readonly sources: readonly string[];
  readonly targets: readonly string[];
}

export const allTargets: TargetFilter = { sources: [], targets: [] };

export interface FreshRead {
  /** The results of all targets, also of the sources that were not read. */
  readonly views: readonly TargetView[];
  /** Why a source may have returned old data, by source name. */
  readonly failures: ReadonlyMap<string, string>;
}

export interface PoolOptions extends Io {
  /** Computes from all facts what each source learns, by its name. It gets the members that were matched earlier. */
  readonly derive?: (views: readonly TargetView[], earlier: MemberNames) => ReadonlyMap<string, Derived>;
}

/** The opened sources and their current targets. */
export class TargetPool {
  readonly #runtimes: SourceRuntime[] = [];
  readonly #clock: Clock;
  readonly #derive: PoolOptions['derive'];
  readonly #pendingReads = new Set<Promise<unknown>>();
  #isClosed = false;

  /** @param previous the pool before a reload; its open sources are reused if their fingerprint is unchanged */
  constructor(configured: readonly ConfiguredSource[], { derive, ...io }: PoolOptions, previous?: TargetPool) {
    this.#clock = io.clock;
    this.#derive = derive;
    const oldRuntimes = previous ? previous.#runtimes : [];
    try {
      for (const { source, settings, members = new Map<string, string>(), fingerprint } of configured) {
        const reusable = oldRuntimes.find((old) => fingerprint !== undefined && old.fingerprint === fingerprint);
        this.#runtimes.push(reusable ?? new SourceRuntime(source, { ...settings, members }, io, fingerprint));
      }
    } catch (error) {
      void this.#closeExcept(oldRuntimes);
      throw error;
    }
    for (const runtime of this.#runtimes) if (oldRuntimes.includes(runtime)) runtime.retryLogins();
  }

  /** Reads the selected targets, including newly discovered ones. @param deadline monotonic time in milliseconds */
  read(deadline: number, filter: TargetFilter = allTargets): Promise<readonly TargetView[]> {
    return this.#track(this.#readAll(deadline, filter, (target) => target.read(deadline)));
  }

  /**
   * Like `read`, and makes `readUnscraped` skip these targets for one interval.
   * @param onResult called at the end of each cycle, even after the deadline
   */
  scrape(deadline: number, filter: TargetFilter, onResult?: () => void): Promise<readonly TargetView[]> {
    return this.#track(this.#readAll(deadline, filter, (target) => target.scrape(deadline, onResult)));
  }

  /**
   * Reads the targets that nobody has scraped within the interval, and returns whether there are any.
   * @param intervalMs time until the next call, and the longest time to wait
   * @param onResult as for `scrape`
   */
  async readUnscraped(intervalMs: number, onResult?: () => void): Promise<boolean> {
    const deadline = this.#clock.monotonic() + intervalMs;
    let hasRead = false;
    const read = async (target: Target) => {
      if (target.wasScrapedWithin(intervalMs)) return;
      hasRead = true;
      await target.read(deadline, onResult);
    };
    await this.#track(this.#readAll(deadline, allTargets, read));
    return hasRead;
  }

  /** Reads data of these sources that are newer than this call. Waits for each target until its own timeout. */
  readAfresh(sources: readonly string[]): Promise<FreshRead> {
    return this.#track(this.#readAfresh(sources));
  }

  /** The last results. Does not read the targets. */
  views(filter: TargetFilter = allTargets): readonly TargetView[] {
    return this.#targets(filter).map((target) => target.view());
  }

  /** Describes the reachable targets. Omits targets whose description fails. */
  async describe(): Promise<readonly DescribedTarget[]> {
    return (await Promise.all(this.#runtimes.map((runtime) => runtime.describe()))).flat();
  }

  async finishReads(): Promise<void> {
    await Promise.all(this.#runtimes.map((runtime) => runtime.finishReads()));
  }

  /** Reads an address that is not configured. @throws SourceError `not_found` if the source cannot probe */
  probe(source: string, address: string, module: string, deadline: number): Promise<TargetView> {
    return this.#track(this.#probe(source, address, module, deadline));
  }

  /** Addresses for the service discovery of Prometheus. @throws SourceError `not_found`, like `probe` */
  discover(source: string): readonly DiscoveredAddress[] {
    return this.#runtime(source).discover();
  }

  get sources(): readonly string[] {
    return this.#runtimes.map((runtime) => runtime.source.name);
  }

  /** Waits for running reads and closes the sources that the next pool does not reuse. */
  async retire(next: TargetPool): Promise<void> {
    await Promise.allSettled(this.#pendingReads);
    await this.#closeExcept(next.#runtimes);
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.#closeExcept([]);
  }

  async #closeExcept(runtimesToKeep: readonly SourceRuntime[]): Promise<void> {
    const unusedRuntimes = this.#runtimes.filter((runtime) => !runtimesToKeep.includes(runtime));
    await Promise.allSettled(unusedRuntimes.map((runtime) => runtime.close()));
  }

  /** Reads a source once more if it has learned something, such as the members for its labels. */
  async #readAll(
    deadline: number,
    filter: TargetFilter,
    read: (target: Target) => Promise<void>,
  ): Promise<readonly TargetView[]> {
    await this.#readTargets(deadline, filter, read);
    const earlier = new Map(this.#runtimes.map(({ matchedMembers, source }) => [source.name, matchedMembers]));
    const derived = this.#isClosed ? undefined : this.#derive?.(this.views(), earlier);
    const sources = this.#runtimes
      .filter((runtime) => runtime.learn(derived?.get(runtime.source.name)))
      .map(({ source }) => source.name)
      .filter((name) => filter.sources.length === 0 || filter.sources.includes(name));
    if (sources.length > 0)
      await this.#readTargets(deadline, { ...filter, sources }, (target) => target.read(deadline));
    return this.views(filter);
  }

  async #readTargets(deadline: number, filter: TargetFilter, read: (target: Target) => Promise<void>): Promise<void> {
    const startedTargets = new Set<Target>();
    let pendingRead: Promise<void> | undefined;
    // A cycle can discover new targets. If many cycles end at the same time, look for new targets only once.
    const scheduleRead = () => (pendingRead ??= Promise.resolve().then(readNewTargets));
    const readNewTargets = async (): Promise<void> => {
      pendingRead = undefined;
      if (this.#isClosed || this.#clock.monotonic() >= deadline) return;
      const newTargets = this.#targets(filter).filter((target) => !startedTargets.has(target));
      for (const target of newTargets) startedTargets.add(target);
      await Promise.all(newTargets.map((target) => read(target).then(scheduleRead)));
    };
    await readNewTargets();
  }

  async #readAfresh(sources: readonly string[]): Promise<FreshRead> {
    const failures = new Map<string, string>();
    const runtimes = this.#runtimes.filter(({ source }) => sources.includes(source.name));
    // All sources wait for the slowest cache, so that their data are as new as possible.
    await Promise.all(
      runtimes.map((runtime) =>
        runtime.expireCaches().catch((error: unknown) => failures.set(runtime.source.name, describeError(error))),
      ),
    );
    await this.#readAll(Number.POSITIVE_INFINITY, { sources, targets: [] }, (target) => target.readAfresh());
    return { views: this.views(), failures };
  }

  async #probe(source: string, address: string, module: string, deadline: number): Promise<TargetView> {
    const target = this.#runtime(source).probe(address, module);
    await target.read(deadline);
    return target.view();
  }

  #track<T>(read: Promise<T>): Promise<T> {
    const tracked = read.finally(() => this.#pendingReads.delete(tracked));
    this.#pendingReads.add(tracked);
    return tracked;
  }

  #runtime(source: string): SourceRuntime {
    const runtime = this.#runtimes.find((candidate) => candidate.source.name === source);
    if (!runtime) throw new SourceError('not_found', `source ${source} is not configured`);
    return runtime;
  }

  #targets({ sources, targets }: TargetFilter): Target[] {
    return this.#runtimes
      .filter(({ source }) => sources.length === 0 || sources.includes(source.name))
      .flatMap((runtime) => runtime.targets())
      .filter((target) => targets.length === 0 || targets.includes(target.name));
  }
}
