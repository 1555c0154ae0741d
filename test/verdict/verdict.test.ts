import { describe, expect, test } from 'vitest';
import type { HasSeen } from '../../src/engine/insight.ts';
import type { KnownThing } from '../../src/model/inventories/things.ts';
import type { RedundancyRow } from '../../src/model/redundancy/services/rows.ts';
import { listServices } from '../../src/model/redundancy/services.ts';
import type { Verdict } from '../../src/verdict/incidents/verdict.ts';
import { rowNeeding } from '../checks/findings.ts';
import { targetsOf, verdictOf } from '../checks/judging.ts';
import { type ObservedCluster, viewOf } from '../insights/targets.ts';
import { renderAt, textOf } from '../ui/render.ts';

const member = (name: string, status = 'online') => ({ name, url: `https://${name}:8443`, status, roles: [] });
const instance = (name: string, on: string, state = 'running') => ({
  project: 'p',
  name,
  kind: 'container',
  member: on,
  state,
  lastPowerRunning: true,
  nics: [],
  pools: [],
});
const bmc = (name: string, powerOn = true) => ({
  target: name,
  facts: { member: name, reachable: true, powerOn, powerSupplies: [], fans: [], worstSensorState: 'ok' },
});

/** Three healthy members, each with an instance and a BMC. */
const healthy = {
  lxd: [
    {
      target: 'cluster',
      facts: {
        clustered: true,
        members: ['a', 'b', 'c'].map((name) => member(name)),
        maintenance: [],
        histories: [],
        instances: ['a', 'b', 'c'].map((name) => instance(`i-${name}`, name)),
      },
    },
    ...['a', 'b', 'c'].map((target) => ({ target, facts: { links: [] } })),
  ],
  bmc: ['a', 'b', 'c'].map((name) => bmc(name)),
  ceph: [
    {
      facts: {
        staleReasons: [],
        health: { status: 'ok', checks: [], flags: [] },
        osds: [{ id: '1', member: 'a', up: true, in: true, deviceClass: 'ssd' }],
        pools: [],
        filesystems: [],
        mdss: [],
      },
    },
  ],
  ovn: [
    {
      facts: {
        gateways: [{ network: 'lxd-net4', logicalPort: 'p', active: { chassis: 'x', member: 'a' }, candidates: [] }],
        ports: [],
      },
    },
  ],
  frr: [{ target: 'r1', facts: { daemons: [{ name: 'bgpd', up: true }], peers: [] } }],
} satisfies ObservedCluster;

const cluster = healthy.lxd[0]?.facts as Record<string, unknown>;
const withCluster = (change: object): ObservedCluster => ({
  ...healthy,
  lxd: [{ target: 'cluster', facts: { ...cluster, ...change } }, ...healthy.lxd.slice(1)],
});
const ceph = (change: object): ObservedCluster => ({
  ...healthy,
  ceph: [{ facts: { ...healthy.ceph[0]?.facts, ...change } }],
});

/** Parts that are not ok, with their state. */
const bad = ({ parts }: Verdict) =>
  Object.fromEntries(parts.filter(({ state }) => state !== 'ok').map(({ part, state }) => [part, state]));

test('the cluster is only ok if all configured sources answer and report no fault', () => {
  const verdict = verdictOf(healthy);
  expect(verdict.state).toBe('ok');
  expect(verdict.sentence).toBe('All is well.');
  expect(verdict.parts.map(({ part, state }) => `${part} ${state}`)).toEqual([
    'members ok',
    'hardware ok',
    'storage ok',
    'network ok',
    'routing ok',
    'instances ok',
    'watching ok',
  ]);
  expect(verdict.unwatched).toEqual(['services']);
});

test('information is shown, and makes no part degraded', () => {
  const verdict = verdictOf(withCluster({ projectUse: [{ project: 'p', resource: 'memory', usedRatio: 1 }] }));
  expect([verdict.sentence, bad(verdict)]).toEqual(['All is well.', {}]);
  expect(textOf(renderAt('/', {}, { verdict }))).toContain('1 note project p uses 100 % of its memory limit');
});

