import { instanceName } from '../../model/instances/index-of-instances.ts';
import { type UsageRow, type UsageTable, usageTableOf } from '../../report/usage.ts';
import { findPeriod, monthAt, periodOfRange, type UsagePeriod } from '../../report/usage-periods.ts';
import { describeGaps, formatUsage, MIN_UNREAD_MS, usageColumns } from '../../report/usage-text.ts';
import { formatDuration } from '../../usage/format.ts';
import { Empty, Link, Name, Time } from '../components/basics.tsx';
import { Filter, Heading } from '../components/heading.tsx';
import { InstanceTabs } from '../components/instance-tabs.tsx';
import { type Column, Table } from '../components/table.tsx';
import { type Page, projectNote, rangeLabels, rangeNames, rangeOf, type View } from '../context.ts';
import { instancesById } from '../past/range-values.ts';
import { readingNote } from '../past/reading-note.tsx';
import { changeQuery, instanceUrl, keepRange, withQuery } from '../urls.ts';

const help: Partial<Record<keyof UsageRow, string>> = {
  cpuHours: 'One core that is busy for an hour',
  peakMemoryBytes: 'The highest hourly mean',
  diskBytes: 'Root disks and volumes, at the end of the period',
};

/** These are the names of the same columns in the table of current values. */
const sortKeys: Partial<Record<keyof UsageRow, string>> = {
  cpuHours: 'cpu',
  meanMemoryBytes: 'memory',
  diskBytes: 'disk',
};

function usageNameColumn(page: Page, { by, unreadMs }: Pick<UsageTable, 'by' | 'unreadMs'>): Column<UsageRow> {
  return {
    title: by === 'project' ? 'Project' : 'Name',
    value: ({ name, project }) => name ?? project,
    cell({ isDeleted, name, project, unreadMs: ofRow }) {
      const gap =
        ofRow - unreadMs >= MIN_UNREAD_MS &&
        `no data for ${unreadMs >= MIN_UNREAD_MS ? 'another ' : ''}${formatDuration(ofRow - unreadMs)}`;
      const note = [name && projectNote(page, project), isDeleted && 'deleted', gap].filter(Boolean).join(' · ');
      let url = changeQuery(page, { group: undefined, project, page: undefined });
      if (name) url = isDeleted ? withQuery('history', { q: name }) : keepRange(page, instanceUrl({ name, project }));
      return (
        <Name to={url} note={note}>
          {name ?? project}
        </Name>
      );
    },
  };
}

const usageValueColumns = usageColumns.map(
  ({ key, title }, index): Column<UsageRow> => ({
    title,
    kind: 'number',
    isExtra: index > 1,
    ...(sortKeys[key] && { key: sortKeys[key] }),
    ...(help[key] && { help: help[key] }),
    value: (row) => row[key],
    cell: (row) => (row[key] === undefined ? undefined : formatUsage(key, row[key])),
  }),
);

const MONTH = new Intl.DateTimeFormat('en', { month: 'short', year: 'numeric' });

/** The ranges, and a calendar month with its neighbours. */
function periodChoice(page: Page, period: UsagePeriod) {
  const { atMs, query, records } = page;
  const month = monthAt(query.has('month') ? period.fromMs : atMs);
  const months = [monthAt(month.fromMs, -1), month, monthAt(month.fromMs, 1)].filter(
    ({ fromMs, id, toMs }) => id === month.id || (fromMs <= atMs && toMs > (records.archive.fromMs ?? atMs)),
  );
  const link = (id: string, text: string, parameters: Record<string, string | undefined>) => (
    <Link to={changeQuery(page, { show: 'usage', ...parameters })} aria-current={id === period.id ? 'true' : undefined}>
      {text}
    </Link>
  );
  return (
    <>
      <div class="choice">
        {rangeNames.map((range) => link(range, rangeLabels[range], { range, month: undefined }))}
      </div>
      <div class="choice">
        {months.map(({ fromMs, id }) => link(id, MONTH.format(fromMs), { month: id, range: undefined }))}
      </div>
    </>
  );
}

/** Who has used the most. */
export const usage: View = (page) => {
  const { atMs, query, records, result } = page;
  const month = query.get('month');
  const period = month ? findPeriod(month, atMs) : periodOfRange(rangeOf(page), atMs);
  if (!period) return undefined;
  const by = query.get('group') === 'project' ? 'project' : 'instance';
  const table = usageTableOf(records, result.input, { period, by });
  const [project, server] = [query.get('project'), by === 'instance' && query.get('server')];
  const isOnServer = ({ name = '', project }: UsageRow) =>
    instancesById(page).get(instanceName({ project, name }))?.member === server;
  const rows = table?.rows.filter((row) => (!project || row.project === project) && (!server || isOnServer(row))) ?? [];
  const projects = [...new Set(table?.rows.map((row) => row.project))].sort();
  const download = (format: string) => (
    <Link to={withQuery('api/usage', { period: period.id, by, format })}>{format.toUpperCase()}</Link>
  );
  const facts = table && [
    ['From ', <Time atMs={table.fromMs} />, ' to ', period.toMs > atMs ? 'now' : <Time atMs={table.toMs} />],
    server && `now on ${server}`,
    ['Export as ', download('csv'), ' or ', download('json')],
  ];
  const body = (
    <>
      <Heading title="Usage" facts={facts ?? []}>
        <Filter
          hint="Name"
          selections={projects.length > 1 ? [{ name: 'project', all: 'All projects', values: projects }] : []}
        />
        <InstanceTabs current={by} />
        {periodChoice(page, period)}
      </Heading>
      {readingNote(page)}
      {table && rows.length === 0 && <Empty>Nothing was recorded for this period.</Empty>}
      {table && rows.length > 0 && (
        <Table
          title="Usage"
          hidesTitle
          rows={rows}
          columns={[usageNameColumn(page, table), ...usageValueColumns]}
          textOf={(row) => `${row.project}/${row.name ?? ''}`}
          note={describeGaps(table)}
        />
      )}
    </>
  );
  return { title: 'Usage', section: 'instances', body };
};
