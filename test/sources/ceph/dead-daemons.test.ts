import { expect, onTestFinished, test } from 'vitest';
import { readFixture } from '../../demo/recordings/recorded-fault.ts';
import { startFakeManager } from '../../support/fakes/ceph-manager.ts';
import { start } from './cluster-with-key.ts';
import { type Page, watchCeph } from './page.ts';

const GIB = 2 ** 30;

async function read(body: string) {
  const manager = await startFakeManager({ kind: 'active', body });
  const watched = watchCeph({ managers: [manager.url], timeout: '5m' });
  onTestFinished(async () => void (await Promise.all([manager.close(), watched.close()])));
  return { page: await watched.scrape(), facts: watched.facts() };
}

const recording = (name: string, release = '16.2.15') => readFixture(`ceph-${release}/${name}.prom`);

/** Names of rackwatch's metrics with a sample for the OSD, without their prefix. */
const metricsOf = (page: Page, osd: number) =>
  [...page.text.matchAll(new RegExp(`^rackwatch_ceph_(\\w+)\\{(?:osd="|daemon="osd\\.)${osd}"`, 'gm'))].map(
    ([, name]) => name,
  );

test.each([
  ['full', recording('full-osd-down'), 2],
  ['slow', recording('slow-osd-down'), 0],
  ['marked out', recording('osd-out', '20.2.4'), 0],
])('a dead OSD that was %s only has a state, although the manager keeps its last report', async (_, body, id) => {
  const { facts, page } = await read(body);
  expect(metricsOf(page, id).toSorted()).toEqual(['osd_in', 'osd_up']);
  expect(metricsOf(page, id + 1)).toEqual(expect.arrayContaining(['osd_used_ratio', 'osd_pgs', 'daemon_slow_ops']));
  expect(facts.osds?.[id]).toMatchObject({ up: false, sizeBytes: undefined, usedBytes: undefined, pgs: undefined });
  expect(facts.health?.slowOps?.has(`osd.${id}`)).toBe(false);
});

test('the counters of an OSD whose state the manager omits are not current', async () => {
  const { page } = await read(recording('slow-osd-down').replaceAll(/^ceph_osd_(up|in)\{.*"osd\.0".*\n/gm, ''));
  expect(metricsOf(page, 0)).toEqual([]);
});

test('a running OSD that is out has placement groups, but its space does not count', async () => {
  const names = metricsOf((await read(recording('osd-up-out'))).page, 0);
  expect(names).toContain('osd_pgs');
  expect(names.filter((name) => /_(bytes|ratio)$/.test(name ?? ''))).toEqual([]);
});

test.each([
  ['down', recording('osd-down'), 2 * GIB, 346_595_328],
  ['down and out', recording('osd-out', '20.2.4'), GIB, undefined],
])("a device class counts an OSD that is %s as Ceph's total does", async (_, body, sizeBytes, lastUsedBytes) => {
  const { facts, page } = await read(body);
  const classSize = (name: string) => page.value(`rackwatch_ceph_device_class_size_bytes{device_class="${name}"}`);
  expect([classSize('hdd'), classSize('ssd')]).toEqual([sizeBytes, 2 * GIB]);
  expect(page.value('rackwatch_ceph_cluster_size_bytes')).toBe(sizeBytes + 2 * GIB);
  expect(facts.osds?.[0]?.lastUsedBytes).toBe(lastUsedBytes);
});

test.each([
  ['healthy', '16.2.15', 40],
  ['osd-down', '16.2.15', 40],
  ['osd-out', '16.2.15', 40],
  ['osd-out', '20.2.4', 40],
  // This manager has no report of the dead OSD. More data was written in that run.
  ['osd-down-new-manager', '16.2.15', 56],
])('a pool neither grows nor comes closer to its quota when an OSD dies: %s of %s', async (name, release, mib) => {
  const quota = `ceph_pool_quota_bytes{pool_id="2"} ${64 * 2 ** 20}\n`;
  const { facts, page } = await read(recording(name, release) + quota);
  expect(Number(page.value('rackwatch_ceph_pool_stored_bytes{pool="rbd_hdd"}')) / 2 ** 20).toBeCloseTo(mib, 0);
  expect(facts.pools?.find((pool) => pool.name === 'rbd_hdd')?.usedQuota).toBeCloseTo(mib / 64, 2);
});

test('the last slow operations of a monitor outside the quorum do not count', async () => {
  const slowOps = ['a', 'c'].map((mon) => `ceph_daemon_health_metrics{type="SLOW_OPS",ceph_daemon="mon.${mon}"} 3\n`);
  const { facts } = await read(recording('monitor-down') + slowOps.join(''));
  expect([...(facts.health?.slowOps ?? [])].filter(([, count]) => count > 0)).toEqual([['mon.a', 3]]);
});

test.each([
  ['`osd df` and `osd perf`', undefined],
  ['a manager that has not noticed it yet', recording('osd-full')],
])('with a key, an OSD that is down has no values from %s', async (_, body) => {
  // In these responses of the monitors, osd.3 is down.
  const page = await (await start('16.2.15', {}, body)).watched.scrape();
  expect(metricsOf(page, 3).toSorted()).toEqual(['crashes_new', 'osd_in', 'osd_up']);
  expect(metricsOf(page, 2)).toContain('osd_used_ratio');
});

test('with a key, the counters of a destroyed OSD do not bring it back', async () => {
  const { answers, watched } = await start('20.2.4', {}, recording('osd-destroyed', '20.2.4'));
  answers['osd dump'] = JSON.parse(readFixture('ceph-20.2.4/osd-dump-destroyed.json'));
  await watched.scrape();
  expect(watched.facts().osds?.map(({ id }) => id)).toEqual(['1', '2', '3']);
});

test.each([
  ['ceph-16.2.15/fs-dump-two-ranks.json', 2, 2],
  ['ceph-16.2.15/fs-dump-rank-failed.json', 2, 1],
  ['ceph-20.2.4/fs-dump-mds-killed.json', 1, 0],
])('with a key, a rank counts even if its MDS is gone: %s', async (path, ranks, served) => {
  const { answers, watched } = await start('16.2.15', {}, recording('healthy'));
  answers['fs dump'] = JSON.parse(readFixture(path));
  expect((await watched.scrape()).value('rackwatch_ceph_filesystem_ranks{filesystem="labfs"}')).toBe(served);
  expect(watched.facts().rankCounts?.get('labfs')).toBe(ranks);
});
