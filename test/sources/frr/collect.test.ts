import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { frr as source } from '../../../src/sources/frr/index.ts';
import { clockOf } from '../../support/clock.ts';
import { type FakeVty, startFakeVty, type VtyAnswer } from '../../support/fakes/vty-server.ts';
import { Page } from '../../support/labs/page.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { openSource } from '../open-source.ts';
import { type OpenFrr, openFrr } from './open-frr.ts';

const read = (name: string): string =>
  readFileSync(fileURLToPath(new URL(`../../fixtures/frr/8.4.4/${name}`, import.meta.url)), 'utf8');

const files: Readonly<Record<string, string>> = {
  'show watchfrr': 'watchfrr.txt',
  'show bgp vrfs json': 'bgp-vrfs.json',
  'show bgp vrf all ipv4 unicast summary json': 'bgp-summary-ipv4.json',
  'show bgp vrf all ipv6 unicast summary json': 'bgp-summary-ipv6.json',
  'show ip route summary json': 'route-summary-ipv4.json',
  'show ipv6 route summary json': 'route-summary-ipv6.json',
  'show bfd peers json': 'bfd-peers.json',
  'show bfd peers counters json': 'bfd-counters.json',
  'show vrrp json': 'vrrp.json',
};
const neighbors = JSON.parse(read('bgp-neighbors.json')) as Record<string, unknown>;
const uplink = '{"uplink":{"operationalStatus":"down"}}';

function answer(command: string): VtyAnswer {
  const file = files[command];
  if (file !== undefined) return [read(file), 0];
  const peer = /^show bgp vrf default neighbors (\S+) json$/.exec(command)?.[1];
  if (peer !== undefined) return [JSON.stringify({ [peer]: neighbors[peer] }), 0];
  if (command === 'show interface uplink json') return [uplink, 0];
  if (command === 'enable' || command === 'show vrf') return ['', 0];
  if (/^show bgp ipv[46] unicast json$/.test(command)) return ['{"routes":{}}', 0];
  return [`% Unknown command: ${command}\n`, 2];
}

const names = ['watchfrr', 'zebra', 'bgpd', 'bfdd', 'vrrpd'];
const socketsOf = (list: readonly FakeVty[]) =>
  Object.fromEntries(list.map(({ folder }, index) => [names[index], `${folder}/${names[index]}.vty`]));

let daemons: FakeVty[];
let frr: OpenFrr;
let respond: (command: string) => VtyAnswer;
beforeEach(async () => {
  respond = answer;
  daemons = await Promise.all(
    names.map((name) => startFakeVty(name, (command) => respond(command), { chunkBytes: 999 })),
  );
  const sockets = socketsOf(daemons);
  const roles = { transit: [64500], host: ['HOSTS'] };
  const clock = clockOf(() => 1_795_330_100_000);
  frr = openFrr({ routers: [{ name: 'r1', sockets }], roles, neighbors_per_cycle: 12, timeout: '5s' }, { clock });
});
afterEach(async () => {
  await frr.close();
  await Promise.all(daemons.map((daemon) => daemon.close()));
});

test('exposes all features of a router', async () => {
  const { failures, text } = await frr.scrape();
  expect(failures).toEqual({});
  await expect(text).toMatchFileSnapshot('golden/r1-8.4.4.prom');
});

test('a router without any response is down, and one without watchfrr does not report stopped daemons', async () => {
  const outcomes = async (running: readonly string[]) => {
    const sockets = Object.fromEntries(names.map((name) => [name, temporaryFile(`${name}.vty`)]));
    const working = Object.fromEntries(Object.entries(socketsOf(daemons)).filter(([name]) => running.includes(name)));
    const opened = openSource(source, {
      routers: [{ name: 'r1', sockets: { ...sockets, ...working } }],
      timeout: '5s',
    });
    const { failures, views } = await opened.scrape();
    await opened.close();
    return { up: views[0]?.up, failed: Object.keys(failures) };
  };
  expect((await outcomes([])).up).toBe(false);
  expect(await outcomes(['zebra', 'bgpd'])).toEqual({ up: true, failed: [] });
});

test('corrects or omits misleading values of FRR', async () => {
  const page = new Page((await frr.scrape()).text);
  expect(page.value('frr_bgp_peer_state', { peer: '192.0.2.1', afi: 'ipv4' })).toBe(1);
  // Not negotiated: the session works with the other address family.
  expect(page.value('frr_bgp_peer_state', { peer: '192.0.2.1', afi: 'ipv6' })).toBeUndefined();
  expect(page.value('frr_bgp_peer_uptime_seconds', { peer: '192.0.2.250', afi: 'ipv4' })).toBeUndefined();
  expect(page.value('frr_vrrp_state', { proto: 'v4', state: 'Master' })).toBe(1);
  expect(page.value('frr_vrrp_carrier', { proto: 'v4' })).toBe(0);
  expect((await frr.scrape()).facts[0]?.vrrp?.map(({ master }) => master)).toEqual([false, false]);
});

