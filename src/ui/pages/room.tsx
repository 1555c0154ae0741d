import { plural } from '../../checks/framework/finding.ts';
import { sum } from '../../engine/lists.ts';
import { currentList } from '../../model/known-list.ts';
import { hostMemories } from '../../model/members/host-memory.ts';
import { hostSizes } from '../../model/members/hosts.ts';
import { type Allocation, poolRooms, roomAfterLoss, serverAllocations } from '../../model/members/room.ts';
import { type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { formatValue } from '../../usage/format.ts';
import { Bar, Empty, Link, Name, showValue } from '../components/basics.tsx';
import { Heading } from '../components/heading.tsx';
import { InstanceTabs } from '../components/instance-tabs.tsx';
import { type Column, Table } from '../components/table.tsx';
import { lastSeen, type Page, serverNames, serverNote, type View } from '../context.ts';
import { urlOf, withQuery } from '../urls.ts';

interface Row {
  readonly resource: string;
  readonly unit: 'number' | 'bytes';
  /** Undefined for the whole cluster. */
  readonly member: string | undefined;
  readonly url: string;
  readonly used: number | undefined;
  readonly isUpperBound?: boolean | undefined;
  readonly total: number | undefined;
  readonly allocation: Allocation | undefined;
  /** Free after the loss of the largest server. */
  readonly left?: number | undefined;
}

/** A sum with an unknown summand is unknown. */
const sumAll = (values: readonly (number | undefined)[]) =>
  values.includes(undefined) ? undefined : sum(values as number[]);

/** The row of the cluster, followed by those of its servers. */
function withCluster(
  rows: readonly Row[],
  url: string,
  leftOf?: (used: number | undefined) => number | undefined,
): readonly Row[] {
  const [first] = rows;
  if (!first || rows.length === 1) return rows;
  const [allocated, unlimited] = (['allocated', 'unlimited'] as const).map((key) =>
    sumAll(rows.map((row) => row.allocation?.[key])),
  );
  const used = sumAll(rows.map((row) => row.used));
  const cluster: Row = {
    ...first,
    member: undefined,
    url,
    used,
    isUpperBound: rows.some((row) => row.isUpperBound),
    total: sumAll(rows.map((row) => row.total)),
    allocation: allocated === undefined || unlimited === undefined ? undefined : { allocated, unlimited },
    left: leftOf?.(used),
  };
  return [cluster, ...rows];
}

function listRows(page: Page): readonly Row[] {
  const { facts, usage } = page;
  const loss = roomAfterLoss(facts);
  const cpu: Row[] = [];
  const memory: Row[] = [];
  for (const member of serverNames(page)) {
    const server = { member, url: urlOf('servers', member) };
    const allocations = serverAllocations(facts).get(member);
    const [cpus, busy] = [hostSizes(facts).get(member)?.cpus, usage.now('serverCpu', member)];
    const used = cpus && busy !== undefined ? cpus * busy : undefined;
    cpu.push({ ...server, resource: 'CPU cores', unit: 'number', used, total: cpus, allocation: allocations?.cpu });
    const { isUpperBound, totalBytes, usedBytes } = hostMemories(facts).get(member) ?? {};
    const bytes = { used: usedBytes, isUpperBound, total: totalBytes, allocation: allocations?.memory };
    memory.push({ ...server, resource: 'Memory', unit: 'bytes', ...bytes });
  }
  const pools = [...Map.groupBy(poolRooms(facts), ({ pool }) => pool)].flatMap(([pool, rooms]) => {
    const url = urlOf('pools', pool);
    const byMember = new Map(rooms.map((room) => [room.member, room]));
    const members = byMember.has(undefined) ? [undefined] : serverNames(page);
    const rows = members.map((member): Row => {
      const { allocation, sizeBytes, usedBytes } = byMember.get(member) ?? {};
      return { resource: `Pool ${pool}`, unit: 'bytes', member, url, used: usedBytes, total: sizeBytes, allocation };
    });
    return withCluster(rows, url);
  });
  return [
    ...withCluster(cpu, 'servers', (used) => (loss && used !== undefined ? loss.cpus - used : undefined)),
    ...withCluster(memory, 'servers', () => loss?.freeMemoryBytes),
    ...pools,
  ];
}

function showShare(unit: Row['unit'], value: number | undefined, total: number | undefined, prefix = '') {
  if (value === undefined) return undefined;
  const label = total && `${formatValue(unit, value)} of ${formatValue(unit, total)}`;
  return (
    <>
      {label ? <Bar ratio={value / total} label={label} /> : <span class="no-bar" />}
      <span class="value">{prefix + formatValue(unit, value)}</span>
    </>
  );
}

const shareOf = ({ allocation, total }: Row) => (allocation && total ? allocation.allocated / total : undefined);

function showAllocatedShare(row: Row) {
  const share = shareOf(row);
  if (share === undefined) return undefined;
  return share > 1 ? <b>{formatValue('ratio', share)}, overcommitted</b> : formatValue('ratio', share);
}

const columnsOf = (page: Page, lost: string | undefined): readonly Column<Row>[] => [
  {
    title: 'Resource',
    value: ({ member = '', resource }) => `${resource} ${member}`,
    cell: ({ member, resource, url }) => (
      <Name to={url} note={member ? serverNote(page, member) : page.onlyServer ? undefined : 'cluster'}>
        {resource}
      </Name>
    ),
  },
  {
    title: 'Used',
    kind: 'graph',
    value: ({ total, used }) => (used === undefined || !total ? undefined : used / total),
    cell: ({ isUpperBound, total, unit, used }) => showShare(unit, used, total, isUpperBound ? '≤ ' : ''),
  },
  { title: 'Total', kind: 'number', value: ({ total }) => total, cell: ({ total, unit }) => showValue(unit, total) },
  {
    title: 'Allocated',
    kind: 'number',
    help: 'The sum of the limits of the running instances, or of the sizes of the volumes',
    value: ({ allocation }) => allocation?.allocated,
    cell: ({ allocation, unit }) => showValue(unit, allocation?.allocated),
  },
  { title: 'Of the total', kind: 'number', isExtra: true, value: shareOf, cell: showAllocatedShare },
  {
    title: 'Without a limit',
    isExtra: true,
    kind: 'number',
    help: 'Instances or volumes that are not part of the allocated sum',
    value: ({ allocation }) => allocation?.unlimited,
  },
  {
    title: `Free without ${lost}`,
    key: 'left',
    isExtra: true,
    kind: 'number',
    help: 'What stays free after the loss of the largest server, once its instances have moved',
    value: ({ left }) => left,
    cell({ left, member, resource, unit }) {
      if (left === undefined) return member || resource.startsWith('Pool') ? '' : undefined;
      return left < 0 ? <b>{formatValue(unit, -left)} short</b> : formatValue(unit, left);
    },
  },
];

type ProjectUseFacts = LxdFacts['projectUse'][number];

const unitOfQuota = ({ resource }: ProjectUseFacts) => (/^(memory|disk)/.test(resource) ? 'bytes' : 'number');

const quotaColumns: readonly Column<ProjectUseFacts>[] = [
  {
    title: 'Project',
    value: ({ project }) => project,
    cell: ({ project, resource }) => (
      <Name to={withQuery('instances', { project })} note={resource}>
        {project}
      </Name>
    ),
  },
  {
    title: 'Allocated',
    kind: 'graph',
    value: ({ usedRatio }) => usedRatio,
    cell: (row) => showShare(unitOfQuota(row), row.usedRatio * row.limit, row.limit),
  },
  {
    title: 'Quota',
    kind: 'number',
    value: ({ limit }) => limit,
    cell: (row) => formatValue(unitOfQuota(row), row.limit),
  },
];

/** How much room is left. */
export const room: View = (page) => {
  const quotas = currentList(page.facts, lxdFacts, 'projectUse');
  const body = (
    <>
      <Heading title="Room" note={page.onlyServer ? undefined : plural(serverNames(page).length, 'server')}>
        <InstanceTabs current="room" />
      </Heading>
      {lastSeen(page, 'instances') && (
        <Empty>
          The instances were {lastSeen(page, 'instances')}, so some values are unknown. See the{' '}
          <Link to="monitoring">Monitoring</Link> page.
        </Empty>
      )}
      <Table
        title="Room"
        hidesTitle
        rows={listRows(page)}
        columns={columnsOf(page, roomAfterLoss(page.facts)?.member)}
      />
      <Table id="quotas" title="Project quotas" rows={quotas} columns={quotaColumns} />
    </>
  );
  return { title: 'Room', section: 'instances', body };
};
