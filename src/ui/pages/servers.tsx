import { type DatedFinding, plural } from '../../checks/framework/finding.ts';
import { viewCluster } from '../../model/cluster-view.ts';
import { listRebootNeeds } from '../../model/instances/upkeep.ts';
import { hostMemories } from '../../model/members/host-memory.ts';
import { currentNodeFacts, type HostSize, systemDisksOf } from '../../model/members/hosts.ts';
import { membersByName } from '../../model/members/index-of-members.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { formatDuration, formatValue } from '../../usage/format.ts';
import { WHOLE } from '../../usage/measures.ts';
import { listSamples } from '../../usage/samples.ts';
import { scopeOfServer } from '../../verdict/silences/planned-work/work.ts';
import { DormantAcceptances } from '../components/acceptances.tsx';
import { Alerts } from '../components/alerts.tsx';
import { Link, NoneFound } from '../components/basics.tsx';
import { Chart, Charts, diskLines, trafficLines } from '../components/chart.tsx';
import { Events } from '../components/events.tsx';
import { Faults } from '../components/findings.tsx';
import { Filter, Heading, Ranges } from '../components/heading.tsx';
import { PlannedWork, PlanWork } from '../components/planned-work.tsx';
import { Reboot } from '../components/reboot.tsx';
import { Table } from '../components/table.tsx';
import { type Content, type Page, serverNote, type View } from '../context.ts';
import { hardwareItems } from '../rack/hardware-items.ts';
import { DriveTable, driveRows } from '../tables/drives.tsx';
import { HostSensors } from '../tables/host-sensors.tsx';
import { Arrays, Filesystems } from '../tables/hosts.tsx';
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
import { sectionOf } from '../tabs.ts';

function sumCharts(server?: string) {
  const disk = server === undefined ? 'Instance disk I/O' : 'Disk I/O of current instances';
  const traffic = server === undefined ? 'Instance traffic' : 'Traffic of current instances';
  return (
    <>
      <Chart title={disk} lines={diskLines(WHOLE)} isSum by="disk" server={server} />
      <Chart title={traffic} lines={trafficLines('instance', WHOLE)} isSum by="network" server={server} />
    </>
  );
}

export const servers: View = (page) => {
  if (page.onlyServer) return showServer(page, page.onlyServer);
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
      {rows.length === 0 && <NoneFound what="servers" />}
      <Table
        title="Servers"
        hidesTitle
        rows={rows}
        columns={serverColumns(page)}
        textOf={({ id, status }) => [id, status.word, ...addressesOf(page.facts, id)].join(' ')}
      />
      <div class="charts pairs">
        <Chart title={cpuTitle(page)} lines={[['totalCpu', WHOLE]]} note={describeCpuGap(page)} by="cpu" />
        <Chart title="Memory" lines={[['totalMemory', WHOLE]]} by="memory" />
        {sumCharts()}
      </div>
      <Charts>
        <Chart title="Power" lines={[['totalPower', WHOLE]]} />
        <Chart title="Hottest sensor" lines={[['totalTemperature', WHOLE]]} />
      </Charts>
    </>
  );
  return { title: 'Servers', section: 'servers', body };
};

export function describeUptime({ atMs, facts }: Page, { id, reason }: ServerRow) {
  const ofDaemon = reason === undefined ? viewCluster(facts).bootTimes.get(id) : undefined;
  const bootedAt = ofDaemon ?? currentNodeFacts(facts, id).hostBootTime;
  return [
    bootedAt !== undefined && `up for ${formatDuration(atMs - 1000 * bootedAt)}`,
    listRebootNeeds(facts).some(({ member }) => member === id) && 'needs a reboot',
  ];
}

function describeServer(page: Page, row: ServerRow) {
  const { host, id, status } = row;
  const source = page.facts.of(lxdFacts)[0]?.source;
  const [software] = listSamples(snapshotOf(page, source, id), `${source}_cluster_member_software_info`, [
    'os',
    'version',
  ]);
  const [board] = listSamples(snapshotOf(page, 'bmc', bmcOf(page, id)?.target), 'bmc_info', [
    'manufacturer',
    'product',
  ]);
  return [
    status.word,
    ...describeUptime(page, row),
    board && `${board.labels.manufacturer} ${board.labels.product}`.trim(),
    host && `${plural(host.cpus, 'CPU')}, ${formatValue('bytes', host.memoryTotalBytes)}`,
    software?.labels.os,
    software && `${source === 'incus' ? 'Incus' : 'LXD'} ${software.labels.version}`,
    !page.onlyServer && membersByName(page.facts).get(id)?.roles.join(', '),
  ];
}

