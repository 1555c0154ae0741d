import { describe, expect, test } from 'vitest';
import { ask, ceph, health, instance, lxd, member, monitors, names, node, osd, pinned, pool, texts } from './asking.ts';

const askCeph = (facts: object, name = 'a') => ask({ lxd: lxd(), ceph: ceph(facts) }, name);

/** Two OSDs on each host. Changes are by id. */
const osdsOn = (hosts: readonly string[], changes: Readonly<Record<number, object>> = {}) =>
  hosts.flatMap((name, index) => [2 * index, 2 * index + 1].map((id) => osd(id, name, changes[id])));

const six = [...names, 'd', 'e', 'f'];
const [down, out, gone] = [{ up: false }, { in: false }, { up: false, in: false }];
const undersized = { degraded: 8, undersized: 8 };
const erasure = { redundancy: { kind: 'erasure', data: 4, coding: 2 }, size: 6, minSize: 5 };
const inRack = (rack: string) => ({ place: new Map([['rack', rack]]) });
const inBucket = (bucket: string) => ({ place: new Map([['host', bucket]]) });

test.each([
  ['needs all copies', osdsOn(names), pool({ minSize: 3 }), 'no'],
  ['has an OSD down elsewhere', osdsOn(names, { 2: down }), pool({}, undersized), 'no'],
  ['does not show that yet', osdsOn(names, { 2: down }), pool(), 'no'],
  ['has an OSD down on the member', osdsOn(names, { 0: down }), pool({}, undersized), 'yes'],
  ['also recovers', osdsOn(names, { 0: down }), pool({}, { ...undersized, recovery_wait: 1 }), 'no'],
  ['is degraded with all OSDs up', osdsOn(names), pool({}, { degraded: 8 }), 'no'],
  ['is undersized without a visible reason', osdsOn(names), pool({}, undersized), 'no'],
  ['has recovered from the loss of an OSD', osdsOn(names, { 2: gone }), pool(), 'yes'],
  ['has lost a host for good', osdsOn(names, { 2: gone, 3: gone }), pool({}, undersized), 'no'],
  ['has a copy to spare', osdsOn(six, { 2: down }), pool({ size: 4 }, undersized), 'yes'],
  ['has used its spare copy', osdsOn(six, { 2: down, 4: down }), pool({ size: 4 }, undersized), 'no'],
  ['is remapped', osdsOn(names, { 0: out }), pool({}, { remapped: 2 }), 'no'],
  ['uses another class', osdsOn(names, { 2: { ...down, deviceClass: 'hdd' } }), pool(), 'yes'],
  ['is degraded on other hosts only', osdsOn(['b', 'c', 'd']), pool({}, { degraded: 8 }), 'no'],
  ['spreads its copies over OSDs', osdsOn(names), pool({ failureDomain: 'osd' }), 'no'],
  ['has one chunk on each host', osdsOn(six), pool(erasure), 'yes'],
  ['has two chunks on each host', osdsOn(names), pool({ ...erasure, copiesPerDomain: 2 }), 'no'],
  ['can lose both of them', osdsOn(names), pool({ ...erasure, copiesPerDomain: 2, minSize: 4 }), 'yes'],
  ['has two CRUSH hosts on the member', osdsOn(names, { 0: inBucket('a1'), 1: inBucket('a2') }), pool(), 'no'],
  [
    'has an OSD down in the rack of the member',
    osdsOn(six, { 0: inRack('r'), 1: inRack('r'), 2: { ...inRack('r'), ...down } }),
    pool({ failureDomain: 'rack' }, undersized),
    'yes',
  ],
  ['is inactive', osdsOn(names), pool({ inactivePgs: 1 }), 'no'],
  ['is inconsistent', osdsOn(names), pool({ inconsistentPgs: 1 }), 'no'],
  ['is laggy', osdsOn(names), pool({}, { laggy: 1 }), 'no'],
  ['has no states', osdsOn(names), pool({ pgStates: undefined }), 'unknown'],
])('a pool that %s', (_, osds, layout, answer) => {
  expect(askCeph({ osds, pools: [layout] }).answer).toBe(answer);
});

test('a recovery does not matter for a member without OSDs of the pool', () => {
  const osds = [...osdsOn(['b', 'c', 'd']), osd(9, 'a', { deviceClass: 'hdd' })];
  expect(askCeph({ osds, pools: [pool({}, { degraded: 8 })] }).answer).toBe('yes');
});

