import { plural } from '../../checks/framework/finding.ts';
import { isRunning } from '../../model/cluster-view.ts';
import { toleratedFailures } from '../../model/redundancy/services/rows.ts';
import { formatCount, formatDuration, isShownAsZero } from '../../usage/format.ts';
import { units } from '../../usage/measures.ts';
import { lookOf, rankOfLook } from '../../verdict/incidents/states/looks.ts';
import { EVERYTHING } from '../../verdict/silences/planned-work/work.ts';
import { Acceptances } from '../components/acceptances.tsx';
import { Alerts } from '../components/alerts.tsx';
import { Link, More, Time } from '../components/basics.tsx';
import { Chart, Charts, trafficLines } from '../components/chart.tsx';
import { usageColumn } from '../components/columns.tsx';
import { Confirmation } from '../components/confirmation.tsx';
import { UnexplainedErrors } from '../components/events.tsx';
import { Heading, Ranges } from '../components/heading.tsx';
import { Incidents, Notes } from '../components/incidents.tsx';
import { Age, lookOfCluster } from '../components/layout.tsx';
import { PlannedWork, PlanWork } from '../components/planned-work.tsx';
import { type Column, Table } from '../components/table.tsx';
import { Tiles } from '../components/tiles.tsx';
import { uptimeColumns } from '../components/uptime.tsx';
import { lastSeen, type Page, type View } from '../context.ts';
import { wordOf } from '../looks.ts';
import { tableValues } from '../past/range-values.ts';
import { filesystemColumns, filesystemRows } from '../tables/hosts.tsx';
import { offeredColumn } from '../tables/instance-services.tsx';
import { type InstanceRow, instanceColumns, instanceRows, listInstances, toInstanceRow } from '../tables/instances.tsx';
import { serverColumns, serverRows } from '../tables/servers.tsx';
import { requestLines } from '../tables/services.tsx';
import { poolColumns, poolRows } from '../tables/storage.tsx';
import { keepRange } from '../urls.ts';
import { listGaps } from './monitoring.tsx';
import { describeUptime } from './servers.tsx';

const MAX_SERVERS = 8;
const MAX_ROWS = 5;

/** What the next failure or reboot would mean. */
function describeReserve({ reboots, result }: Page) {
  const exhausted = result.input.rows.filter((row) => row.current < row.expected && toleratedFailures(row) === 0);
  if (exhausted.length > 0)
    return <Link to="monitoring#next-failure">No redundancy left for {plural(exhausted.length, 'component')}</Link>;
  const answers = [...(reboots?.values() ?? [])];
  return answers.length > 1 && answers.every(({ answer }) => answer === 'yes') && 'Any one server can be rebooted';
}

function describeOnlyServer(page: Page) {
  const [row] = page.onlyServer ? serverRows(page) : [];
  return row ? [<Link to="servers">{row.id}</Link>, ...describeUptime(page, row)] : [];
}

export function headline(page: Page) {
  const { verdict } = page;
  const look = lookOfCluster(page);
  const gapCount = listGaps(page).length;
  const text = verdict.headline.replace(/\.$/, '');
  const facts = [
    look !== 'ok' && look === lookOf(verdict) && [wordOf(look), ' since ', <Time atMs={verdict.sinceMs} />],
    ...describeOnlyServer(page),
    describeReserve(page),
    <Link to="monitoring#verified">What was verified</Link>,
    gapCount > 0 && <Link to="monitoring#gaps">What is not monitored ({gapCount})</Link>,
    <span class="since">
      {page.findings.some(({ silence }) => silence) ? 'last tried' : 'read'} <Age atMs={page.result.readAtMs} /> ago
    </span>,
  ];
  return { look, title: page.isOutdated ? `Last known: ${text}` : text, facts };
}

/** If no instance uses the CPU, or before the second read, the memory decides. */
function busiestInstances(page: Page): readonly InstanceRow[] {
  const rows = listInstances(page).map(toInstanceRow);
  for (const measure of ['instanceCpu', 'instanceMemory'] as const) {
    const { value } = tableValues(page, measure);
    const all = rows.map((row) => ({ row, used: value(row.id) ?? 0 })).sort((a, b) => b.used - a.used);
    const busiest = all.slice(0, MAX_ROWS).filter(({ used }) => !isShownAsZero(units[measure], used));
    if (busiest.length > 0) return busiest.map(({ row }) => row);
  }
  return rows.slice(0, MAX_ROWS);
}

