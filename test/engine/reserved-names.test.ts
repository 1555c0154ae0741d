import { expect, test } from 'vitest';
import { gauge } from '../../src/engine/metric.ts';
import { protectReservedNames } from '../../src/engine/reserved-names.ts';
import { SampleBuffer } from '../../src/engine/text/sample-buffer.ts';
import { SeriesLimit } from '../../src/engine/text/series-limit.ts';

const ownMetric = gauge('rackwatch_own', { help: 'Ours.' });
const collectors = [{ metrics: [ownMetric] }, { metrics: [gauge('lxd_members', { help: 'Ours.' })] }] as const;
const headerOf = (name: string) => ({ name, type: 'gauge', help: '' }) as const;

test.each([
  'up',
  'ALERTS',
  'ALERTS_FOR_STATE',
  'scrape_duration_seconds',
  'go_goroutines',
  'process_cpu_seconds_total',
  'promhttp_x',
  'rackwatch_own',
  'rackwatch_other',
  'lxd_members',
])('native text cannot write to %s', (name) =>
  expect(protectReservedNames(collectors, collectors[0], new SampleBuffer().family)(headerOf(name))).toBeUndefined(),
);

test('native metrics and those of the collector are exposed', () => {
  const open = protectReservedNames(collectors, collectors[0], new SampleBuffer().family);
  for (const name of ['lxd_uptime_seconds', 'upper', 'ceph_up', 'ALERTSx', 'node_load1'])
    expect(open(headerOf(name))?.header.name).toBe(name);
  expect(open(ownMetric)?.header).toBe(ownMetric);
});

test('exposes series up to the limit over all families and collectors, and counts the others', () => {
  const limit = new SeriesLimit({ max_series: 3 });
  const a = gauge('a', { help: '', labels: ['x'] });
  const buffers = [new SampleBuffer(limit), new SampleBuffer(limit)];
  for (const buffer of buffers) for (const x of ['1', '2']) buffer.emit(a, { x }, 1);
  const exposed = buffers.map((buffer) => {
    const series = buffer.seal().get('a')?.series;
    return { series, duplicates: buffer.duplicates };
  });
  expect(exposed).toEqual([
    { series: 2, duplicates: 0 },
    { series: 1, duplicates: 0 },
  ]);
  expect(limit.droppedSeries).toBe(1);
});

test.each([
  [{ keep_families: ['a_*'] }, ['a_x', 'a_y']],
  [{ drop_families: ['*_x'] }, ['a_y', 'b_y']],
  [{ keep_families: ['a_*', 'b_x'], drop_families: ['a_y'] }, ['a_x', 'b_x']],
  [{ keep_families: ['**'] }, ['a_x', 'a_y', 'b_x', 'b_y']],
  [{ keep_families: ['a'] }, []],
])('selects families by name: %j', (bounds, exposed) => {
  const limit = new SeriesLimit(bounds);
  const buffer = new SampleBuffer(limit);
  for (const name of ['a_x', 'a_y', 'b_x', 'b_y']) buffer.emit(gauge(name, { help: '' }), {}, 1);
  expect([...buffer.seal()].filter(([, family]) => family.series > 0).map(([name]) => name)).toEqual(exposed);
  expect(limit.droppedSeries).toBe(0);
});
