import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { redundancyRows } from '../../../src/model/redundancy.ts';
import { type Preflight, preflight } from '../../../src/verdict/preflight/preflight.ts';
import { computeVerdict } from '../../../src/verdict/verdict.ts';
import { inputOf, targetsOf } from '../../checks/judging.ts';
import type { ObservedCluster } from '../../insights/targets.ts';

const ask = (observed: ObservedCluster, name = 'a', failed: readonly string[] = []): Preflight => {
  const rowsOf = (facts: Parameters<typeof redundancyRows>[0]) => redundancyRows(facts, { nowMs: 0 }, { expected: [] });
  const plain = inputOf(observed, {
    targets: targetsOf(observed).map((item) => (item.target === 'cluster' ? { ...item, failed } : item)),
  });
  const input = { ...plain, rows: rowsOf(plain.facts) };
  return preflight({ member: name, verdict: computeVerdict(input), input, computeRedundancyRows: rowsOf });
};

const names = ['a', 'b', 'c'];
const member = (name: string, more: object = {}) => ({
  name,
  url: `https://${name}:8443`,
  status: 'online',
  roles: ['database'],
  ...more,
});
const GiB = 2 ** 30;
const host = (name: string, used = 10) => ({
  target: name,
  facts: { host: { member: name, cpus: 8, memoryTotalBytes: 64 * GiB, memoryUsedBytes: used * GiB }, links: [] },
});
const instance = (name: string, on: string, more: object = {}) => ({
  project: 'p',
  name,
  kind: 'container',
  member: on,
  state: 'running',
  lastPowerRunning: true,
  nics: [],
  pools: ['ssd'],
  memoryLimitBytes: GiB,
  ...more,
});

interface Change {
  readonly members?: readonly object[];
  readonly instances?: readonly object[];
  readonly hosts?: readonly (typeof host extends (...args: never) => infer H ? H : never)[];
}

const lxd = ({ hosts = names.map((name) => host(name)), instances = [], members }: Change = {}) => [
  {
    target: 'cluster',
    facts: {
      clustered: true,
      members: members ?? names.map((name) => member(name)),
      maintenance: [],
      histories: [],
      instances,
      memoryUsedBytes: instances.map(() => GiB),
      pools: [
        { name: 'ssd', driver: 'ceph', shared: true },
        { name: 'local', driver: 'zfs', shared: false },
      ],
    },
  },
  ...hosts,
];

const osd = (id: number, on: string, up = true) => ({ id: String(id), member: on, up, in: true, deviceClass: 'ssd' });
const ceph = (osds = names.map((name, index) => osd(index, name)), pool: object = {}) => [
  {
    facts: {
      staleReasons: [],
      health: { status: 'ok', checks: [], flags: [] },
      osds,
      filesystems: [],
      mdss: [],
      pools: [{ name: 'vms', size: 3, minSize: 2, failureDomain: 'host', deviceClass: 'ssd', inactivePgs: 0, ...pool }],
      mons: { majority: 2, mons: names.map((name) => ({ name, member: name, reachable: true, inQuorum: true })) },
    },
  },
];

test('yes: other members can run everything', () => {
  const answer = ask({ lxd: lxd({ instances: [instance('www', 'a')] }), ceph: ceph() });
  expect(answer).toEqual({
    member: 'a',
    answer: 'yes',
    reasons: [],
    stops: [],
    moves: [{ instance: 'p/www', to: ['b', 'c'] }],
  });
});

test('yes: information about other members is no reason against it', () => {
  const [cluster, ...hosts] = lxd();
  const projectUse = [{ project: 'ci', resource: 'instances', usedRatio: 1 }];
  const observed = { lxd: [{ ...cluster, facts: { ...cluster?.facts, projectUse } }, ...hosts], ceph: ceph() };
  expect(computeVerdict(inputOf(observed)).parts.flatMap(({ findings }) => findings)).toMatchObject([
    { state: 'info' },
  ]);
  expect(ask(observed).answer).toBe('yes');
});

