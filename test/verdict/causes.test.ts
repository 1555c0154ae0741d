import { expect, test } from 'vitest';
import type { CheckInput } from '../../src/checks/framework/check.ts';
import { listServices } from '../../src/model/redundancy/services.ts';
import { findingsOf, verdictOf } from '../checks/judging.ts';
import { type ObservedCluster, viewOf } from '../insights/targets.ts';

/** Findings that no other finding explains. One fault must have one. */
const causesOf = (observed: ObservedCluster, given: Partial<CheckInput> = {}): readonly string[] =>
  verdictOf(observed, { rows: listServices(viewOf(observed), { nowMs: 0 }).rows, ...given })
    .parts.flatMap(({ findings }) => findings)
    .filter(({ cause, state }) => !cause && state !== 'info')
    .map(({ check, thing }) => `${check} ${thing}`);

const member = (name: string, status = 'online') => ({ name, url: `https://${name}:8443`, status, roles: [] });
const lxd = (facts: object, ...hosts: readonly object[]) => [
  {
    target: 'cluster',
    facts: {
      members: ['a', 'b', 'c'].map((name) => member(name)),
      maintenance: [],
      histories: [],
      instances: [],
      ...facts,
    },
  },
  ...hosts.map((host, i) => ({ target: 'abc'[i] ?? '', facts: host })),
];

const ports = (...states: readonly boolean[]) => states.map((up, i) => ({ device: `eno${i + 1}`, up }));
const link = (device: string, isUp: boolean, ...legs: readonly boolean[]) => ({
  ...{ member: 'a', device, role: '', up: isUp },
  ports: device.startsWith('eno') ? [{ device, up: isUp }] : ports(...legs),
  ...(device === 'bond0' && { bondLegs: legs.length, bondLegsUp: legs.filter(Boolean).length }),
});

test.each([
  [
    'a bond with VLANs',
    [link('bond0.50', false, false, false), link('bond0.51', false, false, false), link('bond0', false, false, false)],
    ['LinkDown link.a.bond0'],
  ],
  [
    'a bond that is not monitored itself',
    [link('bond0.51', false, false, false), link('bond0.50', false, false, false)],
    ['LinkDown link.a.bond0.50'],
  ],
  ['a port with a VLAN', [link('admin', false, false), link('eno1', false)], ['LinkDown link.a.eno1']],
  [
    'a leg of a bond',
    [link('bond0', true, false, true), link('eno1', false), link('eno2', true)],
    ['LinkDown link.a.eno1'],
  ],
  [
    'two VLANs, while their bond works',
    [link('bond0.50', false, true, true), link('bond0.51', false, true, true), link('bond0', true, true, true)],
    ['LinkDown link.a.bond0.50', 'LinkDown link.a.bond0.51'],
  ],
])('%s is down', (_, links, expected) => {
  expect(causesOf({ lxd: lxd({}, { links }) })).toEqual(expected);
});

test('a switch that disables a port explains the lost leg of the bond', () => {
  const port = { ifName: 'Gi1', ifAlias: 'a eno1', role: 'host', isEnabled: true, isUp: false, isErrDisabled: true };
  const components = [{ kind: 'supply', name: 'PS1', health: 'ok' }];
  const observed = (legs: readonly boolean[]) => ({
    lxd: lxd({}, { links: [link('bond0', true, ...legs)] }),
    switch: [{ target: 'sw01', facts: { ports: [port], components } }],
  });
  expect(causesOf(observed([false, true]))).toEqual(['SwitchPortErrDisabled port.sw01.Gi1']);
  // The third leg has another fault.
  expect(causesOf(observed([false, true, false]))).toContain('BondLegLost link.a.bond0');
});

test('both ends of a mesh link are one fault', () => {
  const mesh = (on: string, address: string) => ({
    links: [{ member: on, device: 'mesh0', role: 'mesh', up: false, addresses: [address], ports: [] }],
  });
  expect(causesOf({ lxd: lxd({}, mesh('a', '10.9.0.1/30'), mesh('b', '10.9.0.2/30')) })).toEqual([
    'MeshLinkDown link.a.mesh0',
  ]);
});

