import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { archiveLimits } from '../../../src/archive/week-folders.ts';
import { DAY_MS, HOUR_MS } from '../../../src/engine/units.ts';
import { Serving } from '../../archive/serving.ts';
import { instance, lxd } from '../../verdict/small-cluster.ts';

function clusterOf(instances: readonly ReturnType<typeof instance>[]) {
  return lxd({
    instances,
    instanceUsage: instances.map(({ name }) => ({ project: 'p', name, memoryBytes: 10 })),
    disks: instances.map(({ name }) => ({ project: 'p', name, mountOrDevice: 'root', isRoot: true, usedBytes: 20 })),
  });
}

const web = instance('web', 'a');

/** Replaces the jobs every 15 minutes. */
function runJobs(serving: Serving, hours: number, count: number): Serving {
  for (let step = 0; step < 4 * hours; step++) {
    const jobs = Array.from({ length: count }, (_, n) => instance(`job-${serving.nowMs}-${n}`, 'a'));
    serving.pass(15, clusterOf([web, ...jobs]), 3);
  }
  return serving;
}

function lastingText({ stateFile }: Serving): string {
  const folder = `${stateFile}.archive/2026-12-21`;
  return readdirSync(folder)
    .map((name) => readFileSync(join(folder, name), 'utf8'))
    .join('');
}

const weekOf = ({ nowMs, records }: Serving, measure: 'instanceMemory' | 'volumeUsed', name: string) =>
  [...(records.trace(measure, name, 'week', nowMs)?.values ?? [])].filter(Number.isFinite);

test('jobs that exceed all limits leave the values and the uptime of a lasting instance whole', () => {
  const limits = { ...archiveLimits };
  onTestFinished(() => void Object.assign(archiveLimits, limits));
  Object.assign(archiveLimits, { bytes: 20_000, bytesOfFile: 6000 });
  const serving = new Serving('UTC', '2026-12-20T22:00').pass(0, clusterOf([web]));
  runJobs(serving, 4, 20)
    .restart(0)
    .pass(0, clusterOf([web]));
  expect([weekOf(serving, 'instanceMemory', 'p/web'), weekOf(serving, 'volumeUsed', 'p/web')]).toEqual([
    Array(5).fill(10),
    Array(5).fill(20),
  ]);
  expect(serving.minutesOf('p/web')).toEqual({ up: 240 });
  expect(lastingText(serving)).not.toContain('job-');
});

test('deleted jobs keep their values and uptime in the archive, and leave the memory', () => {
  const serving = new Serving().pass(0, clusterOf([web]));
  const fromMs = serving.nowMs;
  runJobs(serving, 1, 3).pass(75, clusterOf([web]), 3);
  const { archive, usage } = serving.records;
  expect([[...usage.ids('instanceMemory')], [...usage.ids('volumeUsed')]]).toEqual([['p/web'], ['p/web']]);
  expect(archive.values.ofInstances('instanceMemory', { fromMs, toMs: fromMs + 2 * HOUR_MS }).size).toBe(13);
  expect(serving.minutesOf(`p/job-${fromMs}-0`)).toEqual({ up: 15 });
});

test('an instance that lasts has one past, from its first day and afterwards', () => {
  const both = clusterOf([web, instance('new', 'a')]);
  const serving = new Serving().pass(0, clusterOf([web])).pass(12 * 60, both, 5);
  serving.restart(0).pass(11 * 60, both, 5);
  expect(lastingText(serving)).not.toContain('p/new');
  serving.pass(3 * 60, both, 5);
  expect(lastingText(serving)).toContain('p/new');
  expect([weekOf(serving, 'instanceMemory', 'p/new').length, serving.minutesOf('p/new')]).toEqual([
    27,
    { up: 26 * 60 - 5 },
  ]);
});

test('the incidents of jobs are kept apart from the others', () => {
  const serving = new Serving().pass(70, clusterOf([web]), 2);
  serving.pass(5, clusterOf([{ ...web, state: 'stopped' }])).pass(15, clusterOf([web]));
  const job = instance('job-1', 'a');
  serving.pass(70, clusterOf([web, job]), 2).pass(5, clusterOf([web, { ...job, state: 'stopped' }]));
  serving.pass(15, clusterOf([web]));
  const entries = serving
    .restart(0)
    .pass(0, clusterOf([web]))
    .records.entries({ fromMs: 0, toMs: serving.nowMs + DAY_MS });
  expect(entries.map(({ cause }) => cause)).toEqual([
    expect.stringContaining('p/job-'),
    expect.stringContaining('p/web'),
  ]);
  expect(lastingText(serving)).toContain('p/web is down');
  expect(lastingText(serving)).not.toContain('job-');
});
