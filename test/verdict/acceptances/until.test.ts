import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { formatEnd, parseEnd } from '../../../src/verdict/silences/acceptances/until.ts';

beforeEach(() => void vi.stubEnv('TZ', 'Europe/Berlin'));
afterEach(() => void vi.unstubAllEnvs());

/** 23:00 in Berlin, before the night in which summer time begins. */
const nowMs = Date.parse('2027-03-27T22:00Z');

test.each([
  ['8h', '2027-03-28T06:00Z', '2027-03-28 08:00'],
  [' 1H30m', '2027-03-27T23:30Z', '2027-03-28 00:30'],
  ['7:00', '2027-03-28T05:00Z', '2027-03-28 07:00'],
  ['23:00', '2027-03-28T21:00Z', '2027-03-28 23:00'],
  ['23:30', '2027-03-27T22:30Z', '2027-03-27 23:30'],
  ['2027-03-27', '2027-03-27T22:59:59Z', '2027-03-27'],
  ['2027-04-01 07:00', '2027-04-01T05:00Z', '2027-04-01 07:00'],
  ['2027-04-01T07:00:00.000-04:00', '2027-04-01T11:00Z', '2027-04-01 13:00'],
  ['end', '2027-04-26T22:00Z', 'it ends, at most until 2027-04-27'],
])('%s is %s', (text, time, shown) => {
  const end = parseEnd(text, '--until', nowMs);
  expect([end.untilMs, formatEnd(end)]).toEqual([Date.parse(time), shown]);
});

test.each(['', '8', '1M', '-1h', '1,5h', '25:00', '2027-02-30', '2027-04-01 07:61', '99999999999d'])(
  'refuses %j',
  (text) => {
    expect(() => parseEnd(text, '--until', nowMs)).toThrow('or a duration such as 8h');
  },
);

test.each(['0h', '2027-03-26', '2027-03-27 22:59'])('%s is over', (text) => {
  expect(() => parseEnd(text, '--until', nowMs)).toThrow('in the past');
});