function describeMemory({ facts }: Page, { member, memoryTotalBytes }: HostSize): string {
  const { isUpperBound, zfsCacheBytes } = hostMemories(facts).get(member) ?? {};
  const total = `of ${formatValue('bytes', memoryTotalBytes)}`;
  if (isUpperBound) return `${total}, including the ZFS cache`;
  return zfsCacheBytes ? `${total}, excluding ${formatValue('bytes', zfsCacheBytes)} of ZFS cache` : total;
}

const MAX_FILESYSTEM_CHARTS = 3;

const filesystemCharts = ({ facts }: Page, member: string) =>
  systemDisksOf(facts, member)
    .slice(0, MAX_FILESYSTEM_CHARTS)
    .map(({ availableBytes, fstype, mountpoint, sizeBytes }) => (
      <Chart
        title={`System disk ${mountpoint}`}
        lines={[['filesystemUsed', member + mountpoint]]}
        limit={sizeBytes}
        note={
          fstype === 'zfs'
            ? `used, ${formatValue('bytes', availableBytes)} free`
            : `of ${formatValue('bytes', sizeBytes)}`
        }
      />
    ));

const usageCharts = (page: Page, { host, id }: ServerRow) => (
  <div class="charts pairs">
    <Chart
      title={cpuTitle(page, [id])}
      lines={[['serverCpu', id]]}
      by="cpu"
      server={serverNote(page, id)}
      note={[host && `of ${plural(host.cpus, 'core')}`, describeCpuGap(page, id)].filter(Boolean).join(', ')}
    />
    <Chart
      title="Memory"
      lines={[['serverMemory', id]]}
      by="memory"
      server={serverNote(page, id)}
      limit={host?.memoryTotalBytes}
      note={host && describeMemory(page, host)}
    />
    {sumCharts(serverNote(page, id))}
  </div>
);

const serverCharts = (page: Page, { id }: ServerRow) => (
  <Charts>
    <Chart title="Load" lines={[['serverLoad', id]]} />
    {filesystemCharts(page, id)}
    <Chart title="Power" lines={[['serverPower', id]]} />
    <Chart title="Hottest sensor" lines={[['serverTemperature', id]]} />
    <Chart title="Fastest fan" lines={[['serverFans', id]]} />
  </Charts>
);

/** The only server also has the faults that the list of servers would show. */
const isOfServer = ({ onlyServer }: Page, name: string, finding: DatedFinding): boolean =>
  finding.member === name || finding.silence !== undefined || (onlyServer === name && sectionOf(finding) === 'servers');

export const server: View = (page) => showServer(page, page.params['name'] ?? '');

function showServer(page: Page, name: string): Content | undefined {
  const row = serverRows(page).find(({ id }) => id === name);
  if (!row) return undefined;
  // Fans and sensors with a reading are in the table of sensors.
  const components = (hardwareItems(page.facts).get(name) ?? []).filter(
    ({ thing }) => thing.kind === 'supply' || thing.kind === 'part',
  );
  const body = (
    <>
      <Heading look={row.status.look} title={name} facts={describeServer(page, row)}>
        <Ranges dashboard={{ kind: 'server', variables: { member: name } }} />
        <PlanWork on={scopeOfServer(name)} />
      </Heading>
      <PlannedWork of={[scopeOfServer(name)]} />
      <DormantAcceptances thing={scopeOfServer(name).thing} />
      <Faults of={(finding) => isOfServer(page, name, finding)} />
      <Alerts labels={{ member: name }} />
      {!page.onlyServer && <Reboot member={name} />}
      <Events of={({ member }) => member === name} />
      {usageCharts(page, row)}
      {serverCharts(page, row)}
      <Filesystems member={name} />
      <Arrays member={name} />
      {!page.onlyServer && <InstancesOf that={({ member }) => member === name} without="server" />}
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
      <HostSensors member={name} />
      {page.onlyServer && <Reboot member={name} />}
    </>
  );
  return { title: name, section: 'servers', body };
}
