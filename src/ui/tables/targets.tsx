import { plural } from '../../checks/framework/finding.ts';
import { countSeries, isUnexpected } from '../../engine/snapshot.ts';
import type { TargetView } from '../../engine/target.ts';
import { titleOnSingleServer } from '../../model/members/cluster-size.ts';
import { listPrograms } from '../../model/services/programs.ts';
import type { Thing } from '../../model/things.ts';
import { dnsThing } from '../../model/things-of-facts.ts';
import { dnsFacts } from '../../sources/dns/facts.ts';
import { formatCount, formatDuration } from '../../usage/format.ts';
import { isFine, type Look, rankOfLook } from '../../verdict/incidents/states/looks.ts';
import { showValue } from '../components/basics.tsx';
import { type Status, stateColumn } from '../components/columns.tsx';
import { type Column, Table } from '../components/table.tsx';
import { type Page, usePage } from '../context.ts';

interface Row extends TargetView {
  readonly status: Status;
  /** The faults of a service that the target has found silent. */
  readonly faults: readonly string[];
}

/** By source and target. Reading such a target succeeds, and its result is that the service does not answer. */
const silentServices = ({ facts }: Page): ReadonlyMap<string, Thing> =>
  new Map([
    ...listPrograms(facts).flatMap(({ answers, source, target, thing }) =>
      answers ? [] : [[`${source} ${target}`, thing] as const],
    ),
    ...facts
      .of(dnsFacts)
      .flatMap(({ facts: { server }, target }) =>
        !server || server.hasAnswered ? [] : [[`${dnsFacts.source} ${target}`, dnsThing(server)] as const],
      ),
  ]);

/** @param silent the look of the service, if it does not answer */
function statusOf({ isOutdated, lastCycle, up }: TargetView, silent: Look | undefined): Status {
  if (!lastCycle) return { look: 'unknown', word: 'not read yet' };
  if (isOutdated) return { look: 'unknown', word: 'not read recently' };
  if (!up) return { look: 'broken', word: 'down' };
  if (silent) return isFine(silent) ? { look: 'off', word: 'not in use' } : { look: silent, word: 'down' };
  return lastCycle.outcomes.some(({ failure }) => isUnexpected(failure))
    ? { look: 'degraded', word: 'partly read' }
    : { look: 'ok', word: 'up' };
}

function listRows(page: Page, views: readonly TargetView[]): readonly Row[] {
  const silent = silentServices(page);
  const rows = views.map((view) => {
    const thing = silent.get(`${view.source} ${view.target}`);
    const faults = thing ? page.states.findingsOf(thing).map(({ text }) => text) : [];
    return { ...view, faults: [...new Set(faults)], status: statusOf(view, thing && page.states.of(thing)) };
  });
  return rows.sort((a, b) => rankOfLook(a.status.look) - rankOfLook(b.status.look));
}

/** Groups the failed collectors by error, and names none if one error has made the whole target fail. */
function listFailures({ lastCycle, up }: TargetView) {
  const failed = (lastCycle?.outcomes ?? []).filter(({ failure }) => isUnexpected(failure));
  return [...Map.groupBy(failed, ({ failure }) => `${failure?.message} (${failure?.code})`)].map(
    ([reason, outcomes]) => (
      <p>
        {(up || outcomes.length < failed.length) && <b>{outcomes.map(({ collector }) => collector).join(', ')} </b>}
        {reason}
      </p>
    ),
  );
}

const listErrors = (row: Row) => [...row.faults.map((text) => <p>{text}</p>), ...listFailures(row)];

const TargetName = ({ source, target }: Pick<TargetView, 'source' | 'target'>) => (
  <>{usePage().onlyServer ? titleOnSingleServer(source, target) : target}</>
);

const columns: readonly Column<Row>[] = [
  {
    title: 'Target',
    value: ({ source, target }) => `${source} ${target}`,
    cell: ({ source, target }) => [<TargetName source={source} target={target} />, <span class="soft"> {source}</span>],
  },
  stateColumn(({ status }) => status),
  {
    title: 'Data age',
    key: 'age',
    kind: 'number',
    value: ({ ageSeconds }) => ageSeconds,
    cell: ({ ageSeconds }) => (ageSeconds === undefined ? undefined : formatDuration(1000 * ageSeconds)),
  },
  {
    title: 'Read duration',
    key: 'duration',
    kind: 'number',
    isExtra: true,
    value: ({ lastCycle }) => lastCycle?.durationSeconds,
    cell: ({ lastCycle }) => showValue('seconds', lastCycle?.durationSeconds),
  },
  {
    title: 'Series',
    kind: 'number',
    isExtra: true,
    value: ({ snapshot }) => snapshot && countSeries(snapshot),
    cell: ({ snapshot }) => snapshot && formatCount(countSeries(snapshot)),
  },
  {
    title: 'Notes',
    kind: 'prose',
    value: ({ notes }) => notes?.[0],
    cell: ({ notes }) => notes?.map((note) => <p>{note}</p>),
  },
  { title: 'Errors', kind: 'prose', value: (row) => listErrors(row).length || undefined, cell: listErrors },
];

/** The systems that rackwatch reads, those with errors first. */
export function Targets({ views }: { readonly views: readonly TargetView[] }) {
  const rows = listRows(usePage(), views);
  const down = rows.filter(({ status }) => status.word === 'down').length;
  const all = plural(views.length, 'target');
  const summary = down > 0 ? `${down} of ${all} ${down === 1 ? 'does' : 'do'} not answer.` : `${all}, none down.`;
  return <Table id="targets" title="Targets" aside={summary} rows={rows} columns={columns} />;
}
