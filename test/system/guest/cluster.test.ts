import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import {
  areGuestsReady,
  cutPower,
  fetchFromProvider,
  type Guest,
  guestConfig,
  guestPrograms,
  guests,
  incus,
  inGuest,
  rackNamespace,
  rebootConfig,
  setCables,
  signalNorthd,
  startGuests,
  stopGuests,
} from '../../support/labs/guest.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import type { Page } from '../../support/labs/page.ts';
import { start } from '../../support/labs/process.ts';
import { doctor, type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';
import { rebootFile, rebootProgram, startClients } from '../../support/labs/reboot.ts';
import { slowdown } from '../../support/labs/slowdown.ts';
import { slowWaiting, waitFor, waitForOk } from './observer.ts';

// Each step has a timeout of its own, and the guests need minutes for some of them.
vi.setConfig({ testTimeout: 2_400_000 * slowdown, hookTimeout: 2_400_000 * slowdown });

/** A forward of the network web/default to www1 on langara. */
const FORWARD = '203.0.113.10';
const www1 = { project: 'web', name: 'www1' };
const www2 = { project: 'web', name: 'www2' };
const webNetwork = { project: 'web', network: 'default' };

const legsOf = (page: Page, member: Guest, bond: string) =>
  page.value('rackwatch_redundancy_current', { component: 'bond_leg', member, name: bond });

const waitForForward = () =>
  until(async () => (await fetchFromProvider(FORWARD)) === 'www1', { what: 'www1 answers', ...slowWaiting });

async function pullCables(guest: Guest, ...ports: readonly string[]): Promise<void> {
  onTestFinished(() => setCables(guest, ports, 'on'));
  await setCables(guest, ports, 'off');
}

/** Incus has created the networks, ports, routes and pools itself, on hosts with real bonds, VLANs and bridges. */
describeLab('guest', () => {
  let rackwatch: Rackwatch;
  // A lab that was started by hand is used as it is, and keeps running.
  let isOwnLab = false;

  beforeAll(async () => {
    isOwnLab = !areGuestsReady();
    if (isOwnLab) await startGuests();
    rackwatch = await startRackwatch(guestConfig, rackNamespace);
    // Nobody has scraped yet, so this needs the clock of `serve`.
    const isOk = async () => {
      expect(await rackwatch.verdict()).toMatchObject({ state: 'ok' });
      return true;
    };
    await until(isOk, { what: 'the verdict is ok without a scrape', ...slowWaiting });
    // Reads during an evacuation would make the emulated members miss their heartbeats.
    rackwatch.configure({ ...guestConfig, read_interval: false });
    expect(await rackwatch.reload()).toMatchObject({ status: 200 });
  });

  // Also checks that the fault of the previous test has left no finding behind.
  beforeEach(async () => {
    await waitForOk(rackwatch);
  });

  afterAll(async () => {
    await rackwatch?.stop();
    if (isOwnLab) await stopGuests();
  });

  test('healthy: all names match, all routes arrive, and frozen values have no sample', async () => {
    await waitForForward();
    const { page } = await waitForOk(rackwatch);
    expect(page.find('rackwatch_join_coverage_ratio').map(({ value }) => value)).toEqual(Array(6).fill(1));
    expect(page.find('rackwatch_route_missing').map(({ value }) => value)).toEqual(Array(11).fill(0));
    expect(page.find('rackwatch_network_egress').map(({ value }) => value)).toEqual([1, 1, 1]);
    expect(page.find('incus_link_up').map(({ value }) => value)).toEqual(Array(15).fill(1));
    expect(page.value('ovn_port_up', { ...www1, member: 'langara' })).toBe(1);
    expect(page.value('incus_events_connected')).toBe(1);
    expect(page.find('rackwatch_member_memory_used_bytes')).toEqual([]);
    expect(page.find('incus_link_bond_legs_up')).toEqual([]);
    // The switch reports the carrier of its cables. The mesh has no such witness.
    expect(guests.map((guest) => legsOf(page, guest, 'bond-sw01'))).toEqual([2, 2, 2]);
    expect(legsOf(page, 'orilla', 'bond-mesh01')).toBeUndefined();
  });

  test('healthy: doctor reads everything, and lists what Incus 6.0.4 cannot report', async () => {
    const { code, report } = await doctor(guestConfig, rackNamespace);
    expect(report, report.verdict.sentence).toMatchObject({ ok: true, missing: [], verdict: { state: 'ok' } });
    expect(code).toBe(0);
    expect(report.not_verified.flatMap(({ alerts }) => alerts)).toEqual(
      expect.arrayContaining(['MeshBondLegLost', 'MemberMemoryFull', 'OvnNorthdStuck']),
    );
    expect(report.not_verified.map(({ subject }) => subject).join()).toContain('eth2, eth3, eth4, eth5');
  });

  test('a pulled cable is found by the switch, and in the mesh by the missing packets of LACP', async () => {
    await pullCables('orilla', 'eth1', 'eth2');
    await waitFor(rackwatch, ({ causes, page, verdict }) => {
      expect(page.value('rackwatch_cable_end_up', { member: 'orilla', device: 'eth1', end: 'switch' })).toBe(0);
      expect(causes).toEqual(['BondLegLost link.orilla.bond-sw01', 'MeshBondLegLost link.abydos.bond-mesh02']);
      expect(verdict.state).toBe('degraded');
      expect(guests.map((guest) => legsOf(page, guest, 'bond-sw01'))).toEqual([2, 2, 1]);
      expect(legsOf(page, 'orilla', 'bond-mesh01')).toBe(1);
    });
    await waitForForward();
  });

  test('a bond without any cable is down at both ends, and explains the lost tunnel', async () => {
    await pullCables('orilla', 'eth4', 'eth5');
    await waitFor(rackwatch, ({ causes, findings, page }) => {
      expect(findings.map(({ key }) => key)).toContain('OvnTunnelDown tunnel.langara.orilla');
      expect(causes).toEqual(['MeshLinkDown link.langara.bond-mesh02']);
      expect(page.labelValues('incus_link_up', 'member', { device: 'bond-mesh02' })).toEqual(guests);
      for (const { labels, value } of page.find('incus_link_up', { device: 'bond-mesh02' }))
        expect(value).toBe(labels.member === 'abydos' ? 1 : 0);
    });
  });

  test('a dead uplink behind the Linux bridge of the gateway cuts the network off', async () => {
    const { page: before } = await waitForOk(rackwatch);
    const [gateway] = before.labelValues('rackwatch_instance_placement_info', 'gateway_member', www1) as [Guest];
    onTestFinished(async () => void (await inGuest(gateway, 'ip link set bond-sw01.100 up')));
    await inGuest(gateway, 'ip link set bond-sw01.100 down');
    await expect(fetchFromProvider(FORWARD)).rejects.toThrow();
    await waitFor(rackwatch, ({ causes, findings, page, verdict }) => {
      expect(causes).toEqual([`LinkDown link.${gateway}.br-uplink`]);
      expect(findings).toContainEqual(
        expect.objectContaining({ check: 'OvnUplinkDown', name: 'web/default', member: gateway }),
      );
      expect(verdict.state).toBe('broken');
      expect(page.value('rackwatch_network_egress', { ...webNetwork, cut_at: 'uplink_port' })).toBe(0);
    });
  });

  test('a stopped northd is found when a change does not arrive', async () => {
    signalNorthd('SIGSTOP');
    onTestFinished(async () => {
      signalNorthd('SIGCONT');
      await incus('network', 'forward', 'delete', 'default', '203.0.113.11', '--project', 'web');
    });
    await incus(
      'network',
      'forward',
      'create',
      'default',
      '203.0.113.11',
      'target_address=10.10.2.12',
      '--project=web',
    );
    await waitFor(rackwatch, ({ causes, page, verdict }) => {
      expect(causes).toEqual([expect.stringMatching(/^OvnNorthdStuck /)]);
      expect(verdict.state).toBe('broken');
      expect(page.value('ovn_nb_cfg')).toBe(0);
    });
    await expect(fetchFromProvider('203.0.113.11')).rejects.toThrow();
  });

  test('an evacuation is maintenance, explains its consequences, and the port follows the instance', async () => {
    onTestFinished(async () => void (await incus('cluster', 'restore', 'orilla:orilla', '--force', '--quiet')));
    await incus('cluster', 'evacuate', 'orilla:orilla', '--force', '--quiet');
    const member = (await incus('list', 'www2', '--project=web', '--columns=L', '--format=csv')).trim();
    expect(member).not.toBe('orilla');
    await waitFor(rackwatch, ({ causes, page, verdict }) => {
      expect(causes).toEqual(['MemberInMaintenance server.orilla']);
      expect(verdict.state).toBe('degraded');
      expect(page.value('rackwatch_member_maintenance', { member: 'orilla' })).toBe(1);
      expect(page.value('ovn_port_up', { ...www2, member })).toBe(1);
      expect(page.value('rackwatch_preflight_ready', { member: 'langara' })).toBe(0);
    });
  });

  test('rackwatch-reboot reboots all members while a client sends requests', async () => {
    const asked = await startRackwatch(rebootConfig, rackNamespace);
    onTestFinished(async () => void (await asked.stop()));
    const readBoots = () => Promise.all(guests.map((guest) => inGuest(guest, 'cat /proc/sys/kernel/random/boot_id')));
    const readInstances = () => incus('list', '--all-projects', '--columns=nsL', '--format=csv');
    const [boots, instances] = [await readBoots(), await readInstances()];
    await waitForForward();
    const client = [
      'ip',
      'netns',
      'exec',
      'rwg-provider',
      process.execPath,
      rebootFile('client.mjs'),
      'fetch',
    ] as const;
    const stopClients = startClients({ forward: [...client, `http://${FORWARD}/`] });
    const env = { PATH: `${guestPrograms}:${process.env['PATH']}` };
    const round = start('reboot-guests', rebootProgram, ['--all', '--client', 'incus', '--url', asked.url], {
      env,
    });
    const status = await round.ended;
    const { lost = 0, requests = 0 } = (await stopClients())['forward'] ?? {};
    process.stdout.write(`${lost} of ${requests} requests were lost\n`);
    expect(status, round.output()).toBe(0);
    expect((await readBoots()).filter((boot) => boots.includes(boot))).toEqual([]);
    expect(await readInstances()).toBe(instances);
    await waitForForward();
    // www1 has no replica, and is stopped for its two moves.
    expect(lost).toBeLessThan(requests / 2);
  });

  // Last, because the member does not return.
  test('a dead member explains all findings, and its instances keep their devices', async () => {
    await cutPower('langara');
    await waitFor(rackwatch, ({ causes, findings, page, verdict }) => {
      expect(causes).toEqual(['MemberOffline server.langara']);
      expect(verdict.state).toBe('broken');
      expect(findings.map(({ key }) => key)).toEqual(
        expect.arrayContaining([
          'PrefixUnreachable prefix.203.0.113.80/32',
          'InstanceDown instance.web.www1',
          'MeshLinkDown link.abydos.bond-mesh01',
          'MeshLinkDown link.orilla.bond-mesh02',
        ]),
      );
      expect(findings.map(({ check }) => check)).not.toContain('RouteUnexpected');
      expect(page.find('rackwatch_instance_placement_info', { ...www1, network: 'default', pool: 'ssd' })).toHaveLength(
        1,
      );
      expect(page.value('rackwatch_join_coverage_ratio', { join: 'instance_port' })).toBe(1);
      const anycast = { component: 'anycast_origin', name: '203.0.113.53/32' };
      expect(page.value('rackwatch_redundancy_current', anycast)).toBe(1);
      expect(page.value('rackwatch_redundancy_expected', anycast)).toBe(2);
    });
  });
});
