import { afterAll, beforeAll, expect, test } from 'vitest';
import { incusLab } from '../../support/labs/incus.ts';
import { incusOvnLab, waitForFault } from '../../support/labs/incus-ovn.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { doctor, type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const scriptlet = `def authorize(details, object, entitlement):
  return details.Protocol != 'tls' or entitlement.startswith('can_view')`;

describeLab('incus ovn', () => {
  const lab = incusOvnLab('107');
  const config = () => ({ scrape_timeout: '40s', sources: lab.sources({ controlSockets: true }) });
  let rackwatch: Rackwatch;

  beforeAll(async () => {
    await lab.start();
    for (const line of [
      'network create routed --type ovn network=UPLINK ipv4.address=203.0.113.129/25 ipv4.nat=false ipv6.address=none',
      'network create private --type ovn network=UPLINK ipv4.address=10.10.1.1/24 ipv4.nat=true ipv6.address=none',
      'profile device set default eth0 network=private',
      'launch bb @a1 --target m1 -d eth0,ipv4.address=10.10.1.11 -d eth0,ipv4.routes.external=203.0.113.20/32',
      'network forward create private 203.0.113.10 target_address=10.10.1.11',
    ])
      await lab.incus(line);
    for (const setting of [`authorization.scriptlet=${scriptlet}`, 'authorization.client.tls=scriptlet'])
      await incusLab('107').incus('m1', 'config', 'set', setting);
    rackwatch = await startRackwatch(config());
    await waitForFault(rackwatch, undefined);
  });
  afterAll(async () => {
    await rackwatch?.stop();
    await lab.stop();
  });

  test('a key that sees no settings of networks knows their uplink, and says what it cannot check', async () => {
    const read = async () =>
      (await rackwatch.scrape()).value('incus_network_info', { network: 'routed', uplink: 'UPLINK' });
    expect(await until(read, { what: 'the uplink is known' })).toBe(1);
    const { not_verified: gaps } = (await doctor(config())).report;
    expect(gaps.flatMap(({ alerts }) => alerts)).toContain('RouteUnexpected');
  });

  test('it notices the lost routes of a subnet, a forward and an instance, and expects none behind NAT', async () => {
    const neighbors = [11, 12, 13].map((host) => `neighbor 10.197.107.${host} route-map none in`);
    await lab.vtysh('configure', 'route-map none deny 10', 'router bgp 65000', 'address-family ipv4', ...neighbors);
    await lab.vtysh('clear bgp * soft in');
    const prefixes = ['203.0.113.10/32', '203.0.113.128/25', '203.0.113.20/32'];
    for (const prefix of prefixes) await waitForFault(rackwatch, `PrefixUnreachable prefix.${prefix}`);
    const faults = await waitForFault(rackwatch, `PrefixUnreachable prefix.${prefixes[0]}`);
    expect(faults.filter(({ check }) => check === 'PrefixUnreachable')).toHaveLength(prefixes.length);
  });
});
