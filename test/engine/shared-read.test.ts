import { expect, onTestFinished, test, vi } from 'vitest';
import { shareReads } from '../../src/engine/shared-read.ts';

test('callers share the next read, which waits for the interval', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let count = 0;
  const read = shareReads(async () => ++count, 5000);
  expect(await Promise.all([read(), read()])).toEqual([1, 1]);
  const later = Promise.all([read(), read()]);
  await vi.advanceTimersByTimeAsync(4999);
  expect(count).toBe(1);
  await vi.advanceTimersByTimeAsync(1);
  expect(await later).toEqual([2, 2]);
});
