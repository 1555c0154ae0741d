import { expect, test } from 'vitest';
import { Journals } from '../../../src/archive/journals.ts';
import { type SeriesId, ValueFiles } from '../../../src/archive/values.ts';
import { renderReport } from '../../../src/cli/report.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../src/engine/units.ts';
import { toReportResponse } from '../../../src/http/responses/report.ts';
import { digestOf, weeklyDigest } from '../../../src/report/digest.ts';
import { weekAt, weekBefore } from '../../../src/report/weeks.ts';
import { describeAffected } from '../../../src/report/words.ts';
import { clusterWith, Serving } from '../../archive/serving.ts';
import { runCommand } from '../../cli/run-command.ts';
import { rowsOf, textOf } from '../../ui/render.ts';
import { viewsOf } from '../../verdict/assessing.ts';
import { ceph, instance, lxd } from '../../verdict/small-cluster.ts';
import { listStateFolder, watchRack } from '../../verdict/watched-rack.ts';

const GIB = 2 ** 30;
const down = clusterWith({ state: 'stopped' });
const evacuated = (evacuate: string) =>
  clusterWith(
    { state: 'stopped', evacuate },
    { maintenance: [{ member: 'a', phase: 'evacuated' }] },
    { a: 'evacuated' },
  );
const sentenceOf = (serving: Serving, week?: string) => digestOf(serving.report(week)).sentence;

test('a quiet week has a report, and the week before the installation has none', () => {
  const serving = new Serving().pass(168 * 60, clusterWith(), 15);
  const week = weekBefore(weekAt(serving.nowMs));
  expect(weeklyDigest(serving.records, week)).toMatchObject({
    sentence: 'No outage. Nothing to do.',
    period: 'Week 52, 21 to 27 Dec 2026',
    coverage: 'monitored for all 168 hours',
    figures: [
      { text: 'Uptime of 2 instances', value: '100 %' },
      { text: 'Outages', value: '0' },
    ],
  });
  expect(weeklyDigest(serving.records, weekBefore(week))).toBeUndefined();
});

test('claims nothing about time that was not monitored', () => {
  const serving = new Serving()
    .pass(30)
    .pass(30, { lxd: [{ target: 'cluster', up: false, facts: {} }] })
    .restart(14 * 24 * 60)
    .pass(1);
  expect(sentenceOf(serving, '2026-W52')).toBe('No outage in 31 min of monitoring. Nothing to do.');
  expect(sentenceOf(serving, 'last')).toBe('Nothing was recorded. Nothing to do.');
});

test('an outage counts in each week with its part, and time that two share counts once', () => {
  const both = lxd({
    instances: [instance('web', 'a', { state: 'stopped' }), instance('db', 'b', { state: 'stopped' })],
  });
  const serving = new Serving('UTC', '2026-12-27T23:50').pass(3).pass(10, down).pass(5, both).pass(1);
  expect(sentenceOf(serving, 'last')).toBe('One outage of 6 min. Nothing to do.');
  expect(sentenceOf(serving, '2026-W53')).toBe('Two outages, 9 min in all. Nothing to do.');
  expect(serving.report().uptime.map(({ name, times }) => [name, times.down / MINUTE_MS])).toEqual([
    ['p/web', 15],
    ['p/db', 5],
  ]);
});

test('a maintenance is neither an outage nor a task, and an outage in it has its own duration', () => {
  const serving = new Serving().pass(5).pass(20, evacuated('stop'));
  expect(sentenceOf(serving, '2026-W52')).toBe('No outage. Nothing to do.');
  expect(sentenceOf(serving.pass(2, evacuated('migrate')).pass(1))).toBe('One outage of 2 min. Nothing to do.');
});

/** Writes 20 days of hourly values before the start. */
function writePast({ nowMs, stateFile }: Serving, valuesAt: (daysAgo: number) => readonly [SeriesId, number][]) {
  const files = new ValueFiles(new Journals(stateFile, () => undefined));
  for (let fromMs = nowMs - 20 * DAY_MS; fromMs < nowMs; fromMs += HOUR_MS)
    files.append(
      { fromMs, toMs: fromMs + HOUR_MS },
      valuesAt((nowMs - fromMs) / DAY_MS).map(([id, value]) => [id, { value }]),
    );
}

