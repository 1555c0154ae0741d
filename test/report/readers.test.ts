import { expect, onTestFinished, test, vi } from 'vitest';
import { Journal } from '../../src/archive/journal.ts';
import { keyOfSubject, UptimeFile } from '../../src/archive/uptime.ts';
import { inTurn } from '../../src/http/turns.ts';
import { clusterWith, Serving } from '../archive/serving.ts';

test('the readers of a result share the report of each week, and the weeks share the present', () => {
  const serving = new Serving().pass(20);
  const weeks = ['', 'last', '2026-W52'];
  const reports = weeks.map((week) => serving.report(week));
  const read = vi.spyOn(Journal.prototype, 'read');
  onTestFinished(() => read.mockRestore());
  for (const [index, week] of weeks.entries()) {
    expect(serving.report(week)).toBe(reports[index]);
    expect(serving.report(week).todo).toBe(reports[0]?.todo);
    serving.page(week ? `/week?week=${week}` : '/week');
  }
  expect(read).not.toHaveBeenCalled();
  expect(serving.pass(1, clusterWith({ state: 'stopped' })).report().incidents).toHaveLength(1);
});

test('a page reads its own name, and further pages read the present names once', () => {
  const serving = new Serving().pass(5, clusterWith({ name: 'deleted' })).pass(15);
  const read = vi.spyOn(UptimeFile.prototype, 'read');
  onTestFinished(() => read.mockRestore());
  for (const name of ['web', 'web', 'db', 'old', 'web']) serving.pass(1).page(`/instances/p/${name}`);
  expect(read.mock.results.map(({ value }) => value.subjects.map(keyOfSubject).sort())).toEqual([
    ['instance p/web', 'monitoring '],
    ['instance p/db', 'instance p/old', 'instance p/web', 'monitoring '],
  ]);
});

test('other work runs between any two readers, also after one that fails', async () => {
  const order: string[] = [];
  const view = (index: number) => {
    order.push(`reader ${index}`);
    setImmediate(() => order.push('scrape'));
    if (index === 1) throw new Error('cannot render');
  };
  const results = await Promise.allSettled([0, 1, 2].map((index) => inTurn(() => view(index))));
  expect(order).toEqual(['reader 0', 'scrape', 'reader 1', 'scrape', 'reader 2']);
  expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
});