test('an unreadable route table does not affect others', async () => {
  respond = (command) => {
    if (command === 'show vrf') return ['vrf RED id 5 table 10\n', 0];
    if (command === 'show ip route summary json') return ['% error\n', 1];
    return /^show ip(v6)? route vrf RED/.test(command) ? ['{"routesTotal":7}', 0] : answer(command);
  };
  const { failures, samples } = await frr.scrape();
  expect(failures['r1/routes']?.message).toMatch(/^ipv4, VRF default: /);
  expect([...samples.keys()].filter((series) => series.startsWith('frr_route_total{'))).toEqual([
    'frr_route_total{router="r1",afi="ipv4",vrf="RED"}',
    'frr_route_total{router="r1",afi="ipv6",vrf="default"}',
    'frr_route_total{router="r1",afi="ipv6",vrf="RED"}',
  ]);
});

test('each command is sent once per cycle, enable only to bfdd, and connections are reused', async () => {
  await frr.scrape();
  await frr.scrape();
  const [watchfrr, zebra, bgpd, bfdd] = daemons as [FakeVty, FakeVty, FakeVty, FakeVty];
  const sent = watchfrr.commands.filter((command) => command !== 'show version');
  expect(sent).toEqual(['show watchfrr', 'show watchfrr']);
  expect(daemons.map(({ accepted }) => accepted)).toEqual([1, 1, 1, 1, 1]);
  expect(daemons.flatMap(({ commands }) => commands).filter((command) => command === 'enable')).toEqual(['enable']);
  expect(bfdd.commands.slice(0, 2)).toEqual(['show version', 'enable']);
  const isSummary = (command: string) => command === 'show bgp vrf all ipv4 unicast summary json';
  expect(bgpd.commands.filter(isSummary)).toHaveLength(2);
  // This version supports replies of any size, so the number of peers is not requested first.
  expect(bgpd.commands).not.toContain('show bgp vrfs json');
  expect(zebra.commands.every((command) => command.startsWith('show '))).toBe(true);
});

test('peers above the limit of a cycle are read in turns', async () => {
  await frr.close();
  const sockets = socketsOf(daemons);
  frr = openFrr({ routers: [{ name: 'r1', sockets }], neighbors_per_cycle: 5 });
  const peerCounts = [];
  for (let cycle = 0; cycle < 3; cycle++)
    peerCounts.push(new Page((await frr.scrape()).text).find('frr_bgp_peer_info').length);
  expect(peerCounts).toEqual([5, 10, 12]);
});

test.each([
  ['not JSON', ['<html>', 0] as const, 'protocol'],
  ['an unknown command', ['% Unknown command', 2] as const, 'unsupported'],
  ['hanging up', 'hang up' as const, 'connect'],
])('a daemon that responds with %s does not affect the values of others', async (_, reply, code) => {
  respond = (command) => (command === 'show vrrp json' ? reply : answer(command));
  const { failures, samples } = await frr.scrape();
  expect(failures).toMatchObject({ 'r1/vrrp': { code } });
  expect(Object.keys(failures)).toHaveLength(1);
  expect(samples.size).toBeGreaterThan(400);
});

test('commands whose output grows with the peers are not sent to a version that they would crash', async () => {
  const largeInstance = JSON.stringify({ vrfs: { default: { numConfiguredPeers: 300 } } });
  const version = Buffer.concat([Buffer.from('FRRouting 10.3 (x) on Linux(6.12).\n'), Buffer.alloc(4)]);
  const bgpd = await startFakeVty(
    'bgpd',
    (command) => (command === 'show bgp vrfs json' ? [largeInstance, 0] : answer(command)),
    {
      version,
    },
  );
  const affected = openFrr({ routers: [{ name: 'edge', sockets: { bgpd: `${bgpd.folder}/bgpd.vty` } }] });
  const { failures } = await affected.scrape();
  await affected.close();
  expect(failures['edge/bgp']).toMatchObject({ code: 'unsupported', message: expect.stringContaining('crashes') });
  expect(bgpd.commands.filter((command) => command.includes('summary'))).toEqual([]);
  await bgpd.close();
});

test.each<[how: string, reply: VtyAnswer]>([
  ['fail', ['% Unknown command\n', 2]],
  ['are not a list', ['"none"', 0]],
])('BFD sessions are exposed if their counters %s', async (_, reply) => {
  respond = (command) => (command === 'show bfd peers counters json' ? reply : answer(command));
  const { facts, failures, text } = await frr.scrape();
  expect(Object.keys(failures)).toEqual(['r1/bfd']);
  expect(failures['r1/bfd']?.message).toMatch(/^counters of the sessions: /);
  expect(text).toMatch(/^frr_bfd_peer_state\{.*\} 1$/m);
  expect(text).not.toContain('frr_bfd_peer_session_up_total{');
  expect(facts[0]?.bfdSessions).not.toEqual([]);
});
