import type { Config } from '../../config/schema.ts';
import type { AnyInsight } from '../../engine/insight.ts';
import type { Metric } from '../../engine/metric.ts';
import type { AnySource, SourceSettings } from '../../engine/source.ts';
import type { ShippedAlert } from './shipped-alerts.ts';

/** A collector or insight that the configuration disables, with the alerts that need it. */
export interface DisabledFeature {
  /** The source of the collector, or `insights` for an insight. */
  readonly source: string;
  readonly name: string;
  readonly alerts: readonly string[];
}

/** The collectors and insights that the configuration disables. No alert needs an opt-in collector. */
export const findDisabled = (config: Config, sources: readonly AnySource[], insights: readonly AnyInsight[]) => [
  ...sources.flatMap((source) => {
    const settings = config.sources[source.name] as SourceSettings | undefined;
    const collectors = source.collectors.filter(
      ({ isOptIn, name }) => !isOptIn && settings?.collectors[name] === false,
    );
    return collectors.map(({ metrics, name }) => ({ source: source.name, name, metrics }));
  }),
  ...insights
    .filter(({ name }) => config.insights[name] === false)
    .map(({ metrics, name }) => ({ source: 'insights', name, metrics })),
];

/** Lists disabled collectors and insights that alerts need. */
export const listDisabledFeatures = (
  config: Config,
  sources: readonly AnySource[],
  insights: readonly AnyInsight[],
  alerts: readonly ShippedAlert[],
): readonly DisabledFeature[] =>
  findDisabled(config, sources, insights)
    .map(({ metrics, name, source }) => {
      const readers = alertsUsing(metrics.map(nameOf), alerts);
      const needing = alerts.filter((alert) => readers.includes(alert.name) || alert.needsCollector?.(source, name));
      return { source, name, alerts: needing.map((alert) => alert.name) };
    })
    .filter((entry) => entry.alerts.length > 0);

const nameOf = ({ name }: Metric): string => name;

export const alertsUsing = (metrics: readonly string[], alerts: readonly ShippedAlert[]): readonly string[] =>
  alerts.filter((alert) => metrics.some((name) => alert.metrics.has(name))).map(({ name }) => name);
