import { expect, test, vi } from 'vitest';
import { awaitNextCollection } from '../../../src/sources/ceph/next-collection.ts';

/** Returns the simulated time at which the wait ends. Each poll takes `stepSeconds`. */
async function wait(countersAt: (seconds: number) => Record<string, number | undefined>, stepSeconds = 6) {
  let seconds = 0;
  const readCounters = vi.fn(async () => {
    const counters = new Map(Object.entries(countersAt(seconds)));
    seconds += stepSeconds;
    return counters;
  });
  await awaitNextCollection({
    readCounters,
    now: () => seconds * 1000,
    limitMs: 25_000,
    signal: new AbortController().signal,
  });
  return seconds - stepSeconds;
}

test.concurrent.each([
  ['a collection before the OSDs have reported does not count', (at: number) => ({ x: Math.ceil(at / 15) }), 18],
  ['a later one does', (at: number) => ({ x: at < 10 ? 7 : 8 }), 12],
  ['two quick collections are not enough', (at: number) => ({ x: at / 3 }), 12],
  ['a manager that is cut off does not delay the other', (at: number) => ({ x: 7, y: 2 * at }), 6],
  ['after a restart, the counter starts again', (at: number) => ({ x: at === 0 ? 100 : at }), 12],
  ['without a counter, the default interval must pass', () => ({ x: undefined }), 24],
])('%s', async (_, countersAt, seconds) => {
  expect(await wait(countersAt)).toBe(seconds);
});

test.concurrent.each([[{ x: 7 }], [{}]])('fails at the limit if the counters stay %j', async (counters) => {
  await expect(wait(() => counters, 13)).rejects.toThrow('have not collected new metrics within 25 s');
});
