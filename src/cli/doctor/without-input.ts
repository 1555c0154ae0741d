import { type MetricNames, readsFamily } from '../../checks/framework/metric-names.ts';
import type { SourceSettings } from '../../engine/source.ts';
import type { InsightResult } from '../../insights/run-insight.ts';
import type { ShippedPanel } from '../alerts/shipped-panels.ts';
import type { DoctorInput } from './input.ts';

/** Alerts and panels whose metrics have no series in this cluster, although their collector or insight is enabled. */
export interface WithoutInput {
  readonly alerts: readonly string[];
  /** Panel titles by dashboard. */
  readonly panels: Readonly<Record<string, readonly string[]>>;
}

/** Metrics that have samples only during a fault or an operation. */
export const faultOnlyMetrics: ReadonlySet<string> = new Set([
  'rackwatch_ceph_health_check_active',
  'rackwatch_route_unexpected',
  'rackwatch_instance_ended_by_itself',
  'rackwatch_instance_displaced',
  'rackwatch_member_maintenance_start_timestamp_seconds',
  'lxd_operations_oldest_start_timestamp_seconds',
  'incus_operations_oldest_start_timestamp_seconds',
  'cErrDisableIfStatusCause',
]);

/** Ignores disabled collectors. @param listedAlerts alerts that another section of the report already lists */
export function listWithoutInput(
  input: DoctorInput,
  insightResults: readonly InsightResult[],
  panels: readonly ShippedPanel[],
  listedAlerts: ReadonlySet<string>,
): WithoutInput {
  const declared = [...listDeclaredFamilies(input)];
  const present = listFamiliesWithSeries(input, insightResults);
  const hasNoData = ({ metrics }: { readonly metrics: MetricNames }) => {
    const families = declared.filter((family) => readsFamily(metrics, family));
    if (families.length === 0 || families.some((name) => faultOnlyMetrics.has(name))) return false;
    return ![...present].some((family) => readsFamily(metrics, family));
  };
  const alerts = input.alerts.filter((alert) => hasNoData(alert) && !listedAlerts.has(alert.name));
  const panelTitles = new Map<string, string[]>();
  for (const { dashboard, title } of panels.filter(hasNoData)) panelTitles.getOrInsert(dashboard, []).push(title);
  return { alerts: alerts.map(({ name }) => name), panels: Object.fromEntries(panelTitles) };
}

/** Removes the suffixes of histograms and summaries. */
const familyOf = (name: string): string => name.replace(/_(sum|count|bucket)$/, '');

/** Families that enabled collectors and insights declare. If a target is down, omits its source and all insights. */
function listDeclaredFamilies({ config, insights, sources, views }: DoctorInput): ReadonlySet<string> {
  const unreachableSources = new Set(views.filter(({ up }) => !up).map(({ source }) => source));
  const collectors = sources.flatMap((source) => {
    const settings = config.sources[source.name] as SourceSettings | undefined;
    if (!settings || unreachableSources.has(source.name)) return [];
    return source.collectors.filter(({ name }) => settings.collectors[name] !== false);
  });
  const enabledInsights =
    unreachableSources.size > 0 ? [] : insights.filter(({ name }) => config.insights[name] !== false);
  return new Set(
    [...collectors, ...enabledInsights].flatMap(({ metrics }) => metrics.map(({ name }) => familyOf(name))),
  );
}

function listFamiliesWithSeries({ views }: DoctorInput, insightResults: readonly InsightResult[]): ReadonlySet<string> {
  const texts = [
    ...views.flatMap(({ snapshot }) => snapshot?.texts ?? []),
    ...insightResults.flatMap(({ text }) => text ?? []),
  ];
  const families = texts.flatMap((text) => [...text].filter(([, { series }]) => series > 0));
  return new Set(families.map(([name]) => familyOf(name)));
}