test('a BMC without a link does not answer', () => {
  const port = { ifName: 'Gi9', ifAlias: 'a bmc', role: 'bmc', isEnabled: true, isUp: false };
  const components = [{ kind: 'supply', name: 'PS1', health: 'ok' }];
  const observed = { lxd: lxd({}), bmc: [{ target: 'a', up: false, facts: {} }] };
  expect(causesOf({ ...observed, switch: [{ target: 'sw01', facts: { ports: [port], components } }] })).toEqual([
    'SwitchPortDown port.sw01.Gi9',
  ]);
});

const instance = (name: string, state = 'stopped') => ({
  ...{ project: 'p', name, kind: 'container', member: 'a', uuid: `uuid-of-${name}`, state },
  lastPowerRunning: true,
  nics: [],
  pools: [],
});

test('services in a stopped instance are no longer found', () => {
  const target = (source: string, name: string) => ({ source, target: '', kind: 'target', name, sinceMs: 0 });
  const missing = [target('dns', 'resolver p/dns1'), target('nsd', 'p/dns1')];
  expect(causesOf({ lxd: lxd({ instances: [instance('dns1')] }) }, { missing })).toEqual([
    'InstanceDown instance.p.dns1',
  ]);
  expect(causesOf({ lxd: lxd({}) }, { missing })).toHaveLength(2);
});

const session = (name: string, description: string, established = false) => ({
  ...{ vrf: 'default', name, description, role: 'internal', established, adminDown: false },
  families: { ipv4: established },
  otherFamilies: {},
});
const router = (target: string, peers: readonly object[], more: object = {}) => ({ target, facts: { peers, ...more } });

test('a session between two routers is one fault, and so is a router that has stopped', () => {
  const r1 = router('r1', [session('10.0.0.2', 'r2')]);
  expect(causesOf({ frr: [r1, router('r2', [session('10.0.0.1', 'r1')])] })).toEqual([
    'BgpSessionDown session.r1.default.10.0.0.2',
  ]);
  const daemons = [{ name: 'bgpd', up: false }];
  expect(causesOf({ frr: [r1, router('r2', [], { daemons })] })).toEqual(['FrrDaemonDown daemon.r2.bgpd']);
  expect(
    causesOf({ lxd: lxd({ instances: [instance('r2')] }), frr: [r1, { target: 'r2', up: false, facts: {} }] }),
  ).toEqual(['InstanceDown instance.p.r2']);
});

const dns = (role: string, name: string, answers: boolean, server: object = {}, facts: object = {}) => {
  const group = role === 'resolver' ? 'resolvers' : 'authoritative';
  const standard = { project: 'p', name, member: 'a', role, group, hasAnswered: answers };
  return { target: `${role} ${name}`, facts: { server: { ...standard, ...server }, ...facts } };
};
const program = (name: string, answers: boolean, more: object = {}) => [
  { target: name, facts: { service: { project: 'p', name, member: 'a' }, answers, ...more } },
];

test('a DNS server that hangs is one fault', () => {
  const programs = { unbound: program('dns1', false), nsd: program('dns1', false) };
  const servers = ['resolver', 'authoritative'].flatMap((role) => [dns(role, 'dns1', false), dns(role, 'dns2', true)]);
  expect(causesOf({ dns: servers, ...programs })).toEqual(['DnsOriginDown dns.authoritative.p.dns1']);
  // The loss of the only resolver is worse.
  expect(causesOf({ dns: servers.filter(({ target }) => target !== 'resolver dns2'), ...programs })).toEqual([
    'DnsServiceDown dns.resolver.p.dns1',
  ]);
  expect(causesOf(programs)).toEqual(['UnboundDown program.unbound.p.dns1', 'NsdDown program.NSD.p.dns1']);
});

