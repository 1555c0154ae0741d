import { expect, test } from 'vitest';
import { DAY_MS } from '../../src/engine/units.ts';
import { clusterWith, Serving } from '../archive/serving.ts';
import { rowsOf, textOf } from './render.ts';

test.each([
  [[400, 100, 900, 200], ['31 Mar 2027', '9 Jul 2027', '25 Jan 2028'], '4 certificates have more than 60 days left.'],
  [[400, 50], ['9 Feb 2027'], '1 other certificate has more than 60 days left.'],
])('of certificates with %j days left, the card lists %j', (days, dates, note) => {
  const serving = new Serving();
  const certificates = days.map((count) => ({
    kind: 'client',
    name: `c${count}`,
    fingerprint: `f${count}`,
    expiresAt: (serving.nowMs + (count + 0.5) * DAY_MS) / 1000,
  }));
  const html = serving.pass(1, clusterWith({}, { certificates })).page('/week');
  expect(rowsOf(html, 'Certificates').map((row) => row.at(-1))).toEqual(dates);
  expect(textOf(html)).toContain(note);
});
