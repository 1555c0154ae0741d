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

const config = { only_used_metrics: false, sources: { lxd: { max_series: 500 }, ceph: {} } } as unknown as Config;
const views = [
  view('lxd', 'abydos', { lxd_procs_total: 30, lxd_network_receive_packets_total: 20, lxd_empty: 0 }),
  view('lxd', 'langara', { lxd_procs_total: 10 }),
  view('ceph', 'ceph', { rackwatch_ceph_rbd_latency_seconds: 12 }),
  { source: 'ceph', target: 'silent', up: false, maxAgeMs: 180_000, errorCounts: new Map() },
];

const page = `# TYPE lxd_procs_total gauge
lxd_procs_total 1
# TYPE nodejs_gc_duration_seconds histogram
nodejs_gc_duration_seconds_sum 1
nodejs_gc_duration_seconds_count 1
`;

test('lists series by source and family, and unused ones', () => {
  const report = countAllSeries(config, views, page);
  expect(report).toMatchObject({ total: 72, exported: 3, unused: 2 });
  expect(report.sources).toMatchObject([
    { source: 'lxd', series: 60, most_of_one_target: 50, max_series: 500 },
    { source: 'ceph', series: 12, most_of_one_target: 12, max_series: 400_000, unused: [] },
  ]);
  expect(describeSeries(report)).toEqual([
    'read from lxd: 60, at most 50 per target (max_series: 500)',
    'read from ceph: 12, at most 12 per target (max_series: 400000)',
    'largest: lxd_procs_total 40, lxd_network_receive_packets_total 20, rackwatch_ceph_rbd_latency_seconds 12',
    'To omit the 2 series that no shipped dashboard or rule reads, set only_used_metrics: true.',
  ]);
  const reduced = countAllSeries({ ...config, only_used_metrics: true }, views, '');
  expect(describeSeries(reduced).at(-1)).toBe('largest: lxd_procs_total 40, rackwatch_ceph_rbd_latency_seconds 12');
});

test('prints nothing if no target responds', () => {
  expect(describeSeries(countAllSeries(config, [], ''))).toEqual([]);
});
