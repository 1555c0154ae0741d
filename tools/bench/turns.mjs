import { openSync, readSync } from 'node:fs';
import { PerformanceObserver } from 'node:perf_hooks';

/** CPU milliseconds of the main thread. https://docs.kernel.org/scheduler/sched-stats.html */
function openThreadClock() {
  const file = openSync('/proc/self/schedstat');
  const bytes = Buffer.alloc(100);
  return () => {
    const length = readSync(file, bytes, 0, bytes.length, 0);
    return Number(bytes.toString('latin1', 0, length).split(' ')[0]) / 1e6;
  };
}

/** Calls back for each turn of the event loop. Returns a function that stops this. */
function observeTurns(onTurn) {
  const cpuMs = openThreadClock();
  let lastCpu = cpuMs();
  let lastAt = performance.now();
  const tick = () => {
    const [cpu, at] = [cpuMs(), performance.now()];
    onTurn({ cpuMs: cpu - lastCpu, from: lastAt, to: at });
    [lastCpu, lastAt] = [cpu, at];
    next = setImmediate(tick);
  };
  let next = setImmediate(tick);
  return () => clearImmediate(next);
}

/**
 * Measures turns of the event loop in CPU time of the main thread, so that other processes do not affect the result.
 * Returns a function that stops this and returns the longest turn.
 */
export function watchTurns() {
  let longest = 0;
  const stop = observeTurns(({ cpuMs }) => {
    longest = Math.max(longest, cpuMs);
  });
  return () => {
    stop();
    return longest;
  };
}

/** Shorter turns are not recorded. */
const NOTED_MS = 5;

/** Like `watchTurns`. Also returns the longest turn without garbage collection. */
export function watchOwnTurns() {
  const turns = [];
  const collections = [];
  const observer = new PerformanceObserver((list) => collections.push(...list.getEntries()));
  observer.observe({ entryTypes: ['gc'] });
  const stop = observeTurns((turn) => turn.cpuMs > NOTED_MS && turns.push(turn));
  return async () => {
    stop();
    // The last entries are delivered asynchronously.
    await new Promise((resolve) => setTimeout(resolve, 10));
    observer.disconnect();
    const withoutCollections = turns.map((turn) => turn.cpuMs * (1 - collectionRatio(collections, turn)));
    return {
      longest: Math.max(0, ...turns.map(({ cpuMs }) => cpuMs)),
      longestWithoutCollections: Math.max(0, ...withoutCollections),
    };
  };
}

/** Share of a turn that was garbage collection. */
function collectionRatio(collections, { from, to }) {
  const overlapping = collections.filter(({ startTime }) => startTime >= from && startTime < to);
  return Math.min(1, overlapping.reduce((sum, { duration }) => sum + duration, 0) / (to - from));
}
