import { type Grid, gridUntil } from '../../archive/means.ts';
import { HOUR_MS } from '../../engine/units.ts';
import { formatTime, roundUp } from '../../usage/format.ts';
import { type Measure, PARTIAL, type Unit, units, WHOLE } from '../../usage/measures.ts';
import { type RangeName, ranges, type Trace } from '../../usage/ring.ts';
import { type Page, rangeOf, usePage } from '../context.ts';
import { chosenResource, momentOf, momentUrl, type Resource } from '../past/moment.ts';
import { MomentCard } from '../past/moment-card.tsx';
import { readSum } from '../past/range-values.ts';
import { readingNote } from '../past/reading-note.tsx';
import { timeAxis, valueAxis } from './axes.tsx';
import { Card, type Children, Link, showValue, Time } from './basics.tsx';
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
  /** A tap on the graph lists the instances that used most of this resource. */
  readonly by?: Resource;
  /** Limits that list and a sum to one server of a cluster. */
  readonly server?: string | undefined;
  /** The lines add up the values of instances, and their ids are ignored. */
  readonly isSum?: boolean;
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

/** A card with a graph, and the list for a time in it. There is no graph if no source reports its values. */
export function Chart(props: ChartProps) {
  const page = usePage();
  const { by, server } = props;
  return (
    <>
      {chartCard(page, props)}
      {page.query.has('at') && by === chosenResource(page) && <MomentCard by={by} server={server} />}
    </>
  );
}

function chartCard(page: Page, { by, isSum, limit, lines, note, server, title }: ChartProps) {
  const read = (line: Line) => (isSum ? readSum(page, line[0], server) : readLine(page, line));
  const known: readonly KnownLine[] = lines
    .map((line, index) => ({ ...read(line), label: line[2], color: `series${index % 4}` }))
    .filter(({ traces }) => traces.some(Boolean));
  if (known.length === 0) return isSum && readingNote(page) && <Card title={title}>{readingNote(page)}</Card>;
  const unit = units[(lines[0] as Line)[0]];
  const highest = highestOf(known.flatMap(({ traces }) => traces));
  const top = limit !== undefined && limit > 0 && limit >= highest ? limit : roundUp(unit, highest);
  const { fromMs, stepMs } = gridUntil(ranges[rangeOf(page)], page.atMs);
  const chosen = momentOf(page)?.step;
  const aside = (
    <>
      <span class="pointed">{chosen !== undefined && <Time atMs={fromMs + chosen * stepMs} />}</span>
      {known.map((line) => legendOf(line, unit, chosen))}
      {note}
    </>
  );
  return (
    <Card title={title} aside={aside} id={by && `graph-${by}`}>
      {plot(page, { title, unit, top, lines: known, chosen })}
      {by && (
        <p class="hint">
          See the busiest instances at <span class="with-script">a time you select, or at </span>
          <Link class="sets-time" to={momentUrl(page, by, fromMs + peakOf(known, highest) * stepMs)}>
            the peak
          </Link>
        </p>
      )}
    </Card>
  );
}

interface KnownLine {
  readonly label: string | undefined;
  readonly color: string;
  readonly current: number | undefined;
  readonly isPartial: boolean;
  readonly traces: readonly (Trace | undefined)[];
}

function valuesOf({ traces: [trace, partial] }: KnownLine): readonly (number | undefined)[] {
  const { length } = (trace ?? partial)?.values ?? [];
  return Array.from({ length }, (_, i) => [trace?.values[i], partial?.values[i]].find(Number.isFinite));
}

/** The step of the highest point. Of equal ones, the last. */
function peakOf(lines: readonly KnownLine[], highest: number): number {
  return Math.max(0, ...lines.map((line) => valuesOf(line).lastIndexOf(highest)));
}

/** The current value, or that of the chosen step. The script gets all values, and shows that at the pointer. */
function legendOf(line: KnownLine, unit: Unit, chosen: number | undefined) {
  const { color, current, label, traces } = line;
  const values = valuesOf(line);
  const isPartial =
    chosen === undefined
      ? line.isPartial
      : values[chosen] !== undefined && values[chosen] !== traces[0]?.values[chosen];
  const listed = values.map((value) => (value === undefined ? '' : Number(value.toPrecision(4)))).join();
  return (
    <span class={label ? `key ${color}` : undefined}>
      {label}{' '}
      <b
        data-values={listed}
        title={isPartial ? 'This total is incomplete, because some values are unknown' : undefined}
      >
        {isPartial && (unit === 'ratio' ? '≈ ' : '≥ ')}
        {chosen === undefined ? showValue(unit, current, 'currently unknown') : showValue(unit, values[chosen])}
      </b>
    </span>
  );
}

interface Plot {
  readonly title: string;
  readonly unit: Unit;
  readonly top: number;
  readonly lines: readonly KnownLine[];
  readonly chosen: number | undefined;
}

/** Explains a graph that is mostly empty. */
function recordedSince({ nowMs }: Page, lines: readonly KnownLine[], { fromMs, stepMs, steps }: Grid) {
  const firstSteps = lines.flatMap(({ traces }) =>
    traces.map((trace) => trace?.values.findIndex(Number.isFinite) ?? -1),
  );
  const firstStep = Math.min(...firstSteps.filter((step) => step >= 0));
  if (firstStep <= 0.6 * steps || firstStep >= steps) return null;
  const [startedAtMs, style] = [fromMs + firstStep * stepMs, stepMs > HOUR_MS ? 'date' : 'moment'] as const;
  return (
    <text
      x="30%"
      y="75%"
      dy="4"
      text-anchor="middle"
      data-time={startedAtMs}
      data-style={style}
      data-prefix="recorded since "
    >
      recorded since {formatTime(style, startedAtMs, nowMs)} UTC
    </text>
  );
}

/** Labels have their place in percent and the lines an SVG of their own, so that the text is not stretched. */
function plot(page: Page, { chosen, lines, title, top, unit }: Plot) {
  const range = rangeOf(page);
  const grid = gridUntil(ranges[range], page.atMs);
  const { fromMs, stepMs, steps } = grid;
  const chosenX = chosen !== undefined && chosen < steps && `${((100 * chosen) / (steps - 1)).toFixed(2)}%`;
  return (
    <svg
      class="chart"
      role="img"
      aria-label={`${title}, last ${range}`}
      data-unit={unit}
      data-from={fromMs}
      data-step={stepMs}
      data-chosen={chosen}
      tabindex={0}
    >
      {valueAxis(unit, top)}
      {timeAxis(fromMs, (steps - 1) * stepMs)}
      {recordedSince(page, lines, grid)}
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
      {chosenX && <line class="chosen-time" x1={chosenX} x2={chosenX} y2="100%" />}
    </svg>
  );
}

export const trafficLines = (kind: 'instance' | 'link' | 'network' | 'port' | 'wan', id: string): readonly Line[] => [
  [`${kind}Receive`, id, 'in'],
  [`${kind}Send`, id, 'out'],
];

export const diskLines = (id: string): readonly Line[] => [
  ['instanceRead', id, 'read'],
  ['instanceWrite', id, 'write'],
];
