import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { listLayers } from '../../src/model/watching/layers.ts';
import { targetsOf } from '../checks/judging.ts';
import { type ObservedCluster, viewOf } from '../insights/targets.ts';
import { ask, ceph, host, instance, lxd, member, monitors, names, node, osd, pinned, pool, texts } from './asking.ts';

test('a yes lists its conditions with their numbers, and what belongs to the member', () => {
  expect(ask({ node, lxd: lxd({ instances: [instance('www', 'a')] }), ceph: ceph() })).toEqual({
    member: 'a',
    answer: 'yes',
    reasons: [],
    conditions: [
      { kind: 'quorum', text: 'rackwatch reaches 2 of 2 other members, and none is in maintenance' },
      { kind: 'quorum', text: 'the cluster database keeps 2 of 3 voters, and needs 2' },
      { kind: 'quorum', text: 'Ceph keeps 2 of 3 monitors, and needs 2' },
      {
        kind: 'storage',
        text: 'the pool vms keeps 2 of 3 copies, and needs 2 (min_size); no placement group is recovering',
      },
      { kind: 'instances', text: '1 instance can move to b and c' },
      { kind: 'instances', text: 'the other members have enough memory, with 107.0 GiB to spare' },
    ],
    notes: [],
    stops: [],
    moves: [{ instance: 'p/www', to: ['b', 'c'] }],
    unrequestedStops: [],
    units: ['server.a', 'osd.0', 'mon.a', 'instance.p.www'].map((thing) => ({ thing, works: true })),
    identity: expect.any(Object),
  });
});

test('the order of things does not matter', async () => {
  const instances = names.map((name, index) => instance(`i${index}`, name));
  const answer = ask({ lxd: lxd({ instances }), ceph: ceph() });
  await fc.assert(
    fc.property(fc.shuffledSubarray(instances, { minLength: instances.length }), (shuffled) => {
      expect(ask({ lxd: lxd({ instances: shuffled }), ceph: ceph() })).toEqual(answer);
    }),
    { numRuns: 6 },
  );
});

describe('notes', () => {
  test('a fault that the reboot cannot make worse', () => {
    const { answer, notes } = ask({ node, lxd: lxd({ instances: [instance('game', 'b', { state: 'stopped' })] }) });
    expect([answer, notes]).toMatchObject(['yes', [{ check: 'InstanceDown', thing: 'instance.p.game' }]]);
  });

  test('the running operations of the member', () => {
    const operations = names.map((name) => ({ member: name, description: `Backup on ${name}`, startedAt: -120 }));
    const { answer, notes } = ask({ node, lxd: lxd({ operations }) });
    const text = 'the operation "Backup on a" has been running on a for 2 minutes';
    expect([answer, notes]).toEqual(['yes', [{ text }]]);
    expect(ask({ node, lxd: lxd({ operations: undefined }) }).notes).toEqual([
      { text: 'the running operations are unknown' },
    ]);
  });
});

describe('members', () => {
  const five = [...names, 'd', 'e'];
  const withStatus = (all: readonly string[], status: string) =>
    lxd({ members: all.map((name) => member(name, name === 'b' ? { status } : {})) });

  test('a member that is offline counts as lost', () => {
    expect(texts(ask({ lxd: withStatus(names, 'offline') }))).toEqual([
      'no',
      'the cluster database would have 1 of 3 voters, and needs 2',
    ]);
    expect(ask({ lxd: withStatus(five, 'offline') }).answer).toBe('yes');
  });

  test('the OSDs of an offline member count as down before Ceph knows it', () => {
    const { reasons } = ask({ lxd: withStatus(five, 'offline'), ceph: ceph({ mons: monitors(five) }) });
    expect(reasons).toMatchObject([{ thing: 'cephpool.vms', remedy: expect.stringContaining('start osd.1') }]);
  });

  test.each(['evacuated', 'evacuating', 'restoring'])('no other member while one is %s', (status) => {
    expect(texts(ask({ lxd: withStatus(five, status) }))).toEqual(['no', `b is ${status}`]);
  });

  test.each([
    ['evacuated', 'yes'],
    ['evacuating', 'no'],
    ['offline', 'yes'],
    ['blocked', 'yes'],
  ])('the member itself is %s: %s', (status, answer) => {
    expect(ask({ lxd: withStatus(names, status), ceph: ceph() }, 'b').answer).toBe(answer);
  });

  test('a silent member may just have failed', () => {
    const hosts = five.map((name) => ({ ...host(name), up: name !== 'b' }));
    const members = five.map((name) => member(name));
    expect(texts(ask({ lxd: lxd({ hosts, members }) }))).toEqual(['unknown', 'b does not answer']);
  });

  test('either of two members can be rebooted, because LXD hands the role of its only voter over', () => {
    const members = [
      // A control plane needs three members with its role.
      member('a', { roles: ['database-leader', 'database', 'control-plane'] }),
      member('b', { roles: ['database-standby'] }),
    ];
    expect(['a', 'b'].map((name) => texts(ask({ lxd: lxd({ members }) }, name)))).toEqual([['yes'], ['yes']]);
  });

  test('a single server can be rebooted and stops everything, unless it shares its Ceph cluster', () => {
    const alone = lxd({ members: [member('a')], instances: [instance('www', 'a')] });
    const own = ceph({ osds: [osd(0, 'a')], pools: [pool({ size: 1, minSize: 1 })], mons: monitors(['a']) });
    const answer = ask({ lxd: alone, ceph: own });
    expect([texts(answer), answer.stops]).toEqual([['yes'], ['p/www']]);
    expect(ask({ lxd: alone, ceph: ceph({ pools: [pool({ minSize: 3 })] }) }).answer).toBe('no');
  });
});

