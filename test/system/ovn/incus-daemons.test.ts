import { afterAll, beforeAll, expect, test } from 'vitest';
import { controllerProblems } from '../../../src/checks/network/ovn-controllers.ts';
import { northdStatusTexts } from '../../../src/checks/network/ovn-northd.ts';
import { incusOvnLab, readFaults, waitForFault } from '../../support/labs/incus-ovn.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { doctor, type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

describeLab('incus ovn', () => {
  const lab = incusOvnLab('106');
  const configOf = (controlSockets: boolean) => ({ scrape_timeout: '40s', sources: lab.sources({ controlSockets }) });
  /** Only reads the databases, like a rackwatch on another host. */
  let remote: Rackwatch;
  let local: Rackwatch;
  const waitUntilWell = () => Promise.all([remote, local].map((rackwatch) => waitForFault(rackwatch, undefined)));

  beforeAll(async () => {
    await lab.start();
    await lab.incus(
      'network create core --type ovn network=UPLINK ipv4.address=10.10.1.1/24 ipv4.nat=true ipv6.address=none',
    );
    await lab.incus('profile device set default eth0 network=core');
    for (const n of [1, 2, 3]) await lab.incus(`launch bb @a${n} --target m${n} -d eth0,ipv4.address=10.10.1.1${n}`);
    [remote, local] = await Promise.all([startRackwatch(configOf(false)), startRackwatch(configOf(true))]);
    await waitUntilWell();
  });
  afterAll(async () => {
    await Promise.all([remote?.stop(), local?.stop()]);
    await lab.stop();
  });

  test('`doctor` lists the daemons that it cannot see without a control socket', async () => {
    const listAlerts = async (controlSockets: boolean) =>
      (await doctor(configOf(controlSockets))).report.not_verified.flatMap(({ alerts, source }) =>
        source === 'ovn' ? alerts : [],
      );
    expect(await listAlerts(false)).toEqual(expect.arrayContaining(['OvnNorthdStuck', 'OvnChassisBehind']));
    expect(await listAlerts(true)).toEqual([]);
  });

  test('a stopped ovn-northd is found by its socket, and without one when a deleted port stays bound', async () => {
    await lab.exit('northd');
    await waitForFault(local, 'OvnNorthdCutOff northd.local', northdStatusTexts['stopped']);
    expect(await readFaults(remote)).toEqual([]);
    await lab.incus('stop -f @a1');
    expect((await doctor(configOf(false))).report.verdict.state).toBe('unknown');
    await waitForFault(remote, 'OvnNorthdStuck northd.active');
    const page = await remote.scrape();
    expect([page.value('ovn_nb_cfg'), page.value('ovn_northd_overdue_changes')]).toEqual([0, 1]);
    await lab.start('northd');
    await lab.incus('start @a1');
    await waitUntilWell();
  });

  test('a hanging ovn-northd is found when a new forward does not arrive', async () => {
    lab.signal('northd', 'SIGSTOP');
    await lab.incus('network forward create core 203.0.113.10 target_address=10.10.1.11');
    await waitForFault(local, 'OvnNorthdCutOff northd.local', northdStatusTexts['silent']);
    await waitForFault(remote, 'OvnNorthdStuck northd.active');
    lab.signal('northd', 'SIGCONT');
    await waitUntilWell();
  });

  test('an ovn-controller that hangs or has the wrong version is found when an instance starts', async () => {
    lab.signal('m2', 'SIGSTOP');
    await lab.exit('m3', '--restart');
    await lab.vsctl('m3', 'set', 'Open_vSwitch', '.', 'external_ids:ovn-match-northd-version=true');
    await lab.start('controller', 'm3', 'old');
    await waitForFault(local, 'OvnControllerCutOff controller.m2', controllerProblems.silent);
    await waitForFault(local, 'OvnControllerCutOff controller.m3', controllerProblems.mismatched);
    for (const n of [1, 2, 3]) await lab.incus(`restart -f @a${n}`);
    await waitForFault(remote, 'OvnChassisBehind controller.m2');
    const faults = await waitForFault(remote, 'OvnChassisBehind controller.m3');
    const roots = faults.filter(({ cause }) => !cause).map(({ thing }) => thing);
    expect(roots.toSorted()).toEqual(['controller.m2', 'controller.m3']);
    const page = await remote.scrape();
    const overdue = ['m1', 'm2', 'm3'].map((member) => page.value('ovn_controller_overdue_ports', { member }));
    expect(overdue).toEqual([0, 1, 1]);
    expect(page.value('rackwatch_redundancy_current', { component: 'ovn_gateway' })).toBe(1);
    lab.signal('m2', 'SIGCONT');
    await lab.exit('m3', '--restart');
    await lab.start('controller', 'm3');
    await waitUntilWell();
  });

  test('a stopped ovn-controller is found at once, and the ports of its member are down', async () => {
    await lab.exit('m3');
    await waitForFault(local, 'OvnControllerCutOff controller.m3', controllerProblems.stopped);
    await waitForFault(remote, 'OvnPortDown nic.default.n106-a3.eth0');
    const isDown = async () => (await remote.scrape()).value('ovn_port_up', { name: 'n106-a3', member: 'm3' }) === 0;
    expect(await until(isDown, { what: 'the port is down' })).toBe(true);
    await lab.start('controller', 'm3');
    await waitUntilWell();
  });
});
