import fs from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { disk } from '../../../src/archive/disk.ts';
import { Journals } from '../../../src/archive/journals.ts';
import type { Observation } from '../../../src/archive/uptime-recorder.ts';
import { ValueFiles } from '../../../src/archive/values.ts';
import { archiveLimits } from '../../../src/archive/week-folders.ts';
import { DAY_MS, HOUR_MS } from '../../../src/engine/units.ts';
import { graphedMeasures } from '../../../src/usage/measures.ts';
import { addAffected } from '../../../src/verdict/history/affected.ts';
import { listAvailability } from '../../../src/verdict/incidents/states/availability.ts';
import type { LatestResult, Records } from '../../../src/verdict/records.ts';
import { collectGarbage } from '../../support/collect-garbage.ts';
import { renderRecords } from '../../ui/render.ts';
import { watchRack } from '../../verdict/watched-rack.ts';

/** From docs/development/benchmarks.md. The large one comes first, because the garbage of one test lowers the result of the next. */
const clusters = [
  { times: 10, maxBytes: 400e6 },
  { times: 1, maxBytes: 60e6 },
];
const MAX_MEMORY_BYTES = 10e6;

/** 14 months of the demo's series and their copies, with a daily outage of a third of the instances. */
async function simulate({ archive, latest, usage }: Records, stateFile: string, times: number): Promise<void> {
  const { input } = latest as LatestResult;
  const copiesOf = (name: string) => Array.from({ length: times }, (_, copy) => (copy === 0 ? name : name + copy));
  const means = graphedMeasures.flatMap((measure) =>
    [...usage.ids(measure)].flatMap(copiesOf).map((id) => [[measure, id], { value: 1234 }] as const),
  );
  const up = listAvailability(latest as LatestResult, []).flatMap((one) =>
    copiesOf(one.name).map((name) => ({ ...one, name }) as Observation),
  );
  const outage = up.map(
    (one, index): Observation => (index % 3 === 0 && one.kind === 'instance' ? { ...one, condition: 'down' } : one),
  );
  expect(means.length).toBeGreaterThan(650 * times);
  const values = new ValueFiles(new Journals(stateFile, () => undefined));
  const endMs = Math.floor(input.nowMs / HOUR_MS) * HOUR_MS;
  for (let fromMs = endMs - 426 * DAY_MS; fromMs < endMs; fromMs += HOUR_MS) {
    const [hour, isOutage] = [{ fromMs, toMs: fromMs + HOUR_MS }, fromMs % DAY_MS === 0];
    values.append(hour, means);
    archive.uptime.add(hour, isOutage ? outage : up);
    if (!isOutage) continue;
    const affected = addAffected([], { ...hour, observations: outage }, outage, outage);
    archive.incidents.add([
      {
        check: 'MemberOffline',
        thing: 'server.a',
        cause: 'a is offline',
        state: 'broken',
        isMaintenance: false,
        size: 1,
        affected,
        ...hour,
      },
    ]);
    await setImmediate();
  }
}

async function usedMemory(): Promise<number> {
  for (let round = 0; round < 3; round++) await setImmediate(collectGarbage());
  const { arrayBuffers, heapUsed } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** The files of the archive that `run` reads. */
function listReads(run: () => void): readonly string[] {
  const spy = vi.spyOn(disk, 'call');
  run();
  const files = spy.mock.calls
    .filter(([name]) => name === 'read')
    .map(([, file]) => String(file).split(/\.archive\/(?:first-day\/)?/)[1] ?? '');
  spy.mockRestore();
  return files;
}

/** The days that a page needs of each kind of file, and the most files with values that it may read in one week. */
const pages = [
  ['/instances', { values: 1 }, 16],
  // The means of the instances need their running times.
  ['/?range=week', { values: 7, uptime: 7 }, 16],
  ['/instances/web/blog?range=month', { values: 30, space: 30, uptime: 90, incidents: 90 }, 1],
  ['/instances/web/blog?range=year', { values: 365, space: 365, incidents: 90 }, 1],
  // The largest users are chosen among all instances.
  ['/week', { values: 7, space: 28, uptime: 14, incidents: 14 }, 16],
  ['/history', { incidents: 397 }, 0],
] as const;

test('a day of the reference cluster writes under 2.5 MB to the archive, and keeps under 0.2 MB', async () => {
  const { app, scrapeUntil, stateFile } = await watchRack('lxd', 'ceph', 'bmc', 'frr', 'switch', 'dns', 'haproxy');
  await scrapeUntil(() => expect(app.views().every(({ up }) => up)).toBe(true));
  const { records } = app.evaluator;
  const [latest, views] = [records.latest as LatestResult, app.views()];
  const bytes = { append: 0, replaceDurably: 0 };
  const { call } = disk;
  const spy = vi.spyOn(disk, 'call').mockImplementation((name, ...args) => {
    if (name === 'append' || name === 'replaceDurably') bytes[name] += String(args[1]).length;
    return Reflect.apply(call, disk, [name, ...args]);
  });
  onTestFinished(() => spy.mockRestore());
  for (let minute = 1; minute <= 1440; minute++) {
    const nowMs = latest.input.nowMs + minute * 60_000;
    const fresh = views.map((view) => ({
      ...view,
      ...(view.snapshot && { snapshot: { ...view.snapshot, takenAt: nowMs } }),
    }));
    records.add({ ...latest, input: { ...latest.input, nowMs }, views: fresh }, stateFile);
  }
  expect(bytes.append).toBeGreaterThan(50e3);
  expect(bytes.append).toBeLessThan(200e3);
  expect(bytes.append + bytes.replaceDurably).toBeLessThan(2.5e6);
});

test.each(clusters)('13 months at $times times the reference cluster', async ({ maxBytes, times }) => {
  const { app, scrapeUntil, stateFile } = await watchRack('lxd', 'ceph', 'bmc', 'frr', 'switch', 'dns', 'haproxy');
  await scrapeUntil(() => expect(app.views().every(({ up }) => up)).toBe(true));
  const { records } = app.evaluator;
  const before = await usedMemory();
  await simulate(records, stateFile, times);

  const folder = `${stateFile}.archive`;
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  const bytes = fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .reduce((sum, name) => sum + fs.statSync(join(folder, name)).size, 0);
  const keptDays = (Date.now() - (records.archive.fromMs ?? 0)) / DAY_MS;
  expect(keptDays).toBeGreaterThan(397);
  // The folder of this week is older than the simulated ones, so its creation has deleted none.
  expect(keptDays).toBeLessThan((archiveLimits.weeks + 1) * 7);

  for (const [url, days, maxFiles] of pages) {
    const files = listReads(() => renderRecords(url, records));
    const isNeeded = (file: string) =>
      Object.entries(days).some(
        ([kind, count]) => file.includes(kind) && Date.now() - Date.parse(file.slice(0, 10)) < (count + 8) * DAY_MS,
      );
    expect(
      files.filter((file) => !isNeeded(file)),
      url,
    ).toEqual([]);
    expect(new Set(files.flatMap((file) => file.match(/values-./) ?? [])).size, url).toBeLessThanOrEqual(maxFiles);
    if (url !== '/instances') expect(files, url).not.toEqual([]);
  }
  const year = records.trace('instanceMemory', 'web/blog', 'year', Date.now());
  expect(new Set(year?.values.slice(0, -2))).toEqual(new Set([1234]));
  const memory = (await usedMemory()) - before;
  expect(bytes).toBeLessThan(maxBytes);
  expect(memory).toBeLessThan(MAX_MEMORY_BYTES);
});