test('a cluster without configured sources is unknown, not ok', () => {
  const verdict = verdictOf({});
  expect([verdict.state, verdict.sentence]).toEqual(['unknown', 'Nothing is watched.']);
});

test('a part without a source is listed without a state', () => {
  const { ceph: _, bmc: __, ...rest } = healthy;
  const verdict = verdictOf(rest);
  expect(verdict.unwatched).toEqual(['hardware', 'storage', 'services']);
  expect(verdict.parts.map(({ part }) => part)).not.toContain('storage');
});

test('data of other sources counts for a part without its own source', () => {
  const networks = [{ project: 'p', name: 'n', up: false }];
  const verdict = verdictOf({ lxd: withCluster({ networks })['lxd'] ?? [] });
  expect(bad(verdict)).toEqual({ network: 'degraded' });
  expect(verdict.sentence).toBe('Degraded: the network p/n is not started.');
  expect(verdict.unwatched).not.toContain('network');
});

test('a server without power is reported once: as a member, or as hardware if no cluster lists it', () => {
  const spare = bmc('spare', false);
  // Voltages out of range are expected without power.
  const off = [
    bmc('a', false),
    {
      ...spare,
      facts: { ...spare.facts, faultySensors: [{ name: '12V', number: '1', health: 'critical', thresholds: {} }] },
    },
  ];
  const verdict = verdictOf({ ...healthy, bmc: off });
  expect(verdict.parts.find(({ part }) => part === 'hardware')?.findings.map(({ text }) => text)).toEqual([
    'spare is powered off',
  ]);
  expect(bad(verdictOf({ bmc: off }))).toEqual({ hardware: 'broken' });
});

describe('the parts of a silent source are unknown, whatever it reported before', () => {
  test.each([
    ['bmc', ['hardware']],
    ['ceph', ['storage']],
    ['ovn', ['network']],
    ['frr', ['routing']],
    ['lxd', ['members', 'instances']],
  ])('%s', (source, parts) => {
    const targets = targetsOf(healthy).map((target) => (target.source === source ? { ...target, up: false } : target));
    const verdict = verdictOf(healthy, { targets });
    expect(verdict.state).toBe('unknown');
    for (const part of parts) expect(bad(verdict)).toHaveProperty(part, 'unknown');
  });

  test('all of them', () => {
    const verdict = verdictOf({}, { targets: targetsOf(healthy).map((target) => ({ ...target, up: false })) });
    expect(verdict.parts.filter(({ state }) => state === 'ok')).toEqual([]);
    expect(verdict.state).toBe('unknown');
  });

  test('the silence of LXD explains that its instances and members do not answer', () => {
    const lxd = ['cluster', 'instances', 'a'].map((target) => ({ target, up: false, facts: {} }));
    const { sentence } = verdictOf({ lxd });
    expect(sentence).toBe('Unknown: LXD does not answer.');
  });

  test('before the first answer', () => {
    const targets = targetsOf(healthy).map((target) => ({ ...target, up: false, lacksRecentRead: true }));
    const verdict = verdictOf({}, { targets });
    expect(verdict.parts.filter(({ state }) => state === 'ok')).toEqual([]);
    expect(verdict.sentence).toMatch(/has not been read yet/);
  });

  test('the probes are named as one before their first round', () => {
    const observed = { probes: ['configured', 'derived', 'internet'].map((target) => ({ target, facts: {} })) };
    const targets = targetsOf(observed).map((target) => ({ ...target, up: false, lacksRecentRead: true }));
    expect(verdictOf({}, { targets }).sentence).toBe('Unknown: the probes have not run yet.');
  });

  test('a failed collector makes its part partly unknown', () => {
    const targets = targetsOf(healthy).map((target) =>
      target.source === 'ceph' ? { ...target, failed: ['osds'] } : target,
    );
    expect(bad(verdictOf(healthy, { targets }))).toEqual({ storage: 'unknown', watching: 'degraded' });
  });

  test('a refused list of images does not affect members and instances', () => {
    const targets = targetsOf(healthy).map((target) =>
      target.source === 'lxd' ? { ...target, failed: ['images'] } : target,
    );
    const verdict = verdictOf(healthy, { targets });
    expect([verdict.state, bad(verdict)]).toEqual(['degraded', { watching: 'degraded' }]);
  });
});

