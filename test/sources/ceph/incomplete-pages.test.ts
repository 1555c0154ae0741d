import { afterEach, expect, test } from 'vitest';
import { startFakeManager } from '../../support/fakes/ceph-manager.ts';
import { fixture } from './exporters.ts';
import { watchCeph } from './page.ts';

const completePage = fixture('20.2.4/manager.prom');

const closers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

async function read(body: string) {
  const manager = await startFakeManager({ kind: 'active', body });
  const watched = watchCeph({ managers: [manager.url] });
  closers.push(manager.close, watched.close);
  return { page: await watched.scrape(), failures: watched.failures(), facts: watched.facts() };
}

test('placement groups without any remaining OSD serve no IO, although their last state was active', async () => {
  const { facts } = await read(completePage.replace(/^(ceph_pg_stale\{pool_id="2"\}) .*$/m, '$1 5.0'));
  expect(facts.pools?.map(({ inactivePgs, name }) => [name, inactivePgs])).toContainEqual(['rbd_hdd', 5]);
});

test('a pool without a name is reported by its number, and the others are exposed', async () => {
  const { failures, page } = await read(completePage.replace(/^ceph_pool_metadata\{pool_id="3".*\n/m, ''));
  expect(failures).toEqual({ pools: 'not_found: pool 3: no manager reports its name' });
  expect(page.family('rackwatch_ceph_pool_pgs')).toHaveLength(4);
});

test.each([
  ['rackwatch_ceph_health_state', /^(ceph_health_status) .*$/gm, '$1 NaN'],
  // A manager before 16.2.8 reports that there is a warning, but not which one.
  ['rackwatch_ceph_recent_crash', /^(ceph_health_status) .*$/gm, '$1 1.0'],
  ['rackwatch_ceph_pool_pgs_state', /^(ceph_pg_[^ ]*) .*$/gm, '$1 NaN'],
  ['rackwatch_ceph_mgr_active', /^ceph_mgr_status.*\n/gm, ''],
  ['rackwatch_ceph_mgrs_standby', /^ceph_mgr_status.*\n/gm, ''],
  ['rackwatch_ceph_mgrs_standby', /^ceph_mgr_metadata.*\n/gm, ''],
  ['rackwatch_ceph_mons', /^ceph_mon_metadata.*\n/gm, ''],
])('%s has no sample if the page lacks it: %s', async (family, line, replacement) => {
  expect((await read(completePage)).page.family(family)).not.toEqual([]);
  expect((await read(completePage.replaceAll(line, replacement))).page.family(family)).toEqual([]);
});
