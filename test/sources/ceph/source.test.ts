import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, expect, test } from 'vitest';
import { ceph } from '../../../src/sources/ceph/index.ts';
import { coreFamilies, corePrefixes, counterPrefixes } from '../../../src/sources/ceph/native-families.ts';
import { startFakeAdminSocket } from '../../support/fakes/ceph-admin-socket.ts';
import { type FakeManager, startFakeManager } from '../../support/fakes/ceph-manager.ts';
import { bannerV2, type FakeMonitor, startFakeMonitor } from '../../support/fakes/ceph-monitor.ts';
import { withFastTimers } from '../../support/fast-timers.ts';
import { exporterPage, fixture } from './exporters.ts';
import { type WatchedCeph, watchCeph } from './page.ts';

const pacific = fixture('16.2.15/manager.prom');

const closers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

async function startManager(body: string): Promise<FakeManager> {
  const manager = await startFakeManager({ kind: 'active', body });
  closers.push(manager.close);
  return manager;
}

async function startMonitors(): Promise<FakeMonitor[]> {
  const monitors = await Promise.all([0, 1, 2].map(() => startFakeMonitor({ bytes: bannerV2 })));
  closers.push(...monitors.map((monitor) => monitor.close));
  return monitors;
}

function watch(config: Readonly<Record<string, unknown>>, members?: ReadonlyMap<string, string>): WatchedCeph {
  const watched = watchCeph(config, members);
  closers.push(watched.close);
  return watched;
}

test.each(['16.2.15', '18.2.7', '20.2.4'])('the complete page of a %s cluster is as expected', async (release) => {
  const { url } = await startManager(fixture(`${release}/manager.prom`));
  const watched = watch({ managers: [url] });
  const page = await watched.scrape();
  const text = page.text
    .replaceAll(new URL(url).host, 'MANAGER')
    .replace(/^(rackwatch_ceph_data_age_seconds) .*$/m, '$1 0');
  await expect(text).toMatchFileSnapshot(`golden/ceph-${release}.prom`);
  expect(watched.failures()).toEqual({});
});

test.each<[kind: string, trust: string]>([
  ['ceph', 'ca_file'],
  ['pinned', 'server_certificate'],
])('the expiry of a certificate that a manager presents is exposed, with the kind %s', async (kind, trust) => {
  const tls = (name: string) => fileURLToPath(new URL(`../bmc/fixtures/tls/${name}`, import.meta.url));
  const cert = readFileSync(tls('server.crt'));
  const server = createServer({ cert, key: readFileSync(tls('server.key')) }, (_, response) => response.end(pacific));
  server.listen(0, '127.0.0.1');
  closers.push(() => server.close());
  await once(server, 'listening');
  const name = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const trustedFile = trust === 'ca_file' ? 'ca.crt' : 'server.crt';
  const page = await watch({ managers: [`https://${name}/metrics`], [trust]: tls(trustedFile) }).scrape();
  const { fingerprint256, validTo } = new X509Certificate(cert);
  const fingerprint = fingerprint256.replaceAll(':', '').toLowerCase().slice(0, 12);
  const series = `rackwatch_ceph_certificate_expiry_timestamp_seconds{kind="${kind}",name="${name}",fingerprint="${fingerprint}"}`;
  expect(page.value(series)).toBe(Date.parse(validTo) / 1000);
});

test.each(['18.2.7', '20.2.4'])('exporters of a %s cluster have the same data as its managers', async (release) => {
  const families = ['osd_operation_latency_seconds_sum', 'osd_bluestore_commit_latency_seconds_count']
    .concat(['osd_size_bytes', 'osd_used_ratio', 'osd_pgs', 'device_class_used_bytes'])
    .map((name) => `rackwatch_ceph_${name}`);
  const completeManager = await startManager(fixture(`${release}/manager.prom`) + exporterPage(release, [0, 1, 2, 3]));
  const manager = await startManager(fixture(`${release}/manager.prom`));
  const exporters = [
    await startManager(exporterPage(release, [0, 2])),
    // Names of daemons in exporters before ceph#52774.
    await startManager(exporterPage(release, [1, 3]).replaceAll('"osd.', '"ceph-osd.')),
  ].map(({ url }) => url);
  const result = await watch({ managers: [manager.url], exporters }).scrape();
  const expected = await watch({ managers: [completeManager.url] }).scrape();
  for (const name of families) {
    expect(result.family(name).length, name).toBeGreaterThanOrEqual(2);
    expect(result.family(name)).toEqual(expected.family(name));
  }
});

