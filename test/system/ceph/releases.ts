import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Page, type WatchedCeph, watchCeph } from '../../sources/ceph/page.ts';
import { cephLab, type NewerCeph } from '../../support/labs/ceph.ts';
import { until } from '../../support/labs/lab.ts';
import { testMonitorKey } from './monitor-key.ts';

/** The `scrape_interval` that support/labs/ceph/up.sh configures. */
const SCRAPE_INTERVAL_MS = 4000;

/**
 * Reads one manager every second in the background, with a `frozen_after` below its collection period. The other tests
 * take long enough for this.
 */
function watchFrequently(manager: string) {
  const watched = watchCeph({ managers: [manager], frozen_after: '1s' });
  const counter = 'ceph_prometheus_collect_duration_seconds_count{method="get_health"}';
  const readings: {
    readonly collections: number | undefined;
    readonly isFrozen: boolean;
    readonly unchangedMs: number;
  }[] = [];
  let changedAt = performance.now();
  const stop = new AbortController();
  const reading = (async () => {
    while (!stop.signal.aborted) {
      const page = await watched.scrape();
      const isFrozen = page.value('rackwatch_ceph_data_stale_state{state="frozen"}') === 1;
      const collections = page.value(counter);
      if (collections !== readings.at(-1)?.collections) changedAt = performance.now();
      readings.push({ collections, isFrozen, unchangedMs: performance.now() - changedAt });
      await sleep(1000, undefined, { signal: stop.signal }).catch(() => undefined);
    }
  })();
  const close = async () => {
    stop.abort();
    await reading;
    await watched.close();
  };
  return { readings, close };
}

const listDownOsds = (page: Page) => page.family('rackwatch_ceph_osd_up').filter(([, value]) => value === 0);

/**
 * Tests differences between current Ceph releases and the host's release, which labs/ceph/values.test.ts and
 * drills.test.ts test.
 */
