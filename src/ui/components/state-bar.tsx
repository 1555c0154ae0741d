import { overlapMs, type Period } from '../../archive/calendar.ts';
import { plural } from '../../checks/framework/finding.ts';
import { formatDuration, formatTime } from '../../usage/format.ts';
import type { Span } from '../../verdict/history/history.ts';
import { lookOf, rankOfLook } from '../../verdict/incidents/states/looks.ts';
import { wordOf } from '../looks.ts';

/** In percent of the bar: a few pixels on a phone. */
const MIN_WIDTH = 0.5;

/** The worst states are drawn last and with a minimum width, so that the shortest outage is visible. */
export function stateBar(periods: readonly (Period & Span)[], within: Period, nowMs: number) {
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
          <title data-time={Math.round(fromMs)} data-style="moment" data-prefix={text}>
            {`${text}${formatTime('moment', fromMs, nowMs)} UTC`}
          </title>
        </rect>
      );
    });
  return (
    <svg class="bar" role="img" aria-label={periods.length === 0 ? 'no data' : summary}>
      {rects}
    </svg>
  );
}
