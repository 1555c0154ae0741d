import type { Metric, MetricType } from '../../engine/metric.ts';

/** Defines a metric with the name of its MIB object, as in snmp_exporter, so that existing dashboards work. */
export const native = <const L extends string>(
  type: MetricType,
  name: string,
  labels: readonly L[],
  help: string,
): Metric<L> => ({ name, type, help, labels });
