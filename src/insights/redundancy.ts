import * as z from 'zod';
import { defineInsight } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import { toleratedFailures } from '../model/redundancy/services/rows.ts';
import { components } from '../model/redundancy/services/service.ts';
import { configuredServices } from './services.ts';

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

export const redundancy = defineInsight({
  name: 'redundancy',
  help: 'Number of failures that each component tolerates.',
  metrics: [current, expected, minimum, faultsTolerated],
  configSchema,
  derive(input) {
    const { emit } = input;
    for (const row of configuredServices(input).rows) {
      const rowLabels = { component: row.component, member: row.member ?? '', name: row.name ?? '' };
      emit(current, rowLabels, row.current);
      emit(expected, rowLabels, row.expected);
      emit(minimum, rowLabels, row.minimum);
      emit(faultsTolerated, rowLabels, toleratedFailures(row));
    }
  },
});
