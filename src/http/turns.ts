import { setImmediate, setTimeout } from 'node:timers/promises';

/** A view can also be long because the process was stopped. */
const MAX_PAUSE_MS = 500;

let lastTurn: Promise<void> = Promise.resolve();
let waitingCount = 0;

/**
 * Runs the work of one reader at a time. While others wait, a pause of the same length follows. A scrape needs dozens of
 * iterations of the event loop, and would otherwise wait for all readers in each.
 */
export function inTurn<T>(work: () => T): Promise<T> {
  let startMs = 0;
  waitingCount++;
  const result = lastTurn.then(() => {
    waitingCount--;
    startMs = performance.now();
    return work();
  });
  const pause = async () => {
    const tookMs = performance.now() - startMs;
    // Lets the requests arrive that were sent meanwhile.
    await setImmediate();
    if (waitingCount > 0) await setTimeout(Math.min(MAX_PAUSE_MS, tookMs));
  };
  lastTurn = result.then(pause, pause);
  return result;
}
