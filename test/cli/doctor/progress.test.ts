import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { showProgress } from '../../../src/cli/doctor/progress.ts';

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

const names = ['a', 'b', 'c', 'd', 'e'];

/** Output on a terminal while only the first target has responded. */
function watch(isTTY: boolean): readonly string[] {
  const written: string[] = [];
  const views = names.map((target) => ({
    source: 'bmc',
    target,
    ...(target === 'a' ? { lastCycle: {} as never } : {}),
  }));
  const end = showProgress({ views: () => views }, { isTTY, write: (text) => written.push(text) });
  vi.advanceTimersByTime(600);
  end();
  vi.advanceTimersByTime(5000);
  return written;
}

test('shows pending targets on a terminal, and removes the line at the end', () => {
  const clear = '\r\u001b[K';
  expect(watch(true)).toEqual([
    expect.stringMatching(/1 of 5 targets read after \d s, waiting for bmc b, bmc c, bmc d, 1 more$/),
    clear,
  ]);
});

test('prints nothing without a terminal', () => {
  expect(watch(false)).toEqual([]);
});
