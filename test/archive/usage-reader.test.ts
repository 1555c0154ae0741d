import { expect, test, vi } from 'vitest';
import { Journals } from '../../src/archive/journals.ts';
import type { Mean } from '../../src/archive/means.ts';
import { ValueFiles } from '../../src/archive/values.ts';
import { factsView } from '../../src/engine/insight.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../src/engine/units.ts';
import { usageTableOf } from '../../src/report/usage.ts';
import { findPeriod } from '../../src/report/usage-periods.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { Usage } from '../../src/usage/usage.ts';
import { Archive } from '../../src/verdict/history/archive.ts';
import { temporaryFile } from '../support/temporary.ts';

const START = Date.parse('2026-11-23T00:00Z');
const NOW = START + 45 * DAY_MS;

/** Without `mean`, the instance is stopped. */
type Hour = Readonly<Record<string, { mean?: Mean; upMinutes?: number; isUnknown?: true }>>;

/** An archive with the same values for CPU and memory. @param hourAt undefined if rackwatch did not run */
function store(hourAt: (atMs: number) => Hour | undefined) {
  const stateFile = temporaryFile('state.json');
  const files = new ValueFiles(new Journals(stateFile, () => undefined));
  const open = () => new Archive(stateFile, new Usage(), createLogger('silent'));
  const { uptime } = open();
  for (let fromMs = START; fromMs < NOW; fromMs += HOUR_MS) {
    const instances = Object.entries(hourAt(fromMs) ?? {});
    if (instances.length === 0) continue;
    for (const measure of ['instanceCpu', 'instanceMemory'] as const)
      files.append(
        { fromMs, toMs: fromMs + HOUR_MS },
        instances.map(([id, { mean }]) => [[measure, id], mean]),
      );
    for (let minute = 0; minute < 60; minute += 30)
      uptime.add({ fromMs: fromMs + minute * MINUTE_MS, toMs: fromMs + (minute + 30) * MINUTE_MS }, [
        { kind: 'monitoring', name: '', condition: 'up' },
        ...instances.map(([name, { isUnknown, mean, upMinutes = mean ? 60 : 0 }]) => {
          const condition = minute < upMinutes ? 'up' : 'stopped';
          return { kind: 'instance', name, condition: isUnknown ? 'unknown' : condition } as const;
        }),
      ]);
  }
  return open;
}

function tableOf(archive: Archive, id: string, by: 'instance' | 'project' = 'instance') {
  const period = findPeriod(id, NOW) ?? { fromMs: 0, toMs: 0 };
  const input = { facts: factsView([]), nowMs: NOW };
  return usageTableOf({ archive, lastKnown: {} }, input, { period, by, valuesPerTurn: Number.POSITIVE_INFINITY });
}

const hourOf = (atMs: number) => new Date(atMs).getUTCHours();

test('a stopped instance counts as zero, and a project has the peak of its sum', () => {
  const archive = store((atMs) => ({
    'shop/web': { mean: { value: hourOf(atMs) === 12 ? 8 : 2 } },
    'shop/job': hourOf(atMs) === 3 ? { mean: { value: 12 } } : {},
  }))();
  expect(tableOf(archive, 'week')).toMatchObject({
    unreadMs: 0,
    isEstimated: false,
    rows: [
      { name: 'web', cpuHours: 7 * 54, meanMemoryBytes: 2, peakMemoryBytes: 8 },
      { name: 'job', cpuHours: 7 * 12, meanMemoryBytes: 1, peakMemoryBytes: 12 },
    ],
  });
  expect(tableOf(archive, 'week', 'project')?.rows).toMatchObject([{ cpuHours: 7 * 66, peakMemoryBytes: 14 }]);
});

test('time without data is left out and counted, for the cluster and for an instance', () => {
  const archive = store((atMs) =>
    hourOf(atMs) < 6 ? undefined : { 'p/a': hourOf(atMs) < 12 ? { isUnknown: true } : { mean: { value: 4 } } },
  )();
  expect(tableOf(archive, 'day')).toMatchObject({
    unreadMs: 6 * HOUR_MS,
    rows: [{ cpuHours: 48, meanMemoryBytes: 4, unreadMs: 12 * HOUR_MS }],
  });
});

test('an hour with gaps has its exact amount, or is estimated from the uptime if 0.9 has stored it', () => {
  const read = (mean: Mean) => tableOf(store(() => ({ 'p/job': { mean, upMinutes: 30 } }))(), 'day');
  expect(read({ value: 2, gap: [0, 60], amount: 900 })).toMatchObject({ isEstimated: false, rows: [{ cpuHours: 6 }] });
  expect(read({ value: 2, gap: [0, 60] })).toMatchObject({ isEstimated: true, rows: [{ cpuHours: 24 }] });
});

test.each(['UTC', 'Asia/Kolkata'])('a month in %s is the same from the stored sums of its weeks', (zone) => {
  vi.stubEnv('TZ', zone);
  try {
    const open = store(() => ({ 'p/a': { mean: { value: 1 } } }));
    const writer = open();
    writer.values.advance(NOW, true);
    const table = tableOf(writer, '2026-12');
    expect(table?.rows).toMatchObject([{ cpuHours: 31 * 24, peakMemoryBytes: 1, unreadMs: 0 }]);
    const reader = open();
    const scan = vi.spyOn(reader.values, 'scan');
    expect([tableOf(reader, '2026-12'), scan.mock.calls.length]).toEqual([table, 2]);
  } finally {
    vi.unstubAllEnvs();
  }
});

test.each(['2027-02', '2026-13', '2026-1', 'constructor', ''])('%j is no period', (id) => {
  expect(findPeriod(id, NOW)).toBeUndefined();
});
