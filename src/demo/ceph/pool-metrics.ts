import { sumOf } from '../../engine/lists.ts';
import { DAY_MS } from '../../engine/units.ts';
import { type DemoOsd, members, osds } from '../rack.ts';
import type { RackState } from '../state.ts';
import type { CephCluster } from './cluster.ts';
import type { Line, MetricsWriter } from './metrics-writer.ts';
import { CEPHFS_BYTES, COPIES, classUsedBytes, osdLoadsOf } from './osd-load.ts';

interface DemoPool {
  readonly id: number;
  readonly name: string;
  readonly deviceClass: 'hdd' | 'ssd';
  readonly pgs: number;
  readonly storedBytes: (state: RackState) => number;
  /** The pool's share of all IO on its device class. */
  readonly ioShare: number;
}

export const FILESYSTEM = { name: 'lxd-cephfs', metadataPoolId: 4, dataPoolId: 5 } as const;

const pools: readonly DemoPool[] = [
  { id: 1, name: '.mgr', deviceClass: 'ssd', pgs: 1, storedBytes: () => 9_437_184, ioShare: 0.001 },
  {
    id: 2,
    name: 'lxd-hdd',
    deviceClass: 'hdd',
    pgs: 128,
    ioShare: 0.8,
    storedBytes: (state) => classUsedBytes('hdd', state) / COPIES - CEPHFS_BYTES,
  },
  {
    id: 3,
    name: 'lxd-ssd',
    deviceClass: 'ssd',
    pgs: 128,
    ioShare: 0.95,
    storedBytes: (state) => classUsedBytes('ssd', state) / COPIES,
  },
  {
    id: FILESYSTEM.metadataPoolId,
    name: 'lxd-cephfs_meta',
    deviceClass: 'ssd',
    pgs: 32,
    storedBytes: () => 2.1e9,
    ioShare: 0.049,
  },
  {
    id: FILESYSTEM.dataPoolId,
    name: 'lxd-cephfs_data',
    deviceClass: 'hdd',
    pgs: 64,
    storedBytes: () => CEPHFS_BYTES,
    ioShare: 0.2,
  },
];

/** Ratio of used space at which Ceph considers an OSD full. */
const FULL_RATIO = 0.95;
const OBJECT_BYTES = 4 * 2 ** 20;

export function writePoolMetrics(writer: MetricsWriter, cluster: CephCluster): void {
  const { state } = cluster;
  const poolStates = pools.map((pool) => ({
    ...pool,
    labels: { pool_id: pool.id },
    ...statisticsOf(pool, cluster),
    ...missingCopiesOf(pool, cluster),
  }));
  const writeFamily = (type: 'counter' | 'gauge', name: string, value: (pool: PoolState) => number) => {
    const lines = poolStates.map((pool): Line => [pool.labels, value(pool)]);
    writer.family(`pool_${name}`, type, `DF pool ${name}`, lines);
  };
  const writeGauge = (name: string, value: (pool: PoolState) => number) => writeFamily('gauge', name, value);
  const writeCounter = (name: string, value: (pool: PoolState) => number) => writeFamily('counter', name, value);
  const metadata = { type: 'replicated', description: `replica:${COPIES}`, compression_mode: 'none' };
  writer.family(
    'pool_metadata',
    'untyped',
    'POOL Metadata',
    poolStates.map(({ labels, name }) => [{ ...labels, name, ...metadata }, 1]),
  );
  // Ceph divides raw bytes by the copies that are left, although the raw bytes include the last report of a dead OSD.
  const rawBytesOf = ({ reportedCopies, stored }: PoolState) => Math.round(stored * reportedCopies);
  const copiesLeftOf = ({ missingCopiesPerObject }: PoolState) => Math.max(1, COPIES - missingCopiesPerObject);
  writeGauge('stored', (pool) => Math.round(rawBytesOf(pool) / copiesLeftOf(pool)));
  writeGauge('stored_raw', rawBytesOf);
  writeGauge('bytes_used', rawBytesOf);
  writeGauge('max_avail', (pool) => Math.round((pool.available * COPIES) / copiesLeftOf(pool)));
  writeGauge('percent_used', ({ available, stored }) => stored / (stored + available));
  writeGauge('objects', ({ stored }) => Math.ceil(stored / OBJECT_BYTES));
  writeGauge('quota_bytes', ({ name, stored }) => {
    const usedRatio = state.faults.quotaRatios.get(name);
    return usedRatio === undefined ? 0 : Math.floor(stored / usedRatio);
  });
  writeGauge('quota_objects', () => 0);
  writeCounter('rd', ({ reads }) => reads);
  writeCounter('wr', ({ writes }) => writes);
  writeCounter('rd_bytes', ({ readBytes }) => readBytes);
  writeCounter('wr_bytes', ({ writtenBytes }) => writtenBytes);
  for (const unit of ['bytes', 'objects', 'keys']) writeGauge(`recovering_${unit}_per_sec`, () => 0);
  writePgs(writer, poolStates, state);
}