test('an anycast address is silent because all its servers are', () => {
  const anycast = dns('anycast', '192.0.2.53', false, { project: '', member: '' });
  const silent = [dns('authoritative', 'dns1', false), anycast];
  // If the fault of one server is accepted, the other one is the cause.
  const [address] = findingsOf({ dns: [anycast, ...silent, dns('authoritative', 'dns2', false)] });
  expect(address?.dependsOn).toEqual(['dns.authoritative.p.dns1', 'dns.authoritative.p.dns2']);
  expect(causesOf({ dns: silent })).toEqual(['DnsServiceDown dns.authoritative.p.dns1']);
  expect(causesOf({ dns: [...silent, dns('authoritative', 'dns2', true)] })).toEqual([
    'DnsServiceDown dns.anycast..192.0.2.53',
    'DnsOriginDown dns.authoritative.p.dns1',
  ]);
});

test('wrong answers are explained by an expired zone or by failing recursion', () => {
  const wrong = { isCorrectByDomain: new Map([['z', false]]) };
  const nsd = program('dns1', true, { expired: ['z'] });
  const servers = [dns('authoritative', 'dns1', true, {}, wrong)];
  expect(causesOf({ dns: servers, nsd })).toEqual(['NsdZoneExpired program.NSD.p.dns1.z']);
  const missing = [{ source: 'nsd', target: 'p/dns1', kind: 'zone', name: 'z', sinceMs: 0 }];
  expect(causesOf({ dns: servers }, { missing })).toEqual(['ExpectedMissing missing.nsd.p/dns1.zone.z']);
  expect(causesOf({ dns: [dns('resolver', 'dns1', true, { resolvesUncached: false }, wrong)] })).toEqual([
    'DnsRecursionFailing dns.resolver.p.dns1',
  ]);
});

test('both ends of a tunnel are one fault, which the mesh link below it explains', () => {
  const tunnel = (member: string, peer: string) => ({
    target: member,
    facts: { tunnels: [{ member, peer, interface: 'ovn-0', up: false }] },
  });
  const ovn = [tunnel('b', 'a'), tunnel('a', 'b')];
  expect(causesOf({ ovn })).toEqual(['OvnTunnelDown tunnel.a.b']);
  const mesh = (member: string, address: string) => ({
    links: [{ member, device: 'mesh0', role: 'mesh', up: false, ports: [], addresses: [address] }],
  });
  const hosts = lxd({}, mesh('a', '10.9.0.1/30'), mesh('b', '10.9.0.2/30'));
  expect(causesOf({ ovn, lxd: hosts })).toEqual(['MeshLinkDown link.a.mesh0']);
});

test.each([
  [
    'all its instances have stopped',
    ['stopped', 'stopped'],
    ['InstanceDown instance.p.www1', 'InstanceDown instance.p.www2'],
  ],
  [
    'one of them has another fault',
    ['stopped', 'running'],
    ['OvnLoadBalancerDown balanced.192.0.2.80:443/tcp', 'InstanceDown instance.p.www1'],
  ],
  ['all run', ['running', 'running'], ['OvnLoadBalancerDown balanced.192.0.2.80:443/tcp']],
])('a load balancer of OVN without a backend: %s', (_, states, expected) => {
  const instances = states.map((state, i) => instance(`www${i + 1}`, state));
  const backends = instances.map(({ uuid }, i) => ({ network: 'n', backend: `10.0.0.${i}:443`, instanceUuid: uuid }));
  const addresses = backends.map(({ backend }) => backend);
  const ovn = {
    virtualServices: [{ network: 'n', vip: '192.0.2.80:443', protocol: 'tcp', backends: addresses, online: 0 }],
    backends,
    failedBackends: addresses.map((backend) => ({ network: 'n', backend, protocol: 'tcp', state: 'offline' })),
  };
  expect(causesOf({ lxd: lxd({ instances }), ovn: [{ facts: ovn }] }).toSorted()).toEqual(expected.toSorted());
});

