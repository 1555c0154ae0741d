import { plural } from '../../checks/framework/finding.ts';
import { isUnknownList } from '../../model/known-list.ts';
import { mayHoldData } from '../../model/storage/ceph-layout.ts';
import { thingOf } from '../../model/things.ts';
import { listOutlooks, listPoolSpaces } from '../../report/spaces.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { formatValue } from '../../usage/format.ts';
import { WHOLE } from '../../usage/measures.ts';
import { Empty, Link, NoneFound } from '../components/basics.tsx';
import { Chart, Charts } from '../components/chart.tsx';
import { Events } from '../components/events.tsx';
import { Faults } from '../components/findings.tsx';
import { Filter, Heading, Ranges } from '../components/heading.tsx';
import { Table } from '../components/table.tsx';
import { serverNote, type View } from '../context.ts';
import { storageItems } from '../rack/storage-items.ts';
import { containsAll, searchWords } from '../search-words.ts';
import { DriveTable, driveRows } from '../tables/drives.tsx';
import { Arrays, Filesystems } from '../tables/hosts.tsx';
import { InstancesOf } from '../tables/instances.tsx';
import { ItemTable } from '../tables/items.tsx';
import { describeBases, describeForecast, forecastColumn, LargestVolumes } from '../tables/spaces.tsx';
import {
  type CephPoolRow,
  cephPoolColumns,
  cephPoolRows,
  describeCopies,
  osdColumns,
  osdRows,
  type PoolRow,
  poolColumns,
  poolRows,
} from '../tables/storage.tsx';
import { sectionOf } from '../tabs.ts';
import { urlOf } from '../urls.ts';
import { StorageTabs } from './disks.tsx';

const ofBytes = (bytes: number | undefined) => (bytes ? `of ${formatValue('bytes', bytes)}` : undefined);

export const storage: View = (page) => {
  const [pools, osds] = [poolRows(page), osdRows(page)];
  const size = page.usage.now('osdSize', WHOLE);
  const outlooks = listOutlooks(page.records.archive, listPoolSpaces(page.usage, 'pool'), page.atMs);
  const fullIn = forecastColumn(page, ({ ids }: PoolRow) => outlooks.find(({ id }) => ids.includes(id)));
  const ofCeph = listOutlooks(page.records.archive, listPoolSpaces(page.usage, 'cephPool'), page.atMs);
  const cephFullIn = forecastColumn(page, (row: CephPoolRow) => ofCeph.find(({ id }) => id === row.id));
  const isUnread = isUnknownList(page.facts, lxdFacts, 'pools');
  const body = (
    <>
      <Heading
        title="Storage"
        note={[
          isUnread ? 'pools not read' : plural(pools.length, 'pool'),
          ...(osds.length > 0 ? [plural(osds.length, 'OSD')] : []),
        ].join(', ')}
      >
        <Filter hint="Name" />
        <StorageTabs />
        <Ranges dashboard={{ kind: 'monitor' }} />
      </Heading>
      <Faults of={(finding) => sectionOf(finding) === 'storage'} />
      {pools.length + osds.length === 0 &&
        (isUnread ? (
          <Empty>
            The storage pools could not be read. Check the <Link to="monitoring">Monitoring</Link> page for errors.
          </Empty>
        ) : (
          <NoneFound what="storage pools" />
        ))}
      <Table
        title="Storage pools"
        rows={pools}
        columns={[...Object.values(poolColumns(page)), { ...fullIn, isExtra: true }]}
        aside={describeBases(outlooks)}
        textOf={({ pool }) => `${pool.name} ${pool.driver}`}
      />
      <Charts>
        <Chart title="Ceph latency" lines={[['osdLatency', WHOLE]]} by="disk" />
        <Chart title="Ceph operations" lines={[['osdOperations', WHOLE]]} />
        <Chart title="Ceph used" lines={[['osdUsed', WHOLE]]} limit={size} note={ofBytes(size)} />
      </Charts>
      <Filesystems />
      <Arrays />
      <LargestVolumes
        that={({ name, pool, project }) => containsAll(`${project}/${name} ${pool}`, searchWords(page))}
      />
      <Table
        id="ceph-pools"
        title="Ceph pools"
        rows={cephPoolRows(page)}
        columns={cephPoolColumns(page).toSpliced(5, 0, cephFullIn)}
        textOf={({ id }) => id}
      />
      <Table
        id="osds"
        title="OSDs"
        rows={osds}
        columns={osdColumns(page)}
        textOf={({ facts, id, status }) => `osd.${id} ${facts.member} ${facts.deviceClass} ${status.word}`}
      />
      <ItemTable
        id="daemons"
        title="Ceph daemons"
        items={storageItems(page.facts).filter(({ item }) => item.kind !== 'osd')}
      />
      <Events of={({ part }) => part === 'storage'} />
    </>
  );
  return { title: 'Storage', section: 'storage', body };
};

