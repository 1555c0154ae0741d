import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type FakeVty, startFakeVty, type VtyAnswer } from '../../support/fakes/vty-server.ts';
import { Page } from '../../support/labs/page.ts';
import { type OpenFrr, openFrr } from './open-frr.ts';

const read = (name: string): string =>
  readFileSync(fileURLToPath(new URL(`../../fixtures/frr/10.7.1/${name}`, import.meta.url)), 'utf8');

const files: Readonly<Record<string, string>> = {
  'show watchfrr': 'watchfrr.txt',
  'show bgp vrfs json': 'bgp-vrfs.json',
  'show bgp vrf all ipv4 unicast summary json': 'bgp-summary-ipv4.json',
  'show bgp vrf all summary json': 'bgp-summaries.json',
  'show ip route vrf all summary json': 'route-summaries-ipv4.json',
  'show ipv6 route vrf all summary json': 'route-summaries-ipv6.json',
  'show bfd peers json': 'bfd-peers.json',
  'show bfd peers counters json': 'bfd-counters.json',
  'show vrrp json': 'vrrp.json',
};
const neighbors = (JSON.parse(read('bgp-neighbors.json')) as { default: Record<string, unknown> }).default;

/** Replies that a test changes, by command. The router has FRR 10.7.1 with AS numbers in dot notation. */
let changedReplies: Readonly<Record<string, VtyAnswer>>;
function answer(command: string): VtyAnswer {
  const changed = changedReplies[command];
  if (changed !== undefined) return changed;
  const file = files[command];
  if (file !== undefined) return [read(file), 0];
  const peer = /^show bgp vrf default neighbors (\S+) json$/.exec(command)?.[1];
  if (peer !== undefined) return [JSON.stringify({ [peer]: neighbors[peer] }), 0];
  if (/^show bgp vrf all ipv6 unicast summary json$/.test(command)) return ['{\n"default":{}\n}\n', 0];
  if (/^show bgp ipv[46] unicast json$/.test(command)) return ['{"routes":{}}', 0];
  if (command === 'show bgp router json') return ['{"bgpStartedAt":1796077000}', 0];
  return command === 'enable' ? ['', 0] : [`% Unknown command: ${command}\n`, 2];
}

const version = [`${'FRRouting 10.7.1 (vm) on Linux(6.18.44).'}\nCopyright\n`, 0] as const;
const names = ['watchfrr', 'zebra', 'bgpd', 'bfdd', 'vrrpd'];
let daemons: FakeVty[];
let frr: OpenFrr;
beforeEach(async () => {
  changedReplies = {};
  daemons = await Promise.all(names.map((name) => startFakeVty(name, answer, { version })));
  const sockets = Object.fromEntries(daemons.map(({ folder }, i) => [names[i], `${folder}/${names[i]}.vty`]));
  const clock = { now: () => 1_796_077_200_000, monotonic: () => 0 };
  frr = openFrr({ routers: [{ name: 'b', sockets }], roles: { transit: [4199940097] }, timeout: '5s' }, { clock });
});
afterEach(async () => {
  await frr.close();
  await Promise.all(daemons.map((daemon) => daemon.close()));
});

test('exposes AS numbers in dot notation, EVPN, an unnumbered peer and VRID 1 on two interfaces', async () => {
  const { failures, text } = await frr.scrape();
  expect(failures).toEqual({});
  await expect(text).toMatchFileSnapshot('golden/b-10.7.1.prom');
});