function busyCluster(): Serving {
  const serving = new Serving();
  // The pool grows by 1 GiB a day, and loses another one to its neighbours.
  writePast(serving, (days) => [
    [['cephPoolStored', '<b>rbd'], (75 - days) * GIB],
    [['cephPoolSize', '<b>rbd'], (100 + days) * GIB],
  ]);
  const certificates = [5, 20].map((days) => ({
    kind: 'client',
    name: `c${days}`,
    fingerprint: 'f',
    expiresAt: (serving.nowMs + (days + 0.5) * DAY_MS) / 1000,
  }));
  const observed = {
    lxd: [
      ...(clusterWith({ state: 'stopped', autostart: true }, { certificates }).lxd ?? []),
      { target: 'b', facts: { osNeedsReboot: true } },
    ],
    ...ceph([1], [], { pools: [{ name: '<b>rbd', storedBytes: 75 * GIB, availableBytes: 25 * GIB }] }),
  };
  return serving.pass(10, observed);
}

test('the things to do come from findings, forecasts and sources, the most urgent first', () => {
  const { todo } = digestOf(busyCluster().report());
  expect(todo.map(({ text, value }) => `${value}: ${text}`)).toEqual([
    'now: Start p/web',
    'now: Start or replace osd.1 of a',
    'by 26 Dec: Renew the certificate client c5',
    'by 2 Jan: Make room in the Ceph pool <b>rbd',
    'by 10 Jan: Renew the certificate client c20',
    'later: Reboot b',
  ]);
  expect(todo[3]?.detail).toBe('75.0 GiB of 100 GiB, full in 12 days, at the rate of the last 20 days');
});

test('the page and the command say the same, and change nothing', () => {
  const serving = busyCluster();
  const files = listStateFolder(serving.stateFile);
  const [html, response] = [serving.page('/week'), toReportResponse(serving.report())];
  const phrases = [
    response.sentence,
    response.coverage,
    ...[...response.todo, ...response.figures].flatMap(({ detail, text, value }) => [text, value, detail]),
  ];
  for (const output of [textOf(html), renderReport(response)])
    for (const phrase of phrases) expect(output).toContain(phrase);
  expect(html).not.toContain('<b>rbd');
  expect([toReportResponse(serving.report()), listStateFolder(serving.stateFile)]).toEqual([response, files]);
});

test('the API lists each existing instance, and at most 200 deleted ones', () => {
  const named = (prefix: string) => Array.from({ length: 250 }, (_, index) => instance(`${prefix}${index}`, 'a'));
  const serving = new Serving()
    .pass(5, lxd({ instances: [...named('job'), ...named('web')] }))
    .pass(5, lxd({ instances: named('web') }));
  const { uptime, uptimeLeftOut } = toReportResponse(serving.report());
  const count = (prefix: string) => uptime.filter(({ name }) => name.includes(prefix)).length;
  expect([count('web'), count('job'), uptimeLeftOut]).toEqual([250, 200, 50]);
});

test('`report` asks the running rackwatch', async () => {
  const { scrapeUntil, server } = await watchRack('lxd');
  const url = await server.listen({ host: '127.0.0.1', port: 0 });
  expect((await server.inject('/api/report')).statusCode).toBe(503);
  await scrapeUntil((findings) => expect(findings).toEqual([]));
  const { stdout } = await runCommand('report', 'last', '--url', url, '--json');
  expect(JSON.parse(stdout)).toMatchObject({
    week: expect.stringMatching(/-W\d\d$/),
    snapshots: expect.arrayContaining([expect.objectContaining({ id: 'infra/mail' })]),
  });
  expect((await runCommand('report', '--url', url)).stdout).toMatch(
    /too little history for a forecast.*LARGEST VOLUMES/s,
  );
  expect(await runCommand('report', 'next', '--url', url)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('name a week that has begun'),
  });
  for (const [path, status] of [
    ['/api/report', 400],
    ['/week', 404],
  ] as const)
    expect((await server.inject(`${path}?week=2999-W01`)).statusCode).toBe(status);
});

