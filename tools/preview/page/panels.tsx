import {
  applyNullInsertThreshold,
  cacheFieldDisplayNames,
  type DisplayValueAlignmentFactors,
  FieldColorModeId,
  FieldConfigProperty,
  type FieldDisplay,
  FieldType,
  type GrafanaTheme2,
  getDisplayProcessor,
  getDisplayValueAlignmentFactors,
  getFieldDisplayValues,
  identityOverrideProcessor,
  PanelPlugin,
  type PanelProps,
} from '@grafana/data';
import { sceneUtils } from '@grafana/scenes';
import { BarGauge, BigValue, BigValueTextMode, TimeSeries, useTheme2, VizRepeater } from '@grafana/ui';
import { TableNG } from '@grafana/ui/unstable';
import type { ComponentType } from 'react';
import { drawRegions } from './annotations.ts';
import { NoData } from './no-data.tsx';
import { StateTimeline } from './state-timeline.tsx';

// Grafana does not publish its panels. Each function follows the named file in `public/app/plugins/panel/`.

function valuesOf({ data, fieldConfig, options, replaceVariables, timeZone }: PanelProps, theme: GrafanaTheme2) {
  const { graphMode = 'none', reduceOptions } = options;
  const sparkline = graphMode !== 'none';
  return getFieldDisplayValues({
    data: data.series,
    fieldConfig,
    reduceOptions,
    replaceVariables,
    sparkline,
    theme,
    timeZone,
  });
}

/** `stat/StatPanel.tsx`: with a display name or without a title, the automatic text mode includes the name. */
function Stat(props: PanelProps) {
  const theme = useTheme2();
  const { data, fieldConfig, height, options, renderCounter, timeRange, title, width } = props;
  const needsName = options.textMode === BigValueTextMode.Auto && (fieldConfig.defaults.displayName || !title);
  return (
    <VizRepeater<FieldDisplay, DisplayValueAlignmentFactors>
      {...{ height, renderCounter, width }}
      autoGrid
      getAlignmentFactors={getDisplayValueAlignmentFactors}
      getValues={() => valuesOf(props, theme)}
      itemSpacing={3}
      orientation={options.orientation}
      renderValue={({ alignmentFactors, count, value: { display, sparkline }, ...size }) => (
        <BigValue
          {...{ alignmentFactors, count, theme }}
          height={size.height}
          width={size.width}
          value={display}
          colorMode={options.colorMode}
          graphMode={options.graphMode}
          justifyMode={options.justifyMode}
          textMode={needsName ? BigValueTextMode.ValueAndName : options.textMode}
          text={options.text}
          disableWideLayout={!options.wideLayout}
          sparkline={sparkline && { ...sparkline, timeRange }}
        />
      )}
      source={data}
    />
  );
}

/** `bargauge/BarGaugePanel.tsx`: a single bar has no name, unless the defaults have a display name. */
function Bars(props: PanelProps) {
  const theme = useTheme2();
  const { data, fieldConfig, height, options, renderCounter, width } = props;
  const isManual = options.sizing === 'manual';
  return (
    <VizRepeater<FieldDisplay, DisplayValueAlignmentFactors>
      {...{ height, renderCounter, width }}
      getAlignmentFactors={getDisplayValueAlignmentFactors}
      getValues={() => valuesOf(props, theme)}
      itemSpacing={10}
      maxVizHeight={isManual ? options.maxVizHeight : 300}
      minVizHeight={isManual ? options.minVizHeight : 16}
      minVizWidth={8}
      orientation={options.orientation}
      renderValue={({ alignmentFactors, count, orientation, value: { display, field, view, colIndex }, ...size }) => (
        <BarGauge
          {...{ field, orientation, theme }}
          alignmentFactors={count > 1 ? alignmentFactors : undefined}
          height={size.height}
          width={size.width}
          value={count === 1 && !fieldConfig.defaults.displayName ? { ...display, title: undefined } : display}
          display={colIndex === undefined ? undefined : view?.getFieldDisplayProcessor(colIndex)}
          displayMode={options.displayMode}
          itemSpacing={10}
          namePlacement={options.namePlacement}
          showUnfilled={options.showUnfilled}
          text={options.text}
          valueDisplayMode={options.valueMode}
        />
      )}
      source={data}
    />
  );
}

