import { capitalized, plural } from '../../checks/finding.ts';
import { knownList } from '../../model/known-list.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { HISTORY_MS, type HistoryScope, type Span } from '../../verdict/history.ts';
import type { LogEntry } from '../../verdict/incident-log.ts';
import { lookOf, rankOfLook } from '../../verdict/states/looks.ts';
import { Card, Empty, Link, State, Time } from '../components/basics.tsx';
import { timeAxis } from '../components/chart.tsx';
import { stateColumn } from '../components/columns.tsx';
import { Events } from '../components/events.tsx';
import { Filter, Heading } from '../components/heading.tsx';
import { type Column, Table } from '../components/table.tsx';
import type { Page, View } from '../context.ts';
import { formatDuration, formatTime } from '../format.ts';
import { partNames, wordOf } from '../looks.ts';
import { urlOf } from '../urls.ts';

interface Period extends Span {
  readonly toMs: number;
}

const toPeriods = (spans: readonly Span[], endMs: number): readonly Period[] =>
  spans
    .map((span, i) => ({ ...span, toMs: Math.min(endMs, spans[i + 1]?.fromMs ?? endMs) }))
    .filter(({ fromMs }) => fromMs <= endMs);

/** Prometheus has steps of minutes, so it only fills the time before rackwatch's own history. */
function periodsOf({ app, atMs, monitoring }: Page, scope: HistoryScope): readonly Period[] {
  const own = app.assessment.records.history.of(scope);
  const earlier = toPeriods(monitoring.history?.get(scope) ?? [], own[0]?.fromMs ?? atMs);
  return [...earlier, ...toPeriods(own, atMs)].filter(({ toMs }) => toMs > atMs - HISTORY_MS);
}

/** In percent of the bar: a few pixels on a phone. */
const MIN_WIDTH = 0.5;

/** The worst states are drawn last and with a minimum width, so that the shortest outage is visible. */
function bar(periods: readonly Period[], nowMs: number) {
  const percentAt = (atMs: number) => Math.max(0, 100 - (100 * (nowMs - atMs)) / HISTORY_MS);
  const faulty = periods.filter(({ state }) => state !== 'ok');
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

function bars(page: Page) {
  const scopes: readonly HistoryScope[] = ['cluster', ...page.verdict.parts.map(({ part }) => part)];
  const legend = (['ok', 'maintenance', 'degraded', 'broken', 'unknown'] as const).map((look) => <State look={look} />);
  return (
    <Card title="The last 24 hours" aside={legend}>
      <div class="bars">
        {scopes.map((scope) => [
          <span>{capitalized(scope === 'cluster' ? scope : partNames[scope])}</span>,
          bar(periodsOf(page, scope), page.atMs),
        ])}
        <svg class="axis" aria-hidden="true">
          {timeAxis(page.atMs - HISTORY_MS, HISTORY_MS)}
        </svg>
      </div>
    </Card>
  );
}

const entryColumns = ({ atMs }: Page): readonly Column<LogEntry>[] => [
  { title: 'Start', value: ({ fromMs }) => fromMs, cell: ({ fromMs }) => <Time atMs={fromMs} /> },
  {
    title: 'Duration',
    value: ({ fromMs, toMs = atMs }) => toMs - fromMs,
    cell: ({ fromMs, toMs }) =>
      toMs === undefined ? <b>{formatDuration(atMs - fromMs)} so far</b> : formatDuration(toMs - fromMs),
  },
  stateColumn((entry) => ({ look: lookOf(entry), word: wordOf(lookOf(entry)) })),
  {
    title: 'Cause and worst effect',
    kind: 'prose',
    value: ({ cause }) => cause,
    cell: ({ cause, worstEffect }) => [<b>{cause}</b>, worstEffect && <span class="soft"> · {worstEffect}</span>],
  },
  {
    title: 'Runbook',
    kind: 'text',
    isExtra: true,
    value: ({ check }) => check,
    cell: ({ check }) => <Link to={urlOf('runbooks', check)}>{check}</Link>,
  },
];

export const history: View = (page) => {
  const { entries } = page.app.assessment.records.history;
  const isStored = page.app.config.expectations.state_file !== undefined;
  const changes = knownList(page.facts, lxdFacts, 'recentEvents') ?? [];
  const body = (
    <>
      <Heading title="History" facts={[!isStored && 'Set expectations.state_file to keep it across restarts.']}>
        <Filter hint="Name or fault" />
      </Heading>
      {bars(page)}
      {entries.length === 0 && <Empty>No incident and no maintenance has been seen.</Empty>}
      <Table
        title="Incidents and maintenance"
        rows={entries}
        columns={entryColumns(page)}
        textOf={(entry) => `${entry.cause} ${entry.worstEffect ?? ''} ${entry.check} ${wordOf(lookOf(entry))}`}
      />
      <Events of={() => true} pageSize={25} />
      <Table
        id="changes"
        title="Recent changes of servers and instances"
        rows={changes}
        textOf={({ action, subject }) => `${subject} ${action}`}
        columns={[
          { title: 'Time', value: ({ at }) => at, cell: ({ at }) => <Time atMs={at} /> },
          { title: 'Name', value: ({ subject }) => subject },
          { title: 'Change', kind: 'prose', value: ({ action }) => action.replaceAll('-', ' ') },
        ]}
      />
    </>
  );
  return { title: 'History', section: 'history', body };
};
