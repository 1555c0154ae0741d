import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { vrrp } from '../../../../src/insights/vrrp.ts';
import { valuesOf } from '../../../insights/targets.ts';
import { allPids, type FrrVersion, pidsOf, setLink, socketsOf, startGobgp, vtysh } from '../../../support/labs/frr.ts';
import { until } from '../../../support/labs/lab.ts';
import { Page } from '../../../support/labs/page.ts';
import { stopPid } from '../../../support/labs/process.ts';
import type { OpenFrr } from '../open-frr.ts';

const core1 = { router: 'r1', peer: '192.0.2.1' };
const core2 = { router: 'r1', peer: '192.0.2.2' };

/** Faults and their recovery. @param read returns the opened routers r1, r2 and r3 */
export function testEvents(version: FrrVersion, read: () => OpenFrr): void {
  const waitFor = (what: string, satisfies: (page: Page) => unknown, timeoutMs = 60_000): Promise<unknown> =>
    until(async () => satisfies(new Page((await read().scrape()).text)), { what, everyMs: 200, timeoutMs });
  const value = (page: Page, name: string, labels: Record<string, string>): number => page.value(name, labels) ?? -1;

  test('a session reset counts as a flap', async () => {
    const before = new Page((await read().scrape()).text);
    const drops = value(before, 'frr_bgp_peer_dropped_total', core1);
    await vtysh(version, 'r1', 'clear bgp 192.0.2.1');
    await waitFor('one more drop', (page) => value(page, 'frr_bgp_peer_dropped_total', core1) > drops);
    await waitFor('core1 is back', (page) => page.value('frr_bgp_peer_state', { ...core1, afi: 'ipv4' }) === 1);
  });

  test('if a provider shuts a session down, the code of its notification is exposed, but not the text', async () => {
    const configure = (...lines: string[]) => vtysh(version, 'p2', 'configure terminal', 'router bgp 64500', ...lines);
    await configure('neighbor 192.0.2.11 shutdown message core2 maintenance "quoted" back\\slash');
    const labels = { ...core2, direction: 'received', code: '6', subcode: '2' };
    await waitFor('the notification', (page) => page.value('frr_bgp_peer_last_notification_info', labels) === 1);
    const page = new Page((await read().scrape()).text);
    expect(page.value('frr_bgp_peer_state', { ...core2, afi: 'ipv4' })).toBe(0);
    expect(page.value('frr_bgp_peer_uptime_seconds', { ...core2, afi: 'ipv4' })).toBeUndefined();
    expect(page.text).not.toContain('maintenance "');
    await configure('no neighbor 192.0.2.11 shutdown');
    await waitFor('core2 is back', (p) => p.value('frr_bgp_peer_state', { ...core2, afi: 'ipv4' }) === 1);
  });

  test('BFD detects a lost link first, and a VRRP router without a carrier is not a master', async () => {
    await setLink(version, 'tr', 'p1', 'down');
    await waitFor('BFD is down', (page) => page.value('frr_bfd_peer_state', core1) === 0);
    await waitFor('the session is down', (page) => page.value('frr_bgp_peer_state', { ...core1, afi: 'ipv4' }) === 0);
    await setLink(version, 'tr', 'p1', 'up');
    await setLink(version, 'uplink', 'r1', 'down');
    await until(
      async () => {
        const { text, facts } = await read().scrape();
        const page = new Page(text);
        const carriers = page.find('frr_vrrp_carrier', { router: 'r1' });
        const masters = facts.map(({ vrrp = [] }) => vrrp.filter(({ master }) => master).length);
        // FRR reports both routers as master for both address families, but each virtual router has one.
        const masterCounts = valuesOf(vrrp, {
          frr: facts.map((routerFacts, index) => ({ target: `r${index + 1}`, facts: routerFacts })),
        });
        expect([...masterCounts.values()]).toEqual([1, 1]);
        return carriers.every((sample) => sample.value === 0) && masters.join() === '0,2,0';
      },
      { what: 'only r2 is master', everyMs: 200 },
    );
    await setLink(version, 'uplink', 'r1', 'up');
    await waitFor('r1 has carrier', (page) => value(page, 'frr_vrrp_carrier', { router: 'r1', proto: 'v4' }) === 1);
    await waitFor('core1 is back', (page) => page.value('frr_bgp_peer_state', { ...core1, afi: 'ipv4' }) === 1);
  });

  test('routes that remain during a graceful restart of the host are stale', async () => {
    const isStale = async () => {
      const { facts } = await read().scrape();
      const paths = facts[0]?.routes?.paths.get('10.20.0.101/32') ?? [];
      return paths.find(({ peer }) => peer === '198.51.100.21')?.stale;
    };
    await until(async () => (await isStale()) === false, { what: 'the host announces its routes', everyMs: 200 });
    await stopPid(Number(readFileSync(`${socketsOf(version, 'gobgpd.pid')}`, 'utf8')), 'SIGKILL');
    await until(isStale, { what: "r1 keeps the host's routes as stale", everyMs: 200 });
    await startGobgp(version);
    await until(async () => (await isStale()) === false, { what: 'the host announces them again', everyMs: 500 });
  });

  test('a hanging daemon only affects its own collectors, and is not restarted', async () => {
    const pid = pidsOf(version, 'r1')['bgpd'] as number;
    const before = allPids(version);
    process.kill(pid, 'SIGSTOP');
    try {
      for (let round = 0; round < 2; round++) {
        const { failures, samples } = await read().scrape();
        expect(Object.keys(failures).sort()).toEqual(['r1/bgp', 'r1/neighbors', 'r1/prefixes']);
        expect(failures['r1/bgp']?.code).toBe('timeout');
        expect([...samples.keys()].some((key) => key.startsWith('frr_bfd_peer_state{router="r1"'))).toBe(true);
        expect([...samples.keys()].some((key) => key.startsWith('frr_bgp_peer_state{router="r2"'))).toBe(true);
      }
    } finally {
      process.kill(pid, 'SIGCONT');
    }
    await until(async () => Object.keys((await read().scrape()).failures).length === 0, { what: 'bgpd is read again' });
    expect(allPids(version)).toEqual(before);
  });

  test('a killed daemon is an error until watchfrr has restarted it', async () => {
    const pid = pidsOf(version, 'r1')['bgpd'] as number;
    await stopPid(pid, 'SIGKILL');
    await until(async () => (await read().scrape()).failures['r1/bgp']?.code === 'connect', {
      what: 'BGP is unreadable',
      everyMs: 50,
    });
    const restarted = () => existsSync(`${socketsOf(version, 'r1')}/bgpd.vty`) && pidsOf(version, 'r1')['bgpd'] !== pid;
    await until(restarted, { what: 'watchfrr starts bgpd', timeoutMs: 100_000 });
    await waitFor(
      'core1 is back',
      (page) => page.value('frr_bgp_peer_state', { ...core1, afi: 'ipv4' }) === 1,
      100_000,
    );
    expect((await read().scrape()).failures).toEqual({});
  });
}
