import { existsSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import { buildServer } from '../../../src/http/server.ts';
import { usageTableOf } from '../../../src/report/usage.ts';
import { periodOfRange } from '../../../src/report/usage-periods.ts';
import type { LatestResult, Records } from '../../../src/verdict/records.ts';
import { start, stop } from '../../alerts/messages/play.ts';
import { Page } from '../../support/labs/page.ts';
import { finish, passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { type WatchedDemo, watchDemo } from '../../support/scenarios/watched-demo.ts';
import { renderRecords, rowsOf, textOf } from '../../ui/render.ts';

async function watch(...only: string[]) {
  const demo = await watchDemo({ only, minAge: '15s', writesStateFile: true });
  onTestFinished(demo.close);
  return demo;
}

const pageOf = ({ app }: WatchedDemo, url: string) => renderRecords(url, app.evaluator.records as Records);

/** The server's own counters, which continue while rackwatch restarts. */
const counters = {
  cpuHours: 'cpu_seconds',
  readBytes: 'disk_read_bytes',
  writtenBytes: 'disk_written_bytes',
  receivedBytes: 'network_receive_bytes',
  sentBytes: 'network_transmit_bytes',
} as const;

function totalOn(page: Page, family: string, name: string): readonly number[] {
  const samples = page
    .find(`lxd_${family}_total`, { name })
    .filter(({ labels }) => labels['device'] !== 'lo' && labels['mode'] !== 'idle');
  return samples.length > 0 ? [samples.reduce((sum, { value }) => sum + value, 0)] : [];
}

/** As in Prometheus, a lower value has begun at 0. */
const increaseOf = (totals: readonly number[]): number =>
  totals.reduce((sum, total, index) => {
    const before = totals[index - 1] ?? total;
    return sum + (total < before ? total : total - before);
  }, 0);

test('the totals are the increase of the counters, across a stop, a restart of rackwatch and a full hour', async () => {
  const demo = await watch('lxd');
  const readings: Page[] = [];
  const startMs = Date.now();
  for (let minute = 0; minute <= 75; minute += 3) {
    await passTimeTo(startMs + 60_000 * minute);
    if (minute === 12) stop('infra/mail')(demo.state);
    if (minute === 30) start('infra/mail')(demo.state);
    if (minute === 45) await demo.restart();
    readings.push(new Page(await demo.scrape()));
  }
  const { records } = demo.app.evaluator;
  const { input } = records.latest as LatestResult;
  const table = usageTableOf(records, input, { period: periodOfRange('day', input.nowMs), by: 'instance' });
  expect(table?.isEstimated).toBe(false);
  for (const name of ['mail', 'ldap1'])
    for (const [key, family] of Object.entries(counters)) {
      const increase = increaseOf(readings.flatMap((page) => totalOn(page, family, name)));
      const value = table?.rows.find((row) => row.name === name)?.[key as keyof typeof counters] ?? 0;
      expect(((key === 'cpuHours' ? 3600 : 1) * value) / increase, `${name} ${key}`).toBeCloseTo(1, 2);
    }
});

test('the readings of a stop are used once, so a crash after the next start counts nothing twice', async () => {
  const demo = await watch('lxd');
  const file = `${demo.app.config.expectations.state_file}.archive/counters.v1.jsonl`;
  await demo.scrape();
  await demo.restart();
  expect(existsSync(file)).toBe(true);
  await demo.scrape();
  expect(existsSync(file)).toBe(false);
});

test('the page, the API and the report have the same order', async () => {
  const demo = await watch('lxd');
  for (let round = 0; round < 3; round++) await passTimeTo(Date.now() + 120_000).then(() => demo.scrape());
  const server = buildServer(demo.app);
  onTestFinished(() => server.close());
  const get = (url: string) => finish(server.inject(url));
  const names: string[] = (await get('/api/usage')).json().rows.map(({ name }: { name: string }) => name);
  const shown = rowsOf(pageOf(demo, '/instances?range=week&sort=-cpu'), 'Usage').map(([cell]) => cell?.split(' ')[0]);
  expect(shown.slice(0, 5)).toEqual(names.slice(0, 5));
  expect((await get('/api/usage?format=csv')).body.split('\r\n')[1]).toContain(`,"${names[0]}",`);
  expect((await get('/api/report')).json().largestUsers).toMatchObject(names.slice(0, 3).map((name) => ({ name })));
  for (const query of ['period=2099-01', 'by=server', 'format=xml', 'by=project&by=instance'])
    expect((await get(`/api/usage?${query}`)).statusCode, query).toBe(400);
});

test("an instance's page has its volumes, which link back and can be found", async () => {
  const demo = await watch('lxd');
  await demo.scrape();
  expect(rowsOf(pageOf(demo, '/instances/home/nas'), 'Disks').map(String)).toEqual([
    expect.stringMatching(/^root \/,/),
    expect.stringMatching(/^nas-data \/.*,312 GiB/),
  ]);
  expect(textOf(pageOf(demo, '/search?q=nas-data'))).toContain('home/nas-data volume in');
  expect(pageOf(demo, '/storage?q=home/nas-data')).toContain('instances/home/nas"');
});

test('the room is that of preflight, and a pool follows its quota on the pages and in the metrics', async () => {
  const demo = await watch('lxd', 'ceph');
  findScenario('pool-near-quota').steps[0]?.act(demo.state);
  await demo.scrape();
  await passTimeTo(Date.now() + 120_000);
  const metrics = new Page(await demo.scrape());
  const read = (name: string, labels = {}) => metrics.find(name, labels)[0]?.value ?? Number.NaN;
  expect(read('rackwatch_ceph_pool_used_ratio', { pool: 'lxd-ssd' })).toBeCloseTo(0.96, 1);
  const pool = { pool: 'ssd' };
  expect(read('rackwatch_pool_used_bytes', pool) / read('rackwatch_pool_size_bytes', pool)).toBeCloseTo(0.96, 1);
  for (const [title, name] of [
    ['Storage pools', 'ssd'],
    ['Ceph pools', 'lxd-ssd'],
  ] as const)
    expect(String(rowsOf(pageOf(demo, '/storage'), title).find(([cell]) => cell?.startsWith(name)))).toMatch(/,96 %,/);
  const margins = demo.app.evaluator.records.latest?.input.losses?.filter(({ resource }) => resource === 'memory');
  expect(read('rackwatch_largest_member_loss_free_memory_bytes')).toBe(
    Math.min(...(margins ?? []).map(({ margin }) => margin?.bytes ?? 0)),
  );
  expect(String(rowsOf(pageOf(demo, '/room'), 'Room')[0])).toMatch(
    /^CPU cores cluster,.*,144,289,201 %, overcommitted,0,/,
  );
});

test('the mean memory is right from the first seconds on, and after a restart', async () => {
  const demo = await watch('lxd');
  for (const step of [7, 16, 30, 'restart', 16, 20] as const) {
    if (step === 'restart') await demo.restart();
    else await passTimeTo(Date.now() + 1000 * step);
    const [sample] = new Page(await demo.scrape()).find('rackwatch_instance_memory_used_bytes', { name: 'mail' });
    const { records } = demo.app.evaluator;
    const { input } = records.latest as LatestResult;
    const table = usageTableOf(records, input, { period: periodOfRange('hour', input.nowMs), by: 'instance' });
    const mean = table?.rows.find(({ name }) => name === 'mail')?.meanMemoryBytes;
    if (step !== 7) expect(Number(mean) / Number(sample?.value), `${step}`).toBeCloseTo(1, 1);
  }
});
