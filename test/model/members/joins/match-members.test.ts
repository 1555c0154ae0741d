import { expect, test } from 'vitest';
import { matchMembers } from '../../../../src/model/members/joins/match-members.ts';
import { viewOf } from '../../../insights/targets.ts';

const BOARD = 'a8438da7-8e67-9f44-a5cf-f9e44ebacfbd';

const members = [1, 2, 3].map((n) => ({ name: `m${n}`, url: `https://10.0.0.${n}:8443`, status: 'online', roles: [] }));
const instance = (name: string, member: string, ...addresses: readonly string[]) => ({
  ...{ project: 'internal', name, uuid: name, member, state: 'running', nics: [{ addresses }] },
});

function match(source: 'ovn' | 'ceph', facts: object, earlier: Record<string, string> = {}, boards = ['', BOARD]) {
  const view = viewOf({
    lxd: [
      {
        target: 'cluster',
        facts: { members, instances: [instance('ceph-osd', 'm2', 'fd00::2'), instance('node', 'm1', 'fd00::9')] },
      },
      { target: 'm3', facts: { links: [{ member: 'm3', addresses: ['10.1.0.3/24'] }] } },
      ...boards.map((boardUuid, index) => ({ target: `m${index + 1}`, facts: boardUuid ? { boardUuid } : {} })),
    ],
    [source]: [{ facts }],
  });
  return Object.fromEntries(
    matchMembers(view, new Map([[source, new Map(Object.entries(earlier))]])).get(source) ?? [],
  );
}

const chassis = (id: string, hostname: string, address = '10.9.9.9', member = hostname) => ({
  ...{ chassis: id, hostname, member, encapAddresses: [address] },
});

test.each<readonly [string, readonly object[], object]>([
  ['the UUID of the board', [chassis('a', BOARD.toUpperCase())], { a: 'm2' }],
  [
    'the address of the API or of a link',
    [chassis('a', 'x', '10.0.0.1'), chassis('b', 'y', '10.1.0.3')],
    { a: 'm1', b: 'm3' },
  ],
  ['a name in another case', [chassis('a', 'M1.example.net')], { a: 'm1' }],
  [
    'addresses, if all have one name',
    [chassis('a', 'x', '10.0.0.1'), chassis('b', 'x', '10.0.0.2')],
    { a: 'm1', b: 'm2' },
  ],
  [
    'the name of its successor',
    [chassis('a', 'x', '10.0.0.1'), chassis('old', 'x', '10.9.9.9', '')],
    { a: 'm1', old: 'm1' },
  ],
  ['nothing, if its name or the configuration has matched it', [chassis('a', 'x', '10.0.0.1', 'm3')], {}],
  ['nothing, if the member has another chassis', [chassis('a', 'm1'), chassis('b', 'x', '10.0.0.1')], {}],
  ['nothing, if it is outside of the cluster', [chassis('a', 'gateway')], {}],
])('a chassis is matched by %s', (_name, rows, expected) => {
  expect(match('ovn', { chassis: rows })).toEqual(expected);
});

test('a UUID that several boards have matches nothing', () => {
  expect(match('ovn', { chassis: [chassis('a', BOARD)] }, {}, [BOARD, BOARD])).toEqual({});
});

test('a chassis is matched by its ports only if all their instances are on one member', () => {
  const ports = [
    ['a', 'node'],
    ['a', 'node'],
    ['b', 'ceph-osd'],
    ['b', 'node'],
  ].map(([id, instanceUuid]) => ({ chassis: id, instanceUuid, location: 'name-before-a-rename' }));
  expect(match('ovn', { chassis: [chassis('a', 'x'), chassis('b', 'y')], ports })).toEqual({ a: 'm1' });
});

test.each([
  ['its address', 'x', '10.1.0.3', { x: 'm3' }],
  ['the UUID of the board', BOARD, '10.9.9.9', { [BOARD]: 'm2' }],
  ['the name of an instance', 'ceph-osd', undefined, { 'ceph-osd': 'm2' }],
  ['the address of an instance', 'x', 'fd00::2', { x: 'm2' }],
  ['nothing, if an instance with its name has another address', 'node', '10.9.9.9', {}],
])('a host of Ceph is matched by %s', (_name, host, address, expected) => {
  expect(match('ceph', { osds: [{ host, member: host, address }] })).toEqual(expected);
});

test('a host of Ceph follows its instance, unless the configuration names its member', () => {
  const osds = [{ host: 'ceph-osd', member: 'm1' }];
  expect(match('ceph', { osds }, { 'ceph-osd': 'm1' })).toEqual({ 'ceph-osd': 'm2' });
  expect(match('ceph', { osds })).toEqual({});
});
