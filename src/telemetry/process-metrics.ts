import { collectDefaultMetrics, Registry } from 'prom-client';

/** These are expensive or deprecated in Node. The per-space heap metrics would add 27 series. Heap totals are kept. */
const excludedMetrics = /^nodejs_(eventloop_lag|active|heap_space)_/;

/** The event loop monitor cannot be turned off. With an interval of an hour it does not wake an idle process. */
const MONITOR_INTERVAL_MS = 3_600_000;

/** A registry with the metrics of this process: CPU, memory, file descriptors, heap, garbage collection. */
export function createProcessRegistry(): Registry {
  const registry = new Registry();
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: MONITOR_INTERVAL_MS });
  for (const { name } of registry.getMetricsAsArray())
    if (excludedMetrics.test(name)) registry.removeSingleMetric(name);
  return registry;
}
