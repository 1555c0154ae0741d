import { collectDefaultMetrics, Registry } from 'prom-client';

/** These metrics are expensive or deprecated in Node. The heap spaces would add 27 series; their total is kept. */
const excluded = /^nodejs_(eventloop_lag|active|heap_space)_/;

/** The event loop monitor cannot be turned off. With an interval of an hour it does not wake an idle process. */
const MONITOR_INTERVAL_MS = 3_600_000;

/** A registry with the metrics of this process: CPU, memory, file descriptors, heap, garbage collection. */
export function createProcessRegistry(): Registry {
  const register = new Registry();
  collectDefaultMetrics({ register, eventLoopMonitoringPrecision: MONITOR_INTERVAL_MS });
  for (const { name } of register.getMetricsAsArray()) if (excluded.test(name)) register.removeSingleMetric(name);
  return register;
}
