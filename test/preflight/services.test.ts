import { describe, expect, test } from 'vitest';
import { preparePreflight } from '../../src/preflight/preflight.ts';
import type { GivenInput } from '../checks/judging.ts';
import { inputOf } from '../checks/judging.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { host, instance, lxd, names, node, pinned, texts } from './asking.ts';

const ask = (observed: ObservedCluster, given: GivenInput = {}) => preparePreflight(inputOf(observed, given))('a');

/** The instances s1, s2 and s3, one on each member. */
const instances = names.map((on, index) => pinned(`s${index + 1}`, on));
const onEach = { lxd: lxd({ instances }) };

describe('routers', () => {
  const peer = (role: string, name: string, isUp = true) => ({
    ...{ vrf: 'default', name, role, established: isUp },
    families: { ipv4: isUp },
  });
  const routers = (...facts: readonly object[]) => facts.map((one, index) => ({ target: `s${index + 1}`, facts: one }));

  test('the only router must move, or the answer is no', () => {
    const { reasons } = ask({ ...onEach, frr: routers({}) });
    expect(reasons).toMatchObject([
      { text: 'the cluster would have 0 of 1 routers, and needs 1', remedy: expect.stringContaining('let s1 move') },
    ]);
    expect(ask({ node, lxd: lxd({ instances: [instance('s1', 'a')] }), frr: routers({}) })).toMatchObject({
      answer: 'yes',
      notes: [{ text: 'the cluster may pause during the move of s1' }],
    });
  });

  const vrrp = (state: string) => ({
    vrrp: [{ vrid: 1, afi: 'ipv4', addresses: ['192.0.2.1'], state, master: state === 'Master' }],
  });

  test.each([
    ['BGP', {}, { daemons: [{ name: 'bgpd', up: false }] }],
    ['a provider', { peers: [peer('transit', 'x')] }, { peers: [peer('transit', 'x', false)] }],
    ['a session with a member', { peers: [peer('host', 'b')] }, { peers: [peer('host', 'b', false)] }],
    ['a virtual address', vrrp('Master'), vrrp('Initialize')],
  ])('the last router with %s', (_, working, failed) => {
    const answerFor = (...facts: readonly object[]) => ask({ ...onEach, frr: routers(...facts) }).answer;
    expect([answerFor(working, failed), answerFor(failed, working), answerFor(failed, failed)]).toEqual([
      'no',
      'yes',
      'yes',
    ]);
  });

  test('the last router with a route', () => {
    const missingRoutes = [{ router: 's2', prefix: '192.0.2.0/24' }];
    expect(ask({ ...onEach, frr: routers({}, {}) }, { missingRoutes }).answer).toBe('no');
  });

  test('a member needs no session while it is off', () => {
    expect(ask({ ...onEach, frr: routers({ peers: [peer('host', 'a')] }, {}) }).answer).toBe('yes');
  });

  test('a silent router may be the last one that works, or may not work', () => {
    const silent = (...targets: string[]) =>
      routers({}, {}, {}).map((router) => ({ ...router, up: !targets.includes(router.target) }));
    const answers = [['s1'], ['s2'], ['s2', 's3']].map((targets) => ask({ ...onEach, frr: silent(...targets) }).answer);
    expect(answers).toEqual(['unknown', 'yes', 'unknown']);
  });

  test('routers with other names need their instance, or the configuration', () => {
    const edge = (facts: object) => ({ ...onEach, frr: ['e1', 'e2'].map((target) => ({ target, facts })) });
    expect(ask(edge({})).reasons).toMatchObject([
      { isUnknown: true, remedy: 'name the server of e1 and e2 in insights.survival.servers' },
    ]);
    expect(ask(edge({}), { servers: { e1: 'a', e2: 'outside' } }).answer).toBe('yes');
    expect(ask(edge({ instance: { project: 'p', name: 's1' } })).answer).toBe('no');
  });
});

test('the last instance of an anycast address, also if the others were stopped on purpose', () => {
  const nics = [{ addresses: [], externalRoutes: ['203.0.113.53/32'] }];
  const stopped = { nics, state: 'stopped', lastPowerRunning: false };
  expect(texts(ask({ lxd: lxd({ instances: [pinned('s1', 'a', { nics }), pinned('s2', 'b', stopped)] }) }))).toEqual([
    'no',
    'the address 203.0.113.53/32 would have 0 of 2 instances, and needs 1',
  ]);
});

test('the last DNS server that answers a zone correctly', () => {
  const server = (name: string, zones: Readonly<Record<string, boolean>>) => ({
    target: `authoritative p/${name}`,
    facts: {
      server: { project: 'p', name, member: '', role: 'authoritative', group: 'authoritative', hasAnswered: true },
      isCorrectByDomain: new Map(Object.entries(zones)),
    },
  });
  const dns = [server('s1', { one: true, two: false }), server('s2', { one: false, two: true })];
  expect(ask({ ...onEach, dns }).reasons).toMatchObject([{ thing: 'zone.authoritative.one' }]);
});

test.each(['unbound', 'nsd'])('the last %s that answers', (source) => {
  const programs = (...states: boolean[]) =>
    states.map((answers, index) => ({
      target: `p/s${index + 1}`,
      facts: { answers, service: { project: 'p', name: `s${index + 1}`, member: '' } },
    }));
  const answers = [false, true].map((other) => ask({ ...onEach, [source]: programs(true, other) }).answer);
  expect(answers).toEqual(['no', 'yes']);
});

