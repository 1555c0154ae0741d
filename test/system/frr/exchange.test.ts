import { afterAll, beforeAll, expect, test } from 'vitest';
import { frrVersions, socketsOf, startFrr, stopFrr, vtysh } from '../../support/labs/frr.ts';
import { describeLab } from '../../support/labs/lab.ts';
import type { Page } from '../../support/labs/page.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const OWN = '10.98.0.0/24';
/** A fault is confirmed after two minutes, and some values are read once a minute. */
const TEST_MS = 300_000;

/** Sessions stay up, and routes are lost in another way on each router. */
describeLab(['frr', 'frr103'], () => {
  const version = frrVersions.at(-1) ?? '10';
  const configure = (router: string, ...lines: string[]) => vtysh(version, router, 'configure terminal', ...lines);
  const inBgp = ['router bgp 64512', 'address-family ipv4 unicast'];
  const running: Rackwatch[] = [];

  async function watch(name: string, prefixes = [OWN]): Promise<Rackwatch> {
    const routers = [{ name, sockets: socketsOf(version, name) }];
    const rackwatch = await startRackwatch({
      sources: { frr: { routers, roles: { transit: [64500] }, prefixes } },
    });
    running.push(rackwatch);
    const countSessions = (page: Page, direction: string) =>
      page
        .find(`frr_bgp_peer_prefixes_${direction}_count_total`, { afi: 'ipv4', peer_as: '64500' })
        .filter(({ value }) => value > 0).length;
    await rackwatch.scrapeUntil(`${name} exchanges routes`, (page) =>
      ['received', 'advertised'].every((direction) => countSessions(page, direction) === 2),
    );
    // Only routes that rackwatch has seen in the kernel can be lost, and it reads them once a minute.
    const hasInstalled = (page: Page) =>
      page.find('frr_route_fib_count', { afi: 'ipv4', route_type: 'ebgp' }).some(({ value }) => value > 0);
    await rackwatch.scrapeUntil(`${name} has installed routes`, hasInstalled, 120_000);
    return rackwatch;
  }

  beforeAll(async () => {
    await startFrr(version, { CONFIG: 'healthy' });
    const ownRoutes = [OWN, '10.98.1.0/24'];
    for (const router of ['r1', 'r2', 'r3']) {
      await configure(
        router,
        'ip prefix-list OWN seq 10 permit 10.98.1.0/24',
        'router bgp 64512',
        'no bgp network import-check',
      );
      await configure(router, ...inBgp, ...ownRoutes.map((prefix) => `network ${prefix}`));
      await vtysh(version, router, 'clear bgp ipv4 * soft out');
    }
  }, 400_000);

  afterAll(async () => {
    await Promise.all(running.map((rackwatch) => rackwatch.stop()));
    await stopFrr(version);
  });

  const cases = [
    [
      'r1',
      [...inBgp, 'neighbor CORE route-map MISSPELT out'],
      'BgpTransitWithoutRoutes',
      'route.providers.default.advertised.ipv4',
    ],
    [
      'r2',
      ['route-map NONE deny 10', 'exit', 'ip protocol bgp route-map NONE'],
      'BgpRoutesNotInstalled',
      'route.r2.kernel.default.ipv4',
    ],
    ['r3', ['no ip prefix-list OWN seq 5'], 'BgpTransitWithoutRoutes', `prefix.${OWN}.advertised`],
  ] as const;

  test.concurrent.each(cases)('%s after %j', { timeout: TEST_MS + 120_000 }, async (router, lines, check, thing) => {
    const rackwatch = await watch(router, router === 'r3' ? [] : [OWN]);
    await configure(router, ...lines);
    const { incidents } = await rackwatch.verdictUntil('broken', check, TEST_MS - 60_000);
    expect(incidents[0]?.cause).toMatchObject({ check, thing });
  });
});