describe('faults', () => {
  test.each<[string, ObservedCluster, object, RegExp]>([
    [
      'a member misses heartbeats',
      withCluster({ members: [member('a', 'offline'), member('b'), member('c')] }),
      { members: 'degraded' },
      /a is listed as offline, but answers/,
    ],
    [
      'a server without power',
      { ...healthy, bmc: [bmc('a', false), bmc('b'), bmc('c')] },
      { members: 'broken', instances: 'broken' },
      /powered off/,
    ],
    [
      'an instance is stopped but should run',
      withCluster({ instances: [instance('i', 'a', 'stopped'), instance('j', 'b')] }),
      { instances: 'broken' },
      /p\/i is down/,
    ],
    ['no quorum', ceph({ staleReasons: ['no_quorum'] }), { storage: 'broken' }, /no quorum/],
    [
      'two managers that claim to be active',
      ceph({ conflicts: ['several_active'] }),
      { storage: 'degraded' },
      /several Ceph managers/,
    ],
    ['outdated data', ceph({ staleReasons: ['frozen'] }), { storage: 'unknown' }, /out of date/],
    [
      'HEALTH_ERR',
      ceph({ health: { status: 'error', checks: [{ name: 'MDS_DAMAGE', level: 'error' }], flags: [] } }),
      { storage: 'broken' },
      /MDS_DAMAGE/,
    ],
    [
      'HEALTH_WARN',
      ceph({ health: { status: 'warn', checks: [{ name: 'OSD_DOWN', level: 'warn' }], flags: [] } }),
      { storage: 'degraded' },
      /OSD_DOWN/,
    ],
    [
      'unreported health',
      ceph({ health: { status: undefined, checks: [], flags: [] } }),
      { storage: 'unknown' },
      /unknown/,
    ],
    [
      'an OSD is down',
      ceph({ osds: [{ id: '3', member: 'b', up: false, in: true, deviceClass: 'ssd' }] }),
      { storage: 'degraded' },
      /osd\.3 of b is down/i,
    ],
    [
      'an OSD without data',
      ceph({ osds: [{ id: '3', member: 'b', deviceClass: 'ssd' }] }),
      { storage: 'unknown' },
      /osd\.3 of b has an unknown state/,
    ],
    ['no MDS', ceph({ filesystems: ['fs'] }), { storage: 'broken' }, /no MDS serves fs/i],
    [
      'a network without a gateway',
      { ...healthy, ovn: [{ facts: { gateways: [{ network: 'lxd-net4', logicalPort: 'p', candidates: [] }] } }] },
      { network: 'broken' },
      /lxd-net4 has no gateway/i,
    ],
    [
      'a network that is not started',
      withCluster({
        networks: [
          { project: 'p', name: 'n', up: false },
          { project: 'p', name: 'm', up: true },
        ],
      }),
      { network: 'degraded' },
      /the network p\/n is not started/,
    ],
    [
      'a daemon is down',
      { ...healthy, frr: [{ target: 'r1', facts: { daemons: [{ name: 'bgpd', up: false }] } }] },
      { routing: 'degraded' },
      /bgpd of r1 is down/i,
    ],
  ])('%s', (_, observed, parts, sentence) => {
    const verdict = verdictOf(observed);
    expect(bad(verdict)).toEqual(parts);
    expect(verdict.sentence).toMatch(sentence);
  });

  test('fewer units than needed, and fewer than expected', () => {
    const rows: RedundancyRow[] = [
      { component: 'psu', member: 'a', current: 1, expected: 2, minimum: 1 },
      { component: 'ceph_mon', current: 1, expected: 3, minimum: 2 },
      { component: 'ovn_gateway', name: 'lxd-net4', current: 3, expected: 3, minimum: 1 },
    ];
    const verdict = verdictOf(healthy, { rows: rows.map((row) => rowNeeding(row)) });
    expect(bad(verdict)).toEqual({ hardware: 'degraded', storage: 'broken' });
    expect(verdict.sentence).toBe('Broken: Ceph has no quorum. 1 more fault.');
  });
});

