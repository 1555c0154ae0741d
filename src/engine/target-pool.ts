import type { Clock } from './clock.ts';
import { SourceError } from './errors.ts';
import type { AnySource, Discovered, Io, OpenSource, SourceSettings, TargetDescription, TargetSpec } from './source.ts';
import { Target, type TargetInput, type TargetView } from './target.ts';

/** A configured source before it is opened. */
export interface ConfiguredSource {
  readonly source: AnySource;
  readonly settings: SourceSettings;
  /** Maps the name of a host in this source to the name of the configured member. */
  readonly members?: ReadonlyMap<string, string>;
  /** Changes with any setting or file of the source. Without it, the source is always reopened by a reload. */
  readonly fingerprint?: string;
}

/** An empty list selects everything. */
export interface TargetFilter {
  readonly sources: readonly string[];
  readonly targets: readonly string[];
}

export const everything: TargetFilter = { sources: [], targets: [] };

export interface DescribedTarget extends TargetDescription {
  readonly source: string;
  readonly target: string;
}

/** An opened source with a Target for each of its current specs. */
class SourceRuntime {
  readonly source: AnySource;
  readonly fingerprint: string | undefined;
  readonly #settings: TargetInput['settings'];
  readonly #io: Io;
  readonly #open: OpenSource<unknown>;
  #targets = new Map<TargetSpec<unknown>, Target>();
  readonly #probed = new WeakMap<TargetSpec<unknown>, Target>();

  constructor(source: AnySource, settings: TargetInput['settings'], io: Io, fingerprint?: string) {
    this.source = source;
    this.fingerprint = fingerprint;
    this.#settings = settings;
    this.#io = { ...io, log: io.log.child({ source: source.name }) };
    this.#open = source.open(settings, this.#io);
  }

  targets(): readonly Target[] {
    const specs = this.#open.targets();
    if (specs.length !== this.#targets.size || !specs.every((spec) => this.#targets.has(spec)))
      this.#targets = new Map(specs.map((spec) => [spec, this.#targets.get(spec) ?? this.#create(spec)]));
    return [...this.#targets.values()];
  }

  probe(address: string, module: string): Target {
    if (!this.#open.probe) throw new SourceError('not_found', `source ${this.source.name} does not support probes`);
    const spec = this.#open.probe(address, module);
    const target = this.#probed.get(spec) ?? this.#create(spec);
    this.#probed.set(spec, target);
    return target;
  }

  discover(): readonly Discovered[] {
    if (!this.#open.discover)
      throw new SourceError('not_found', `source ${this.source.name} does not support service discovery`);
    return this.#open.discover();
  }

  async describe(): Promise<readonly DescribedTarget[]> {
    this.targets();
    const descriptions = [...this.#targets].map(async ([{ client, name, scope }, target]) => {
      const signal = AbortSignal.timeout(this.#settings.timeout);
      const pending = target.view().up ? this.source.describe?.({ client, scope, signal }) : undefined;
      const description = await pending?.catch(() => undefined);
      return description ? [{ ...description, source: this.source.name, target: name }] : [];
    });
    return (await Promise.all(descriptions)).flat();
  }

  close(): Promise<void> {
    return this.#open.close();
  }

  #create(spec: TargetSpec<unknown>): Target {
    return new Target({ ...this.#io, source: this.source, spec, settings: this.#settings });
  }
}

/** The opened sources and their current targets. */
export class TargetPool {
  readonly #runtimes: SourceRuntime[] = [];
  readonly #clock: Clock;
  readonly #reads = new Set<Promise<unknown>>();

  /** @param previous pool from which sources with the same fingerprint are taken over */
  constructor(configured: readonly ConfiguredSource[], io: Io, previous?: TargetPool) {
    this.#clock = io.clock;
    const oldRuntimes = previous ? previous.#runtimes : [];
    try {
      for (const { source, settings, members = new Map<string, string>(), fingerprint } of configured) {
        const unchanged = oldRuntimes.find((old) => fingerprint !== undefined && old.fingerprint === fingerprint);
        this.#runtimes.push(unchanged ?? new SourceRuntime(source, { ...settings, members }, io, fingerprint));
      }
    } catch (error) {
      void this.#closeExcept(oldRuntimes);
      throw error;
    }
  }

  /** Reads the selected targets, also those discovered meanwhile. @param deadline monotonic time in milliseconds */
  read(deadline: number, filter: TargetFilter = everything): Promise<readonly TargetView[]> {
    return this.#track(this.#readAll(deadline, filter));
  }

  /** The last results. Does not read the targets. */
  views(filter: TargetFilter = everything): readonly TargetView[] {
    return this.#targets(filter).map((target) => target.view());
  }

  /** Describes the reachable targets. Omits targets whose description fails. */
  async describe(): Promise<readonly DescribedTarget[]> {
    return (await Promise.all(this.#runtimes.map((runtime) => runtime.describe()))).flat();
  }

  /** Reads an address that is not configured. @throws SourceError `not_found` if the source cannot probe */
  probe(source: string, address: string, module: string, deadline: number): Promise<TargetView> {
    return this.#track(this.#probe(source, address, module, deadline));
  }

  /** Addresses for the service discovery of Prometheus. @throws SourceError `not_found`, like `probe` */
  discover(source: string): readonly Discovered[] {
    return this.#runtime(source).discover();
  }

  get sources(): readonly string[] {
    return this.#runtimes.map((runtime) => runtime.source.name);
  }

  /** Waits for running reads and closes the sources that the next pool has not taken over. */
  async retire(next: TargetPool): Promise<void> {
    await Promise.allSettled(this.#reads);
    await this.#closeExcept(next.#runtimes);
  }

  close(): Promise<void> {
    return this.#closeExcept([]);
  }

  async #closeExcept(retained: readonly SourceRuntime[]): Promise<void> {
    const retired = this.#runtimes.filter((runtime) => !retained.includes(runtime));
    await Promise.allSettled(retired.map((runtime) => runtime.close()));
  }

  async #readAll(deadline: number, filter: TargetFilter): Promise<readonly TargetView[]> {
    const started = new Set<Target>();
    let nextCheck: Promise<void> | undefined;
    // A cycle can discover new targets. If many cycles end at the same time, look for new targets only once.
    const checkAgain = () => (nextCheck ??= Promise.resolve().then(readNewTargets));
    const readNewTargets = async (): Promise<void> => {
      nextCheck = undefined;
      if (this.#clock.monotonic() >= deadline) return;
      const newTargets = this.#targets(filter).filter((target) => !started.has(target));
      for (const target of newTargets) started.add(target);
      await Promise.all(newTargets.map((target) => target.read(deadline).then(checkAgain)));
    };
    await readNewTargets();
    return this.views(filter);
  }

  async #probe(source: string, address: string, module: string, deadline: number): Promise<TargetView> {
    const target = this.#runtime(source).probe(address, module);
    await target.read(deadline);
    return target.view();
  }

  #track<T>(read: Promise<T>): Promise<T> {
    const tracked = read.finally(() => this.#reads.delete(tracked));
    this.#reads.add(tracked);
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
