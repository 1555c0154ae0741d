import { daysOf, localOffset } from '../../archive/calendar.ts';
import { uptimePercent } from '../../archive/uptime.ts';
import type { InstanceCopies } from '../../model/instances/upkeep.ts';
import { digestOf, type Line } from '../../report/digest.ts';
import type { Expiry } from '../../report/expiries.ts';
import { describeTotal, type IncidentRow } from '../../report/incident-rows.ts';
import { type Report, type ReportedUptime, reportOf } from '../../report/report.ts';
import { sectionsOf } from '../../report/sections.ts';
import type { Outlook } from '../../report/spaces.ts';
import { findWeek, weekAt, weekBefore } from '../../report/weeks.ts';
import { formatDate, formatExpiry } from '../../report/words.ts';
import { formatDuration, formatTime } from '../../usage/format.ts';
import { Card, InHostZone, Link, More, State } from '../components/basics.tsx';
import { type Named, nameColumn, stateColumn } from '../components/columns.tsx';
import { RunbookLink } from '../components/findings.tsx';
import { ForecastChart } from '../components/forecast.tsx';
import { Heading } from '../components/heading.tsx';
import { stateBar } from '../components/state-bar.tsx';
import { type Column, Table } from '../components/table.tsx';
import { uptimeFigure } from '../components/uptime.tsx';
import type { Page, View } from '../context.ts';
import { projectNote } from '../context.ts';
import { copyColumns } from '../tables/copies.tsx';
import { entryColumns } from '../tables/entries.tsx';
import { describeBases, forecastColumn, spaceColumns } from '../tables/spaces.tsx';
import { instanceUrl, probeUrl, urlOfThing, withQuery } from '../urls.ts';

const ROWS = 8;
const NEXT_CERTIFICATES = 3;

function weekChoice(page: Page, { week }: Report) {
  const { atMs, records } = page;
  const last = weekBefore(weekAt(atMs));
  const middle = week ?? last;
  const firstMs = records.archive.fromMs ?? atMs;
  const weeks = [weekBefore(middle), middle, weekAt(middle.toMs)].filter(
    (one) => one === week || (one.toMs > firstMs && one.id <= last.id),
  );
  return (
    <div class="choice">
      {[...weeks, undefined].map((one) => (
        <Link to={withQuery('week', { week: one?.id })} aria-current={one === week ? 'true' : undefined}>
          {one ? `Week ${one.number}` : 'Last 7 days'}
        </Link>
      ))}
    </div>
  );
}

const taskList = ({ facts }: Page, { todo, week }: Report, lines: readonly Line[]) =>
  todo.length > 0 && (
    <Card title="What to do" id="todo" aside={`${week ? 'as of today, ' : ''}most urgent first`}>
      <ul class="rows todo">
        {todo.map(({ about, check, detail, look }, index) => (
          <li>
            <State look={look}>{lines[index]?.value}</State>
            <div class="text">
              <Link to={urlOfThing(facts, about)}>
                <b>{lines[index]?.text}</b>
              </Link>{' '}
              <span class="soft">{detail}</span>
            </div>
            {check && (
              <div class="actions">
                <RunbookLink of={{ check }} />
              </div>
            )}
          </li>
        ))}
      </ul>
    </Card>
  );

function figureTile({ detail, text, value }: Line) {
  const [, number = value, unit] = /^(\d\S*) (.*)/.exec(value) ?? [];
  return (
    <div class="card tile plain">
      <span class="soft">{text}</span>
      <strong>
        {number} <small>{unit}</small>
      </strong>
      <span class="soft">{detail}</span>
    </div>
  );
}

function timeline(report: Report) {
  const { atMs, incidents, monitored } = report;
  const periods = incidents.flatMap(({ fromMs, isMaintenance, outages = [], state, toMs = atMs }) => {
    const rest = {
      state: state === 'broken' ? ('degraded' as const) : state,
      isMaintenance: isMaintenance || undefined,
    };
    // A gap within an incident stays a gap.
    const seen = monitored
      .filter((one) => one.fromMs <= toMs && one.toMs >= fromMs)
      .map((one) => ({ fromMs: Math.max(fromMs, one.fromMs), toMs: Math.min(toMs, one.toMs) }));
    return [
      ...(seen.length > 0 ? seen : [{ fromMs, toMs }]).map((one) => ({ ...one, ...rest })),
      ...outages.map((one) => ({ ...one, state: 'broken' as const })),
    ];
  });
  const read = monitored.map((period) => ({ ...period, state: 'ok' as const }));
  return (
    <div class="timeline">
      {stateBar([...read, ...periods], report)}
      {daysOf(report).map(({ fromMs }) => (
        <span>{formatTime('weekday', fromMs, atMs, localOffset)}</span>
      ))}
    </div>
  );
}

const nameOfInstance = (page: Page, id: string): Named => {
  const [project = '', name = ''] = id.split('/');
  return { name, note: projectNote(page, project), url: instanceUrl({ project, name }) };
};

