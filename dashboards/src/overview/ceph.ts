import { accents } from '../kit/colors.ts';
import type { PanelDefinition } from '../kit/definition.ts';
import { graph } from '../kit/panels.ts';
import type { Styles } from '../kit/styles.ts';
import { classUsage, FULL, NEARFULL, usedSteps } from '../storage/selectors.ts';

const needs = 'the source ceph';

const classColors: Styles = {
  '/^hdd.*/': { color: accents.first },
  '/^ssd.*/': { color: accents.second },
  '/^nvme.*/': { color: accents.third },
};

/** @param classes label matchers */
export const capacity = (title: string, classes: string): PanelDefinition =>
  graph({
    title,
    description: `Used share of the raw capacity by device class. Ceph warns at ${100 * NEARFULL} % and blocks writes at ${100 * FULL} %.`,
    next: 'storage',
    queries: { '{{device_class}}': classUsage(classes) },
    styles: classColors,
    unit: 'percentunit',
    max: 1,
    thresholds: usedSteps,
    needs,
  });

const clientGraph = (family: string, pools: string) => ({
  next: 'storage' as const,
  queries: {
    '{{operation}}': `sum by (operation) (max by (pool, operation) (rate(${family}{${pools}}[$__rate_interval])))`,
  },
  styles: { '/^read$/': { color: accents.first }, '/^write$/': { color: accents.second } },
  needs,
});

export const iops = (pools: string): PanelDefinition =>
  graph({
    title: 'IOPS',
    description: 'Read and write operations per second of all clients.',
    ...clientGraph('rackwatch_ceph_pool_operations_total', pools),
    unit: 'iops',
  });

export const throughput = (pools: string): PanelDefinition =>
  graph({
    title: 'Throughput',
    description: 'Bytes per second that all clients read and write.',
    ...clientGraph('rackwatch_ceph_pool_bytes_total', pools),
    unit: 'Bps',
  });

/** @param classes label matchers */
export function latency(classes: string): PanelDefinition {
  const operations = (part: 'sum' | 'count') => `rackwatch_ceph_osd_operation_latency_seconds_${part}{${classes}}`;
  const sumOf = (part: 'sum' | 'count') => `sum by (device_class, operation) (rate(${operations(part)}[5m]))`;
  return graph({
    title: 'Latency',
    description:
      'Mean duration of operations by device class, including the time in the queue. Without the performance counters of the OSDs, their commit latency.',
    next: 'storage',
    queries: {
      '{{device_class}} {{operation}}': `${sumOf('sum')} / (${sumOf('count')} > 0)`,
      '{{device_class}} commit': `avg by (device_class) (rackwatch_ceph_osd_commit_latency_seconds{${classes}}) unless on() ${operations('count')}`,
    },
    styles: { ...classColors, '/.* read$/': { dashed: true } },
    unit: 's',
    needs,
  });
}
