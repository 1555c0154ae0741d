import { isRunning } from '../../model/cluster-view.ts';
import { inWordsOf } from '../../report/words.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { isShownAsZero } from '../../usage/format.ts';
import { units } from '../../usage/measures.ts';
import { Name, showValue } from '../components/basics.tsx';
import { type Column, Table } from '../components/table.tsx';
import { type Page, projectNote, serverNote } from '../context.ts';
import { instanceUrl, keepRange, withQuery } from '../urls.ts';
import { type Moment, type Reading, type Resource, readResource, resourceNames, resources } from './moment.ts';
import { instancesById } from './range-values.ts';

const MAX_ROWS = 5;
const MAX_OTHERS = 3;

export interface Question {
  readonly moment: Moment;
  readonly by: Resource;
  /** Absent for the whole cluster, and for the only server. */
  readonly server: string | undefined;
}

interface Row extends Reading {
  readonly id: string;
  readonly instance: InstanceFacts | undefined;
  readonly mayHaveMoved: boolean;
}

/** The location of an instance is not stored. It is only certain for one that has run without a break since then. */
function rankInstances(page: Page, { fromMs }: Moment, readings: ReadonlyMap<string, Reading>): readonly Row[] {
  const instances = instancesById(page);
  const moves = page.events.filter(({ atMs, id }) => atMs >= fromMs && id.includes('instance-migrated'));
  const moved = new Set(moves.map(({ name }) => name));
  const rows = [...readings].map(([id, { caveat, value }]) => {
    const instance = instances.get(id);
    const hasRunSince = instance?.lastUsedAt && isRunning(instance) && 1000 * instance.lastUsedAt <= fromMs;
    return { id, value, caveat, instance, mayHaveMoved: !hasRunSince || moved.has(id) };
  });
  return rows.sort((a, b) => b.value - a.value);
}

function describeInstance(page: Page, { instance, mayHaveMoved }: Row, server: string | undefined) {
  if (!instance) return [page.records.lastKnown.instances && 'deleted or renamed'];
  const { member, project, state } = instance;
  const place = serverNote(page, member) && `${mayHaveMoved ? 'now on' : 'on'} ${member}`;
  return [
    projectNote(page, project),
    state === 'stopped' && 'now stopped',
    member === server ? mayHaveMoved && 'may have run elsewhere' : place,
  ];
}

const nameColumn = (page: Page, title: string, server: string | undefined): Column<Row> => ({
  title,
  value: ({ id }) => id,
  cell(row) {
    const { caveat, id, instance } = row;
    const url = instance ? keepRange(page, instanceUrl(instance)) : withQuery('history', { q: id });
    return (
      <Name to={url} note={[...describeInstance(page, row, server), caveat].filter(Boolean).join(' · ')}>
        {instance?.name ?? inWordsOf(page, id)}
      </Name>
    );
  },
});

function valueColumn(resource: Resource, readings: ReadonlyMap<string, Reading>, isChosen: boolean): Column<Row> {
  const { measures, title } = resources[resource];
  const value = ({ id }: Row) => readings.get(id)?.value;
  const show = (row: Row) => showValue(units[measures[0]], value(row));
  return { title, kind: 'number', isExtra: !isChosen, value, cell: isChosen ? (row) => <b>{show(row)}</b> : show };
}

/** The tables of the busiest instances, and the ids in them. */
export function listBusiest(page: Page, { by, moment, server }: Question) {
  const readings = readResource(page, moment, by);
  const all = rankInstances(page, moment, readings);
  const isOwn = ({ instance }: Row) => server === undefined || instance?.member === server;
  const isBusy = ({ value }: Row) => !isShownAsZero(units[resources[by].measures[0]], value);
  const ranked = all.filter(isOwn).slice(0, MAX_ROWS);
  // An empty list would look like missing data.
  const own = ranked.some(isBusy) ? ranked.filter(isBusy) : ranked;
  const least = own[MAX_ROWS - 1]?.value ?? 0;
  const mayBelong = (row: Row) => !isOwn(row) && row.mayHaveMoved && row.value > least && isBusy(row);
  const others = all.filter(mayBelong).slice(0, MAX_OTHERS);
  const rest = resourceNames.filter((name) => name !== by);
  const values = [
    valueColumn(by, readings, true),
    ...rest.map((name) => valueColumn(name, readResource(page, moment, name), false)),
  ];
  const table = (title: string, rows: readonly Row[]) => (
    <Table
      title={title}
      hidesTitle
      rows={rows}
      columns={[nameColumn(page, title, server), ...values]}
      limit={MAX_ROWS}
    />
  );
  return {
    ids: [...own, ...others].map(({ id }) => id),
    tables: [table('Instance', own), table(`May have run on ${server}`, others)],
  };
}