/** Ratio of used space of a pool that is filling up; undefined for other pools. */
function usedRatioOf({ name }: DemoPool, { clock, faults, speed }: RackState): number | undefined {
  const growth = faults.fillingPools.get(name);
  if (!growth) return undefined;
  const days = ((clock.now() - growth.sinceMs) * speed) / DAY_MS;
  return Math.min(FULL_RATIO, growth.usedRatio + growth.ratioPerDay * days);
}

function statisticsOf(pool: DemoPool, { fullOsds, state }: CephCluster) {
  const { deviceClass, ioShare, storedBytes } = pool;
  const osdsOfClass = osds.filter((osd) => osd.deviceClass === deviceClass);
  const loads = osdLoadsOf(osdsOfClass, state);
  const countIo = (property: 'readBytes' | 'reads' | 'writes' | 'writtenBytes') =>
    Math.floor(sumOf(loads, (load) => load[property]) * ioShare);
  const usableBytes = sumOf(osdsOfClass, ({ sizeBytes }) => sizeBytes) * FULL_RATIO;
  const stored = Math.floor(storedBytes(state));
  const isFull = fullOsds.some((osd) => osd.deviceClass === deviceClass);
  const available = isFull ? 0 : Math.floor((usableBytes - classUsedBytes(deviceClass, state)) / COPIES);
  const usedRatio = usedRatioOf(pool, state);
  const capacity = stored + available;
  return {
    stored: usedRatio === undefined ? stored : Math.floor(capacity * usedRatio),
    available: usedRatio === undefined ? available : Math.floor(capacity * (1 - usedRatio)),
    reads: countIo('reads'),
    writes: countIo('writes'),
    readBytes: countIo('readBytes'),
    writtenBytes: countIo('writtenBytes'),
  };
}

/** The copies of a placement group are on different members. Copies on OSDs that are down are missing. */
function missingCopiesOf({ deviceClass, pgs }: DemoPool, cluster: CephCluster) {
  const osdsByMember = members.map(({ name }) =>
    osds.filter((osd) => osd.member === name && osd.deviceClass === deviceClass),
  );
  const ratiosOf = (matches: (osd: DemoOsd) => boolean) =>
    osdsByMember.map((memberOsds) => memberOsds.filter(matches).length / memberOsds.length);
  const downRatios = ratiosOf((osd) => !cluster.isOsdUp(osd));
  const unreportedRatios = ratiosOf((osd) => !cluster.hasReport(osd));
  // With three members, each stores a full copy of the data. With more members, each stores a fraction of a copy.
  const copiesPerMember = COPIES / members.length;
  const deadMemberCount = cluster.countDeadMembers(deviceClass);
  const deadPairRatio = (deadMemberCount * (deadMemberCount - 1)) / (members.length * (members.length - 1));
  return {
    inactivePgs: Math.round(pgs * Math.min(1, COPIES * deadPairRatio)),
    degradedPgs: Math.round(pgs * Math.max(...downRatios) * copiesPerMember),
    missingCopiesPerObject: sumOf(downRatios, (ratio) => ratio) * copiesPerMember,
    reportedCopies: COPIES - sumOf(unreportedRatios, (ratio) => ratio) * copiesPerMember,
  };
}

type PoolState = DemoPool &
  ReturnType<typeof statisticsOf> &
  ReturnType<typeof missingCopiesOf> & { readonly labels: Line[0] };

function writePgs(writer: MetricsWriter, poolStates: readonly PoolState[], { faults }: RackState): void {
  const write = (name: string, help: string, count: (pool: PoolState) => number) => {
    const lines = poolStates.map((pool): Line => [pool.labels, count(pool)]);
    writer.family(`pg_${name}`, 'gauge', help, lines);
  };
  const pgStates: Readonly<Record<string, (pool: PoolState) => number>> = {
    active: ({ inactivePgs, pgs }) => pgs - inactivePgs,
    clean: ({ degradedPgs, pgs }) => pgs - degradedPgs,
    degraded: ({ degradedPgs }) => degradedPgs,
    undersized: ({ degradedPgs }) => degradedPgs,
    peered: ({ inactivePgs }) => inactivePgs,
    inconsistent: ({ name }) => faults.inconsistentPgs.get(name) ?? 0,
  };
  write('total', 'PG Total Count per Pool', ({ pgs }) => pgs);
  for (const [state, count] of Object.entries(pgStates)) write(state, `PG ${state} per pool`, count);
  for (const state of alwaysZeroPgStates) write(state, `PG ${state} per pool`, () => 0);
  const degradedObjects = sumOf(poolStates, ({ missingCopiesPerObject, stored }) =>
    Math.floor(Math.ceil(stored / OBJECT_BYTES) * missingCopiesPerObject),
  );
  const unfoundObjects = sumOf([...faults.unfoundObjects.values()], (count) => count);
  writer.singleSample('num_objects_degraded', 'gauge', 'Number of degraded objects', degradedObjects);
  writer.singleSample('num_objects_misplaced', 'gauge', 'Number of misplaced objects', 0);
  writer.singleSample('num_objects_unfound', 'gauge', 'Number of unfound objects', unfoundObjects);
}

const alwaysZeroPgStates = 'peering down remapped recovering backfilling incomplete stale unknown scrubbing deep'.split(
  ' ',
);