describe('HAProxy', () => {
  const balancer = (name: string, servers: Readonly<Record<string, boolean>>, address = '') => ({
    target: `p/${name}`,
    facts: {
      answers: true,
      service: { project: 'p', name, member: '' },
      servers: Object.entries(servers).map(([server, isUp]) => ({ backend: 'www', name: server, address, isUp })),
    },
  });

  test.each([
    ['the last load balancer', [balancer('s1', { s2: true })], 'no'],
    ['the last one that reaches a server', [balancer('s1', { s3: true }), balancer('s2', { s3: false })], 'no'],
    ['the last server', [balancer('s2', { s1: true, s3: false })], 'no'],
    ['one of two of each', ['s1', 's2'].map((name) => balancer(name, { s1: true, s3: true })), 'yes'],
    ['a server outside the cluster', [balancer('s2', { cloud: true })], 'yes'],
    ['a server on each load balancer', ['s1', 's2'].map((name) => balancer(name, { cache: true }, '127.0.0.1')), 'yes'],
  ])('%s', (_, haproxy, answer) => {
    expect(ask({ ...onEach, haproxy }).answer).toBe(answer);
  });

  test('a configured minimum applies', () => {
    const overrides = [{ component: 'backend', name: 'p/www', minimum: 2 }] as const;
    expect(ask({ ...onEach, haproxy: [balancer('s2', { s1: true, s3: true })] }, { overrides }).answer).toBe('no');
  });
});

describe('OVN', () => {
  const askOvn = (facts: object) => ask({ lxd: lxd(), ovn: [{ facts }] });
  const server = (address: string, model = 'clustered') => ({ server: address, up: true, connected: true, model });
  const southbound = (...servers: readonly object[]) => askOvn({ databases: [{ db: 'southbound', servers }] });

  test('relays of a database have no vote', () => {
    const relays = ['a:16642', 'a:26642'].map((address) => server(address, 'relay'));
    expect(texts(southbound(...names.map((name) => server(`${name}:6642`)), ...relays))).toEqual(['yes']);
  });

  test('instances could not start again while a database has no quorum', () => {
    const cutOff = names.map((name) => ({ ...server(`${name}:6642`), connected: false }));
    expect(southbound(...cutOff).reasons).toMatchObject([
      { when: 'now', text: 'the southbound database has 0 of 3 servers, and needs 2' },
    ]);
  });

  test.each([
    ['a', ['unknown']],
    ['c', ['no', 'the southbound database would have 1 of 3 servers, and needs 2']],
  ])('a server of another cluster, on %s, is no part of the majority', (stray, expected) => {
    const split = names.map((name) => ({ ...server(`${name}:6642`), clusterId: name === stray ? 'other' : 'first' }));
    expect(texts(southbound(...split))).toEqual([...expected, expect.stringContaining('belong to different clusters')]);
  });

  test('two leaders with one cluster id prove no majority', () => {
    const split = names.map((name) => ({ ...server(`${name}:6642`), clusterId: 'first', leader: name !== 'a' }));
    expect(texts(southbound(...split))).toEqual(['unknown', expect.stringContaining('have two leaders')]);
  });

  test('a source that returns no gateways has not read OVN', () => {
    const networks = [{ project: 'default', name: 'lan', kind: 'ovn' }];
    expect(texts(ask({ lxd: lxd({ networks }), ovn: [{ facts: { databases: [] } }] }))).toEqual([
      'unknown',
      'the state of OVN is unknown',
    ]);
  });

  test('one configured server does not show the majority of its cluster', () => {
    expect(texts(southbound(server('b:6642')))).toEqual([
      'unknown',
      'the members of the southbound cluster are unknown',
    ]);
    expect(['a', 'b'].map((name) => southbound(server(`${name}:6642`, 'standalone')).answer)).toEqual(['no', 'yes']);
  });

  test('a network whose only gateway is there', () => {
    const active = { chassis: 'ca', member: 'a' };
    const gateways = [{ network: 'lxd-net4', logicalPort: 'p', active, candidates: [{ ...active, priority: 1 }] }];
    expect(texts(askOvn({ gateways }))).toEqual([
      'no',
      'the network lxd-net4 would have 0 of 1 gateway chassis, and needs 1',
    ]);
  });

  test('the last backend of a load balancer', () => {
    const network = 'lxd-net4';
    const facts = {
      virtualServices: [{ network, vip: '192.0.2.1:80', protocol: 'tcp', backends: ['x:80', 'y:80'], online: 1 }],
      backends: [{ network, backend: 'x:80', instanceUuid: 'u' }],
      failedBackends: [{ network, backend: 'y:80', protocol: 'tcp', state: 'offline' }],
    };
    expect(ask({ lxd: lxd({ instances: [pinned('x', 'a', { uuid: 'u' })] }), ovn: [{ facts }] }).answer).toBe('no');
  });

  test('only the tunnels between the remaining members matter', () => {
    const answers = ['a', 'c'].map((peer) => askOvn({ tunnels: [{ member: 'b', peer, up: false }] }).answer);
    expect(answers).toEqual(['yes', 'no']);
  });
});

describe('links', () => {
  const withLinks = (role: string, isUp: (name: string) => boolean, cabled: readonly string[] = names) => {
    const link = (name: string) => ({
      ...{ member: name, device: 'bond0', role, up: isUp(name), ports: [] },
      addresses: [`10.0.0.${names.indexOf(name) + 1}/24`],
    });
    return ask({
      lxd: lxd({ hosts: names.map((name) => host(name, { links: cabled.includes(name) ? [link(name)] : [] })) }),
    });
  };

  test('only the mesh links between the remaining members matter', () => {
    expect(withLinks('mesh', () => false, ['b', 'c']).answer).toBe('no');
    expect(withLinks('mesh', () => false, ['a', 'b']).answer).toBe('yes');
  });

  test('the last link of a role', () => {
    expect(withLinks('wan', (name) => name === 'a').answer).toBe('no');
    expect(withLinks('wan', (name) => name !== 'b').answer).toBe('yes');
  });
});
