import { once } from 'node:events';
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { disk } from '../../../src/archive/disk.ts';
import { openApp } from '../../../src/cli/open-app.ts';
import type { Alert } from '../../../src/cli/rehearse/alertmanager.ts';
import { ReportSender } from '../../../src/cli/weekly/sender.ts';
import { listTasks } from '../../../src/report/todo.ts';
import { readShipped } from '../../alerts/shipped.ts';
import { runCommand } from '../run-command.ts';
import { createSite, digest } from './site.ts';

// Local times.
const MONDAY = '2026-12-28T07:00';
const WEDNESDAY = '2026-12-30T12:00';
const NEXT_MONDAY = '2027-01-04T07:00';

const withoutRoute = readShipped('alertmanager.yml').replace('"WeeklyReport"', '"Other"');

/** An Alertmanager that only lists an alert once, so that each attempt of the sender shows as a post. */
async function setUp() {
  const fake = { original: readShipped('alertmanager.yml'), postStatus: 200, drops: false };
  const [posts, held, logins] = [[] as Alert[], [] as Alert[], new Set<unknown>()];
  const server = createServer(async (request, response) => {
    logins.add(request.headers.authorization);
    if (request.method === 'POST') {
      const alerts = fake.postStatus === 200 && !fake.drops ? ((await json(request)) as Alert[]) : [];
      posts.push(...alerts);
      held.push(...alerts.filter(({ endsAt, startsAt }) => endsAt > startsAt));
      return response.writeHead(fake.postStatus).end();
    }
    const other = { config: fake, data: { groups: [], activeTargets: [], yaml: '{}' } };
    return response.end(JSON.stringify(/alerts|silences/.test(request.url ?? '') ? held.splice(0) : other));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `http://ops:hunter2@127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { ...createSite(url), url, fake, posts, logins, weeks: () => posts.map(({ labels }) => labels['week']) };
}

test('sends the last week from Monday at 07:00, and not again after a restart or a step back', async () => {
  const { logins, start, weeks } = await setUp();
  await start().sendAt('2026-12-28T06:59');
  expect(weeks()).toEqual([]);
  await start().sendAt(MONDAY);
  await start().sendAt(WEDNESDAY, NEXT_MONDAY, '2027-01-03T23:00', '2027-01-06T12:00');
  expect(weeks()).toEqual(['2026-W52', '2026-W53']);
  expect([...logins]).toEqual([`Basic ${btoa('ops:hunter2')}`]);
});

test.each([
  [MONDAY, '2027-01-01T07:00'],
  [WEDNESDAY, '2027-01-01T07:00'],
  ['2027-01-03T23:59', '2027-01-05T07:00'],
])('a report of %s ends on %s', async (time, end) => {
  const { posts, start } = await setUp();
  await start().sendAt(time);
  expect(posts.map(({ endsAt }) => new Date(endsAt))).toEqual([new Date(end)]);
});

test('makes no request without data or without the key, and follows a reload', async () => {
  const { logins, start, weeks } = await setUp();
  await start(() => undefined).sendAt(MONDAY);
  const { app, sendAt } = start();
  const { config } = app;
  app.config = { ...config, notify: config.notify.map(({ weekly_report: _, ...entry }) => entry) };
  await sendAt(MONDAY);
  expect(logins.size).toBe(0);
  app.config = config;
  await sendAt(MONDAY);
  expect(weeks()).toEqual(['2026-W52']);
});

test.each([
  [{ postStatus: 503 }, 'returns 503'],
  [{ drops: true }, 'has dropped it'],
  [{ original: withoutRoute }, 'to no receiver'],
  [{ original: undefined }, 'not that of an Alertmanager'],
])('failure %# is logged once, and the report follows after a restart', async (fault, reason) => {
  const { fake, start, weeks } = await setUp();
  const [healthy, { sendAt, warnings }] = [{ ...fake }, start()];
  Object.assign(fake, fault);
  await sendAt(MONDAY, MONDAY);
  expect([weeks(), warnings]).toEqual([[], [expect.stringContaining(reason)]]);
  expect(warnings[0]).not.toContain('hunter2');
  Object.assign(fake, healthy);
  await start().sendAt(WEDNESDAY);
  expect(weeks()).toEqual(['2026-W52']);
});

test('a failure is a finding until the report is taken, but no task in that report', async () => {
  const { fake, file, start } = await setUp();
  const app = openApp(file, start().app);
  onTestFinished(() => app.close());
  const sender = new ReportSender(app, () => digest);
  for (const status of [503, 200]) {
    fake.postStatus = status;
    await sender.sendIfDue(Date.parse(MONDAY));
    const metrics = Buffer.concat(await app.scrape(app.deadline())).toString();
    expect(metrics.includes('rackwatch_finding{check="RackwatchReportNotSent"')).toBe(status === 503);
    const { latest } = app.evaluator.records;
    const tasks = latest && listTasks(latest, { certificates: [], outlooks: [] });
    expect(tasks?.filter(({ check }) => check === 'RackwatchReportNotSent')).toEqual([]);
  }
});

test('a record that cannot be written is reported, kept in memory and written later', async () => {
  const { folder, start, weeks } = await setUp();
  writeFileSync(join(folder, 'state.json.archive'), '');
  const { sendAt, status } = start();
  await sendAt(MONDAY, WEDNESDAY);
  expect(status.failures.messages).toEqual([expect.stringContaining('cannot record the sent weekly report')]);
  rmSync(join(folder, 'state.json.archive'));
  await sendAt(WEDNESDAY);
  await start().sendAt(WEDNESDAY);
  expect([weeks(), status.failures.messages]).toEqual([['2026-W52'], []]);
});

test.each(['', '{"sent":[{"week":', '{"version":2}'])(
  'the record %j is kept aside, and costs one post',
  async (text) => {
    const { folder, posts, start } = await setUp();
    await start().sendAt(MONDAY);
    writeFileSync(join(folder, 'state.json.archive/reports.v1.json'), text);
    await start().sendAt(MONDAY);
    await start().sendAt(WEDNESDAY);
    expect([posts.length, readdirSync(join(folder, 'state.json.archive')).length]).toEqual([2, 2]);
  },
);

test('a report from a clock that was ahead is withdrawn, and the real one is sent', async () => {
  const { posts, start, weeks } = await setUp();
  await start().sendAt(MONDAY, '2027-01-05T12:00', WEDNESDAY, WEDNESDAY, '2027-01-07T12:00');
  expect(weeks()).toEqual(['2026-W52', '2026-W53', '2026-W53', '2026-W53']);
  expect(posts.map(({ endsAt, startsAt }) => endsAt > startsAt)).toEqual([true, true, false, true]);
});

test('doctor reports a missing route, and posts nothing', async () => {
  const { fake, file, posts } = await setUp();
  const run = async () => JSON.stringify(await runCommand('doctor', '--config', file));
  expect(await run()).not.toContain('weekly report');
  fake.original = withoutRoute;
  expect(await run()).toContain('the weekly report would not arrive: Alertmanager routes it to no receiver: run');
  expect(posts).toEqual([]);
});

test('the report waits while another process has the state folder, or the folder hangs', async () => {
  const { posts, start } = await setUp();
  const { sendAt, status } = start();
  status.isSentByOther = true;
  await sendAt(MONDAY);
  status.isSentByOther = false;
  disk.hang = new Error('it hangs');
  await sendAt(MONDAY);
  disk.hang = undefined;
  expect([posts, status.error]).toEqual([[], 'it hangs']);
  await sendAt(MONDAY);
  expect(posts).toHaveLength(1);
});
