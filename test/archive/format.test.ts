import { cpSync } from 'node:fs';
import { expect, test } from 'vitest';
import { rowsOf } from '../ui/render.ts';
import { Serving } from './serving.ts';

// These files follow the description in docs/reference/stored-files.md, and were not written by rackwatch. Never change them.
test('reads version 1 of the archive', () => {
  const serving = new Serving('UTC', '2026-12-21T01:00');
  cpSync(new URL('version-1', import.meta.url), `${serving.stateFile}.archive`, { recursive: true });
  const { nowMs, records } = serving.pass(0);
  const measures = ['instanceCpu', 'instanceMemory', 'volumeUsed'] as const;
  expect(
    measures.map((measure) => [...(records.trace(measure, 'p/web', 'day', nowMs)?.values.slice(-6, -4) ?? [])]),
  ).toEqual([
    [0.5, 0.5],
    [1024, Number.NaN],
    [2 ** 30, 2 ** 30],
  ]);
  expect(['p/web', 'p/db'].map((name) => serving.minutesOf(name))).toEqual([
    { up: 1, down: 2, planned: 3, stopped: 4 },
    { up: 15 },
  ]);
  expect(rowsOf(serving.page('/instances/p/web'), 'Uptime and outages')).toEqual([
    ['00:01 UTC', '2 min', 'down', 'a is offline'],
  ]);
  expect(serving.report()).toMatchObject({ monitoredMs: 900_000, outageMs: 180_000 });
});
