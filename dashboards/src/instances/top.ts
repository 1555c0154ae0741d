import type { PanelDefinition } from '../kit/definition.ts';
import { graph } from '../kit/panels.ts';
import { highestSeries, overRange } from '../kit/query.ts';
import { quickRate } from '../kit/rate-window.ts';
import { job } from '../kit/shared.ts';
import { byInstance, cpuTime, memoryUsed, perInstance, read, received, rootUsed, sent, written } from '../kit/usage.ts';

/* Graphs of five instances. `matchers` select the instances that compete, whose lines continue after a move. */

const COUNT = 5;
const LEGEND = '{{project}}/{{name}}';
const common = { next: 'instances', lines: true } as const;

/** The rates of the instances whose counters have increased most in the time range. */
function busiest(matchers: string, ...counters: readonly (typeof cpuTime)[]): string {
  const rates = perInstance(quickRate(...counters.map((counter) => counter(job))));
  const increases = counters.map((counter) => overRange('increase', counter(matchers)));
  return highestSeries(COUNT, rates, 'project, name', increases.join(' + '));
}

export const cpu = (matchers: string): PanelDefinition =>
  graph({
    title: 'Top instances by CPU',
    description: 'CPU usage in cores of the five instances that used the most CPU time in the time range.',
    queries: { [LEGEND]: busiest(matchers, cpuTime) },
    ...common,
  });

export const memory = (matchers: string): PanelDefinition =>
  graph({
    title: 'Top instances by memory',
    description: 'Memory usage without caches of the five instances with the highest peak in the time range.',
    queries: {
      [LEGEND]: highestSeries(
        COUNT,
        byInstance(memoryUsed(job)),
        'project, name',
        overRange('max_over_time', memoryUsed(matchers)),
      ),
    },
    unit: 'bytes',
    ...common,
  });

export const disk = (matchers: string): PanelDefinition =>
  graph({
    title: 'Top instances by disk',
    description:
      'Bytes per second of the five instances that read and wrote the most in the time range. If no instance reports that, as for containers on ZFS, the used space of the five largest root disks.',
    queries: {
      [LEGEND]: busiest(matchers, read, written),
      [`${LEGEND} (space)`]: `topk(${COUNT}, ${byInstance(rootUsed(matchers))}) unless on() ${written(matchers)}`,
    },
    styles: { [`${LEGEND} (space)`]: { unit: 'bytes' } },
    unit: 'Bps',
    ...common,
  });

export const traffic = (matchers: string): PanelDefinition =>
  graph({
    title: 'Top instances by traffic',
    description: 'Traffic in both directions of the five instances that received and sent the most in the time range.',
    queries: { [LEGEND]: `8 * ${busiest(matchers, received, sent)}` },
    unit: 'bps',
    ...common,
  });
