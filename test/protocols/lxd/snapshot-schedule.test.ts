import { expect, test } from 'vitest';
import { createMemory } from '../../../src/engine/memory.ts';
import { longestInterval, ScheduleHistory } from '../../../src/protocols/lxd/snapshot-schedule.ts';

const HOUR = 3600;
const DAY = 24 * HOUR;

test.each([
  ['@hourly', HOUR],
  ['@daily', DAY],
  ['@weekly', 7 * DAY],
  ['@monthly', 31 * DAY],
  ['@yearly', 366 * DAY],
  ['@daily, @startup', DAY],
  ['@daily,@hourly', HOUR],
  ['0 6 * * *', DAY],
  ['0 6 * * *, 0 18 * * mon', DAY],
  ['@weekly, 30 12 * * *', DAY],
  ['30 3,15 * * *', 12 * HOUR],
  ['0 8-18 * * *', 14 * HOUR],
  ['*/15 * * * *', 900],
  ['10/20 * * * *', 1200],
  ['0 0 * * mon-fri', 3 * DAY],
  ['0 22 * * 7', 7 * DAY],
  ['0 0 1,15 * *', 17 * DAY],
  // On the first of the month, and on every Monday.
  ['0 0 1 * 1', 7 * DAY],
  ['0 0 1 jan,jul *', 184 * DAY],
])('returns the longest interval of %s', (schedule, seconds) => {
  expect(longestInterval(schedule)).toBe(seconds);
});

test.each([
  undefined,
  '',
  '@startup',
  '@never',
  '@often',
  '0 6 * *',
  '0 6 * * * *',
  '61 * * * *',
  '0 6 * * bla',
  '5-1 * * * *',
  '0 */0 * * *',
  '0 0 31 2 *',
])('%s has no interval', (schedule) => expect(longestInterval(schedule)).toBeUndefined());

test('without a snapshot, the schedule may have been set shortly before the start', () => {
  const memory = createMemory();
  const history = new ScheduleHistory();
  const config = { 'snapshots.schedule': '@monthly' };
  history.update(new Map([['old', config]]), 100, memory);
  expect([history.validSince('old', true), history.validSince('old', false)]).toEqual([0, 100]);
  history.update(new Map([['old', { 'snapshots.schedule': '@daily' }]]), 200, memory);
  expect([history.validSince('old', true), history.validSince('old', false)]).toEqual([200, 200]);
});

test('a restart of rackwatch does not move the start of a schedule', () => {
  const memory = createMemory();
  const startAt = (now: number, schedule: string) => {
    const history = new ScheduleHistory();
    history.update(new Map([['db', { 'snapshots.schedule': schedule }]]), now, memory);
    return [history.validSince('db', true), history.validSince('db', false)];
  };
  startAt(100, '0 3 * * 1');
  expect(startAt(200, '0 3 * * 1')).toEqual([0, 100]);
  startAt(300, '@daily');
  expect(startAt(400, '@daily')).toEqual([300, 300]);
});
