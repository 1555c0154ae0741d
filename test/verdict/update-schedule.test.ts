import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { UpdateSchedule } from '../../src/verdict/update-schedule.ts';
import { clockOf } from '../support/clock.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

function start(durationMs = 0) {
  const times: number[] = [];
  const schedule = new UpdateSchedule(clockOf(Date.now), () => {
    times.push(Date.now());
    vi.setSystemTime(Date.now() + durationMs);
  });
  return { schedule, times };
}

test('many partial scrapes cause one update at once, and one after a pause', () => {
  const { schedule, times } = start();
  for (let scrape = 0; scrape < 100; scrape++) schedule.soon();
  vi.advanceTimersByTime(60_000);
  expect(times).toEqual([0, 1000]);
});

test('the pause grows with the duration of an update', () => {
  const { schedule, times } = start(500);
  schedule.soon();
  schedule.soon();
  vi.advanceTimersByTime(60_000);
  expect(times).toEqual([0, 10_500]);
});

test('a late result causes an update, unless a full scrape comes first or the process stops', () => {
  const { schedule, times } = start();
  schedule.later();
  vi.advanceTimersByTime(5000);
  schedule.later();
  schedule.run(() => undefined);
  vi.advanceTimersByTime(5000);
  schedule.later();
  schedule.close();
  schedule.later();
  schedule.soon();
  vi.advanceTimersByTime(5000);
  expect(times).toEqual([1000]);
});