test.each([
  ['clustered', { network: 'broken' }],
  ['standalone', {}],
])('two database servers claim to lead, %s', (model, expected) => {
  const servers = ['a', 'b'].map((server) => ({ server, up: true, connected: true, leader: true, model }));
  const facts = { ...healthy.ovn[0]?.facts, databases: [{ db: 'northbound', servers }] };
  expect(bad(verdictOf({ ...healthy, ovn: [{ facts }] }))).toEqual(expected);
});

test.each([
  ['failed', 'has stopped after an error, such as a full disk'],
  ['disconnected', 'has no contact with the majority'],
])('a leader that %s still reports that it leads', (status, text) => {
  const servers = ['a', 'b'].map((server) => ({ server, up: true, connected: server === 'b', leader: true }));
  const raftServers = [{ db: 'northbound', server: 'a', status }];
  const facts = { ...healthy.ovn[0]?.facts, databases: [{ db: 'northbound', servers }], raftServers };
  const verdict = verdictOf({ ...healthy, ovn: [{ facts }] });
  expect(bad(verdict)).toEqual({ network: 'degraded' });
  expect(verdict.sentence).toContain(`the northbound database server a ${text}`);
});

test.each([
  ['of a host', {}, { network: 'degraded' }],
  ['that was decommissioned', { stale: true }, {}],
])('an unresponsive chassis, %s', (_, more, expected) => {
  const row = { member: 'a', encapAddresses: [], configLag: 0, confirmedAtSeconds: 1000 };
  const chassis = [
    { ...row, chassis: 'now' },
    { ...row, chassis: 'old', member: '', configLag: 9, ...more },
  ];
  const observed = { ...healthy, ovn: [{ facts: { ...healthy.ovn[0]?.facts, chassis } }] };
  expect(bad(verdictOf(observed, { nowMs: 2_000_000 }))).toEqual(expected);
});

test('a missing thing is a finding of its part', () => {
  const gone = (source: string, kind: string, name: string, more: object = {}): KnownThing => ({
    source,
    target: `${source}-1`,
    kind,
    name,
    sinceMs: 0,
    missingSinceMs: 1,
    ...more,
  });
  const missing = [
    gone('frr', 'bgp_peer', 'default 192.0.2.1'),
    gone('frr', 'bgp_peer', 'default 192.0.2.2'),
    gone('ovn', 'chassis', 'c1', { member: 'a' }),
    gone('rackwatch', 'source', 'ceph', { target: '' }),
  ];
  const verdict = verdictOf(healthy, { missing });
  const findings = verdict.parts.flatMap((part) => part.findings);
  expect(verdict.state).toBe('degraded');
  expect(bad(verdict)).toEqual({ network: 'degraded', routing: 'degraded', watching: 'degraded' });
  expect(findings.map(({ member, text }) => [text, member ?? '']).toSorted()).toEqual([
    ['the BGP peer default 192.0.2.1 of frr-1 is gone', ''],
    ['the BGP peer default 192.0.2.2 of frr-1 is gone', ''],
    ['the chassis c1 of ovn-1 is gone', 'a'],
    ['the source ceph is gone', ''],
  ]);
});

test('several missing things of one kind have a plural', () => {
  const missing = ['a', 'b'].map((name) => ({ source: 'ceph', target: 'ceph', kind: 'mds', name, sinceMs: 0 }));
  expect(verdictOf(healthy, { missing }).sentence).toBe('Degraded: 2 MDS are gone (a of ceph and b of ceph).');
});

test('components of one kind with equal gaps are one finding', () => {
  const gateway = { component: 'ovn_gateway', current: 2, expected: 3, minimum: 1 } as const;
  const rows: RedundancyRow[] = ['n4', 'n5', 'n6', 'n7', 'n8'].map((name) => ({ ...gateway, name }));
  expect(verdictOf(healthy, { rows: rows.map((row) => rowNeeding(row)) }).sentence).toBe(
    'Degraded: 2 of 3 gateway chassis work for n4, n5, n6 and 2 more.',
  );
});

