import { plural } from '../../checks/finding.ts';
import { viewCluster } from '../../model/cluster-view.ts';
import { membersByName } from '../../model/index-of-members.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { WHOLE } from '../../usage/measures.ts';
import { listSamples } from '../../usage/samples.ts';
import { Alerts } from '../components/alerts.tsx';
import { Empty, Link } from '../components/basics.tsx';
import { Chart, Charts } from '../components/chart.tsx';
import { Events } from '../components/events.tsx';
import { Faults } from '../components/findings.tsx';
import { Filter, Heading, Ranges } from '../components/heading.tsx';
import { Reboot } from '../components/reboot.tsx';
import { Table } from '../components/table.tsx';
import type { Page, View } from '../context.ts';
import { formatDuration, formatValue } from '../format.ts';
import { hardwareItems } from '../rack/hardware-items.ts';
import { DriveTable, driveRows } from '../tables/drives.tsx';
import { InstancesOf } from '../tables/instances.tsx';
import { ItemTable } from '../tables/items.tsx';
import { linkColumns, linkRows } from '../tables/network.tsx';
import { bmcOf, Sensors, serverSensorRows, snapshotOf } from '../tables/sensors.tsx';
import {
  addressesOf,
  cpuTitle,
  describeCpuGap,
  type ServerRow,
  serverColumns,
  serverRows,
} from '../tables/servers.tsx';
import { osdColumns, osdRows } from '../tables/storage.tsx';

export const servers: View = (page) => {
  const rows = serverRows(page);
  const body = (
    <>
      <Heading title="Servers" note={String(rows.length)}>
        <Filter hint="Name or address" />
        <Link class="button" to="rack">
          Rack view
        </Link>
        <Ranges dashboard={{ kind: 'finding' }} />
      </Heading>
      <Faults of={({ part }) => part === 'members' || part === 'hardware'} />
      {rows.length === 0 && <Empty>No source reports a server.</Empty>}
      <Table
        title="Servers"
        hidesTitle
        rows={rows}
        columns={serverColumns(page)}
        textOf={({ id, status }) => [id, status.word, ...addressesOf(page.facts, id)].join(' ')}
      />
      <Charts>
        <Chart title={cpuTitle(page)} lines={[['totalCpu', WHOLE]]} note={describeCpuGap(page)} />
        <Chart title="Memory" lines={[['totalMemory', WHOLE]]} />
        <Chart title="Power" lines={[['totalPower', WHOLE]]} />
        <Chart title="Hottest sensor" lines={[['totalTemperature', WHOLE]]} />
      </Charts>
    </>
  );
  return { title: 'Servers', section: 'servers', body };
};

function describeServer(page: Page, { host, id, reason, status }: ServerRow) {
  const source = page.facts.of(lxdFacts)[0]?.source;
  const [software] = listSamples(snapshotOf(page, source, id), `${source}_cluster_member_software_info`, [
    'os',
    'version',
  ]);
  const [board] = listSamples(snapshotOf(page, 'bmc', bmcOf(page, id)?.target), 'bmc_info', [
    'manufacturer',
    'product',
  ]);
  const bootedAt = reason === undefined ? viewCluster(page.facts).bootTimes.get(id) : undefined;
  return [
    status.word,
    bootedAt !== undefined && `up for ${formatDuration(page.atMs - 1000 * bootedAt)}`,
    board && `${board.labels.manufacturer} ${board.labels.product}`.trim(),
    host && `${plural(host.cpus, 'CPU')}, ${formatValue('bytes', host.memoryTotalBytes)}`,
    software?.labels.os,
    software && `${source === 'incus' ? 'Incus' : 'LXD'} ${software.labels.version}`,
    membersByName(page.facts).get(id)?.roles.join(', '),
  ];
}

const serverCharts = (page: Page, { host, id }: ServerRow) => (
  <Charts>
    <Chart
      title={cpuTitle(page, [id])}
      lines={[['serverCpu', id]]}
      note={[host && `of ${plural(host.cpus, 'core')}`, describeCpuGap(page, id)].filter(Boolean).join(', ')}
    />
    <Chart
      title="Memory"
      lines={[['serverMemory', id]]}
      limit={host?.memoryTotalBytes}
      note={host && `of ${formatValue('bytes', host.memoryTotalBytes)}`}
    />
    <Chart title="Load" lines={[['serverLoad', id]]} />
    <Chart title="Power" lines={[['serverPower', id]]} />
    <Chart title="Hottest sensor" lines={[['serverTemperature', id]]} />
    <Chart title="Fastest fan" lines={[['serverFans', id]]} />
  </Charts>
);

export const server: View = (page) => {
  const row = serverRows(page).find(({ id }) => id === page.params['name']);
  if (!row) return undefined;
  const { id: name } = row;
  // Fans and sensors with a reading are in the table of sensors.
  const components = (hardwareItems(page.facts).get(name) ?? []).filter(
    ({ thing }) => thing.kind === 'supply' || thing.kind === 'part',
  );
  const body = (
    <>
      <Heading look={row.status.look} title={name} facts={describeServer(page, row)}>
        <Ranges dashboard={{ kind: 'server', variables: { member: name } }} />
      </Heading>
      <Faults of={({ member, silence }) => member === name || silence !== undefined} />
      <Alerts labels={{ member: name }} />
      <Reboot member={name} />
      <Events of={({ member }) => member === name} />
      {serverCharts(page, row)}
      <InstancesOf that={({ member }) => member === name} without="server" />
      <Table
        id="osds"
        title="OSDs"
        rows={osdRows(page).filter(({ facts }) => facts.member === name)}
        columns={osdColumns(page).filter(({ title }) => title !== 'Server')}
      />
      <DriveTable rows={driveRows(page, ({ member }) => member === name)} />
      <Table
        id="links"
        title="Links"
        rows={linkRows(page).filter(({ link }) => link.member === name)}
        columns={linkColumns(page)}
      />
      <ItemTable id="components" title="Components" items={components.map((item) => ({ item, member: '' }))} />
      <Sensors rows={serverSensorRows(page, name)} />
    </>
  );
  return { title: name, section: 'servers', body };
};
