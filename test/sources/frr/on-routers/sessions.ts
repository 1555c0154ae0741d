import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ask, type FrrVersion } from '../../../support/labs/frr.ts';
import { labRoot, run, until } from '../../../support/labs/lab.ts';
import { Page } from '../../../support/labs/page.ts';
import type { OpenFrr } from '../open-frr.ts';
import { openRouters } from './open-routers.ts';

interface Summary {
  readonly default: { readonly peers: Record<string, { readonly state: string; readonly pfxRcd: number }> };
}

/** State and, if established, number of received prefixes of each peer by name. */
type Peers = Record<string, [state: string, prefixes: number | undefined]>;

const vtyshPeers = ({ peers }: Summary['default']): Peers =>
  Object.fromEntries(
    Object.entries(peers).map(([name, { state, pfxRcd }]) => [
      name,
      [state.replace(/ .*/, ''), state === 'Established' ? pfxRcd : undefined],
    ]),
  );

function exposedPeers(page: Page, labels: Record<string, string>): Peers {
  const { afi, ...session } = labels;
  return Object.fromEntries(
    page.labelValues('frr_bgp_peer_message_received_total', 'peer', labels).map((peer) => {
      const states = page.find('frr_bgp_peer_session_state', { ...session, peer }).filter(({ value }) => value === 1);
      const prefixes = page.value('frr_bgp_peer_prefixes_received_count_total', { ...labels, peer });
      const uptime = page.value('frr_bgp_peer_uptime_seconds', { ...labels, peer });
      const state = states[0]?.labels['state'] ?? 'none';
      expect(uptime !== undefined, `${peer} ${afi} has an uptime`).toBe(state === 'Established');
      return [peer, [state, prefixes]];
    }),
  );
}

