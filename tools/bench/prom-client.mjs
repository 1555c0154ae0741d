import { Gauge, Registry } from 'prom-client';
import { cpuMsFor, median } from './cost.mjs';
import { scaled } from './short.mjs';

/** As many as in LXD 5.0. */
const familyCount = 36;
const labelNames = ['cpu', 'mode', 'name', 'project', 'type'];

const labelsOf = (i) => ({
  cpu: String(i % 8),
  mode: 'system',
  name: `instance-${i >> 3}`,
  project: `project-${i % 9}`,
  type: 'container',
});

const sampleOf = (i) => ((i * 7919) % 100_000) / 10;

/** A prom-client registry with this many series, similar to those of LXD. */
export function registryOf(count) {
  const registry = new Registry();
  for (let family = 0; family < familyCount; family++) {
    const name = `lxd_kind_${family}_bytes`;
    const metric = new Gauge({ name, help: 'Help.', labelNames: [...labelNames, 'member'], registers: [registry] });
    for (let i = 0; i < count / familyCount; i++) metric.set({ ...labelsOf(i), member: 'm1' }, sampleOf(i));
  }
  return registry;
}

const YARDSTICK_SERIES = 10_000;
let renderMs;

/**
 * Converts CPU time to a multiple of the time in which prom-client renders 10,000 series. Limits in this unit do not
 * depend on the speed of the machine.
 */
export async function inRenders(ms) {
  if (renderMs === undefined) {
    const registry = registryOf(YARDSTICK_SERIES);
    const costs = [];
    for (let round = 0; round < scaled(30, 2); round++) costs.push(await cpuMsFor(() => registry.metrics()));
    renderMs = median(costs.slice(costs.length >> 1));
  }
  return ms / renderMs;
}
