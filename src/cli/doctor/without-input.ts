import { listAt } from '../../engine/list-at.ts';
import type { SourceSettings } from '../../engine/source.ts';
import type { InsightResult } from '../../insights/run-insight.ts';
import { type MetricNames, readsFamily } from '../alerts/metric-names.ts';
import type { ShippedPanel } from '../alerts/shipped-panels.ts';
import type { DoctorInput } from './input.ts';

/** Alerts and panels whose metrics are collected but have no series in this cluster. */
export interface WithoutInput {
  readonly alerts: readonly string[];
  /** Titles by dashboard. */
  readonly panels: Readonly<Record<string, readonly string[]>>;
}

/** Metrics that have samples only during a fault or an operation. */
export const samplesOnlyOnFault: ReadonlySet<string> = new Set([
  'rackwatch_ceph_health_check_active',
  'rackwatch_route_unexpected',
  'rackwatch_instance_ended_by_itself',
  'rackwatch_instance_displaced',
  'rackwatch_member_maintenance_start_timestamp_seconds',
  'lxd_operations_oldest_start_timestamp_seconds',
  'incus_operations_oldest_start_timestamp_seconds',
  'cErrDisableIfStatusCause',
]);

/** Ignores disabled collectors. @param explained alerts that another section of the report already lists */
export function listWithoutInput(
  input: DoctorInput,
  insightResults: readonly InsightResult[],
  panels: readonly ShippedPanel[],
  explained: ReadonlySet<string>,
): WithoutInput {
  const collected = [...listCollected(input)];
  const present = listPresent(input, insightResults);
  const hasNoData = ({ metrics }: { readonly metrics: MetricNames }) => {
    const families = collected.filter((family) => readsFamily(metrics, family));
    return families.length > 0 && !families.some((name) => present.has(name) || samplesOnlyOnFault.has(name));
  };
  const alerts = input.alerts.filter((alert) => hasNoData(alert) && !explained.has(alert.name));
  const panelTitles = new Map<string, string[]>();
  for (const { dashboard, title } of panels.filter(hasNoData)) listAt(panelTitles, dashboard).push(title);
  return { alerts: alerts.map(({ name }) => name), panels: Object.fromEntries(panelTitles) };
}

/** Removes the suffixes of histograms and summaries. */
const familyOf = (name: string): string => name.replace(/_(sum|count|bucket)$/, '');

/** Families that enabled collectors and insights declare. If a target is down, omits its source and all insights. */
function listCollected({ config, insights, sources, views }: DoctorInput): ReadonlySet<string> {
  const unreachable = new Set(views.filter(({ up }) => !up).map(({ source }) => source));
  const collectors = sources.flatMap((source) => {
    const settings = config.sources[source.name] as SourceSettings | undefined;
    if (!settings || unreachable.has(source.name)) return [];
    return source.collectors.filter(({ name }) => settings.collectors[name] !== false);
  });
  const enabledInsights = unreachable.size > 0 ? [] : insights.filter(({ name }) => config.insights[name] !== false);
  return new Set(
    [...collectors, ...enabledInsights].flatMap(({ metrics }) => metrics.map(({ name }) => familyOf(name))),
  );
}

function listPresent({ views }: DoctorInput, insightResults: readonly InsightResult[]): ReadonlySet<string> {
  const texts = [
    ...views.flatMap(({ snapshot }) => snapshot?.texts ?? []),
    ...insightResults.flatMap(({ text }) => text ?? []),
  ];
  const families = texts.flatMap((text) => [...text].filter(([, { series }]) => series > 0));
  return new Set(families.map(([name]) => familyOf(name)));
}