test('a silent member is unknown unless the cluster reports it as offline', () => {
  const withSilent = (status: string): ObservedCluster => ({
    ...withCluster({ members: [member('a', status), member('b'), member('c')] }),
    lxd: (withCluster({ members: [member('a', status), member('b'), member('c')] })['lxd'] ?? []).map((target) =>
      target.target === 'a' ? { ...target, up: false } : target,
    ),
  });
  const offline = verdictOf(withSilent('offline'));
  expect(offline.parts.find(({ part }) => part === 'members')?.findings.map(({ text }) => text)).toEqual([
    'a is offline',
  ]);
  expect(offline.parts.find(({ part }) => part === 'watching')?.findings[0]?.cause?.check).toBe('MemberOffline');
  expect(bad(verdictOf(withSilent('online')))).toEqual({ members: 'unknown', watching: 'degraded' });
});

test('the instances of a silent member with power are unknown, not down', () => {
  const instances = [instance('i', 'a', 'error'), instance('j', 'b')];
  const off = verdictOf({ ...withCluster({ instances }), bmc: [bmc('a', false), bmc('b'), bmc('c')] });
  expect(bad(off)['instances']).toBe('broken');
  const silent = withCluster({ instances });
  const lxd = silent['lxd']?.map((target) => (target.target === 'a' ? { ...target, up: false } : target)) ?? [];
  expect(bad(verdictOf({ ...silent, lxd }))['instances']).toBe('unknown');
});

test('maintenance is degraded, and its operation is named', () => {
  const evacuated = withCluster({ members: [member('a', 'evacuated'), member('b'), member('c')] });
  expect(bad(verdictOf(evacuated))).toEqual({ members: 'degraded' });
  const evacuating = withCluster({ maintenance: [{ member: 'a', kind: 'evacuating', startedAt: 1 }] });
  expect(verdictOf(evacuating).sentence).toBe('Maintenance: a is being evacuated.');
});

test('a dead server explains its router, its Ceph manager and the mesh links to it', () => {
  const mesh = (on: string, address: string, up: boolean) => ({
    links: [{ member: on, device: 'mesh0', role: 'mesh', up, addresses: [address], ports: [] }],
  });
  const managers = ['a', 'b'].map((name) => ({ manager: name, state: name === 'a' ? 'unavailable' : 'active' }));
  const observed = (hasOldFacts: boolean): ObservedCluster => ({
    ...ceph({ managers, mgrs: [{ name: 'b', member: 'b', active: true }] }),
    lxd: [
      ...(withCluster({
        members: [member('a', 'offline'), member('b'), member('c')],
        instances: [instance('r1', 'a', 'error')],
      })['lxd']?.slice(0, 1) ?? []),
      { target: 'a', up: false, facts: hasOldFacts ? mesh('a', '10.9.0.1/30', true) : {} },
      { target: 'b', facts: mesh('b', '10.9.0.2/30', false) },
    ],
    frr: [{ target: 'r1', up: false, facts: {} }],
  });
  const judge = (hasOldFacts: boolean, previous?: Verdict) => {
    const rows = listServices(viewOf(observed(hasOldFacts)), { nowMs: 0 }).rows;
    const verdict = verdictOf(observed(hasOldFacts), { rows, ...(previous ? { previous } : {}) });
    const causes = verdict.parts.flatMap(({ findings }) => findings.filter(({ cause }) => !cause));
    expect(causes.map(({ key }) => key)).toEqual(['MemberOffline server.a']);
    return verdict;
  };
  const first = judge(true);
  expect(first.parts.flatMap(({ findings }) => findings).map(({ check }) => check)).toContain('MeshLinkDown');
  // The facts of the dead server are dropped after some minutes.
  judge(false, first);
});

