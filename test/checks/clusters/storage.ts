import type { CephFacts, CephPoolFacts } from '../../../src/sources/ceph/facts.ts';
import { type Answer, type Dice, type Faults, pick } from './dice.ts';
import type { Member, Members } from './members.ts';

interface Osd {
  id: string;
  member: string;
  isUp: boolean;
}

interface Pool {
  name: string;
  /** Data and coding chunks, or number of copies. */
  chunks: readonly [data: number, coding: number] | number;
  minSize: number;
  /** Failure domain. */
  domain: 'host' | 'osd' | 'site';
  copiesPerDomain: number;
}

export interface Storage {
  osds: Osd[];
  pools: Pool[];
  /** Members with a monitor, and members with a manager. */
  monitors: string[];
  managers: string[];
  stoppedMonitors: string[];
  /** Whether rackwatch has access to the monitors, which know the CRUSH map. */
  hasKey: boolean;
  knowsMonitors: boolean;
  hasFilesystem: boolean;
  stoppedMds: string[];
  sites: ReadonlyMap<string, string> | undefined;
  muted: string[];
  raised: { name: string; level: 'warn' | 'error' }[];
  isFrozen: boolean;
}

const special = ['erasure code on few hosts', 'copies on one host', 'stretched pool'] as const;

export function createStorage(dice: Dice, { members }: Members): Storage | undefined {
  const isSpecial = special.some((kind) => dice.is(kind));
  const isStretched = dice.is('stretched pool');
  if (!isSpecial && !dice.is('muted health check') && !dice.isTrue()) return undefined;
  const names = members.map(({ name }) => name);
  const disks = names.length < 3 || dice.is('erasure code on few hosts') ? 6 : dice.count(1, 3);
  const sites = isStretched ? new Map(names.map((name, i) => [name, i % 2 === 0 ? 'east' : 'west'])) : undefined;
  const quorum = names.slice(0, names.length < 3 ? 1 : names.length < 5 ? 3 : 5);
  return {
    osds: names.flatMap((member, i) =>
      Array.from({ length: disks }, (_, disk) => ({ id: `${i * disks + disk}`, member, isUp: true })),
    ),
    pools: createPools(dice, names.length, isStretched),
    monitors: quorum,
    managers: quorum.slice(0, 2),
    stoppedMonitors: [],
    stoppedMds: [],
    sites,
    raised: [],
    hasKey: isStretched || (!isSpecial && (names.length < 3 || dice.isTrue())),
    knowsMonitors: dice.isTrue(),
    hasFilesystem: dice.isTrue(),
    isFrozen: false,
    muted: dice.is('muted health check') ? ['POOL_NO_REDUNDANCY'] : [],
  };
}

function createPools(dice: Dice, hosts: number, isStretched: boolean): Pool[] {
  const copies = hosts === 2 ? 2 : 3;
  const domain = hosts === 1 ? 'osd' : 'host';
  const replicated: Pool = { name: 'remote', chunks: copies, minSize: copies - 1, domain, copiesPerDomain: 1 };
  const pools = [isStretched ? { ...replicated, chunks: 4, domain: 'site' as const, copiesPerDomain: 2 } : replicated];
  if (dice.is('erasure code on few hosts'))
    pools.push({ ...replicated, name: 'archive', chunks: [4, 2], minSize: 5, domain: 'osd' });
  if (hosts >= 3 && dice.isTrue()) pools.push({ ...replicated, name: 'media', chunks: [2, 1] });
  return pools;
}

export function answerOfCeph(storage: Storage, { members }: Members): Answer<CephFacts>[] {
  const powered = new Set(members.filter(({ hasPower }) => hasPower).map(({ name }) => name));
  const { hasKey, isFrozen, managers, monitors, osds, stoppedMonitors } = storage;
  const isUp = ({ isUp: runs, member }: Osd) => runs && powered.has(member);
  const isInQuorum = (member: string) => powered.has(member) && !stoppedMonitors.includes(member);
  const [active] = managers.filter((member) => powered.has(member));
  const pools = storage.pools.map((pool) => describePool(pool, storage, isUp));
  return [
    {
      target: 'ceph',
      facts: {
        staleReasons: isFrozen ? ['frozen'] : [],
        quorum: 'yes',
        conflicts: [],
        images: [],
        unreported: [],
        health: describeHealth(storage, [
          ...(osds.every(isUp) ? [] : ['OSD_DOWN']),
          ...(monitors.every(isInQuorum) ? [] : ['MON_DOWN']),
          ...(pools.some(({ undersizedPgs }) => undersizedPgs) ? ['PG_DEGRADED'] : []),
          ...(pools.some(({ inactivePgs }) => inactivePgs) ? ['PG_AVAILABILITY'] : []),
        ]),
        osds: osds.map((osd) => ({
          id: osd.id,
          member: osd.member,
          host: osd.member,
          deviceClass: 'ssd',
          up: isUp(osd),
          in: true,
          pgs: 32,
          sizeBytes: 2 ** 40,
          usedBytes: 2 ** 38,
          ...(hasKey && storage.sites ? { place: new Map([['site', storage.sites.get(osd.member) ?? '']]) } : {}),
        })),
        pools,
        mons: {
          majority: Math.floor(monitors.length / 2) + 1,
          mons: monitors.map((member) => ({
            ...{
              name: member,
              member,
              inQuorum: isFrozen ? undefined : isInQuorum(member),
              isDown: !isInQuorum(member),
            },
            reachable: storage.knowsMonitors ? isInQuorum(member) : undefined,
          })),
        },
        mgrs: managers.map((name) => ({ name, member: name, active: name === active })),
        managers: managers.map((member) => ({
          manager: `${member}:9283`,
          state: member === active ? 'active' : powered.has(member) ? 'standby' : 'unavailable',
        })),
        ...describeFilesystem(storage, powered, members),
      },
    },
  ];
}

