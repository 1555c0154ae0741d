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
