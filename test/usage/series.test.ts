import { expect, test } from 'vitest';
import { Series } from '../../src/usage/series.ts';

const START = Date.UTC(2026, 0, 1);
const at = (minutes: number) => START + minutes * 60_000;
const NONE = Number.NaN;
const lastMinutes = (series: Series, now: number, count: number) =>
  [...(series.trace('hour', at(now))?.values ?? [])].slice(-count);

function counted(...totals: readonly number[]): Series {
  const series = new Series(true);
  for (const [minute, total] of totals.entries()) series.count({ atMs: at(minute), total, parts: 1 });
  return series;
}

test('a counter has no rate before its second reading', () => {
  expect([counted(600).current, counted(600, 720).current]).toEqual([NONE, 2]);
});

test('a reset of a counter is a gap, and neither a peak nor a negative rate', () => {
  expect(lastMinutes(counted(6000, 6060, 6180, 30, 90, 270), 5, 6)).toEqual([NONE, 1, 2, NONE, 1, 3]);
});

test('a new summand of a counter is no peak', () => {
  const series = counted(0, 60);
  series.count({ atMs: at(2), total: 1e12, parts: 2 });
  expect(series.current).toBeNaN();
});

test('a counter that its server caches for some seconds has an even rate', () => {
  const series = new Series(true);
  for (let seconds = 0; seconds < 300; seconds += 5) {
    series.count({ atMs: START + 1000 * seconds, total: seconds - (seconds % 8), parts: 1 });
    if (seconds >= 45) expect(Math.abs(series.current - 1)).toBeLessThan(0.2);
  }
});

test('a mean divides two counters, and is unknown without operations', () => {
  const series = new Series(true);
  const means = [0, 100, 100].map((per, minute) => {
    series.count({ atMs: at(minute), total: per / 4, parts: 1, per });
    return series.current;
  });
  expect(means).toEqual([NONE, 0.25, NONE]);
});

test('a target that is read every five minutes has no gaps, until nobody reads it', () => {
  const series = new Series(true);
  for (const minute of [0, 5, 10, 40]) series.set(at(minute), 7);
  expect(lastMinutes(series, 40, 41)).toEqual([...Array(11).fill(7), ...Array(29).fill(NONE), 7]);
});

test('an interruption of seconds is a gap in the hour and in the day', () => {
  const series = new Series(true);
  for (let minute = 0; minute < 26; minute++) {
    if (minute === 24) series.interrupt();
    series.set(at(minute), minute < 10 ? 1 : 3);
  }
  expect(lastMinutes(series, 25, 4)).toEqual([3, NONE, 3, 3]);
  const day = series.trace('day', at(25));
  expect([...(day?.values ?? [])].slice(-4)).toEqual([NONE, 1, 3, 3]);
  expect(day?.breaks).toContain(143);
});

test('old values leave the ring', () => {
  const series = new Series(true);
  for (let minute = 0; minute < 3000; minute++) series.set(at(minute), minute);
  expect(lastMinutes(series, 2999, 60)).toEqual(Array.from({ length: 60 }, (_, i) => 2940 + i));
  expect(series.trace('day', at(2999))?.values[0]).toBe(1564.5);
  series.interrupt();
  expect(lastMinutes(series, 2999, 2)).toEqual([2998, NONE]);
  expect(lastMinutes(series, 3100, 60)).toEqual(Array(60).fill(NONE));
});

test('a clock that is set back ends the past', () => {
  const series = new Series(true);
  for (const minute of [100, 101, 102, 30]) series.set(at(minute), minute);
  expect(lastMinutes(series, 30, 60).filter(Number.isFinite)).toEqual([30]);
});
