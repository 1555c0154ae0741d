import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, test } from 'vitest';
import { type FakeManager, startFakeManager } from '../../support/fakes/ceph-manager.ts';
import { bannerV2, type FakeMonitor, startFakeMonitor } from '../../support/fakes/ceph-monitor.ts';
import { type Page, type WatchedCeph, watchCeph } from './page.ts';

/**
 * Tests the complete source with managers and monitors that disagree or do not respond. evaluate.test.ts tests which of
 * them is used.
 */
const pacific = readFileSync(new URL('fixtures/16.2.15/manager.prom', import.meta.url), 'utf8');
const tentacle = readFileSync(new URL('fixtures/20.2.4/manager.prom', import.meta.url), 'utf8');

const closers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

interface PageValues {
  readonly collections?: number;
  /** Commit counter of every monitor. The recorded values by default. */
  readonly commits?: number;
  readonly osd0?: number;
}

/** A recorded page with these values. */
function pageOf(body: string, { collections, commits, osd0 }: PageValues): string {
  let page = body;
  if (collections !== undefined) {
    const counter = /^(ceph_prometheus_collect_duration_seconds_count\{method="get_health"\}) .*$/m;
    expect(page).toMatch(counter);
    page = page.replace(counter, `$1 ${collections}`);
  }
  if (commits !== undefined) page = page.replaceAll(/^(ceph_paxos_commit\{.*\}) .*$/gm, `$1 ${commits}`);
  if (osd0 !== undefined) page = page.replace(/^(ceph_osd_up\{ceph_daemon="osd\.0"\}) .*$/m, `$1 ${osd0}`);
  return page;
}

async function startManager(body?: string): Promise<FakeManager> {
  const manager = await startFakeManager(body === undefined ? { kind: 'starting' } : { kind: 'active', body });
  closers.push(manager.close);
  return manager;
}

async function startMonitors(): Promise<FakeMonitor[]> {
  const monitors = await Promise.all([0, 1, 2].map(() => startFakeMonitor({ bytes: bannerV2 })));
  closers.push(...monitors.map((monitor) => monitor.close));
  return monitors;
}

function watch(managers: readonly FakeManager[], monitors: readonly FakeMonitor[], config: object = {}): WatchedCeph {
  const watched = watchCeph({
    managers: managers.map(({ url }) => url),
    monitors: monitors.map(({ port }, i) => ({ name: 'abc'[i], addresses: [`v2:127.0.0.1:${port}`] })),
    // On a busy machine, a cycle can take longer than the default.
    timeout: '5m',
    ...config,
  });
  closers.push(watched.close);
  return watched;
}

const isStale = (page: Page): boolean => page.value('rackwatch_ceph_data_fresh') === 0;
const reasonsOf = (page: Page): string[] => activeStates(page, 'rackwatch_ceph_data_stale_state');
const conflictsOf = (page: Page): string[] => activeStates(page, 'rackwatch_ceph_witness_conflict_state');
const activeStates = (page: Page, name: string): string[] =>
  page.family(name).flatMap(([series, value]) => (value === 1 ? [/state="(.*)"/.exec(series)?.[1] ?? ''] : []));

/** Runs several cycles, and returns the page after each. */
async function watchFor(watched: WatchedCeph, cycles: number, before: (cycle: number) => void, stepMs = 15_000) {
  const pages: Page[] = [];
  for (let cycle = 0; cycle < cycles; cycle++) {
    before(cycle);
    pages.push(await watched.scrape());
    watched.advance(stepMs);
  }
  return pages;
}

