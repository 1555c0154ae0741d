import { expect, test } from 'vitest';
import type { ObservedCluster } from '../../insights/targets.ts';
import { findingsOf } from '../judging.ts';

const serviceFindings = (observed: ObservedCluster, nowMs = 0) =>
  findingsOf(observed, { nowMs }).filter(({ part }) => part === 'services');

const server = (name: string, role: string, answers: boolean, correct: object = {}, serial = 1) => ({
  target: `${role} ${name}`,
  facts: {
    server: { project: 'infra', name, member: 'm1', role, hasAnswered: answers },
    serials: new Map([['z', { serial, sinceMs: 0 }]]),
    isCorrectByDomain: new Map(Object.entries(correct)),
  },
});

const find = (servers: readonly object[], nowMs = 0) =>
  serviceFindings({ dns: servers as [] }, nowMs).map(({ state, text }) => `${state}: ${text}`);

test.each<[string, readonly object[], readonly string[]]>([
  ['all answer', [server('a', 'resolver', true), server('b', 'resolver', true)], []],
  [
    'one is silent',
    [server('a', 'resolver', true), server('b', 'resolver', false, { z: false })],
    ['degraded: the resolver DNS server b does not answer'],
  ],
  [
    'all of one role are silent',
    [server('a', 'resolver', false), server('b', 'resolver', false), server('c', 'authoritative', true)],
    ['broken: the resolver DNS server a does not answer', 'broken: the resolver DNS server b does not answer'],
  ],
  [
    'one of two anycast addresses',
    [server('192.0.2.1', 'anycast', true), server('192.0.2.2', 'anycast', false)],
    ['broken: the anycast address 192.0.2.2 does not answer'],
  ],
  [
    'a wrong answer',
    [server('a', 'authoritative', true, { z: false, y: true }), server('b', 'authoritative', true, { z: true })],
    ['degraded: a answers z incorrectly'],
  ],
  [
    'a zone that has expired on all servers',
    [server('a', 'authoritative', true, { z: false, y: true }), server('b', 'authoritative', true, { z: false })],
    ['broken: a answers z incorrectly', 'broken: b answers z incorrectly'],
  ],
  [
    'a name that no resolver finds',
    [server('a', 'resolver', true, { z: false })],
    ['degraded: a answers z incorrectly'],
  ],
])('DNS: %s', (_name, servers, expected) => {
  expect(find(servers)).toEqual(expected);
});

test('an old zone has five minutes to be transferred', () => {
  const servers = [server('a', 'authoritative', true), server('b', 'authoritative', true, {}, 2)];
  expect(find(servers, 299_000)).toEqual([]);
  expect(find(servers, 301_000)).toEqual(['degraded: a answers z from an old version']);
});

test('a service without a running instance', () => {
  const searches = (up: boolean) => ({
    dns: [
      {
        up,
        facts: {
          instanceCounts: new Map([
            ['resolver', 0],
            ['authoritative', 0],
            ['anycast', 2],
          ]),
        },
      },
    ],
    unbound: [{ up, facts: { found: 0 } }],
    nsd: [{ up, facts: { found: 2 } }],
    haproxy: [{ up, facts: { found: 0 } }],
  });
  const none = (what: string) => `degraded: no running instance matches the rules for ${what}`;
  const texts = (up: boolean) => serviceFindings(searches(up)).map(({ state, text }) => `${state}: ${text}`);
  expect(texts(true)).toEqual([
    none('resolver DNS servers'),
    none('authoritative DNS servers'),
    none('unbound'),
    none('HAProxy'),
  ]);
  expect(texts(false).filter((text) => !text.startsWith('unknown: '))).toEqual([]);
});

test('a load balancer that reaches no server, while another one does', () => {
  const balancer = (name: string, www: boolean, blog: boolean) => ({
    facts: {
      service: { project: 'web', name, member: 'm1' },
      answers: true,
      servers: [
        { backend: 'www', name: 'www1', address: '', isUp: www },
        { backend: 'www', name: 'www2', address: '', isUp: false },
        { backend: 'blog', name: 'blog1', address: '', isUp: blog },
      ],
    },
  });
  const view = { haproxy: [balancer('haproxy1', false, false), balancer('haproxy2', true, false)] };
  expect(serviceFindings(view).map(({ member, state, text }) => [state, text, member])).toEqual([
    ['broken', 'the only server of the backend web/blog is down', undefined],
    ['degraded', 'haproxy1 reaches no server of the backend www', 'm1'],
    ['degraded', 'the server www1 of the backend web/www is down for some load balancers', undefined],
    ['degraded', 'the server www2 of the backend web/www is down', undefined],
  ]);
});

