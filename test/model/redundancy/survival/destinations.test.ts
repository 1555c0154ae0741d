import { expect, test } from 'vitest';
import {
  findDestinations,
  instancesWithoutDestination,
} from '../../../../src/model/redundancy/survival/destinations.ts';
import { viewOf } from '../../../insights/targets.ts';

const member = (name: string, more: object = {}) => ({
  name,
  url: '',
  status: 'online',
  roles: [],
  architecture: 'x86_64',
  groups: ['default'],
  ...more,
});
const instance = (more: object = {}) => ({
  project: 'web',
  name: 'i1',
  kind: 'container',
  member: 'a',
  state: 'running',
  architecture: 'x86_64',
  lastPowerRunning: true,
  nics: [],
  pools: ['remote'],
  ...more,
});
const pools = [
  { name: 'remote', driver: 'ceph', shared: true },
  { name: 'local', driver: 'zfs', shared: false },
];

function viewFacts(members: readonly object[], instances: readonly object[], more: object = {}) {
  const cluster = { members, pools, ...more };
  return viewOf({
    lxd: [
      { target: 'cluster', facts: cluster },
      { target: 'instances', facts: { instances } },
    ],
  });
}

const nics = [{ device: 'eth0', network: 'n', addresses: [], externalRoutes: [] }];
const networkOf = (kind: string, server: string) => ({ server, networks: [{ project: 'default', name: 'n', kind }] });

const three = [member('a'), member('b'), member('c')];
const strict = (policy: string) => ({
  placementGroups: [{ project: 'web', name: 'g', policy, isStrict: true }],
});

test.each([
  ['any other member', three, {}, {}, ['b', 'c']],
  ['a member with its architecture', [member('a'), member('b', { architecture: 'aarch64' })], {}, {}, 'architecture'],
  ['a member that runs 32-bit programs', [member('a'), member('b')], { architecture: 'i686' }, {}, ['b']],
  [
    'not a member that only accepts targeted instances',
    [member('a'), member('b', { scheduling: 'manual' })],
    {},
    {},
    'scheduler',
  ],
  [
    'a member that accepts instances of its group',
    [member('a'), member('b', { scheduling: 'group', groups: ['gpu'] }), member('c', { scheduling: 'group' })],
    { clusterGroup: 'gpu' },
    {},
    ['b'],
  ],
  [
    'a member of another cluster group if it has a placement group',
    [member('a'), member('b')],
    { clusterGroup: 'gpu', placementGroup: 'g' },
    strict('spread'),
    ['b'],
  ],
  ['a member of its cluster group', [member('a'), member('b')], { clusterGroup: 'gpu' }, {}, 'cluster_group'],
  [
    'a member that its project allows',
    [member('a'), member('b'), member('c', { groups: ['dmz', 'default'] })],
    {},
    { projects: [{ name: 'web', ownNetworks: false, clusterGroups: ['dmz'] }] },
    ['c'],
  ],
  ['no member while it has a disk in a local pool', three, { pools: ['remote', 'local'] }, {}, 'pool'],
  ['no member if it stops with its own member', three, { evacuate: 'stop' }, {}, 'policy'],
  ['no member while it has a device of the host', three, { hasLocalDevice: true }, {}, 'device'],
  ['no member while it is on a bridge of the host', three, { parentBridges: ['br0'] }, { networks: [] }, 'device'],
  ['any other member if the networks are unknown', three, { parentBridges: ['lxdbr0'] }, {}, ['b', 'c']],
  [
    'any other member if the server manages its bridge',
    three,
    { parentBridges: ['lxdbr0'] },
    { networks: [{ project: 'default', name: 'lxdbr0' }] },
    ['b', 'c'],
  ],
  ['no member while it is on a routed network', three, { nics }, networkOf('routed', 'incus'), 'device'],
  ['no member while it is on a physical network of LXD', three, { nics }, networkOf('physical', 'lxd'), 'device'],
  ['any other member on a physical network of Incus', three, { nics }, networkOf('physical', 'incus'), ['b', 'c']],
  ['any member that a scriptlet chooses', three, {}, { placementScriptlet: true }, undefined],
])('an instance can move to %s', (_what, members, settings, more, expected) => {
  const [found] = findDestinations(viewFacts(members, [instance(settings)], more), 'a');
  expect(found?.members?.length === 0 ? found.obstacle : found?.members).toEqual(expected);
});

test.each([
  ['spread', ['c'], ['b']],
  ['spread', ['b', 'c'], 'placement_group'],
  ['compact', ['c'], ['c']],
  ['compact', [], ['b', 'c']],
])('a strict placement group with the policy %s and instances on %j', (policy, places, expected) => {
  const others = places.map((member, index) => instance({ name: `o${index}`, member, placementGroup: 'g' }));
  const facts = viewFacts(three, [instance({ placementGroup: 'g' }), ...others], strict(policy));
  const [found] = findDestinations(facts, 'a');
  expect(found?.members?.length === 0 ? found.obstacle : found?.members).toEqual(expected);
});

test('an instance has a destination although the other member is currently absent', () => {
  const away = viewFacts([member('a'), member('b', { status: 'offline' })], [instance()]);
  expect(findDestinations(away, 'a')).toMatchObject([{ members: [] }]);
  expect(instancesWithoutDestination(away)).toEqual([]);
  expect(instancesWithoutDestination(viewFacts([member('a')], [instance()]))).toEqual([]);
});

test('instances of one member have different destinations if any of their demands differs', () => {
  const members = [
    ...[member('a'), member('b'), member('c', { architecture: 'aarch64' })],
    ...[member('d', { groups: ['gpu'] }), member('e', { groups: ['dmz'] })],
  ];
  const demands = [
    ...[{}, { architecture: 'aarch64' }, { clusterGroup: 'gpu' }, { project: 'public' }],
    ...[{ placementGroup: 'g' }, { placementGroup: 'g', project: 'other' }, { placementGroup: 'h' }, {}],
  ];
  const instances = [...demands, { placementGroup: 'g', member: 'b' }].map((more) => instance(more));
  const projects = [{ name: 'public', ownNetworks: false, clusterGroups: ['dmz'] }];
  const found = findDestinations(viewFacts(members, instances, { projects, ...strict('spread') }), 'a');
  expect(found.map(({ members }) => members?.join(''))).toEqual(['bde', 'c', 'd', 'e', 'de', 'bde', 'bde', 'bde']);
});
