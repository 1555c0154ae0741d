import { expect, test } from 'vitest';
import { Journals } from '../../src/archive/journals.ts';
import { gridUntil, type Mean } from '../../src/archive/means.ts';
import { SummaryReader } from '../../src/archive/summary.ts';
import { type SeriesId, ValueFiles } from '../../src/archive/values.ts';
import { HOUR_MS } from '../../src/engine/units.ts';
import { ranges } from '../../src/usage/ring.ts';
import { temporaryFile } from '../support/temporary.ts';

const START = Date.parse('2026-12-20T00:00Z');
const ids = ['p/web', 'p/db', 'p/with space'];
const series = ids.map((id): SeriesId => ['instanceWrite', id]);
const placement = new Map(ids.map((id) => [id, { member: 'a' }]));

function write(hours: readonly number[], meanAt: (hour: number, index: number) => Mean | undefined): ValueFiles {
  const files = new ValueFiles(new Journals(temporaryFile('state.json'), () => undefined));
  for (const hour of hours) {
    const fromMs = START + hour * HOUR_MS;
    files.append(
      { fromMs, toMs: fromMs + HOUR_MS },
      series.map((one, index) => [one, meanAt(hour, index)]),
    );
  }
  return files;
}

test.each(['day', 'week', 'month', 'year'] as const)('tables have the same means of the %s as graphs', (range) => {
  const files = write([...Array(40).keys()], (hour, index) =>
    hour % 7 === index ? undefined : { value: hour * hour + index, gap: hour % 5 === index ? [10, 45] : undefined },
  );
  const grid = gridUntil(ranges[range], START + 40.5 * HOUR_MS);
  const means = new SummaryReader(files, grid, placement).result?.series.of('instanceWrite');
  const ofGraphs = files.read(series, grid).map((one) => expect.closeTo(one?.mean ?? -1));
  expect(ids.map((id) => means?.get(id)?.mean)).toEqual(ofGraphs);
});

test('an hour that is stored twice counts once in a sum', () => {
  const files = write([0, 1, 1], () => ({ value: 10 }));
  const { result: summary } = new SummaryReader(files, gridUntil(ranges.week, START + HOUR_MS), placement);
  expect(summary?.sums.of('instanceWrite', 'a')?.mean).toBe(30);
});

test('a large summary is read in turns, and has no values until it is complete', async () => {
  const files = write([0, 30], (hour) => ({ value: hour }));
  const reader = new SummaryReader(files, gridUntil(ranges.week, START + 30 * HOUR_MS), placement, 1);
  expect(reader.result).toBeUndefined();
  await reader.finished;
  expect(reader.result?.sums.of('instanceWrite', 'a')?.mean).toBe(45);
});