const cephPoolCharts = (name: string) => (
  <>
    <Chart title="Operations" lines={[['cephPoolOperations', name]]} />
    <Chart
      title="Throughput"
      lines={[
        ['cephPoolRead', name, 'read'],
        ['cephPoolWrite', name, 'write'],
      ]}
    />
  </>
);

/** A local pool has a graph for each member. */
const MAX_CHARTS = 12;

export const pool: View = (page) => {
  const row = poolRows(page).find((candidate) => candidate.pool.name === page.params['name']);
  if (!row) return undefined;
  const { cephPools, ids, pool: facts, status } = row;
  const inCeph = cephPoolRows(page).filter(({ id }) => cephPools.includes(id));
  const description = [
    status.word,
    `${facts.shared ? 'shared' : 'local'} ${facts.driver} pool`,
    ...inCeph.map(({ id }) => ['Ceph pool ', <Link to={urlOf('ceph-pools', id)}>{id}</Link>]),
    describeForecast(
      page,
      listPoolSpaces(page.usage, 'pool').filter(({ id }) => ids.includes(id)),
    ),
  ];
  const usedCharts = ids.slice(0, MAX_CHARTS).map((id) => {
    const [size, member] = [page.usage.now('poolSize', id), id.slice(facts.name.length + 1)];
    return (
      <Chart
        title={serverNote(page, member) ? `Used on ${member}` : 'Used'}
        lines={[['poolUsed', id]]}
        limit={size}
        note={ofBytes(size)}
      />
    );
  });
  const body = (
    <>
      <Heading look={status.look} title={facts.name} note="storage pool" facts={description}>
        <Ranges dashboard={{ kind: 'monitor' }} />
      </Heading>
      <Faults of={page.states.concerning(thingOf('pool', facts.name))} />
      <Events of={thingOf('pool', facts.name)} />
      <Charts>
        {usedCharts}
        {cephPools.length === 1 && cephPools.map(cephPoolCharts)}
      </Charts>
      <LargestVolumes that={(volume) => volume.pool === facts.name} />
      <InstancesOf that={({ pools }) => pools.includes(facts.name)} />
    </>
  );
  return { title: facts.name, section: 'storage', body };
};

export const cephPool: View = (page) => {
  const row = cephPoolRows(page).find(({ id }) => id === page.params['name']);
  if (!row) return undefined;
  const { facts, id, status } = row;
  const users = poolRows(page).filter((candidate) => candidate.cephPools.includes(id));
  const description = [
    status.word,
    describeCopies(facts),
    facts.deviceClass,
    facts.pgs !== undefined && plural(facts.pgs, 'placement group'),
    facts.availableBytes !== undefined && `${formatValue('bytes', facts.availableBytes)} free`,
    ...users.map(({ pool: { name } }) => ['storage pool ', <Link to={urlOf('pools', name)}>{name}</Link>]),
    describeForecast(
      page,
      listPoolSpaces(page.usage, 'cephPool').filter((space) => space.id === id),
    ),
  ];
  const body = (
    <>
      <Heading look={status.look} title={id} note="Ceph pool" facts={description}>
        <Ranges dashboard={{ kind: 'osd' }} />
      </Heading>
      <Faults of={page.states.concerning(thingOf('cephpool', id))} />
      <Charts>
        <Chart title="Stored" lines={[['cephPoolStored', id]]} />
        {cephPoolCharts(id)}
      </Charts>
      <Table
        id="osds"
        title="OSDs"
        rows={osdRows(page).filter((one) => mayHoldData(facts, one.facts))}
        columns={osdColumns(page)}
      />
    </>
  );
  return { title: id, section: 'storage', body };
};

export const osd: View = (page) => {
  const row = osdRows(page).find(({ id }) => id === page.params['name']);
  if (!row) return undefined;
  const { facts, id, status } = row;
  const description = [
    [status.word, facts.member && [' on ', <Link to={urlOf('servers', facts.member)}>{facts.member}</Link>]],
    facts.pgs !== undefined && plural(facts.pgs, 'placement group'),
  ];
  const pools = cephPoolRows(page).filter((one) => mayHoldData(one.facts, facts));
  const body = (
    <>
      <Heading look={status.look} title={`osd.${id}`} note={facts.deviceClass} facts={description}>
        <Ranges dashboard={{ kind: 'osd', variables: facts.deviceClass ? { device_class: facts.deviceClass } : {} }} />
      </Heading>
      <Faults of={page.states.concerning(thingOf('osd', id))} />
      <Events of={thingOf('osd', id)} />
      <Charts>
        <Chart title="Latency" lines={[['osdLatency', id]]} />
        <Chart title="Operations" lines={[['osdOperations', id]]} />
        <Chart title="Used" lines={[['osdUsed', id]]} limit={facts.sizeBytes} note={ofBytes(facts.sizeBytes)} />
      </Charts>
      <DriveTable rows={driveRows(page, ({ daemons }) => daemons.includes(`osd.${id}`))} />
      <Table id="ceph-pools" title="Ceph pools that may use this OSD" rows={pools} columns={cephPoolColumns(page)} />
    </>
  );
  return { title: `osd.${id}`, section: 'storage', body };
};
