import { answeringNodes, arrayThing, zpoolThing } from '../../model/members/hosts.ts';
import {
  addGrowth,
  listFilesystemSpaces,
  listOutlooks,
  type Outlook,
  thingOfSpace,
  type WithGrowth,
} from '../../report/spaces.ts';
import { isFine, rankOfLook } from '../../verdict/incidents/states/looks.ts';
import { nameColumn, type Status, shareColumn, stateColumn } from '../components/columns.tsx';
import { Table } from '../components/table.tsx';
import { type Page, serverNote, usePage } from '../context.ts';
import { urlOf } from '../urls.ts';
import { describeBases, forecastColumn, spaceColumns } from './spaces.tsx';
import { bytesColumn, warningOf } from './storage.tsx';

type FilesystemRow = WithGrowth<Outlook> & { readonly status: Status; readonly reason?: undefined };

const RESERVE = 'Space reserved for root counts as used, unlike in df.';
const DATASETS = 'A ZFS dataset shares the free space of its pool. It does not show how full the pool is.';

interface OfServer {
  /** By default, all servers. */
  readonly member?: string;
}

/** Shown as 100 %. */
const FULL = 0.995;

function statusOf({ states }: Page, space: Outlook): Status {
  const thing = thingOfSpace(space);
  const look = states.of(thing);
  if (look === 'unknown') return { look, word: look };
  if (states.findingsOf(thing).some(({ check }) => check === 'HostDiskReadOnly')) return { look, word: 'read-only' };
  return { look, word: space.usedBytes >= FULL * (space.sizeBytes ?? 0) ? 'full' : 'nearly full' };
}

/** Those with a fault first, then the first to be full. */
export function filesystemRows(page: Page, member?: string): readonly FilesystemRow[] {
  const { atMs, facts, records } = page;
  const spaces = listFilesystemSpaces(facts).filter((space) => space.member === (member ?? space.member));
  return addGrowth(records.archive, listOutlooks(records.archive, spaces, atMs), { toMs: atMs })
    .map((row) => ({ ...row, status: statusOf(page, row) }))
    .sort((a, b) => rankOfLook(a.status.look) - rankOfLook(b.status.look));
}

/** A dataset only shows the share for which it has a finding. */
const ownSizeOf = ({ isDataset, sizeBytes, status }: FilesystemRow): number | undefined =>
  isDataset && isFine(status.look) ? undefined : sizeBytes;

export const filesystemColumns = (page: Page) => ({
  name: nameColumn<FilesystemRow>(({ member = '', name }) => ({
    name,
    note: serverNote(page, member),
    url: `${urlOf('servers', member)}#filesystems`,
  })),
  // No tick, because only system disks are judged.
  state: stateColumn<FilesystemRow>(({ status }) => (isFine(status.look) ? undefined : status)),
  used: {
    ...shareColumn<FilesystemRow>(
      'Used',
      (row) => ({ used: row.usedBytes, size: ownSizeOf(row), look: warningOf(row.status) }),
      { help: RESERVE },
    ),
    value: ({ sizeBytes = 0, usedBytes }: FilesystemRow) => usedBytes / sizeBytes,
  },
  free: bytesColumn<FilesystemRow>('Free', ({ sizeBytes = 0, usedBytes }) => sizeBytes - usedBytes, false),
  size: bytesColumn<FilesystemRow>('Size', ownSizeOf),
  growth: { ...spaceColumns(page).growth, isExtra: true },
  fullIn: forecastColumn<FilesystemRow>(page, (row) => row),
});

export function Filesystems({ member }: OfServer) {
  const page = usePage();
  const rows = filesystemRows(page, member);
  const lacksHistory = rows.every(({ hasEnoughHistory }) => !hasEnoughHistory);
  return (
    <Table
      id="filesystems"
      title="File systems"
      rows={rows}
      columns={Object.values(filesystemColumns(page))}
      note={rows.length > 0 ? `${RESERVE}${rows.some(({ isDataset }) => isDataset) ? ` ${DATASETS}` : ''}` : undefined}
      aside={lacksHistory ? 'a forecast needs two weeks of history' : describeBases(rows)}
      textOf={(row) => `${row.name} ${row.member}`}
      pageSize={8}
    />
  );
}

const listArrays = ({ facts }: Page) =>
  answeringNodes(facts).flatMap(({ facts: { arrays = [], zpools = [] }, target: member }) => [
    ...zpools.map(({ name, state }) => ({
      kind: 'ZFS pools',
      member,
      name,
      thing: zpoolThing(member, name),
      word: state,
    })),
    ...arrays.map(({ active, device: name, required }) => ({
      kind: 'RAID arrays',
      member,
      name,
      thing: arrayThing(member, name),
      word: `${active} of ${required} disks`,
    })),
  ]);

/** ZFS pools and software RAID. */
export function Arrays({ member }: OfServer) {
  const page = usePage();
  const rows = listArrays(page).filter((row) => row.member === (member ?? row.member));
  return (
    <Table<(typeof rows)[number]>
      id="arrays"
      title={[...new Set(rows.map(({ kind }) => kind))].join(' and ')}
      rows={rows}
      columns={[
        nameColumn((row) => ({
          name: row.name,
          note: serverNote(page, row.member),
          url: `${urlOf('servers', row.member)}#arrays`,
        })),
        stateColumn(({ thing, word }) => ({ look: page.states.of(thing), word })),
      ]}
      textOf={(row) => `${row.name} ${row.member}`}
      pageSize={8}
    />
  );
}
