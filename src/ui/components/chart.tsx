import { gridUntil } from '../../archive/means.ts';
import { HOUR_MS } from '../../engine/units.ts';
import { formatTime, roundUp } from '../../usage/format.ts';
import { type Measure, PARTIAL, type Unit, units, WHOLE } from '../../usage/measures.ts';
import { type RangeName, ranges, type Trace } from '../../usage/ring.ts';
import { type Page, rangeOf, usePage } from '../context.ts';
import { timeAxis, valueAxis } from './axes.tsx';
import { Card, type Children, showValue } from './basics.tsx';
import { HEIGHT, highestOf, shapesOf } from './sparkline.tsx';

export type Line = readonly [measure: Measure, id: string, label?: string];

interface ChartProps {
  readonly title: string;
  /** All have the same unit. */
  readonly lines: readonly Line[];
  /** The end of the axis, such as the memory of a server. */
  readonly limit?: number | undefined;
  /** Follows the current values. */
  readonly note?: string | undefined;
}

/** A value of the whole cluster has a second series for the times at which a summand was unknown. */
export function readLine(page: Page, [measure, id]: Line, range: RangeName = rangeOf(page)) {
  const { atMs, records, usage } = page;
  const ids = id === WHOLE ? [WHOLE, PARTIAL] : [id];
  const [whole, partial] = ids.map((one) => usage.now(measure, one));
  const traces = ids.map((one) => records.trace(measure, one, range, atMs));
  return { current: whole ?? partial, isPartial: partial !== undefined, traces };
}

export const Charts = ({ children }: Children) => <div class="charts">{children}</div>;

/** A card with a graph. Nothing is rendered if no source reports its values. */
export function Chart({ limit, lines, note, title }: ChartProps) {
  const page = usePage();
  const known = lines
    .map((line, index) => ({ ...readLine(page, line), label: line[2], color: `series${index % 4}` }))
    .filter(({ traces }) => traces.some(Boolean));
  if (known.length === 0) return null;
  const unit = units[(lines[0] as Line)[0]];
  const highest = highestOf(known.flatMap(({ traces }) => traces));
  const top = limit !== undefined && limit > 0 && limit >= highest ? limit : roundUp(unit, highest);
  const legend = known.map(({ color, current, isPartial, label, traces }) => (
    <span class={label ? `key ${color}` : undefined}>
      {label}{' '}
      <b data-values={listValues(traces)} title={isPartial ? 'Some values of this total are unknown' : undefined}>
        {isPartial && (unit === 'ratio' ? '≈ ' : '≥ ')}
        {showValue(unit, current, 'not known at present')}
      </b>
    </span>
  ));
  const aside = (
    <>
      <span class="pointed" />
      {legend}
      {note}
    </>
  );
  return (
    <Card title={title} aside={aside}>
      {plot(page, { title, unit, top, lines: known })}
    </Card>
  );
}

/** For the script, which shows the values at the pointer. */
function listValues([trace, partial]: readonly (Trace | undefined)[]): string {
  const { length } = (trace ?? partial)?.values ?? [];
  const valueAt = (i: number) => [trace?.values[i], partial?.values[i]].find(Number.isFinite);
  return Array.from({ length }, (_, i) => valueAt(i))
    .map((value) => (value === undefined ? '' : Number(value.toPrecision(4))))
    .join();
}

interface Plot {
  readonly title: string;
  readonly unit: Unit;
  readonly top: number;
  readonly lines: readonly { readonly color: string; readonly traces: readonly (Trace | undefined)[] }[];
}

/** Labels have their place in percent and the lines an SVG of their own, so that the text is not stretched. */
function plot(page: Page, { lines, title, top, unit }: Plot) {
  const range = rangeOf(page);
  const { stepMs, steps } = ranges[range];
  const { fromMs } = gridUntil(ranges[range], page.atMs);
  const firstSteps = lines.flatMap(({ traces }) =>
    traces.map((trace) => trace?.values.findIndex(Number.isFinite) ?? -1),
  );
  const firstStep = Math.min(...firstSteps.filter((step) => step >= 0));
  const [startedAtMs, style] = [fromMs + firstStep * stepMs, stepMs > HOUR_MS ? 'date' : 'moment'] as const;
  return (
    <svg
      class="chart"
      role="img"
      aria-label={`${title}, last ${range}`}
      data-unit={unit}
      data-from={fromMs}
      data-step={stepMs}
    >
      {valueAxis(unit, top)}
      {timeAxis(fromMs, (steps - 1) * stepMs)}
      {firstStep > 0.6 * steps && firstStep < steps && (
        <text
          x="30%"
          y="75%"
          dy="4"
          text-anchor="middle"
          data-time={startedAtMs}
          data-style={style}
          data-prefix="recorded since "
        >
          recorded since {formatTime(style, startedAtMs, page.nowMs)} UTC
        </text>
      )}
      <svg viewBox={`0 0 ${steps - 1} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
        {lines.map(({ color, traces: [trace, partial] }) => {
          const whole = trace && shapesOf(trace, top);
          return (
            <g class={color}>
              {whole && lines.length <= 2 && <path class="area" d={whole.area} />}
              {whole && <path class="line" d={whole.line} />}
              {partial && <path class="line partial" d={shapesOf(partial, top).line} />}
            </g>
          );
        })}
      </svg>
      <line class="pointer" y2="100%" />
    </svg>
  );
}

export const trafficLines = (kind: 'instance' | 'link' | 'network' | 'port' | 'wan', id: string): readonly Line[] => [
  [`${kind}Receive`, id, 'in'],
  [`${kind}Send`, id, 'out'],
];