const texts = ({ answer, reasons }: Preflight) => [answer, ...reasons.map(({ text, when }) => `${when}: ${text}`)];

describe('no, with the reason', () => {
  test('a fault of another member: only its cause', () => {
    const observed = { lxd: lxd(), ceph: ceph([osd(0, 'a'), osd(1, 'b', false), osd(2, 'c')]) };
    expect(texts(ask(observed))).toEqual(expect.arrayContaining(['no', 'now: osd.1 of b is down']));
  });

  test('a pool that would serve no data', () => {
    expect(texts(ask({ lxd: lxd(), ceph: ceph(undefined, { size: 2, minSize: 2 }) }))).toEqual(
      expect.arrayContaining(['no', 'then: the pool vms does not serve all data']),
    );
  });

  test('monitors without a quorum', () => {
    const [cluster] = ceph();
    const mons = {
      majority: 2,
      mons: ['a', 'b'].map((name) => ({ name, member: name, reachable: true, inQuorum: true })),
    };
    const two = [{ facts: { ...cluster?.facts, mons } }];
    expect(texts(ask({ lxd: lxd(), ceph: two }))).toContain('then: Ceph has no quorum');
  });

  test('no memory for its instances', () => {
    const hosts = names.map((name) => host(name, name === 'a' ? 10 : 64));
    expect(
      texts(ask({ lxd: lxd({ hosts, instances: [instance('www', 'a', { kind: 'virtual-machine' })] }) })),
    ).toContain('then: the other members lack memory for the instances of a');
  });

  test('a network whose only gateway is there', () => {
    const activeChassis = { chassis: 'ca', member: 'a' };
    const gateways = [
      { network: 'lxd-net4', logicalPort: 'p', active: activeChassis, candidates: [{ ...activeChassis, priority: 1 }] },
    ];
    expect(texts(ask({ lxd: lxd(), ovn: [{ facts: { gateways } }] }))).toContain('then: lxd-net4 has no gateway');
  });
});

test('an evacuation moves the root disk from any pool, and no other local one', () => {
  const instances = [instance('dns', 'a', { pools: ['local'] }), instance('db', 'a', { pools: ['ssd', 'local'] })];
  const { answer, moves, stops } = ask({ lxd: lxd({ instances }) });
  expect([answer, moves.map((move) => move.instance), stops]).toEqual(['yes', ['p/dns'], ['p/db']]);
});

test('a single server can be rebooted, and stops everything', () => {
  const alone = { members: [member('a')], hosts: [host('a')], instances: [instance('www', 'a')] };
  const mons = { majority: 1, mons: [{ name: 'a', member: 'a', reachable: true, inQuorum: true }] };
  const [cluster] = ceph([osd(0, 'a')], { size: 1, minSize: 1 });
  const answer = ask({ lxd: lxd(alone), ceph: [{ facts: { ...cluster?.facts, mons } }] });
  expect([texts(answer), answer.stops]).toEqual([['yes'], ['p/www']]);
});

test('either of two members can be rebooted, because LXD hands the role of its only voter over', () => {
  const members = [
    // A control plane needs three members with its role.
    member('a', { roles: ['database-leader', 'database', 'control-plane'] }),
    member('b', { roles: ['database-standby'] }),
  ];
  const observed = { lxd: lxd({ members, hosts: [host('a'), host('b')] }) };
  expect(['a', 'b'].map((name) => texts(ask(observed, name)))).toEqual([['yes'], ['yes']]);
});

test('relays of a database have no vote', () => {
  const server = (address: string, model: string) => ({ server: address, up: true, connected: true, model });
  const voters = names.map((name) => server(`${name}:6642`, 'clustered'));
  const relays = ['a:16642', 'a:26642'].map((address) => server(address, 'relay'));
  const databases = [{ db: 'southbound', servers: [...voters, ...relays] }];
  expect(texts(ask({ lxd: lxd(), ovn: [{ facts: { databases } }] }))).toEqual(['yes']);
});

