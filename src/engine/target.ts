import { waitAtMost } from './clock.ts';
import { runCycle } from './cycle.ts';
import { codeOf, describeError, type ErrorCode } from './errors.ts';
import { type KeptRead, keepUnread, withKept } from './kept-reads.ts';
import { createMemory, type Memory } from './memory.ts';
import { merge } from './merge.ts';
import {
  type CollectorRead,
  failedRead,
  hasAnswered,
  hasTimedOut,
  isExposed,
  isRefusal,
  isUnexpected,
  type Snapshot,
  wasRefused,
  withReads,
} from './snapshot.ts';
import type { AnySource, Collector, Io, TargetSettings, TargetSpec } from './source.ts';

export interface TargetInput extends Io {
  readonly source: Pick<AnySource, 'name' | 'collectors'> & Partial<Pick<AnySource, 'profile'>>;
  readonly spec: TargetSpec<unknown>;
  /** The common settings and the source's own configuration keys. */
  readonly settings: TargetSettings & Record<string, unknown>;
}

/** How long ago the first cycle without an answer started, and the next answer came. */
export interface Silence {
  readonly fromSeconds: number;
  readonly toSeconds: number;
}

/** The state of a target at one moment, such as a scrape. */
export interface TargetView {
  readonly source: string;
  readonly target: string;
  /** The last cycle in which a collector succeeded, with the last values of what it lacks. Nothing is older than `maxAgeMs`. */
  readonly snapshot?: Snapshot;
  /** The result of the last cycle, successful or not. */
  readonly lastCycle?: Snapshot;
  readonly up: boolean;
  readonly ageSeconds?: number;
  /** Time since its first answer. A restart, or a reload that changes its source, begins it anew. */
  readonly watchedMs?: number;
  /** `stale_after`. */
  readonly maxAgeMs: number;
  /** Age of `lastCycle`, if it has failed. */
  readonly failureAgeSeconds?: number;
  /** Time since the start of the first cycle after its last answer, whether that cycle has failed or still runs. */
  readonly unansweredSeconds?: number | undefined;
  /** Set if it has answered again after a failed cycle. */
  readonly lastSilence?: Silence | undefined;
  /** Set if no cycle has ended within `stale_after`, because nobody asked for one. `up` is then out of date. */
  readonly isOutdated?: true;
  /** Set if the last cycle has failed or timed out while this process was short of CPU time: the time since its start. */
  readonly starvedAgeSeconds?: number | undefined;
  /** A cycle is running. If the target has gone silent, its last answer looks current until that cycle times out. */
  readonly isBeingRead?: true;
  readonly isEmpty?: true;
  readonly notes?: readonly string[] | undefined;
  readonly errorCounts: ReadonlyMap<string, ReadonlyMap<ErrorCode, number>>;
}

/** The age of the oldest facts of a collector, or that of the snapshot. */
export function ageMsOf({ ageSeconds = 0, snapshot }: TargetView, read?: CollectorRead): number {
  const keptMs = snapshot && read?.keptAt !== undefined ? snapshot.takenAt - read.keptAt : 0;
  return Math.round(1000 * ageSeconds + keptMs);
}

/** For a target that is down: the kind of socket that has refused its connection. */
export function closedSocketOf({ lastCycle, up }: TargetView): 'tcp' | 'unix' | undefined {
  const message = up ? undefined : lastCycle?.outcomes.find(isRefusal)?.failure?.message;
  if (message === undefined) return undefined;
  return message.includes('ECONNREFUSED /') ? 'unix' : 'tcp';
}

/** How long a scrape waits for a target whose last cycle timed out. */
const GRACE_AFTER_TIMEOUT_MS = 500;

const MAX_REST_MS = 60_000;

/** A scrape can be this much early for `min_age`, or late for `read_interval`, because scrapes do not arrive at exact intervals. */
const jitterOf = (intervalMs: number): number => Math.min(0.1 * intervalMs, 2000);

/** A target with its last snapshot. Scrapes start its cycles, and concurrent scrapes share one cycle. */
export class Target {
  readonly name: string;
  readonly #input: TargetInput & { readonly memory: Memory };
  readonly #collectors: readonly Collector<unknown, object>[];
  readonly #errorCounts = new Map<string, Map<ErrorCode, number>>();
  #exposed: { readonly cycle: Snapshot; readonly kept: readonly KeptRead[]; readonly snapshot: Snapshot } | undefined;
  #kept: readonly KeptRead[] = [];
  #lastCycle: Snapshot | undefined;
  #runningCycle: Promise<void> | undefined;
  #startedAt = Number.NEGATIVE_INFINITY;
  #scrapedAt = Number.NEGATIVE_INFINITY;
  #firstAnswerAt: number | undefined;
  #unansweredSince: number | undefined;
  #lastSilence: { readonly from: number; readonly to: number } | undefined;
  #starvedAt: number | undefined;
  #restsUntil = Number.NEGATIVE_INFINITY;

