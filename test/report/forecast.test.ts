import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FORECAST_DAYS, forecast, measureGrowth } from '../../src/report/forecast.ts';

const hasEnoughHistory = (used: Float32Array) => measureGrowth(used) !== undefined;

function forecastFrom(used: Float32Array, present: Parameters<typeof forecast>[1]) {
  const growth = measureGrowth(used);
  return growth && forecast(growth, present);
}

const GIB = 2 ** 30;
const HOURS = FORECAST_DAYS * 24;
const NOW = HOURS - 1;

/** A part of the usage in GiB, by hour. NaN is a gap. */
type Shape = (hour: number) => number;
type Shapes = fc.Arbitrary<Shape>;

const int = (min: number, max: number) => fc.noBias(fc.integer({ min, max }));
const clamp = (ratio: number) => Math.min(1, Math.max(0, ratio));
const shapes = <T>(model: { [K in keyof T]: fc.Arbitrary<T[K]> }, at: (hour: number, values: T) => number): Shapes =>
  fc.record<T>(model).map((values) => {
    const shape: Shape = (hour) => at(hour, values as T);
    return Object.assign(shape, { [fc.toStringMethod]: () => JSON.stringify(values) });
  });
/** From 0 to 1. */
const random = (seed: number, index: number) => Math.abs(Math.sin(seed + 12.9898 * index) * 43_758.5453) % 1;
const [phase, seed] = [int(0, 167), int(0, 9999)];

// These grow by 1 GiB a day.
const steady = shapes({}, (hour) => hour / 24);
const steps = (days: number) => shapes({ phase }, (hour, { phase }) => days * Math.floor((hour + phase) / 24 / days));
const weekdays = shapes(
  { phase },
  (hour, { phase }) => 7 * (Math.floor((hour + phase) / 168) + clamp(((hour + phase) % 168) / 120)),
);

const change = (gib: fc.Arbitrary<number>, start = int(0, NOW)) =>
  shapes({ gib, start, hours: int(1, 48) }, (hour, { gib, hours, start }) => gib * clamp((hour - start) / hours));
const [copy, cleanup] = [change(int(5, 200)), change(int(-200, -5))];
const sawtooth = (period: number) =>
  fc.oneof(
    shapes({ phase, gib: int(1, 40) }, (hour, { gib, phase }) => (gib * ((hour + phase) % period)) / period),
    shapes({ phase, gib: int(1, 40), hours: int(1, period / 3) }, (hour, { gib, hours, phase }) =>
      (hour + phase) % period < hours ? gib : 0,
    ),
  );
const [nightly, weekly] = [sawtooth(24), sawtooth(168)];
const unevenDumps = shapes({ phase, seed }, (hour, { phase, seed }) => {
  const size = random(seed, Math.floor((hour + phase) / 24));
  return (hour + phase) % 24 < 2 + 4 * size ? 20 + 20 * size : 0;
});
const noise = (gib: number) => shapes({ seed }, (hour, { seed }) => gib * random(seed, hour));
const stopped = shapes({ days: int(7, 27) }, (hour, { days }) => Math.min(hour / 24, FORECAST_DAYS - days));
const gaps = shapes({ seed, start: int(0, NOW), hours: int(0, 72) }, (hour, { hours, seed, start }) =>
  hour < NOW && (random(seed, hour) < 0.1 || (hour >= start && hour < start + hours)) ? Number.NaN : 0,
);
const since = (days: number, hour: number) => (hour < HOURS - 24 * days ? Number.NaN : 0);
const youngFrom = (minDays: number) => shapes({ days: int(minDays, 27) }, (hour, { days }) => since(days, hour));
const young = youngFrom(14);

const usedAt = (parts: readonly Shape[], hour: number) => GIB * parts.reduce((sum, part) => sum + part(hour), 300);
const historyOf = (parts: readonly Shape[]) => new Float32Array(HOURS).map((_, hour) => usedAt(parts, hour));
function forecastOf(parts: readonly Shape[], freeGib = 60) {
  const usedBytes = usedAt(parts, NOW);
  return forecastFrom(historyOf(parts), { usedBytes, sizeBytes: usedBytes + freeGib * GIB });
}
const forAll = (parts: readonly Shapes[], check: (parts: readonly Shape[]) => void) =>
  fc.assert(
    fc.property(fc.tuple(...parts), (drawn) => void check(drawn)),
    { numRuns: 40 },
  );

