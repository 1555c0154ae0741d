import { expect, onTestFinished, test } from 'vitest';
import { findingsOf } from '../../../../src/verdict/incidents/verdict.ts';
import { type FrrVersion, inside, socketsOf, vtysh } from '../../../support/labs/frr.ts';
import { until } from '../../../support/labs/lab.ts';
import { start, viewsOf } from '../../../verdict/assessing.ts';
import { openFrr } from '../open-frr.ts';

const PREFIX = '198.19.7.0/24';

/** Outages of r1 in which all sessions stay up. Each read counts as a minute. */
export function testSilentLosses(version: FrrVersion): void {
  function watchRouter() {
    const frr = openFrr({ routers: [{ name: 'r1', sockets: socketsOf(version, 'r1') }], roles: { transit: [64500] } });
    onTestFinished(() => frr.close());
    const evaluator = start();
    let minutes = 0;
    return async () => {
      const [facts = {}] = (await frr.scrape()).facts;
      const { verdict } = evaluator.update(viewsOf({ frr: [{ target: 'r1', facts }] }), 60_000 * minutes++);
      return {
        facts,
        outages: findingsOf(verdict).flatMap(({ details, state, thing }) =>
          state === 'broken' ? `${thing}: ${details}` : [],
        ),
      };
    };
  }

  test.each([
    ['net.ipv4.ip_forward', 'router.r1.forwarding.ipv4: IP forwarding is off'],
    ['net.ipv6.conf.all.forwarding', 'router.r1.forwarding.ipv6: ipv6 forwarding is off'],
  ])('%s=0 is an outage', async (key, outage) => {
    const read = watchRouter();
    await inside(version, 'r1', 'sysctl', '-w', `${key}=0`);
    const { outages } = await read().finally(() => inside(version, 'r1', 'sysctl', '-w', `${key}=1`));
    expect(outages).toContain(outage);
    expect((await read()).outages).not.toContain(outage);
  });

  test('a prefix that has left the table is an outage without the key `prefixes`', async () => {
    const read = watchRouter();
    const configure = (no: string) =>
      vtysh(
        version,
        'r1',
        'configure',
        `${no}ip route ${PREFIX} blackhole`,
        'router bgp 64512',
        'address-family ipv4',
        `${no}network ${PREFIX}`,
      );
    await configure('');
    await until(async () => (await read()).facts.advertisements?.some(({ prefixes }) => prefixes?.has(PREFIX)), {
      what: 'the prefix is advertised',
    });
    await configure('no ');
    const findOutage = async () => (await read()).outages.find((outage) => outage.includes(PREFIX));
    await until(findOutage, { what: 'the loss is confirmed' });
    expect(await findOutage()).toBe(`prefix.${PREFIX}.advertised: r1 has no valid path to ${PREFIX} in its BGP table.`);
  });
}