const downtimeColumns = (page: Page): readonly Column<ReportedUptime>[] => [
  {
    ...nameColumn<ReportedUptime>(({ kind, name, title }) =>
      kind === 'instance' ? nameOfInstance(page, name) : { name: title, note: kind, url: probeUrl(name) },
    ),
    kind: 'prose',
  },
  { title: 'Outages', kind: 'number', isExtra: true, value: ({ outageCount }) => outageCount || undefined },
  {
    title: 'Maintenance',
    kind: 'number',
    isExtra: true,
    value: ({ times }) => times.planned || undefined,
    cell: ({ times }) => (times.planned > 0 ? formatDuration(times.planned) : ''),
  },
  { title: 'Down', kind: 'number', value: ({ times }) => times.down, cell: ({ times }) => formatDuration(times.down) },
  {
    title: 'Uptime',
    kind: 'number',
    value: ({ times }) => uptimePercent(times),
    cell: ({ noDataMs, times }) => uptimeFigure(times, noDataMs),
  },
];

const snapshotColumns = (page: Page): readonly Column<InstanceCopies>[] => [
  nameColumn(({ id }) => nameOfInstance(page, id)),
  { title: 'Schedule', kind: 'text', isExtra: true, value: ({ schedule }) => schedule ?? 'none' },
  ...Object.values(copyColumns<InstanceCopies>(page, (copies) => copies)),
];

const expiryColumns = ({ atMs }: Page): readonly Column<Expiry>[] => [
  { title: 'Name', value: ({ name, title }) => title ?? name },
  stateColumn(({ expiresAtMs, look }) => ({ look, word: formatExpiry(expiresAtMs, atMs) })),
  {
    title: 'Expires',
    kind: 'number',
    value: ({ expiresAtMs }) => expiresAtMs,
    cell: ({ expiresAtMs }) => `${formatDate(expiresAtMs)} ${new Date(expiresAtMs).getFullYear()}`,
  },
];

function incidentColumns(page: Page): readonly Column<IncidentRow>[] {
  const { affected, cause, duration, start, state } = entryColumns(page);
  const total: Column<IncidentRow> = {
    ...duration,
    value: (row) => row.totalMs ?? duration.value(row),
    cell: (row) => describeTotal(row) ?? duration.cell(row),
  };
  return [start, total, state, cause, affected];
}

function tables(page: Page, report: Report) {
  const { certificates, copies, filling, incidents, uptime, volumes } = sectionsOf(report);
  const { growth, name, pool, used } = spaceColumns(page);
  const [first] = filling.rows;
  const expiresSoon = certificates.rows.length > 0;
  return (
    <>
      <Table
        id="incidents"
        {...incidents}
        columns={incidentColumns(page)}
        pageSize={20}
        aside={<More to="history">History</More>}
      >
        {timeline(report)}
      </Table>
      <div class="columns even">
        <Table
          id="filling"
          {...filling}
          columns={[name, used, { ...growth, isExtra: true }, forecastColumn(page, (row: Outlook) => row)]}
          pageSize={ROWS}
          aside={describeBases(filling.rows)}
        >
          {first && <ForecastChart of={first} />}
        </Table>
        <Table
          id="volumes"
          {...volumes}
          columns={[name, pool, used, growth]}
          aside={<More to="storage#volumes">Storage</More>}
        />
        <Table id="uptime" {...uptime} columns={downtimeColumns(page)} pageSize={ROWS} />
        <div class="stack even">
          <Table id="snapshots" {...copies} columns={snapshotColumns(page)} pageSize={ROWS} />
          <Table
            id="certificates"
            {...certificates}
            rows={expiresSoon ? certificates.rows : report.certificates.slice(0, NEXT_CERTIFICATES)}
            columns={expiryColumns(page)}
            pageSize={ROWS}
            aside={expiresSoon ? undefined : 'next to expire'}
          />
        </div>
      </div>
    </>
  );
}

export const week: View = (page) => {
  const { atMs, query, records, result } = page;
  const wanted = findWeek(query.get('week') ?? '', atMs);
  if (query.has('week') && !wanted) return undefined;
  const report = reportOf(records, result, wanted);
  const { coverage, figures, period, sentence, todo } = digestOf(report);
  // The days of the report are those of the host, so its times must be too.
  const body = (
    <InHostZone.Provider value={true}>
      <Heading
        title={sentence}
        facts={[period, `times in ${new Intl.DateTimeFormat().resolvedOptions().timeZone}`, coverage]}
      >
        {weekChoice(page, report)}
      </Heading>
      {taskList(page, report, todo)}
      {figures.length > 0 && <div class="tiles">{figures.map(figureTile)}</div>}
      {tables(page, report)}
    </InHostZone.Provider>
  );
  return { title: 'Week', section: 'week', body };
};