test('neither of two monitors can be stopped', () => {
  const two = ['a', 'b'];
  const mons = { majority: 2, mons: two.map((name) => ({ name, member: name, reachable: true, inQuorum: true })) };
  const [cluster] = ceph([osd(0, 'a'), osd(1, 'b')], { size: 2, minSize: 1 });
  const observed = {
    lxd: lxd({ members: two.map((name) => member(name, { roles: [] })), hosts: two.map((name) => host(name)) }),
  };
  expect(texts(ask({ ...observed, ceph: [{ facts: { ...cluster?.facts, mons } }] }))).toEqual([
    'no',
    'then: Ceph has no quorum',
  ]);
});

test('unknown: a pool that may keep two copies on the member', () => {
  const osds = [...names, ...names].map((name, index) => osd(index, name));
  const answer = ask({ lxd: lxd(), ceph: ceph(osds, { failureDomain: undefined }) });
  expect(texts(answer)).toEqual(['unknown', expect.stringContaining('then: whether vms serves all data')]);
});

test('missing information alone is "unknown", not "no"', () => {
  const silent = [{ ...host('b'), up: false }];
  expect(ask({ lxd: lxd({ hosts: [host('a'), ...silent, host('c')] }) }).answer).toBe('unknown');
});

test('the BMC of the member does not need to answer, unlike the BMCs of the other members', () => {
  const bmcs = names.map((name) => ({ target: name, up: name !== 'a', facts: { member: name, powerOn: true } }));
  const answers = names.map((name) => ask({ lxd: lxd(), bmc: bmcs }, name).answer);
  expect(answers).toEqual(['yes', 'unknown', 'unknown']);
});

test('noout is no reason against a reboot, even if Ceph does not name its warning', () => {
  const [cluster] = ceph();
  const health = { status: 'warn', checks: [], flags: ['noout'] };
  expect(ask({ lxd: lxd(), ceph: [{ facts: { ...cluster?.facts, health } }] }).answer).toBe('yes');
  const other = { ...health, flags: [] };
  expect(ask({ lxd: lxd(), ceph: [{ facts: { ...cluster?.facts, health: other } }] }).answer).toBe('no');
});

test.each([
  ['noout', ['host a has flags noout'], 'yes'],
  ['noin', ['host a has flags noin'], 'no'],
  ['an unknown flag', [], 'no'],
])('%s for the OSDs of a host', (_flag, details, answer) => {
  const [cluster] = ceph();
  const summary = '1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set';
  const checks = [{ name: 'OSD_FLAGS', level: 'warn', summary, details }];
  const health = { status: 'warn', checks, flags: [] };
  expect(ask({ lxd: lxd(), ceph: [{ facts: { ...cluster?.facts, health } }] }).answer).toBe(answer);
});

test('the answer is "unknown" while the members of the cluster are unknown', () => {
  expect(texts(ask({ ceph: ceph() }))).toEqual(['unknown', 'now: the members of the cluster are unknown']);
});

test('a fault of the member itself is no reason against its reboot', () => {
  const members = [member('a', { status: 'blocked' }), member('b'), member('c')];
  expect(ask({ lxd: lxd({ members }) }).answer).toBe('yes');
});

test('the order of things does not matter', () => {
  const instances = names.map((name, index) => instance(`i${index}`, name));
  const answer = ask({ lxd: lxd({ instances }), ceph: ceph() });
  fc.assert(
    fc.property(fc.shuffledSubarray(instances, { minLength: instances.length }), (shuffled) => {
      expect(ask({ lxd: lxd({ instances: shuffled }), ceph: ceph() })).toEqual(answer);
    }),
    { numRuns: 6 },
  );
});

test.each([
  ['certificates', 'yes'],
  ['images', 'yes'],
  ['instances', 'unknown'],
  ['projects', 'unknown'],
  ['one that is not listed', 'unknown'],
])('if the collector "%s" fails: %s', (collector, answer) => {
  expect(ask({ lxd: lxd(), ceph: ceph() }, 'a', [collector]).answer).toBe(answer);
});