function poolTable(page: Page) {
  const pools = poolColumns(page);
  return (
    <Table
      title="Storage pools"
      rows={poolRows(page)}
      columns={[pools.name, ...(page.onlyServer ? [pools.state] : []), pools.used, pools.free, pools.spare]}
      limit={MAX_ROWS}
      aside={
        <More to="storage">
          {poolRows(page).length > MAX_ROWS ? `All ${plural(poolRows(page).length, 'pool')}` : 'Storage'}
        </More>
      }
    />
  );
}

const runningColumn = (page: Page): Column<InstanceRow> => {
  const isCurrent = !lastSeen(page, 'instances');
  const value = ({ instance }: InstanceRow) =>
    isCurrent && isRunning(instance) && instance.lastUsedAt
      ? Math.max(0, page.atMs - 1000 * instance.lastUsedAt)
      : undefined;
  const cell = (row: InstanceRow) => (value(row) === undefined ? '' : formatDuration(value(row) ?? 0));
  return { title: 'Running for', kind: 'number', isExtra: true, value, cell };
};

const MAX_INSTANCES = 20;

function tablesOfServer(page: Page) {
  const rows = instanceRows(page, () => true).slice(0, MAX_INSTANCES);
  const count = listInstances(page).length;
  const { cpu, memory, name, state } = instanceColumns(page);
  const { percent } = uptimeColumns(page, rows, ({ id }) => ({ kind: 'instance', name: id }));
  const usage = [cpu, memory].map((column) => ({ ...column, isExtra: true }));
  const disks = filesystemColumns(page);
  return (
    <>
      <Table
        title={lastSeen(page, 'instances') ? 'Last known instances' : 'Instances'}
        rows={rows}
        columns={[name, state, offeredColumn(page), percent, runningColumn(page), ...usage]}
        limit={MAX_INSTANCES}
        aside={
          <More to={keepRange(page, 'instances')}>{count > rows.length ? `All ${formatCount(count)}` : 'Details'}</More>
        }
      />
      <div class="columns">
        {poolTable(page)}
        <Table
          title="File systems"
          rows={filesystemRows(page)}
          columns={[disks.name, disks.used, disks.free, disks.fullIn]}
          limit={MAX_ROWS}
          aside={<More to="servers">Server</More>}
        />
      </div>
    </>
  );
}

function tables(page: Page) {
  const servers = serverRows(page).toSorted((a, b) => rankOfLook(a.status.look) - rankOfLook(b.status.look));
  const instances = instanceColumns(page);
  const instanceCount = listInstances(page).length;
  const isOld = lastSeen(page, 'instances') !== undefined;
  const usage = [instances.cpu, usageColumn<InstanceRow>(page, 'Memory', ['instanceMemory']), instances.network];
  const allServers = servers.length > MAX_SERVERS && <More to="servers">All {servers.length}</More>;
  return (
    <>
      <Table
        title="Servers"
        rows={servers.length > MAX_SERVERS ? servers : serverRows(page)}
        columns={serverColumns(page)}
        limit={MAX_SERVERS}
        aside={[allServers, <More to="rack">Rack view</More>]}
      />
      <div class="columns">
        <Table
          title={isOld ? 'Last known instances' : 'Busiest instances'}
          rows={isOld ? listInstances(page).slice(0, MAX_ROWS).map(toInstanceRow) : busiestInstances(page)}
          columns={[instances.name, ...(isOld ? [instances.state, instances.server] : usage)]}
          limit={MAX_ROWS}
          aside={<More to={keepRange(page, 'instances')}>All {formatCount(instanceCount)}</More>}
        />
        {poolTable(page)}
      </div>
    </>
  );
}

export const overview: View = (page) => ({
  title: 'Overview',
  section: 'overview',
  body: (
    <>
      <Confirmation />
      <Heading {...headline(page)}>
        <Ranges dashboard={{ kind: 'finding' }} />
        <PlanWork on={EVERYTHING} />
      </Heading>
      <Incidents />
      <PlannedWork />
      <Acceptances />
      <UnexplainedErrors />
      <Notes />
      <Tiles />
      <Alerts />
      {page.onlyServer ? tablesOfServer(page) : tables(page)}
      <Charts>
        <Chart title="WAN traffic" lines={trafficLines('wan', '')} by="network" />
        <Chart title="Service requests" lines={requestLines} />
      </Charts>
    </>
  ),
});
