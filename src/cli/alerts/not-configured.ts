import type { Config } from '../../config/schema.ts';
import type { AnySource } from '../../engine/source.ts';
import type { MetricNames } from './metric-names.ts';
import type { ShippedAlert } from './shipped-alerts.ts';
import type { ShippedPanel } from './shipped-panels.ts';

/** A source that is not configured, and the alerts and panels that have no data without it. */
export interface NotConfigured {
  readonly source: string;
  readonly alerts: readonly string[];
  /** Number of panels by dashboard. */
  readonly panels: Readonly<Record<string, number>>;
}

/** Lists sources that are not configured. Of two alternative sources (LXD and Incus), one is enough. */
export function listNotConfigured(
  { sources: settings }: Config,
  sources: readonly AnySource[],
  alerts: readonly ShippedAlert[],
  panels: readonly ShippedPanel[],
): readonly NotConfigured[] {
  const isConfigured = (name: string | undefined) => name !== undefined && settings[name] !== undefined;
  const available = sources.filter(({ name }) => isConfigured(name)).flatMap(metricNames);
  const missing = sources.filter(({ name, conflictsWith }) => !isConfigured(name) && !isConfigured(conflictsWith));
  // If both alternatives are missing, only the first is listed.
  const listed = missing.filter(
    ({ conflictsWith }, index) => !missing.slice(0, index).some(({ name }) => name === conflictsWith),
  );
  return listed.map((source) => {
    const unavailable = metricNames(source);
    const hasNoData = ({ metrics }: { readonly metrics: MetricNames }) =>
      unavailable.some((name) => metrics.has(name)) && !available.some((name) => metrics.has(name));
    const panelCounts: Record<string, number> = {};
    for (const { dashboard } of panels.filter(hasNoData)) panelCounts[dashboard] = (panelCounts[dashboard] ?? 0) + 1;
    return { source: source.name, alerts: alerts.filter(hasNoData).map(({ name }) => name), panels: panelCounts };
  });
}

const metricNames = ({ collectors }: AnySource): readonly string[] =>
  collectors.flatMap(({ metrics }) => metrics.map(({ name }) => name));
