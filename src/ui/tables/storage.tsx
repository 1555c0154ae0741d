import { knownList } from '../../model/known-list.ts';
import { toleratedFailures } from '../../model/redundancy/services/rows.ts';
import { isOsdUp } from '../../model/storage/ceph-layout.ts';
import { cephPoolsOf } from '../../model/storage/storage-pools.ts';
import { thingOf } from '../../model/things.ts';
import { type CephOsdFacts, type CephPoolFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { lxdFacts, type StoragePoolFacts } from '../../sources/lxd/facts.ts';
import type { Look } from '../../verdict/incidents/states/looks.ts';
import { isFine } from '../../verdict/incidents/states/looks.ts';
import { State, showValue } from '../components/basics.tsx';
import {
  graphColumn,
  nameColumn,
  type Status,
  serverColumn,
  shareColumn,
  stateColumn,
  usageColumn,
} from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import type { Page } from '../context.ts';
import { statusOfLook } from '../looks.ts';
import { osdStatus } from '../rack/storage-items.ts';
import { urlOf } from '../urls.ts';

export interface PoolRow {
  readonly pool: StoragePoolFacts;
  /** The ids of its sizes in `Usage`: one for a shared pool, and one for each member otherwise. */
  readonly ids: readonly string[];
  /** Those of the fullest member for a local pool. */
  readonly used: number | undefined;
  readonly size: number | undefined;
  readonly status: Status;
  readonly cephPools: readonly string[];
  readonly reason?: undefined;
}

export function poolRows(page: Page): readonly PoolRow[] {
  const { facts, states, usage } = page;
  const idsByPool = Map.groupBy(usage.ids('poolUsed'), (id) => id.split('/')[0]);
  return (knownList(facts, lxdFacts, 'pools') ?? []).map((pool) => {
    const ids = idsByPool.get(pool.name) ?? [];
    const sizes = ids.map((id) => ({ used: usage.now('poolUsed', id), size: usage.now('poolSize', id) }));
    const ratioOf = ({ size, used }: (typeof sizes)[number]) => (used === undefined || !size ? -1 : used / size);
    const [fullest = { used: undefined, size: undefined }] = sizes.toSorted((a, b) => ratioOf(b) - ratioOf(a));
    const status = statusOfLook(states.of(thingOf('pool', pool.name)), 'available');
    return { pool, ids, ...fullest, status, cephPools: cephPoolsOf(facts, pool) };
  });
}

export const describePool = ({ ids, pool: { driver, shared } }: PoolRow): string =>
  shared || ids.length < 2 ? driver : `${driver}, fullest of ${ids.length} servers`;

/** How many more hosts the weakest of some Ceph pools can lose without interrupting IO. */
const spareColumn = <Row,>({ result, states }: Page, namesOf: (row: Row) => readonly string[]): Column<Row> => {
  const countsOf = (row: Row) =>
    result.input.services.rows
      .filter(({ component, name = '' }) => component === 'ceph_osd_host' && namesOf(row).includes(name))
      .sort((a, b) => toleratedFailures(a) - toleratedFailures(b))[0];
  const value = (row: Row) => {
    const counts = countsOf(row);
    return counts && toleratedFailures(counts);
  };
  const cell = (row: Row) => {
    const counts = countsOf(row);
    const look = counts ? states.ofSpare(counts) : 'ok';
    return look === 'ok' ? value(row) : <State look={look}>none</State>;
  };
  return {
    title: 'Spare servers',
    kind: 'number',
    isExtra: true,
    value,
    cell,
    help: 'How many servers can fail without stopping I/O',
  };
};

export const bytesColumn = <Row,>(
  title: string,
  value: (row: Row) => number | undefined,
  isExtra = true,
): Column<Row> => ({
  title,
  kind: 'number',
  isExtra,
  value,
  cell: (row) => showValue('bytes', value(row)),
});

export const warningOf = ({ look }: Status): Look | undefined =>
  look === 'broken' || look === 'degraded' ? look : undefined;

export const poolColumns = (page: Page) => ({
  name: nameColumn<PoolRow>((row) => ({
    name: row.pool.name,
    note: describePool(row),
    url: urlOf('pools', row.pool.name),
  })),
  state: stateColumn<PoolRow>(({ status }) => status),
  used: shareColumn<PoolRow>('Used', (row) => ({ ...row, look: warningOf(row.status) })),
  free: bytesColumn<PoolRow>(
    'Free',
    ({ size, used }) => (size === undefined || used === undefined ? undefined : size - used),
    false,
  ),
  size: bytesColumn<PoolRow>('Size', ({ size }) => size),
  spare: spareColumn<PoolRow>(page, ({ cephPools }) => cephPools),
});

interface CephRow<Facts> {
  readonly id: string;
  readonly facts: Facts;
  readonly status: Status;
  readonly reason?: string | undefined;
}
export type CephPoolRow = CephRow<CephPoolFacts>;
export type OsdRow = CephRow<CephOsdFacts>;

export const cephPoolRows = ({ facts, states }: Page): readonly CephPoolRow[] =>
  facts.of(cephFacts).flatMap(({ facts: ceph }) =>
    (ceph.pools ?? []).map((pool) => {
      const status = statusOfLook(states.of(thingOf('cephpool', pool.name)), 'active');
      return { id: pool.name, facts: pool, status };
    }),
  );

export const describeCopies = (pool: CephPoolFacts): string | undefined =>
  pool.size === undefined
    ? undefined
    : `size ${pool.size}${pool.minSize === undefined ? '' : `, min_size ${pool.minSize}`}`;

export const cephPoolColumns = (page: Page): readonly Column<CephPoolRow>[] => [
  nameColumn(({ facts, id }) => ({ name: id, note: facts.deviceClass, url: urlOf('ceph-pools', id) })),
  stateColumn(({ status }) => status),
  shareColumn('Used', ({ facts: { availableBytes, storedBytes }, status }) => ({
    used: storedBytes,
    size: storedBytes === undefined || availableBytes === undefined ? undefined : storedBytes + availableBytes,
    look: warningOf(status),
  })),
  bytesColumn('Stored', ({ facts }) => facts.storedBytes),
  bytesColumn('Free', ({ facts }) => facts.availableBytes),
  graphColumn(page, 'Operations', 'cephPoolOperations', { isExtra: true }),
  usageColumn(page, 'Read', ['cephPoolRead'], { isExtra: true }),
  usageColumn(page, 'Write', ['cephPoolWrite'], { isExtra: true }),
  { title: 'Copies', kind: 'number', isExtra: true, value: ({ facts }) => facts.size },
  spareColumn(page, ({ id }) => [id]),
];

export const osdRows = ({ facts, states }: Page): readonly OsdRow[] =>
  facts.of(cephFacts).flatMap(({ facts: ceph }) =>
    (ceph.osds ?? []).map((osd) => {
      const look = states.of(thingOf('osd', osd.id));
      const word = isOsdUp(osd) && !isFine(look) && look !== 'maintenance' ? 'has a fault' : osdStatus(osd);
      const status = { look, word: look === 'unknown' ? 'unknown' : word };
      return { id: osd.id, facts: osd, status, reason: isOsdUp(osd) ? undefined : word };
    }),
  );

export const osdColumns = (page: Page): readonly Column<OsdRow>[] => [
  nameColumn(({ facts, id }) => ({ name: `osd.${id}`, note: facts.deviceClass, url: urlOf('osds', id) })),
  stateColumn(({ status }) => status),
  serverColumn(({ facts }) => facts.member),
  shareColumn('Used', ({ facts, status }) => ({
    used: facts.usedBytes,
    size: facts.sizeBytes,
    look: warningOf(status),
  })),
  bytesColumn('Size', ({ facts }) => facts.sizeBytes || undefined),
  graphColumn(page, 'Latency', 'osdLatency'),
  usageColumn(page, 'Operations', ['osdOperations'], { isExtra: true }),
  { title: 'PGs', kind: 'number', isExtra: true, value: ({ facts }) => facts.pgs, help: 'Placement groups' },
];
