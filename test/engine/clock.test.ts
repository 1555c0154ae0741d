import { getEventListeners } from 'node:events';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { delay, systemClock, waitAtMost } from '../../src/engine/clock.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Whether a promise is settled, after everything that is ready has run. */
async function isSettled(promise: Promise<unknown>): Promise<boolean> {
  let settled = false;
  void promise.finally(() => {
    settled = true;
  });
  await vi.advanceTimersByTimeAsync(0);
  return settled;
}

test('the system clock counts milliseconds since the epoch', () => {
  vi.setSystemTime(new Date('2026-01-02T03:04:05.678Z'));
  expect(systemClock.now()).toBe(Date.UTC(2026, 0, 2, 3, 4, 5, 678));
});

test('a delay lasts for its duration', async () => {
  const done = delay(1000);
  await vi.advanceTimersByTimeAsync(999);
  expect(await isSettled(done)).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  expect(await isSettled(done)).toBe(true);
});

test('an aborted delay ends at once and leaves nothing behind', async () => {
  const abort = new AbortController();
  const done = delay(1000, abort.signal);
  expect(await isSettled(done)).toBe(false);
  abort.abort();
  expect(await isSettled(done)).toBe(true);
  expect(vi.getTimerCount()).toBe(0);
  expect(getEventListeners(abort.signal, 'abort')).toHaveLength(0);
});

test('a completed delay leaves no listener behind', async () => {
  const { signal } = new AbortController();
  const done = delay(10, signal);
  await vi.advanceTimersByTimeAsync(10);
  await done;
  expect(getEventListeners(signal, 'abort')).toHaveLength(0);
});

test('a delay with an aborted signal ends at once', async () => {
  expect(await isSettled(delay(1000, AbortSignal.abort()))).toBe(true);
  expect(vi.getTimerCount()).toBe(0);
});

test('a negative delay ends in the next turn', async () => {
  expect(await isSettled(delay(-5))).toBe(true);
});

test('a limited wait returns the result or the error of the work, and leaves no timer', async () => {
  expect(await waitAtMost(Promise.resolve('done'), 1000)).toBe('done');
  await expect(waitAtMost(Promise.reject(new Error('failed')), 1000)).rejects.toThrow('failed');
  await vi.advanceTimersByTimeAsync(0);
  expect(vi.getTimerCount()).toBe(0);
});

test('a limited wait ends without a result at its limit, and an infinite one does not end early', async () => {
  const never = new Promise(() => undefined);
  const [limited, infinite] = [waitAtMost(never, 1000), waitAtMost(never, Number.POSITIVE_INFINITY)];
  await vi.advanceTimersByTimeAsync(999);
  expect(await isSettled(limited)).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  expect(await limited).toBeUndefined();
  expect(await isSettled(infinite)).toBe(false);
});
