import { describe, expect, test } from 'vitest';
import { worst } from '../../../src/checks/framework/finding.ts';
import { appendAcceptances } from '../../../src/verdict/expectations/state-file.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, watch } from '../../verdict/assessing.ts';
import { instance, lxd, provider, router } from '../../verdict/small-cluster.ts';

const WELL = 'All is well.';
const [OWN, OTHER, PUBLIC] = ['203.0.113.0/24', '198.51.100.0/24', '203.0.113.80/32'];
const lost = (prefix: string) => `Broken: ${prefix} is no longer advertised to any provider.`;
type Prefixes = Readonly<Record<string, string>>;
const rest: Prefixes = { [OTHER]: 'local' };
const both: Prefixes = { ...rest, [OWN]: 'local' };

/** A router with one provider for each list. */
function sending(name: string, ...lists: readonly (Prefixes | undefined)[]) {
  const peers = lists.map((list = rest, index) =>
    provider({
      name: `192.0.2.${index + 1}`,
      withRoutes: { received: ['ipv4'], advertised: Object.keys(list).length > 0 ? ['ipv4'] : [] },
    }),
  );
  const advertisements = lists.map((list, index) => ({
    vrf: 'default',
    afi: 'ipv4',
    peer: peers[index]?.name,
    prefixes: list && new Map(Object.entries(list)),
  }));
  return router(name, {}, { peers, advertisements });
}

test.each([
  ['is withdrawn', [sending('r1', both)], [sending('r1', rest)], lost(OWN)],
  ['is replaced by another', [sending('r1', { [OWN]: 'host' })], [sending('r1', rest)], lost(OWN)],
  ['is foreign', [sending('r1', { ...rest, [OWN]: 'foreign' })], [sending('r1', rest)], WELL],
  ['cannot be read', [sending('r1', both)], [sending('r1', undefined)], WELL],
  ['never went to the second provider', [sending('r1', both, rest)], [sending('r1', both, rest)], WELL],
  [
    'remains at one provider',
    [sending('r1', both, both)],
    [sending('r1', both, rest)],
    `Degraded: r1 no longer advertises ${OWN} to 192.0.2.2.`,
  ],
  [
    'may remain on another router',
    [sending('r1', both), sending('r2', both)],
    [sending('r1', rest), sending('r2', undefined)],
    `Degraded: r1 no longer advertises ${OWN} to 192.0.2.1.`,
  ],
  [
    'is aggregated',
    [sending('r1', { [PUBLIC]: 'host' })],
    [sending('r1', both)],
    `Degraded: r1 no longer advertises ${PUBLIC} to 192.0.2.1.`,
  ],
])('a prefix that %s', (_, before, after, sentence) => {
  const pass = watch();
  pass({ frr: before });
  expect([pass({ frr: after }).sentence, pass({ frr: after }, 3).sentence]).toEqual([WELL, sentence]);
});

test('a prefix is expected after a restart, until it is forgotten', async () => {
  const file = temporaryFile('state');
  const first = start(file);
  watch(first)({ frr: [sending('r1', both, both)] });
  await first.close();
  const second = start(file);
  const [pass, frr] = [watch(second), [sending('r1', rest, rest)]];
  expect(pass({ frr }, 4).sentence).toBe(lost(OWN));
  appendAcceptances(file, [{ name: OWN }]);
  expect(findingsOf(pass({ frr }, 4))).toEqual([]);
  await second.close();
});

describe.each([
  ['the route of an instance', PUBLIC, 'host', rest],
  ['the last route of a session', PUBLIC, 'host', {}],
  ['an aggregate of that route', OWN, 'local', rest],
])('%s', (_, prefix, origin, others) => {
  const family = { nat: true, routes: [], nexthop: '172.17.0.100' };
  const networks = [
    {
      project: 'p',
      name: 'n',
      kind: 'ovn',
      uplink: 'u',
      hasBgpPeers: true,
      ipv4: family,
      ipv6: family,
      forwards: [],
      loadBalancers: [],
    },
  ];
  const web = (more = {}) =>
    instance('web', 'a', {
      nics: [{ device: 'eth0', network: 'n', addresses: [], externalRoutes: [PUBLIC] }],
      ...more,
    });
  const cluster = (instances: readonly object[], statuses = {}) => ({
    lxd: [
      ...(lxd({ networks, instances: undefined }, statuses)['lxd'] ?? []),
      { target: 'instances', facts: { instances } },
    ],
  });

  test.each([
    ['runs', cluster([web()]), 'broken'],
    ['is deleted', cluster([]), 'ok'],
    ['is stopped', cluster([web({ state: 'stopped', lastPowerRunning: false })]), 'ok'],
    ['is being moved', cluster([web()], { a: 'evacuating' }), 'ok'],
    [
      'waits for a reboot',
      cluster([web({ state: 'error', configUnknown: true, lastKnownState: 'stopped' })], { a: 'evacuated' }),
      'ok',
    ],
  ])('is gone, and the instance %s', (_, after, state) => {
    const pass = watch();
    pass({ ...cluster([web()]), frr: [sending('r1', { ...others, [prefix]: origin })] });
    const findings = findingsOf(pass({ ...after, frr: [sending('r1', others)] }, 5));
    expect(worst(findings.filter(({ check }) => check.startsWith('Bgp')).map((finding) => finding.state))).toBe(state);
  });
});

test('the headline names several prefixes once', () => {
  const pass = watch();
  pass({ frr: [sending('r1', { ...both, [PUBLIC]: 'host' })] });
  expect(pass({ frr: [sending('r1', rest)] }, 4).sentence).toBe(
    `Broken: ${OWN} and ${PUBLIC} are no longer advertised to any provider.`,
  );
});
