/** Length of a time slice. All long-running loops share one slice per iteration of the event loop. */
const SLICE_MS = 5;

/** Only one of these loops is resumed per iteration of the event loop, which keeps each iteration short. */
const waitingLoops: (() => void)[] = [];
let sliceStart = 0;

function startSlice(): void {
  sliceStart = performance.now();
  waitingLoops.shift()?.();
  if (waitingLoops.length > 0) setImmediate(startSlice);
}

/** Await this in long-running loops. It yields to the event loop only if the current time slice is used up. */
export function yieldIfNeeded(): Promise<void> | undefined {
  const now = performance.now();
  // A fake clock in tests can move the time backwards.
  sliceStart = Math.min(sliceStart, now);
  if (now - sliceStart < SLICE_MS) return undefined;
  return new Promise<void>((resolve) => {
    if (waitingLoops.push(resolve) === 1) setImmediate(startSlice);
  });
}
