import { lastDays } from '../../archive/calendar.ts';
import { conditions, type Subject, type Times, type UptimeByDay, uptimePercent } from '../../archive/uptime.ts';
import { UPTIME_DAYS } from '../../archive/uptime-recorder.ts';
import { plural } from '../../checks/framework/finding.ts';
import { DAY_MS, MINUTE_MS } from '../../engine/units.ts';
import { describeNoData, formatDate, formatUptime } from '../../report/words.ts';
import { formatDuration } from '../../usage/format.ts';
import { type Affected, lossesOf } from '../../verdict/history/affected.ts';
import type { LogEntry } from '../../verdict/history/log-entry.ts';
import type { Look } from '../../verdict/incidents/states/looks.ts';
import { type Page, usePage } from '../context.ts';
import { entryColumns } from '../tables/entries.tsx';
import { withQuery } from '../urls.ts';
import { More } from './basics.tsx';
import { stateColumn } from './columns.tsx';
import { type Column, Table } from './table.tsx';

const words = { up: 'up', down: 'down', planned: 'maintenance', stopped: 'stopped' } as const;

/** `down 14 min`, and so on. @param elapsedMs what exceeds the times has no data */
function describeTimes(times: Times, elapsedMs: number): readonly string[] {
  const unknownMs = conditions.reduce((rest, condition) => rest - times[condition], elapsedMs);
  return [
    ...conditions.flatMap((condition) =>
      times[condition] > 0 ? `${words[condition]} ${formatDuration(times[condition])}` : [],
    ),
    ...(unknownMs >= MINUTE_MS ? [`no data ${formatDuration(unknownMs)}`] : []),
  ];
}

function lookOfDay({ down, planned, stopped, up }: Times): Look {
  if (down > 0) return 'broken';
  if (planned > 0) return 'maintenance';
  return up > 0 ? 'ok' : stopped > 0 ? 'off' : 'unknown';
}

/** One bar per day. A day with an outage is taller, so that it does not depend on colour. */
function dayBars(uptime: UptimeByDay, subject: Subject, nowMs: number) {
  const days = uptime.days.map((day, index) => ({ ...day, times: uptime.of(subject, index, index) }));
  const label = `${plural(days.filter(({ times }) => times.down > 0).length, 'day')} with an outage in ${days.length} days`;
  return (
    <svg
      class="uptime"
      role="img"
      aria-label={label}
      viewBox={`0 0 ${4 * days.length - 1} 10`}
      preserveAspectRatio="none"
    >
      {days.map(({ fromMs, times, toMs }, index) => (
        <path class={lookOfDay(times)} d={`M${4 * index} ${times.down > 0 ? 0 : 3}h3V10h-3`}>
          <title>{`${formatDate(fromMs)}: ${describeTimes(times, Math.min(toMs, nowMs) - fromMs).join(', ')}`}</title>
        </path>
      ))}
    </svg>
  );
}

export const uptimeLegend = () =>
  Object.entries({ ok: 'Up', maintenance: 'Maintenance', broken: 'Down', off: 'Stopped', unknown: 'No data' }).map(
    ([look, word]) => <span class={`swatch ${look}`}>{word}</span>,
  );

/** Undefined without data. */
export function uptimeFigure(times: Times, noDataMs: number) {
  const percent = uptimePercent(times);
  const noData = describeNoData([noDataMs]);
  return percent === undefined ? undefined : [formatUptime(percent), noData && <span class="sub"> {noData}</span>];
}

export function uptimeColumns<Row>(
  { atMs, records }: Page,
  rows: readonly Row[],
  of: (row: Row) => Subject,
): Record<'days' | 'percent', Column<Row>> {
  const uptime = records.uptime(rows.map(of), atMs);
  const timesOf = (row: Row) => uptime.of(of(row));
  const value = (row: Row) => uptimePercent(timesOf(row));
  return {
    days: {
      title: `Last ${UPTIME_DAYS} days`,
      kind: 'days',
      value: (row) => timesOf(row).down,
      cell: (row) => dayBars(uptime, of(row), atMs),
    },
    percent: {
      title: 'Uptime',
      kind: 'number',
      help: `Over the last ${UPTIME_DAYS} days, excluding maintenance and periods with no data`,
      value,
      cell: (row) => uptimeFigure(uptime.of(of(row)), uptime.noDataMs(of(row), atMs)),
    },
  };
}

const lossStatus = {
  down: { look: 'broken', word: 'down' },
  planned: { look: 'maintenance', word: 'maintenance' },
  unknown: { look: 'unknown', word: 'unknown' },
} as const;

type LossRow = LogEntry & { readonly loss: Affected };

const lossDuration: Column<LossRow> = {
  title: 'Duration',
  value: ({ loss }) => loss.durationMs,
  cell({ loss: { durationMs, lasts }, toMs }) {
    const text = formatDuration(durationMs);
    if (!lasts) return text;
    return toMs === undefined ? (
      <b>{text} so far</b>
    ) : (
      <span title="It had not recovered when this incident ended or was accepted">at least {text}</span>
    );
  },
};

/** The days of an instance or a probe, and its outages with their causes. */
export function Uptime({ of: subject }: { readonly of: Subject }) {
  const page = usePage();
  const { atMs, records } = page;
  const [period, uptime] = [lastDays(UPTIME_DAYS, atMs), records.uptime([subject], atMs)];
  const rows = records
    .entries(period, ({ affected }) => lossesOf(affected, subject).length > 0)
    .flatMap((entry) =>
      lossesOf(entry.affected, subject).map((loss): LossRow => ({ ...entry, fromMs: loss.fromMs, loss })),
    )
    // Weekly maintenance would hide the outages.
    .filter(({ loss }) => loss.condition !== 'planned' || atMs - loss.toMs < 7 * DAY_MS)
    .sort((a, b) => b.fromMs - a.fromMs);
  const times = uptime.of(subject);
  const percent = uptimePercent(times);
  const noData = describeNoData([uptime.noDataMs(subject, atMs)]);
  const { cause, start } = entryColumns(page);
  return (
    <Table
      id="outages"
      title="Uptime and outages"
      aside={[
        percent !== undefined && <b>{formatUptime(percent)}</b>,
        noData && <span>{noData}</span>,
        <More to={withQuery('history', { q: subject.name })}>History</More>,
      ]}
      rows={rows}
      columns={[start, lossDuration, stateColumn<LossRow>(({ loss }) => lossStatus[loss.condition]), cause]}
      pageSize={5}
      note={`Last ${UPTIME_DAYS} days: ${describeTimes(times, 0).join(', ') || 'no data'}.`}
    >
      <div class="calendar">
        {dayBars(uptime, subject, atMs)}
        <span>{formatDate(period.fromMs)}</span>
        <span class="aside extra">{uptimeLegend()}</span>
        <span>today</span>
      </div>
    </Table>
  );
}
