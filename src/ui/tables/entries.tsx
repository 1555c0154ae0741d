import type { Subject } from '../../archive/uptime.ts';
import { listProbeTitles } from '../../checks/probes/titles.ts';
import { MINUTE_MS } from '../../engine/units.ts';
import { describeAffected, inWordsOf } from '../../report/words.ts';
import { formatDuration, formatExactDuration } from '../../usage/format.ts';
import type { LogEntry } from '../../verdict/history/log-entry.ts';
import { lookOf } from '../../verdict/incidents/states/looks.ts';
import { Link, Time } from '../components/basics.tsx';
import { stateColumn } from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import type { Page } from '../context.ts';
import { wordOf } from '../looks.ts';
import { runbookUrl } from '../urls.ts';

type Entry = Omit<LogEntry, 'size'>;

function showDuration({ fromMs, outages = [], toMs }: Entry, atMs: number) {
  const [allMs, outageMs] = [(toMs ?? atMs) - fromMs, outages.reduce((sum, one) => sum + one.toMs - one.fromMs, 0)];
  return [
    toMs === undefined ? <b>{formatDuration(allMs)} so far</b> : formatExactDuration(allMs),
    outages.length > 0 && allMs - outageMs >= MINUTE_MS && (
      <span class="soft">, outage {formatExactDuration(outageMs)}</span>
    ),
  ];
}

/** @param isSought selects the affected names that come first */
export function entryColumns(page: Page, isSought?: (subject: Subject) => boolean) {
  const { atMs, result } = page;
  const titles = listProbeTitles(result.input);
  return {
    start: { title: 'Start', value: ({ fromMs }) => fromMs, cell: ({ fromMs }) => <Time atMs={fromMs} /> },
    end: {
      title: 'End',
      value: ({ toMs }) => toMs,
      cell: ({ toMs }) =>
        toMs === undefined ? (
          ''
        ) : (
          <span class="end">
            <Time atMs={toMs} />
          </span>
        ),
    },
    duration: {
      title: 'Duration',
      value: ({ fromMs, toMs = atMs }) => toMs - fromMs,
      cell: (entry) => showDuration(entry, atMs),
    },
    state: stateColumn<Entry>((entry) => ({ look: lookOf(entry), word: wordOf(lookOf(entry)) })),
    cause: {
      title: 'Cause and worst effect',
      kind: 'prose',
      value: ({ cause }) => cause,
      cell: ({ cause, worstEffect }) => [<b>{cause}</b>, worstEffect && <span class="soft"> · {worstEffect}</span>],
    },
    affected: {
      title: 'Affected',
      kind: 'prose',
      value: ({ affected }) => affected?.reduce((count, { names }) => count + names.length, 0) || undefined,
      cell: (entry) => <span class="soft">{inWordsOf(page, describeAffected(entry, titles, isSought))}</span>,
    },
    runbook: {
      title: 'Runbook',
      kind: 'text',
      value: ({ check }) => check,
      cell: ({ check, thing, toMs }) => (
        <Link to={runbookUrl({ check, thing: toMs === undefined ? thing : undefined })}>{check}</Link>
      ),
    },
  } satisfies Record<string, Column<Entry>>;
}
