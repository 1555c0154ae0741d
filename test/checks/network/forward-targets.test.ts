import { expect, test } from 'vitest';
import { findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, watch } from '../../verdict/assessing.ts';
import { guest, link, network } from '../../verdict/guests.ts';
import { lxd } from '../../verdict/small-cluster.ts';

const [OLD, NEW] = ['10.94.0.2', '10.94.0.77'];

const forwardTo = (target_address: string, config = {}) =>
  network({ forwards: [{ listen_address: '203.0.113.20', config: { target_address } }] }, config);
const balancerOf = (...target_backend: string[]) =>
  network({
    loadBalancers: [
      {
        listen_address: '203.0.113.30',
        backends: [
          { name: 'old', target_address: OLD },
          { name: 'new', target_address: NEW, target_port: '8080' },
        ],
        ports: [{ protocol: 'tcp', listen_port: '80,90-92', target_backend }],
      },
    ],
  });
const cluster = (instances: readonly object[], listed = forwardTo(OLD), more = {}) =>
  lxd({ instances, networks: [listed], ...more });
const outcomeOf = (verdict: Verdict) =>
  findingsOf(verdict).find(({ check }) => check === 'ForwardTargetMissing')?.state ??
  (verdict.notVerified.some(({ subject }) => subject.includes('targets')) ? 'not verified' : 'ok');
const moved = guest('web', NEW);

test('a target has its ports', () => {
  expect(balancerOf('new').loadBalancers?.[0]?.targets).toEqual([
    {
      address: NEW,
      ports: {
        protocol: 'tcp',
        listen: [
          [80, 80],
          [90, 92],
        ],
        target: [[8080, 8080]],
      },
    },
  ]);
});

test.each([
  ['no instance', cluster([moved]), 'broken'],
  ['an instance of another network', cluster([guest('web', OLD, { network: 'other' })]), 'broken'],
  [
    'another address than that of a stopped instance',
    cluster([guest('db', undefined, { 'ipv4.address': NEW })]),
    'broken',
  ],
  ['one of two backends', cluster([moved], balancerOf('old', 'new')), 'degraded'],
  ['an unused backend', cluster([moved], balancerOf('new')), 'ok'],
  ['another notation', cluster([guest('web', 'fd00::a')], forwardTo('FD00:0::A')), 'ok'],
  ['a route', cluster([guest('web', NEW, { 'ipv4.routes': '10.94.0.0/30' })]), 'ok'],
  [
    'an inner interface',
    cluster([guest('web', NEW, {}, { state: { processes: 1, network: { vrrp: link(OLD, 'x') } } })]),
    'ok',
  ],
  ['a stopped instance with a fixed address', cluster([guest('web', undefined, { 'ipv4.address': OLD })]), 'ok'],
  ['a stopped instance', cluster([guest('web')]), 'not verified'],
  ['an instance without an agent', cluster([guest('vm', NEW, {}, { state: { processes: -1 } })]), 'not verified'],
  ['hidden projects', cluster([], forwardTo(OLD), { isRestricted: true }), 'not verified'],
  ['the host', cluster([], forwardTo('10.94.0.1')), 'not verified'],
  ['external interfaces', cluster([], forwardTo(OLD, { 'bridge.external_interfaces': 'eth1' })), 'not verified'],
])('a target with %s', (_, observed, outcome) => {
  expect(outcomeOf(watch()(observed, 8))).toBe(outcome);
});

test('only the stopped instance that had the address excuses it, also after a restart', async () => {
  const file = temporaryFile('state');
  const first = start(file);
  watch(first)(cluster([guest('web', OLD), guest('db')]));
  await first.close();
  const second = start(file);
  const pass = watch(second);
  expect(outcomeOf(pass(cluster([guest('web'), guest('db')]), 8))).toBe('not verified');
  expect(pass(cluster([moved, guest('db')]), 5).state).toBe('ok');
  expect(findingsOf(pass(cluster([moved, guest('db')]), 3))).toMatchObject([
    {
      state: 'broken',
      text: `the forward 203.0.113.20 of default/n leads to ${OLD}, which no instance has`,
      details: [`p/web had ${OLD}, and now has ${NEW}.`],
    },
  ]);
  expect(outcomeOf(pass(cluster([guest('web')])))).toBe('broken');
  expect(outcomeOf(pass(cluster([moved], forwardTo(NEW))))).toBe('ok');
  await second.close();
});
