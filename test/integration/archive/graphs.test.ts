import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { disk } from '../../../src/archive/disk.ts';
import { DAY_MS } from '../../../src/engine/units.ts';
import type { RangeName } from '../../../src/usage/ring.ts';
import { clusterWith, Serving, withMemory } from '../../archive/serving.ts';

const _ = Number.NaN;
const traceOf = ({ nowMs, records }: Serving, range: RangeName) =>
  records.trace('instanceMemory', 'p/web', range, nowMs);
const lastOf = (serving: Serving, range: RangeName, count: number) => [
  ...(traceOf(serving, range)?.values.slice(-count) ?? []),
];

test('all ranges survive a restart, and the time without rackwatch stays a gap', () => {
  const serving = new Serving().pass(59, withMemory(10)).pass(60, withMemory(20)).restart(121).pass(59, withMemory(60));
  expect(lastOf(serving, 'week', 6)).toEqual([_, 10, 20, _, _, 60]);
  expect(lastOf(serving, 'day', 30)).toEqual([10, 20, _, _, 60].flatMap((value) => Array(6).fill(value)));
  expect(lastOf(serving, 'month', 3)).toEqual([_, 15, 60]);
  expect(lastOf(serving, 'year', 2)).toEqual([_, 30]);
  expect(serving.page('/instances/p/web?range=week')).toContain('10,20,,,60"');
});

test('a restart within an hour keeps both parts of it', () => {
  const serving = new Serving().pass(2, withMemory(10)).restart(3).pass(0, withMemory(50));
  expect(lastOf(serving, 'hour', 7)).toEqual([_, 10, 10, 10, _, _, 50]);
  expect(lastOf(serving, 'week', 1)).toEqual([20]);
});

test('a value that was missing for a part of an hour keeps its gap', () => {
  const serving = new Serving()
    .pass(79, withMemory(10))
    .pass(20)
    .pass(20, withMemory(10))
    .restart(1)
    .pass(0, withMemory(10));
  expect(lastOf(serving, 'day', 7)).toEqual([10, 10, _, _, 10, 10, 10]);
  expect(traceOf(serving, 'week')?.breaks).toEqual([166]);
});

test('scrapes every five minutes leave no gap', () => {
  const serving = new Serving().pass(180, withMemory(10), 5);
  expect([lastOf(serving, 'week', 4), traceOf(serving, 'week')?.breaks]).toEqual([[10, 10, 10, 10], []]);
  expect(serving.minutesOf('p/web')).toEqual({ up: 180 });
});

test.each([-3650 * DAY_MS, -2 * DAY_MS, 2 * DAY_MS, 3650 * DAY_MS])(
  'a clock that is wrong by %d ms for a read loses nothing else',
  (stepMs) => {
    const serving = new Serving()
      .pass(89, withMemory(10))
      .stepClock(stepMs)
      .pass(1, withMemory(99))
      .stepClock(-stepMs)
      .pass(31, withMemory(10));
    expect([lastOf(serving, 'week', 3), serving.minutesOf('p/web')]).toEqual([[10, 10, 10], { up: 119 }]);
  },
);

test('an archive that is deleted starts again', () => {
  const serving = new Serving().pass(70, withMemory(10));
  rmSync(`${serving.stateFile}.archive`, { recursive: true });
  expect(lastOf(serving.pass(50, withMemory(10)), 'week', 3)).toEqual([_, 10, 10]);
});

test('a full disk is a finding while it lasts, and costs no record', () => {
  const serving = new Serving().pass(1);
  const folder = `${serving.stateFile}.archive/2026-12-21`;
  const { call } = disk;
  const full = vi.spyOn(disk, 'call').mockImplementation((name, ...args) => {
    if (name === 'append') throw Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC' });
    return Reflect.apply(call, disk, [name, ...args]);
  });
  onTestFinished(() => full.mockRestore());
  serving.pass(5, clusterWith({ state: 'stopped' })).pass(14);
  expect(serving.records.latest?.verdict.headline).toMatch(/cannot write the archive.*ENOSPC/);
  full.mockRestore();
  expect(serving.pass(12).records.latest?.verdict.state).toBe('ok');
  expect(serving.restart(0).pass(0).minutesOf('p/db')).toEqual({ up: 32 });
  expect(readFileSync(join(folder, 'incidents.v1.jsonl'), 'utf8')).toContain('p/web is down');
});

test('a written row of uptime does not hide that the values cannot be written', () => {
  const serving = new Serving().pass(1, withMemory(10));
  for (const digit of '0123456789abcdef')
    mkdirSync(`${serving.stateFile}.archive/2026-12-21/values-${digit}.v1.jsonl`, { recursive: true });
  expect(serving.pass(80, withMemory(10)).records.latest?.verdict.headline).toContain(
    'cannot write the archive of values',
  );
});