test('an instance that stops by itself has an outage', () => {
  const ended = clusterWith({ state: 'stopped', lastPowerRunning: false, stopReason: 'itself' });
  expect(sentenceOf(new Serving().pass(5).pass(4, ended).pass(1))).toBe('One outage of 4 min. Nothing to do.');
});

test('the time in which rackwatch did not run is no part of an outage', () => {
  const serving = new Serving().pass(5).pass(4, down).restart(600).pass(2, down).pass(1);
  expect(sentenceOf(serving)).toBe('One outage of 6 min. Nothing to do.');
  expect(serving.report().uptime[0]).toMatchObject({ outageCount: 1, times: { down: 6 * MINUTE_MS } });
});

test('an instance has its own outages within a shared incident, and only in their week', () => {
  const both = lxd({ instances: ['web', 'db'].map((name) => instance(name, 'a', { state: 'stopped' })) });
  const serving = new Serving('UTC', '2026-12-27T23:50')
    .pass(1)
    .pass(2, both)
    .pass(1, down)
    .pass(3, both)
    .pass(9, down);
  const durationsOf = (name: string) =>
    rowsOf(serving.page(`/instances/p/${name}`), 'Uptime and outages').map((row) => row[1]);
  expect(['db', 'web'].map(durationsOf)).toEqual([['3 min', '2 min'], ['14 min so far']]);
  expect(serving.report('2026-W53').incidents.map((incident) => describeAffected(incident, new Map()))).toEqual([
    'p/web',
  ]);
});

test('does not say that there is nothing to do before the first read', () => {
  const serving = new Serving();
  serving.evaluator.update(viewsOf(down, true), serving.nowMs);
  expect(sentenceOf(serving)).toBe('Nothing was recorded. Some checks have no result yet.');
});

test('only an outage that still lasts has its duration "so far"', () => {
  const serving = new Serving().pass(5).pass(20, evacuated('stop')).pass(3, evacuated('migrate'));
  expect(digestOf(serving.report()).outages).toMatchObject([{ value: '2 min so far' }]);
  expect(digestOf(serving.pass(5, evacuated('stop')).report()).outages).toMatchObject([{ value: '3 min' }]);
});

test('the time between the outages of an incident does not count, however many they are', () => {
  const serving = new Serving().pass(5).pass(20, evacuated('stop'));
  for (let count = 0; count < 110; count++) serving.pass(1, evacuated('migrate')).pass(2, evacuated('stop'));
  expect(serving.report().outageMs).toBe(110 * MINUTE_MS);
});

test('the sentence names a layer that is in use and not monitored', () => {
  const serving = new Serving().pass(60, clusterWith({}, { pools: [{ name: 'remote', driver: 'ceph' }] }));
  expect(sentenceOf(serving, '2026-W52')).toBe('No outage. Nothing to do. Ceph is in use and not monitored.');
});

test('the sentence says if older incidents may be left out', () => {
  const report = new Serving().pass(5).pass(4, down).pass(1).report();
  const incidents = Array.from({ length: 2000 }, () => report.incidents).flat();
  expect(digestOf({ ...report, incidents }).sentence).toContain('Only the newest 2000 incidents are counted.');
});

test('the weekly report waits for the first reads, but not for ever', () => {
  const { evaluator, nowMs, records } = new Serving().pass(60).restart(7 * 24 * 60);
  const sentenceAfter = (minutes: number) => {
    evaluator.update(viewsOf(down, true), nowMs + minutes * MINUTE_MS);
    return weeklyDigest(records, weekBefore(weekAt(nowMs)))?.sentence;
  };
  expect([0, 3, 14].map(sentenceAfter)).toEqual([undefined, undefined, expect.stringContaining('no result yet')]);
});

test('the count of snapshots does not leave out an instance that is down', () => {
  expect(
    new Serving()
      .pass(2)
      .pass(2, clusterWith({ state: 'stopped' }))
      .report().downCount,
  ).toBe(1);
});
