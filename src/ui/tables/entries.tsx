import type { Subject } from '../../archive/uptime.ts';
import { listProbeTitles } from '../../checks/probes/titles.ts';
import { MINUTE_MS } from '../../engine/units.ts';
import { type AffectedList, inWordsOf, listAffected, MAX_AFFECTED_NAMES } from '../../report/words.ts';
import { formatDuration, formatExactDuration } from '../../usage/format.ts';
import type { LogEntry } from '../../verdict/history/log-entry.ts';
import { lookOf } from '../../verdict/incidents/states/looks.ts';
import { joined, Link, Time } from '../components/basics.tsx';
import { stateColumn } from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import type { Page } from '../context.ts';
import { wordOf } from '../looks.ts';
import { instanceUrl, probeUrl, runbookUrl } from '../urls.ts';
import { listInstances } from './instances.tsx';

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

/** Undefined for an instance or a probe that no longer exists. */
function urlOfSubject(page: Page, { kind, name }: Subject, probeTitles: ReadonlyMap<string, string>) {
  if (kind === 'dns') return 'services';
  if (kind === 'probe') return probeTitles.has(name) ? probeUrl(name) : undefined;
  const [project, shortName] = name.split('/');
  const instance = listInstances(page).find((other) => other.name === shortName && other.project === project);
  return instance && instanceUrl(instance);
}

function showAffected(page: Page, { prefix, subjects }: AffectedList, probeTitles: ReadonlyMap<string, string>) {
  const items = subjects.slice(0, MAX_AFFECTED_NAMES).map((subject) => {
    const title = inWordsOf(page, subject.title);
    const url = urlOfSubject(page, subject, probeTitles);
    return url ? <Link to={url}>{title}</Link> : title;
  });
  if (subjects.length > items.length) items.push(`${subjects.length - items.length} more`);
  return (
    <span class="soft affected">
      {prefix}
      {items.length > 1 && [joined(items.slice(0, -1), ', '), ' and ']}
      {items.at(-1)}
    </span>
  );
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
      cell: (entry) => showAffected(page, listAffected(entry, titles, isSought), titles),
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
