import { expect, test } from 'vitest';
import { allItems } from '../../src/ui/rack/item.ts';
import { computeVerdict } from '../../src/verdict/incidents/verdict.ts';
import { inputOf, verdictOf } from '../checks/judging.ts';
import { type ObservedCluster, viewOf } from '../insights/targets.ts';
import { pictureOf, renderAt } from './render.ts';

const member = (name: string) => ({ name, url: `https://${name}:8443`, status: 'online', roles: [] });
const instance = (name: string, state = 'running') => ({
  project: 'p',
  name,
  kind: 'container',
  member: 'a',
  state,
  lastPowerRunning: true,
  nics: [],
  pools: [],
});
const port = (ifName: string, ifAlias: string, more: object = {}) => ({
  ifName,
  ifAlias,
  isEnabled: true,
  isUp: true,
  ...more,
});

const lxd = [
  { target: 'cluster', facts: { members: [member('a'), member('b')], maintenance: [], histories: [] } },
  { target: 'instances', facts: { instances: [instance('web')] } },
];
const sw = {
  target: 'sw01',
  facts: {
    ports: [
      port('Gi1', 'a bmc', { role: 'bmc' }),
      port('Gi2', 'b bmc', { role: 'bmc', isUp: false }),
      port('Gi3', 'core1'),
      port('Gi4', '', { isUp: false }),
      port('Po1', 'a bond0'),
    ],
    lagPorts: [{ ifName: 'Gi1', bundle: 'Po1', isInSync: true }],
    components: [
      { kind: 'supply', name: 'PS1', health: 'ok' },
      { kind: 'supply', name: 'PS2', health: 'failed' },
      { kind: 'fan', name: 'Fan3', health: 'absent' },
    ],
  },
};

function draw(observed: ObservedCluster) {
  const facts = viewOf(observed);
  const rack = pictureOf(facts, verdictOf(observed), {});
  const cards = rack.cards.map(({ rows, state, title, status }) => ({
    title,
    status,
    state,
    rows: Object.fromEntries(
      rows.map((row) => [row.title, row.items.map((entry) => [entry.label, entry.state, entry.status])]),
    ),
  }));
  return { rack, cards, card: (title: string) => cards.find((entry) => entry.title === title) };
}

test('a switch has its power supplies, and its ports by destination', () => {
  const { card, cards } = draw({ lxd, switch: [sw] });
  expect(card('sw01')).toEqual({
    title: 'sw01',
    status: 'switch, 2 of 4 ports up',
    state: 'degraded',
    rows: {
      'power, fans and temperature': [
        ['PS1', 'ok', 'ok'],
        ['PS2', 'degraded', 'failed'],
      ],
      'to a': [
        ['bmc', 'ok', 'up'],
        ['bond0', 'ok', 'up'],
      ],
      'to b': [['bmc', 'degraded', 'no link']],
      'other ports': [['core1', 'ok', 'up']],
    },
  });
  // The switch has only one card.
  expect(cards.map(({ title }) => title)).toEqual(['sw01']);
});

test.each([
  ['with its previous data', [{ ...sw, up: false }]],
  ['without any data', [{ target: 'sw01', up: false, facts: {} }]],
])('a silent switch %s is unknown and stays in the picture', (_, switches) => {
  const { card, rack } = draw({ lxd, switch: switches });
  expect(card('sw01')).toMatchObject({ status: 'does not answer', state: 'unknown' });
  expect(allItems(rack).filter(({ state, thing }) => thing.id.includes('sw01') && state !== 'unknown')).toEqual([]);
  expect(renderAt('/rack', { lxd, switch: switches })).toContain(
    '<h2>sw01 <span class="state unknown">does not answer',
  );
});

const service = (name: string) => ({ project: 'infra', name, member: 'a' });
const dns = (name: string, answers: boolean, correct = true) => ({
  target: name,
  facts: {
    server: { ...service(name), role: 'resolver', hasAnswered: answers },
    isCorrectByDomain: new Map([['example.net', correct]]),
  },
});
const backendServer = (name: string, isUp: boolean) => ({ backend: 'www', name, address: '', isUp });

test.each([
  ['in the quorum', { reachable: true, inQuorum: true }, 'ok', 'in quorum'],
  ['that answers, without other data', { reachable: true }, 'unknown', 'answers'],
  ['that does not answer', { reachable: false }, 'broken', 'does not answer'],
])('a monitor %s', (_, known, state, status) => {
  const mons = { majority: 2, mons: [{ name: 'a', member: 'a', isDown: false, ...known }] };
  const { rack } = draw({ lxd, ceph: [{ facts: { staleReasons: ['no_quorum'], mons } }] });
  expect(allItems(rack).find(({ thing }) => thing.id === 'mon.a')).toMatchObject({ state, status });
});

test('services show working and faulty servers, and the servers of load balancers', () => {
  const { cards } = draw({
    lxd,
    dns: [dns('dns1', true), dns('dns2', false), dns('dns3', true, false)],
    unbound: [{ facts: { service: service('dns1'), answers: true } }],
    nsd: [{ facts: { service: service('dns1'), answers: true, expired: ['example.org'] } }],
    haproxy: [
      {
        facts: {
          service: service('lb1'),
          answers: true,
          servers: [backendServer('w1', true), backendServer('w2', false)],
        },
      },
      { target: 'lb2', up: false, facts: { service: service('lb2'), answers: true, servers: [] } },
    ],
  });
  expect(cards).toEqual([
    {
      title: 'services',
      status: '',
      state: 'broken',
      rows: {
        DNS: [
          ['dns1 resolver', 'ok', 'answers'],
          ['dns2 resolver', 'broken', 'does not answer'],
          ['dns3 resolver', 'degraded', 'answers'],
        ],
        'DNS programs': [
          ['unbound dns1', 'ok', 'answers'],
          ['NSD dns1', 'degraded', 'answers'],
        ],
        'load balancers': [
          ['HAProxy lb1', 'ok', 'answers'],
          ['HAProxy lb2', 'unknown', 'does not answer'],
        ],
        backends: [['infra/www 1/2', 'degraded', '1 of 2 servers in use']],
      },
    },
  ]);
});

test('instances are not shown as running if their server does not respond', () => {
  const stateOf = (observed: ObservedCluster) =>
    allItems(draw(observed).rack).find(({ kind }) => kind === 'instance')?.state;
  const silent = lxd.map((entry) => ({ ...entry, up: false }));
  const bmc = [{ target: 'a', facts: { member: 'a', reachable: true, powerOn: false } }];
  expect([stateOf({ lxd }), stateOf({ lxd: silent }), stateOf({ lxd: silent, bmc })]).toEqual([
    ...['ok', 'unknown', 'broken'],
  ]);
});

test('accepted faults are drawn neither as faults nor as ok', () => {
  const powerSupplies = [{ id: '2', name: 'PS2', isPresent: true, hasFailed: true }];
  const input = inputOf({ lxd, bmc: [{ target: 'a', facts: { member: 'a', powerOn: true, powerSupplies } }] });
  const draw = (untilMs: number) => {
    const acceptance = { check: 'BmcPsuFailed', thing: 'supply.a.2', untilMs };
    const rack = pictureOf(
      input.facts,
      computeVerdict(input, undefined, new Map([['BmcPsuFailed supply.a.2', acceptance]])),
      {},
    );
    return [rack.servers[0]?.state, allItems(rack).find(({ kind }) => kind === 'supply')?.state];
  };
  expect([draw(0), draw(1)]).toEqual([
    ['degraded', 'degraded'],
    ['accepted', 'accepted'],
  ]);
});
