import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { eventually } from '../../support/eventually.ts';
import { type FakeVty, startFakeVty, type VtyAnswer } from '../../support/fakes/vty-server.ts';
import { type OpenFrr, openFrr } from './open-frr.ts';

const read = (name: string): string =>
  readFileSync(new URL(`../../fixtures/frr/8.4.4/${name}`, import.meta.url), 'utf8');

const PEER = '192.0.2.1';
const SUMMARY = 'show bgp vrf all ipv4 unicast summary json';
const DETAILS = `show bgp vrf default neighbors ${PEER} json`;
const TABLE = 'show bgp ipv4 unicast json';
const COUNTERS = 'show bfd peers counters json';
const ROUTES = 'show ip route summary json';
const CARRIER = 'show interface uplink json';

const summaries = JSON.parse(read('bgp-summary-ipv4.json'));
const [instance] = Object.values(summaries) as [{ peers: Record<string, object> }];
const established = { state: 'Established', peerUptimeMsec: 100_000, connectionsEstablished: 1, connectionsDropped: 0 };
const neighbor = JSON.parse(read('bgp-neighbors.json'))[PEER];

/** Fields of the summary that tests change: those of the BGP instance, and those of its only peer. */
let table: object;
let peer: object;
let vrrp: string;
/** Replies that a test replaces, by command. */
let replies: Record<string, string>;
function answer(command: string): VtyAnswer {
  const answers: Readonly<Record<string, () => string>> = {
    'show watchfrr': () => read('watchfrr.txt'),
    [SUMMARY]: () =>
      JSON.stringify({ default: { ...instance, ...table, peers: { [PEER]: { ...instance.peers[PEER], ...peer } } } }),
    [DETAILS]: () => JSON.stringify({ [PEER]: neighbor }),
    [TABLE]: () => '{"routes":{}}',
    'show bfd peers json': () => read('bfd-peers.json'),
    [COUNTERS]: () => read('bfd-counters.json'),
    [ROUTES]: () => read('route-summary-ipv4.json'),
    [CARRIER]: () => '{"uplink":{"operationalStatus":"up"}}',
    'show vrrp json': () => vrrp,
    enable: () => '',
    'show vrf': () => '',
  };
  return [replies[command] ?? answers[command]?.() ?? '{}', 0];
}

const names = ['watchfrr', 'zebra', 'bgpd', 'bfdd', 'vrrpd'];
let daemons: FakeVty[];
let frr: OpenFrr;
beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  table = { tableVersion: 7, totalPeers: 1 };
  peer = { ...established, pfxRcd: 3 };
  vrrp = read('vrrp.json');
  replies = {};
  daemons = await Promise.all(names.map((name) => startFakeVty(name, answer)));
  const sockets = Object.fromEntries(
    daemons.map(({ folder }, index) => [names[index], `${folder}/${names[index]}.vty`]),
  );
  frr = openFrr({ routers: [{ name: 'r1', sockets }] });
});
afterEach(async () => {
  vi.useRealTimers();
  await frr.close();
  await Promise.all(daemons.map((daemon) => daemon.close()));
});

/** Scrapes after this time, and returns the commands that were sent. */
async function scrapeAfter(seconds: number, ...commands: string[]): Promise<string[]> {
  const before = daemons.map((daemon) => daemon.commands.length);
  vi.advanceTimersByTime(seconds * 1000);
  const { failures } = await frr.scrape();
  expect(failures).toEqual({});
  const sent = daemons.flatMap((daemon, index) => daemon.commands.slice(before[index]));
  return commands.filter((command) => sent.includes(command));
}

test('expensive commands are sent once a minute, or every five if the summary shows no changes', async () => {
  const expensive = [DETAILS, TABLE, COUNTERS, ROUTES];
  expect(await scrapeAfter(0, SUMMARY, ...expensive)).toEqual([SUMMARY, ...expensive]);
  for (const _ of [15, 30, 45]) expect(await scrapeAfter(15, SUMMARY, ...expensive)).toEqual([SUMMARY]);
  expect(await scrapeAfter(15, ...expensive)).toEqual([COUNTERS, ROUTES]);
  expect(await scrapeAfter(240, ...expensive)).toEqual(expensive);
});