export function testRelease(release: NewerCeph): void {
  const lab = cephLab(release);
  let watched: WatchedCeph;
  let frequent: ReturnType<typeof watchFrequently>;

  beforeAll(async () => {
    await lab.start();
    frequent = watchFrequently(lab.managers.x);
    watched = watchCeph({ managers: Object.values(lab.managers), monitors: lab.monitors });
  }, 400_000);

  afterAll(async () => {
    await frequent?.close();
    await watched?.close();
    await lab.stop();
  });

  const scrapeUntil = (what: string, condition: (page: Page) => boolean): Promise<Page> =>
    until(
      async () => {
        const page = await watched.scrape();
        return condition(page) ? page : undefined;
      },
      { what, everyMs: 300, timeoutMs: 100_000 },
    );

  test('by default, a manager does not expose counters of OSDs, and rackwatch reports that', async () => {
    const page = await scrapeUntil(
      'device classes have a capacity',
      (now) => now.family('rackwatch_ceph_device_class_size_bytes').length === 2,
    );
    expect(page.family('rackwatch_ceph_osd_used_ratio')).toEqual([]);
    expect(page.family('rackwatch_ceph_osd_up')).toHaveLength(4);
    expect(watched.facts().unreported?.map(({ subject }) => subject)).toEqual(
      expect.arrayContaining(['osd_usage', 'osd_latency']),
    );
  });

  test('a standby that refuses connections is reported as a standby', async () => {
    await expect(fetch(`${lab.managers.y}/metrics`)).rejects.toThrow();
    const page = await scrapeUntil(
      'the active manager reports it',
      (now) => now.value('rackwatch_ceph_mgrs_standby') === 1,
    );
    const manager = new URL(lab.managers.y).host;
    expect(page.value(`rackwatch_ceph_manager_state{manager="${manager}",state="standby"}`)).toBe(1);
    expect(await watched.unreached()).toEqual([]);
  });

  test('monitors that are only unreachable for rackwatch do not mean a lost quorum', async () => {
    // No server listens at these addresses, as if a firewall blocked the monitors.
    const monitors = ['a', 'b', 'c'].map((name) => ({ name, addresses: ['v2:127.0.0.1:1'] }));
    const cutOff = watchCeph({ managers: Object.values(lab.managers), monitors });
    const page = await until(
      async () => {
        const now = await cutOff.scrape();
        return now.value('rackwatch_ceph_data_fresh') === 1 ? now : undefined;
      },
      { what: 'the page of the manager is used', everyMs: 1000, timeoutMs: 100_000 },
    );
    expect(page.value('rackwatch_ceph_witness_conflict_state{state="monitors_unreachable"}')).toBe(1);
    expect(page.value('rackwatch_ceph_health_state{state="ok"}')).toBe(1);
    await cutOff.close();
  });

  test('the command in the report enables the counters', async () => {
    const remedy = watched.facts().unreported?.find(({ subject }) => subject === 'osd_usage')?.remedy ?? '';
    const [, ...command] = remedy.replace(/.* run: /, '').split(' ');
    await lab.command(...command);
    const page = await scrapeUntil(
      'each OSD reports its usage',
      (now) => now.family('rackwatch_ceph_osd_used_ratio').length === 4,
    );
    expect(page.family('rackwatch_ceph_osd_operation_latency_seconds_count')).toHaveLength(8);
    await lab.command(...command.slice(0, -1), 'true');
    await scrapeUntil(
      'the counters have disappeared',
      (now) => now.family('rackwatch_ceph_osd_used_ratio').length === 0,
    );
  });

  test('a manager with a collection period above frozen_after is not frozen', async () => {
    const { readings } = frequent;
    await until(() => readings.length > 30, { what: 'it has been read for a while', timeoutMs: 60_000 });
    // On a busy machine the manager can skip collections, and is correctly reported as frozen after three.
    const unchanged = readings.filter(({ unchangedMs }) => unchangedMs > 1000 && unchangedMs < 2 * SCRAPE_INTERVAL_MS);
    expect(unchanged.length).toBeGreaterThan(5);
    expect(unchanged.filter(({ isFrozen }) => isFrozen)).toEqual([]);
  });

  test('an active manager without a connection to the monitors still serves its page, and the other one is used', async () => {
    const cutOff = async (isCut: boolean) => {
      const socket = `${lab.adminSockets}/ceph-mgr.x.asok`;
      await lab.command('--admin-daemon', socket, 'config', 'set', 'ms_blackhole_mon', String(isCut));
    };
    // The other one can be active since the settings of the managers were changed.
    const isActive = async () => {
      const { active_name: active } = await lab.json<{ active_name: string }>('mgr', 'stat');
      if (active !== 'x') await lab.command('mgr', 'fail');
      return active === 'x';
    };
    await until(isActive, { what: 'manager x is active', everyMs: 5000, timeoutMs: 60_000 });
    await cutOff(true);
    await lab.command('mgr', 'fail', 'x');
    const y = new URL(lab.managers.y).host;
    await scrapeUntil(
      'both serve a page, and the data is current',
      (now) =>
        now.value(`rackwatch_ceph_manager_state{manager="${y}",state="active"}`) === 1 &&
        now.value('rackwatch_ceph_witness_conflict_state{state="several_active"}') === 1 &&
        now.value('rackwatch_ceph_data_fresh') === 1,
    );
    await lab.kill('osd.0', 'SIGTERM');
    const down = 'rackwatch_ceph_osd_up{osd="0",member="abydos",device_class="hdd"}';
    await scrapeUntil('the OSD is reported as down', (now) => now.value(down) === 0);
    // The disconnected manager still reports itself as active, and a rackwatch that only reads this one detects that it
    // is frozen.
    for (let i = 0; i < 5; i++) expect((await watched.scrape()).value(down)).toBe(0);
    await until(() => frequent.readings.at(-1)?.isFrozen === true, {
      what: 'it is reported as frozen',
      timeoutMs: 60_000,
    });
    await frequent.close();
    await lab.startDaemon('osd.0');
    await lab.kill('mgr.x', 'SIGKILL');
    await lab.startDaemon('mgr.x');
    await scrapeUntil('the OSD is up again', (now) => now.value(down) === 1);
  });

  testMonitorKey(lab);

  test('a removed OSD is not reported as missing', async () => {
    await lab.kill('osd.3', 'SIGTERM');
    await scrapeUntil('it is down', (page) => listDownOsds(page).length === 1);
    await lab.command('osd', 'purge', '3', '--yes-i-really-mean-it');
    await scrapeUntil('the removed OSD has disappeared', (page) => page.family('rackwatch_ceph_osd_up').length === 3);
    expect(watched.facts().osds).toHaveLength(3);
  });

  // The last test, because the managers serve nothing after it.
  test('a manager whose collection exceeds its interval serves no page, and the reason is reported', async () => {
    await lab.command('config', 'set', 'mgr', 'mgr/prometheus/scrape_interval', '0.001');
    await lab.command('mgr', 'fail');
    const isReported = async () => {
      // The previous data disappears first, when it is stale.
      watched.advance(60_000);
      await watched.scrape();
      return /mgr\/prometheus\/scrape_interval/.test(watched.failures()['health'] ?? '');
    };
    await until(isReported, { what: 'the reason is reported', everyMs: 500, timeoutMs: 100_000 });
  });
}