test('maintenance does not explain that a storage pool is full', () => {
  const poolUse = [{ name: 'local', driver: 'zfs', member: 'a', usedRatio: 0.98 }];
  const members = [member('a', 'evacuated'), member('b'), member('c')];
  expect(verdictOf(withCluster({ members, poolUse })).sentence).toMatch(
    /^Broken: the storage pool local of a is 98 % full\./,
  );
});

test('the start time is kept until another fault is found', () => {
  const down = ceph({ osds: [{ id: '3', member: 'b', up: false, in: true, deviceClass: 'ssd' }] });
  const first = verdictOf(down, { nowMs: 1000 });
  const second = verdictOf(down, { nowMs: 2000, previous: first });
  expect(second.sinceMs).toBe(1000);
  expect(second.parts.flatMap(({ findings }) => findings.map(({ sinceMs }) => sinceMs))).toEqual([1000]);
  const healed = verdictOf(healthy, { nowMs: 3000, previous: second });
  expect([healed.state, healed.sinceMs]).toEqual(['ok', 3000]);
  const again = verdictOf(down, { nowMs: 4000, previous: healed });
  expect(again.sinceMs).toBe(4000);
});

test('the start time that a system reports takes precedence', () => {
  const observed = withCluster({
    members: [member('a', 'offline'), member('b'), member('c')],
    currentOutages: [{ member: 'a', since: 7 }],
  });
  const verdict = verdictOf(observed, { nowMs: 99_000 });
  expect(verdict.parts.find(({ part }) => part === 'members')?.findings[0]?.sinceMs).toBe(7000);
});

test('an instance with the state "error" on a member that answers is down: it hangs, or cannot write', () => {
  const instances = [instance('i', 'a', 'error'), instance('j', 'b')];
  const { parts } = verdictOf(withCluster({ instances }));
  expect(parts.find(({ part }) => part === 'instances')?.findings.map(({ text }) => text)).toEqual([
    'p/i is in the state Error',
  ]);
});

test('an unavailable storage pool is reported, but not for a silent member', () => {
  const lost = (up: boolean) => ({
    ...healthy,
    lxd: healthy.lxd.map((target) =>
      target.target === 'a'
        ? { ...target, up, facts: { ...target.facts, failedPools: [{ name: 'local', member: 'a' }] } }
        : target,
    ),
  });
  const textsOf = (up: boolean) =>
    verdictOf(lost(up))
      .parts.find(({ part }) => part === 'members')
      ?.findings.map(({ text }) => text);
  expect(textsOf(true)).toEqual(['the storage pool local of a cannot be used']);
  expect(textsOf(false)).not.toContain('the storage pool local of a cannot be used');
  const shared = verdictOf(withCluster({ failedPools: [{ name: 'hdd' }] }));
  expect(shared.parts.find(({ part }) => part === 'members')?.state).toBe('broken');
});

test('a dead server explains its instances and OSDs, and is listed first', () => {
  const osds = ['1', '2'].map((id) => ({ id, member: 'a', up: false, in: true, deviceClass: 'ssd' }));
  const { lxd = [] } = withCluster({
    members: [member('a', 'offline'), member('b'), member('c')],
    instances: [instance('i', 'a', 'error'), instance('j', 'a', 'error'), instance('k', 'b', 'stopped')],
  });
  const verdict = verdictOf({ ...ceph({ osds }), lxd, bmc: [bmc('a', false), bmc('b'), bmc('c')] });
  expect(verdict.sentence).toBe('Broken: a is powered off, and 2 instances are down (p/i and p/j). Also: p/k is down.');
  const down = verdict.parts.flatMap(({ findings }) => findings).find(({ thing }) => thing === 'instance.p.i');
  expect(down?.cause).toEqual({ check: 'BmcPoweredOff', thing: 'server.a' });
});