test('a silent exporter only affects its own OSDs', async () => {
  const manager = await startManager(fixture('18.2.7/manager.prom'));
  const abydos = await startManager(exporterPage('18.2.7', [0, 2]));
  const langara = await startManager('');
  await langara.close();
  const page = await watch({ managers: [manager.url], exporters: [abydos.url, langara.url] }).scrape();
  expect(page.value(`rackwatch_ceph_exporter_up{exporter="${new URL(abydos.url).host}"}`)).toBe(1);
  expect(page.value(`rackwatch_ceph_exporter_up{exporter="${new URL(langara.url).host}"}`)).toBe(0);
  expect(page.family('rackwatch_ceph_osd_pgs').map(([series]) => series)).toEqual([
    'rackwatch_ceph_osd_pgs{osd="0",member="abydos",device_class="hdd"}',
    'rackwatch_ceph_osd_pgs{osd="2",member="abydos",device_class="ssd"}',
  ]);
});

test('the capacity of a device class is complete or missing, and never that of some OSDs', async () => {
  const abydos = await startManager(exporterPage('18.2.7', [0, 2]));
  const langara = await startManager('');
  await langara.close();
  const sizes = async (body: string) => {
    const manager = await startManager(body);
    const page = await watch({ managers: [manager.url], exporters: [abydos.url, langara.url] }).scrape();
    return page.family('rackwatch_ceph_device_class_size_bytes').map(([, value]) => value);
  };
  const reef = fixture('18.2.7/manager.prom');
  expect(await sizes(reef)).toEqual([2147483648, 2147483648]);
  expect(await sizes(reef.replaceAll(/^ceph_cluster_by_class.*\n/gm, ''))).toEqual([]);
});

test('later releases report the capacity of device classes without counters of OSDs', async () => {
  const { url } = await startManager(fixture('20.2.4/manager.prom'));
  const page = await watch({ managers: [url] }).scrape();
  expect(page.value('rackwatch_ceph_device_class_used_bytes{device_class="hdd"}')).toBeGreaterThan(0);
  expect(page.family('rackwatch_ceph_osd_used_ratio')).toEqual([]);
});

test('an OSD without a reported host is named, and does not affect others', async () => {
  const { url } = await startManager(pacific.replace(/^ceph_osd_metadata\{[^}]*ceph_daemon="osd\.3".*\n/m, ''));
  const watched = watch({ managers: [url] });
  const page = await watched.scrape();
  expect(page.family('rackwatch_ceph_osd_up')).toHaveLength(4);
  expect(watched.failures()).toEqual({ osds: 'not_found: osd.3: no manager reports its host' });
});

/** Replaces the raised checks of the recorded page. */
const withChecks = (status: number, ...checks: readonly (readonly [labels: string, value: number])[]): string => {
  const samples = checks.map(([labels, value]) => `ceph_health_detail{${labels}} ${value}.0\n`).join('');
  const page = pacific
    .replaceAll(/^ceph_health_detail.*\n/gm, '')
    .replace(/^ceph_health_status .*$/m, `ceph_health_status ${status}.0`);
  return `${page}# TYPE ceph_health_detail gauge\n${samples}`;
};

test('a check that is raised while health is ok is muted, and does not count as active', async () => {
  const { url } = await startManager(withChecks(0, ['name="OSDMAP_FLAGS",severity="HEALTH_WARN"', 1]));
  const watched = watch({ managers: [url] });
  const page = await watched.scrape();
  expect(page.value('rackwatch_ceph_health_check_muted{check="OSDMAP_FLAGS",level="warn"}')).toBe(1);
  expect(page.family('rackwatch_ceph_health_check_active')).toEqual([]);
  const muted = [{ name: 'OSDMAP_FLAGS', level: 'warn', muted: true }];
  expect(watched.facts().health).toMatchObject({ status: 'ok', checks: [], muted, flags: [] });
});

