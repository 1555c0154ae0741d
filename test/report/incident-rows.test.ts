import { expect, test } from 'vitest';
import { toReportResponse } from '../../src/http/responses/report.ts';
import { clusterWith, Serving } from '../archive/serving.ts';
import { rowsOf } from '../ui/render.ts';
import { ceph } from '../verdict/small-cluster.ts';

test('the page and the command list outages first, and equal short faults in one line', () => {
  const withoutOsds = (...ids: number[]) => ({ ...clusterWith(), ...ceph(ids) });
  const down = { ...clusterWith({ state: 'stopped' }), ...ceph([]) };
  const serving = new Serving().pass(1, withoutOsds());
  for (const id of [1, 2, 1]) serving.pass(2, withoutOsds(id)).pass(1, withoutOsds());
  serving.pass(20, withoutOsds(1)).pass(1, withoutOsds());
  for (const minutes of [1, 2, 10]) serving.pass(minutes, down).pass(1, withoutOsds());
  const expected = [
    ['10 min', 'Broken: p/web is down'],
    ['3 min in all', 'Broken: p/web is down (2 times)'],
    ['6 min in all', 'Degraded: osd.1 of a is down (and 2 similar faults)'],
    ['20 min', 'Degraded: osd.1 of a is down'],
  ];
  const { incidents, sections } = toReportResponse(serving.report());
  expect(sections[0]?.lines.map(({ text, value }) => [value, text])).toEqual(expected);
  const rows = rowsOf(serving.page('/week'), 'What happened');
  expect(rows.map(([, duration, state, cause]) => [duration, `${state}: ${cause}`])).toEqual(expected);
  expect(incidents).toHaveLength(7);
});
