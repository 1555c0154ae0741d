import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { SourceError } from '../../../src/engine/errors.ts';
import { requiredCapabilities } from '../../../src/protocols/ceph-monitor/commands.ts';
import type { Mode } from '../../../src/protocols/ceph-monitor/handshake.ts';
import { type Page, type WatchedCeph, watchCeph } from '../../sources/ceph/page.ts';
import type { CephLab } from '../../support/labs/ceph.ts';
import { until } from '../../support/labs/lab.ts';
import { openClient } from './monitor-client.ts';

const MIB = 2 ** 20;

/**
 * Tests with the monitors of a real cluster and a key with minimum capabilities. The cluster must be running, and is
 * healthy afterwards.
 */
export function testMonitorKey(lab: CephLab): void {
  const keyring = join(lab.adminSockets, 'rackwatch.keyring');
  let watched: WatchedCeph;

  const watch = (changes: object = {}): WatchedCeph =>
    watchCeph({ managers: Object.values(lab.managers), monitors: lab.monitors, monitor_keyring: keyring, ...changes });

  const scrapeUntil = (expectation: string, condition: (page: Page) => boolean): Promise<Page> =>
    until(
      async () => {
        const page = await watched.scrape();
        return condition(page) ? page : undefined;
      },
      { what: expectation, everyMs: 300, timeoutMs: 100_000 },
    );

  const createKey = async (user: string, rights: string): Promise<string> => {
    const file = join(lab.adminSockets, `${user}.keyring`);
    await lab.command('auth', 'get-or-create', `client.${user}`, 'mon', rights, '-o', file);
    return file;
  };

  beforeAll(async () => {
    await createKey('rackwatch', requiredCapabilities);
    watched = watch();
  });

  afterAll(async () => {
    await watched?.close();
  });

  test('the key has access to everything that is read, and can change nothing', async () => {
    await scrapeUntil('every command has a response', () => Object.keys(watched.failures()).length === 0);
    const refused = lab.command('-n', 'client.rackwatch', '--keyring', keyring, 'osd', 'set', 'noout');
    await expect(refused).rejects.toThrow(/EACCES|access denied/);
  });

  /** The cluster can change between the responses to the command and to rackwatch, so this waits until they agree. */
  const testAgreement = (name: string, compare: () => Promise<void>) =>
    test(name, () => until(() => compare().then(() => true), { what: name, everyMs: 1000, timeoutMs: 100_000 }));

  testAgreement('OSDs, pools and versions are the same as in the ceph command', async () => {
    interface OsdDf {
      nodes: { id: number; kb: number; kb_used: number; pgs: number }[];
    }
    interface OsdDump {
      pools: { pool_name: string; size: number; min_size: number }[];
      nearfull_ratio: number;
    }
    const [df, dump] = [await lab.json<OsdDf>('osd', 'df'), await lab.json<OsdDump>('osd', 'dump')];
    const versions = await lab.json<{ osd: Record<string, number> }>('versions');
    const page = await watched.scrape();
    const osdValue = (name: string, id: number) =>
      page.family(`rackwatch_ceph_osd_${name}`).find(([series]) => series.includes(`osd="${id}"`))?.[1];
    expect(df.nodes).toHaveLength(4);
    for (const { id, kb, kb_used: used, pgs } of df.nodes) {
      expect(osdValue('size_bytes', id)).toBe(kb * 1024);
      expect(osdValue('pgs', id)).toBe(pgs);
      expect(Math.abs((osdValue('used_bytes', id) ?? 0) - used * 1024)).toBeLessThan(4 * MIB);
    }
    for (const { min_size: minSize, pool_name: pool, size } of dump.pools) {
      expect(page.value(`rackwatch_ceph_pool_copies{pool="${pool}"}`)).toBe(size);
      expect(page.value(`rackwatch_ceph_pool_min_copies{pool="${pool}"}`)).toBe(minSize);
    }
    const layoutLabels = 'pool="rbd_ssd",rule="r_ssd",device_class="ssd",failure_domain="host"';
    expect(page.value(`rackwatch_ceph_pool_layout_info{${layoutLabels}}`)).toBe(1);
    expect(page.value('rackwatch_ceph_full_ratio{threshold="nearfull"}')).toBeCloseTo(dump.nearfull_ratio, 3);
    const [[text, count]] = Object.entries(versions.osd) as [[string, number]];
    const version = text.split(' ')[2];
    expect(page.value(`rackwatch_ceph_daemons{kind="osd",version="${version}"}`)).toBe(count);
  });

  testAgreement('quorum, capacity, placement groups and ranks are the same as in the ceph command', async () => {
    const [quorum, df, status, fs] = [
      await lab.json<{ quorum_leader_name: string }>('quorum_status'),
      await lab.json<{ stats: { total_bytes: number } }>('df'),
      await lab.json<{ pgmap: { num_pgs: number } }>('status'),
      await lab.json<{ mdsmap: { max_mds: number } }>('fs', 'get', 'labfs'),
    ];
    const page = await watched.scrape();
    const leaders = page.family('rackwatch_ceph_mon_leader').filter(([, value]) => value === 1);
    expect(leaders).toEqual([[expect.stringContaining(`mon="${quorum.quorum_leader_name}"`), 1]]);
    expect(page.value('rackwatch_ceph_cluster_size_bytes')).toBe(df.stats.total_bytes);
    expect(page.value('rackwatch_ceph_pgs')).toBe(status.pgmap.num_pgs);
    expect(page.value('rackwatch_ceph_filesystem_ranks_wanted{filesystem="labfs"}')).toBe(fs.mdsmap.max_mds);
  });

  test('a check that an operator has muted is marked as muted, with its text', async () => {
    await lab.command('osd', 'set', 'noout');
    await lab.command('health', 'mute', 'OSDMAP_FLAGS');
    const muted = 'rackwatch_ceph_health_check_muted{check="OSDMAP_FLAGS",level="warn"}';
    const page = await scrapeUntil('it is muted', (now) => now.value(muted) === 1);
    // Placement groups can still be recovering from an earlier test.
    const active = page.family('rackwatch_ceph_health_check_active').map(([series]) => series);
    expect(active.filter((series) => series.includes('OSDMAP_FLAGS'))).toEqual([]);
    expect(watched.facts().health?.muted).toMatchObject([{ summary: expect.stringContaining('noout') }]);
    await lab.command('osd', 'unset', 'noout');
    await lab.command('health', 'unmute', 'OSDMAP_FLAGS');
  });

  test('the key reads an eviction in the cluster log, but not the audit log', async () => {
    for (const channel of ['audit', '*']) {
      const refused = lab.command('-n', 'client.rackwatch', '--keyring', keyring, 'log', 'last', '5', 'debug', channel);
      await expect(refused).rejects.toThrow(/EACCES|access denied/);
    }
    await lab.evictClient();
    await scrapeUntil('the client is on the blocklist', () => {
      const { blocklist, evictions = [] } = watched.facts();
      return evictions.some(({ address, member }) => member === 'abydos' && blocklist?.includes(address));
    });
  }, 300_000);

  test('a crash has its time, its member and its reason', async () => {
    const [timestamp, file] = ['2026-01-02T03:04:05.000000Z', `${keyring}.crash`];
    const crash = { crash_id: `${timestamp}_1`, timestamp, entity_name: 'osd.1', utsname_hostname: 'langara' };
    writeFileSync(file, JSON.stringify({ ...crash, backtrace: [], assert_condition: 'r == 0' }));
    await lab.command('crash', 'post', '-i', file);
    await scrapeUntil('it is counted', (now) => now.value('rackwatch_ceph_crashes_new{daemon="osd.1"}') === 1);
    const line = watched.facts().log?.find(({ id }) => id === crash.crash_id);
    await lab.command('crash', 'rm', crash.crash_id);
    expect(line).toMatchObject({
      atMs: Date.parse(timestamp),
      member: 'langara',
      text: expect.stringContaining('r == 0'),
    });
  });

  test('an MDS that replays a rank does not serve it', async () => {
    await lab.command('fs', 'set', 'labfs', 'allow_standby_replay', 'true');
    const following = (page: Page) =>
      page.family('rackwatch_ceph_mds_state').filter(([series]) => series.includes('state="standby-replay"'));
    const page = await scrapeUntil('one MDS replays a rank', (now) => following(now).length === 1);
    expect(page.value('rackwatch_ceph_filesystem_ranks{filesystem="labfs"}')).toBe(1);
    expect(page.family('rackwatch_ceph_mds_rank')).toHaveLength(1);
    await lab.command('fs', 'set', 'labfs', 'allow_standby_replay', 'false');
  });

  describe('a rejected login is reported with its reason, and the managers are still used', () => {
    test.each([
      ['a key without access to monitors', 'nothing', () => createRightless(lab, keyring), /auth: /],
      [
        'a key with too few capabilities',
        'little',
        () => createKey('little', 'allow command "status"'),
        /forbidden: .*quorum_status/,
      ],
      ['a wrong key', 'rackwatch', () => writeWrongKey(keyring), /auth: /],
    ])('%s', async (_, user, prepare, reason) => {
      const other = watch({ monitor_keyring: await prepare(), monitor_user: `client.${user}` });
      const page = await other.scrape();
      expect(other.failures()['monitor-data']).toMatch(reason);
      expect(page.value('rackwatch_ceph_data_fresh')).toBe(1);
      expect(page.value('rackwatch_ceph_osd_up{osd="0",member="abydos",device_class="hdd"}')).toBe(1);
      await other.close();
    });
  });

  test('sessions are encrypted or not as the cluster requires, and a mismatch is reported', async () => {
    const connect = async (mode: Mode) => {
      const client = openClient(lab, keyring, [mode]);
      try {
        await client.connect(AbortSignal.timeout(20_000));
        return client.current?.mode;
      } catch (error) {
        return (error as SourceError).code;
      } finally {
        await client.close();
      }
    };
    for (const [allowed, other] of [
      ['secure', 'crc'],
      ['crc', 'secure'],
    ] as const) {
      await lab.command('config', 'set', 'mon', 'ms_mon_service_mode', allowed);
      await until(async () => (await connect(other)) === 'unsupported', {
        what: `only ${allowed} is taken`,
      });
      expect(await connect(allowed)).toBe(allowed);
    }
    await lab.command('config', 'rm', 'mon', 'ms_mon_service_mode');
  });

  test('after the monitor in use has stopped, the next scrape uses another one with the current key in the file', async () => {
    await lab.command('auth', 'rm', 'client.rackwatch');
    await createKey('rackwatch', requiredCapabilities);
    const leader = (await lab.json<{ quorum_leader_name: string }>('quorum_status')).quorum_leader_name;
    await lab.kill(`mon.${leader}`, 'SIGKILL');
    const page = await scrapeUntil(
      'a quorum of two responds',
      (now) => now.value('rackwatch_ceph_mons_in_quorum') === 2,
    );
    expect(page.value('rackwatch_ceph_monitors_asked')).toBe(1);
    await lab.startDaemon(`mon.${leader}`);
    await scrapeUntil('all three are a quorum', (now) => now.value('rackwatch_ceph_mons_in_quorum') === 3);
  });

  test('a single monitor without a quorum is not used until the quorum is restored', async () => {
    const stopped = ['mon.b', 'mon.c'];
    for (const mon of stopped) await lab.kill(mon, 'SIGKILL');
    const page = await scrapeUntil(
      'the loss of the quorum is detected',
      (now) => now.value('rackwatch_ceph_quorum_state{state="no"}') === 1,
    );
    expect(page.value('rackwatch_ceph_monitors_asked')).toBe(0);
    expect(page.family('rackwatch_ceph_health_state')).toEqual([]);
    for (const mon of stopped) await lab.startDaemon(mon);
    await scrapeUntil(
      'the cluster is healthy again',
      (now) => now.value('rackwatch_ceph_mons_in_quorum') === 3 && now.value('rackwatch_ceph_data_fresh') === 1,
    );
  });

  test('without any manager the monitors report health, OSDs, pools and capacity', async () => {
    const before = await scrapeUntil(
      'the cluster is healthy',
      (now) => now.value('rackwatch_ceph_mons_in_quorum') === 3,
    );
    for (const name of ['x', 'y']) await lab.kill(`mgr.${name}`, 'SIGKILL');
    const page = await scrapeUntil('the managers are reported as missing', (now) =>
      now.family('rackwatch_ceph_health_check_active').some(([series]) => series.includes('MGR_DOWN')),
    );
    expect(page.value('rackwatch_ceph_data_fresh')).toBe(1);
    expect(page.value('rackwatch_ceph_data_stale_state{state="no_manager"}')).toBe(1);
    for (const family of ['osd_up', 'osd_in', 'pool_pgs', 'cluster_size_bytes', 'mon_in_quorum']) {
      const name = `rackwatch_ceph_${family}`;
      expect([name, page.family(name)]).toEqual([name, before.family(name)]);
    }
    expect(watched.failures()).toEqual({ 'monitor-data': expect.stringMatching(/^timeout: .*osd df: no /) });
    for (const name of ['x', 'y']) await lab.startDaemon(`mgr.${name}`);
    await scrapeUntil(
      'the cluster is healthy again',
      (now) =>
        now.value('rackwatch_ceph_health_state{state="ok"}') === 1 && Object.keys(watched.failures()).length === 0,
    );
  });
}

/** A user with access to OSDs only. */
async function createRightless(lab: CephLab, keyring: string): Promise<string> {
  const file = `${keyring}.nothing`;
  await lab.command('auth', 'get-or-create', 'client.nothing', 'osd', 'allow r', '-o', file);
  return file;
}

/** The same key except for its last byte. */
function writeWrongKey(keyring: string): string {
  const text = readFileSync(keyring, 'utf8').replace(/(key = )(\S+)/, (_, word: string, key: string) => {
    const bytes = Buffer.from(key, 'base64');
    bytes.writeUInt8(bytes.readUInt8(bytes.length - 1) ^ 1, bytes.length - 1);
    return word + bytes.toString('base64');
  });
  writeFileSync(`${keyring}.wrong`, text);
  return `${keyring}.wrong`;
}
