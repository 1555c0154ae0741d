import { afterAll, beforeAll, expect, test } from 'vitest';
import { addVirtualLink, type FrrVersion, inside, setDaemon, socketsOf, vtysh } from '../../../support/labs/frr.ts';
import { until } from '../../../support/labs/lab.ts';
import type { Page } from '../../../support/labs/page.ts';
import { type Rackwatch, startRackwatch } from '../../../support/labs/rackwatch.ts';

/** Missing things as `kind name`, without BFD sessions, which belong to BGP sessions. */
const missingThings = (page: Page): string[] =>
  page
    .find('rackwatch_expected_missing')
    .filter(({ labels }) => labels['kind'] !== 'bfd_session')
    .map(({ labels: { kind, name } }) => `${kind} ${name}`);

/** Tests that missing things are reported until they return, and that things with the same name are not merged. */
export function testMissing(version: FrrVersion): void {
  let rackwatch: Rackwatch;
  const configure = (router: string, ...lines: string[]) => vtysh(version, router, 'configure terminal', ...lines);

  /** Waits until nothing is missing. The error of a timeout names the remaining things. */
  const waitUntilComplete = () =>
    until(
      async () => {
        expect(missingThings(await rackwatch.scrape())).toEqual([]);
        return true;
      },
      { what: 'nothing is missing' },
    );

  beforeAll(async () => {
    const routers = ['r1', 'r3'].map((name) => ({ name, sockets: socketsOf(version, name) }));
    rackwatch = await startRackwatch({ sources: { frr: { routers, min_age: '0s' } } });
    const peers = { target: 'r3', kind: 'bgp_peer' };
    await rackwatch.scrapeUntil('peers are known', (page) => (page.value('rackwatch_expected_things', peers) ?? 0) > 5);
  });
  afterAll(() => rackwatch?.stop());

  test('a bgpd without its configuration', async () => {
    await configure('r3', 'no router bgp 64512');
    const page = await rackwatch.scrapeUntil('it is missing', (now) => missingThings(now).length > 0);
    // One line for the cause, and none for its peers.
    expect(missingThings(page)).toEqual(['bgp_instance default']);
    await inside(version, 'r3', 'vtysh', '-b');
    await waitUntilComplete();
  });

  test('a disabled bgpd, as after some upgrades', async () => {
    await setDaemon(version, 'r3', 'bgpd', 'no');
    await rackwatch.scrapeUntil('bgpd is reported as missing', (page) => missingThings(page).join() === 'daemon bgpd');
    await setDaemon(version, 'r3', 'bgpd', 'yes');
    await waitUntilComplete();
  });

  // dot-notation.test.ts and graceful-restart.test.ts cover the other differences of 10.7.1 with recordings.
  if (version === '107') return;

  test('an EVPN-only session, and its loss', async () => {
    const evpn = { router: 'r1', peer: '198.51.100.13', afi: 'l2vpn', safi: 'evpn' };
    const activate = (router: string, peer: string, prefix = '') =>
      configure(router, 'router bgp 64512', 'address-family l2vpn evpn', `${prefix}neighbor ${peer} activate`);
    await activate('r1', '198.51.100.13');
    await activate('r3', '198.51.100.11');
    // A running rackwatch reads other address families every few minutes, but a new one reads them at once.
    const routers = [{ name: 'r1', sockets: socketsOf(version, 'r1') }];
    const newInstance = await startRackwatch({ sources: { frr: { routers, min_age: '0s' } } });
    try {
      await newInstance.scrapeUntil('it is up', (page) => page.value('frr_bgp_peer_state', evpn) === 1);
      await activate('r3', '198.51.100.11', 'no ');
      await newInstance.scrapeUntil('the EVPN session is down', (page) => page.value('frr_bgp_peer_state', evpn) === 0);
      await activate('r1', '198.51.100.13', 'no ');
      const family = 'bgp_peer_family default 198.51.100.13 l2vpn/evpn';
      await newInstance.scrapeUntil('the address family is missing', (page) => missingThings(page).includes(family));
    } finally {
      await newInstance.stop();
    }
  });

  test('peers with the same address in two VRFs are both exposed', async () => {
    await configure('r1', 'router bgp 64512 vrf GREEN', 'neighbor 192.0.2.1 remote-as 64500');
    const states = (page: Page) =>
      page
        .find('frr_bgp_peer_state', { router: 'r1', peer: '192.0.2.1', afi: 'ipv4' })
        .map(({ labels, value }) => `${labels['vrf']} ${value}`)
        .sort();
    await rackwatch.scrapeUntil('both peers are exposed', (page) => states(page).join() === 'GREEN 0,default 1');
    await configure('r1', 'no router bgp 64512 vrf GREEN');
  });

  // `bgp as-notation` requires FRR 8.5.
  const asNotation = version === '8' ? undefined : test;
  asNotation?.('AS numbers in dot notation', async () => {
    await configure('r1', 'router bgp 1.10 vrf DOTTED', 'neighbor 192.0.2.77 remote-as 2.20');
    const labels = { vrf: 'DOTTED', peer: '192.0.2.77', local_as: '65546', peer_as: '131092' };
    await rackwatch.scrapeUntil('the numbers are plain', (page) => page.value('frr_bgp_peer_state', labels) === 0);
    await configure('r1', 'no router bgp 1.10 vrf DOTTED');
  });

  test('the same VRID on two links is two virtual routers, each with a master', async () => {
    await addVirtualLink(version, 'r3', 'tr', '192.0.2.100/24');
    await configure('r3', 'interface tr', 'vrrp 10 version 3', 'vrrp 10 ip 192.0.2.100');
    const masters = (page: Page) =>
      page
        .find('frr_vrrp_masters', { vrid: '10', afi: 'ipv4' })
        .map(({ labels, value }) => `${labels['address']} ${value}`);
    await rackwatch.scrapeUntil(
      'each has a master',
      (page) => masters(page).sort().join() === '192.0.2.100 1,198.51.100.1 1',
    );
    await configure('r3', 'interface tr', 'no vrrp 10');
  });
}
