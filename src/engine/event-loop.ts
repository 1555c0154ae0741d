/** Length of a slice: the time for which all long loops together may block one turn of the event loop. */
const SLICE_MS = 5;

/** Loops that wait for a slice. Only one continues per turn of the event loop, which limits the length of a turn. */
const waiting: (() => void)[] = [];
let sliceStart = 0;

function startSlice(): void {
  sliceStart = performance.now();
  waiting.shift()?.();
  if (waiting.length > 0) setImmediate(startSlice);
}

/** Call `await yieldNow()` in long loops. It only waits if the current slice is used up. */
export function yieldNow(): Promise<void> | undefined {
  const now = performance.now();
  // A fake clock in tests can move the time backwards.
  sliceStart = Math.min(sliceStart, now);
  if (now - sliceStart < SLICE_MS) return undefined;
  return new Promise<void>((resolve) => {
    if (waiting.push(resolve) === 1) setImmediate(startSlice);
  });
}