describe('two managers serve a page, and one has no connection to its monitors', () => {
  const watchBoth = async (order: 'frozen first' | 'frozen last') => {
    const frozen = await startManager(pageOf(pacific, { collections: 70, osd0: 1 }));
    const live = await startManager();
    const watched = watch(order === 'frozen first' ? [frozen, live] : [live, frozen], await startMonitors());
    return watchFor(watched, 20, (cycle) => {
      live.behave({ kind: 'active', body: pageOf(pacific, { collections: cycle, commits: 300 + cycle, osd0: 0 }) });
    });
  };

  test.each(['frozen first', 'frozen last'] as const)(
    '%s: the changing page is used, and the selection does not go back',
    async (order) => {
      const pages = await watchBoth(order);
      const osd0 = pages.map((page) => page.value('ceph_osd_up{ceph_daemon="osd.0"}'));
      expect(osd0.slice(2)).toEqual(osd0.slice(2).map(() => 0));
      expect(pages.map(isStale)).toEqual(pages.map(() => false));
      expect(pages.map(conflictsOf)).toEqual(pages.map(() => ['several_active']));
    },
  );
});

test('the first page of a new active manager is not used, because it has no data of OSDs yet', async () => {
  const blank = pacific
    .replace(/^(ceph_cluster_total_bytes) .*$/m, '$1 0.0')
    .replaceAll(/^(ceph_(?:pg_active|pool_rd)\{.*\}) .*$/gm, '$1 0.0');
  const collected = (times: number) => pageOf(blank, { collections: times, commits: 9 });
  const manager = await startManager(pacific);
  const watched = watch([manager], await startMonitors());
  const before = await watched.scrape();
  manager.behave({ kind: 'active', body: collected(1) });
  const first = await watched.scrape();
  expect(reasonsOf(first)).toEqual(['no_manager']);
  for (const family of ['rackwatch_ceph_pool_operations_total', 'rackwatch_ceph_pool_pgs_state'])
    expect(first.family(family)).toEqual(before.family(family));
  // After three collections, zeros mean that no OSD responds.
  manager.behave({ kind: 'active', body: collected(3) });
  const later = await watched.scrape();
  expect([reasonsOf(later), later.value('ceph_cluster_total_bytes')]).toEqual([[], 0]);
});

test('two addresses of one manager count once', async () => {
  const addresses = [await startManager(), await startManager()];
  const pages = await watchFor(watch(addresses, await startMonitors()), 8, (cycle) => {
    for (const address of addresses)
      address.behave({ kind: 'active', body: pageOf(pacific, { collections: cycle, commits: cycle }) });
  });
  expect(pages.map(conflictsOf)).toEqual(pages.map(() => []));
  expect(pages.map(isStale)).toEqual(pages.map(() => false));
});

describe('the monitors are only unreachable for rackwatch', () => {
  const behindFirewall = async (body: string) => {
    const [manager, monitors] = [await startManager(body), await startMonitors()];
    for (const monitor of monitors) await monitor.close();
    const watched = watch([manager], monitors);
    const pages = await watchFor(watched, 8, (cycle) => {
      manager.behave({ kind: 'active', body: pageOf(body, { collections: cycle, commits: 100 + cycle }) });
    });
    // None of them counts as down.
    expect(watched.facts().mons?.mons.map(({ isDown }) => isDown)).toEqual([false, false, false]);
    return pages;
  };

  test('increasing commits prove the quorum', async () => {
    const last = (await behindFirewall(pacific)).at(-1) as Page;
    expect(reasonsOf(last)).toEqual([]);
    expect(conflictsOf(last)).toEqual(['monitors_unreachable']);
    expect(last.value('rackwatch_ceph_quorum_state{state="yes"}')).toBe(1);
    expect(last.value('rackwatch_ceph_mons_reachable')).toBe(0);
    expect(last.value('ceph_health_status')).toBe(0);
  });

  test('without commits, the page of a collecting manager is used, and the quorum is unknown', async () => {
    const last = (await behindFirewall(tentacle)).at(-1) as Page;
    expect(reasonsOf(last)).toEqual([]);
    expect(last.value('rackwatch_ceph_quorum_state{state="unknown"}')).toBe(1);
  });

  test('health is not exposed until commits have increased', async () => {
    const [first] = await behindFirewall(pacific);
    expect(reasonsOf(first as Page)).toEqual(['quorum_unclear']);
    expect(first?.value('ceph_health_status')).toBeUndefined();
  });
});