  constructor(input: TargetInput) {
    this.name = input.spec.name;
    const memory = input.memoryOf?.(input.source.name, this.name) ?? createMemory();
    this.#input = { ...input, memory, log: input.log.child({ target: input.spec.name }) };
    this.#collectors = collectorsOf(input);
  }

  /**
   * Starts a cycle or waits for the running one, unless the last one started less than `min_age` ago. Never rejects.
   * @param deadline when to stop waiting, in milliseconds of the monotonic clock
   * @param onResult called when the cycle ends, even after the deadline
   */
  async read(deadline: number, onResult?: () => void): Promise<void> {
    if (!this.#runningCycle && this.#isTooEarly()) return;
    this.#runningCycle ??= this.#refresh();
    if (onResult) void this.#runningCycle.then(onResult);
    const waitMs = this.#maxWaitMs(deadline);
    if (waitMs > 0) await waitAtMost(this.#runningCycle, waitMs);
  }

  /** Like `read`, for a scrape. */
  scrape(deadline: number, onResult?: () => void): Promise<void> {
    this.#scrapedAt = this.#input.clock.monotonic();
    return this.read(deadline, onResult);
  }

  wasScrapedWithin(intervalMs: number): boolean {
    return this.#input.clock.monotonic() - this.#scrapedAt < intervalMs + jitterOf(intervalMs);
  }

  /** Runs a cycle that starts after this call, regardless of `min_age`, and waits for its end. Never rejects. */
  async readAfresh(): Promise<void> {
    await this.#runningCycle;
    this.#runningCycle ??= this.#refresh();
    await this.#runningCycle;
  }

  /** Makes the next read start a cycle, regardless of `min_age`. */
  expire(): void {
    this.#startedAt = Number.NEGATIVE_INFINITY;
  }

  view(): TargetView {
    const { clock, settings, source } = this.#input;
    const failed = this.#lastCycle && !hasAnswered(this.#lastCycle) ? this.#lastCycle : undefined;
    const nowMs = clock.monotonic();
    const secondsSince = (at?: number) => (at === undefined ? undefined : (nowMs - at) / 1000);
    const silence = this.#lastSilence;
    const view: TargetView = {
      source: source.name,
      target: this.name,
      errorCounts: this.#errorCounts,
      notes: this.#input.spec.notes?.(),
      maxAgeMs: settings.stale_after,
      watchedMs: this.#firstAnswerAt === undefined ? 0 : clock.monotonic() - this.#firstAnswerAt,
      unansweredSeconds: secondsSince(this.#unansweredSince),
      lastSilence: silence && { fromSeconds: (nowMs - silence.from) / 1000, toSeconds: (nowMs - silence.to) / 1000 },
      starvedAgeSeconds: secondsSince(this.#starvedAt),
      ...(this.#lastCycle ? { lastCycle: this.#lastCycle } : {}),
      ...(this.#isOutdated() ? { isOutdated: true } : {}),
      ...(this.#runningCycle ? { isBeingRead: true } : {}),
      ...(this.#input.spec.isEmpty?.() ? { isEmpty: true } : {}),
      ...(failed ? { failureAgeSeconds: (clock.monotonic() - failed.takenAt) / 1000 } : {}),
      up: this.#lastCycle !== undefined && !failed,
    };
    if (!this.#exposed || !this.#isRecent(this.#exposed.cycle)) return view;
    const { cycle, kept } = this.#exposed;
    if (!kept.every(this.#isRecent)) this.#expose(cycle, kept.filter(this.#isRecent));
    return merge(view, { snapshot: this.#exposed.snapshot, ageSeconds: (clock.monotonic() - cycle.takenAt) / 1000 });
  }

  readonly #isRecent = ({ takenAt }: { readonly takenAt: number }): boolean =>
    this.#input.clock.monotonic() - takenAt < this.#input.settings.stale_after;

  #expose(cycle: Snapshot, kept: readonly KeptRead[]): void {
    this.#exposed = { cycle, kept, snapshot: withKept(cycle, kept) };
  }

  #isTooEarly(): boolean {
    const { clock, settings } = this.#input;
    return (
      clock.monotonic() < Math.max(this.#restsUntil, this.#startedAt + settings.min_age - jitterOf(settings.min_age))
    );
  }

  #isOutdated(): boolean {
    return this.#lastCycle !== undefined && !this.#isRecent(this.#lastCycle);
  }

  #maxWaitMs(deadline: number): number {
    if (this.#input.spec.background && this.#lastCycle && !this.#isOutdated()) return 0;
    const timedOut = this.#starvedAt !== undefined || (this.#lastCycle && hasTimedOut(this.#lastCycle));
    const remainingMs = deadline - this.#input.clock.monotonic();
    return timedOut ? Math.min(remainingMs, GRACE_AFTER_TIMEOUT_MS) : remainingMs;
  }

  /** Never rejects: an unexpected error counts as a failure of all collectors. */
  async #refresh(): Promise<void> {
    const { clock, log, source, watchCpu } = this.#input;
    const startedAt = clock.monotonic();
    this.#startedAt = startedAt;
    this.#unansweredSince ??= startedAt;
    const wasShortOfCpu = watchCpu?.();
    let snapshot: Snapshot;
    try {
      snapshot = await this.#runWithinConcurrencyLimit(wasShortOfCpu);
    } catch (error) {
      snapshot = this.#createFailedSnapshot(error);
    }
    this.#runningCycle = undefined;
    const blamesTarget = !hasAnswered(snapshot) || source.profile?.mayRestOnTimeout?.(snapshot.facts) === true;
    // The error of a cluster may be that of one server, while the others have timed out.
    const isProved = this.#input.spec.name !== 'cluster' && wasRefused(snapshot);
    const isStarved = (blamesTarget || hasTimedOut(snapshot)) && !isProved && wasShortOfCpu?.() === true;
    this.#starvedAt = isStarved ? startedAt : undefined;
    // Another cycle at once would fail too, and leave no CPU time for the other targets and the pages.
    if (isStarved) this.#restsUntil = snapshot.takenAt + Math.min(MAX_REST_MS, 2 * (snapshot.takenAt - startedAt));
    if (isStarved && blamesTarget) log.warn('collection discarded: rackwatch is short of CPU time');
    else this.#accept(snapshot);
  }

  #accept(snapshot: Snapshot): void {
    this.#kept = keepUnread(this.#kept, this.#lastCycle, snapshot).filter(this.#isRecent);
    if (hasAnswered(snapshot)) this.#noteAnswer(snapshot.takenAt);
    this.#lastCycle = snapshot;
    for (const { collector, failure } of snapshot.outcomes) if (failure) this.#countError(collector, failure.code);
    // After a failed cycle, the old values stay exposed until `stale_after`. A collector that reports the silence of
    // its target replaces them.
    if (snapshot.outcomes.some(isExposed)) this.#expose(snapshot, hasAnswered(snapshot) ? this.#kept : []);
    this.#logFailures(snapshot);
  }

  #noteAnswer(at: number): void {
    this.#firstAnswerAt ??= at;
    if (this.#lastCycle && !hasAnswered(this.#lastCycle))
      this.#lastSilence = { from: this.#unansweredSince ?? at, to: at };
    this.#unansweredSince = undefined;
  }

  async #runWithinConcurrencyLimit(wasShortOfCpu: (() => boolean) | undefined): Promise<Snapshot> {
    const release = await this.#input.spec.acquireSlot?.();
    try {
      return await runCycle(merge(this.#input, { wasShortOfCpu }), this.#collectors);
    } finally {
      release?.();
    }
  }

  #createFailedSnapshot(error: unknown): Snapshot {
    const failure = { code: codeOf(error), message: describeError(error) };
    const outcomes = this.#collectors.map(({ name, provesReachable = true }) => ({
      collector: name,
      durationSeconds: 0,
      duplicates: 0,
      provesReachable,
      failure,
    }));
    const { clock, log, source } = this.#input;
    log.error({ err: error }, 'unexpected error in a collection cycle');
    const takenAt = clock.monotonic();
    const snapshot = { source: source.name, target: this.name, takenAt, durationSeconds: 0, outcomes, texts: [] };
    return withReads(snapshot, this.#collectors.map(failedRead));
  }

  #countError(collector: string, code: ErrorCode): void {
    const counts = this.#errorCounts.getOrInsertComputed(collector, () => new Map<ErrorCode, number>());
    counts.set(code, (counts.get(code) ?? 0) + 1);
  }

  /** Logs one line per failed cycle. Clients and collectors do not log errors themselves. */
  #logFailures({ outcomes }: Snapshot): void {
    const { log } = this.#input;
    const failures = outcomes.flatMap(({ collector, failure }) =>
      isUnexpected(failure) ? [{ collector, ...failure }] : [],
    );
    if (failures.length > 0) log.warn({ failures }, 'collection failed');
    const duplicateCounts = outcomes.flatMap(({ collector, duplicates }) =>
      duplicates > 0 ? [{ collector, duplicates }] : [],
    );
    if (duplicateCounts.length > 0) log.debug({ repeated: duplicateCounts }, 'dropped duplicate series');
  }
}

/** The enabled collectors for this kind of target. */
const collectorsOf = ({ settings, source, spec }: TargetInput): readonly Collector<unknown, object>[] =>
  source.collectors.filter(
    (collector) =>
      collector.scope === spec.scope &&
      settings.collectors[collector.name] !== false &&
      collector.isNeeded?.(settings) !== false,
  );