test('a load balancer address without a working backend', () => {
  const vip = (address: string, online: number) => ({
    ...{ network: 'lxd-net7', vip: address, protocol: 'tcp' },
    backends: ['10.0.0.2:443'],
    online,
  });
  const virtualServices = [vip('192.0.2.1:443', 0), vip('192.0.2.2:443', 1)];
  const find = (up: boolean) => serviceFindings({ ovn: [{ up, facts: { virtualServices } }] });
  expect(find(true)).toMatchObject([
    {
      check: 'OvnLoadBalancerDown',
      thing: 'balanced.192.0.2.1:443/tcp',
      state: 'broken',
      text: 'no backend of 192.0.2.1:443/tcp answers its health check',
    },
  ]);
  expect(find(false)).toEqual([]);
});

test('a program that does not answer its control channel', () => {
  const service = { project: 'infra', name: 'dns1', member: 'm1' };
  const view = {
    unbound: [
      { target: 'a', facts: { service, answers: false } },
      { target: 'b', facts: { service, answers: true } },
    ],
  };
  expect(serviceFindings(view)).toMatchObject([
    {
      check: 'UnboundDown',
      thing: 'program.unbound.infra.dns1',
      state: 'degraded',
      member: 'm1',
      text: 'unbound in dns1 does not answer its control channel',
    },
  ]);
});

test('a backend whose only server is down', () => {
  const service = { project: 'web', name: 'lb1', member: 'm1' };
  const server = (backend: string, name: string, isUp: boolean) => ({ backend, name, address: '', isUp });
  const servers = [
    server('shop', 's1', false),
    server('wiki', 's1', true),
    server('www', 's1', false),
    server('www', 's2', false),
  ];
  const view = { haproxy: [{ target: 'a', facts: { service, answers: true, servers } }] };
  expect(serviceFindings(view).map(({ state, text }) => `${state}: ${text}`)).toEqual([
    'broken: the only server of the backend web/shop is down',
    'broken: all servers of the backend web/www are down',
  ]);
});

test('an expired zone, and a silent NSD', () => {
  const service = { project: 'infra', name: 'dns1', member: '' };
  const view = {
    nsd: [
      { target: 'a', facts: { service, answers: true, expired: ['example.net'] } },
      { target: 'b', facts: { service: { ...service, name: 'dns2' }, answers: false } },
    ],
  };
  expect(serviceFindings(view).map(({ text }) => text)).toEqual([
    'NSD in dns2 does not answer its control channel',
    'example.net has expired in dns1',
  ]);
});

const balancer = (name: string, facts: object, project = 'web') => ({
  target: name,
  facts: { service: { project, name, member: 'm1' }, answers: true, ...facts },
});
const backendServer = (name: string, address: string, state: 'up' | 'down' | 'out') => ({
  backend: 'www',
  name,
  address,
  isUp: state === 'up',
  isAdminDown: state === 'out',
});
const texts = (...haproxy: readonly object[]) =>
  serviceFindings({ haproxy: haproxy as [] }).map(({ state, text }) => `${state}: ${text}`);

test('servers in maintenance serve no clients, but are not down', () => {
  const www = (...states: readonly ('up' | 'down' | 'out')[]) =>
    balancer('lb1', { servers: states.map((state, i) => backendServer(`s${i}`, `10.0.0.${i}`, state)) });
  expect(texts(www('up', 'up', 'out'))).toEqual([]);
  expect(texts(www('out', 'out'))).toEqual([
    'broken: all servers of the backend web/www are in maintenance or drained',
  ]);
  expect(texts(www('out', 'down'))).toEqual(['broken: all servers of the backend web/www are down']);
});

test('load balancers with backends of the same name at different addresses have two backends', () => {
  const balancerWith = (name: string, address: string, state: 'up' | 'down') =>
    balancer(name, { servers: [backendServer('a', address, state)] });
  expect(texts(balancerWith('office', '10.0.0.1', 'up'), balancerWith('public', '10.9.0.1', 'down'))).toEqual([
    'broken: the only server of the backend web/www of public is down',
  ]);
  expect(texts(balancerWith('lb1', '10.0.0.1', 'up'), balancerWith('lb2', '10.0.0.1', 'down'))).toEqual([
    'degraded: lb2 reaches no server of the backend www',
    'degraded: the server a of the backend web/www is down for some load balancers',
  ]);
  // Each load balancer has its own server at this address.
  expect(texts(balancerWith('lb1', '127.0.0.1', 'up'), balancerWith('lb2', '127.0.0.1', 'down'))).toEqual([
    'broken: the only server of the backend web/www of lb2 is down',
  ]);
  // The backend keeps its name, and thus its id, while the other load balancer does not answer.
  const silent = balancer('lb1', { answers: false, formerServers: [backendServer('a', '127.0.0.1', 'down')] });
  expect(texts(silent, balancerWith('lb2', '127.0.0.1', 'down'))).toEqual([
    'degraded: HAProxy in lb1 does not answer its control channel',
    'broken: the only server of the backend web/www of lb2 is down',
  ]);
});

