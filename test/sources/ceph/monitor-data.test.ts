import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { requiredCapabilities } from '../../../src/protocols/ceph-monitor/commands.ts';
import { withFastTimers } from '../../support/fast-timers.ts';
import { type Answers, fixture, pacific, start } from './cluster-with-key.ts';

describe.each(['16.2.15', '18.2.7', '20.2.4'])('without any manager, the monitors of %s', (release) => {
  test('report health, OSDs, pools and quorum with the metric names of a manager', async () => {
    const { watched } = await start(release);
    const page = await watched.scrape();
    expect(watched.failures()).toEqual({});
    const value = (series: string) => page.value(series);
    expect(value('ceph_health_status')).toBe(1);
    expect(value('ceph_health_detail{name="OSD_DOWN",severity="HEALTH_WARN"}')).toBe(1);
    expect([0, 1, 2, 3].map((osd) => value(`ceph_osd_up{ceph_daemon="osd.${osd}"}`))).toEqual([1, 1, 1, 0]);
    expect(value('ceph_osd_flag_noout')).toBe(1);
    expect(value('ceph_osd_flag_nodeep_scrub')).toBe(0);
    expect(value('ceph_osd_weight{ceph_daemon="osd.1"}')).toBeCloseTo(0.9, 4);
    expect(value('ceph_mon_quorum_status{ceph_daemon="mon.c"}')).toBe(0);
    expect(value('ceph_mgr_status{ceph_daemon="mgr.x"}')).toBeDefined();
    expect(value('rackwatch_ceph_health_state{state="warn"}')).toBe(1);
    expect(value('rackwatch_ceph_osd_up{osd="3",member="vm",device_class="ssd"}')).toBe(0);
    expect(value('rackwatch_ceph_osd_size_bytes{osd="0",member="vm",device_class="hdd"}')).toBe(2 ** 30);
    expect(value('rackwatch_ceph_data_fresh')).toBe(1);
    expect(value('rackwatch_ceph_data_stale_state{state="no_manager"}')).toBe(1);
    expect(watched.facts()).toMatchObject({ staleReasons: [], health: { status: 'warn', flags: ['noout'] } });
  });

  test('report data that managers lack', async () => {
    const { watched } = await start(release);
    const page = await watched.scrape();
    const value = (series: string) => page.value(`rackwatch_ceph_${series}`);
    expect(value('monitors_asked')).toBe(1);
    expect(value('mon_leader{mon="a",member="vm"}')).toBe(1);
    expect(value('mon_leader{mon="c",member="vm"}')).toBe(0);
    expect(value('mon_clock_offset_seconds{mon="b",member="vm"}')).toBeDefined();
    expect(value('health_check_muted{check="OSDMAP_FLAGS",level="warn"}')).toBe(1);
    expect(value('health_check_muted{check="OSD_DOWN",level="warn"}')).toBe(0);
    expect(value('health_check_active{check="OSDMAP_FLAGS",level="warn"}')).toBeUndefined();
    expect(value('health_check_active{check="OSD_DOWN",level="warn"}')).toBe(1);
    expect(value('device_class_size_bytes{device_class="hdd"}')).toBe(2 ** 31);
    expect(value('health_check_count{check="OSDMAP_FLAGS",level="warn"}')).toBe(5);
    expect(value('full_ratio{threshold="nearfull"}')).toBe(0.85);
    expect(value('pool_min_copies{pool="ecpool"}')).toBe(2);
    expect(value('pool_copies{pool="ecpool"}')).toBe(3);
    expect(page.family('rackwatch_ceph_pool_layout_info').map(([series]) => series)).toContain(
      'rackwatch_ceph_pool_layout_info{pool="racked",rule="by_rack",device_class="ssd",failure_domain="rack"}',
    );
    expect(value('crashes_new{daemon="osd.3"}')).toBe(1);
    expect(value('mds_state{mds="m",member="vm",filesystem="labfs",state="active"}')).toBe(1);
    expect(value(`daemons{kind="osd",version="${release}"}`)).toBe(3);
    expect(value('pgs')).toBe(41);
    expect(watched.facts().pools).toContainEqual(
      expect.objectContaining({ name: 'racked', size: 2, minSize: 1, rule: 'by_rack', failureDomain: 'rack' }),
    );
    expect(watched.facts().pools).toContainEqual(
      expect.objectContaining({ name: 'ecpool', redundancy: { kind: 'erasure', data: 2, coding: 1 } }),
    );
  });
});

