import { afterAll, beforeAll, expect, test } from 'vitest';
import { killDaemon, managerUrls, monitors, startCeph, startDaemon, stopCeph } from '../../support/labs/ceph.ts';
import { describeLab } from '../../support/labs/lab.ts';
import {
  type Host,
  hosts,
  kill,
  ovnSource,
  populate,
  serverName,
  serverPid,
  socketPath,
  startDatabases,
  stopOvn,
} from '../../support/labs/ovn.ts';
import type { Page } from '../../support/labs/page.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const kinds = ['current', 'expected', 'minimum', 'faults_tolerated'];

/** Stops real daemons, and expects the change in the redundancy ledger after the other daemons have detected it. */
describeLab(['ovn', 'ceph'], () => {
  let rackwatch: Rackwatch;

  beforeAll(async () => {
    await startDatabases();
    await populate();
    await startCeph();
    // The ovn-northd processes that started later are standbys.
    const ovn = { ...ovnSource(), unixctl: { northd: socketPath(3, 'northd.ctl') }, min_age: '0s' };
    const ceph = { managers: Object.values(managerUrls), monitors, min_age: '0s' };
    const members = { abydos: 1, langara: 2, orilla: 3 } as const satisfies Record<string, Host>;
    const places = Object.entries(members).flatMap(([member, host]) =>
      (['nb', 'sb'] as const).map((db) => [serverName(db, host), member] as const),
    );
    const insights = { survival: { servers: Object.fromEntries(places) } };
    rackwatch = await startRackwatch({ sources: { ovn, ceph }, insights });
  }, 400_000);

  afterAll(async () => {
    await rackwatch?.stop();
    await stopCeph();
    await stopOvn();
  });

  const line = (page: Page, component: string, name?: string) =>
    kinds.map((kind) => page.value(`rackwatch_redundancy_${kind}`, name ? { component, name } : { component }));
  const becomes = (component: string, figures: readonly number[]) =>
    rackwatch.scrapeUntil(`${component} has ${figures}`, (page) => line(page, component).join() === figures.join());
  const quorum = (page: Page) =>
    ['abydos', 'langara', 'orilla'].map((member) =>
      page.value('rackwatch_survives_member_loss', { member, resource: 'ovn_nb_quorum' }),
    );

  test('all units work', async () => {
    for (const component of ['ovn_sb', 'ceph_mon']) await becomes(component, [3, 3, 2, 1]);
    await becomes('ceph_mgr', [2, 2, 1, 1]);
    expect(quorum(await becomes('ovn_nb', [3, 3, 2, 1]))).toEqual([1, 1, 1]);
  });

  test('a standby northd is the second unit', async () => {
    const page = await rackwatch.scrape();
    const isStandby = page.value('ovn_northd_status', { status: 'standby' }) === 1;
    expect(line(page, 'ovn_northd')).toEqual(isStandby ? [2, 2, 1, 1] : kinds.map(() => undefined));
  });

  test('a northbound server is killed', async () => {
    await kill(serverPid(3, 'nb'));
    const page = await becomes('ovn_nb', [2, 3, 2, 0]);
    expect(line(page, 'ovn_sb')).toEqual([3, 3, 2, 1]);
    // Without LXD, there is no value for a member without a working server of this database.
    expect(quorum(page)).toEqual([0, 0, undefined]);
    await startDatabases();
    expect(quorum(await becomes('ovn_nb', [3, 3, 2, 1]))).toEqual([1, 1, 1]);
  });

  test('two northbound servers are killed, and the third one reports that it has no quorum', async () => {
    for (const host of hosts.slice(1)) await kill(serverPid(host, 'nb'));
    // The third server detects this after a few seconds.
    await rackwatch.scrapeUntil('the quorum is lost', (page) => Number(line(page, 'ovn_nb')[3]) < 0);
    await startDatabases();
    await becomes('ovn_nb', [3, 3, 2, 1]);
  });

  test('the standby manager is killed', async () => {
    const before = await becomes('ceph_mgr', [2, 2, 1, 1]);
    const isStandby = (url: string) =>
      before.value('rackwatch_ceph_manager_state', { manager: new URL(url).host, state: 'standby' }) === 1;
    const [name] = Object.entries(managerUrls).find(([, url]) => isStandby(url)) ?? [];
    await killDaemon(`mgr.${name}`, 'SIGKILL');
    // The port of the killed one is closed at once. The active manager detects the loss after `mon_mgr_beacon_grace`.
    await becomes('ceph_mgr', [1, 2, 1, 0]);
    await startDaemon(`mgr.${name}`);
    await becomes('ceph_mgr', [2, 2, 1, 1]);
  });

  test('the only OSD of a device class on a host is killed', { timeout: 480_000 }, async () => {
    const name = 'rbd_hdd';
    // Without a monitor key, rackwatch does not know the device class of the pool. Undersized placement groups may
    // belong to the other class, which would need each of its hosts. So only the loss of langara, the last host with
    // the data, has a certain result.
    const pool = (page: Page) => [
      ...line(page, 'ceph_osd_host', name),
      page.value('rackwatch_survives_member_loss', { member: 'langara', resource: 'storage_availability', name }),
    ];
    const shows = (what: string, values: readonly number[]) => {
      const satisfies = (page: Page) => {
        if (pool(page).join() === values.join()) return true;
        throw new Error(`${pool(page)} instead of ${values}`);
      };
      return rackwatch.scrapeUntil(what, satisfies, 150_000);
    };
    await shows('the pool may lose a host', [2, 2, 1, 1, 1]);
    await killDaemon('osd.0', 'SIGKILL');
    // Not in the next scrape, because the monitors need time to detect it, and the manager collects every few seconds.
    await shows('the pool has one host left, and needs it', [1, 2, 1, 0, 0]);
    await startDaemon('osd.0');
    await shows('the host is back', [2, 2, 1, 1, 1]);
  });

  /**
   * Must be the last test: until the other monitors have finished their election ten seconds later, they disagree, and
   * the manager still reports the killed one in the quorum.
   */
  test('a monitor is killed', async () => {
    await becomes('ceph_mon', [3, 3, 2, 1]);
    await killDaemon('mon.c', 'SIGKILL');
    // Each scrape reads one of the monitors.
    await becomes('ceph_mon', [2, 3, 2, 0]);
    await startDaemon('mon.c');
    await becomes('ceph_mon', [3, 3, 2, 1]);
    await becomes('ceph_mgr', [2, 2, 1, 1]);
  });
});
