import { expect, test } from 'vitest';
import { Increase } from '../../src/usage/increase.ts';

/** A reading is its minute, its total, and the minute of the start that the list of instances shows. */
test.each<[string, number[][], number]>([
  [
    'the use before the first reading is unknown',
    [
      [0, 900, -60],
      [1, 905, -60],
    ],
    5,
  ],
  [
    'a new instance counts from 0',
    [
      [0, 3, 0],
      [1, 5, 0],
    ],
    5,
  ],
  [
    'a restart',
    [
      [0, 900, -60],
      [1, 2, 1],
      [2, 6, 1],
    ],
    6,
  ],
  [
    'a restart that the list shows late',
    [
      [0, 900, -60],
      [1, 2, -60],
      [2, 6, 1],
    ],
    6,
  ],
  [
    'a restart that the metrics show late',
    [
      [0, 900, -60],
      [1, 901, 1],
      [2, 6, 1],
    ],
    7,
  ],
  [
    'a removed device is no restart',
    [
      [0, 900, -60],
      [1, 500, -60],
      [2, 501, -60],
    ],
    1,
  ],
  [
    'nor soon after the start',
    [
      [0, 3, 0],
      [1, 9, 0],
      [2, 5, 0],
      [3, 6, 0],
    ],
    10,
  ],
  [
    'a short gap is counted',
    [
      [0, 900, -60],
      [9, 930, -60],
    ],
    30,
  ],
  [
    'a long gap is left out',
    [
      [0, 900, -60],
      [30, 990, -60],
      [31, 991, -60],
    ],
    1,
  ],
])('%s', (_, readings, amount) => {
  const increase = new Increase();
  for (const [minute = 0, total = 0, start = 0] of readings)
    increase.add({ atMs: 60_000 * minute, total }, 60_000 * start);
  expect(increase.amount).toBe(amount);
});

test('the steady counter ignores a device that appears, and the total bridges a restart of rackwatch', () => {
  const increase = new Increase();
  increase.last = { atMs: 0, total: 900 };
  increase.add({ atMs: 1000, total: 930, steady: 0 }, -1e7);
  increase.add({ atMs: 2000, total: 5000, steady: 4 }, -1e7);
  expect(increase.amount).toBe(34);
});
