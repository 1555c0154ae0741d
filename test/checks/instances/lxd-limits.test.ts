import { expect, test } from 'vitest';
import type { ObservedCluster } from '../../insights/targets.ts';
import { findingsOf } from '../judging.ts';

const DAY = 86_400;
const now = 1000 * DAY;
const certificate = (kind: string, days: number) => ({
  kind,
  name: '',
  fingerprint: 'ab12',
  expiresAt: now + days * DAY,
});
const host = (used: number) => ({ member: 'a', cpus: 8, memoryTotalBytes: 100, memoryUsedBytes: used });
const disk = (mountOrDevice: string, usedRatio: number, more: object = {}) => ({
  project: 'p',
  name: 'i',
  mountOrDevice,
  isRoot: ['/', 'root'].includes(mountOrDevice),
  usedBytes: 100 * usedRatio,
  sizeBytes: 100,
  ...more,
});

const found = (observed: ObservedCluster): readonly string[] =>
  findingsOf(observed, { nowMs: now * 1000 }).map(({ check, state, thing }) => `${check} ${thing} ${state}`);

test.each<[string, object, readonly string[]]>([
  ['enough memory', { host: host(95) }, []],
  ['little memory left', { host: host(96) }, ['MemberMemoryFull server.a degraded']],
  [
    'a nearly full pool',
    { poolUse: [{ name: 'local', driver: 'zfs', member: 'a', usedRatio: 0.9 }] },
    ['StoragePoolNearlyFull pool.a.local degraded'],
  ],
  [
    'a full pool',
    { poolUse: [{ name: 'local', driver: 'zfs', member: 'a', usedRatio: 0.98 }] },
    ['StoragePoolNearlyFull pool.a.local degraded', 'StoragePoolFull pool.a.local broken'],
  ],
  ['a pool on Ceph', { poolUse: [{ name: 'remote', driver: 'ceph', usedRatio: 0.99 }] }, []],
  [
    'expiring certificates',
    { certificates: [certificate('cluster', 31), certificate('client', 3), certificate('own', 20)] },
    ['CertificateExpiring certificate.client..ab12 degraded', 'CertificateExpiring certificate.own..ab12 degraded'],
  ],
  [
    'certificates that the server renews by ACME, and one that it has failed to renew',
    {
      certificates: [20, 13].map((days) => ({ ...certificate('cluster', days), name: 'acme', fingerprint: `${days}` })),
    },
    ['CertificateExpiring certificate.cluster.acme.13 degraded'],
  ],
  [
    "the cluster's certificate expires within days",
    { certificates: [certificate('cluster', 5)] },
    [
      'CertificateExpiring certificate.cluster..ab12 degraded',
      'CertificateExpiresSoon certificate.cluster..ab12 degraded',
    ],
  ],
  [
    'operations',
    {
      operations: [
        { member: 'a', description: 'Deleting instance', startedAt: now - 7 * 3600 },
        { member: 'a', description: 'Creating instance', startedAt: now - 3600 },
        { member: 'a', description: 'Showing console', startedAt: now - 7 * 3600 },
      ],
    },
    ['OperationHangs operation.a.Deleting instance degraded'],
  ],
  [
    'warnings of the server',
    {
      warnings: [
        { member: 'a', type: 'Storage pool unavailable', count: 1 },
        { member: 'a', type: "Couldn't find the CGroup blkio.weight", count: 1 },
        { member: 'a', type: 'Offline cluster member', count: 1 },
        { member: 'a', type: 'Missing virtiofsd', count: 1 },
        {
          member: 'a',
          type: "IPv6 networks with a prefix larger than 64 aren't properly supported by dnsmasq",
          count: 1,
        },
      ],
    },
    ['ServerWarningActive warning.a.Storage pool unavailable degraded'],
  ],
  [
    'images that are two months old',
    { imageUpdates: [{ project: 'ci', at: now - 60 * DAY }] },
    ['ImagesNotUpdated project.ci.images info'],
  ],
  [
    'a project at its limit',
    { projectUse: [{ project: 'ci', resource: 'instances', usedRatio: 1 }] },
    ['ProjectQuotaNear project.ci.instances info'],
  ],
  [
    'overdue snapshots',
    {
      snapshotDeadlines: [
        { project: 'p', name: 'i', member: 'a', deadline: now - 1 },
        { project: 'p', name: 'v', pool: 'remote', deadline: now - 1 },
        { project: 'p', name: 'w', pool: 'remote', deadline: now + 1 },
      ],
    },
    ['SnapshotOverdue instance.p.i degraded', 'SnapshotOverdue volume..remote.p.v degraded'],
  ],
  [
    'the fullest file system of an instance',
    { filesystems: [disk('/', 0.95), disk('/srv', 0.99), disk('/boot', 0.1)] },
    ['InstanceDiskNearlyFull instance.p.i degraded'],
  ],
  ['a disk device besides a root file system', { filesystems: [disk('/', 0.1)], disks: [disk('root', 0.99)] }, []],
  [
    'a disk device without a file system of its own',
    { filesystems: [], disks: [disk('root', 0.99)] },
    ['InstanceDiskNearlyFull instance.p.i degraded'],
  ],
  ['a disk device without a quota', { disks: [disk('root', 0.95, { sizeBytes: undefined })] }, []],
])('%s', (_what, facts, expected) => {
  expect(found({ lxd: [{ target: 'a', facts }] })).toEqual(expected);
});

test('a clock is compared with the median of all members', () => {
  const clocks = [1, 2, 9].map((offsetSeconds, index) => ({
    target: `m${index}`,
    facts: { clock: { member: `m${index}`, offsetSeconds } },
  }));
  expect(found({ lxd: clocks })).toEqual(['MemberClockOff server.m2 degraded']);
  expect(found({ lxd: clocks.slice(0, 2) })).toEqual([]);
});

test('old data of a silent member causes no finding', () => {
  const findings = findingsOf({ lxd: [{ target: 'a', up: false, facts: { host: host(99) } }] });
  expect(findings.filter(({ check }) => check === 'MemberMemoryFull')).toEqual([]);
});

test('a network peer without a target', () => {
  const peer = { project: 'p', network: 'n', name: 'x' };
  const networkPeers = [
    { ...peer, state: 'errored' },
    { ...peer, name: 'y', state: 'created' },
  ];
  expect(found({ lxd: [{ facts: { networkPeers } }] })).toEqual(['NetworkPeerDown network.p.n.x degraded']);
});

test.each([
  [['evacuated', 'online', 'online'], 0],
  [['evacuated', 'evacuated', 'online'], 1],
  [['evacuated', 'evacuated', 'online', 'online', 'online'], 0],
])('members in maintenance at once: %j', (statuses, expected) => {
  const members = statuses.map((status, index) => ({ name: `m${index}`, url: '', status, roles: [] }));
  const facts = { members, maintenance: [], healingAfterSeconds: 0 };
  const checks = findingsOf({ lxd: [{ facts }] }).map(({ check }) => check);
  expect(checks.filter((check) => check === 'SeveralMembersInMaintenance')).toHaveLength(expected);
});
