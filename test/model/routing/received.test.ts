import { expect, test } from 'vitest';
import {
  audit,
  bridge,
  dns,
  healthy,
  instance,
  key,
  lxdOf,
  type PathSpec,
  path,
  type RouterSpec,
  running,
  uplink,
  v4,
} from './audited.ts';

test.each<[string, RouterSpec, string[]]>([
  ['is there', { paths: { '203.0.113.53/32': [healthy] } }, ['missing 0', 'origins 1', 'received 1']],
  [
    'exists with one of several next hops',
    { paths: { '203.0.113.53/32': [path('192.0.2.1'), path('192.0.2.2', '172.17.0.101')] } },
    ['missing 0', 'origins 3', 'received 1'],
  ],
  ['does not exist', {}, ['missing 1', 'origins 0', 'received 0']],
  [
    'exists with another next hop',
    { paths: { '203.0.113.53/32': [path('192.0.2.1')] } },
    ['missing 1', 'origins 1', 'received 0'],
  ],
  [
    'is stale after a restart',
    { paths: { '203.0.113.53/32': [{ ...healthy, stale: true }] } },
    ['missing 0', 'origins 1', 'received 1'],
  ],
  [
    'exists with an unreachable next hop',
    { paths: { '203.0.113.53/32': [{ ...healthy, valid: false }] } },
    ['missing 1', 'origins 0', 'received 1'],
  ],
  ['has not been requested', { complete: ['ipv6'] }, []],
  [
    'was requested and does not exist',
    { complete: [], paths: { '203.0.113.53/32': [] } },
    ['missing 1', 'origins 0', 'received 0'],
  ],
  ['is unknown because the router is silent', { paths: { '203.0.113.53/32': [healthy] }, up: false }, []],
])('a route that %s', (_name, spec, values) => {
  const lines = audit(running, { r1: spec }).filter((line) => !line.startsWith('expected'));
  const full = values.map((value) => {
    const [metric, number] = value.split(' ');
    return `${metric}{${metric === 'origins' ? 'prefix="203.0.113.53/32"' : key}} ${number}`;
  });
  expect(lines).toEqual(full);
});

test('uses the origins of the router with the most; a router without a request does not count', () => {
  const lines = audit(running, {
    r1: { paths: { '203.0.113.53/32': [healthy] } },
    r2: { paths: { '203.0.113.53/32': [healthy, path('172.17.0.102')] } },
    r3: { complete: [] },
  });
  expect(lines.filter((line) => line.startsWith('origins'))).toEqual(['origins{prefix="203.0.113.53/32"} 2']);
});

const internal = true;

test.each<[string, PathSpec[], number]>([
  [
    'a router that announces itself, besides the origin',
    [healthy, { ...path('10.0.0.3'), peer: '10.0.0.3', internal }],
    1,
  ],
  ['a router on an unnumbered session', [healthy, { ...path('fe80::2'), peer: 'to-r2', internal }], 1],
  ['routers alone', ['10.0.0.3', '10.0.0.4'].map((peer) => ({ ...path(peer), peer, internal })), 2],
  ['an origin that a router reports', [healthy, { ...path('172.17.0.102'), peer: '10.0.0.3', internal }], 2],
  ['a host that announces itself', [healthy, { ...path('10.0.0.99'), peer: '10.0.0.99' }], 2],
])('origins: %s', (_name, paths, count) => {
  const lines = audit(running, { r1: { paths: { '203.0.113.53/32': paths } } });
  expect(lines.filter((line) => line.startsWith('origins'))).toEqual([`origins{prefix="203.0.113.53/32"} ${count}`]);
});

test('a bridge accepts any next hop', () => {
  const lxd = lxdOf([bridge('b', { ...v4({ nexthop: undefined }), hasBgpPeers: true })]);
  const lines = audit(lxd, { r1: { paths: { '10.1.0.0/24': [path('10.0.0.11')] } } });
  expect(lines.filter((line) => !line.startsWith('expected'))).toEqual([
    'missing{router="r1",prefix="10.1.0.0/24"} 0',
    'origins{prefix="10.1.0.0/24"} 1',
    'received{router="r1",prefix="10.1.0.0/24"} 1',
  ]);
});

test('requests routes that a router does not list, also those that should not exist', () => {
  const asked: Record<string, string[]> = { r1: [], r2: [], r3: [] };
  const instances = [
    instance('a', 'running', ['203.0.113.53/32', '2001:db8:100::53/128']),
    instance('b', 'running', ['203.0.113.53/32']),
    instance('c', 'stopped', ['203.0.113.54/32']),
  ];
  audit(lxdOf([uplink, dns], instances), {
    r1: { complete: [], asked: asked.r1 as string[] },
    r2: { complete: ['ipv4'], asked: asked.r2 as string[] },
    r3: { asked: asked.r3 as string[] },
  });
  expect(asked).toEqual({
    r1: ['10.1.0.0/24', '203.0.113.53/32', '2001:db8:100::53/128', '203.0.113.54/32'],
    r2: ['2001:db8:100::53/128'],
    r3: [],
  });
});
