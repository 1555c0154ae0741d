import type { Metric, MetricType } from '../../engine/metric.ts';

/** Defines a metric that is named after its MIB object, as in snmp_exporter, so that existing dashboards work. */
export const mibMetric = <const L extends string>(
  type: MetricType,
  name: string,
  labels: readonly L[],
  help: string,
): Metric<L> => ({ name, type, help, labels });
