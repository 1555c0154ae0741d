import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Page, WatchedCeph } from '../../sources/ceph/page.ts';
import { watchCeph } from '../../sources/ceph/page.ts';
import { collectGarbage } from '../../support/collect-garbage.ts';
import {
  adminSockets,
  cephCommand,
  cephConf,
  cephJson,
  daemonPid,
  hostCeph,
  killDaemon,
  managerUrls,
  monitors,
  startCeph,
  startDaemon,
  stopCeph,
} from '../../support/labs/ceph.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { start } from '../../support/labs/process.ts';
import { openClient } from './monitor-client.ts';
import { testMonitorKey } from './monitor-key.ts';

/**
 * Causes faults in a real cluster and tests the page. They start harmless and get worse, and each leaves the cluster in
 * the state that the next one needs.
 */
describeLab('ceph', () => {
  let watched: WatchedCeph;
  /** The active manager, and the standby. */
  let active: 'x' | 'y' = 'x';
  const standby = () => (active === 'x' ? 'y' : 'x');

  beforeAll(async () => {
    await startCeph();
    watched = watchCeph({ managers: Object.values(managerUrls), monitors, frozen_after: '15s' });
  }, 300_000);

  afterAll(async () => {
    await watched?.close();
    await stopCeph();
  });

  const scrapeUntil = (what: string, condition: (page: Page) => boolean): Promise<Page> =>
    until(
      async () => {
        const page = await watched.scrape();
        return condition(page) ? page : undefined;
      },
      { what, everyMs: 300, timeoutMs: 100_000 },
    );

  const isRaised = (page: Page, check: string, level = 'warn') =>
    page.value(`rackwatch_ceph_health_check_active{check="${check}",level="${level}"}`) === 1;
  const isOk = (page: Page) => page.value('rackwatch_ceph_health_state{state="ok"}') === 1;
  const isStale = (page: Page, reason: string) =>
    page.value(`rackwatch_ceph_data_stale_state{state="${reason}"}`) === 1;
  const osd = (id: number) =>
    `{osd="${id}",member="${['abydos', 'langara'][id % 2]}",device_class="${id < 2 ? 'hdd' : 'ssd'}"}`;

  test('a stopped OSD is down, and its data is degraded', async () => {
    await run('rados', [
      '-c',
      cephConf,
      'bench',
      '-p',
      'rbd_hdd',
      '1',
      'write',
      '-b',
      '65536',
      '-t',
      '4',
      '--no-cleanup',
    ]);
    await killDaemon('osd.0', 'SIGTERM');
    const page = await scrapeUntil(
      'OSD_DOWN and PG_DEGRADED are raised',
      (now) => isRaised(now, 'OSD_DOWN') && isRaised(now, 'PG_DEGRADED'),
    );
    expect(page.value(`rackwatch_ceph_osd_up${osd(0)}`)).toBe(0);
    expect(page.value(`rackwatch_ceph_osd_up${osd(1)}`)).toBe(1);
    expect(page.value('rackwatch_ceph_health_state{state="warn"}')).toBe(1);
    expect(page.value('rackwatch_ceph_objects_degraded')).toBeGreaterThan(0);
    expect(page.value('rackwatch_ceph_pool_pgs_state{pool="rbd_hdd",state="undersized"}')).toBeGreaterThan(0);
    expect(page.value('ceph_health_detail{name="OSD_DOWN",severity="HEALTH_WARN"}')).toBe(1);
    expect(page.value('rackwatch_ceph_data_fresh')).toBe(1);
    await startDaemon('osd.0');
    const healed = await scrapeUntil('the cluster is healthy again', isOk);
    expect(healed.value(`rackwatch_ceph_osd_up${osd(0)}`)).toBe(1);
    expect(healed.family('rackwatch_ceph_health_check_active')).toEqual([]);
  });

  test('a hanging OSD causes slow operations, and is then down', async () => {
    // A hanging OSD cannot report its own slow operations, so the replica hangs, and the primary waits for it.
    const { acting } = await cephJson<{ acting: [number, number] }>('osd', 'map', 'rbd_hdd', 'slow');
    const [primary, replica] = acting;
    const up = `rackwatch_ceph_osd_up${osd(replica)}`;
    process.kill(daemonPid(`osd.${replica}`), 'SIGSTOP');
    const write = start('ceph-write', 'rados', ['-c', cephConf, '-p', 'rbd_hdd', 'create', 'slow']);
    try {
      await scrapeUntil('the primary has slow operations', (page) =>
        page
          .family('rackwatch_ceph_daemon_slow_ops')
          .some(([series, count]) => series.includes(`"osd.${primary}"`) && count > 0),
      );
      await scrapeUntil('the OSD is down', (page) => page.value(up) === 0);
    } finally {
      process.kill(daemonPid(`osd.${replica}`), 'SIGCONT');
      await write.stop();
    }
    await scrapeUntil('the OSD is up again', (page) => page.value(up) === 1);
  });

  test('a posted crash is recent until it is archived', async () => {
    const now = new Date().toISOString().replace('Z', '000Z');
    const id = `${now.replace('T', '_')}_${randomUUID()}`;
    const meta = {
      crash_id: id,
      timestamp: now,
      process_name: 'ceph-osd',
      entity_name: 'osd.0',
      ceph_version: '16.2.15',
    };
    writeFileSync(
      `${adminSockets}/crash.json`,
      JSON.stringify({ ...meta, backtrace: ['(main()+0x1)'], utsname_hostname: 'abydos' }),
    );
    await cephCommand('crash', 'post', '-i', `${adminSockets}/crash.json`);
    const page = await scrapeUntil('RECENT_CRASH is raised', (latest) => isRaised(latest, 'RECENT_CRASH'));
    expect(page.value('rackwatch_ceph_recent_crash')).toBe(1);
    await cephCommand('crash', 'archive-all');
    await scrapeUntil('there is no crash', (latest) => latest.value('rackwatch_ceph_recent_crash') === 0);
  });

  test('a pool above its quota is full', async () => {
    await cephCommand('osd', 'pool', 'set-quota', 'rbd_hdd', 'max_bytes', '1048576');
    const page = await scrapeUntil('POOL_FULL is raised', (now) => isRaised(now, 'POOL_FULL'));
    expect(page.value('rackwatch_ceph_pool_quota_bytes{pool="rbd_hdd"}')).toBe(2 ** 20);
    expect(page.value('rackwatch_ceph_pool_quota_bytes{pool="rbd_ssd"}')).toBeUndefined();
    await cephCommand('osd', 'pool', 'set-quota', 'rbd_hdd', 'max_bytes', '0');
    await scrapeUntil('the pool is not full', (now) => !isRaised(now, 'POOL_FULL'));
  });

  test('a set flag is exposed', async () => {
    await cephCommand('osd', 'set', 'noout');
    await scrapeUntil('noout is set', (page) => page.value('rackwatch_ceph_flag_set{flag="noout"}') === 1);
    expect(watched.facts().health).toMatchObject({ flags: ['noout'] });
    await cephCommand('osd', 'unset', 'noout');
    await scrapeUntil('the cluster is healthy again', isOk);
  });

  test('after `ceph mgr fail` the other manager is read, and no data is lost meanwhile', async () => {
    const manager = (name: 'x' | 'y', state: string) =>
      `rackwatch_ceph_manager_state{manager="${new URL(managerUrls[name]).host}",state="${state}"}`;
    await cephCommand('mgr', 'fail', active);
    await scrapeUntil('the standby has taken over', (page) => {
      // Meanwhile old data is exposed and marked as stale.
      expect(page.value('rackwatch_ceph_cluster_size_bytes')).toBe(2 ** 32);
      expect(page.value('rackwatch_ceph_data_fresh')).toBe(isStale(page, 'no_manager') ? 0 : 1);
      return page.value(manager(standby(), 'active')) === 1;
    });
    active = standby();
    // The page of the new manager is not used until it contains data of the OSDs.
    const isReady = (page: Page) => page.value('rackwatch_ceph_data_fresh') === 1;
    await scrapeUntil(
      'the old one is a standby, and the page of the new one is used',
      (page) => page.value(manager(standby(), 'standby')) === 1 && isReady(page),
    );
    await scrapeUntil('the cluster is healthy again', isOk);
  });

  test('after the active manager is killed, its failure is reported', async () => {
    await killDaemon(`mgr.${active}`, 'SIGKILL');
    // The other one remains a standby until the monitors detect the failure, which usually takes half a minute.
    const gap = await watched.scrape();
    expect(gap.value('rackwatch_ceph_data_fresh')).toBe(0);
    expect(isStale(gap, 'no_manager')).toBe(true);
    expect(isStale(gap, 'no_quorum')).toBe(false);
    expect(gap.value('rackwatch_ceph_mons_reachable')).toBe(3);
    expect(gap.value('rackwatch_ceph_cluster_size_bytes')).toBe(2 ** 32);
    expect(watched.failures()).toEqual({});
    active = standby();
    await scrapeUntil('the standby has taken over', (page) => page.value('rackwatch_ceph_data_fresh') === 1);
    await scrapeUntil('the manager reports one manager', (page) => page.value('rackwatch_ceph_mgrs_standby') === 0);
  });

  test('without any manager, the last data disappears when it is stale', async () => {
    await killDaemon(`mgr.${active}`, 'SIGKILL');
    expect((await watched.scrape()).value('rackwatch_ceph_data_fresh')).toBe(0);
    watched.advance(3 * 60_000);
    const page = await watched.scrape();
    expect([...page.families].filter((name) => name.startsWith('ceph_'))).toEqual([]);
    expect(page.value('rackwatch_ceph_cluster_size_bytes')).toBeUndefined();
    expect(page.family('rackwatch_ceph_health_state')).toEqual([]);
    expect(page.value('rackwatch_ceph_mon_reachable{mon="a",member="abydos"}')).toBe(1);
    expect(isStale(page, 'no_manager')).toBe(true);
    expect(watched.failures()).toMatchObject({ health: expect.stringMatching(/^unavailable: no manager/) });
    await startDaemon('mgr.x');
    await startDaemon('mgr.y');
    await scrapeUntil(
      'the cluster is healthy again',
      (now) => isOk(now) && now.value('rackwatch_ceph_mgrs_standby') === 1,
    );
  });

  test('monitors that respond but cannot reach each other have no quorum', async () => {
    const blockMonitors = async (isBlocked: boolean) => {
      for (const { name } of monitors) {
        const socket = `${adminSockets}/ceph-mon.${name}.asok`;
        await run('ceph', ['--admin-daemon', socket, 'config', 'set', 'ms_blackhole_mon', String(isBlocked)]);
      }
    };
    await blockMonitors(true);
    const page = await scrapeUntil('the loss of the quorum is reported', (now) => isStale(now, 'no_quorum'));
    expect(page.value('rackwatch_ceph_mons_reachable')).toBe(3);
    expect(isStale(page, 'frozen')).toBe(false);
    expect(page.family('rackwatch_ceph_health_state')).toEqual([]);
    expect(page.value('ceph_health_status')).toBeUndefined();
    expect(await fetchManagerPages()).toMatch(/^ceph_health_status 0/m);
    await blockMonitors(false);
    await scrapeUntil(
      'the cluster is healthy again',
      (now) => now.value('rackwatch_ceph_data_fresh') === 1 && isOk(now),
    );
  });

  test('the third scrape at the latest reports that one of three monitors is down, and the data stays current', async () => {
    await killDaemon('mon.c', 'SIGTERM');
    await watched.scrape();
    await watched.scrape();
    const page = await watched.scrape();
    expect(page.value('rackwatch_ceph_mon_reachable{mon="c",member="orilla"}')).toBe(0);
    expect(page.value('rackwatch_ceph_mons_reachable')).toBe(2);
    expect(page.value('rackwatch_ceph_data_fresh')).toBe(1);
    const result = await scrapeUntil('MON_DOWN is raised', (now) => isRaised(now, 'MON_DOWN'));
    expect(result.value('rackwatch_ceph_mons_in_quorum')).toBe(2);
    expect(result.value('rackwatch_ceph_mon_in_quorum{mon="c",member="orilla"}')).toBe(0);
  });

  test('without a quorum, no health is reported', async () => {
    await killDaemon('mon.b', 'SIGKILL');
    await until(async () => /^ceph_health_status [01]/m.test(await fetchManagerPages()), {
      what: 'a manager has not detected it, and reports the previous health',
    });
    for (const page of [await watched.scrape(), await watched.scrape()]) {
      expect(page.value('rackwatch_ceph_data_fresh')).toBe(0);
      expect(isStale(page, 'no_quorum') || isStale(page, 'quorum_unclear')).toBe(true);
      expect(page.family('rackwatch_ceph_health_state')).toEqual([]);
      expect(page.value('ceph_health_status')).toBeUndefined();
      expect(page.family('ceph_mon_quorum_status')).toEqual([]);
      expect(page.family('rackwatch_ceph_mon_in_quorum')).toEqual([]);
      expect(page.value('rackwatch_ceph_mons_reachable')).toBe(1);
      expect(page.value('rackwatch_ceph_cluster_size_bytes')).toBe(2 ** 32);
    }
    await scrapeUntil(
      'the loss of the quorum is detected',
      (page) => isStale(page, 'no_quorum') && page.value('rackwatch_ceph_quorum_state{state="no"}') === 1,
    );
    watched.advance(3 * 60_000);
    const later = await watched.scrape();
    expect([...later.families].filter((name) => name.startsWith('ceph_'))).toEqual([]);
  });

  test('with all monitors down, the managers stop collecting, which is reported as well', async () => {
    await killDaemon('mon.a', 'SIGKILL');
    // A second rackwatch only reads the managers: without monitors, the counter is the only sign.
    const managersOnly = watchCeph({ managers: Object.values(managerUrls), frozen_after: '15s' });
    const scrapeLater = () => {
      // This rackwatch has never seen the counter change, so it waits for three minutes on its clock.
      managersOnly.advance(15_000);
      return managersOnly.scrape();
    };
    await until(async () => isStale(await scrapeLater(), 'frozen'), {
      what: 'the counter does not change',
      everyMs: 500,
      timeoutMs: 100_000,
    });
    expect((await managersOnly.scrape()).value('ceph_health_status')).toBeUndefined();
    expect((await watched.scrape()).value('rackwatch_ceph_mons_reachable')).toBe(0);
    await managersOnly.close();
  });

  test('the data returns with the monitors', async () => {
    for (const mon of ['mon.a', 'mon.b', 'mon.c']) await startDaemon(mon);
    const page = await scrapeUntil('the data are fresh', (now) => now.value('rackwatch_ceph_data_fresh') === 1);
    expect(page.value('rackwatch_ceph_mons_reachable')).toBeGreaterThanOrEqual(2);
    await scrapeUntil('the cluster is healthy again', isOk);
  });

  testMonitorKey(hostCeph);

  test('a hundred logins leave no open socket, and ten thousand commands leak no memory', async () => {
    const keyring = `${adminSockets}/rackwatch.keyring`;
    const sockets = () => process.getActiveResourcesInfo().filter((name) => name.startsWith('TCP')).length;
    const before = sockets();
    for (let i = 0; i < 100; i++) {
      const client = openClient(hostCeph, keyring);
      await client.run('status', AbortSignal.timeout(20_000));
      await client.close();
    }
    await until(() => sockets() <= before, { what: 'every socket is closed' });
    const client = openClient(hostCeph, keyring);
    const runCommands = async (times: number) => {
      for (let i = 0; i < times; i += 20)
        await Promise.all(Array.from({ length: 20 }, () => client.run('quorum', AbortSignal.timeout(60_000))));
      collectGarbage();
      return process.memoryUsage().heapUsed;
    };
    const heapBefore = await runCommands(2000);
    // A leak of a kilobyte per command would be ten megabytes.
    expect((await runCommands(10_000)) - heapBefore).toBeLessThan(2 ** 22);
    await client.close();
  });

  test('reports the clock skew of a slow monitor', async () => {
    const watchedWithKey = watchCeph({
      managers: Object.values(managerUrls),
      monitors,
      monitor_keyring: `${adminSockets}/rackwatch.keyring`,
    });
    await killDaemon('mon.c', 'SIGTERM');
    await hostCeph.startDaemon('mon.c', -1.5);
    const offset = 'rackwatch_ceph_mon_clock_offset_seconds{mon="c",member="orilla"}';
    const page = await until(
      async () => {
        const now = await watchedWithKey.scrape();
        return (now.value(offset) ?? 0) < -1 && isRaised(now, 'MON_CLOCK_SKEW') ? now : undefined;
      },
      { what: 'the clock skew is measured', everyMs: 500, timeoutMs: 100_000 },
    );
    expect(page.value(offset)).toBeCloseTo(-1.5, 0);
    await watchedWithKey.close();
  });
});

/** Metrics from all managers. A standby may not respond, because it is restarting. */
async function fetchManagerPages(): Promise<string> {
  const ask = async (url: string) => (await fetch(`${url}/metrics`)).text();
  return (await Promise.all(Object.values(managerUrls).map((url) => ask(url).catch(() => '')))).join('');
}
