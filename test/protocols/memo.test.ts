import { expect, test, vi } from 'vitest';
import { Memo } from '../../src/protocols/memo.ts';

test('a response is cached for its maximum age, shared while it is pending, and then requested again', async () => {
  vi.useFakeTimers({ toFake: ['Date', 'performance'] });
  try {
    const memo = new Memo();
    const request = vi.fn(async () => request.mock.calls.length);
    expect(await Promise.all([memo.read('a', 1000, request), memo.read('a', 1000, request)])).toEqual([1, 1]);
    vi.advanceTimersByTime(1000);
    expect(await memo.read('a', 1000, request)).toBe(1);
    expect(await memo.read('b', 1000, request)).toBe(2);
    vi.advanceTimersByTime(1);
    expect(await memo.read('a', 1000, request)).toBe(3);
  } finally {
    vi.useRealTimers();
  }
});

test('errors are not cached by default', async () => {
  const memo = new Memo();
  const request = vi.fn(async () => {
    if (request.mock.calls.length === 1) throw new Error('unavailable');
    return 'available';
  });
  await expect(memo.read('a', 60_000, request)).rejects.toThrow('unavailable');
  expect(await memo.read('a', 60_000, request)).toBe('available');
});

test('a value of a cycle is created once, also if it fails, and again in the next cycle', async () => {
  const memo = new Memo();
  let count = 0;
  const [first, second] = [new AbortController().signal, new AbortController().signal];
  const create = (): Promise<number> =>
    ++count === 1 ? Promise.reject(new Error('unavailable')) : Promise.resolve(count);
  await expect(memo.perCycle(first, 'a', create)).rejects.toThrow('unavailable');
  await expect(memo.perCycle(first, 'a', create)).rejects.toThrow('unavailable');
  expect(await memo.perCycle(first, 'b', create)).toBe(2);
  expect(await memo.perCycle(second, 'a', create)).toBe(3);
});