test.each([
  ['is lost', { state: 'Idle', connectionsDropped: 1 }],
  ['is a new one', { connectionsEstablished: 2, connectionsDropped: 1 }],
  ['belongs to a restarted bgpd with the same counts', { peerUptimeMsec: 5000 }],
])('the details of a peer are read immediately if its session %s', async (_, changes) => {
  await scrapeAfter(0);
  peer = { ...established, pfxRcd: 3, ...changes };
  expect(await scrapeAfter(15, DETAILS)).toEqual([DETAILS]);
});

test('the route table is read immediately after a change, and the details of the peer that sent it within a minute', async () => {
  await scrapeAfter(0);
  table = { ...table, tableVersion: 8 };
  expect(await scrapeAfter(15, TABLE, DETAILS)).toEqual([TABLE]);
  peer = { ...peer, pfxRcd: 4 };
  expect(await scrapeAfter(15, TABLE, DETAILS)).toEqual([TABLE]);
  expect(await scrapeAfter(30, TABLE, DETAILS)).toEqual([DETAILS]);
});

test('the carrier of a master is read in every cycle, and the carrier of a backup once a minute', async () => {
  await scrapeAfter(0);
  expect(await scrapeAfter(15, CARRIER)).toEqual([CARRIER]);
  vrrp = vrrp.replaceAll('"Master"', '"Backup"');
  expect(await scrapeAfter(15, CARRIER)).toEqual([CARRIER]);
  expect(await scrapeAfter(15, CARRIER)).toEqual([]);
});

test('the carrier of a backup is read again if it was master in between', async () => {
  const master = vrrp;
  const backup = master.replaceAll('"Master"', '"Backup"');
  for (vrrp of [backup, master, backup]) expect(await scrapeAfter(15, CARRIER)).toEqual([CARRIER]);
});

/** Scrapes after 15 s with BFD sessions in these states, and returns how often the first one went down. */
async function scrapeBfd(states: readonly string[], wentDown: number): Promise<number | undefined> {
  const sessions = states.map((status, index) => ({ peer: `192.0.2.${index + 1}`, status, 'session-down': wentDown }));
  replies = { 'show bfd peers json': JSON.stringify(sessions), [COUNTERS]: JSON.stringify(sessions) };
  vi.advanceTimersByTime(15_000);
  const { samples } = await frr.scrape();
  return [...samples].find(([series]) => series.startsWith('frr_bfd_peer_session_down_total'))?.[1];
}

test('the counters of a BFD session do not decrease after a flap', async () => {
  const values = [await scrapeBfd(['up'], 0)];
  for (const status of ['down', 'up', 'up', 'up']) values.push(await scrapeBfd([status], 1));
  expect(values).toEqual([0, 1, 1, 1, 1]);
});

test('the counters of BFD are read again if one session goes down while another comes up', async () => {
  await scrapeBfd(['up', 'down'], 0);
  expect(await scrapeBfd(['down', 'up'], 1)).toBe(1);
});

test('routes disappear with zebra, and are read again when it returns', async () => {
  const countRoutes = async () => {
    const { failures, text } = await frr.scrape();
    return [text.match(/^frr_route_total\{/gm)?.length ?? 0, Object.keys(failures)];
  };
  expect(await countRoutes()).toEqual([1, []]);
  const [, zebra] = daemons as [FakeVty, FakeVty];
  zebra.hangUp();
  await eventually(() => expect(zebra.open).toBe(0));
  expect(await scrapeAfter(1, ROUTES)).toEqual([ROUTES]);
  await zebra.close();
  expect(await countRoutes()).toEqual([0, ['r1/routes']]);
  daemons.splice(1, 1);
});

describe('with only the sockets of bgpd and bfdd', () => {
  const daemon = (name: string) => daemons[names.indexOf(name)] as FakeVty;
  beforeEach(async () => {
    await frr.close();
    const sockets = Object.fromEntries(['bgpd', 'bfdd'].map((name) => [name, `${daemon(name).folder}/${name}.vty`]));
    frr = openFrr({ routers: [{ name: 'r1', sockets }] });
  });

  test('the version is that of bgpd, and nothing is said about zebra', async () => {
    const { failures, text } = await frr.scrape();
    expect(failures).toEqual({});
    expect(text).toContain('frr_info{router="r1",version="8.4.4"} 1');
    expect(text).not.toContain('frr_status_up');
  });

  test('the reply of bfdd shows that its cached counters are valid', async () => {
    await scrapeAfter(0);
    const before = daemon('bfdd').commands.length;
    await scrapeAfter(15);
    expect(daemon('bfdd').commands.slice(before)).toEqual(['show bfd peers json']);
  });
});
