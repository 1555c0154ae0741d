import { instancesByName } from '../../model/instances/index-of-instances.ts';
import { type InstanceVolume, instancesByVolume, listVolumes, volumesByInstance } from '../../model/storage/volumes.ts';
import {
  addGrowth,
  listOutlooks,
  type Outlook,
  type Space,
  thingOfSpace,
  type WithGrowth,
} from '../../report/spaces.ts';
import { NOTICE_MS } from '../../report/todo.ts';
import { describeBasis, describeOutlook, formatDate, formatGrowth, formatTimeLeft } from '../../report/words.ts';
import { joined, Link, State, showValue, Unknown } from '../components/basics.tsx';
import { nameColumn, shareColumn } from '../components/columns.tsx';
import { type Column, Table } from '../components/table.tsx';
import { type Page, projectNote, serverNote, usePage } from '../context.ts';
import { instanceUrl, urlOf, urlOfThing } from '../urls.ts';

const kindWords = {
  pool: 'pool',
  cephPool: 'Ceph pool',
  root: 'root disk',
  custom: 'volume',
  filesystem: 'file system',
} as const;

type Row = WithGrowth<Space> & { readonly reason?: undefined };

export const spaceColumns = (page: Page) =>
  ({
    name: nameColumn<Row>((space) => ({
      name: space.name,
      note: [space.project ? projectNote(page, space.project) : serverNote(page, space.member), kindWords[space.kind]]
        .filter(Boolean)
        .join(', '),
      url: urlOfThing(page.facts, { subject: thingOfSpace(space), part: 'storage' }),
    })),
    pool: { title: 'Pool', kind: 'text', isExtra: true, value: ({ pool }) => pool },
    used: shareColumn<Row>(
      'Used',
      ({ isDataset, isUpperBound, sizeBytes, usedBytes }) => ({
        used: usedBytes,
        size: isDataset ? undefined : sizeBytes,
        isUpperBound,
      }),
      {
        showsBytes: true,
        help: 'The bar shows how full it is',
      },
    ),
    growth: {
      title: '7-day growth',
      key: 'in-7-days',
      kind: 'number',
      value: ({ growthBytes }) => growthBytes,
      cell: ({ growthBytes }) =>
        growthBytes === undefined ? <Unknown reason="too little history" /> : formatGrowth(growthBytes),
    },
  }) satisfies Record<string, Column<Row>>;

export const forecastColumn = <Of,>({ atMs }: Page, of: (row: Of) => Outlook | undefined): Column<Of> => ({
  title: 'Full in',
  kind: 'number',
  value: (row) => of(row)?.forecast?.fullAtMs,
  cell(row) {
    const outlook = of(row);
    const { forecast } = outlook ?? {};
    if (!forecast) return <Unknown reason={outlook && describeOutlook(outlook, atMs)} />;
    const leftMs = forecast.fullAtMs - atMs;
    return (
      <span title={`around ${formatDate(forecast.fullAtMs)}, ${describeBasis(forecast)}`}>
        {leftMs > NOTICE_MS ? formatTimeLeft(leftMs) : <State look="degraded">{formatTimeLeft(leftMs)}</State>}
      </span>
    );
  },
});

/** Names the period on which the forecasts of a table rest. Undefined without any. */
export function describeBases(outlooks: readonly Outlook[]): string | undefined {
  const days = [...new Set(outlooks.flatMap(({ forecast }) => forecast?.basisDays ?? []))].sort((a, b) => a - b);
  return days.length === 0
    ? undefined
    : `forecast based on the last ${[...new Set([days[0], days.at(-1)])].join(' to ')} days`;
}

/** For a heading: the first of these spaces to be full. */
export function describeForecast({ atMs, records: { archive } }: Page, spaces: readonly Space[]): string | undefined {
  const [first] = listOutlooks(archive, spaces, atMs);
  return first && `${first.forecast && spaces.length > 1 ? `on ${first.member} ` : ''}${describeOutlook(first, atMs)}`;
}

function usersColumn(page: Page): Column<Row> {
  const usersOf = ({ id }: Row) =>
    (instancesByVolume(page.facts).get(id) ?? []).flatMap((name) => instancesByName(page.facts).get(name) ?? []);
  const link = (instance: { readonly project: string; readonly name: string }) => (
    <Link to={instanceUrl(instance)}>{instance.name}</Link>
  );
  return {
    title: 'Attached to',
    kind: 'text',
    value: (row) => usersOf(row)[0]?.name,
    cell: (row) => joined(usersOf(row).map(link), ', '),
  };
}

const diskColumns: readonly Column<InstanceVolume & { readonly reason?: undefined }>[] = [
  {
    title: 'Name',
    value: ({ name }) => name,
    cell: ({ name, path }) => [name, <span class="soft"> {path ?? 'block device'}</span>],
  },
  {
    title: 'Pool',
    kind: 'text',
    value: ({ pool }) => pool,
    cell: ({ pool }) => pool && <Link to={urlOf('pools', pool)}>{pool}</Link>,
  },
  shareColumn(
    'Used',
    ({ volume }) => ({ used: volume?.usedBytes, size: volume?.sizeBytes, isUpperBound: volume?.isUpperBound }),
    { showsBytes: true },
  ),
  {
    title: 'Size',
    kind: 'number',
    value: ({ volume }) => volume?.sizeBytes,
    cell: ({ volume }) => showValue('bytes', volume?.sizeBytes, 'no limit'),
  },
];

/** @param of `PROJECT/NAME` */
export const InstanceDisks = ({ of }: { readonly of: string }) => (
  <Table id="disks" title="Disks" rows={volumesByInstance(usePage().facts).get(of) ?? []} columns={diskColumns} />
);

const MAX_VOLUMES = 100;

export function LargestVolumes({ that }: { readonly that: (volume: Space) => boolean }) {
  const page = usePage();
  const volumes = listVolumes(page.facts).filter(that).slice(0, MAX_VOLUMES);
  const rows = addGrowth(page.records.archive, volumes, { toMs: page.atMs });
  return (
    <Table
      id="volumes"
      title="Largest volumes"
      rows={rows}
      columns={[...Object.values(spaceColumns(page)), usersColumn(page)]}
      pageSize={8}
    />
  );
}
