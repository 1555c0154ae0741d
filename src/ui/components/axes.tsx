import { daysOf, localOffset } from '../../archive/calendar.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../engine/units.ts';
import { formatTime, formatValue, type TimeStyle } from '../../usage/format.ts';
import type { Unit } from '../../usage/measures.ts';

export const valueAxis = (unit: Unit, top: number) =>
  [0, 0.5, 1].map((share) => (
    <g>
      <line class="grid" x2="100%" y1={`${100 - 100 * share}%`} y2={`${100 - 100 * share}%`} />
      <text x="-8" y={`${100 - 100 * share}%`} dy="4" text-anchor="end">
        {share === 0 ? '0' : formatValue(unit, share * top).replace(/\.0+(?!\d)|(?<=\.\d)0(?!\d)/, '')}
      </text>
    </g>
  ));

function listTicks(fromMs: number, lengthMs: number): { readonly style: TimeStyle; readonly times: readonly number[] } {
  if (lengthMs <= DAY_MS) {
    const intervalMs = lengthMs > HOUR_MS ? 6 * HOUR_MS : 15 * MINUTE_MS;
    return {
      style: 'clock',
      times: [0, 1, 2, 3].map((index) => (Math.ceil(fromMs / intervalMs) + index) * intervalMs),
    };
  }
  const days = daysOf({ fromMs, toMs: fromMs + lengthMs })
    .slice(1)
    .map((day) => day.fromMs);
  const isLong = days.length > 100;
  const all = isLong ? days.filter((atMs) => new Date(atMs).getDate() === 1) : days;
  const times = all.filter((_, index) => index % Math.ceil(all.length / (isLong ? 6 : 4)) === 0);
  return { style: isLong ? 'month' : days.length > 7 ? 'date' : 'weekday', times };
}

/** A few round times below a drawing. Hours are those of the viewer, and days those of rackwatch. */
export function timeAxis(fromMs: number, lengthMs: number) {
  const { style, times } = listTicks(fromMs, lengthMs);
  return times.map((atMs) => {
    const percent = (100 * (atMs - fromMs)) / lengthMs;
    return (
      percent <= 98 && (
        <text
          x={`${percent.toFixed(1)}%`}
          y="100%"
          dy="18"
          text-anchor="middle"
          {...(style === 'clock' && { 'data-time': atMs, 'data-style': style })}
        >
          {formatTime(style, atMs, atMs, style === 'clock' ? undefined : localOffset)}
        </text>
      )
    );
  });
}