describe('instances', () => {
  test('an evacuation moves the root disk from any pool, and no other local one', () => {
    const instances = [instance('dns', 'a', { pools: ['local'] }), instance('db', 'a', { pools: ['root', 'local'] })];
    const { answer, moves, stops } = ask({ lxd: lxd({ instances }) });
    expect([answer, moves.map((move) => move.instance), stops]).toEqual(['yes', ['p/dns'], ['p/db']]);
  });

  test('what still runs on an evacuated member stops', () => {
    const members = names.map((name) => member(name, name === 'a' ? { status: 'evacuated' } : {}));
    expect(ask({ lxd: lxd({ members, instances: [instance('www', 'a')] }) }).stops).toEqual(['p/www']);
  });

  const www = instance('www', 'a', { kind: 'virtual-machine', pools: ['local'], nics: [] });
  const nics = [{ network: 'lan', addresses: [], externalRoutes: [] }];
  const withoutZfs = [{ name: 'local', driver: 'lvm', shared: false }];
  const onB = (facts: object) => names.map((name) => host(name, name === 'b' ? facts : {}));

  test.each([
    [
      { hosts: names.map((name) => host(name, {}, 64)), pools: withoutZfs },
      'the other members lack memory for the instances of a',
    ],
    [{ members: names.map((name) => member(name, { scheduling: 'manual' })) }, 'no other member may run p/www'],
    [{ hosts: onB({ failedPools: [{ name: 'local', member: 'b' }] }) }, 'pool local, which is unavailable on b'],
    [{ hosts: onB({ failedPools: [{ name: 'local', managementError: 'refused' }] }) }, 'which cannot be managed'],
    [{ hosts: onB({ failedNetworks: [{ name: 'lan', project: 'p', member: 'b' }] }) }, 'is not started on b'],
  ])('no destination: %#', (change, text) => {
    const instances = [{ ...www, nics }];
    expect(texts(ask({ lxd: lxd({ ...change, instances }) }))).toEqual(['no', expect.stringContaining(text)]);
    expect(ask({ lxd: lxd({ ...change, instances: [pinned('www', 'a', { nics })] }) }).answer).toBe('yes');
  });

  test.each([
    [{ northdStalledSinceMs: -120_000 }, 'no'],
    [{ northdStalledSinceMs: 0, hasChangesOfUnknownAge: true }, 'unknown'],
    [{ stalledControllers: [{ member: 'b', sinceMs: 0 }] }, 'no'],
    [{ stalledControllers: [{ member: 'a', sinceMs: 0 }] }, 'yes'],
  ])('a move needs OVN: %j', (facts, answer) => {
    expect(ask({ lxd: lxd({ instances: [www] }), ovn: [{ facts }] }).answer).toBe(answer);
  });

  test('a placement scriptlet hides the destination', () => {
    expect(ask({ lxd: lxd({ instances: [www], placementScriptlet: true }) }).answer).toBe('unknown');
  });
});

describe('what is not read', () => {
  test('the members of the cluster', () => {
    expect(texts(ask({ ceph: ceph() }))).toEqual(['unknown', 'the servers are unknown']);
  });

  test('the networks, which show the layers', () => {
    expect(texts(ask({ lxd: lxd({ networks: undefined }) }))).toEqual(['unknown', 'the networks are unknown']);
  });

  test.each(['ceph', 'linstor'] as const)('the layer %s, unless it is declared', (layer) => {
    const observed = { node, lxd: lxd({ pools: [{ name: 'remote', driver: layer, shared: true }] }) };
    const { answer, reasons } = ask(observed);
    expect([answer, reasons[0]?.remedy]).toEqual(['unknown', expect.stringContaining(`${layer} to not_monitored`)]);
    const layers = listLayers(viewOf(observed), { sources: ['lxd'], notMonitored: [layer] });
    expect(ask(observed, 'a', { layers })).toMatchObject({
      answer: 'yes',
      notes: [{ text: expect.stringContaining(`not_monitored lists ${layer}`) }],
    });
  });

  test.each([
    ['certificates', 'yes'],
    ['images', 'yes'],
    ['instances', 'unknown'],
    ['projects', 'unknown'],
  ])('the collector %s: %s', (collector, answer) => {
    const observed: ObservedCluster = { lxd: lxd(), ceph: ceph() };
    const targets = targetsOf(observed).map((one) =>
      one.target === 'cluster' ? { ...one, failed: [collector] } : one,
    );
    expect(ask(observed, 'a', { targets }).answer).toBe(answer);
  });

  test('a Ceph cluster that has just stopped answering', () => {
    const silent = ceph().map((target) => ({ ...target, up: false }));
    expect(texts(ask({ lxd: lxd(), ceph: silent }))).toEqual(['unknown', 'ceph does not answer']);
  });

  test('no BMC is needed', () => {
    const bmc = names.map((name) => ({ target: name, up: false, facts: { member: name, powerOn: true } }));
    expect(ask({ lxd: lxd(), bmc }).answer).toBe('yes');
  });
});