test('a destroyed OSD and one that never started are omitted, as in managers', async () => {
  const cluster = await start('18.2.7');
  const map = cluster.answers['osd dump'] as { osds: Answers[] };
  const unused = { up: 0, in: 0, weight: 0 };
  map.osds = [
    ...map.osds.slice(0, 3),
    { ...map.osds[3], ...unused, state: ['destroyed', 'exists'] },
    { ...map.osds[3], ...unused, osd: 4, state: ['exists', 'new'] },
  ];
  const page = await cluster.watched.scrape();
  expect(page.family('ceph_osd_up')).toHaveLength(3);
  expect(cluster.watched.facts().osds?.map(({ id }) => id)).toEqual(['0', '1', '2']);
});

describe('an MDS on another host than the manager reports', () => {
  const ranks = 'rackwatch_ceph_filesystem_ranks{filesystem="labfs"}';
  /** On the page of the manager, the MDS is a standby on orilla. */
  const startMoved = async () => {
    const cluster = await start('16.2.15', {}, pacific);
    const [fileSystem] = (cluster.answers['fs dump'] as { filesystems: { mdsmap: Answers }[] }).filesystems;
    const map = fileSystem?.mdsmap as Answers & { info: Record<string, Answers> };
    const [mds] = Object.values(map.info) as [Answers];
    return { ...cluster, map, mds };
  };

  test('has the host that the monitors report', async () => {
    const { watched } = await startMoved();
    const page = await watched.scrape();
    expect(page.value('rackwatch_ceph_mds_rank{mds="m",member="vm",filesystem="labfs"}')).toBe(0);
    expect(page.value(ranks)).toBe(1);
  });

  test('does not serve its file system if it is dead and there is no standby', async () => {
    const { mds, watched } = await startMoved();
    mds['laggy_since'] = '2026-11-30T23:09:12.000000+0000';
    const page = await watched.scrape();
    expect(page.value(ranks)).toBe(0);
    expect(page.value('rackwatch_ceph_mds_standbys')).toBe(0);
    expect(page.value('rackwatch_ceph_mds_state{mds="m",member="vm",filesystem="labfs",state="laggy"}')).toBe(1);
  });

  test('is not needed if the file system is stopped', async () => {
    const { map, watched } = await startMoved();
    Object.assign(map, { max_mds: 0, info: {} });
    const page = await watched.scrape();
    expect(page.value(ranks)).toBeUndefined();
    expect(watched.facts().filesystems).toEqual([]);
  });
});

test('the documentation has the minimum capabilities', () => {
  const readme = readFileSync(new URL('../../../docs/systems/ceph.md', import.meta.url), 'utf8');
  expect(readme).toContain(`ceph auth get-or-create-key client.rackwatch mon '${requiredCapabilities}'\n`);
});

