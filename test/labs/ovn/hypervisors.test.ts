import { afterAll, beforeAll, expect, test } from 'vitest';
import { activeMember, startWatchedOvn, testFaults } from '../../sources/ovn/on-releases/faults.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import {
  appctl,
  type Host,
  hypervisorPid,
  hypervisorSocket,
  kill,
  natPage,
  nbctl,
  sbctl,
  startHypervisors,
  stopOvn,
  vsctl,
} from '../../support/labs/ovn.ts';
import type { Page } from '../../support/labs/page.ts';
import { start } from '../../support/labs/process.ts';
import type { Rackwatch } from '../../support/labs/rackwatch.ts';

const hostOf = (member: string): Host => Number(member.slice(-1)) as Host;
const isFailedOver = (page: Page, network: string, from: string) => {
  const member = activeMember(page, network);
  return member !== undefined && member !== from;
};

describeLab('ovn', () => {
  let rackwatch: Rackwatch;

  beforeAll(async () => {
    rackwatch = await startWatchedOvn('23.03', ['lxd-net2', 'lxd-net3', 'lxd-net5']);
  });
  afterAll(async () => {
    await rackwatch?.stop();
    await stopOvn();
  });

  testFaults('23.03', () => rackwatch);

  test('the counts match the created networks', async () => {
    const page = await rackwatch.scrape();
    const network = 'lxd-net2';
    const families = page.samples.filter(
      ({ labels, name }) => name.startsWith('ovn_network_') && labels.network === network,
    );
    expect(
      Object.fromEntries(
        families.map(({ labels, name, value }) => [
          [name.slice('ovn_network_'.length), labels.state ?? labels.action ?? labels.kind].filter(Boolean).join(' '),
          value,
        ]),
      ),
    ).toMatchObject({
      'ports up': 12,
      'ports down': 8,
      'ports disabled': 0,
      ports_misplaced: 0,
      'acls allow': 8,
      'acls allow-related': 1,
      'acls drop': 1,
      'acls reject': 2,
      'nat_rules snat': 1,
      'nat_rules dnat_and_snat': 1,
      load_balancers: 2,
      load_balancer_vips: 2,
      static_routes: 4,
      policies: 2,
      dhcp_options: 2,
      qos_rules: 1,
      dns_records: 20,
      address_sets: 2,
      port_groups: 2,
      routers: 1,
      switches: 2,
    });
    expect(page.value('ovn_network_ports', { network: 'lxd-net5', state: 'disabled' })).toBe(1);
    expect(
      page
        .find('ovn_chassis_info')
        .map(({ labels }) => [labels.member, labels.encap, labels.ip])
        .sort(),
    ).toEqual([
      ['lab-h1', 'geneve', '10.99.0.1'],
      ['lab-h2', 'geneve', '10.99.0.2'],
      ['lab-h3', 'geneve', '10.99.0.3'],
    ]);
  });

  /** The server that rackwatch reads can receive a change a moment later than the one that processed it. */
  const portsBecome = (network: string, up: number, down: number) =>
    rackwatch.scrapeUntil(`${up} ports of ${network} are up`, (page) =>
      [up, down].every((count, i) => page.value('ovn_network_ports', { network, state: i ? 'down' : 'up' }) === count),
    );

  test('a port goes down and up', async () => {
    const iface = 'external_ids:iface-id=lxd-net2-instance-a0020002-0002-4002-8000-0000000007d2-eth0';
    const port = iface.slice(iface.indexOf('=') + 1);
    await vsctl(3, 'del-port', 'br-int', 'v2p2');
    await sbctl('wait-until', 'port_binding', port, 'up=false');
    await portsBecome('lxd-net2', 11, 9);
    await vsctl(3, 'add-port', 'br-int', 'v2p2', '--', 'set', 'interface', 'v2p2', 'type=internal', iface);
    await sbctl('wait-until', 'port_binding', port, 'up=true');
    await portsBecome('lxd-net2', 12, 8);
  });

  test('a port is on another member than in LXD', async () => {
    const port = 'lxd-net3-instance-a0030004-0003-4004-8000-000000000bbc-eth0';
    const misplaced = (count: number) =>
      rackwatch.scrapeUntil(
        `${count} are misplaced`,
        (page) => page.value('ovn_network_ports_misplaced', { network: 'lxd-net3' }) === count,
      );
    const location = (await nbctl('get', 'logical_switch_port', port, 'external_ids:lxd_location')).trim();
    await nbctl('--wait=sb', 'set', 'logical_switch_port', port, 'external_ids:lxd_location=lab-h9');
    await misplaced(1);
    await nbctl('--wait=sb', 'set', 'logical_switch_port', port, `external_ids:lxd_location=${location}`);
    await misplaced(0);
  });

  test('a paused controller falls behind', async () => {
    await appctl(hypervisorSocket(2, 'controller'), 'debug/pause');
    await nbctl('--wait=sb', 'sync');
    const page = await rackwatch.scrapeUntil('the others have confirmed', (p) =>
      ['lab-h1', 'lab-h3'].every((member) => p.value('ovn_chassis_nb_cfg_lag', { member }) === 0),
    );
    expect(page.value('ovn_chassis_nb_cfg_lag', { member: 'lab-h2' })).toBeGreaterThan(0);
    expect(page.find('ovn_chassis_delay_seconds', { member: 'lab-h2' })).toEqual([]);
    expect(page.find('ovn_hv_delay_seconds')).toEqual([]);
    await appctl(hypervisorSocket(2, 'controller'), 'debug/resume');
    await nbctl('--wait=hv', 'sync');
    const resumed = await rackwatch.scrapeUntil(
      'it has caught up',
      (p) => p.value('ovn_chassis_nb_cfg_lag', { member: 'lab-h2' }) === 0,
    );
    expect(resumed.value('ovn_chassis_delay_seconds', { member: 'lab-h2' })).toBeGreaterThanOrEqual(0);
  });

  test('a gateway fails over and back', async () => {
    const network = 'lxd-net2';
    const preferred = await rackwatch.scrapeUntil(
      'it is on its preferred chassis',
      (p) => p.value('ovn_gateway_on_preferred_chassis', { network }) === 1,
    );
    const preferredMember = activeMember(preferred, network) as string;
    const moves = preferred.value('ovn_gateway_moves_total', { network }) as number;
    await kill(hypervisorPid(hostOf(preferredMember), 'vswitchd'));
    const failedOver = await rackwatch.scrapeUntil('the gateway has moved', (p) =>
      isFailedOver(p, network, preferredMember),
    );
    expect(failedOver.value('ovn_gateway_on_preferred_chassis', { network })).toBe(0);
    expect(failedOver.value('ovn_gateway_unbound', { network })).toBe(0);
    expect(failedOver.value('ovn_gateway_moves_total', { network })).toBe(moves + 1);
    // The daemons are dead, but the ports stay up, because no daemon can change them.
    expect(failedOver.value('ovn_network_ports', { network, state: 'up' })).toBe(12);
    await startHypervisors();
    const returned = await rackwatch.scrapeUntil(
      'the gateway has returned',
      (p) => activeMember(p, network) === preferredMember,
    );
    expect(returned.value('ovn_gateway_on_preferred_chassis', { network })).toBe(1);
    expect(returned.value('ovn_gateway_moves_total', { network })).toBe(moves + 2);
  });

  test('a gateway without a possible chassis is unbound', async () => {
    const group = 'lxd-net5';
    const priorities = (await rackwatch.scrape()).find('ovn_gateway_priority', { network: group });
    await nbctl('ha-chassis-group-add-chassis', group, 'nowhere', '1');
    await nbctl(
      ...priorities.flatMap(({ labels }) => ['--', 'ha-chassis-group-remove-chassis', group, labels.chassis as string]),
    );
    const page = await rackwatch.scrapeUntil(
      'it is unbound',
      (p) => p.value('ovn_gateway_unbound', { network: group }) === 1,
    );
    expect(page.find('ovn_gateway_active', { network: group }).map(({ value }) => value)).not.toContain(1);
    await nbctl(
      ...priorities.flatMap(({ labels, value }) => [
        '--',
        'ha-chassis-group-add-chassis',
        group,
        labels.chassis as string,
        String(value),
      ]),
    );
    await rackwatch.scrapeUntil('it is bound again', (p) => p.value('ovn_gateway_unbound', { network: group }) === 0);
  });

  test('the health check of a load balancer', async () => {
    const backend = { network: 'lxd-net2', backend: '10.2.0.2:80', protocol: 'tcp' };
    await rackwatch.scrapeUntil(
      'nothing answers',
      (p) => p.value('ovn_service_monitor_state', { ...backend, state: 'offline' }) === 1,
    );
    const inHost = (...args: string[]) => run('ip', ['-n', 'rwovn-hv2', ...args]);
    await inHost('link', 'set', 'v2p1', 'address', '00:16:3e:02:00:01');
    await inHost('link', 'set', 'v2p1', 'up');
    await inHost('addr', 'add', '10.2.0.2/24', 'dev', 'v2p1');
    const code = 'require("node:http").createServer((q, r) => r.end()).listen(80, "10.2.0.2")';
    const server = start('backend', 'ip', ['netns', 'exec', 'rwovn-hv2', process.execPath, '-e', code]);
    try {
      await rackwatch.scrapeUntil(
        'it answers',
        (p) => p.value('ovn_service_monitor_state', { ...backend, state: 'online' }) === 1,
      );
    } finally {
      await server.stop();
    }
  });

  test('a BFD session with a next hop', async () => {
    const labels = { network: 'lxd-net2', port: 'lxd-net2-lr-lrp-ext', peer: '192.0.2.1' };
    expect((await rackwatch.scrape()).value('ovn_bfd_state', { ...labels, state: 'down' })).toBe(1);
    const uuid = await until(async () => (await sbctl('--bare', '--columns=_uuid', 'list', 'bfd')).trim(), {
      what: 'the session',
    });
    await sbctl('set', 'bfd', uuid, 'status=up');
    await rackwatch.scrapeUntil('it is up', (p) => p.value('ovn_bfd_state', { ...labels, state: 'up' }) === 1);
  });

  test('the kernel counter for dropped packets without a free NAT port, which NatPortsExhausted uses', async () => {
    const failed = async (connections: number) =>
      (await natPage(connections)).value('node_nf_conntrack_stat_insert_failed');
    expect([await failed(10), await failed(25)]).toEqual([0, 15]);
  });

  // This comes last, because the host keeps its new system-id.
  test('a reinstalled member names its old chassis until that is gone from the database and the groups', async () => {
    const old = (await vsctl(1, 'get', 'open_vswitch', '.', 'external_ids:system-id')).trim().replaceAll('"', '');
    const readFindings = async () => {
      await rackwatch.scrape();
      return (await rackwatch.verdict()).parts.flatMap((part) => part.findings);
    };
    const hintOf = (check: string) =>
      until(async () => (await readFindings()).find((one) => one.check === check)?.hint, { what: check, everyMs: 500 });
    await kill(hypervisorPid(1, 'controller'));
    const tunnels = (await vsctl(1, 'list-ports', 'br-int')).match(/^ovn-.*/gm) ?? [];
    for (const port of tunnels) await vsctl(1, 'del-port', port);
    await startHypervisors({ NEW_SYSTEM_ID: 'reinstalled' });
    expect(await hintOf('OvnControllerCutOff')).toContain(`ovn-sbctl chassis-del ${old}`);

    await sbctl('chassis-del', old);
    const groups = ['lxd-net2', 'lxd-net3', 'lxd-net5'];
    for (const group of groups) await nbctl('ha-chassis-group-add-chassis', group, 'reinstalled', '1');
    const namesOld = async (pattern: RegExp) => JSON.stringify(await readFindings()).match(pattern);
    const command = new RegExp(`ha-chassis-group-remove-chassis lxd-net\\d ${old}`);
    await until(() => namesOld(command), { what: 'the gateway group names it', everyMs: 500 });

    for (const group of groups) await nbctl('ha-chassis-group-remove-chassis', group, old);
    await nbctl('lrp-del-gateway-chassis', 'lr-gwc-ext', old);
    await until(async () => !(await namesOld(new RegExp(old))), { what: 'nothing names it', everyMs: 500 });
  });
});
