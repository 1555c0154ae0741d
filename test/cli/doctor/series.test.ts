import { expect, test } from 'vitest';
import { countAllSeries, describeSeries } from '../../../src/cli/doctor/series.ts';
import type { Config } from '../../../src/config/schema.ts';
import type { TargetView } from '../../../src/engine/target.ts';

const view = (source: string, target: string, families: Readonly<Record<string, number>>): TargetView => ({
  source,
  target,
  up: true,
  maxAgeMs: 180_000,
  errorCounts: new Map(),
  snapshot: {
    source,
    target,
    takenAt: 0,
    durationSeconds: 0,
    outcomes: [],
    facts: {},
    texts: [
      new Map(
        Object.entries(families).map(([name, series]) => [
          name,
          { header: { name, type: 'gauge', help: '' }, series, chunks: [] },
        ]),
      ),
    ],
  },
});

const config = { sources: { lxd: { max_series: 500 }, ceph: {} } } as unknown as Config;
const views = [
  view('lxd', 'abydos', { lxd_cpu_seconds_total: 30, lxd_disk_reads_completed_total: 20, lxd_empty: 0 }),
  view('lxd', 'langara', { lxd_cpu_seconds_total: 10 }),
  view('ceph', 'ceph', { ceph_latency: 12 }),
  { source: 'ceph', target: 'silent', up: false, maxAgeMs: 180_000, errorCounts: new Map() },
];

test('lists series by source and family, and unused ones', () => {
  const report = countAllSeries(config, views, new Set(['lxd_cpu_seconds_total', 'ceph_latency_sum']));
  expect(report.total).toBe(72);
  expect(report.sources).toMatchObject([
    { source: 'lxd', series: 60, most_of_one_target: 50, max_series: 500 },
    { source: 'ceph', series: 12, most_of_one_target: 12, max_series: null, unused: [] },
  ]);
  expect(describeSeries(report)).toEqual([
    'lxd: 60, at most 50 per target (max_series: 500)',
    '  20 unused by alerts and panels: drop_families: [lxd_disk_reads_completed_total]',
    'ceph: 12, at most 12 per target',
    'largest: lxd_cpu_seconds_total 40, lxd_disk_reads_completed_total 20, ceph_latency 12',
  ]);
});

test('prints nothing if no target responds', () => {
  expect(describeSeries(countAllSeries(config, [], new Set()))).toEqual([]);
});