test('neither an evacuation nor a muted warning hides a recovery', () => {
  const members = names.map((name) => member(name, name === 'a' ? { status: 'evacuated' } : {}));
  const recovering = ceph({ pools: [pool({}, { degraded: 40 })], ...health({ muted: [{ name: 'PG_DEGRADED' }] }) });
  expect(texts(ask({ lxd: lxd({ members }), ceph: recovering }))).toEqual([
    'no',
    'the pool vms has 40 degraded placement groups',
  ]);
});

test('only the pool that would stop is named', () => {
  expect(texts(askCeph({ pools: [pool(), pool({ name: 'scratch', size: 2 })] }))).toEqual([
    'no',
    'the pool scratch could be left with 1 of 2 copies, and needs 2 (min_size)',
  ]);
});

test.each(['min_size', 'failure_domain'])('an unknown %s is no yes, and its key is named', (key) => {
  const knownLayout = key === 'min_size' ? { minSize: undefined } : { failureDomain: undefined };
  const { answer, reasons } = askCeph({ osds: osdsOn(names), pools: [pool({ knownLayout })] });
  expect([answer, reasons[0]?.remedy]).toEqual(['unknown', expect.stringContaining(`pool_defaults.${key}`)]);
});

test('the failure domain does not matter with one OSD on each host', () => {
  expect(askCeph({ pools: [pool({ failureDomain: undefined })] }).answer).toBe('yes');
});

test.each([
  [['a', 'b'], [], 'no'],
  [['a', 'b', 'c', 'd'], [], 'yes'],
  [['a', 'b', 'c', 'd'], ['d'], 'no'],
  [names, ['b'], 'no'],
  [names, ['a'], 'yes'],
])('monitors on %j, of which %j are down: %s', (hosts, stopped, answer) => {
  expect(askCeph({ mons: monitors(hosts, stopped) }).answer).toBe(answer);
});

test('the last manager', () => {
  expect(texts(askCeph({ mgrs: [{ name: 'x', member: 'a', active: true }] }))).toEqual([
    'no',
    'Ceph would have 0 of 1 managers, and needs 1',
  ]);
});

test('one standby MDS cannot take over two file systems', () => {
  const mdss = [
    ...['one', 'two'].map((name) => ({ name, member: 'a', filesystem: name, rank: 0 })),
    { name: 'standby', member: 'b' },
  ];
  expect(texts(askCeph({ filesystems: ['one', 'two'], mdss }))).toEqual([
    'no',
    'CephFS as a whole would have 1 of 3 MDS daemons, and needs 2',
  ]);
});

const check = (name: string, details: readonly string[] = []) => [{ name, level: 'warn', details }];

test.each([
  [{ flags: ['noout', 'norebalance', 'noscrub'] }, 'yes'],
  [{ flags: ['noup'] }, 'no'],
  [{ flags: ['nodown'] }, 'no'],
  [{ checks: check('RECENT_CRASH') }, 'yes'],
  [{ checks: check('PG_NOT_DEEP_SCRUBBED') }, 'yes'],
  [{ muted: check('OSD_FULL') }, 'no'],
  [{ checks: check('OSD_FLAGS', ['host a has flags noout']) }, 'yes'],
  [{ checks: check('OSD_FLAGS', ['host a has flags noin']) }, 'no'],
  [{ checks: check('OSD_FLAGS') }, 'unknown'],
  [{ unfoundObjects: 1 }, 'no'],
  [{ slowOps: new Map([['osd.1', 3]]) }, 'no'],
  [{ slowOps: new Map([['osd.0', 3]]) }, 'yes'],
])('the health %j: %s', (more, answer) => {
  expect(askCeph(health(more)).answer).toBe(answer);
});

test('old data prove nothing', () => {
  expect(askCeph({ staleReasons: ['frozen'] }).answer).toBe('unknown');
  expect(texts(askCeph({ staleReasons: ['no_quorum'], quorum: 'no' }))).toEqual(['no', 'Ceph has no quorum']);
});

