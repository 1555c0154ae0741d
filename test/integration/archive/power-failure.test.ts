import { existsSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { disk } from '../../../src/archive/disk.ts';
import { DAY_MS, MINUTE_MS } from '../../../src/engine/units.ts';
import { clusterWith, Serving, withMemory } from '../../archive/serving.ts';
import { instance } from '../../verdict/small-cluster.ts';

/** Returns a function that takes back all appended bytes that were not synced. */
function watchPageCache(): () => void {
  const durableSizes = new Map<string, number>();
  const { call } = disk;
  const spy = vi.spyOn(disk, 'call').mockImplementation((name, ...args) => {
    const file = String(args[0]);
    if (name === 'append') durableSizes.getOrInsert(file, existsSync(file) ? statSync(file).size : 0);
    if (name === 'sync') durableSizes.delete(file);
    return Reflect.apply(call, disk, [name, ...args]);
  });
  onTestFinished(() => spy.mockRestore());
  return () => {
    for (const [file, size] of durableSizes) truncateSync(file, size);
    durableSizes.clear();
  };
}

function minutesOfValues({ nowMs, records }: Serving, name: string): number {
  const grid = { fromMs: nowMs - DAY_MS, stepMs: 2 * DAY_MS, steps: 1 };
  const [means] = records.archive.values.read([['instanceMemory', name]], grid) ?? [];
  return Math.round((means?.knownMs ?? 0) / MINUTE_MS);
}

const withJob = clusterWith(
  {},
  {
    instances: [instance('web', 'a'), instance('job', 'a')],
    instanceUsage: ['web', 'job'].map((name) => ({ project: 'p', name, memoryBytes: 10 })),
  },
);

test.each([
  [9, 5],
  [44, 40],
  [60, 60],
  [64, 60],
  [79, 75],
])('a power failure after %d minutes keeps %d, also after a second one', (minutes, kept) => {
  const cutPower = watchPageCache();
  const serving = new Serving().pass(0, withMemory(10)).pass(minutes, withJob);
  for (let count = 0; count < 2; count++) {
    cutPower();
    serving.restart(20, 'KILL').pass(0);
    expect([serving.minutesOf('p/web'), serving.minutesOf('p/job')]).toEqual([{ up: kept }, { up: kept - 1 }]);
    // The minute of the checkpoint has a value too.
    expect([minutesOfValues(serving, 'p/web'), minutesOfValues(serving, 'p/job')]).toEqual([kept + 1, kept]);
  }
});

test('a crash between the end of a row and the next checkpoint counts nothing twice', () => {
  const serving = new Serving().pass(57, withMemory(10));
  const file = `${serving.stateFile}.archive/open.v1.jsonl`;
  const earlier = readFileSync(file);
  serving.pass(3, withMemory(10));
  writeFileSync(file, earlier);
  serving.restart(20, 'KILL').pass(0);
  expect([serving.minutesOf('p/web'), minutesOfValues(serving, 'p/web')]).toEqual([{ up: 60 }, 60]);
});

test('a clean stop leaves nothing to recover', () => {
  const serving = new Serving().pass(17, withMemory(10)).restart(20);
  expect(existsSync(`${serving.stateFile}.archive/open.v1.jsonl`)).toBe(false);
  expect(minutesOfValues(serving.pass(0), 'p/web')).toBe(18);
});
