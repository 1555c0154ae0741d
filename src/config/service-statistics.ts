import type { Metric, MetricType } from '../engine/metric.ts';
import { serviceLabels } from './services.ts';

/** Maps statistics of a monitored program, such as unbound, to one metric family. */
export interface StatisticFamily {
  readonly metric: Metric<string>;
  readonly statistic: RegExp;
  /** Label for the variable part of the statistic's name. */
  readonly label?: string;
}

/** @param statistic name that the monitored program reports; the text that `*` matches becomes the value of `label` */
export function statisticFamily(
  name: string,
  statistic: string,
  help: string,
  label?: string,
  type: MetricType = name.endsWith('_total') ? 'counter' : 'gauge',
): StatisticFamily {
  const pattern = statistic.replaceAll('.', '\\.').replace('*', '(.+)');
  return {
    metric: { name, type, help, labels: [...serviceLabels, ...(label ? [label] : [])] },
    statistic: new RegExp(`^${pattern}$`),
    ...(label ? { label } : {}),
  };
}

interface StatisticValue {
  readonly metric: Metric<string>;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** Converts statistics to samples of the first matching family. Statistics without a family are ignored. */
export const statisticsToSamples = (
  families: readonly StatisticFamily[],
  statistics: ReadonlyMap<string, number>,
): readonly StatisticValue[] =>
  [...statistics].flatMap(([name, value]) => {
    for (const { label, metric, statistic } of families) {
      const match = statistic.exec(name);
      if (match) return [{ metric, value, labels: label ? { [label]: match[1] as string } : {} }];
    }
    return [];
  });
