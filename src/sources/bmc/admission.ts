/** Time without progress after which a BMC loses its slot. */
const STALL_TIMEOUT_MS = 100;

/**
 * Limits the number of BMCs that are read concurrently, because a running cycle needs much more memory than its result.
 * A BMC keeps its slot while it makes progress. A slow or unreachable BMC loses its slot, but its cycle continues.
 * Slots are assigned in the order of arrival.
 */
export class Admission {
  readonly #waiting: (() => void)[] = [];
  #freeSlots: number;

  constructor(slots: number) {
    this.#freeSlots = slots;
  }

  /**
   * Waits for a free slot. Returns the function that releases it.
   * @param progress returns a counter that increases while the caller makes progress
   */
  async enter(progress: () => number): Promise<() => void> {
    if (this.#freeSlots > 0) this.#freeSlots--;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    let lastProgress = progress();
    let hasSlot = true;
    const release = () => {
      clearInterval(timer);
      if (hasSlot) this.#release();
      hasSlot = false;
    };
    const timer = setInterval(() => {
      const currentProgress = progress();
      if (currentProgress === lastProgress) release();
      lastProgress = currentProgress;
    }, STALL_TIMEOUT_MS).unref();
    return release;
  }

  #release(): void {
    const next = this.#waiting.shift();
    if (next) next();
    else this.#freeSlots++;
  }
}
