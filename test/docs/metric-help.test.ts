import { expect, test } from 'vitest';
import type { Metric } from '../../src/engine/metric.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { selfMetrics } from '../../src/telemetry/self-metrics.ts';
import { expectationMetrics } from '../../src/verdict/expectations/expectations.ts';
import { metricNotes, noteKeyOf } from '../../tools/docs/metric-notes.ts';

const collected = sources.flatMap(({ collectors }) =>
  (collectors as readonly { readonly metrics: readonly Metric<string>[] }[]).flatMap(({ metrics }) => metrics),
);
const metrics = [
  ...collected,
  ...insights.flatMap((insight) => insight.metrics),
  ...expectationMetrics,
  ...selfMetrics,
];

test('the HELP of a metric is one sentence of at most 120 characters', () => {
  const invalid = metrics.filter(({ help }) => help.length > 120 || !help.endsWith('.') || /[.;] /.test(help));
  expect(invalid.map(({ help, name }) => `${name}: ${help}`)).toEqual([]);
});

test('each note of the metrics reference belongs to a metric', () => {
  const keys = new Set(metrics.map(({ name }) => noteKeyOf(name)));
  expect(Object.keys(metricNotes).filter((key) => !keys.has(key))).toEqual([]);
});
