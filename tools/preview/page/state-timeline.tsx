import {
  applyNullInsertThreshold,
  type DisplayValue,
  dateTimeFormat,
  type Field,
  FieldColorModeId,
  formattedValueToString,
  type GrafanaTheme2,
  getActiveThreshold,
  getFieldDisplayName,
  type PanelProps,
} from '@grafana/data';
import { useTheme2 } from '@grafana/ui';
import { NoData } from './no-data.tsx';

// Follows `public/app/plugins/panel/state-timeline/StateTimelinePanel.tsx`, and `prepareTimelineFields` in
// `public/app/core/components/TimelineChart/utils.ts`.

const DAY_MS = 86_400_000;
const AXIS = 22;
const LEGEND = 26;
const LABEL_GAP = 10;
/** Approximate width of a letter with twelve pixels. */
const CHARACTER_WIDTH = 7.2;

interface Row {
  readonly name: string;
  readonly spans: readonly { readonly from: number; readonly to: number; readonly display: DisplayValue }[];
}

/** A row per series with the name of each state. */
export function StateTimeline(props: PanelProps) {
  const theme = useTheme2();
  const { data, height, options, timeRange, timeZone, width } = props;
  const from = timeRange.from.valueOf();
  const to = timeRange.to.valueOf();
  const frames = data.series.filter(({ fields }) => fields.length > 1);
  if (frames.length === 0)
    return <NoData {...props} message={data.series.length > 0 ? 'Data does not have a time field' : undefined} />;
  const rows = frames.slice(0, options.perPage).map((frame) => {
    const { fields } = applyNullInsertThreshold({ frame, refFieldPseudoMin: from, refFieldPseudoMax: to });
    const [times, field] = fields as [Field, Field];
    const display = displayOf(field, options.mergeValues, theme);
    const states = field.values.map((value) => (value === null ? undefined : display(value)));
    return { name: getFieldDisplayName(field, frame, data.series), spans: spansOf(states, times.values, to) };
  });
  const labels = LABEL_GAP + CHARACTER_WIDTH * Math.max(...rows.map(({ name }) => name.length));
  const rowHeight = (height - AXIS - LEGEND) / rows.length;
  const xOf = (time: number) => labels + ((Math.max(from, time) - from) / (to - from)) * (width - labels - 18);
  const color = theme.colors.text.secondary;
  return (
    <svg
      style={{ display: 'block' }}
      width={width}
      height={height}
      fontSize={12}
      fill={color}
      role="img"
      aria-label="states over time"
    >
      {rows.map(({ name, spans }, index) => (
        <g key={name} transform={`translate(0 ${index * rowHeight})`}>
          <text x={labels - LABEL_GAP} y={rowHeight / 2 + 4} textAnchor="end">
            {name}
          </text>
          {spans.map((span) => (
            <Span key={span.from} {...{ rowHeight, display: span.display, x: xOf(span.from), end: xOf(span.to) }} />
          ))}
        </g>
      ))}
      {ticksOf(from, to, (width - labels) / 50).map((time) => (
        <text key={time} x={xOf(time)} y={height - LEGEND - 6} textAnchor="middle">
          {dateTimeFormat(time, { timeZone, format: to - from > DAY_MS ? 'MM/DD' : 'HH:mm' })}
        </text>
      ))}
      <Legend states={statesOf(rows)} y={height - 8} />
    </svg>
  );
}

/** With colours by thresholds, merged values are replaced by the label of their step, and mappings have no effect. */
function displayOf({ config, display }: Field, mergeValues: boolean, theme: GrafanaTheme2) {
  const steps = config.thresholds?.steps ?? [];
  return (value: number): DisplayValue | undefined => {
    if (!mergeValues || config.color?.mode !== FieldColorModeId.Thresholds || steps.length < 2) return display?.(value);
    const step = getActiveThreshold(value, steps);
    const text = step === steps[0] ? `< ${steps[1]?.value}` : `${step.value}+`;
    return { text, numeric: Number.NaN, color: theme.visualization.getColorByName(step.color) };
  };
}

/** A state lasts until the next one, a gap, or the end of the time range. */
function spansOf(states: readonly (DisplayValue | undefined)[], times: readonly number[], end: number): Row['spans'] {
  const starts = states.flatMap((state, index) =>
    index > 0 && state?.text === states[index - 1]?.text ? [] : [index],
  );
  return starts.flatMap((start, index) => {
    const display = states[start];
    return display ? [{ from: times[start] as number, to: times[starts[index + 1] ?? -1] ?? end, display }] : [];
  });
}

function Span({ end, rowHeight, display, x }: { end: number; rowHeight: number; display: DisplayValue; x: number }) {
  const theme = useTheme2();
  const text = formattedValueToString(display);
  const size = Math.max(1, end - x);
  return (
    <>
      <rect x={x} y={rowHeight * 0.1} width={size} height={rowHeight * 0.8} fill={display.color} fillOpacity={0.7} />
      {size > text.length * CHARACTER_WIDTH + 8 && (
        <text x={x + 6} y={rowHeight / 2 + 4} fill={theme.colors.getContrastText(display.color ?? '#000', 3)}>
          {text}
        </text>
      )}
    </>
  );
}

function Legend({ states, y }: { states: readonly DisplayValue[]; y: number }) {
  let x = 8;
  return (
    <>
      {states.map((state) => {
        const at = x;
        x += 34 + state.text.length * CHARACTER_WIDTH;
        return (
          <g key={state.text}>
            <rect x={at} y={y - 6} width={14} height={4} rx={2} fill={state.color} />
            <text x={at + 20} y={y}>
              {state.text}
            </text>
          </g>
        );
      })}
    </>
  );
}

const statesOf = (rows: readonly Row[]): readonly DisplayValue[] => [
  ...new Map(rows.flatMap(({ spans }) => spans.map(({ display }) => [display.text, display] as const))).values(),
];

/** Whole minutes, limited to `maxCount`. */
function ticksOf(from: number, to: number, maxCount: number): readonly number[] {
  const minutes = (to - from) / 60_000;
  const step = [1, 2, 5, 10, 15, 30, 60, 120].find((stepMinutes) => minutes / stepMinutes <= maxCount) ?? 1440;
  const first = Math.ceil(from / (step * 60_000)) * step * 60_000;
  const count = Math.max(0, Math.floor((to - first) / (step * 60_000)));
  return Array.from({ length: count + 1 }, (_, index) => first + index * step * 60_000);
}
