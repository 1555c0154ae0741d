import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parsePrefixPaths, parseTable } from '../../../src/sources/frr/router/bgp-routes.ts';
import { findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { watch } from '../../verdict/assessing.ts';
import { network } from '../../verdict/guests.ts';
import { lxd, provider } from '../../verdict/small-cluster.ts';

const HOST = '198.51.100.21';
const both = ['ipv4', 'ipv6'];
const dualStack = { families: { ipv4: true, ipv6: true }, withRoutes: { received: both, advertised: both } };
const peers = [
  ...['192.0.2.1', '192.0.2.2', '2001:db8:ff::1', '2001:db8:ff::2'].map((name) => provider({ name, ...dualStack })),
  provider({ name: HOST, role: 'host' }),
];

type Table = ReturnType<typeof parseTable>;
const router = (paths: Table, target = 'r1') => ({
  target,
  facts: { peers, routes: { complete: both, paths } },
});
const causesOf = ({ incidents }: Verdict) => incidents.map(({ cause }) => cause.text).sort();
const checksOf = (verdict: Verdict) => findingsOf(verdict).map(({ check }) => check);

describe.each(['8.4.4', '10.3'])('FRR %s', (version) => {
  const recorded: Record<string, Record<string, unknown>> = JSON.parse(
    readFileSync(new URL(`../../fixtures/frr/unusable/${version}.json`, import.meta.url), 'utf8'),
  );
  const tableOf = (state: string): Table =>
    new Map(
      both.flatMap((afi) => [...parseTable(recorded[state]?.[`show bgp ${afi} unicast json`] ?? { routes: {} })]),
    );

  function afterHealthy(...tables: readonly Table[]) {
    const read = watch();
    read({ frr: tables.map((_, index) => router(tableOf('healthy'), `r${index + 1}`)) });
    return read({ frr: tables.map((table, index) => router(table, `r${index + 1}`)) }, 3);
  }

  /** A bridge has a forward for the address. */
  function withForward(state: string, address: string) {
    const config = { 'bgp.peers.r1.address': '198.51.100.11', 'ipv4.routes': '10.20.0.0/24', 'ipv4.nat': 'true' };
    const bridge = network({ forwards: [{ listen_address: address }] }, { ...config, 'ipv6.nat': 'true' });
    const table = new Map([...tableOf(state)].filter(([prefix]) => prefix.startsWith(`${address}/`)));
    return watch()({ ...lxd({ networks: [bridge] }), frr: [router(table)] }, 3);
  }

  test.each(['provider', 'member', 'dampened'])('a single prefix has the paths of the table: %s', (state) => {
    const replies = Object.entries(recorded[state] ?? {}).filter(([command]) => command.includes('/'));
    expect(replies.length).toBeGreaterThan(1);
    for (const [command, reply] of replies)
      expect(parsePrefixPaths(reply)).toEqual(tableOf(state).get(command.split(' ')[4] ?? ''));
  });

  test('an unreachable next hop is the cause of a lost default route, and the provider is not', () => {
    const verdict = afterHealthy(tableOf('provider'));
    expect(verdict.state).toBe('broken');
    expect(causesOf(verdict)).toEqual([
      'r1 cannot use the IPv4 default route and 1 more, because the next hop 100.64.0.1 is unreachable',
      'r1 cannot use the IPv6 default route, because the next hop 2001:db8:dead::1 is unreachable',
    ]);
    expect(verdict.sentence).toContain('100.64.0.1');
    expect(checksOf(verdict).sort()).toEqual(['BgpRoutesNotInstalled', 'BgpRoutesUnusable', 'BgpRoutesUnusable']);
  });

  test('an unusable IPv6 default route is only an outage without another one', () => {
    const paths = tableOf('provider').get('::/0') ?? [];
    const stateWith = (own: typeof paths) => afterHealthy(tableOf('healthy').set('::/0', own)).state;
    expect([stateWith(paths), stateWith(paths.filter(({ valid }) => !valid))]).toEqual(['degraded', 'broken']);
  });

  test('all routers with the same next hop are one incident', () => {
    const table = tableOf('healthy').set('0.0.0.0/0', tableOf('provider').get('0.0.0.0/0') ?? []);
    expect(causesOf(afterHealthy(table, table))).toEqual([
      'r1 and r2 cannot use the IPv4 default route, because the next hop 100.64.0.1 is unreachable',
    ]);
  });

  test('several next hops and routers take one clause each', () => {
    const paths = tableOf('provider').get('0.0.0.0/0') ?? [];
    const others = paths.map((path) => ({ ...path, nexthops: ['100.64.0.2'] }));
    const table = tableOf('healthy').set('0.0.0.0/0', [...paths, ...others]);
    expect(afterHealthy(table, table).headline).toBe(
      '2 next hops of received routes are unusable (100.64.0.1 and 100.64.0.2), and 2 routers have no usable IPv4 default route (r1 and r2).',
    );
  });

  test('an unusable route that nothing needs is no fault', () => {
    expect(afterHealthy(new Map([...tableOf('healthy'), ...tableOf('member')])).sentence).toBe('All is well.');
  });

  test.each([
    ['member', '10.20.0.101', 'r1 cannot use 10.20.0.101/32, because the next hop 100.64.0.9 is unreachable'],
    [
      'member',
      '2001:db8:20::101',
      'r1 cannot use 2001:db8:20::101/128, because the next hop 2001:db8:dead::9 is unreachable',
    ],
    ['dampened', '10.20.0.102', `r1 cannot use 10.20.0.102/32, because dampening suppresses the routes via ${HOST}`],
    ['dampened', '10.20.0.101', 'no router has a route to 10.20.0.101/32'],
  ])('the forward is lost: %s, %s', (state, address, cause) => {
    const verdict = withForward(state, address);
    expect(verdict.state).toBe('broken');
    expect(causesOf(verdict)).toEqual([cause]);
  });

  test('a member announces a forward via an address that nobody has', () => {
    expect(causesOf(withForward('member', '10.20.0.102'))).toEqual([
      '10.20.0.102/32 is announced via 198.51.100.99, but no network or instance there uses it',
    ]);
  });
});