test.each<[string, Shapes[]]>([
  ['a copy', [copy]],
  ['a copy in a short history', [copy, young]],
  ['two copies', [copy, copy]],
  ['two copies in a short history', [copy, copy, young]],
  ['two copies with gaps', [copy, copy, gaps]],
  ['two copies with noise', [copy, copy, noise(2)]],
  ['a nightly pattern with two copies', [nightly, copy, copy]],
  ['nightly dumps of varying size', [unevenDumps, gaps]],
  ['a weekly pattern', [weekly, nightly, gaps]],
  ['a weekly pattern with a copy', [weekly, copy]],
  ['a weekly pattern with a copy in a short history', [weekly, copy, youngFrom(16)]],
  ['noise', [noise(20)]],
  ['noise in a short history', [noise(20), young]],
  ['growth that has stopped', [stopped, noise(0.2)]],
  ['growth that has stopped below a weekly pattern', [stopped, weekly]],
])('no forecast for %s', async (_, parts) => {
  await forAll(parts, (drawn) => expect(forecastOf(drawn)).toBeUndefined());
});

test.each<[string, Shapes[]]>([
  ['steady growth', [steady, young]],
  ['growth with noise', [steady, noise(2)]],
  ['growth on weekdays', [weekdays, young]],
  ['growth on weekdays with gaps', [weekdays, gaps]],
  ['growth on weekdays with a copy', [weekdays, copy]],
  ['growth on weekdays with a cleanup', [weekdays, cleanup]],
  ['a nightly step', [steps(1), gaps]],
  ['a weekly step', [steps(7)]],
  ['growth below nightly dumps', [steady, unevenDumps, gaps]],
  ['growth below a weekly pattern', [steady, weekly, nightly]],
  ['growth below a weekly pattern with a copy', [steady, weekly, copy]],
  ['growth with a copy', [steady, nightly, copy]],
  ['growth with a cleanup', [steady, nightly, cleanup]],
])('the rate of %s', async (_, parts) => {
  await forAll(parts, (drawn) => expect(Math.abs((forecastOf(drawn)?.bytesPerDay ?? 0) / GIB - 1)).toBeLessThan(0.1));
});

const pastChange = change(int(-200, 200), int(0, NOW - 54));

test.each<[string, number, Shapes[]]>([
  ['steady growth with a copy or cleanup', 0.1, [steady, pastChange]],
  ['a nightly pattern', 1.1, [steady, nightly, young]],
  ['a nightly pattern with a copy or cleanup', 1.1, [steady, nightly, pastChange]],
  ['a weekly pattern', 7.1, [steady, weekly]],
])('%s is full when its peak reaches the size, within %d days', async (_, days, parts) => {
  await forAll(parts, (drawn) => {
    let hours = 0;
    while (usedAt(drawn, NOW + hours) < usedAt(drawn, NOW) + 60 * GIB) hours++;
    expect(Math.abs((forecastOf(drawn)?.daysLeft ?? 0) - hours / 24)).toBeLessThan(days);
  });
});

const line: Shape = (hour) => hour / 24;

test.each([
  [0, undefined],
  [13.9, undefined],
  [14, 14],
  [20, 20],
  [28, 28],
])('a history of %d days has the basis %s', (days, basisDays) => {
  const parts = [line, (hour: number) => since(days, hour)];
  expect(hasEnoughHistory(historyOf(parts))).toBe(basisDays !== undefined);
  expect(forecastOf(parts)?.basisDays).toBe(basisDays);
});

test.each([9, 15])('a copy does not continue growth that stopped %d days ago', (days) => {
  const untilThen: Shape = (hour) => Math.min(line(hour), FORECAST_DAYS - days);
  expect(forecastOf([untilThen, (hour) => 100 * clamp((hour - 546) / 20)])).toBeUndefined();
});

test('an old history, or a few days at both ends, is not enough', () => {
  expect(hasEnoughHistory(historyOf([line]).fill(Number.NaN, 20 * 24, NOW))).toBe(false);
  expect(hasEnoughHistory(historyOf([line]).fill(Number.NaN, 4 * 24, 24 * 24))).toBe(false);
});

test('a forecast is between now and a year', () => {
  expect(forecastOf([line], -1)?.daysLeft).toBe(0);
  expect(forecastOf([line], 364)?.daysLeft).toBeCloseTo(364, 1);
  expect(forecastOf([line], 366)).toBeUndefined();
  expect(forecastOf([], 0)).toBeUndefined();
  expect(forecastOf([(hour) => -line(hour)])).toBeUndefined();
});

test('the history can be negative, as for a pool that has shrunk', () => {
  const rising: Shape = (hour) => line(hour) - 400;
  expect(forecastOf([rising], 100)?.daysLeft).toBeCloseTo(100, 1);
});
