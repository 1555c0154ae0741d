import { PanelBuilder as BarGaugeBuilder } from '@grafana/grafana-foundation-sdk/bargauge';
import type { Builder } from '@grafana/grafana-foundation-sdk/cog';
import {
  BarGaugeDisplayMode,
  BarGaugeSizing,
  BigValueColorMode,
  BigValueGraphMode,
  BigValueTextMode,
  GraphGradientMode,
  GraphThresholdsStyleConfigBuilder,
  GraphThresholdsStyleMode,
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
  FieldColorModeId,
  type Panel,
  type ThresholdsConfigBuilder,
  type ValueMapping,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { PanelBuilder as StatBuilder } from '@grafana/grafana-foundation-sdk/stat';
import { PanelBuilder as StateTimelineBuilder } from '@grafana/grafana-foundation-sdk/statetimeline';
import { PanelBuilder as TimeSeriesBuilder } from '@grafana/grafana-foundation-sdk/timeseries';
import { colors, limitLines, steps, thresholdColor } from './colors.ts';
import { type CommonOptions, definePanel, emptyText, type PanelDefinition } from './definition.ts';
import { datasource, instantTargets, type Queries, rangeTargets } from './query.ts';
import { overridesOf, type Styles } from './styles.ts';

interface PanelOptions extends CommonOptions {
  readonly queries: Queries;
  /** Unit id of Grafana, such as `bytes`, `percentunit` or `s`; by default `short`, for numbers without a unit. */
  readonly unit?: string;
  readonly decimals?: number;
  readonly max?: number;
  readonly thresholds?: ThresholdsConfigBuilder;
  readonly mappings?: ValueMapping[];
  readonly styles?: Styles;
}

/** Methods that all panel builders have. */
interface CommonBuilder extends Builder<Panel> {
  datasource(ref: typeof datasource): this;
  unit(unit: string): this;
  noValue(text: string): this;
  decimals(decimals: number): this;
  max(max: number): this;
  mappings(mappings: ValueMapping[]): this;
  thresholds(thresholds: ThresholdsConfigBuilder): this;
  overrides(overrides: ReturnType<typeof overridesOf>): this;
}

function applyOptions(panel: CommonBuilder, options: PanelOptions): PanelDefinition {
  const { decimals, mappings, max } = options;
  panel
    .datasource(datasource)
    .unit(options.unit ?? 'short')
    .noValue(emptyText(options.needs))
    .thresholds(options.thresholds ?? steps([0, 'neutral']))
    .overrides(overridesOf(options.queries, options.styles));
  if (decimals !== undefined) panel.decimals(decimals);
  if (max !== undefined) panel.max(max);
  if (mappings) panel.mappings(mappings);
  return definePanel(options, () => panel.build());
}

const lastValue = () => new ReduceDataOptionsBuilder().calcs(['lastNotNull']).fields('').values(false);

interface StatOptions extends PanelOptions {
  readonly showNames?: boolean;
  /** In pixels, for `showNames`. Grafana would shrink long names until they cannot be read. */
  readonly textSizes?: { readonly name: number; readonly value: number };
}

/** A tile with one or a few current values. */
export function stat(options: StatOptions): PanelDefinition {
  const { queries, showNames, textSizes = { name: 13, value: 26 } } = options;
  const panel = new StatBuilder()
    .targets(instantTargets(queries))
    .reduceOptions(lastValue())
    .graphMode(BigValueGraphMode.None)
    .colorMode(options.thresholds || options.mappings ? BigValueColorMode.Value : BigValueColorMode.None)
    .textMode(showNames ? BigValueTextMode.ValueAndName : BigValueTextMode.Auto)
    .colorScheme(new FieldColorBuilder().mode(thresholdColor));
  if (showNames)
    panel
      .wideLayout(false)
      .text(new VizTextDisplayOptionsBuilder().titleSize(textSizes.name).valueSize(textSizes.value));
  return applyOptions(panel, options);
}

interface GraphOptions extends PanelOptions {
  /** Whether the axis includes 0; default: true. */
  readonly fromZero?: boolean;
  readonly stacked?: boolean;
  /** Adds a table with last and maximum values to the legend, for panels with many series. */
  readonly table?: boolean;
  /** Thin lines without an area, for panels with many series. `table` implies it. */
  readonly lines?: boolean;
  /** For integers, whose axis has no fractions. */
  readonly count?: boolean;
}

/** End of the axis while all values are 0, by unit. Grafana would use 100, which is 10000 % for a ratio. */
const smallestMaximum: Readonly<Record<string, number>> = {
  '': 0.1,
  percentunit: 0.01,
  s: 0.001,
  bps: 1000,
  Bps: 1000,
  pps: 5,
};

const listLegend = () =>
  new VizLegendOptionsBuilder().showLegend(true).displayMode(LegendDisplayMode.List).placement(LegendPlacement.Bottom);

const tableLegend = () =>
  listLegend()
    .displayMode(LegendDisplayMode.Table)
    .placement(LegendPlacement.Right)
    .calcs(['lastNotNull', 'max'])
    .sortBy('Last *')
    .sortDesc(true);

/** Values over time. The limits in `thresholds` are drawn as dashed lines. */
export function graph(options: GraphOptions): PanelDefinition {
  const { count, fromZero = true, queries, stacked, table, thresholds, unit = '', lines = table } = options;
  const panel = new TimeSeriesBuilder()
    .targets(rangeTargets(queries))
    .legend(table ? tableLegend() : listLegend())
    .tooltip(new VizTooltipOptionsBuilder().mode(TooltipDisplayMode.Multi).sort(SortOrder.Descending))
    .colorScheme(new FieldColorBuilder().mode(FieldColorModeId.PaletteClassic))
    .lineWidth(2)
    .fillOpacity(12)
    .gradientMode(GraphGradientMode.Opacity)
    .showPoints(VisibilityMode.Never)
    .stacking(new StackingConfigBuilder().group('A').mode(stacked ? StackingMode.Normal : StackingMode.None));
  if (lines) panel.lineWidth(1).fillOpacity(0);
  if (stacked) panel.lineWidth(1).fillOpacity(40).gradientMode(GraphGradientMode.None);
  if (fromZero) panel.axisSoftMin(0);
  if (fromZero && options.max === undefined) panel.axisSoftMax(count ? 1 : (smallestMaximum[unit] ?? 1));
  if (thresholds) panel.thresholdsStyle(new GraphThresholdsStyleConfigBuilder().mode(GraphThresholdsStyleMode.Dashed));
  return applyOptions(panel, {
    ...(count ? { decimals: 0 } : {}),
    ...options,
    ...(thresholds ? { thresholds: limitLines(thresholds) } : {}),
  });
}

/** One bar per series of one query, in the order of its result. */
export function bars(options: PanelOptions): PanelDefinition {
  const [legend = ''] = Object.keys(options.queries);
  const panel = new BarGaugeBuilder()
    .targets(instantTargets(options.queries))
    // Grafana hides the name of a single bar if it only comes from the legend. It reserves the width of the name
    // with the most letters, and the spaces make room for names with wider letters.
    .displayName(`${legend.replaceAll(/\{\{(\w+)\}\}/g, '$${__field.labels.$1}')}    `)
    .reduceOptions(lastValue())
    .displayMode(BarGaugeDisplayMode.Basic)
    .min(0)
    // Otherwise, Grafana uses very large text for two bars.
    .sizing(BarGaugeSizing.Manual)
    .minVizHeight(14)
    .maxVizHeight(30)
    .text(new VizTextDisplayOptionsBuilder().titleSize(12).valueSize(14))
    .orientation(VizOrientation.Horizontal)
    .colorScheme(new FieldColorBuilder().mode(thresholdColor));
  return applyOptions(panel, options);
}

interface TimelineOptions extends Omit<PanelOptions, 'thresholds'> {
  readonly mappings: ValueMapping[];
  /** Overrides the time range of the dashboard: `7d`. */
  readonly period?: string;
  /** Grafana shows further bands on other pages. Default: 20. */
  readonly bandsPerPage?: number;
}

/** States over time, one band per series. */
export function timeline({ bandsPerPage, period, ...options }: TimelineOptions): PanelDefinition {
  const panel = new StateTimelineBuilder()
    .targets(rangeTargets(options.queries))
    // Removes the frame of an empty result, for which Grafana shows "Data does not have a time field".
    .withTransformation({ id: 'filterFieldsByName', options: { include: { pattern: '.*' } } })
    .legend(listLegend())
    .tooltip(new VizTooltipOptionsBuilder().mode(TooltipDisplayMode.Single))
    .mergeValues(true)
    .showValue(VisibilityMode.Auto)
    .rowHeight(0.8)
    .fillOpacity(70)
    // With colours by thresholds, Grafana shows the step of the thresholds ("0+") instead of the mapped state.
    .colorScheme(new FieldColorBuilder().mode(FieldColorModeId.Fixed).fixedColor(colors.unknown));
  if (period !== undefined) panel.timeFrom(period);
  if (bandsPerPage !== undefined) panel.perPage(bandsPerPage);
  return applyOptions(panel, options);
}
