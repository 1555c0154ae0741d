import { connect } from 'node:net';
import { onTestFinished, test } from 'vitest';
import { startCeph } from '../../../src/demo/ceph/index.ts';
import { RackState } from '../../../src/demo/state.ts';
import { Page } from '../../sources/ceph/page.ts';
import { createClock } from '../manual-clock.ts';
import { causeFault, expectSameChanges, type Fields, readFixture } from './recorded-fault.ts';
import { deadMonitor, lostQuorum, pageFaults, unfoundObjects } from './tables/ceph.ts';

const valuesOf = (page: Page, family: string) => page.family(`ceph_${family}`).map(([, value]) => value);

/** Whether two families with the same order of samples have a pair that matches. */
const hasPair = (page: Page, a: string, b: string, matches: (a: number, b: number) => boolean) =>
  valuesOf(page, a).some((value, index) => matches(value, valuesOf(page, b)[index] ?? Number.NaN));

function healthFields(page: Page): Fields {
  const checks = page.family('ceph_health_detail').filter(([, value]) => value === 1);
  return {
    status: page.value('ceph_health_status'),
    ...Object.fromEntries(checks.map(([series]) => [series, 'raised'])),
    'has a flag': [...page.families].some((name) => name.startsWith('ceph_osd_flag_') && page.value(name) === 1),
  };
}

function osdFields(page: Page): Fields {
  const families = ['osd_up', 'osd_stat_bytes_used', 'osd_numpg', 'osd_commit_latency_ms', 'daemon_health_metrics'];
  const osdCount = valuesOf(page, 'osd_metadata').length;
  return {
    'an OSD is down': valuesOf(page, 'osd_up').includes(0),
    'an OSD is out': valuesOf(page, 'osd_in').includes(0),
    'an OSD is full': hasPair(page, 'osd_stat_bytes_used', 'osd_stat_bytes', (used, size) => used / size >= 0.95),
    ...Object.fromEntries(families.map((name) => [`all OSDs have ${name}`, valuesOf(page, name).length === osdCount])),
    capacity: page.value('ceph_cluster_total_bytes'),
  };
}

function poolFields(page: Page): Fields {
  const isPositive = (family: string) => valuesOf(page, family).some((value) => value > 0);
  const states = ['degraded', 'undersized', 'peered', 'stale', 'inconsistent'];
  const copies = Number(/replica:(\d)/.exec(page.text)?.[1]);
  return {
    'a PG is not active': hasPair(page, 'pg_active', 'pg_total', (active, total) => active < total),
    'a PG is not clean': hasPair(page, 'pg_clean', 'pg_total', (clean, total) => clean < total),
    ...Object.fromEntries(states.map((state) => [`a PG is ${state}`, isPositive(`pg_${state}`)])),
    'objects are degraded': isPositive('num_objects_degraded'),
    'objects are unfound': isPositive('num_objects_unfound'),
    'a pool has no space': valuesOf(page, 'pool_max_avail').includes(0),
    'a pool is full': valuesOf(page, 'pool_percent_used').includes(1),
    'stored has too few copies': hasPair(
      page,
      'pool_stored_raw',
      'pool_stored',
      (raw, stored) => raw / stored < copies - 0.1,
    ),
  };
}

/** @param before page that gives the normal number of daemons */
function monitorFields(page: Page, before: Page): Fields {
  const countMissing = (family: string) => valuesOf(before, family).length - valuesOf(page, family).length;
  return {
    'monitors outside the quorum': valuesOf(page, 'mon_quorum_status').filter((value) => value === 0).length,
    'unlisted monitors': countMissing('mon_quorum_status'),
    'unlisted managers': countMissing('mgr_status'),
    MON_DOWN: page.value('ceph_health_detail{name="MON_DOWN",severity="HEALTH_WARN"}') === 1,
  };
}

const allFields = (page: Page, before: Page): Fields => ({
  ...healthFields(page),
  ...osdFields(page),
  ...poolFields(page),
  ...monitorFields(page, before),
  'file systems': valuesOf(page, 'fs_metadata').length,
  'an MDS has the rank': page.family('ceph_mds_metadata').some(([series]) => series.includes('rank="0"')),
  'an MDS is standby': page.family('ceph_mds_metadata').some(([series]) => series.includes('rank="-1"')),
});

async function startDemo() {
  const clock = createClock();
  const state = new RackState(clock);
  const { close, config } = await startCeph(state);
  onTestFinished(close);
  const { managers, monitors } = config as { managers: string[]; monitors: { addresses: [string] }[] };
  const readPage = async () => (await fetch(`${managers[0]}/metrics`)).text();
  const ports = monitors.map(({ addresses: [address] }) => Number(address.split(':').at(-1)));
  return { clock, state, readPage, ports };
}

test.each([
  ...pageFaults.map((fault) => ({ ...fault, fieldsOf: allFields, earlier: undefined })),
  { ...unfoundObjects, fieldsOf: allFields, earlier: 'osd-fails' },
  // Only the monitor and the manager of the recorded host were killed.
  { ...deadMonitor, fieldsOf: monitorFields, earlier: undefined },
])("$scenario changes the manager's page as in Ceph", async ({ bad, earlier, fieldsOf, good, scenario }) => {
  const { readPage, state } = await startDemo();
  if (earlier) causeFault(state, earlier);
  const before = await readPage();
  causeFault(state, scenario);
  const compare = (goodText: string, badText: string) => {
    const [goodPage, badPage] = [new Page(goodText), new Page(badText)];
    return [fieldsOf(goodPage, goodPage), fieldsOf(badPage, goodPage)] as const;
  };
  expectSameChanges(compare(readFixture(good), readFixture(bad)), compare(before, await readPage()));
});

/** The start of the banner of each monitor, and the lines of two successive pages. */
interface QuorumRecording {
  readonly banners: readonly string[];
  readonly pages: readonly (readonly string[])[];
}

function quorumFields({ banners, pages }: QuorumRecording): Fields {
  const [first, second] = pages.map((lines) => new Page(lines.join('\n'))) as [Page, Page];
  const counter = 'ceph_prometheus_collect_duration_seconds_count{method="get_health"}';
  return {
    banners: banners.join(),
    status: second.value('ceph_health_status'),
    quorum: valuesOf(second, 'mon_quorum_status').join(),
    'the manager collects': Number(second.value(counter)) > Number(first.value(counter)),
  };
}

async function readBanner(port: number): Promise<string> {
  for await (const bytes of connect(port, '127.0.0.1')) return String(bytes).slice(0, 7);
  return '';
}

test('quorum-lost silences two monitors while the manager collects HEALTH_OK, as in Ceph', async () => {
  const { clock, ports, readPage, state } = await startDemo();
  const read = async () => {
    const first = await readPage();
    clock.advance(15_000);
    const pages = [first, await readPage()].map((text) => text.split('\n'));
    return quorumFields({ pages, banners: await Promise.all(ports.map(readBanner)) });
  };
  const recorded = (path: string) => quorumFields(JSON.parse(readFixture(path)) as QuorumRecording);
  const before = await read();
  causeFault(state, lostQuorum.scenario);
  expectSameChanges([recorded(lostQuorum.good), recorded(lostQuorum.bad)], [before, await read()]);
});