test('a check with several messages and severities is listed once, with the worst severity', async () => {
  const body = withChecks(
    ...([2, ['name="OSD_DOWN",severity="HEALTH_WARN",message="1 osds down"', 0]] as const),
    ['name="OSD_DOWN",severity="HEALTH_WARN",message="2 osds down"', 1],
    ['name="POOL_FULL",severity="HEALTH_ERR"', 1],
    ['name="POOL_FULL",severity="HEALTH_WARN"', 1],
    ['name="OSD_FULL",severity="HEALTH_ERR"', 0],
    ['name="OSD_FULL",severity="HEALTH_WARN"', 1],
  );
  const { url } = await startManager(body);
  const page = await watch({ managers: [url] }).scrape();
  expect(page.family('rackwatch_ceph_health_check_active').map(([series]) => series)).toEqual([
    'rackwatch_ceph_health_check_active{check="OSD_DOWN",level="warn"}',
    'rackwatch_ceph_health_check_active{check="POOL_FULL",level="error"}',
    'rackwatch_ceph_health_check_active{check="OSD_FULL",level="warn"}',
  ]);
  expect(page.family('rackwatch_ceph_health_check_muted')).toEqual([]);
});

test('counters and histograms are read from admin sockets if managers and exporters have none', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'ceph-source-'));
  closers.push(
    () => rmSync(folder, { recursive: true }),
    await startFakeAdminSocket(join(folder, 'ceph-osd.0.asok'), {
      'perf dump': fixture('16.2.15/osd.0-perf-dump.json'),
      'perf histogram dump': fixture('16.2.15/osd.0-perf-histogram-dump.json'),
    }),
  );
  const { url } = await startManager(fixture('18.2.7/manager.prom'));
  const page = await watch({ managers: [url], admin_sockets: folder }, new Map([['abydos', 'lxd1']])).scrape();
  const osd0 = 'osd="0",member="lxd1",device_class="hdd"';
  expect(page.value(`rackwatch_ceph_osd_pgs{${osd0}}`)).toBe(17);
  expect(page.value(`rackwatch_ceph_osd_operation_latency_seconds_sum{${osd0},operation="write"}`)).toBe(1.795827622);
  const histogram = `rackwatch_ceph_osd_operation_duration_seconds`;
  expect(page.value(`${histogram}_bucket{${osd0},operation="write",le="0.0128"}`)).toBe(30);
  expect(page.value(`${histogram}_bucket{${osd0},operation="write",le="+Inf"}`)).toBe(90);
  expect(page.value(`${histogram}_count{${osd0},operation="write"}`)).toBe(90);
});

test('without a majority of monitors health disappears at once, and other data when it is stale', async () => {
  const { url } = await startManager(pacific);
  const monitors = await startMonitors();
  const addresses = monitors.map(({ port }, i) => ({ name: 'abc'[i], addresses: [`v2:127.0.0.1:${port}`] }));
  const watched = watch({ managers: [url], monitors: addresses });
  const healthy = await watched.scrape();
  expect(healthy.value('ceph_health_status')).toBe(0);
  expect(healthy.value('rackwatch_ceph_mon_reachable{mon="a",member="abydos"}')).toBe(1);
  monitors[0]?.greet('silence');
  monitors[2]?.greet('hang up');
  const lost = await withFastTimers(() => watched.scrape());
  expect(lost.value('ceph_health_status')).toBeUndefined();
  expect(lost.family('ceph_health_detail')).toEqual([]);
  expect(lost.value('rackwatch_ceph_mons_reachable')).toBe(1);
  expect(lost.value('rackwatch_ceph_data_stale_state{state="quorum_unclear"}')).toBe(1);
  watched.advance(60_000);
  const settled = await withFastTimers(() => watched.scrape());
  expect(settled.value('rackwatch_ceph_data_stale_state{state="no_quorum"}')).toBe(1);
  expect(settled.value('rackwatch_ceph_quorum_state{state="no"}')).toBe(1);
  expect(lost.value('rackwatch_ceph_cluster_size_bytes')).toBe(4294967296);
  expect(watched.facts()).toMatchObject({
    staleReasons: ['no_quorum'],
    health: { status: undefined, checks: [] },
  });
  expect(watched.facts()).toMatchObject({ managers: [{ manager: new URL(url).host, state: 'active' }] });
  watched.advance(120_000);
  const late = await withFastTimers(() => watched.scrape());
  expect(late.families.has('ceph_osd_up')).toBe(false);
  expect(late.value('rackwatch_ceph_mon_reachable{mon="b",member="langara"}')).toBe(1);
  expect(late.value('rackwatch_ceph_data_age_seconds')).toBeGreaterThan(179);
});