test('a database of OVN without a majority is one fault with its clients', () => {
  const servers = (...up: readonly boolean[]) =>
    up.map((isUp, i) => ({ server: `s${i}`, up: isUp, ...(isUp && { connected: up.filter(Boolean).length > 1 }) }));
  const vswitches = ['a', 'b'].map((name) => ({
    target: name,
    facts: { vswitch: { member: name, failedInterfaces: [], uplinks: [], controller: 'disconnected' } },
  }));
  const observed = (...up: readonly boolean[]) => ({
    ovn: [{ facts: { databases: [{ db: 'southbound', servers: servers(...up) }] } }, ...vswitches],
  });
  expect(causesOf(observed(true, false, false))).toEqual([
    'OvnDatabaseServerDown southbound.s1',
    'OvnDatabaseServerDown southbound.s2',
  ]);
  expect(causesOf(observed(true, true, false))).toContain('OvnControllerCutOff controller.a');
});

test('a daemon of OVN that hangs is one fault', () => {
  const northd = { northd: { status: 'silent', connected: false }, northdStalledSinceMs: 0 };
  expect(causesOf({ ovn: [{ facts: northd }] }, { nowMs: 100_000 })).toEqual(['OvnNorthdCutOff northd.local']);
  const chassis = [{ chassis: 'c1', member: 'a', encapAddresses: [], configLag: 1, confirmedAtSeconds: 5 }];
  const vswitch = { member: 'a', failedInterfaces: [], uplinks: [], controller: 'silent' };
  const ovn = [{ facts: { chassis, newestConfigAtSeconds: 0 } }, { target: 'a', facts: { vswitch } }];
  expect(causesOf({ ovn }, { nowMs: 100_000 })).toEqual(['OvnControllerCutOff controller.a']);
});

test('an ovn-controller that has stopped removes its chassis, and no port is bound there', () => {
  const instances = [instance('i', 'running'), instance('j', 'running')];
  const ports = instances.map(({ uuid }) => ({ network: 'n', instanceUuid: uuid, device: 'eth0', location: 'a' }));
  const missing = [{ source: 'ovn', target: 'ovn', kind: 'chassis', name: 'c1', member: 'a', sinceMs: 0 }];
  const databases = { facts: { ports } };
  const vswitch = { member: 'a', failedInterfaces: [], uplinks: [], controller: 'silent' };
  const causes = (...ovn: readonly { readonly facts: object }[]) =>
    causesOf({ lxd: lxd({ instances }), ovn }, { missing });
  expect(causes(databases)).toEqual(['ExpectedMissing missing.ovn.ovn.chassis.c1']);
  expect(causes(databases, { facts: { vswitch } })).toEqual(['OvnControllerCutOff controller.a']);
});

const ceph = (facts: object) => [{ target: 'cluster', facts: { staleReasons: [], ...facts } }];
const gone = (kind: string, ...names: readonly string[]) =>
  names.map((name) => ({ source: 'ceph', target: 'cluster', kind, name, sinceMs: 0, missingSinceMs: 1 }));
const health = (...checks: readonly string[]) => ({
  health: { status: 'warn', flags: [], checks: checks.map((name) => ({ name, level: 'warn' })) },
});

test('a stopped MDS or manager is one fault', () => {
  const filesystems = ['files'];
  expect(causesOf({ ceph: ceph({ filesystems, mdss: [] }) }, { missing: gone('mds', 'a', 'b') })).toEqual([
    'CephFilesystemDown filesystem.files',
  ]);
  const mdss = [{ name: 'a', member: 'a', filesystem: 'files', rank: 0 }];
  expect(
    causesOf(
      { ceph: ceph({ filesystems, mdss, ...health('MDS_INSUFFICIENT_STANDBY') }) },
      { missing: gone('mds', 'b') },
    ),
  ).toEqual(['ExpectedMissing missing.ceph.cluster.mds.b']);
  const managers = ['a', 'b'].map((manager) => ({ manager, state: manager === 'a' ? 'active' : 'unavailable' }));
  const mgrs = [{ name: 'a', member: 'a', active: true }];
  expect(causesOf({ ceph: ceph({ managers, mgrs }) }, { missing: gone('manager', 'b') })).toEqual([
    'ExpectedMissing missing.ceph.cluster.manager.b',
  ]);
});

