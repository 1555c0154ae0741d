import type { MetricNames } from '../../checks/framework/metric-names.ts';
import type { Config } from '../../config/schema.ts';
import type { AnySource } from '../../engine/source.ts';
import type { ShippedAlert } from './shipped-alerts.ts';
import type { ShippedPanel } from './shipped-panels.ts';

/** A source that is not configured, and the alerts and panels that have no data without it. */
export interface UnconfiguredSource {
  readonly source: string;
  readonly alerts: readonly string[];
  /** Number of panels by dashboard. */
  readonly panels: Readonly<Record<string, number>>;
}

/** Lists sources that are not configured. LXD and Incus are alternatives: if one is configured, neither is listed. */
export function listUnconfiguredSources(
  { sources: settings }: Config,
  sources: readonly AnySource[],
  alerts: readonly ShippedAlert[],
  panels: readonly ShippedPanel[],
): readonly UnconfiguredSource[] {
  const isConfigured = (name: string | undefined) => name !== undefined && settings[name] !== undefined;
  const availableMetrics = sources.filter(({ name }) => isConfigured(name)).flatMap(metricNames);
  // No alert or panel depends on a source that exports nothing.
  const missing = sources
    .filter((source) => metricNames(source).length > 0)
    .filter(({ name, conflictsWith }) => !isConfigured(name) && !isConfigured(conflictsWith));
  // If both alternatives are missing, only the first is listed.
  const listedSources = missing.filter(
    ({ conflictsWith }, index) => !missing.slice(0, index).some(({ name }) => name === conflictsWith),
  );
  return listedSources.map((source) => {
    const missingMetrics = metricNames(source);
    const hasNoData = ({ metrics }: { readonly metrics: MetricNames }) =>
      missingMetrics.some((name) => metrics.has(name)) && !availableMetrics.some((name) => metrics.has(name));
    const panelCounts: Record<string, number> = {};
    for (const { dashboard } of panels.filter(hasNoData)) panelCounts[dashboard] = (panelCounts[dashboard] ?? 0) + 1;
    return { source: source.name, alerts: alerts.filter(hasNoData).map(({ name }) => name), panels: panelCounts };
  });
}

const metricNames = ({ collectors }: AnySource): readonly string[] =>
  collectors.flatMap(({ metrics }) => metrics.map(({ name }) => name));
