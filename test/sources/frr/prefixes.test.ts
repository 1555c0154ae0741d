import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { startFakeVty } from '../../support/fakes/vty-server.ts';
import { openFrr } from './open-frr.ts';

const summary = readFileSync(new URL('../../fixtures/frr/8.4.4/bgp-summary-ipv4.json', import.meta.url), 'utf8');
const [instance] = Object.values(JSON.parse(summary)) as [object];
const paths = [{ valid: true }];

test.each([
  ['small', 1],
  ['large', 100_000],
])('finds a prefix in a %s table in any notation, and keeps the label as configured', async (_, ribCount) => {
  const replies: Readonly<Record<string, object>> = {
    'show bgp vrf all ipv6 unicast summary json': { default: { ...instance, ribCount } },
    'show bgp ipv6 unicast json': { routes: { '2001:db8::/48': paths } },
    'show bgp ipv6 unicast 2001:db8::/48 json': { paths },
  };
  const bgpd = await startFakeVty('bgpd', (command) => [JSON.stringify(replies[command] ?? {}), 0]);
  onTestFinished(() => bgpd.close());
  const prefixes = ['2001:db8::/48', '2001:db8:0::/48', '2001:DB8::/48', '2001:db8::/64'];
  const frr = openFrr({ routers: [{ name: 'r1', sockets: { bgpd: `${bgpd.folder}/bgpd.vty` } }], prefixes });
  onTestFinished(() => frr.close());
  const { samples } = await frr.scrape();
  const counts = prefixes.map((prefix) => samples.get(`frr_bgp_prefix_paths{router="r1",prefix="${prefix}"}`));
  expect(counts).toEqual([1, 1, 1, 0]);
});

/** Reads a router without zebra, whose provider gets `pfxSnt` routes. */
async function readAdvertised(pfxSnt: number, reply: object) {
  const peers = { '192.0.2.1': { state: 'Established', remoteAs: 64500, pfxSnt } };
  const replies: Readonly<Record<string, object>> = {
    'show bgp vrf all ipv4 unicast summary json': { default: { as: 64512, peers } },
    'show bgp vrf default ipv4 unicast neighbors 192.0.2.1 advertised-routes json': reply,
  };
  const bgpd = await startFakeVty('bgpd', (command) => [JSON.stringify(replies[command] ?? {}), 0]);
  onTestFinished(() => bgpd.close());
  const frr = openFrr({
    routers: [{ name: 'r1', sockets: bgpd.folder }],
    roles: { transit: [64500], host: [65546] },
    collectors: { daemons: false, routes: false, vrrp: false, bfd: false, ospf: false, pim: false },
  });
  onTestFinished(() => frr.close());
  const { facts, failures } = await frr.scrape();
  expect(failures).toEqual({});
  return facts[0]?.advertisements?.[0];
}

test('the AS path shows where an advertised prefix starts', async () => {
  const routes = ['', '64512 64512', '1.10', '64512 64500', '65546 64999'].map((path, index) => [
    `10.${index}.0.0/16`,
    { path },
  ]);
  const advertisement = await readAdvertised(5, { advertisedRoutes: Object.fromEntries(routes) });
  expect([...(advertisement?.prefixes?.values() ?? [])]).toEqual(['local', 'local', 'host', 'foreign', 'foreign']);
});

test.each([
  [501, { advertisedRoutes: {} }, 'more than 500'],
  [1, { warning: 'No such neighbor or address family' }, 'No such neighbor'],
])('%i advertised prefixes with the reply %j are unknown', async (count, reply, error) => {
  expect((await readAdvertised(count, reply))?.error).toContain(error);
});
