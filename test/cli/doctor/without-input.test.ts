import { expect, test } from 'vitest';
import { faultOnlyMetrics, listWithoutInput } from '../../../src/cli/doctor/without-input.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { factsView } from '../../../src/engine/insight.ts';
import type { TargetView } from '../../../src/engine/target.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';

const ceph = { managers: ['http://192.0.2.1:9283'] };
const config = parseConfig(configSchema(sources, insights), JSON.stringify({ sources: { ceph } }), 'test');
const view = (up: boolean, ...families: string[]): TargetView =>
  ({
    source: 'ceph',
    target: 'cluster',
    up,
    snapshot: { texts: [new Map(families.map((name) => [name, { series: 1 }]))] },
  }) as never;

const alert = (name: string, ...metrics: string[]) => ({ name, metrics: new Set(metrics), roles: [] });
const alerts = [
  alert('Full', 'rackwatch_ceph_osd_used_ratio'),
  alert('Slow', 'rackwatch_ceph_osd_operation_latency_seconds_sum', 'rackwatch_ceph_osd_up'),
  alert('Raised', 'rackwatch_ceph_health_check_active'),
  alert('Foreign', 'node_load1'),
  alert('Server', 'bmc_up'),
  alert('Derived', 'rackwatch_instance_missing_placement', 'rackwatch_survives_osd_loss'),
];
const panels = [
  { dashboard: 'Storage', title: 'Fill', metrics: new Set(['rackwatch_ceph_osd_used_ratio']) },
  { dashboard: 'Storage', title: 'Up', metrics: new Set(['rackwatch_ceph_osd_up']) },
];
const list = (views: TargetView[], explained: string[] = []) => {
  const input = { config, sources, insights, views, facts: factsView(views), alerts, nowMs: 0 };
  return listWithoutInput(input, [], panels, new Set(explained));
};

test('lists alerts and panels without data, except for metrics that only exist during a fault', () => {
  expect(list([view(true, 'rackwatch_ceph_osd_up')])).toEqual({
    alerts: ['Full', 'Derived'],
    panels: { Storage: ['Fill'] },
  });
});

test('an alert with a known reason is listed once', () => {
  expect(list([view(true, 'rackwatch_ceph_osd_up')], ['Full']).alerts).toEqual(['Derived']);
});

test('reports nothing for an unreachable source', () => {
  expect(list([view(false)])).toEqual({ alerts: [], panels: {} });
});

test('lists the metrics that only exist during a fault', () => {
  const all = [...sources.flatMap(({ collectors }) => collectors), ...insights].flatMap(({ metrics }) => metrics);
  const names = new Set(all.map(({ name }) => name));
  expect([...faultOnlyMetrics].filter((name) => !names.has(name))).toEqual([]);
});
