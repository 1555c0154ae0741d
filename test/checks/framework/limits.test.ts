import { expect, test } from 'vitest';
import type { Counts } from '../../../src/checks/framework/counts.ts';
import { createLimits } from '../../../src/checks/framework/limits.ts';
import { faults } from '../../../src/checks/index.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { host } from '../../sources/node/hosts.ts';
import { instance as running } from '../../verdict/small-cluster.ts';
import { findingsOf } from '../judging.ts';
import { measuredCases } from '../measured-cases.ts';
import { cluster as probed } from '../probes/cluster.ts';

const DAY = 86_400;
const now = 1000 * DAY;
const lxd = (facts: object) => ({ lxd: [{ target: 'a', facts }] });
const ceph = (facts: object) => ({ ceph: [{ facts: { staleReasons: [], ...facts } }] });
const haproxy = (facts: object) => ({
  haproxy: [{ facts: { service: { project: 'p', name: 'h', member: '' }, ...facts } }],
});
const certificate = lxd({ certificates: [{ kind: 'own', name: '', fingerprint: 'ab', expiresAt: now + 40 * DAY }] });
const pool = lxd({ poolUse: [{ name: 'local', driver: 'zfs', member: 'a', usedRatio: 0.6 }] });
const osd = ceph({ osds: [{ id: '1', member: 'a', up: true, sizeBytes: 100, usedBytes: 60 }] });
const clocks = {
  lxd: [0, 0, 2].map((offsetSeconds, index) => ({
    target: `m${index}`,
    facts: { clock: { member: `m${index}`, offsetSeconds } },
  })),
};
const members = ['evacuated', 'evacuated', 'online', 'online', 'online'].map((status, index) => ({
  name: `m${index}`,
  status,
  roles: [],
}));
const server = {
  role: 'authoritative',
  group: 'authoritative',
  project: 'p',
  name: 'ns',
  member: '',
  hasAnswered: true,
};

const twice = { keys: [], value: 9, sinceMs: 0, steps: [{ atMs: 1, size: 2 }] };

/** The counter of a check has counted two events of one thing. */
function countsFor(name: string): Counts {
  const counter = faults.find((fault) => fault.name === name)?.check?.counter;
  const keys = name === 'InstanceRestartLoop' ? ['p/web'] : ['ceph', 'b', 'c', 'd', 'e'];
  return new Map(counter && [[counter, new Map([['', { ...twice, keys }]])]]);
}

