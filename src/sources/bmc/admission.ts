import { performance } from 'node:perf_hooks';

const CHECK_INTERVAL_MS = 100;

/**
 * Idle time of the event loop without progress, after which a BMC loses its slot. Wall time would include the time in
 * which rackwatch is too busy to read the answers, and each further BMC would make it busier.
 */
const STALL_IDLE_MS = 50;

/**
 * Limits the number of BMCs that are read concurrently, because a running cycle needs much more memory than its result.
 * A BMC keeps its slot while it makes progress. A slow or unreachable BMC loses its slot, but its cycle continues.
 * Slots are assigned in the order of arrival.
 */
export class Admission {
  readonly #waiting: (() => void)[] = [];
  readonly #idleMs: () => number;
  #freeSlots: number;

  /** @param idleMs returns the total time that the event loop has waited */
  constructor(slots: number, idleMs = () => performance.eventLoopUtilization().idle) {
    this.#freeSlots = slots;
    this.#idleMs = idleMs;
  }

  /**
   * Waits for a free slot. Returns the function that releases it.
   * @param progress returns a counter that increases while the caller makes progress
   */
  async enter(progress: () => number): Promise<() => void> {
    if (this.#freeSlots > 0) this.#freeSlots--;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    let last = { progress: progress(), idleMs: this.#idleMs() };
    let hasSlot = true;
    const release = () => {
      clearInterval(timer);
      if (hasSlot) this.#release();
      hasSlot = false;
    };
    const timer = setInterval(() => {
      const now = { progress: progress(), idleMs: this.#idleMs() };
      if (now.progress !== last.progress) last = now;
      else if (now.idleMs - last.idleMs >= STALL_IDLE_MS) release();
    }, CHECK_INTERVAL_MS).unref();
    return release;
  }

  #release(): void {
    const next = this.#waiting.shift();
    if (next) next();
    else this.#freeSlots++;
  }
}
