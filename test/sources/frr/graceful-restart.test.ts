import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type FakeVty, startFakeVty, type VtyAnswer } from '../../support/fakes/vty-server.ts';
import { Page } from '../../support/labs/page.ts';
import { type OpenFrr, openFrr } from './open-frr.ts';

const files: Readonly<Record<string, string>> = {
  'show bgp vrfs json': 'bgp-vrfs',
  'show bgp vrf all ipv4 unicast summary json': 'bgp-summary-ipv4',
  'show bgp vrf all summary json': 'bgp-summaries',
  'show bgp ipv4 unicast json': 'bgp-routes-ipv4',
};

/** Recorded on a router with FRR 10.7.1: before, and shortly after, bgpd of the other router was killed. */
let moment: 'before' | 'during';
const read = (name: string): string =>
  readFileSync(new URL(`../../fixtures/frr/10.7.1-restart/${moment}/${name}.json`, import.meta.url), 'utf8');

function answer(command: string): VtyAnswer {
  const file = files[command];
  if (file !== undefined) return [read(file), 0];
  const [, vrf = '', peer = ''] = /^show bgp vrf (\S+) neighbors (\S+) json$/.exec(command) ?? [];
  const neighbors = JSON.parse(read('bgp-neighbors')) as Record<string, Record<string, unknown>>;
  if (neighbors[vrf]?.[peer]) return [JSON.stringify({ [peer]: neighbors[vrf][peer] }), 0];
  // The peers to which the prefix is advertised were not recorded.
  return command.includes('ipv6 unicast') || command.includes('198.18.3.0/24')
    ? ['{}', 0]
    : [`% Unknown command: ${command}\n`, 2];
}

let bgpd: FakeVty;
let frr: OpenFrr;
beforeEach(async () => {
  bgpd = await startFakeVty('bgpd', answer, { version: ['FRRouting 10.7.1 (vm) on Linux(6.18.44).\n', 0] });
  const routers = [{ name: 'a', sockets: { bgpd: `${bgpd.folder}/bgpd.vty` } }];
  const collectors = { daemons: false, routes: false };
  frr = openFrr({ routers, collectors, prefixes: ['198.18.3.0/24'], roles: { transit: ['DYN'] } });
});
afterEach(async () => {
  await frr.close();
  await bgpd.close();
});

async function scrapeAt(time: typeof moment): Promise<Page> {
  moment = time;
  const { failures, text } = await frr.scrape();
  // The command for the start time of bgpd was not recorded. Its failure does not affect other commands.
  expect(Object.keys(failures)).toEqual(['a/bgp']);
  expect(failures['a/bgp']?.message).toMatch(/^start of bgpd: /);
  return new Page(text);
}

const stateOf = (page: Page, vrf: string, peer: string) =>
  page.value('frr_bgp_peer_state', { vrf, peer, afi: 'ipv4', safi: 'unicast' });

test('exposes dynamic and unnumbered neighbours, 4-byte AS numbers, and one address in two VRFs', async () => {
  const page = await scrapeAt('before');
  const kinds = page.find('frr_bgp_peer_info').map(({ labels }) => {
    const { kind, local_as, peer, peer_as, peer_group: group = '', role = '', vrf } = labels;
    return [vrf, peer, kind, local_as, peer_as, group, role].filter(Boolean).join(' ');
  });
  expect(kinds.toSorted()).toEqual([
    'BLUE 10.0.10.3 numbered 4200000003 4200000004 other',
    'default 10.0.10.3 dynamic 4200000001 4200000002 DYN transit',
    'default 10.0.30.3 numbered 4200000001 4200000002 other',
    'default v20 unnumbered 4200000001 4200000002 other',
  ]);
  expect(stateOf(page, 'default', '10.0.10.3')).toBe(1);
  expect(stateOf(page, 'default', 'v20')).toBe(1);
  expect(stateOf(page, 'BLUE', '10.0.10.3')).toBe(0);
});

test('remembers peers from a listen range, without providers', async () => {
  moment = 'before';
  const routers = [{ name: 'a', sockets: { bgpd: `${bgpd.folder}/bgpd.vty` } }];
  const other = openFrr({ routers, collectors: { daemons: false, routes: false } });
  const [hosts, providers] = [await other.scrape(), await frr.scrape()].map(({ facts }) => facts[0]?.dynamicPeers);
  await other.close();
  expect([hosts, providers]).toEqual([new Set(['default 10.0.10.3']), new Set()]);
});

test('while a neighbour restarts, its sessions are down, and a stale path remains', async () => {
  expect((await scrapeAt('before')).value('frr_bgp_prefix_paths')).toBe(2);
  const page = await scrapeAt('during');
  expect(stateOf(page, 'default', '10.0.10.3')).toBe(0);
  expect(stateOf(page, 'default', 'v20')).toBe(0);
  expect(page.find('frr_bgp_peer_prefixes_received_count_total')).toEqual([]);
  expect(page.value('frr_bgp_prefix_paths')).toBe(1);
  const dropped = { vrf: 'default', peer: '10.0.10.3' };
  expect(page.value('frr_bgp_peer_dropped_total', dropped)).toBe(1);
});
