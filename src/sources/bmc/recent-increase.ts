import type { Clock } from '../../engine/clock.ts';

const WINDOW_MS = 3_600_000;

/** Tracks how far a counter is above its minimum of the last hour. This also works after a reset of the counter. */
export class RecentIncrease {
  readonly #clock: Pick<Clock, 'monotonic'>;
  #samples: readonly { readonly atMs: number; readonly count: number }[] = [];

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
  }

  add(count: number): number {
    const now = this.#clock.monotonic();
    this.#samples = [...this.#samples.filter(({ atMs }) => now - atMs <= WINDOW_MS), { atMs: now, count }];
    return count - Math.min(...this.#samples.map((sample) => sample.count));
  }
}
