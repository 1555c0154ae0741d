import type { Period } from '../archive/calendar.ts';
import { type Grid, gridUntil } from '../archive/means.ts';
import type { SeriesId } from '../archive/values.ts';
import { memberSuffix } from '../checks/framework/finding.ts';
import type { FactsView } from '../engine/insight.ts';
import { DAY_MS, HOUR_MS } from '../engine/units.ts';
import { knownList } from '../model/known-list.ts';
import { answeringNodes, distinctFilesystems, filesystemThing } from '../model/members/hosts.ts';
import { cephPoolsOf } from '../model/storage/storage-pools.ts';
import { listVolumes } from '../model/storage/volumes.ts';
import { type Thing, thingOf } from '../model/things.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';
import type { Usage } from '../usage/usage.ts';
import type { Archive } from '../verdict/history/archive.ts';
import { FORECAST_DAYS, forecast, measureGrowth } from './forecast.ts';

/** Something that can fill up. */
export interface Space {
  readonly kind: 'pool' | 'cephPool' | 'root' | 'custom' | 'filesystem';
  /** The id of its values in `Usage`. */
  readonly id: string;
  readonly name: string;
  readonly project?: string | undefined;
  readonly member?: string | undefined;
  readonly pool?: string | undefined;
  readonly usedBytes: number;
  readonly sizeBytes: number | undefined;
  /** Allocated blocks reach the size without the disk being full, so they give no forecast. */
  readonly isUpperBound?: boolean | undefined;
  /** A dataset of ZFS. Its size is its usage plus the free space of its pool, so its used share means little. */
  readonly isDataset?: boolean | undefined;
}

export interface Outlook extends Space {
  readonly hasEnoughHistory: boolean;
  /** Absent unless it grows steadily, and is full within a year. */
  readonly forecast:
    | { readonly fullAtMs: number; readonly bytesPerDay: number; readonly basisDays: number }
    | undefined;
}

const measures = {
  pool: ['poolUsed', 'poolSize'],
  cephPool: ['cephPoolStored', 'cephPoolSize'],
  filesystem: ['filesystemUsed', 'filesystemSize'],
  root: ['volumeUsed'],
  custom: ['volumeUsed'],
} as const;

export const seriesOfSpace = ({ id, kind }: Space): SeriesId => [measures[kind][0], id];

export function describeSpace({ kind, member, name, project }: Space): string {
  if (kind === 'filesystem') return `the file system ${name}${memberSuffix(member)}`;
  if (kind === 'root') return `the root disk of ${project}/${name}`;
  if (kind === 'custom') return `the volume ${project}/${name}`;
  return `the ${kind === 'pool' ? 'pool' : 'Ceph pool'} ${name}${memberSuffix(member)}`;
}

/** The thing on whose page it is. */
export function thingOfSpace({ kind, member = '', name, pool = '', project = '' }: Space): Thing {
  if (kind === 'filesystem') return filesystemThing(member, name);
  if (kind === 'root') return thingOf('instance', project, name);
  return thingOf(kind === 'cephPool' ? 'cephpool' : 'pool', kind === 'custom' ? pool : name);
}

/** A local pool has one for each member. */
export const listPoolSpaces = (usage: Usage, kind: 'pool' | 'cephPool'): readonly Space[] =>
  [...usage.ids(measures[kind][0])].flatMap((id) => {
    const [usedBytes, sizeBytes] = measures[kind].map((measure) => usage.now(measure, id));
    const [name = '', member] = kind === 'pool' ? id.split('/') : [id];
    return usedBytes === undefined ? [] : { kind, id, name, member, usedBytes, sizeBytes };
  });

/** The file systems of the hosts that answer. */
export const listFilesystemSpaces = (facts: FactsView): readonly Space[] =>
  answeringNodes(facts).flatMap(({ facts: { hostFilesystems }, target: member }) =>
    distinctFilesystems(hostFilesystems).map(
      ({ availableBytes, fstype, mountpoint: name, sizeBytes }): Space => ({
        kind: 'filesystem',
        id: member + name,
        name,
        member,
        usedBytes: sizeBytes - availableBytes,
        sizeBytes,
        isDataset: fstype === 'zfs' || undefined,
      }),
    ),
  );

/** A Ceph pool that stores less of its size, such as `.mgr`, is only full because others are. */
const MIN_SHARE = 0.01;

/** Each pool, file system and volume once. */
export function listSpaces(facts: FactsView, usage: Usage): readonly Space[] {
  const behindPools = knownList(facts, lxdFacts, 'pools')?.flatMap((pool) => cephPoolsOf(facts, pool)) ?? [];
  const cephPools = listPoolSpaces(usage, 'cephPool').filter(
    ({ name, sizeBytes = 0, usedBytes }) => !behindPools.includes(name) && usedBytes > MIN_SHARE * sizeBytes,
  );
  return [...listPoolSpaces(usage, 'pool'), ...cephPools, ...listFilesystemSpaces(facts), ...listVolumes(facts)];
}

const forecastGrid = (nowMs: number): Grid => gridUntil({ steps: 24 * FORECAST_DAYS, stepMs: HOUR_MS }, nowMs);

/** The first to be full comes first. */
export function listOutlooks(archive: Archive, spaces: readonly Space[], nowMs: number): readonly Outlook[] {
  const limited = spaces.filter(({ isUpperBound, sizeBytes }) => sizeBytes && !isUpperBound);
  const wanted = limited.flatMap(({ id, kind }) => measures[kind].map((measure): SeriesId => [measure, id]));
  const means = archive.values.read(wanted, forecastGrid(nowMs));
  let next = 0;
  const outlooks = limited.map((space): Outlook => {
    const { kind, sizeBytes = 0, usedBytes } = space;
    const [used, sizes] = measures[kind].map(() => means[next++]?.toTrace().values);
    // A pool shrinks while others on the same disks grow, so its free space counts.
    const hourly = sizes ? used?.map((bytes, hour) => bytes + sizeBytes - (sizes[hour] as number)) : used;
    const growth = hourly && measureGrowth(hourly);
    const found = growth && forecast(growth, { usedBytes, sizeBytes });
    return {
      ...space,
      hasEnoughHistory: growth !== undefined,
      forecast: found && {
        fullAtMs: Math.round(nowMs + found.daysLeft * DAY_MS),
        bytesPerDay: Math.round(found.bytesPerDay),
        basisDays: found.basisDays,
      },
    };
  });
  const fullAt = (outlook: Outlook) => outlook.forecast?.fullAtMs ?? Number.MAX_VALUE;
  return outlooks.sort((a, b) => fullAt(a) - fullAt(b));
}

export type WithGrowth<S extends Space> = S & { readonly growthBytes: number | undefined };

/** Compares the last 24 hours of a week with those before it, so that a nightly pattern has no effect. */
export function addGrowth<S extends Space>(
  archive: Archive,
  spaces: readonly S[],
  { toMs }: Pick<Period, 'toMs'>,
): readonly WithGrowth<S>[] {
  const means = archive.values.read(spaces.map(seriesOfSpace), {
    fromMs: toMs - 8 * DAY_MS,
    stepMs: DAY_MS,
    steps: 8,
  });
  return spaces.map((space, index) => {
    const days = means[index]?.toTrace().values;
    const growthBytes = Math.round((days?.[7] ?? Number.NaN) - (days?.[0] ?? Number.NaN));
    return { ...space, growthBytes: Number.isNaN(growthBytes) ? undefined : growthBytes };
  });
}
