import { plural } from '../../checks/framework/finding.ts';
import { countSeries, isUnexpected } from '../../engine/snapshot.ts';
import type { TargetView } from '../../engine/target.ts';
import { titleOnSingleServer } from '../../model/members/cluster-size.ts';
import { formatCount, formatDuration } from '../../usage/format.ts';
import { rankOfLook } from '../../verdict/incidents/states/looks.ts';
import { showValue } from '../components/basics.tsx';
import { type Status, stateColumn } from '../components/columns.tsx';
import { type Column, Table } from '../components/table.tsx';
import { usePage } from '../context.ts';

function statusOf({ isOutdated, lastCycle, up }: TargetView): Status {
  if (!lastCycle) return { look: 'unknown', word: 'not read yet' };
  if (isOutdated) return { look: 'unknown', word: 'not read recently' };
  if (!up) return { look: 'broken', word: 'down' };
  return lastCycle.outcomes.some(({ failure }) => isUnexpected(failure))
    ? { look: 'degraded', word: 'partly read' }
    : { look: 'ok', word: 'up' };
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

const TargetName = ({ source, target }: Pick<TargetView, 'source' | 'target'>) => (
  <>{usePage().onlyServer ? titleOnSingleServer(source, target) : target}</>
);

const columns: readonly Column<TargetView>[] = [
  {
    title: 'Target',
    value: ({ source, target }) => `${source} ${target}`,
    cell: ({ source, target }) => [<TargetName source={source} target={target} />, <span class="soft"> {source}</span>],
  },
  stateColumn(statusOf),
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
  { title: 'Errors', kind: 'prose', value: (view) => listFailures(view).length || undefined, cell: listFailures },
];

/** The systems that rackwatch reads, those with errors first. */
export function Targets({ views }: { readonly views: readonly TargetView[] }) {
  const down = views.filter((view) => statusOf(view).word === 'down').length;
  const all = plural(views.length, 'target');
  const summary = down > 0 ? `${down} of ${all} ${down === 1 ? 'does' : 'do'} not answer.` : `${all}, none down.`;
  const rows = views.toSorted((a, b) => rankOfLook(statusOf(a).look) - rankOfLook(statusOf(b).look));
  return <Table id="targets" title="Targets" aside={summary} rows={rows} columns={columns} />;
}
