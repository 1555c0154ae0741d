import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { requiredCapabilities } from '../../../src/protocols/ceph-monitor/commands.ts';
import { cephLab } from '../../support/labs/ceph.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

/** In this release, a stall also blocks the manager. */
describeLab('ceph20', () => {
  const lab = cephLab('20');
  let watchers: readonly Rackwatch[] = [];

  beforeAll(async () => {
    await lab.start();
    const keyring = join(lab.adminSockets, 'rackwatch.keyring');
    await lab.command('auth', 'get-or-create', 'client.rackwatch', 'mon', requiredCapabilities, '-o', keyring);
    const ceph = { managers: Object.values(lab.managers), monitors: lab.monitors };
    watchers = await Promise.all(
      [{ ...ceph, monitor_keyring: keyring }, ceph].map((source) =>
        startRackwatch({ sources: { ceph: source }, limits: { CephWritesStalled: 40 } }),
      ),
    );
  }, 600_000);

  afterAll(async () => {
    await Promise.all(watchers.map((rackwatch) => rackwatch.stop()));
    await lab.stop();
  });

  const statesAt = async (state: 'broken' | 'degraded', check: string) =>
    (await Promise.all(watchers.map((rackwatch) => rackwatch.verdictUntil(state, check, 180_000)))).map(
      ({ parts }) => parts.find(({ part }) => part === 'storage')?.state,
    );

  /** rackwatch gives a manager much more time until it has measured the interval of its collections. */
  async function watchSomeCollections(): Promise<void> {
    const counts = new Set<string>();
    // A standby may not listen.
    const read = (url: string) =>
      fetch(`${url}/metrics`).then(
        (response) => response.text(),
        () => '',
      );
    const hasSeenEnough = async () => {
      const pages = await Promise.all([...Object.values(lab.managers), ...watchers.map(({ url }) => url)].map(read));
      const count = /collect_duration_seconds_count\{method="get_health"\} (\S+)/.exec(pages.join())?.[1];
      if (count) counts.add(count);
      return counts.size > 6;
    };
    await until(hasSeenEnough, { what: 'the manager has collected six times', everyMs: 1000, timeoutMs: 120_000 });
  }

  test('an OSD that hangs and stays up is an outage, with and without a key', { timeout: 500_000 }, async () => {
    await lab.command('osd', 'set', 'nodown');
    await statesAt('degraded', 'CephFlagLeftSet');
    await watchSomeCollections();
    const pid = lab.pid('osd.0');
    const writing = lab.write('rbd_hdd', 20);
    process.kill(pid, 'SIGSTOP');
    try {
      expect(await statesAt('broken', 'CephWritesStalled')).toEqual(['broken', 'broken']);
    } finally {
      process.kill(pid, 'SIGCONT');
    }
    await writing;
    expect(await statesAt('degraded', 'CephFlagLeftSet')).toEqual(['degraded', 'degraded']);
  });
});
