import { expect, test } from 'vitest';
import { HOUR_MS } from '../../src/engine/units.ts';
import { findWeek, weekAt } from '../../src/report/weeks.ts';
import { useTimeZone } from '../archive/serving.ts';

test.each([
  ['2026-12-27T23:59', '2026-W52', 168],
  ['2027-01-03T12:00', '2026-W53', 168],
  ['2024-12-30T00:00', '2025-W01', 168],
  ['2026-03-29T12:00', '2026-W13', 167],
  ['2026-10-25T12:00', '2026-W43', 169],
])('%s in Berlin is in %s, which has %d hours', (time, id, hours) => {
  useTimeZone('Europe/Berlin');
  const week = weekAt(Date.parse(time));
  expect([week.id, (week.toMs - week.fromMs) / HOUR_MS, findWeek(id.toLowerCase(), week.fromMs)]).toEqual([
    id,
    hours,
    week,
  ]);
});

test.each(['2025-W53', '2026-W00', '2026-W53', '52', '../2026-W01', ''])('"%s" is no week that has begun', (name) => {
  expect(findWeek(name, Date.UTC(2026, 11, 24))).toBeUndefined();
});