test('silent monitors explain the lost quorum of Ceph, and the unavailable storage pools on it', () => {
  const mons = ['a', 'b', 'c'].map((name) => ({ name, member: name, reachable: name === 'a', isDown: name !== 'a' }));
  const storage = ceph({ staleReasons: ['no_quorum'], mons: { majority: 2, mons }, managers: [] });
  const pools = [{ name: 'remote', driver: 'ceph', shared: true }];
  const cluster = (...offline: readonly string[]) => ({
    lxd: lxd({
      members: ['a', 'b', 'c'].map((name) => member(name, offline.includes(name) ? 'offline' : 'online')),
      pools,
      failedPools: [{ name: 'remote' }],
    }),
    ceph: storage,
  });
  expect(causesOf(cluster())).toEqual(['CephMonitorDown mon.b', 'CephMonitorDown mon.c']);
  expect(causesOf(cluster('b', 'c'))).toEqual(['MemberOffline server.b', 'MemberOffline server.c']);
  // The monitor of c has another fault.
  expect(causesOf(cluster('b'))).toEqual(['MemberOffline server.b', 'CephMonitorDown mon.c']);
});

test('a wrong clock explains the warnings of LXD and Ceph', () => {
  const clocks = [0, 0, 60].map((offsetSeconds, i) => ({ clock: { member: 'abc'[i], offsetSeconds } }));
  const warnings = [{ member: 'c', type: 'Time skew detected between leader and local', count: 1 }];
  expect(causesOf({ lxd: lxd({ warnings }, ...clocks), ceph: ceph(health('MON_CLOCK_SKEW')) })).toEqual([
    'MemberClockOff server.c',
  ]);
});

test.each([
  ['Network unavailable', { networks: [{ project: 'p', name: 'n', up: false }] }, 'NetworkUnavailable network.p.n'],
  ['Failed to autostart instance', { instances: [instance('i')] }, 'InstanceDown instance.p.i'],
])('the warning "%s" is explained by the thing that failed', (type, facts, expected) => {
  const warnings = [{ member: 'a', type, count: 1 }];
  expect(causesOf({ lxd: lxd({ warnings, ...facts }) })).toEqual([expected]);
  expect(causesOf({ lxd: lxd({ warnings }) })).toEqual([`ServerWarningActive warning.a.${type}`]);
});

test('a critical sensor explains the new entry in the event log, as long as this is reported', () => {
  const facts = {
    member: 'a',
    reachable: true,
    powerOn: true,
    faultySensors: [{ name: 'Temp', number: '1', health: 'critical', thresholds: {} }],
    log: [{ id: '1', atMs: 0, level: 'error', text: 'an entry', fault: 'critical' }],
    logsSensorFaults: true,
  };
  const observed = { bmc: [{ target: 'a', facts }] };
  expect(causesOf(observed)).toEqual(['BmcSensorCritical sensor.a.Temp.1']);
  const before = { bmc: [{ target: 'a', facts: { ...facts, log: [] } }] };
  const HOUR_MS = 3_600_000;
  const first = verdictOf(observed, { nowMs: HOUR_MS / 4, previous: verdictOf(before) });
  const last = verdictOf(observed, { nowMs: 1.2 * HOUR_MS, previous: first });
  expect(last.sentence).toBe('Degraded: sensor Temp of a is critical (no reading).');
});

test('members in maintenance explain that there are several', () => {
  const members = [member('a', 'evacuated'), member('b', 'evacuated'), member('c')];
  expect(causesOf({ lxd: lxd({ members }) })).toEqual(['MemberInMaintenance server.a', 'MemberInMaintenance server.b']);
});