/** For each check with a threshold: facts that are fine by default, and a value that makes them a fault. */
const cases: Readonly<Record<string, readonly [facts: object, limit: number]>> = {
  StoragePoolNearlyFull: [pool, 0.5],
  StoragePoolFull: [pool, 0.5],
  MemberMemoryFull: [lxd({ host: { member: 'a', memoryTotalBytes: 100, memoryUsedBytes: 60 } }), 0.5],
  MemberClockOff: [clocks, 1],
  SeveralMembersInMaintenance: [lxd({ members }), 0.4],
  CertificateExpiring: [certificate, 50],
  CertificateExpiresSoon: [certificate, 50],
  OperationHangs: [lxd({ operations: [{ member: 'a', description: 'Copying', startedAt: now - 7200 }] }), 1],
  ImagesNotUpdated: [lxd({ imageUpdates: [{ project: 'p', at: now - 10 * DAY }] }), 7],
  ProjectQuotaNear: [lxd({ projectUse: [{ project: 'p', resource: 'memory', usedRatio: 0.6 }] }), 0.5],
  InstanceDiskNearlyFull: [
    lxd({ filesystems: [{ project: 'p', name: 'i', mountOrDevice: '/', usedBytes: 6, sizeBytes: 10 }] }),
    0.5,
  ],
  BmcDriveUnhealthy: [
    { bmc: [{ facts: { components: [{ kind: 'drive', id: '1', name: 'SSD', lifeLeftRatio: 0.2 }] } }] },
    0.3,
  ],
  DriveWornOut: [ceph({ drives: [{ id: 'A_1', member: 'a', wearRatio: 0.6 }] }), 0.5],
  CephOsdNearlyFull: [osd, 0.5],
  CephOsdFull: [osd, 0.5],
  CephPoolNearQuota: [ceph({ pools: [{ name: 'p', usedQuota: 0.6 }] }), 0.5],
  NetworkAddressesFew: [{ ovn: [{ facts: { addressPools: [{ network: 'n', size: 100, free: 10 }] } }] }, 0.2],
  ConnectionsNearlyFull: [
    { ovn: [{ facts: { vswitch: { member: 'a', failedInterfaces: [], uplinks: [], connectionsRatio: 0.6 } } }] },
    0.5,
  ],
  DnsSignatureExpiring: [
    { dns: [{ facts: { server, signatures: new Map([['z', { from: now - 27 * DAY, until: now + 3 * DAY }]]) } }] },
    5,
  ],
  HaproxySessionsNearLimit: [haproxy({ frontends: [{ name: 'www', sessions: 60, limit: 100 }] }), 0.5],
  InstanceMemoryExhausted: [
    lxd({ memoryWithoutCache: [{ project: 'p', name: 'i', bytes: 60, totalBytes: 100 }] }),
    0.5,
  ],
  HostDiskNearlyFull: [lxd(host()), 0.5],
  CephWritesStalled: [
    ceph({
      osds: [{ id: '1', member: 'a', up: true }],
      health: {
        flags: [],
        checks: [{ name: 'SLOW_OPS', summary: 'oldest one blocked for 60 sec, osd.1 has slow ops' }],
      },
    }),
    50,
  ],
  LeaderUnstable: [{}, 1],
  CephMonitorFlapping: [{}, 1],
  CephOsdFlapping: [{}, 1],
  BgpSessionFlapping: [{}, 1],
  BfdSessionFlapping: [{}, 1],
  VrrpFlapping: [{}, 1],
  FrrDaemonDown: [{ frr: [{ target: 'ceph', facts: { daemons: [{ name: 'b', up: true }] } }] }, 2],
  OvnTunnelFlapping: [{}, 1],
  OvnNorthdCrashing: [{}, 1],
  InstanceRestartLoop: [lxd({ instances: [running('web', 'a')] }), 2],
  InstanceProcessesExhausted: [lxd({ instances: [running('web', 'a', { processes: { count: 6, limit: 10 } })] }), 0.5],
  ServedCertificateExpiring: [
    haproxy({ certificates: [{ subject: 'a', fingerprint: 'ab', validFrom: 0, expiresAt: now + 40 * DAY }] }),
    50,
  ],
  ProbeLosingRequests: [probed({ results: [{ lossesAtMs: [1, 2] }] }), 1],
  HaproxyOldWorkers: [haproxy({ oldWorkers: 3 }), 2],
};

test.each(Object.entries(cases))('the limit %s applies to its check', (name, [facts, limit]) => {
  const isFound = (settings: Record<string, number>) =>
    findingsOf(facts as ObservedCluster, {
      nowMs: now * 1000,
      counts: countsFor(name),
      limits: createLimits(settings),
    }).some(({ check }) => check === name);
  expect([isFound({}), isFound({ [name]: limit })]).toEqual([false, true]);
});

/** They need a history, and are in redundancy/survival.test.ts and measured.test.ts. */
const testedElsewhere = ['JoinIncomplete', 'CephPoolFillingUp', 'MemberLossNotSurvivable'];

test('each threshold of a check has a case', () => {
  const names = faults.filter(({ check, limit }) => check && limit).map(({ name }) => name);
  expect(names.filter((name) => !cases[name] && measuredCases[name]?.relaxed === undefined)).toEqual(testedElsewhere);
});

test.each([
  ['ovn', 'ovn', ['CertificateExpiring network degraded', 'CertificateExpiresSoon network degraded']],
  ['ceph', 'ceph', ['CertificateExpiring storage degraded']],
  ['bmc', 'bmc', ['CertificateExpiring hardware degraded']],
  ['bmc', 'pinned', []],
])('a certificate of %s of the kind %s that ends in three days', (source, kind, expected) => {
  const certificates = [{ kind, name: '10.0.0.1', fingerprint: 'ab', expiresAt: now + 3 * DAY }];
  const findings = findingsOf({ [source]: [{ facts: { certificates } }] }, { nowMs: now * 1000 });
  const found = findings.filter(({ thing }) => thing.startsWith('certificate.'));
  expect(found.map(({ check, part, state }) => `${check} ${part} ${state}`)).toEqual(expected);
});
