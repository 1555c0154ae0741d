import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { lxd } from '../../../src/sources/lxd/index.ts';
import { exposedSeries, nativeSeries } from '../../sources/lxd/drill.ts';
import { describeLab } from '../../support/labs/lab.ts';
import type { CertificateKind } from '../../support/labs/lxd.ts';
import { killNewer, newerLxc, newerMetrics, newerSource, startNewer, stopNewer } from '../../support/labs/lxd13.ts';
import type { Page } from '../../support/labs/page.ts';
import { type Dump, dump, type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const members = ['m1', 'm2'] as const;
const links = [{ device: 'eth0', role: 'uplink' }];
const config = (kind?: CertificateKind) => ({
  scrape_timeout: '20s',
  sources: { lxd: { ...newerSource(kind), links, min_age: '0s', timeout: '20s' } },
});

const statusOf = (page: Page, member: string) =>
  page.find('lxd_cluster_member_status', { member }).find(({ value }) => value === 1)?.labels.status;
const stateOf = (page: Page, name: string) =>
  page.find('lxd_instance_state', { name }).find(({ value }) => value === 1)?.labels.state;
const findWorking = ({ page }: Dump) =>
  [
    ...new Set(
      page.find('rackwatch_collector_success', {}).flatMap(({ labels, value }) => (value ? [labels.collector] : [])),
    ),
  ].sort();

/** Differences from Debian 12's LXD, which the other files in this folder test. */
describeLab('lxd13', () => {
  let rackwatch: Rackwatch;
  let initialPage: Page;

  beforeAll(async () => {
    await startNewer();
    rackwatch = await startRackwatch(config());
    initialPage = await rackwatch.scrapeUntil(
      'a page of the complete cluster',
      (page) =>
        page.find('rackwatch_collector_success').every(({ value }) => value === 1) &&
        page.labelValues('lxd_procs_total', 'name').length === 4,
    );
  });

  afterAll(async () => {
    await rackwatch?.stop();
    await stopNewer();
  });

  test('exposes all samples of each member once', async () => {
    for (const member of members) {
      const text = await newerMetrics(member);
      const samples = text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
      const native = nativeSeries(text, member);
      expect(samples).toHaveLength(native.size);
      const exposed = exposedSeries(await rackwatch.scrape(), member);
      const after = nativeSeries(await newerMetrics(member), member);
      expect(exposed.size).toBeGreaterThan(40);
      // Meanwhile a container can use a disk for the first time.
      expect([...native].filter((series) => after.has(series) && !exposed.has(series))).toEqual([]);
    }
  });

  test('used memory is that of the kernel, without page cache', () => {
    const meminfo = readFileSync('/proc/meminfo', 'utf8');
    const readMemory = (name: string) => 1024 * Number(new RegExp(`^${name}: +(\\d+)`, 'm').exec(meminfo)?.[1]);
    const now = readMemory('MemTotal') - readMemory('MemFree') - readMemory('Cached') - readMemory('Buffers');
    for (const member of members) {
      const used = initialPage.value('rackwatch_member_memory_used_bytes', { member }) ?? Number.NaN;
      // The value can be a minute old on a busy machine.
      expect(Math.abs(used - now)).toBeLessThan(readMemory('MemTotal') * 0.25);
    }
  });

  test('each type of certificate has the access in the table of the manual', async () => {
    const allCollectors = lxd.collectors.map(({ name }) => name).sort();
    const kinds = ['restricted', 'metrics', 'metrics-restricted'] as const;
    const dumps = await Promise.all(kinds.map((kind) => dump(config(kind))));
    expect(dumps.map(findWorking)).toEqual([
      allCollectors.filter((name) => !['links', 'warnings'].includes(name)),
      ['native', 'software'],
      [],
    ]);
    expect(dumps[0]?.page.labelValues('lxd_instance_info', 'project')).toEqual(['web']);
  });

  test('reports states of instances and members: frozen, stopped, evacuated, offline', async () => {
    await newerLxc('m1', 'pause', 'd13-a1');
    await newerLxc('m1', '--project', 'web', 'stop', 'd13-k1', '--force');
    const page = await rackwatch.scrape();
    expect(['d13-a1', 'd13-k1', 'd13-a2'].map((name) => stateOf(page, name))).toEqual(['frozen', 'stopped', 'running']);
    expect(members.map((member) => statusOf(page, member))).toEqual(['online', 'online']);
    await newerLxc('m1', 'cluster', 'evacuate', 'm2', '--force');
    const evacuated = await rackwatch.scrape();
    expect(statusOf(evacuated, 'm2')).toBe('evacuated');
    expect(evacuated.value('rackwatch_member_maintenance', { member: 'm2' })).toBe(1);
    expect(evacuated.labelValues('lxd_instance_info', 'member')).toEqual(['m1']);
    await newerLxc('m1', 'cluster', 'restore', 'm2', '--force');
    await rackwatch.scrapeUntil(
      'm2 has its instances again',
      (current) => current.find('lxd_instance_info', { member: 'm2' }).length === 2,
    );
    // The minimum of this setting. The default is 20 s.
    await newerLxc('m1', 'config', 'set', 'cluster.offline_threshold', '11');
    await killNewer('m2');
    const offline = await rackwatch.scrapeUntil('m2 is offline', (current) => statusOf(current, 'm2') === 'offline');
    expect(stateOf(offline, 'd13-a2')).toBe('error');
    expect(offline.value('rackwatch_member_maintenance', { member: 'm2' })).toBe(0);
  });
});
