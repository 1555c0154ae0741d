import { delay } from './clock.ts';
import { runCycle } from './cycle.ts';
import { codeOf, describeError, type ErrorCode } from './errors.ts';
import { isExposed, type Snapshot } from './snapshot.ts';
import type { AnySource, Collector, Io, TargetSettings, TargetSpec } from './source.ts';

export interface TargetInput extends Io {
  readonly source: Pick<AnySource, 'name' | 'collectors'>;
  readonly spec: TargetSpec<unknown>;
  /** Common settings and the keys of the source. */
  readonly settings: TargetSettings & Record<string, unknown>;
}

export interface TargetView {
  readonly source: string;
  readonly target: string;
  /** The newest successful snapshot, unless it is older than `stale_after`. */
  readonly snapshot?: Snapshot;
  /** The newest cycle, successful or not. */
  readonly newest?: Snapshot;
  readonly up: boolean;
  readonly ageSeconds?: number;
  readonly errorCounts: ReadonlyMap<string, ReadonlyMap<ErrorCode, number>>;
}

/** How long a scrape waits for a target whose last cycle timed out. */
const GRACE_AFTER_TIMEOUT_MS = 500;

/** A target with its last snapshot. Scrapes start its cycles, and concurrent scrapes share one cycle. */
export class Target {
  readonly name: string;
  readonly #input: TargetInput;
  readonly #collectors: readonly Collector<unknown, object>[];
  readonly #errorCounts = new Map<string, Map<ErrorCode, number>>();
  #exposed: Snapshot | undefined;
  #newest: Snapshot | undefined;
  #running: Promise<void> | undefined;

  constructor(input: TargetInput) {
    this.name = input.spec.name;
    this.#input = { ...input, log: input.log.child({ target: input.spec.name }) };
    this.#collectors = collectorsOf(input);
  }

  /**
   * Joins or starts a cycle if the last one is older than `min_age`. Never rejects.
   * @param deadline limit for waiting, in milliseconds of the monotonic clock
   */
  async read(deadline: number): Promise<void> {
    const { clock, settings } = this.#input;
    if (this.#newest && clock.monotonic() - this.#newest.takenAt < settings.min_age) return;
    this.#running ??= this.#refresh();
    const waitMs = this.#longestWaitMs(deadline);
    if (waitMs > 0) await raceDelay(this.#running, waitMs);
  }

  view(): TargetView {
    const { clock, settings, source } = this.#input;
    const view = {
      source: source.name,
      target: this.name,
      errorCounts: this.#errorCounts,
      ...(this.#newest ? { newest: this.#newest } : {}),
      up: this.#newest ? hasAnswered(this.#newest) : false,
    };
    const ageMs = clock.monotonic() - (this.#exposed?.takenAt ?? Number.NEGATIVE_INFINITY);
    if (!this.#exposed || ageMs >= settings.stale_after) return view;
    return { ...view, snapshot: this.#exposed, ageSeconds: ageMs / 1000 };
  }

  #longestWaitMs(deadline: number): number {
    if (this.#input.spec.background && this.#newest) return 0;
    const timedOut = this.#newest?.outcomes.some((outcome) => outcome.failure?.code === 'timeout') ?? false;
    const remainingMs = deadline - this.#input.clock.monotonic();
    return timedOut ? Math.min(remainingMs, GRACE_AFTER_TIMEOUT_MS) : remainingMs;
  }

  /** Never rejects: an unexpected error counts as a failure of all collectors. */
  async #refresh(): Promise<void> {
    let snapshot: Snapshot;
    try {
      snapshot = await this.#runAdmitted();
    } catch (error) {
      snapshot = this.#fail(error);
    }
    this.#newest = snapshot;
    for (const { collector, failure } of snapshot.outcomes) if (failure) this.#count(collector, failure.code);
    // After a failed cycle, the old values stay exposed until `stale_after`.
    if (snapshot.outcomes.some(isExposed)) this.#exposed = snapshot;
    this.#running = undefined;
    this.#logFailures(snapshot);
  }

  async #runAdmitted(): Promise<Snapshot> {
    const release = await this.#input.spec.admit?.();
    try {
      return await runCycle(this.#input, this.#collectors);
    } finally {
      release?.();
    }
  }

  #fail(error: unknown): Snapshot {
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
    return { source: source.name, target: this.name, takenAt, durationSeconds: 0, outcomes, texts: [], facts: {} };
  }

  #count(collector: string, code: ErrorCode): void {
    const counts = this.#errorCounts.get(collector) ?? new Map<ErrorCode, number>();
    counts.set(code, (counts.get(code) ?? 0) + 1);
    this.#errorCounts.set(collector, counts);
  }

  /** Logs one line per failed cycle. Clients and collectors do not log errors themselves. */
  #logFailures({ outcomes }: Snapshot): void {
    const { log } = this.#input;
    const failures = outcomes.flatMap(({ collector, failure }) => (failure ? [{ collector, ...failure }] : []));
    if (failures.length > 0) log.warn({ failures }, 'collection failed');
    const repeated = outcomes.flatMap(({ collector, duplicates }) =>
      duplicates > 0 ? [{ collector, duplicates }] : [],
    );
    if (repeated.length > 0) log.debug({ repeated }, 'dropped duplicate series');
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

/** Whether at least one collector that requires a response from the target has succeeded. */
function hasAnswered({ outcomes }: Snapshot): boolean {
  const proofs = outcomes.filter((outcome) => outcome.provesReachable);
  return (proofs.length > 0 ? proofs : outcomes).some(isExposed);
}

async function raceDelay(work: Promise<void>, ms: number): Promise<void> {
  const done = new AbortController();
  await Promise.race([work, delay(ms, done.signal)]);
  done.abort();
}