describe('with a manager', () => {
  test('each family has one source; if they differ, the monitors take precedence and the difference is counted', async () => {
    const { watched } = await start('16.2.15', {}, pacific);
    const page = await watched.scrape();
    const lines = page.text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
    const series = lines.map((line) => line.slice(0, line.lastIndexOf(' ')));
    expect(series.filter((name, i) => series.indexOf(name) !== i)).toEqual([]);
    // The page of the manager was recorded from a healthy cluster.
    expect(page.value('ceph_health_status')).toBe(1);
    expect(page.value('ceph_osd_up{ceph_daemon="osd.3"}')).toBe(0);
    expect(page.value('rackwatch_ceph_manager_differences{subject="health"}')).toBe(1);
    expect(page.value('rackwatch_ceph_manager_differences{subject="osd_up"}')).toBe(1);
    expect(page.value('rackwatch_ceph_manager_differences{subject="osd_in"}')).toBe(0);
    expect(page.value('rackwatch_ceph_manager_differences{subject="quorum"}')).toBe(1);
    // Data that only managers have is still exposed.
    expect(page.value('ceph_osd_stat_bytes_used{ceph_daemon="osd.0"}')).toBe(328761344);
    // On the page of the manager, the host is abydos.
    const [[metadata] = []] = page.family('ceph_osd_metadata');
    expect(metadata).toContain('ceph_daemon="osd.0"');
    expect(metadata).toContain('hostname="vm"');
  });

  test.each([
    ['mon', 'a'],
    ['mgr', 'x'],
    ['mds', 'm'],
  ])('%s.%s has the host that the monitors report in this cycle', async (kind, name) => {
    const { answers, watched } = await start('16.2.15', {}, pacific);
    const readSeries = async () =>
      (await watched.scrape())
        .family(`ceph_${kind}_metadata`)
        .find(([series]) => series.includes(`"${kind}.${name}"`))?.[0];
    expect(await readSeries()).toContain('hostname="vm"');
    answers[`${kind} metadata`] = [{ name, hostname: 'moved' }];
    expect(await readSeries()).toContain('hostname="moved"');
    // If the monitors know no host, the manager's line stays as it is.
    answers[`${kind} metadata`] = [{ name }];
    expect(pacific).toContain(await readSeries());
  });

  test('another active manager than on the page is reported as a contradiction', async () => {
    const cluster = await start('16.2.15', {}, pacific);
    const conflict = 'rackwatch_ceph_witness_conflict_state{state="other_active"}';
    expect((await cluster.watched.scrape()).value(conflict)).toBe(0);
    cluster.answers['mgr stat'] = { epoch: 9, available: true, active_name: 'y', num_standby: 1 };
    expect((await cluster.watched.scrape()).value(conflict)).toBe(1);
  });

  test('monitors report data that the page of Reef lacks', async () => {
    const reef = fixture('sources/ceph/fixtures/18.2.7/manager.prom');
    const { watched } = await start('18.2.7', {}, reef);
    const page = await watched.scrape();
    expect(page.family('ceph_osd_stat_bytes')).toHaveLength(4);
    expect(page.family('ceph_osd_numpg')).toHaveLength(4);
    // osd.3 is down.
    expect(page.family('rackwatch_ceph_osd_used_ratio')).toHaveLength(3);
    expect(page.family('rackwatch_ceph_osd_deviation_ratio')).toHaveLength(3);
  });

  test('a configured layout takes precedence over the reported one', async () => {
    const { watched } = await start('16.2.15', { pools: { racked: { failure_domain: 'host', min_size: 2 } } });
    await watched.scrape();
    expect(watched.facts().pools).toContainEqual(
      expect.objectContaining({ name: 'racked', minSize: 2, failureDomain: 'host', rule: 'by_rack' }),
    );
  });
});

