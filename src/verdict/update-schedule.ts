import type { Clock } from '../engine/clock.ts';

const MIN_PAUSE_MS = 1000;

/** The pause is this many times as long as the last update, so that optional updates use at most 5 % of a core. */
const PAUSE_FACTOR = 20;

/** On a host that is short of CPU time, an update takes seconds, and no scrape may succeed. */
const MAX_PAUSE_MS = 30_000;

/** Limits the rate of the updates that follow partial scrapes and late results. */
export class UpdateSchedule {
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #update: () => void;
  #timer: NodeJS.Timeout | undefined;
  #pauseMs = MIN_PAUSE_MS;
  #endedAt = Number.NEGATIVE_INFINITY;
  #isClosed = false;

  /** @param update must not throw */
  constructor(clock: Pick<Clock, 'monotonic'>, update: () => void) {
    this.#clock = clock;
    this.#update = update;
  }

  /** Runs an update that cannot wait, in place of the one that is scheduled. */
  run<T>(update: () => T): T {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const startedAt = this.#clock.monotonic();
    try {
      return update();
    } finally {
      this.#endedAt = this.#clock.monotonic();
      this.#pauseMs = Math.max(MIN_PAUSE_MS, Math.min(MAX_PAUSE_MS, PAUSE_FACTOR * (this.#endedAt - startedAt)));
    }
  }

  /** Updates at once, or after a pause if the last update has just ended. */
  soon(): void {
    if (this.#clock.monotonic() - this.#endedAt < this.#pauseMs) this.later();
    else if (!this.#isClosed) this.run(this.#update);
  }

  /** Updates after a pause, unless another update comes first. */
  later(): void {
    if (!this.#isClosed) this.#timer ??= setTimeout(() => this.run(this.#update), this.#pauseMs).unref();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }
}
