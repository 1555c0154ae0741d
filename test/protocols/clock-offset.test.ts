import { expect, test } from 'vitest';
import { clockOffsetSeconds } from '../../src/protocols/clock-offset.ts';

test.each([
  ['the same second, requested in its middle', 10_000, 10_400, 10_600, 0],
  ['an hour ahead', 3_610_000, 10_400, 10_600, 3600],
  ['a minute behind, after a long wait', 10_000, 65_500, 75_500, -60],
  ['the right time, at the end of a long wait', 18_000, 10_400, 18_600, 0],
  ['not a time', Number.NaN, 10_400, 10_600, undefined],
])('a clock with a resolution of a second: %s', (_name, reportedMs, requestedAtMs, respondedAtMs, expected) => {
  expect(clockOffsetSeconds(reportedMs, requestedAtMs, respondedAtMs)).toBe(expected);
});
