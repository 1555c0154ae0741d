import { PanelBuilder as BarGaugeBuilder } from '@grafana/grafana-foundation-sdk/bargauge';
import type { Builder } from '@grafana/grafana-foundation-sdk/cog';
import {
  BarGaugeDisplayMode,
  BarGaugeSizing,
  BigValueColorMode,
  BigValueGraphMode,
  BigValueTextMode,
  LegendDisplayMode,
  LegendPlacement,
  ReduceDataOptionsBuilder,
  SortOrder,
  StackingConfigBuilder,
  StackingMode,
  TooltipDisplayMode,
  VisibilityMode,
  VizLegendOptionsBuilder,
  VizOrientation,
  VizTextDisplayOptionsBuilder,
  VizTooltipOptionsBuilder,
} from '@grafana/grafana-foundation-sdk/common';
import {
  FieldColorBuilder,
  type Panel,
  type ThresholdsConfigBuilder,
  type ValueMapping,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { PanelBuilder as StatBuilder } from '@grafana/grafana-foundation-sdk/stat';
import { PanelBuilder as StateTimelineBuilder } from '@grafana/grafana-foundation-sdk/statetimeline';
import { PanelBuilder as TimeSeriesBuilder } from '@grafana/grafana-foundation-sdk/timeseries';
import { steps, thresholdColor } from './colors.ts';
import type { DashboardName } from './links.ts';
import { datasource, instantTargets, type Queries, rangeTargets } from './query.ts';

/** A panel with its width in columns. A row has 24. */
export interface SizedPanel {
  readonly panel: Builder<Panel>;
  readonly width: number;
  readonly height: number;
  readonly next?: DashboardName | undefined;
}

export interface PanelOptions {
  readonly title: string;
  /** Describes the value and when it indicates a problem. */
  readonly description: string;
  readonly queries: Queries;
  /** Unit id of Grafana, such as `bytes`, `percentunit` or `s`; by default `short`, for numbers without a unit. */
  readonly unit?: string;
  readonly width: number;
  readonly height?: number;
  readonly decimals?: number;
  readonly max?: number;
  readonly thresholds?: ThresholdsConfigBuilder;
  readonly mappings?: ValueMapping[];
  /** Configuration that the panel requires. An empty panel displays it after "needs". */
  readonly needs?: string;
  /** Dashboard that the values of this panel link to. Overrides `next` of the dashboard. */
  readonly next?: DashboardName;
}

/** Methods that all panel builders have. */
interface CommonBuilder extends Builder<Panel> {
  title(title: string): this;
  description(description: string): this;
  datasource(ref: typeof datasource): this;
  unit(unit: string): this;
  noValue(text: string): this;
  decimals(decimals: number): this;
  min(min: number): this;
  max(max: number): this;
  mappings(mappings: ValueMapping[]): this;
  thresholds(thresholds: ThresholdsConfigBuilder): this;
}

/** Text of an empty panel. It is neutral, because an empty result can mean "no problem" or "no data". */
export const emptyText = (needs: string | undefined): string =>
  needs === undefined ? 'nothing known' : `nothing known, needs ${needs}`;

function applyOptions(panel: CommonBuilder, options: PanelOptions, defaultHeight: number, min?: number): SizedPanel {
  const { decimals, height = defaultHeight, mappings, max, next, width } = options;
  panel
    .title(options.title)
    .description(options.description)
    .datasource(datasource)
    .unit(options.unit ?? 'short')
    .noValue(emptyText(options.needs))
    .thresholds(options.thresholds ?? steps([0, 'neutral']));
  if (decimals !== undefined) panel.decimals(decimals);
  if (min !== undefined) panel.min(min);
  if (max !== undefined) panel.max(max);
  if (mappings) panel.mappings(mappings);
  return { panel, width, height, next };
}

const lastValue = () => new ReduceDataOptionsBuilder().calcs(['lastNotNull']).fields('').values(false);

/** One or a few single values. */
export function stat(
  options: PanelOptions & { readonly sparkline?: boolean; readonly showNames?: boolean },
): SizedPanel {
  const { queries, showNames, sparkline } = options;
  const panel = new StatBuilder()
    .targets(sparkline ? rangeTargets(queries) : instantTargets(queries))
    .reduceOptions(lastValue())
    .graphMode(sparkline ? BigValueGraphMode.Area : BigValueGraphMode.None)
    .colorMode(options.thresholds || options.mappings ? BigValueColorMode.Value : BigValueColorMode.None)
    .textMode(showNames ? BigValueTextMode.ValueAndName : BigValueTextMode.Auto)
    .colorScheme(new FieldColorBuilder().mode(thresholdColor));
  return applyOptions(panel, options, 4);
}

interface AxisOptions extends PanelOptions {
  /** Whether the axis starts at 0; default: true. */
  readonly fromZero?: boolean;
}

interface GraphOptions extends AxisOptions {
  readonly stacked?: boolean;
  /** Adds a table with last and maximum values to the legend, for panels with many series. */
  readonly table?: boolean;
  /** For small integers that are usually 0: if all values are 0, the axis ends at 1 instead of Grafana's 100. */
  readonly count?: boolean;
}

export function graph(options: GraphOptions): SizedPanel {
  const { count, queries, stacked, table } = options;
  const legend = new VizLegendOptionsBuilder()
    .showLegend(true)
    .displayMode(table ? LegendDisplayMode.Table : LegendDisplayMode.List)
    .placement(table ? LegendPlacement.Right : LegendPlacement.Bottom)
    .calcs(table ? ['lastNotNull', 'max'] : []);
  const tooltip = new VizTooltipOptionsBuilder().mode(TooltipDisplayMode.Multi).sort(SortOrder.Descending);
  const panel = new TimeSeriesBuilder()
    .targets(rangeTargets(queries))
    .legend(legend)
    .tooltip(tooltip)
    .lineWidth(1)
    .fillOpacity(stacked ? 40 : 0)
    .showPoints(VisibilityMode.Never)
    .stacking(new StackingConfigBuilder().group('A').mode(stacked ? StackingMode.Normal : StackingMode.None));
  if (count) panel.axisSoftMax(1);
  return applyOptions(panel, count ? { decimals: 0, ...options } : options, 8, minimumOf(options));
}

const minimumOf = ({ fromZero = true }: AxisOptions): number | undefined => (fromZero ? 0 : undefined);

/** One bar per series, in the order of the query. */
export function bars(options: AxisOptions): SizedPanel {
  const panel = new BarGaugeBuilder()
    .targets(instantTargets(options.queries))
    .reduceOptions(lastValue())
    .displayMode(BarGaugeDisplayMode.Basic)
    // Otherwise, Grafana uses very large text for two bars.
    .sizing(BarGaugeSizing.Manual)
    .minVizHeight(14)
    .maxVizHeight(30)
    .text(new VizTextDisplayOptionsBuilder().titleSize(12).valueSize(14))
    .orientation(VizOrientation.Horizontal)
    .colorScheme(new FieldColorBuilder().mode(thresholdColor));
  return applyOptions(panel, options, 8, minimumOf(options));
}

/** States over time, one band per series. @param period overrides the time range of the dashboard: `7d` */
export function timeline({ period, ...options }: PanelOptions & { readonly period?: string }): SizedPanel {
  const panel = new StateTimelineBuilder()
    .targets(rangeTargets(options.queries))
    .legend(
      new VizLegendOptionsBuilder()
        .showLegend(true)
        .displayMode(LegendDisplayMode.List)
        .placement(LegendPlacement.Bottom),
    )
    .tooltip(new VizTooltipOptionsBuilder().mode(TooltipDisplayMode.Single))
    .mergeValues(true)
    .showValue(VisibilityMode.Auto)
    .rowHeight(0.8)
    .fillOpacity(70)
    .colorScheme(new FieldColorBuilder().mode(thresholdColor));
  if (period !== undefined) panel.timeFrom(period);
  return applyOptions(panel, options, 8);
}