test('while the active manager changes, the last data is exposed as stale', async () => {
  const [previous, next] = [await startManager(pacific), await startFakeManager({ kind: 'standby' })];
  closers.push(next.close);
  const watched = watch({ managers: [previous.url, next.url] });
  await watched.scrape();
  previous.behave({ kind: 'hang' });
  await previous.close();
  const gap = await watched.scrape();
  expect(gap.value('rackwatch_ceph_data_fresh')).toBe(0);
  expect(gap.value('ceph_health_status')).toBe(0);
  next.behave({ kind: 'active', body: pacific });
  expect((await watched.scrape()).value('rackwatch_ceph_data_fresh')).toBe(1);
});

test('a cluster that never responded has no data, and its collectors report errors', async () => {
  const manager = await startManager('');
  manager.behave({ kind: 'html' });
  const watched = watch({ managers: [manager.url] });
  const page = await watched.scrape();
  expect(page.value('rackwatch_ceph_data_fresh')).toBe(0);
  expect(page.value('rackwatch_ceph_data_age_seconds')).toBeUndefined();
  expect([...page.families].filter((name) => !name.startsWith('rackwatch_ceph_'))).toEqual([]);
  expect(Object.keys(watched.failures()).sort()).toEqual([
    'capacity',
    'daemons',
    'families',
    'health',
    'images',
    'osds',
    'pools',
  ]);
});

test('a standby without an active manager has no data', async () => {
  const manager = await startManager('');
  manager.behave({ kind: 'standby' });
  const page = await watch({ managers: [manager.url] }).scrape();
  expect(page.value(`rackwatch_ceph_manager_state{manager="${new URL(manager.url).host}",state="standby"}`)).toBe(1);
  expect(page.value('rackwatch_ceph_data_stale_state{state="no_manager"}')).toBe(1);
  expect(page.family('rackwatch_ceph_health_state')).toEqual([]);
});

test('an MDS that replays a rank is a standby, not a second rank', async () => {
  const following = pacific.replace(/(ceph_daemon="mds\.m",fs_id=)"-1"(.*rank=)"-1"/, '$1"1"$2"0"');
  expect(following).not.toBe(pacific);
  const page = await watch({ managers: [(await startManager(following)).url] }).scrape();
  expect(page.value('rackwatch_ceph_filesystem_ranks{filesystem="labfs"}')).toBe(1);
  expect(page.value('rackwatch_ceph_mds_standbys')).toBe(1);
});

test('the facts contain a file system without an MDS', async () => {
  const { url } = await startManager(pacific.replaceAll(/^ceph_mds_metadata.*\n/gm, ''));
  const watched = watch({ managers: [url] });
  await watched.scrape();
  expect(watched.facts()).toMatchObject({ filesystems: ['labfs'], mdss: [] });
});

test('the documentation lists exactly the core families', () => {
  const readme = readFileSync(new URL('../../../docs/systems/ceph.md', import.meta.url), 'utf8');
  const section = /^With `collectors.families: true`([^#]*)/m.exec(readme)?.[1] ?? '';
  const listed = [...section.matchAll(/`(ceph_[^`]+)`/g)].map(([, name]) => name);
  expect(listed).toEqual([...[...counterPrefixes, ...corePrefixes].map((prefix) => `${prefix}*`), ...coreFamilies]);
});

test('every exposed metric is declared', async () => {
  const { url } = await startManager(pacific);
  const page = await watch({ managers: [url] }).scrape();
  const declared = new Set(ceph.collectors.flatMap(({ metrics }) => metrics.map(({ name }) => name)));
  const emitted = [...page.text.matchAll(/^# TYPE (rackwatch_\S+)/gm)].map(([, name]) => name ?? '');
  expect(emitted.length).toBeGreaterThan(40);
  expect(emitted.filter((name) => !declared.has(name))).toEqual([]);
});

test('accepts a timeout that is not divisible by three', async () => {
  const { url } = await startManager(pacific);
  const watched = watch({ managers: [url], timeout: '4s' });
  await watched.scrape();
  expect(watched.failures()).toEqual({});
});