describe('an error only affects its own data', () => {
  test('without a manager, only commands that need one hang, and usage disappears when it is stale', async () => {
    const cluster = await start('16.2.15', { timeout: '20s' });
    const { watched } = cluster;
    const before = await watched.scrape();
    expect(before.family('ceph_pool_stored')).not.toEqual([]);
    for (const command of ['osd df', 'osd perf', 'osd pool stats', 'crash ls-new']) delete cluster.answers[command];
    cluster.answers['mgr stat'] = { epoch: 9, available: false, active_name: '', num_standby: 0 };
    const page = await withFastTimers(() => watched.scrape());
    expect(page.value('ceph_health_status')).toBe(1);
    expect(page.family('ceph_osd_up')).toHaveLength(4);
    expect(page.family('ceph_osd_stat_bytes')).toEqual([]);
    expect(page.family('ceph_pool_stored')).not.toEqual([]);
    expect(watched.failures()).toEqual({
      'monitor-data': expect.stringMatching(/^timeout: osd df: command timed out/),
    });
    watched.advance(181_000);
    const late = await withFastTimers(() => watched.scrape());
    expect(late.family('ceph_pool_stored')).toEqual([]);
    expect(late.family('ceph_cluster_total_bytes')).toEqual([]);
    expect(late.family('ceph_osd_up')).toHaveLength(4);
  });

  test('responses of monitors in an election or without a quorum are not used', async () => {
    const cluster = await start('16.2.15');
    const { watched } = cluster;
    const quorum = cluster.answers['quorum_status'] as Answers;
    cluster.answers['quorum_status'] = { ...quorum, quorum_names: [] };
    const electing = await watched.scrape();
    expect(electing.value('rackwatch_ceph_monitors_asked')).toBe(0);
    expect(electing.family('ceph_health_status')).toEqual([]);
    expect(electing.family('ceph_osd_up')).toEqual([]);
    expect(watched.failures()['monitor-data']).toBe('unavailable: the connected monitor is not in a quorum');
    cluster.answers['quorum_status'] = quorum;
    expect((await watched.scrape()).value('rackwatch_ceph_monitors_asked')).toBe(1);
    // Two of three are down, and the third one has not detected it yet.
    await Promise.all(cluster.monitors.slice(0, 2).map((monitor) => monitor.close()));
    const alone = await watched.scrape();
    expect(alone.value('rackwatch_ceph_monitors_asked')).toBe(0);
    expect(alone.family('ceph_health_status')).toEqual([]);
  });

  test('reports a wrong key, and still uses the manager', async () => {
    const { monitors, watched } = await start('16.2.15', {}, pacific);
    for (const { options } of monitors) options.keyOf = () => undefined;
    const page = await watched.scrape();
    expect(page.value('ceph_health_status')).toBe(0);
    expect(page.family('ceph_osd_up')).toHaveLength(4);
    expect(page.value('rackwatch_ceph_monitors_asked')).toBe(0);
    expect(watched.failures()['monitor-data']).toMatch(
      /^auth: 127.0.0.1:\d+: the monitor rejects the login: unknown user/,
    );
  });

  test('reports an unreadable keyring, and still uses the manager', async () => {
    const { watched } = await start('16.2.15', { monitor_keyring: '/nonexistent/keyring' }, pacific);
    expect((await watched.scrape()).value('ceph_health_status')).toBe(0);
    expect(watched.failures()).toEqual({
      'monitor-data': expect.stringMatching(/^not_found: \/nonexistent\/keyring: the keyring cannot be read/),
    });
  });

  test('a missing capability only affects its own data', async () => {
    const { monitors, watched } = await start('16.2.15');
    for (const { options } of monitors) {
      const { reply } = options;
      options.reply = (command) =>
        command['prefix'] === 'osd crush dump' ? { code: -13, status: 'access denied', output: '' } : reply(command);
    }
    const page = await watched.scrape();
    expect(page.family('ceph_osd_up')).toHaveLength(4);
    expect(page.family('rackwatch_ceph_pool_layout_info')).toEqual([]);
    expect(page.value('rackwatch_ceph_pool_min_copies{pool="ecpool"}')).toBe(2);
    expect(watched.facts().pools).toContainEqual(expect.objectContaining({ name: 'racked', size: 2, minSize: 1 }));
    expect(watched.failures()).toEqual({
      'monitor-data': 'forbidden: osd crush dump: the key does not allow "osd crush dump"',
    });
  });

  test('responses in another format are errors', async () => {
    const cluster = await start('16.2.15');
    for (const key of Object.keys(cluster.answers)) if (key !== 'quorum_status') cluster.answers[key] = 'surprise';
    await cluster.watched.scrape();
    expect(cluster.watched.failures()['monitor-data']).toMatch(
      /^protocol: status: not an object|status: status: not an object/,
    );
    for (const answer of [[], {}, { osds: [null, 7, {}], pools: 'x', checks: { A: 1 } }, 0, null]) {
      for (const key of Object.keys(cluster.answers)) if (key !== 'quorum_status') cluster.answers[key] = answer;
      expect((await cluster.watched.scrape()).value('rackwatch_ceph_monitors_asked')).toBe(1);
    }
  });
});
