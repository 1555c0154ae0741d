import { Counter, collectDefaultMetrics, Gauge, Registry } from 'prom-client';
import { counter, gauge, info, type Metric } from '../engine/metric.ts';
import { revision, version } from '../version.ts';

export const statusMetrics = {
  buildInfo: info('rackwatch_build_info', {
    help: 'Version and commit of rackwatch, and version of Node.js.',
    labels: ['version', 'revision', 'node_version', 'demo'],
  }),
  reloadSuccess: gauge('rackwatch_config_last_reload_successful', {
    help: '1 if the last reload of the configuration succeeded, 0 if not.',
  }),
  reloadTime: gauge('rackwatch_config_last_reload_success_timestamp_seconds', {
    help: 'Time of the last successful reload of the configuration, in seconds since the epoch.',
  }),
  uncaughtErrors: counter('rackwatch_uncaught_errors_total', {
    help: 'Uncaught errors, which are bugs in rackwatch.',
  }),
  droppedLines: counter('rackwatch_log_lines_dropped_total', {
    help: 'Log lines that could not be written to standard error.',
  }),
};

/** Counts since the process started. */
export interface ProcessErrors {
  readonly uncaughtErrors: number;
  readonly droppedLines: number;
}

export interface ProcessStatus {
  readonly isDemo: boolean;
  /** Changes with each reload. `lastSuccessAt` is in milliseconds since the epoch. */
  readonly reload: { readonly successful: boolean; readonly lastSuccessAt: number };
  /** Only `serve` counts them. */
  readonly readErrors: (() => ProcessErrors) | undefined;
}

/** The build, reloads and errors of this process. Scrapes of single sources have them too. */
export function createStatusRegistry({ isDemo, readErrors, reload }: ProcessStatus): Registry {
  const registry = new Registry();
  const { buildInfo, droppedLines, reloadSuccess, reloadTime, uncaughtErrors } = statusMetrics;
  const build = new Gauge({
    name: buildInfo.name,
    help: buildInfo.help,
    labelNames: buildInfo.labels,
    registers: [registry],
  });
  build.set({ version, revision, node_version: process.version, demo: String(isDemo) }, 1);
  addGauge(registry, reloadSuccess, () => Number(reload.successful));
  addGauge(registry, reloadTime, () => reload.lastSuccessAt / 1000);
  if (readErrors) {
    addCounter(registry, uncaughtErrors, () => readErrors().uncaughtErrors);
    addCounter(registry, droppedLines, () => readErrors().droppedLines);
  }
  return registry;
}

function addGauge(registry: Registry, { help, name }: Metric, read: () => number): void {
  const metric: Gauge = new Gauge({ name, help, registers: [registry], collect: () => metric.set(read()) });
}

/** prom-client can't set a counter, so each scrape counts from 0 to the total. */
function addCounter(registry: Registry, { help, name }: Metric, read: () => number): void {
  const collect = () => {
    metric.reset();
    metric.inc(read());
  };
  const metric = new Counter({ name, help, registers: [registry], collect });
}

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
