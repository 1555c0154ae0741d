import { afterAll, beforeAll, expect, test } from 'vitest';
import { frrVersions, socketsOf, startFrr, stopFrr, vtysh } from '../../support/labs/frr.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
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

  async function watch(name: string): Promise<Rackwatch> {
    const routers = [{ name, sockets: socketsOf(version, name) }];
    const rackwatch = await startRackwatch({
      sources: { frr: { routers, roles: { transit: [64500] }, prefixes: [OWN] } },
    });
    running.push(rackwatch);
    const isExchanging = async () =>
      (await rackwatch.verdictUntil(/./)).verified.includes('2 of 2 sessions with providers exchange routes');
    await until(isExchanging, { what: `${name} exchanges routes`, everyMs: 1000 });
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
      /^Broken: no router advertises IPv4 routes to a provider/,
    ],
    [
      'r2',
      ['route-map NONE deny 10', 'exit', 'ip protocol bgp route-map NONE'],
      /^Broken: r2 receives IPv4 routes, but has installed none/,
    ],
    ['r3', ['no ip prefix-list OWN seq 5'], /^Broken: 10\.98\.0\.0\/24 is no longer advertised to any provider/],
  ] as const;

  test.concurrent.each(cases)('%s after %j', { timeout: TEST_MS }, async (router, lines, sentence) => {
    const rackwatch = await watch(router);
    await configure(router, ...lines);
    expect((await rackwatch.verdictUntil(sentence, TEST_MS - 60_000)).state).toBe('broken');
  });
});
