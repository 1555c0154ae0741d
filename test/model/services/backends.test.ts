import { expect, test } from 'vitest';
import type { FactsView } from '../../../src/engine/insight.ts';
import { serviceLosses } from '../../../src/model/redundancy/services/losses.ts';
import { listServices } from '../../../src/model/redundancy/services.ts';
import { backendsOf, countServersDown } from '../../../src/model/services/backends.ts';
import { viewOf } from '../../insights/targets.ts';

const backendRows = (view: FactsView) =>
  listServices(view, { nowMs: 0 }).rows.filter(({ component }) => component === 'backend');

const instance = (name: string, member: string, address: string, project = 'web') => ({
  project,
  name,
  member,
  kind: 'container',
  state: 'running',
  lastPowerRunning: true,
  pools: [],
  nics: [{ device: 'eth0', addresses: [address], externalRoutes: [] }],
});

type Server = readonly [name: string, address: string, isUp?: boolean];

/** A load balancer with one backend. */
const balancer = (name: string, servers: readonly Server[], { project = 'web', up = true } = {}) => ({
  target: name,
  up,
  facts: {
    service: { project, name, member: 'm1' },
    answers: true,
    servers: servers.map(([server, address, isUp = true]) => ({ backend: 'www', name: server, address, isUp })),
  },
});

const instances = [
  instance('a', 'm1', '10.0.0.1'),
  instance('b', 'm2', '10.0.0.2'),
  instance('c', 'm1', '10.0.0.3'),
  // The same address in the network of another project.
  instance('x', 'm3', '10.0.0.1', 'lab'),
  instance('y', 'm2', '10.0.0.9', 'lab'),
  instance('z', 'm3', '10.0.0.9', 'ci'),
];

const losses = (...balancers: readonly object[]) => {
  const view = viewOf({ haproxy: balancers as [], lxd: [{ facts: { instances } }] });
  return serviceLosses(view, listServices(view, { nowMs: 0 }).all)
    .filter(({ resource }) => resource === 'backend')
    .map(({ member, name, survives }) => `${name} without ${member}: ${survives}`);
};

test.each<[string, readonly object[], readonly string[]]>([
  [
    'servers on two members',
    [
      balancer('h1', [
        ['a', '10.0.0.1'],
        ['b', '10.0.0.2'],
      ]),
    ],
    ['web/www without m1: true', 'web/www without m2: true'],
  ],
  [
    'all on one member',
    [
      balancer('h1', [
        ['a', '10.0.0.1'],
        ['c', '10.0.0.3'],
      ]),
    ],
    ['web/www without m1: false'],
  ],
  [
    'the other one is down',
    [
      balancer('h1', [
        ['a', '10.0.0.1'],
        ['b', '10.0.0.2', false],
      ]),
    ],
    ['web/www without m1: false'],
  ],
  [
    'down for one load balancer, and up for another',
    [
      balancer('h1', [
        ['a', '10.0.0.1'],
        ['b', '10.0.0.2', false],
      ]),
      balancer('h2', [
        ['a', '10.0.0.1'],
        ['b', '10.0.0.2'],
      ]),
    ],
    ['web/www without m1: true', 'web/www without m2: true'],
  ],
  ['a single server is only affected by the loss of its own member', [balancer('h1', [['a', '10.0.0.1']])], []],
  [
    'the member of the other server is unknown',
    [
      balancer('h1', [
        ['a', '10.0.0.1'],
        ['e', '192.0.2.1'],
      ]),
    ],
    [],
  ],
  [
    'two projects use the address',
    [
      balancer('h1', [
        ['a', '10.0.0.1'],
        ['d', '10.0.0.9'],
      ]),
    ],
    [],
  ],
  [
    'a load balancer that is currently silent',
    [
      balancer(
        'h1',
        [
          ['a', '10.0.0.1'],
          ['c', '10.0.0.3'],
        ],
        { up: false },
      ),
    ],
    [],
  ],
  [
    'load balancers outside of instances',
    [
      balancer(
        'h1',
        [
          ['b', '10.0.0.2'],
          ['c', '10.0.0.3'],
        ],
        { project: '' },
      ),
    ],
    ['www without m2: true', 'www without m1: true'],
  ],
])('whether a backend keeps a server: %s', (_name, balancers, expected) => {
  expect(losses(...balancers)).toEqual(expected);
});

