import type { Subject } from '../../archive/uptime.ts';
import { KEPT_MS } from '../../archive/week-folders.ts';
import { capitalized } from '../../checks/framework/finding.ts';
import { knownList } from '../../model/known-list.ts';
import { inWordsOf } from '../../report/words.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { HISTORY_MS, type HistoryScope, type Span } from '../../verdict/history/history.ts';
import { MAX_LISTED } from '../../verdict/history/incident-archive.ts';
import type { LogEntry } from '../../verdict/history/log-entry.ts';
import { lookOf } from '../../verdict/incidents/states/looks.ts';
import { timeAxis } from '../components/axes.tsx';
import { Card, Empty, State, Time } from '../components/basics.tsx';
import { Events } from '../components/events.tsx';
import { Filter, Heading } from '../components/heading.tsx';
import { stateBar } from '../components/state-bar.tsx';
import { Table } from '../components/table.tsx';
import type { Page, View } from '../context.ts';
import { partName, wordOf } from '../looks.ts';
import { containsAll, searchWords } from '../search-words.ts';
import { entryColumns } from '../tables/entries.tsx';

interface Period extends Span {
  readonly toMs: number;
}

const toPeriods = (spans: readonly Span[], endMs: number): readonly Period[] =>
  spans
    .map((span, i) => ({ ...span, toMs: Math.min(endMs, spans[i + 1]?.fromMs ?? endMs) }))
    .filter(({ fromMs }) => fromMs <= endMs);

/** Prometheus has steps of minutes, so it only fills the time before rackwatch's own history. */
function periodsOf({ app, atMs, monitoring }: Page, scope: HistoryScope): readonly Period[] {
  const own = app.evaluator.records.history.of(scope);
  const earlier = toPeriods(monitoring.history?.get(scope) ?? [], own[0]?.fromMs ?? atMs);
  return [...earlier, ...toPeriods(own, atMs)].filter(({ toMs }) => toMs > atMs - HISTORY_MS);
}

function bars(page: Page) {
  const scopes: readonly HistoryScope[] = ['cluster', ...page.verdict.parts.map(({ part }) => part)];
  const legend = (['ok', 'maintenance', 'degraded', 'broken', 'accepted', 'unknown'] as const).map((look) => (
    <State look={look} />
  ));
  return (
    <Card title="The last 24 hours" aside={legend}>
      <div class="bars">
        {scopes.map((scope) => [
          <span>{capitalized(scope === 'cluster' ? 'overall' : partName(page, scope))}</span>,
          stateBar(periodsOf(page, scope), { fromMs: page.atMs - HISTORY_MS, toMs: page.atMs }),
        ])}
        <svg class="axis" aria-hidden="true">
          {timeAxis(page.atMs - HISTORY_MS, HISTORY_MS)}
        </svg>
      </div>
    </Card>
  );
}

const textOfEntry = ({ affected = [], ...entry }: LogEntry): string =>
  [entry.cause, entry.worstEffect, entry.check, wordOf(lookOf(entry)), ...affected.flatMap(({ names }) => names)].join(
    ' ',
  );

export const history: View = (page) => {
  const { atMs, records } = page;
  const words = searchWords(page);
  // After a step back of the clock, the latest entries are in the future.
  const entries = records.entries({ fromMs: atMs - KEPT_MS, toMs: Number.POSITIVE_INFINITY }, (entry) =>
    containsAll(textOfEntry(entry), words),
  );
  const isSought = ({ name }: Subject) => words.some((word) => containsAll(name, [word]));
  const changes = knownList(page.facts, lxdFacts, 'recentEvents') ?? [];
  const body = (
    <>
      <Heading title="History">
        <Filter hint="Name or fault" />
      </Heading>
      {bars(page)}
      {entries.length === 0 && (
        <Empty>
          {words.length > 0 ? 'No incidents match the filter.' : 'No incidents or maintenance recorded yet.'}
        </Empty>
      )}
      <Table
        title="Incidents and maintenance"
        rows={entries}
        columns={Object.values(entryColumns(page, isSought))}
        note={entries.length >= MAX_LISTED ? 'Use the filter to find older entries.' : undefined}
      />
      <Events of={() => true} pageSize={25} />
      <Table
        id="changes"
        title="Recent changes"
        rows={changes}
        textOf={({ action, subject }) => `${subject} ${action}`}
        columns={[
          { title: 'Time', value: ({ at }) => at, cell: ({ at }) => <Time atMs={at} /> },
          { title: 'Name', value: ({ subject }) => inWordsOf(page, subject) },
          { title: 'Change', kind: 'prose', value: ({ action }) => action.replaceAll('-', ' ') },
        ]}
      />
    </>
  );
  return { title: 'History', section: 'history', body };
};