/** Expected state of the lab. @param read returns the opened routers r1, r2 and r3 */
export function testSessions(version: FrrVersion, read: () => OpenFrr): void {
  const scrape = async () => {
    const { failures, text, facts } = await read().scrape();
    expect(failures).toEqual({});
    return { page: new Page(text), facts };
  };

  test('every session has the state that FRR reports', async () => {
    // FRR and rackwatch are read one after the other while prefixes arrive, so they only match in the end.
    for (const router of ['r1', 'r2', 'r3'])
      for (const afi of ['ipv4', 'ipv6'])
        await until(
          async () => {
            const { default: expected } = await ask<Summary>(
              version,
              router,
              `show bgp vrf all ${afi} unicast summary json`,
            );
            expect(exposedPeers((await scrape()).page, { router, afi, vrf: 'default' })).toEqual(vtyshPeers(expected));
            return true;
          },
          { what: `the sessions of ${router}, ${afi}, are exposed correctly`, everyMs: 500 },
        );
  });

  test('an address family that was never negotiated is not a session', async () => {
    const { page } = await scrape();
    const labelsFor = (afi: string) => ({ router: 'r1', peer: '192.0.2.1', afi });
    expect(page.value('frr_bgp_peer_state', labelsFor('ipv4'))).toBe(1);
    expect(page.value('frr_bgp_peer_negotiated', labelsFor('ipv6'))).toBe(0);
    expect(page.value('frr_bgp_peer_state', labelsFor('ipv6'))).toBeUndefined();
    const unestablished = { router: 'r1', peer: '192.0.2.250', afi: 'ipv4' };
    expect(page.value('frr_bgp_peer_negotiated', unestablished)).toBeUndefined();
    expect(page.value('frr_bgp_peer_state', unestablished)).toBe(0);
  });

  test('reports every special state of a peer', async () => {
    // Some sessions are established a few seconds later.
    await until(
      async () => {
        const { page } = await scrape();
        const info = (router: string, peer: string) => page.find('frr_bgp_peer_info', { router, peer })[0]?.labels;
        expect(info('r1', '192.0.2.2')).toMatchObject({
          description: '{"desc":"core2 \\ quoted","type":"transit"}',
          peer_group: 'CORE',
          role: 'transit',
        });
        expect(info('r1', 'to-h2')).toMatchObject({ kind: 'unnumbered', role: 'host', peer_as: '64515' });
        expect(info('r1', 'to-h2')?.['address']).toMatch(/^fe80::/);
        expect(info('r1', 'to-r2')).toMatchObject({ kind: 'unnumbered', role: 'internal' });
        expect(info('r2', '198.51.100.21')).toMatchObject({ kind: 'dynamic', role: 'host' });
        // RFC 8950: IPv4 prefixes over an IPv6 session.
        const rfc8950 = { router: 'r1', peer: '2001:db8:100::23', afi: 'ipv4' };
        expect(page.value('frr_bgp_peer_prefixes_received_count_total', rfc8950)).toBe(2);
        expect(page.value('frr_bgp_peer_admin_down', { router: 'r1', peer: '192.0.2.251' })).toBe(1);
        expect(page.value('frr_bgp_peer_state', { router: 'r1', peer: '192.0.2.251', afi: 'ipv4' })).toBe(2);
        expect(page.value('frr_bgp_peer_state', { router: 'r1', peer: '192.0.2.252', afi: 'ipv4' })).toBe(0);
        expect(page.value('frr_bgp_peer_state', { router: 'r1', peer: '198.51.100.13', afi: 'ipv4' })).toBe(1);
        expect(page.value('frr_bgp_peer_established_total', { router: 'r3', peer: '2001:db8:ff::2' })).toBe(0);
        expect(page.value('frr_bgp_peer_prefix_limit_hit', { router: 'r3', peer: '192.0.2.2' })).toBe(1);
        expect(page.value('frr_bgp_peer_prefix_limit', { router: 'r3', peer: '192.0.2.2', afi: 'ipv4' })).toBe(5);
        const notification = page.find('frr_bgp_peer_last_notification_info', { router: 'r3', peer: '192.0.2.2' });
        // RFC 4486: Cease, maximum number of prefixes reached.
        expect(notification[0]?.labels).toMatchObject({ code: '6', subcode: '1', direction: 'sent' });
        const blue = { router: 'r2', vrf: 'BLUE', peer: '203.0.113.200' };
        expect(page.value('frr_bgp_peer_state', { ...blue, afi: 'ipv4' })).toBe(0);
        expect(page.labelValues('frr_bgp_peers_count_total', 'vrf', { router: 'r1' })).toEqual(['default']);
        return true;
      },
      { what: 'every configured peer is exposed', everyMs: 500 },
    );
  });

  test('exposes BFD and VRRP', async () => {
    // VRRP masters and BFD sessions are established a few seconds after BGP.
    const isSettled = async () => {
      const { page, facts } = await scrape();
      expect(page.value('frr_bfd_peer_state', { router: 'r1', peer: '192.0.2.1' })).toBe(1);
      expect(page.value('frr_bfd_peer_session_up_total', { router: 'r1', peer: '192.0.2.1' })).toBeGreaterThan(0);
      expect(page.value('frr_bfd_peer_state', { router: 'r1', peer: '192.0.2.250' })).toBe(0);
      expect(page.value('frr_bfd_peer_uptime', { router: 'r1', peer: '192.0.2.250' })).toBeUndefined();
      for (const proto of ['v4', 'v6']) {
        const masters = page.find('frr_vrrp_state', { proto, state: 'Master' }).filter(({ value }) => value === 1);
        expect(masters.map(({ labels }) => labels['router'])).toEqual(['r1']);
      }
      expect(facts.map(({ vrrp }) => vrrp?.filter(({ master }) => master).length)).toEqual([2, 0, 0]);
      expect(page.value('frr_vrrp_effective_priority', { router: 'r1', proto: 'v4' })).toBe(200);
      return true;
    };
    await until(isSettled, { what: 'BFD and VRRP are exposed correctly', everyMs: 500 });
  });

  test('exposes routes, daemons and the version', async () => {
    const { page } = await scrape();
    const isCounted = async () => {
      // Routes are counted once a minute, but a new client counts them at once.
      const newClient = openRouters(version, ['r1']);
      const newPage = new Page((await newClient.scrape()).text);
      await newClient.close();
      const { routesTotal } = await ask<{ routesTotal: number }>(version, 'r1', 'show ip route summary json');
      expect(newPage.value('frr_route_total', { router: 'r1', afi: 'ipv4', vrf: 'default' })).toBe(routesTotal);
      const ebgpRoutes = { router: 'r1', afi: 'ipv6', route_type: 'ebgp' };
      expect(newPage.value('frr_route_fib_count', ebgpRoutes)).toBeGreaterThan(0);
      return true;
    };
    await until(isCounted, { what: 'the routes equal the counts of zebra', everyMs: 500 });
    const daemons = ['bfdd', 'bgpd', 'staticd', 'vrrpd', 'zebra'];
    expect(page.labelValues('frr_daemon_up', 'daemon', { router: 'r1' })).toEqual(expect.arrayContaining(daemons));
    expect(page.find('frr_daemon_up').every(({ value }) => value === 1)).toBe(true);
    expect(page.labelValues('frr_info', 'version')).toEqual([version === '8' ? '8.4.4' : '10.3']);
  });

  test('the facts contain the peers by role, and the paths to a prefix', async () => {
    const { page, facts } = await scrape();
    const [r1] = facts;
    const transit = r1?.peers
      ?.filter(({ role }) => role === 'transit')
      .map(({ name, families }) => ({ name, families }));
    expect(transit).toEqual(
      expect.arrayContaining([
        { name: '192.0.2.1', families: { ipv4: true } },
        // FRR also activates IPv4 by default, which this session does not use.
        { name: '2001:db8:ff::1', families: { ipv6: true } },
      ]),
    );
    expect(transit).toHaveLength(4);
    const paths = r1?.routes?.paths.get('10.20.0.53/32') ?? [];
    expect(paths.find(({ peer }) => peer === '198.51.100.21')).toMatchObject({
      nexthops: ['198.51.100.21'],
      valid: true,
      stale: false,
    });
    expect(paths.filter(({ best }) => best)).toHaveLength(1);
    expect(r1?.routes?.complete).toEqual(['ipv4', 'ipv6']);
    expect(page.value('frr_bgp_prefix_paths', { router: 'r1', prefix: '10.20.0.53/32' })).toBe(paths.length);
    expect(page.value('frr_bgp_prefix_paths', { router: 'r1', prefix: '192.0.2.0/24' })).toBe(0);
  });

  test('a router without VRRP causes no error', async () => {
    const hosts = openRouters(version, ['h2']);
    const { failures, facts } = await hosts.scrape();
    await hosts.close();
    expect(failures).toEqual({});
    expect(facts[0]?.vrrp).toEqual([]);
  });

  test('ten concurrent clients are served', async () => {
    const clients = Array.from({ length: 10 }, () => openRouters(version, ['r1']));
    const pages = await Promise.all(clients.map((client) => client.scrape()));
    await Promise.all(clients.map((client) => client.close()));
    expect(pages.map(({ failures }) => failures)).toEqual(clients.map(() => ({})));
  });

  test('an aborted scrape has no effect on others', async () => {
    const routers = ['r1', 'r2', 'r3'];
    for (let round = 0; round < 10; round++) {
      const client = openRouters(version, routers);
      const cycle = client.scrape();
      await new Promise((resolve) => setTimeout(resolve, round * 3));
      await client.close();
      await cycle;
    }
    expect((await read().scrape()).failures).toEqual({});
  });

  test('the page contains no password, and promtool accepts it', async () => {
    const { page } = await scrape();
    expect(page.text).not.toMatch(/s3cret|labpw/);
    const file = join(labRoot, 'frr', 'page.prom');
    writeFileSync(file, page.text);
    expect(await run('bash', ['-c', `promtool check metrics <${file}`])).toBe('');
  });
}