test('faults of HAProxy itself', () => {
  const frontend = (name: string, isOpen: boolean, sessions = 1) => ({ name, isOpen, sessions, limit: 100 });
  expect(
    texts(
      balancer('lb1', {
        frontends: [frontend('', true, 91), frontend('shop', false), frontend('www', false), frontend('api', true, 90)],
        failedReloads: 1,
        oldWorkers: 6,
        servers: [{ ...backendServer('a', '10.0.0.1', 'up'), isAgentCheckFailing: true }],
      }),
      balancer('lb2', { frontends: [frontend('www', true)], oldWorkers: 5 }),
    ),
  ).toEqual([
    'broken: the frontend shop on lb1 is stopped and refuses clients',
    'degraded: the frontend www on lb1 is stopped and refuses clients',
    'degraded: HAProxy on lb1 has 91 of 100 connections',
    'degraded: HAProxy on lb1 rejects its new configuration',
    'info: 6 old workers of HAProxy on lb1 still run after reloads',
    'degraded: HAProxy on lb1 does not reach the agent of the server www/a',
  ]);
});

const dnsTexts = (nowMs: number, ...servers: readonly object[]) => find(servers, nowMs);
const nameServer = (name: string, facts: object, server: object = {}) => ({
  target: name,
  facts: { server: { project: '', name, member: '', role: 'authoritative', hasAnswered: true, ...server }, ...facts },
});
const zone = (serial: number, more: object = {}) => ({ serials: new Map([['z', { serial, sinceMs: 0, ...more }]]) });
const MINUTE = 60_000;

test('a server that is behind on a zone that changes every minute', () => {
  const busy = zone(40, { sinceMs: 10 * MINUTE, earlier: [{ serial: 34, sinceMs: 4 * MINUTE }] });
  const old = 'degraded: ns2 answers z from an old version';
  expect(dnsTexts(10 * MINUTE, nameServer('ns1', busy), nameServer('ns2', zone(30)))).toEqual([old]);
  // The version on ns2 is six minutes old.
  expect(dnsTexts(10 * MINUTE, nameServer('ns1', busy), nameServer('ns2', zone(34)))).toEqual([]);
});

test('a serial that decreased is reported until the other servers have the lower one', () => {
  const restored = nameServer('hidden', zone(50, { decreasedFrom: 129 }));
  expect(dnsTexts(6 * MINUTE, restored, nameServer('ns1', zone(129)))).toEqual([
    'degraded: the serial of z on hidden is lower than before (50 after 129), so other servers do not fetch this version',
  ]);
  expect(dnsTexts(4 * MINUTE, restored, nameServer('ns1', zone(129)))).toEqual([]);
  expect(dnsTexts(6 * MINUTE, restored, nameServer('ns1', zone(50)))).toEqual([]);
});

test('servers of different groups have independent versions', () => {
  const inside = nameServer('in', zone(5), { group: 0 });
  expect(dnsTexts(6 * MINUTE, inside, nameServer('out', zone(3000), { group: 1 }))).toEqual([]);
});

test('a server that only answers small and cached questions', () => {
  const resolver = (name: string, resolvesUncached: boolean) =>
    nameServer(name, {}, { role: 'resolver', resolvesUncached });
  expect(dnsTexts(0, nameServer('ns1', {}, { answersTcp: false }))).toEqual([
    'degraded: ns1 does not answer by TCP, so clients do not get large answers',
  ]);
  expect(dnsTexts(0, resolver('r1', false), resolver('r2', true))).toEqual([
    'degraded: r1 resolves only names that it has in its cache',
  ]);
  expect(dnsTexts(0, resolver('r1', false))).toEqual(['broken: r1 resolves only names that it has in its cache']);
});

test.each<[string, number, number, readonly string[]]>([
  ['two weeks, with three days left', 14, 3, []],
  ['two weeks, with a day left', 14, 1, ['degraded: the signatures of z expire in 24 hours']],
  ['two days, renewed after one day', 2, 1, []],
  ['two weeks, expired', 14, -1, ['broken: the signatures of z have expired']],
  ['two weeks, starting tomorrow', 14, 15, ['broken: the signatures of z are not valid yet']],
])('signatures valid for %s', (_name, days, left, expected) => {
  const DAY = 86_400;
  const signatures = new Map([['z', { from: (100 + left - days) * DAY, until: (100 + left) * DAY }]]);
  expect(dnsTexts(100 * DAY * 1000, nameServer('ns1', { signatures }), nameServer('ns2', { signatures }))).toEqual(
    expected,
  );
});

test('signatures that have expired on one server only', () => {
  const until = (seconds: number) => ({ signatures: new Map([['z', { from: 0, until: seconds }]]) });
  expect(dnsTexts(5000_000, nameServer('ns1', until(4000)), nameServer('ns2', until(900_000)))).toEqual([
    'degraded: the signatures of z have expired',
  ]);
});

test('an unknown server at an anycast address', () => {
  const server = nameServer('ns1', {}, { nsid: 'ns1' });
  expect(dnsTexts(0, server, nameServer('192.0.2.53', {}, { role: 'anycast', nsid: 'old' }))).toEqual([
    'degraded: the unknown server old answers at the anycast address 192.0.2.53',
  ]);
});
