import { z } from 'zod';
import { defineInsight, type FactsView, type HasSeen } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import { backendRows } from '../model/backends.ts';
import { cephRows } from '../model/redundancy/ceph.ts';
import { hardwareRows } from '../model/redundancy/hardware.ts';
import { linkRows, voterRows } from '../model/redundancy/lxd.ts';
import { ovnRows } from '../model/redundancy/ovn.ts';
import { routingRows } from '../model/redundancy/routing.ts';
import { components, type RedundancyRow, toleratedFailures } from '../model/redundancy/row.ts';
import { switchRows } from '../model/redundancy/switches.ts';

const labels = ['component', 'member', 'name'] as const;

const current = gauge('rackwatch_redundancy_current', {
  help: 'Number of working units of a redundant component, such as power supplies or monitors.',
  labels,
});
const expected = gauge('rackwatch_redundancy_expected', {
  help: 'Expected number of units of a component, as reported by the monitored system or as configured.',
  labels,
});
const minimum = gauge('rackwatch_redundancy_minimum', {
  help: 'Minimum number of working units that a component requires.',
  labels,
});
const faultsTolerated = gauge('rackwatch_redundancy_faults_tolerated', {
  help: 'Number of further failures that the component tolerates.',
  labels,
});

const unitCount = z.int().min(0);

const overrideSchema = z
  .strictObject({
    component: z.enum(components).describe('Value of the label `component`.'),
    member: z.string().min(1).optional().describe('Value of the label `member`; omit it to match all members.'),
    name: z.string().min(1).optional().describe('Value of the label `name`; omit it to match all names.'),
    expected: unitCount.optional().describe('Expected units.'),
    minimum: unitCount.optional().describe('Units that are required for operation.'),
  })
  .refine((override) => override.expected !== undefined || override.minimum !== undefined, {
    message: 'expected or minimum is needed',
  });

const configSchema = z.strictObject({
  expected: z
    .array(overrideSchema)
    .default([])
    .describe('Overrides for numbers that the systems do not report. The first matching entry applies.'),
});

type Override = z.output<typeof overrideSchema>;

export const redundancy = defineInsight({
  name: 'redundancy',
  help: 'Number of failures that each component tolerates.',
  metrics: [current, expected, minimum, faultsTolerated],
  configSchema,
  derive(input) {
    const { config, emit, facts } = input;
    for (const row of redundancyRows(facts, input, config)) {
      const rowLabels = { component: row.component, member: row.member ?? '', name: row.name ?? '' };
      emit(current, rowLabels, row.current);
      emit(expected, rowLabels, row.expected);
      emit(minimum, rowLabels, row.minimum);
      emit(faultsTolerated, rowLabels, toleratedFailures(row));
    }
  },
});

interface RowOptions {
  readonly nowMs: number;
  readonly hasSeen?: HasSeen | undefined;
}

/** One row for each known redundant component, with the configured overrides applied. */
export function redundancyRows(
  facts: FactsView,
  { hasSeen = () => false, nowMs }: RowOptions,
  config: z.output<typeof configSchema>,
): readonly RedundancyRow[] {
  const cached = rowCache.get(facts);
  if (cached?.nowMs === nowMs && cached.config === config) return cached.rows;
  const rows = [
    ...hardwareRows(facts, hasSeen),
    ...linkRows(facts),
    ...switchRows(facts, hasSeen),
    ...cephRows(facts),
    ...ovnRows(facts, nowMs),
    ...voterRows(facts),
    ...routingRows(facts, nowMs),
    ...backendRows(facts),
  ].map((row) => applyOverride(row, config.expected));
  rowCache.set(facts, { nowMs, config, rows });
  return rows;
}

/** The checks and the insight need the same rows during a scrape. */
const rowCache = new WeakMap<FactsView, { nowMs: number; config: object; rows: readonly RedundancyRow[] }>();

function applyOverride(row: RedundancyRow, overrides: readonly Override[]): RedundancyRow {
  const override = overrides.find(
    ({ component, member = row.member, name = row.name }) =>
      component === row.component && member === row.member && name === row.name,
  );
  return {
    ...row,
    expected: override?.expected ?? row.expected,
    minimum: override?.minimum ?? row.minimum,
  };
}
