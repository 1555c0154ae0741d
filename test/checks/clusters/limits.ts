import type { LimitFacts } from '../../../src/sources/lxd/limit-facts.ts';
import { type Dice, type Faults, pick } from './dice.ts';
import { type Members, NOW_SECONDS } from './members.ts';

const DAY_SECONDS = 86_400;

/** Values of LXD that have limits. */
export interface Values {
  /** Used ratio of the local storage pool and offset of the clock, by member. */
  readonly usedPools: Map<string, number>;
  readonly clocks: Map<string, number>;
  certificateDays: number;
  operationHours: number;
  projectUse: number;
  diskUse: number;
  imageDays: number;
  snapshotDays: number;
}

export const createValues = (dice: Dice, { members }: Members): Values => ({
  usedPools: new Map(members.map(({ name }) => [name, dice.count(0, 80) / 100])),
  // All members have the same offset, because the clock of rackwatch may be wrong instead.
  clocks: new Map(members.map(({ name }) => [name, 20])),
  certificateDays: dice.count(40, 3000),
  operationHours: dice.count(0, 5),
  projectUse: dice.count(0, 85) / 100,
  diskUse: dice.count(0, 85) / 100,
  imageDays: dice.count(0, 30),
  snapshotDays: 1,
});

export const limitsOfCluster = (values: Values): Partial<LimitFacts> => ({
  // No fault for LXD, because Ceph reports the usage of its own pools.
  poolUse: [{ name: 'remote', driver: 'ceph', usedRatio: 0.99 }],
  projectUse: [{ project: 'shop', resource: 'memory', limit: 2 ** 33, usedRatio: values.projectUse }],
  imageUpdates: [{ project: 'default', at: NOW_SECONDS - values.imageDays * DAY_SECONDS }],
  certificates: [
    { kind: 'cluster', name: '', fingerprint: 'f00d', expiresAt: NOW_SECONDS + values.certificateDays * DAY_SECONDS },
  ],
  operations: [
    { member: '', description: 'Creating instance', startedAt: NOW_SECONDS - values.operationHours * 3600 },
    { member: '', description: 'Showing console', startedAt: NOW_SECONDS - 9 * DAY_SECONDS },
  ],
  warnings: [],
  snapshotDeadlines: [
    { project: 'default', name: 'data', pool: 'remote', deadline: NOW_SECONDS + values.snapshotDays * DAY_SECONDS },
  ],
});

export const limitsOfMember = ({ clocks, diskUse, usedPools }: Values, member: string): Partial<LimitFacts> => ({
  poolUse: [{ name: 'local', driver: 'zfs', member, usedRatio: usedPools.get(member) ?? 0 }],
  filesystems: [
    { project: 'default', name: 'data', mountOrDevice: '/', isRoot: true, usedBytes: diskUse, sizeBytes: 1 },
  ],
  clock: { member, offsetSeconds: clocks.get(member) ?? 0 },
});

const set =
  (key: string, values: Partial<Values>) =>
  (all: Values): string => {
    Object.assign(all, values);
    return key;
  };

const fillPool =
  (check: string, ratio: number) =>
  ({ usedPools }: Values, dice: Dice): string | undefined => {
    const member = pick(dice, [...usedPools.keys()]);
    if (member !== undefined) usedPools.set(member, ratio);
    return member && `${check} pool.${member}.local`;
  };

export const limitFaults: Faults<Values> = {
  'a local storage pool is nearly full': fillPool('StoragePoolNearlyFull', 0.9),
  'a local storage pool is full': fillPool('StoragePoolFull', 0.98),
  'the certificate of the cluster ends in three days': set('CertificateExpiresSoon certificate.cluster..f00d', {
    certificateDays: 3,
  }),
  'an operation hangs': set('OperationHangs operation..Creating instance', { operationHours: 30 }),
  'a project has nearly reached its limit': set('ProjectQuotaNear project.shop.memory', { projectUse: 0.95 }),
  'the disk of an instance is nearly full': set('InstanceDiskNearlyFull instance.default.data', { diskUse: 0.95 }),
  'images are old': set('ImagesNotUpdated project.default.images', { imageDays: 90 }),
  'snapshots are overdue': set('SnapshotOverdue volume..remote.default.data', { snapshotDays: -1 }),
  'the clock of a member is wrong': ({ clocks }, dice) => {
    const member = clocks.size > 2 ? pick(dice, [...clocks.keys()]) : undefined;
    if (member !== undefined) clocks.set(member, 29);
    return member && `MemberClockOff server.${member}`;
  },
};