test('the redundancy ledger counts working servers', () => {
  const view = viewOf({
    haproxy: [
      balancer('h1', [
        ['a', '10.0.0.1'],
        ['b', '10.0.0.2', false],
        ['c', ''],
      ]),
    ],
  });
  expect(backendsOf(view)).toHaveLength(1);
  expect(backendRows(view)).toMatchObject([
    { component: 'backend', name: 'web/www', current: 2, expected: 3, minimum: 1 },
  ]);
});

test('counts servers that are down for a load balancer by member', () => {
  const view = viewOf({
    haproxy: [
      balancer('h1', [
        ['a', '10.0.0.1'],
        ['b', '10.0.0.2', false],
        // Stopped, so LXD does not know its address.
        ['c', '10.0.0.77', false],
        ['stranger', '192.0.2.1', false],
      ]),
      balancer('h2', [
        ['a', '10.0.0.1', false],
        ['b', '10.0.0.2'],
      ]),
    ],
    lxd: [
      {
        facts: {
          instances: instances.map((instance) =>
            instance.name === 'b' ? { ...instance, evacuateOrigin: 'm9' } : instance,
          ),
        },
      },
    ],
  });
  const backend = { project: 'web', proxy: 'www' };
  expect(countServersDown(view)).toEqual([
    { ...backend, member: 'm1', count: 2 },
    { ...backend, member: 'm9', count: 1 },
    { ...backend, member: '', count: 1 },
  ]);
});

test('load balancers that number the servers of a backend in different orders', () => {
  const view = viewOf({
    haproxy: [
      balancer('h1', [
        ['www1', '10.0.0.1'],
        ['www2', '10.0.0.2', false],
        ['www3', '10.0.0.3'],
      ]),
      balancer('h2', [
        ['www1', '10.0.0.2', false],
        ['www2', '10.0.0.1'],
        ['www3', '10.0.0.3'],
      ]),
    ],
    lxd: [{ facts: { instances } }],
  });
  expect(
    backendsOf(view)[0]
      ?.servers.filter(({ isUp }) => !isUp)
      .map(({ name }) => name),
  ).toEqual(['10.0.0.2']);
  expect(backendRows(view)).toMatchObject([
    { component: 'backend', name: 'web/www', current: 2, expected: 3, minimum: 1 },
  ]);
  const backend = { project: 'web', proxy: 'www' };
  expect(countServersDown(view)).toEqual([
    { ...backend, member: 'm1', count: 0 },
    { ...backend, member: 'm2', count: 1 },
  ]);
});

test('a server whose new address only one load balancer has is one server', () => {
  const servers = (address: string, isUp: boolean): readonly Server[] => [
    ['www1', '10.0.0.1'],
    ['www2', address, isUp],
  ];
  const view = viewOf({
    haproxy: [balancer('h1', servers('10.0.0.2', false)), balancer('h2', servers('10.0.0.7', true))],
  });
  expect(backendRows(view)).toMatchObject([{ current: 2, expected: 2 }]);
});

test('services on different ports of the same hosts are different backends', () => {
  const onPort = (name: string, port: number, isUp: boolean) => {
    const { facts, ...target } = balancer(name, [
      ['a', '10.0.0.1', isUp],
      ['b', '10.0.0.2', isUp],
    ]);
    return { ...target, facts: { ...facts, servers: facts.servers.map((server) => ({ ...server, port })) } };
  };
  const current = (...ports: readonly [number, number]) =>
    backendRows(viewOf({ haproxy: [onPort('h1', ports[0], false), onPort('h2', ports[1], true)] })).map(
      (row) => row.current,
    );
  expect(current(80, 8080)).toEqual([0, 2]);
  expect(current(80, 80)).toEqual([2]);
});
