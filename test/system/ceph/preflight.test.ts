import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { requiredCapabilities } from '../../../src/protocols/ceph-monitor/commands.ts';
import type { Preflight } from '../../../src/verdict/preflight/preflight.ts';
import {
  adminSockets,
  cephCommand,
  killDaemon,
  managerUrls,
  monitors,
  startCeph,
  startDaemon,
  stopCeph,
} from '../../support/labs/ceph.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';
import { slowdown } from '../../support/labs/slowdown.ts';

/** The lab's OSDs and monitors by host. */
const hosts = {
  abydos: { osds: ['0', '2'], mon: 'a' },
  langara: { osds: ['1', '3'], mon: 'b' },
  orilla: { osds: [], mon: 'c' },
} as const;
type Host = keyof typeof hosts;

const succeeds = (...args: string[]): Promise<boolean> =>
  cephCommand(...args).then(
    () => true,
    () => false,
  );

describeLab('ceph', () => {
  let rackwatch: Rackwatch;

  beforeAll(async () => {
    await startCeph();
    // Only the monitors report which OSDs a pool uses.
    const keyring = join(adminSockets, 'rackwatch.keyring');
    await cephCommand('auth', 'get-or-create', 'client.rackwatch', 'mon', requiredCapabilities, '-o', keyring);
    const ceph = { managers: Object.values(managerUrls), monitors, monitor_keyring: keyring, min_age: '0s' };
    rackwatch = await startRackwatch({ sources: { ceph } });
  }, 300_000);

  afterAll(async () => {
    await rackwatch?.stop();
    await stopCeph();
  });

  /** Whether Ceph's daemons on a host can be stopped, according to Ceph. */
  async function askCeph(host: Host): Promise<readonly [osds: boolean, mon: boolean]> {
    const { mon, osds } = hosts[host];
    const isMonReady = await succeeds('mon', 'ok-to-stop', mon);
    return [osds.length === 0 || (await succeeds('osd', 'ok-to-stop', ...osds)), isMonReady];
  }

  async function askRackwatch(host: Host): Promise<readonly [osds: boolean, mon: boolean]> {
    const response = await fetch(`${rackwatch.url}/api/preflight?member=${host}`);
    const { reasons } = (await response.json()) as Preflight;
    const checks = reasons.filter(({ when }) => when === 'then').map(({ check }) => check);
    return [!checks.includes('CephPgsInactive'), !checks.includes('CephQuorumLost')];
  }

  /** Expects the same result from both, after they have detected the change. */
  async function expectAnswers(answers: Readonly<Record<Host, readonly [osds: boolean, mon: boolean]>>) {
    for (const ask of [askCeph, askRackwatch]) {
      const all = async () => {
        const names = Object.keys(hosts) as Host[];
        return Object.fromEntries(await Promise.all(names.map(async (host) => [host, await ask(host)] as const)));
      };
      await expect.poll(all, { timeout: 60_000 * slowdown, interval: 500, message: ask.name }).toEqual(answers);
    }
  }

  test('if one of two copies is sufficient, every host can be stopped', () =>
    expectAnswers({ abydos: [true, true], langara: [true, true], orilla: [true, true] }));

  test('a host whose OSD is down can be stopped, and the one with the other copy cannot', async () => {
    await killDaemon('osd.0', 'SIGTERM');
    await expectAnswers({ abydos: [true, true], langara: [false, true], orilla: [true, true] });
    await startDaemon('osd.0');
    await expectAnswers({ abydos: [true, true], langara: [true, true], orilla: [true, true] });
  });

  test('no host with OSDs can be stopped if a pool needs all its copies', async () => {
    await cephCommand('osd', 'pool', 'set', 'rbd_ssd', 'min_size', '2');
    await expectAnswers({ abydos: [false, true], langara: [false, true], orilla: [true, true] });
    await cephCommand('osd', 'pool', 'set', 'rbd_ssd', 'min_size', '1');
  });

  test('the host of a monitor that is down can be stopped, and the others cannot', async () => {
    await killDaemon('mon.c', 'SIGTERM');
    await expectAnswers({ abydos: [true, false], langara: [true, false], orilla: [true, true] });
  });
});