test.each([
  ['local', { name: 'disks', member: 'a' }],
  ['shared', { name: 'disks' }],
])('a %s storage pool that fails explains its instances and the warning of the server', (_what, pool) => {
  const verdict = verdictOf(
    withCluster({
      failedPools: [pool],
      instances: [{ ...instance('i', 'a', 'stopped'), pools: ['disks'] }, instance('j', 'b', 'stopped')],
      warnings: [{ member: 'a', type: 'Storage pool unavailable', count: 1 }],
    }),
  );
  const findings = verdict.parts.flatMap((part) => part.findings);
  const explained = findings.filter(({ cause }) => cause?.check === 'StoragePoolUnavailable');
  expect(explained.map(({ check }) => check).sort()).toEqual(['InstanceDown', 'ServerWarningActive']);
});

test('an instance that is down explains the backends of load balancers on it', () => {
  const web = { ...instance('web', 'a', 'stopped'), uuid: 'u' };
  const service = { project: 'p', name: 'lb', member: 'b' };
  const servers = ['web', 'www'].map((name) => ({ backend: 'site', name, address: '', isUp: name !== 'web' }));
  const backend = { backend: '10.0.0.1:80', network: 'lxd-net4' };
  const ovn = {
    backends: [{ ...backend, instanceUuid: 'u' }],
    failedBackends: [{ ...backend, protocol: 'tcp', state: 'offline' }],
  };
  const verdict = verdictOf({
    ...withCluster({ instances: [web, instance('www', 'b')] }),
    haproxy: [{ target: 'lb', facts: { service, answers: true, servers } }],
    ovn: [{ facts: { ...healthy.ovn[0]?.facts, ...ovn } }],
  });
  expect(verdict.incidents.map(({ effects, title }) => [title, effects.length])).toEqual([['p/web is down', 2]]);
});

test('missing information never hides a known fault', () => {
  const observed = {
    ...ceph({ osds: [{ id: '3', member: 'b', up: false, in: true, deviceClass: 'ssd' }] }),
    bmc: [{ ...bmc('a'), up: false }],
  };
  const verdict = verdictOf(observed);
  expect([verdict.state, verdict.sentence]).toEqual([
    'degraded',
    'Degraded: osd.3 of b is down. Also: BMC a does not answer.',
  ]);
});

test('the sentence counts all findings that it does not describe', () => {
  const osds = ['3', '4'].map((id) => ({ id, member: 'b', up: false, in: true, deviceClass: 'ssd' }));
  const rows: RedundancyRow[] = [{ component: 'ceph_mon', current: 1, expected: 3, minimum: 2 }];
  expect(verdictOf(ceph({ osds }), { rows: rows.map((row) => rowNeeding(row)) }).sentence).toBe(
    'Broken: Ceph has no quorum. 2 more faults.',
  );
});

test('an empty bay is no fault unless it had a power supply', () => {
  const powerSupplies = [
    { id: '1', name: 'PS1', isPresent: true, hasFailed: false },
    { id: '2', name: 'PS2', isPresent: false },
  ];
  const observed = { ...healthy, bmc: [{ ...bmc('a'), facts: { ...bmc('a').facts, powerSupplies } }] };
  expect(verdictOf(observed).state).toBe('ok');
  const removed = verdictOf(observed, {
    hasSeen: ({ kind, name }) => kind === 'installed_power_supply' && name === 'PS2 (2)',
  });
  expect(removed.sentence).toBe('Degraded: power supply PS2 of a was removed.');
  const expectedOf = (hasSeen: HasSeen) =>
    listServices(viewOf(observed), { nowMs: 0, hasSeen }).rows.find(({ component }) => component === 'psu')?.expected;
  expect([expectedOf(() => false), expectedOf(() => true)]).toEqual([1, 2]);
});

test('a missing power supply of a switch still counts as expected', () => {
  const components = [
    { kind: 'supply', name: 'psu1', health: 'ok' },
    { kind: 'supply', name: 'psu2', health: 'absent' },
  ];
  const view = viewOf({ switch: [{ target: 'sw01', facts: { components } }] });
  const countsOf = (hasSeen: HasSeen) =>
    listServices(view, { nowMs: 0, hasSeen }).rows.map(({ current, expected }) => [current, expected]);
  expect(countsOf(() => false)).toEqual([[1, 1]]);
  expect(countsOf(({ kind, name }) => kind === 'power_supply' && name === 'psu2')).toEqual([[1, 2]]);
});