test('monitors that the cluster has replaced are neither down nor missing from the quorum', async () => {
  const moved = tentacle
    .replace(/(mon\.b.*public_addr="127\.0\.0\.)1/, '$12')
    .replace(/(mon\.c.*public_addr="127\.0\.0\.)1/, '$13');
  const [monitor] = await startMonitors();
  const old = ['v2:127.0.0.8:1', 'v2:127.0.0.9:1'];
  const watched = watch([await startManager(moved)], [], { monitors: [`v2:127.0.0.1:${monitor?.port}`, ...old] });
  const page = await watched.scrape();
  expect(reasonsOf(page)).toEqual([]);
  expect(page.value('rackwatch_ceph_quorum_state{state="no"}')).toBe(0);
  expect(page.family('rackwatch_ceph_mon_reachable').map(([, value]) => value)).toEqual([1]);
  expect(watched.facts().mons?.mons.map(({ name }) => name)).toEqual(['a', 'b', 'c']);
  expect((await watched.unreached()).map(({ cause }) => cause)).toEqual(old.map(() => 'the cluster does not list it'));
});

test('constant commits of one monitor on the only exporter do not mean a lost quorum', async () => {
  const exporter = await startManager(
    '# TYPE ceph_paxos_commit counter\nceph_paxos_commit{ceph_daemon="mon.c"} 263.0\n',
  );
  const manager = await startManager();
  const watched = watch([manager], await startMonitors(), { exporters: [exporter.url], frozen_after: '20s' });
  const pages = await watchFor(watched, 12, (cycle) => {
    manager.behave({ kind: 'active', body: pageOf(tentacle, { collections: cycle }) });
  });
  expect(pages.map(reasonsOf)).toEqual(pages.map(() => []));
});

test('a manager with a collection period above frozen_after is not frozen', async () => {
  const manager = await startManager();
  const watched = watch([manager], await startMonitors(), { frozen_after: '20s' });
  const pages = await watchFor(
    watched,
    30,
    (cycle) => {
      const collections = Math.floor(cycle / 6);
      manager.behave({ kind: 'active', body: pageOf(pacific, { collections, commits: cycle }) });
    },
    5000,
  );
  expect(pages.map(reasonsOf)).toEqual(pages.map(() => []));
});

test.each([
  ['refuses its port', (manager: FakeManager) => manager.close()],
  ['answers 503', () => undefined],
])('a standby that %s is counted by the active page, and is not a fault', async (_, fail) => {
  const [manager, standby] = [await startManager(pacific), await startManager()];
  await fail(standby);
  const watched = watch([manager, standby], await startMonitors());
  const page = await watched.scrape();
  expect(page.value(`rackwatch_ceph_manager_state{manager="${new URL(standby.url).host}",state="standby"}`)).toBe(1);
  expect(await watched.unreached()).toEqual([]);
});

test('reports an exporter address that serves something else', async () => {
  const exporter = await startFakeManager({ kind: 'html' });
  closers.push(exporter.close);
  const watched = watch([await startManager(tentacle)], await startMonitors(), { exporters: [exporter.url] });
  const page = await watched.scrape();
  expect(page.value(`rackwatch_ceph_exporter_up{exporter="${new URL(exporter.url).host}"}`)).toBe(0);
  expect(await watched.unreached()).toMatchObject([{ cause: 'not the metrics of a ceph-exporter: HTML' }]);
});

test('reports a silent manager that the active page does not list', async () => {
  const alone = pacific.replace(/^ceph_mgr_status\{.*\} 0\.0\n/m, '');
  expect(alone).not.toBe(pacific);
  const [manager, other] = [await startManager(alone), await startManager()];
  const watched = watch([manager, other], await startMonitors());
  const page = await watched.scrape();
  expect(page.value(`rackwatch_ceph_manager_state{manager="${new URL(other.url).host}",state="unavailable"}`)).toBe(1);
  expect(await watched.unreached()).toEqual([{ address: other.url, code: 'unavailable', cause: 'status 503' }]);
});