test('AS numbers are plain in every label, and match a role', async () => {
  const page = new Page((await frr.scrape()).text);
  const numbers = { local_as: '4199940098', peer_as: '4199940097' };
  expect(page.value('frr_bgp_peer_state', { ...numbers, peer: '10.0.10.2', afi: 'ipv4', safi: 'unicast' })).toBe(1);
  expect(page.value('frr_bgp_peer_state', { ...numbers, peer: 'v20', afi: 'ipv4', safi: 'unicast' })).toBe(1);
  expect(page.value('frr_bgp_peer_state', { ...numbers, peer: '10.0.30.2', afi: 'l2vpn', safi: 'evpn' })).toBe(1);
  expect(page.value('frr_bgp_peer_negotiated', { peer: '10.0.30.2', afi: 'l2vpn' })).toBe(1);
  expect(page.find('frr_bgp_peer_info').map(({ labels }) => labels['role'])).toEqual(['transit', 'transit', 'transit']);
});

test('a peer with unreadable details is named, and has its state from the summary', async () => {
  changedReplies = { 'show bgp vrf default neighbors 10.0.10.2 json': ['{ "10.0.10.2": { "x": , } }', 0] };
  const { failures, text } = await frr.scrape();
  const page = new Page(text);
  expect(page.value('frr_bgp_peer_state', { peer: '10.0.10.2' })).toBe(1);
  expect(page.value('frr_bgp_peer_info', { peer: '10.0.10.2', role: 'transit' })).toBe(1);
  expect(page.value('frr_bgp_peers_without_details')).toBe(1);
  expect(Object.keys(failures)).toEqual(['b/neighbors']);
  expect(failures['b/neighbors']?.message).toContain('10.0.10.2');
});

test('an unreadable BGP instance is an error that names it, and other instances are exposed', async () => {
  const summary = JSON.parse(read('bgp-summary-ipv4.json')) as { default: object };
  const withInvalid = { ...summary, RED: { ...summary.default, as: 'AS4.2' } };
  changedReplies = { 'show bgp vrf all ipv4 unicast summary json': [JSON.stringify(withInvalid), 0] };
  const { facts, failures, text } = await frr.scrape();
  expect(failures).toMatchObject({ 'b/bgp': { code: 'protocol', message: expect.stringContaining('VRF RED') } });
  expect(new Page(text).value('frr_bgp_peer_state', { vrf: 'default', peer: '10.0.10.2' })).toBe(1);
  expect(facts[0]?.peers?.map(({ vrf }) => vrf)).not.toContain('RED');
});

test('an address family with an invalid summary does not affect others', async () => {
  changedReplies = { 'show bgp vrf all summary json': ['{ "default": { , } }', 0] };
  const { failures, text } = await frr.scrape();
  expect(failures['b/bgp']).toMatchObject({ code: 'protocol' });
  expect(new Page(text).find('frr_bgp_peer_state')).toHaveLength(2);
});

test('without the command for interfaces, only the carrier is unknown', async () => {
  const { facts, failures, text } = await frr.scrape();
  expect(failures).toEqual({});
  expect(facts[0]?.vrrp).toHaveLength(3);
  expect(new Page(text).find('frr_vrrp_carrier')).toEqual([]);
  expect(new Page(text).find('frr_vrrp_state')).toHaveLength(9);
});

test('details remain while the peer exists, independent of its session', async () => {
  await frr.scrape();
  const summary = JSON.parse(read('bgp-summary-ipv4.json')) as {
    default: { peers: Record<string, Record<string, unknown>> };
  };
  Object.assign(summary.default.peers['10.0.10.2'] as object, { state: 'Active', connectionsDropped: 1 });
  changedReplies = {
    'show bgp vrf all ipv4 unicast summary json': [JSON.stringify(summary), 0],
    'show bgp vrf default neighbors 10.0.10.2 json': ['{', 0],
  };
  const page = new Page((await frr.scrape()).text);
  expect(page.value('frr_bgp_peer_state', { peer: '10.0.10.2' })).toBe(0);
  expect(page.find('frr_bgp_peer_info', { peer: '10.0.10.2' })[0]?.labels).toMatchObject({ address: '10.0.10.2' });
  expect(page.value('frr_bgp_peer_hold_time_seconds', { peer: '10.0.10.2' })).toBeUndefined();
});