/**
 * `timeseries/utils.ts`: missing steps, NaN and infinity are gaps. The classic palette numbers the series of all queries,
 * including those without a number.
 */
function graphableFrames({ data, timeRange }: PanelProps, theme: GrafanaTheme2) {
  const limits = { refFieldPseudoMin: timeRange.from.valueOf(), refFieldPseudoMax: timeRange.to.valueOf() };
  return data.series
    .filter(({ fields }) => fields.length > 1)
    .map((frame) => applyNullInsertThreshold({ frame, ...limits }))
    .map((frame, seriesIndex) => ({
      ...frame,
      fields: frame.fields.map((field) => {
        if (field.type !== FieldType.number) return field;
        const values = field.values.map((value) => (Number.isFinite(value) ? value : null));
        const numbered = { ...field, values, state: { ...field.state, seriesIndex } };
        return { ...numbered, display: getDisplayProcessor({ field: numbered, theme }) };
      }),
    }));
}

/** `timeseries/TimeSeriesPanel.tsx` */
function Graph(props: PanelProps) {
  const theme = useTheme2();
  const { data, height, options, timeRange, timeZone, width } = props;
  const frames = graphableFrames(props, theme);
  if (frames.length === 0) return <NoData {...props} />;
  return (
    <TimeSeries
      {...{ frames, height, legend: options.legend, options, timeRange, timeZone, width }}
      key={data.annotations?.map(({ length }) => length).join()}
      structureRev={data.structureRev}
    >
      {(builder) => {
        drawRegions(builder, data.annotations ?? [], theme);
        return null;
      }}
    </TimeSeries>
  );
}

/** `table/TablePanel.tsx`: shows the first frame, and a selector if there are more, which is a fault of our dashboards. */
function Table(props: PanelProps) {
  const { data, fieldConfig, height, options, timeRange, title, width } = props;
  const [frame, ...others] = data.series;
  if (!frame || frame.fields.length === 0) return <NoData {...props} />;
  if (others.length > 0) throw new Error(`${title}: the queries were not merged into one table`);
  // Titles of the columns.
  cacheFieldDisplayNames(data.series);
  return (
    <TableNG
      {...{ fieldConfig, height, timeRange, width }}
      cellHeight={options.cellHeight}
      data={frame}
      noValue={fieldConfig.defaults.noValue}
      sortBy={options.sortBy}
    />
  );
}

/** Options of fields below `custom` that a panel type supports. */
const graphOptions =
  'drawStyle lineInterpolation lineWidth fillOpacity gradientMode showPoints pointSize stacking axisPlacement axisLabel axisSoftMin axisSoftMax scaleDistribution spanNulls thresholdsStyle lineStyle hideFrom transform'.split(
    ' ',
  );
const tableOptions = ['width', 'minWidth', 'align', 'cellOptions', 'inspect', 'filterable', 'wrapText', 'hideFrom'];

function register(pluginId: string, component: ComponentType<PanelProps>, custom: readonly string[], color: string) {
  // biome-ignore lint/correctness/useHookAtTopLevel: a method with this name, not a hook
  const plugin = new PanelPlugin(component).useFieldConfig({
    standardOptions: { [FieldConfigProperty.Color]: { defaultValue: { mode: color } } },
    useCustomConfig: (builder) => {
      for (const id of custom) {
        builder.addCustomEditor({
          id,
          path: id,
          name: id,
          editor: () => null,
          override: () => null,
          process: identityOverrideProcessor,
          shouldApply: () => true,
        });
      }
    },
  });
  plugin.setDataSupport({ annotations: pluginId === 'timeseries' });
  sceneUtils.registerRuntimePanelPlugin({ pluginId, plugin });
}

/** Panel types of our dashboards. */
export function registerPanels(): void {
  register('stat', Stat, [], FieldColorModeId.Thresholds);
  register('bargauge', Bars, [], FieldColorModeId.Thresholds);
  register('timeseries', Graph, graphOptions, FieldColorModeId.PaletteClassic);
  register('table', Table, tableOptions, FieldColorModeId.Thresholds);
  register('state-timeline', StateTimeline, ['fillOpacity', 'lineWidth', 'hideFrom'], FieldColorModeId.Thresholds);
}