describe('daemons in instances', () => {
  const inInstances = (create: typeof instance, layout: object, mons = monitors(['mon1', 'mon2', 'mon3'])) => {
    const instances = names.flatMap((on, index) => [create(`osd-${on}`, on), create(`mon${index + 1}`, on)]);
    const osds = names.map((on, index) => osd(index, `osd-${on}`));
    return ask({ node, lxd: lxd({ instances }), ceph: ceph({ osds, mons, pools: [pool(layout)] }) });
  };

  test('stop with their member', () => {
    expect(inInstances(pinned, {})).toMatchObject({ answer: 'yes', stops: ['p/osd-a', 'p/mon1'] });
    expect(inInstances(pinned, { minSize: 3 }).answer).toBe('no');
    expect(inInstances(pinned, {}, monitors(['mon1', 'mon2'])).answer).toBe('no');
  });

  test('or move with it', () => {
    const { answer, notes } = inInstances(instance, { minSize: 3 }, monitors(['mon1', 'mon2']));
    expect([answer, ...notes.map(({ text }) => text)]).toEqual([
      'yes',
      'Ceph may pause during the move of mon.mon1',
      'the pool vms may pause while its OSDs move',
    ]);
    expect(inInstances(instance, {}, monitors(['mon1', 'mon2', 'mon3'], ['mon3'])).answer).toBe('no');
  });

  test('two hosts of Ceph on one member are lost together, also if only their addresses match', () => {
    const nicsWith = (address: string) => ({ nics: [{ addresses: [address], externalRoutes: [] }] });
    const instances = ['a', 'a', 'b'].map((on, index) => pinned(`c${index}`, on, nicsWith(`10.0.0.${index}`)));
    const osds = instances.map((_, index) => osd(index, `host${index}`, { address: `10.0.0.${index}` }));
    const answers = names.map((name) => ask({ lxd: lxd({ instances }), ceph: ceph({ osds }) }, name).answer);
    expect(answers).toEqual(['no', 'yes', 'yes']);
  });

  test('have already stopped after the evacuation', () => {
    const members = names.map((name) => member(name, name === 'a' ? { status: 'evacuated' } : {}));
    const instances = names.map((on) => pinned(`osd-${on}`, on, on === 'a' ? { state: 'stopped' } : {}));
    const osds = names.map((on, index) => osd(index, `osd-${on}`, { up: on !== 'a' }));
    const observed = { lxd: lxd({ members, instances }), ceph: ceph({ osds, pools: [pool({}, undersized)] }) };
    expect(ask(observed).answer).toBe('yes');
  });
});

test('any one host with an unknown name may be the member, unless the configuration says otherwise', () => {
  const osds = osdsOn(['x', 'y', 'z']);
  const observed = { lxd: lxd(), ceph: ceph({ osds, pools: [pool({ minSize: 3 })] }) };
  expect(askCeph({ osds }).answer).toBe('yes');
  expect(ask(observed).reasons).toMatchObject([{ isUnknown: true, remedy: expect.stringContaining('x, y and z') }]);
  expect(ask(observed, 'a', { servers: { x: 'outside', y: 'outside', z: 'outside' } }).answer).toBe('yes');
});

test('a host name can have a domain', () => {
  const osds = osdsOn(names.map((name) => `${name.toUpperCase()}.example.net`));
  expect(askCeph({ osds, pools: [pool({ minSize: 3 })] }).answer).toBe('no');
});

describe('the address of a monitor', () => {
  const members = names.map((name, i) => member(name, { url: `https://10.0.0.${i}:8443` }));
  const [cluster, storage, other] = ['10.0.0', '10.1.0', '10.2.0'];

  // The monitors really run on a, b and c.
  test.each([
    ['belongs to its member', 'abc', cluster, storage, 'yes'],
    ['is on a separate network', 'abc', storage, storage, 'yes'],
    ['is not on the network of the OSDs', 'abc', other, storage, 'yes'],
    ['belongs to a container with its own host name', 'xyz', storage, storage, 'yes'],
    ['belongs to another member', 'acb', cluster, storage, 'unknown'],
    ['belongs to the OSDs of another host', 'acb', storage, storage, 'unknown'],
    ['differs from that of a monitor with the same host name', 'acc', other, storage, 'unknown'],
  ])('%s', (_, hosts, monitorNetwork, osdNetwork, answer) => {
    const mons = monitors(names).mons.map((mon, i) => ({
      ...mon,
      member: hosts[i],
      address: `${monitorNetwork}.${i}`,
    }));
    const osds = names.map((name, i) => osd(i, name, { address: `${osdNetwork}.${i}` }));
    expect(ask({ lxd: lxd({ members }), ceph: ceph({ osds, mons: { majority: 2, mons } }) }, 'b').answer).toBe(answer);
  });
});
