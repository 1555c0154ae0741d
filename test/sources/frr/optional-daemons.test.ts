import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterEach, expect, test } from 'vitest';
import { type FakeVty, startFakeVty, type VtyAnswer } from '../../support/fakes/vty-server.ts';
import { type OpenFrr, openFrr } from './open-frr.ts';

const read = (file: string): string =>
  readFileSync(fileURLToPath(new URL(`../../fixtures/frr/${file}`, import.meta.url)), 'utf8');

let open: { readonly daemons: readonly FakeVty[]; readonly frr: OpenFrr } | undefined;
afterEach(async () => {
  await open?.frr.close();
  await Promise.all(open?.daemons.map((daemon) => daemon.close()) ?? []);
});

/** A router with these replies by daemon and command. It rejects other commands. */
async function openRouter(
  repliesByDaemon: Readonly<Record<string, Readonly<Record<string, string>>>>,
): Promise<OpenFrr> {
  const sockets: Record<string, string> = {};
  const daemons: FakeVty[] = [];
  for (const [name, replies] of Object.entries(repliesByDaemon)) {
    const answer = (command: string): VtyAnswer => [
      replies[command] ?? '% Unknown command\n',
      command in replies ? 0 : 2,
    ];
    const daemon = await startFakeVty(name, answer);
    sockets[name] = `${daemon.folder}/${name}.vty`;
    daemons.push(daemon);
  }
  const collectors = { daemons: false, bgp: false, neighbors: false, prefixes: false, routes: false };
  const frr = openFrr({ routers: [{ name: 'r1', sockets }], collectors });
  open = { daemons, frr };
  return frr;
}

const linesOf = (text: string): string[] => text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));

test.each(['8.4.4', '10.7.1'])('exposes OSPF and PIM of FRR %s with the names of frr_exporter', async (version) => {
  const frr = await openRouter({
    ospfd: { 'show ip ospf vrf all interface json': read(`${version}/ospf-interfaces.json`) },
    pimd: { 'show ip pim vrf all neighbor json': read(`${version}/pim-neighbors.json`) },
  });
  const { failures, text } = await frr.scrape();
  expect(failures).toEqual({});
  expect(linesOf(text).map((line) => line.replace(/(uptime_seconds.*) \d+$/, '$1 …'))).toEqual([
    'frr_ospf_neighbor_adjacencies{router="r1",vrf="default",iface="eth1",area="0.0.0.0"} 1',
    'frr_ospf_neighbors{router="r1",vrf="default",iface="eth1",area="0.0.0.0"} 1',
    'frr_pim_neighbor_count_total{router="r1",vrf="default"} 1',
    'frr_pim_neighbor_uptime_seconds{router="r1",vrf="default",iface="eth1",neighbor="10.77.0.2"} …',
  ]);
});

test('reads OSPF interfaces that FRR 7.5 lists next to the name of their VRF, and reports an unreadable one', async () => {
  const json =
    '{"blue":{"vrfName":"blue","vrfId":3,"eth1":{"area":"0.0.0.1","nbrCount":2,"nbrAdjacentCount":1},"eth2":7}}';
  const { failures, text } = await (
    await openRouter({ ospfd: { 'show ip ospf vrf all interface json': json } })
  ).scrape();
  expect(linesOf(text)).toEqual([
    'frr_ospf_neighbor_adjacencies{router="r1",vrf="blue",iface="eth1",area="0.0.0.1"} 1',
    'frr_ospf_neighbors{router="r1",vrf="blue",iface="eth1",area="0.0.0.1"} 2',
  ]);
  expect(failures['r1/ospf']?.message).toContain('interface eth2');
});

test('a VRF with an error instead of neighbours does not affect others', async () => {
  const neighbors = '{"eth1":{"10.0.0.2":{"upTime":"00:01:00"}}}';
  const frr = await openRouter({
    pimd: { 'show ip pim vrf all neighbor json': `{"red":{"warning":"no such VRF"},"blue":${neighbors}}` },
    ospfd: { 'show ip ospf vrf all interface json': '{"red":"no such VRF","blue":{"eth1":{"nbrCount":2}}}' },
  });
  const { failures, samples } = await frr.scrape();
  expect(samples.get('frr_pim_neighbor_count_total{router="r1",vrf="blue"}')).toBe(1);
  expect(samples.get('frr_ospf_neighbors{router="r1",vrf="blue",iface="eth1"}')).toBe(2);
  expect(Object.values(failures).map(({ message }) => message)).toEqual([
    expect.stringContaining('VRF red'),
    expect.stringContaining('VRF red'),
  ]);
});

test('configured RPKI caches remain when none is connected', async () => {
  const replies = {
    'show rpki cache-server json': read('8.4.4/rpki-servers.json'),
    'show rpki cache-connection json': read('8.4.4/rpki-connections.json'),
  };
  const frr = await openRouter({ bgpd: replies });
  const states = async () => {
    const { failures, samples } = await frr.scrape();
    expect(failures).toEqual({});
    return [...samples].filter(([series]) => series.startsWith('frr_rpki_cache_state')).map(([, value]) => value);
  };
  expect(await states()).toEqual([1, 0]);
  replies['show rpki cache-connection json'] = '{\n}\n';
  expect(await states()).toEqual([0, 0]);
});

test('a bgpd without the RPKI module is queried once, and a missing daemon is not an error', async () => {
  const frr = await openRouter({ bgpd: {} });
  for (let round = 0; round < 3; round++) {
    const { failures, text } = await frr.scrape();
    expect(failures).toEqual({});
    expect(linesOf(text)).toEqual([]);
  }
  expect(open?.daemons[0]?.commands.filter((command) => command.includes('rpki'))).toHaveLength(1);
});
