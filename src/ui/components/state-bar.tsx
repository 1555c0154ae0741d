import { overlapMs, type Period } from '../../archive/calendar.ts';
import { plural } from '../../checks/framework/finding.ts';
import { formatDuration } from '../../usage/format.ts';
import type { Span } from '../../verdict/history/history.ts';
import { lookOf, rankOfLook } from '../../verdict/incidents/states/looks.ts';
import { wordOf } from '../looks.ts';
import { useTime } from './basics.tsx';

/** In percent of the bar: a few pixels on a phone. */
const MIN_WIDTH = 0.5;

const Title = ({ atMs, prefix }: { readonly atMs: number; readonly prefix: string }) => (
  <title {...useTime(atMs, 'moment', prefix)} />
);

/** The worst states are drawn last and with a minimum width, so that the shortest outage is visible. */
export function stateBar(periods: readonly (Period & Span)[], within: Period) {
  const percentAt = (atMs: number) =>
    (100 * overlapMs(within, { fromMs: 0, toMs: atMs })) / (within.toMs - within.fromMs);
  const faulty = periods.filter((period) => lookOf(period) !== 'ok');
  const words = [...new Set(faulty.map((period) => wordOf(lookOf(period)).toLowerCase()))];
  const summary = faulty.length === 0 ? 'no fault' : `${plural(faulty.length, 'time')} not ok: ${words.join(', ')}`;
  const rects = periods
    .toSorted((a, b) => rankOfLook(lookOf(b)) - rankOfLook(lookOf(a)))
    .map((period) => {
      const { fromMs, toMs } = period;
      const width = Math.max(MIN_WIDTH, percentAt(toMs) - percentAt(fromMs));
      const x = Math.min(percentAt(fromMs), 100 - width);
      const text = `${wordOf(lookOf(period))} for ${formatDuration(toMs - fromMs)} from `;
      return (
        <rect class={lookOf(period)} x={`${x.toFixed(2)}%`} width={`${width.toFixed(2)}%`} height="100%">
          <Title atMs={fromMs} prefix={text} />
        </rect>
      );
    });
  return (
    <svg class="bar" role="img" aria-label={periods.length === 0 ? 'no data' : summary}>
      {rects}
    </svg>
  );
}
