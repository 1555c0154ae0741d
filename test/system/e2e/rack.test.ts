import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { repairSupply, setSensorBit, simConsole, supplies, supplyBits } from '../../support/labs/bmc.ts';
import { killDaemon, startDaemon } from '../../support/labs/ceph.ts';
import { ask, setLink, vtysh } from '../../support/labs/frr.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import {
  clusterMembers,
  killServer,
  ask as lxd,
  moveInstances,
  restoreMember,
  startCluster,
} from '../../support/labs/lxd.ts';
import { kill, serverPid, startOne } from '../../support/labs/ovn.ts';
import type { Page } from '../../support/labs/page.ts';
import { rackConfig, rackFrr, startRack, stopRack } from '../../support/labs/rack.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';
import { testMovedInstance } from './moved-instance.ts';

// The test waits several times, and each wait can take long on a busy machine.
vi.setConfig({ testTimeout: 420_000 });

/** Speed of a fan in hundreds of revolutions per minute. */
const setFan = (number: number, hundreds: number) => `sensor_set_value 0x20 0 ${number} ${hundreds} 0`;
const FAN1 = 0x41;
const FAN5 = 0x45;

const kinds = ['current', 'expected', 'minimum', 'faults_tolerated'];

/** Five real systems and one rackwatch. Labs with one source cannot test their combination. */
describeLab(['lxd', 'ceph', 'ovn', 'frr', 'frr103', 'bmc'], () => {
  let rackwatch: Rackwatch;
  const figuresOf = (page: Page, component: string, labels: Readonly<Record<string, string>> = {}) =>
    kinds.map((kind) => page.value(`rackwatch_redundancy_${kind}`, { component, ...labels }));
  /**
   * Waits until the redundancy ledger has these figures. Usually the next scrape has them, but a busy one returns older
   * data.
   */
  const waitForRedundancy = (
    component: string,
    labels: Readonly<Record<string, string>>,
    ...figures: readonly number[]
  ) =>
    rackwatch.scrapeUntil(
      `${component} ${Object.values(labels)} has ${figures}`,
      (page) => figuresOf(page, component, labels).join() === figures.join(),
      120_000,
    );

  beforeAll(async () => {
    await startRack();
    rackwatch = await startRackwatch(rackConfig());
  }, 900_000);

  afterAll(async () => {
    await rackwatch?.stop();
    await stopRack();
  }, 300_000);

  test('all five are read, and the redundancy ledger contains each of them', async () => {
    // The simulators start with a failed power supply and a failed fan.
    const repairs = [...repairSupply, setFan(FAN5, 52)];
    for (const [index] of clusterMembers.entries()) await simConsole(index + 1, ...repairs);
    await rackwatch.scrapeUntil(
      'every source answers',
      (answer) => {
        const targets = answer.find('rackwatch_target_up');
        return targets.length > 0 && targets.every(({ value }) => value === 1);
      },
      120_000,
    );
    for (const component of ['lxd_voter', 'ceph_mon', 'ovn_nb', 'ovn_sb'])
      await waitForRedundancy(component, {}, 3, 3, 2, 1);
    await waitForRedundancy('ceph_mgr', {}, 2, 2, 1, 1);
    for (const name of ['10/198.51.100.1', '10/2001:db8:100::1'])
      await waitForRedundancy('vrrp_backup', { name }, 3, 3, 1, 2);
    // r2 has the IPv6 address of a provider configured for IPv4 only, so that session was never established.
    await waitForRedundancy('bgp_transit', { name: 'ipv4' }, 2, 3, 1, 1);
    await waitForRedundancy('ovn_gateway', { name: 'lxd-net2' }, 3, 3, 1, 2);
    for (const member of clusterMembers) {
      await waitForRedundancy('psu', { member }, 2, 2, 1, 1);
      await waitForRedundancy('fan', { member }, 5, 5, 4, 1);
    }
    const page = await rackwatch.scrape();
    expect(page.labelValues('rackwatch_target_up', 'source')).toEqual(['bmc', 'ceph', 'frr', 'lxd', 'ovn']);
    expect(page.find('rackwatch_member_info')).toHaveLength(clusterMembers.length);
    expect(page.value('rackwatch_join_coverage_ratio', { join: 'osd_member' })).toBe(1);
    expect(page.value('rackwatch_join_coverage_ratio', { join: 'bmc_member' })).toBe(1);
    expect(page.value('rackwatch_survives_member_loss', { member: 'm1', resource: 'lxd_quorum' })).toBe(1);
    expect(page.value('rackwatch_survives_member_loss', { member: 'm1', resource: 'ceph_quorum' })).toBe(1);
  });

  testMovedInstance(() => rackwatch);

  test('a power supply is removed and returned', async () => {
    await simConsole(1, setSensorBit(supplies.PS1, supplyBits.present, 0));
    await waitForRedundancy('psu', { member: 'm1' }, 1, 2, 1, 0);
    await waitForRedundancy('psu', { member: 'm2' }, 2, 2, 1, 1);
    await simConsole(1, setSensorBit(supplies.PS1, supplyBits.present, 1));
    await waitForRedundancy('psu', { member: 'm1' }, 2, 2, 1, 1);
  });

  test('fans stop and restart', async () => {
    await simConsole(2, setFan(FAN1, 0));
    await waitForRedundancy('fan', { member: 'm2' }, 4, 5, 4, 0);
    await simConsole(2, setFan(FAN5, 0));
    // The minimum is a guess, so falling below it is no outage.
    await waitForRedundancy('fan', { member: 'm2' }, 3, 5, 3, 0);
    await simConsole(2, setFan(FAN1, 53), setFan(FAN5, 52));
    await waitForRedundancy('fan', { member: 'm2' }, 5, 5, 4, 1);
  });

  test('a monitor stops and returns', async () => {
    await killDaemon('mon.c', 'SIGKILL');
    const page = await waitForRedundancy('ceph_mon', {}, 2, 3, 2, 0);
    expect(page.value('rackwatch_survives_member_loss', { member: 'm1', resource: 'ceph_quorum' })).toBe(0);
    await startDaemon('mon.c');
    await waitForRedundancy('ceph_mon', {}, 3, 3, 2, 1);
  });

  test('a server of the northbound database stops and returns', async () => {
    await kill(serverPid(3, 'nb'));
    await waitForRedundancy('ovn_nb', {}, 2, 3, 2, 0);
    await startOne(3, 'nb');
    await waitForRedundancy('ovn_nb', {}, 3, 3, 2, 1);
  });

  test('a provider closes its sessions and opens them again', async () => {
    const provider = (command: string) => vtysh(rackFrr, 'p1', 'configure terminal', 'router bgp 64500', command);
    const untilSessions = (what: string, isExpected: (states: readonly (string | undefined)[]) => boolean) =>
      until(async () => isExpected(await Promise.all(['r1', 'r2', 'r3'].map(transitState))), { what });
    await provider('neighbor C4 shutdown');
    await untilSessions('no router has a session', (states) => !states.includes('Established'));
    await waitForRedundancy('bgp_transit', { name: 'ipv4' }, 1, 3, 1, 0);
    await provider('no neighbor C4 shutdown');
    await untilSessions('a router has a session', (states) => states.includes('Established'));
    await waitForRedundancy('bgp_transit', { name: 'ipv4' }, 2, 3, 1, 1);
  });

  test('a router loses the link to its uplink, and it returns', async () => {
    const untilState = (status: string) =>
      until(async () => (await vrrpState('r3')) === status, { what: `r3 reports ${status}` });
    await untilState('Backup');
    await setLink(rackFrr, 'uplink', 'r3', 'down');
    // Without a carrier, the router receives no advertisements and becomes master.
    await untilState('Master');
    await waitForRedundancy('vrrp_backup', { name: '10/198.51.100.1' }, 2, 3, 1, 1);
    await setLink(rackFrr, 'uplink', 'r3', 'up');
    await untilState('Backup');
    await waitForRedundancy('vrrp_backup', { name: '10/198.51.100.1' }, 3, 3, 1, 2);
  });

  test('a member is evacuated, stops, returns and is restored', async () => {
    const maintenance = (page: Page) => page.value('rackwatch_member_maintenance', { member: 'm3' });
    const reachable = (page: Page) => page.value('rackwatch_member_reachable', { member: 'm3' });
    expect(maintenance(await rackwatch.scrape())).toBe(0);
    await moveInstances('m3', 'evacuate');
    await rackwatch.scrapeUntil('m3 is in maintenance', (page) => maintenance(page) === 1);
    await untilMembers('m3 is evacuated', { m3: 'Evacuated' });
    await killServer('m3');
    const pageWithoutMember = await rackwatch.scrapeUntil('m3 is unreachable', (page) => reachable(page) === 0);
    expect(maintenance(pageWithoutMember)).toBe(1);
    await waitForRedundancy('lxd_voter', {}, 2, 3, 2, 0);
    // Only LXD has stopped: the hypervisor of that member still runs.
    await waitForRedundancy('ovn_gateway', { name: 'lxd-net2' }, 3, 3, 1, 2);
    await startCluster();
    await rackwatch.scrapeUntil('m3 is back', (page) => reachable(page) === 1);
    await restoreMember('m3');
    await rackwatch.scrapeUntil('m3 has left maintenance', (page) => maintenance(page) === 0);
    await untilMembers('all are online', { m1: 'Online', m2: 'Online', m3: 'Online' });
    await waitForRedundancy('lxd_voter', {}, 3, 3, 2, 1);
    await waitForRedundancy('ovn_gateway', { name: 'lxd-net2' }, 3, 3, 1, 2);
  });
});

interface Member {
  readonly server_name: string;
  readonly status: string;
}

/** State of a member according to LXD. */
async function untilMembers(what: string, statuses: Readonly<Record<string, string>>): Promise<void> {
  const areExpected = async () => {
    const members = await lxd<Member[]>('m1', '/1.0/cluster/members?recursion=1');
    return members.every(({ server_name: name, status }) => (statuses[name] ?? status) === status);
  };
  await until(areExpected, { what, everyMs: 500, timeoutMs: 120_000 });
}

async function transitState(router: string): Promise<string | undefined> {
  const peers = await ask<Record<string, { bgpState?: string }>>(rackFrr, router, 'show bgp neighbors 192.0.2.1 json');
  return peers['192.0.2.1']?.bgpState;
}

async function vrrpState(router: string): Promise<string | undefined> {
  const [group] = await ask<{ v4: { status: string } }[]>(rackFrr, router, 'show vrrp json');
  return group?.v4.status;
}