function describeFilesystem(
  { hasFilesystem, stoppedMds }: Storage,
  powered: ReadonlySet<string>,
  members: readonly Member[],
): Pick<CephFacts, 'filesystems' | 'mdss'> {
  if (!hasFilesystem) return { filesystems: [], mdss: [] };
  const running = members
    .slice(0, 2)
    .map(({ name }) => name)
    .filter((name) => powered.has(name) && !stoppedMds.includes(name));
  return {
    filesystems: ['files'],
    mdss: running.map((name, i) => ({
      name,
      member: name,
      filesystem: i === 0 ? 'files' : undefined,
      rank: i === 0 ? 0 : undefined,
    })),
  };
}

function describeHealth({ hasKey, muted, raised }: Storage, warnings: readonly string[]): CephFacts['health'] {
  const checks = [...raised, ...warnings.map((name) => ({ name, level: 'warn' as const }))];
  const worst = checks.some(({ level }) => level === 'error') ? 'error' : 'warn';
  return {
    status: checks.length === 0 ? 'ok' : worst,
    checks: checks.map((check) => (hasKey ? { ...check, summary: `text of ${check.name}`, details: [] } : check)),
    muted: muted.map((name) => ({ name, level: 'warn', muted: true })),
    flags: [],
  };
}

/** Stopping a failure domain also stops its OSDs. */
function describePool(pool: Pool, { hasKey, osds, sites }: Storage, isUp: (osd: Osd) => boolean): CephPoolFacts {
  const unitOf = ({ id, member }: Osd) =>
    pool.domain === 'osd' ? id : pool.domain === 'host' ? member : sites?.get(member);
  const [data, coding] = typeof pool.chunks === 'number' ? [pool.chunks, 0] : pool.chunks;
  const size = data + coding;
  const down = osds.filter((osd) => !isUp(osd));
  const units = new Set(pool.copiesPerDomain === 1 ? down.map(unitOf) : down.map(({ member }) => member));
  const remaining = size - Math.min(units.size, size);
  return {
    name: pool.name,
    size,
    minSize: pool.minSize,
    pgs: 32,
    redundancy: coding === 0 ? { kind: 'replicated', size } : { kind: 'erasure', data, coding },
    storedBytes: 2 ** 36,
    usedBytes: 2 ** 37,
    availableBytes: 2 ** 40,
    inactivePgs: remaining < pool.minSize ? 4 : 0,
    undersizedPgs: remaining < size ? 8 : 0,
    pgStates: new Map([['degraded', remaining < size ? 8 : 0]]),
    ...(hasKey
      ? { rule: `rule-of-${pool.name}`, deviceClass: undefined, failureDomain: pool.domain }
      : { rule: undefined, deviceClass: undefined, failureDomain: undefined }),
    ...(hasKey && pool.copiesPerDomain > 1 ? { copiesPerDomain: pool.copiesPerDomain } : {}),
  };
}

const raise =
  (check: string, name: string, level: 'warn' | 'error') =>
  ({ raised }: Storage): string => {
    raised.push({ name, level });
    return `${check} ceph.ceph.${name}`;
  };

export const storageFaults: Faults<Storage> = {
  'an OSD is down': ({ osds }, dice) => {
    const osd = pick(dice, osds);
    if (osd) osd.isUp = false;
    return osd && `CephOsdDown osd.${osd.id}`;
  },
  'a monitor has stopped': ({ monitors, stoppedMonitors }, dice) => {
    const monitor = monitors.length > 1 ? pick(dice, monitors) : undefined;
    if (monitor) stoppedMonitors.push(monitor);
    return monitor && `CephMonitorDown mon.${monitor}`;
  },
  'no MDS serves a file system': ({ hasFilesystem, osds, stoppedMds }) => {
    if (!hasFilesystem) return undefined;
    stoppedMds.push(...osds.map(({ member }) => member));
    return 'CephFilesystemDown filesystem.files';
  },
  'Ceph reports a warning': raise('CephHealthWarning', 'MON_DISK_LOW', 'warn'),
  'Ceph reports an error': raise('CephHealthError', 'MON_DISK_CRIT', 'error'),
  'the managers repeat an old answer': (storage) => {
    storage.isFrozen = true;
    return 'CephDataStale target.ceph.ceph';
  },
};
