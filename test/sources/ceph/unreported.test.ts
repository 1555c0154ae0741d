import { afterEach, expect, test } from 'vitest';
import type { UnreportedValue } from '../../../src/sources/ceph/facts.ts';
import { ceph } from '../../../src/sources/ceph/index.ts';
import { type FakeManager, startFakeManager } from '../../support/fakes/ceph-manager.ts';
import { exporterPage, fixture } from './exporters.ts';
import { watchCeph } from './page.ts';

const tentacle = fixture('20.2.4/manager.prom');
const [abydos, langara] = [exporterPage('20.2.4', [0, 2]), exporterPage('20.2.4', [1, 3])];

const closers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

async function serve(body: string): Promise<FakeManager> {
  const manager = await startFakeManager({ kind: 'active', body });
  closers.push(manager.close);
  return manager;
}

async function readUnreported(body: string, config: object = {}): Promise<readonly UnreportedValue[]> {
  const watched = watchCeph({ managers: [(await serve(body)).url], ...config });
  closers.push(watched.close);
  await watched.scrape();
  return watched.facts().unreported ?? [];
}

const subjectsOf = (unreported: readonly UnreportedValue[]) => unreported.map(({ subject }) => subject);

test('Reef and later omit the counters of OSDs by default, and the advice names the exporters first', async () => {
  const unreported = await readUnreported(tentacle);
  expect(subjectsOf(unreported)).toEqual(['osd_usage', 'osd_latency', 'rbd_images', 'monitors', 'monitors_word']);
  expect(unreported[0]?.remedy).toMatch(/^list every ceph-exporter .* none.* run: ceph config set .* false$/);
});

test('all exporters together report every OSD; if one does not respond, it is named', async () => {
  const exporters = [await serve(abydos), await serve(langara)];
  const config = { exporters: exporters.map(({ url }) => url) };
  expect(subjectsOf(await readUnreported(tentacle, config))).toEqual(['rbd_images', 'monitors', 'monitors_word']);
  await exporters[1]?.close();
  const [usage] = await readUnreported(tentacle, config);
  expect(usage?.remedy).toBe(`start the ceph-exporter that does not answer: ${new URL(exporters[1]?.url ?? '').host}`);
});

test('with exporters on some hosts, OSDs of the others are unreported', async () => {
  const [usage] = await readUnreported(tentacle, { exporters: [(await serve(abydos)).url] });
  expect(usage?.subject).toBe('osd_usage');
  expect(usage?.remedy).toContain('the other ceph-exporters');
});

test('an OSD that is up and out has no size, which is not an unreported value', async () => {
  const out = fixture('16.2.15/manager.prom').replaceAll(
    /^(ceph_osd_(?:in|stat_bytes|stat_bytes_used)\{ceph_daemon="osd\.0"\}) .*$/gm,
    '$1 0.0',
  );
  expect(subjectsOf(await readUnreported(out))).not.toContain('osd_usage');
});

test('images without counters in the manager are unreported, and the setting is named', async () => {
  const pacific = fixture('16.2.15/manager.prom');
  expect(subjectsOf(await readUnreported(pacific))).not.toContain('rbd_images');
  const without = pacific.replaceAll(/^ceph_rbd_(read|write).*\n/gm, '');
  expect((await readUnreported(without)).find(({ subject }) => subject === 'rbd_images')?.remedy).toContain(
    'rbd_stats_pools',
  );
});

test('a cluster that does not respond has no unreported values, because this is another fault', async () => {
  expect(await readUnreported('')).toEqual([]);
});

test('every unreported metric belongs to the source', async () => {
  const declared = new Set(ceph.collectors.flatMap(({ metrics }) => metrics.map(({ name }) => name)));
  const names = (await readUnreported(tentacle)).flatMap(({ metrics }) => metrics);
  const cephNames = names.filter((name) => name.startsWith('rackwatch_ceph_') && !/_(sum|count)$/.test(name));
  expect(cephNames.length).toBeGreaterThan(20);
  expect(cephNames.filter((name) => !declared.has(name))).toEqual([]);
});
