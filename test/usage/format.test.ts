import { expect, test } from 'vitest';
import { shapesOf } from '../../src/ui/components/sparkline.tsx';
import { formatDuration, formatTime, formatValue, roundUp } from '../../src/usage/format.ts';

test.each([
  ['bytes', 768 * 2 ** 20, '768 MiB'],
  ['bytes', 1010 * 2 ** 20, '1.0 GiB'],
  ['bytes', 0, '0 B'],
  ['traffic', 125e6, '1.0 Gb/s'],
  ['throughput', 1250, '1.3 kB/s'],
  ['seconds', 0.0032, '3.2 ms'],
  ['ratio', 0.754, '75 %'],
  ['rpm', 5300, '5,300 rpm'],
  ['cores', 0.017, '0.02'],
  ['perSecond', 1234.5, '1,235/s'],
  ['celsius', -5, '-5 °C'],
] as const)('%s %d is %s', (unit, value, text) => expect(formatValue(unit, value)).toBe(text));

test('an axis ends at a round number of the unit that it shows', () => {
  const tops = [roundUp('traffic', 45e6), roundUp('bytes', 900 * 2 ** 20), roundUp('number', 0)];
  expect(tops).toEqual([50e6, 2 ** 30, 1]);
});

test('durations', () => {
  expect([40, 840, 11_100, 600_000].map((seconds) => formatDuration(1000 * seconds))).toEqual([
    '40 s',
    '14 min',
    '3 h 5 min',
    '6 days',
  ]);
});

test('"yesterday" depends on the time zone', () => {
  const [atMs, nowMs] = [Date.UTC(2026, 0, 5, 22, 30), Date.UTC(2026, 0, 6, 8)];
  expect([0, -330, 600].map((offset) => formatTime('moment', atMs, nowMs, () => offset))).toEqual([
    'yesterday 22:30',
    '04:00',
    '12:30',
  ]);
  expect(formatTime('moment', atMs, nowMs + 86_400_000)).toBe('5 Jan 22:30');
});

test('a line ends at each gap, and a single value is a short line', () => {
  const values = Float32Array.of(1, 1, Number.NaN, 0, Number.NaN, 1, 1, 1, 1);
  expect(shapesOf({ values, breaks: [7] }, 1).line).toBe('M0 0 1 0M2.4 99 3 99M5 0 6 0M7 0 8 0');
});

test.each([
  ['cores', '0.01'],
  ['ratio', '0.1 %'],
  ['perSecond', '0.1/s'],
] as const)('the axis of an idle graph in %s has the middle %s', (unit, middle) => {
  expect(formatValue(unit, roundUp(unit, 0.00001) / 2)).toBe(middle);
});
