import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Journals } from '../../../src/archive/journals.ts';
import { noTimes, UptimeFile } from '../../../src/archive/uptime.ts';
import { renderReport } from '../../../src/cli/report.ts';
import { reportAnnotations } from '../../../src/cli/weekly/alert.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../src/engine/units.ts';
import { toReportResponse } from '../../../src/http/responses/report.ts';
import { weekAt } from '../../../src/report/weeks.ts';
import { clusterWith, Serving } from '../../archive/serving.ts';
import { cluster } from '../../checks/probes/cluster.ts';
import { rowsOf, textOf } from '../../ui/render.ts';
import { instance, lxd } from '../../verdict/small-cluster.ts';

const up = clusterWith();
const down = clusterWith({ state: 'stopped' });
const bothDown = lxd({
  instances: [instance('web', 'a', { state: 'stopped' }), instance('db', 'b', { state: 'stopped' })],
});
const deadMember = clusterWith({ state: 'error', configUnknown: true }, {}, { a: 'offline' });
const silent = { lxd: ['cluster', 'instances', 'a'].map((target) => ({ target, up: false, facts: {} })) };

const fileOf = ({ stateFile }: Serving, name: string) => `${stateFile}.archive/2026-12-21/${name}.v1.jsonl`;
const messageOf = (serving: Serving) =>
  reportAnnotations(toReportResponse(serving.report()), weekAt(serving.nowMs), '')['description'];

/** Every place with the uptime of p/web has the same figure, which is not 100 %. */
function expectOneFigure(serving: Serving): void {
  const report = toReportResponse(serving.report());
  const figure = report.sections.flatMap(({ lines }) => lines).find(({ text }) => text === 'p/web')?.value;
  expect(figure).toMatch(/^\d\d?(\.\d+)? %$/);
  const page = serving.page('/instances/p/web');
  expect(textOf(page)).toContain(`Uptime and outages ${figure}`);
  expect(page).toMatch(/"[1-9] days? with an outage/);
  expect(rowsOf(serving.page('/instances?show=uptime&q=web'), 'Instances').join()).toContain(figure);
  expect(rowsOf(serving.page('/week'), 'Uptime').join()).toContain(figure);
  expect(renderReport(report)).toMatch(/ \d\d?(\.\d+)? % +Uptime of \d instance/);
  expect(messageOf(serving)).toMatch(/Uptime of \d instances?: \d\d?(\.\d+)? %/);
}

function unwritableArchive(serving: Serving): void {
  rmSync(`${serving.stateFile}.archive`, { recursive: true, force: true });
  writeFileSync(`${serving.stateFile}.archive`, '');
  serving.pass(10, down).pass(20);
}

function damagedHeader(serving: Serving): void {
  const file = fileOf(serving.pass(10, down).pass(5).restart(1), 'uptime');
  writeFileSync(file, readFileSync(file, 'utf8').replace('names', 'nomes'));
}

function twoProcesses(serving: Serving): void {
  const other = new Serving('UTC', '2026-12-21T00:00:20').pass(2);
  for (const one of [serving, other]) one.pass(10, down).pass(20).restart(0);
  for (const name of ['uptime', 'incidents'])
    writeFileSync(fileOf(serving, name), readFileSync(fileOf(other, name)), { flag: 'a' });
}

function crashesOfInstance(serving: Serving): void {
  for (const minutes of [0.25, 0.25, 0.5, 0.5, 0.75]) serving.pass(minutes, down, 0.25).pass(0.5, up, 0.25);
}

function crashesOfRackwatch(serving: Serving): void {
  for (let count = 0; count < 5; count++) serving.pass(0.5, down, 0.25).restart(0, 'KILL');
  serving.pass(0, down);
  serving.pass(0.25, up, 0.25);
}

const overlapAndStep = (stepMs: number) => (serving: Serving) =>
  serving.pass(4, down).pass(6, bothDown).pass(1, down).stepClock(stepMs).read(down).pass(3, down);

test.each<[string, (serving: Serving) => unknown, { minutes: number; count?: number }]>([
  ['a dead member without a BMC', (one) => one.pass(60, deadMember), { minutes: 60 }],
  ['kill -9 during an outage', (one) => one.pass(1).read(down).pass(11, down).restart(1, 'KILL'), { minutes: 11 }],
  ['kill -9 after an outage', (one) => one.pass(3, down).pass(2).restart(1, 'KILL'), { minutes: 3 }],
  ['kill -9 after one read of an outage', (one) => one.pass(20).pass(1, down).restart(1, 'KILL'), { minutes: 0 }],
  ['an archive that cannot be written', unwritableArchive, { minutes: 10 }],
  ['a damaged header', damagedHeader, { minutes: 10 }],
  ['five crashes of the instance', crashesOfInstance, { minutes: 2.25, count: 5 }],
  ['five crashes of rackwatch', crashesOfRackwatch, { minutes: 2.5 }],
  ['two sleeps before an outage', (one) => one.pass(480, up, 480).pass(30, down, 30).pass(5, down), { minutes: 6 }],
  ['two sleeps around an outage', (one) => one.pass(480, down, 480).pass(6, down).pass(30, up, 30), { minutes: 6 }],
  ['a stall of 190 s', (one) => one.pass(1, down, 190 / 60).pass(5, down), { minutes: 6 }],
  ['two processes on one folder', twoProcesses, { minutes: 10 }],
  ['a step of an hour in overlapping outages', overlapAndStep(HOUR_MS), { minutes: 14, count: 2 }],
  ['a step of a day in overlapping outages', overlapAndStep(DAY_MS), { minutes: 14, count: 2 }],
  [
    'a step back',
    (one) =>
      one
        .pass(20)
        .pass(6, down)
        .stepClock(-4 * MINUTE_MS)
        .read(down)
        .pass(6, down),
    { minutes: 12 },
  ],
])('outages and uptime have the true time after %s', (_, play, { count = 1, minutes }) => {
  const serving = new Serving().pass(2);
  play(serving);
  const { outageMs, outages, uptime } = toReportResponse(serving.pass(3).report());
  expect(outageMs / MINUTE_MS).toBe(minutes);
  expect(outages).toHaveLength(count);
  expect(uptime[0]).toMatchObject({ name: 'p/web', downMs: Math.max(1, minutes * MINUTE_MS) });
  expectOneFigure(serving);
});

test('the instances are down in a total outage', () => {
  const serving = new Serving().pass(5, cluster());
  const results = [{ passedAtMs: serving.nowMs, failure: { step: 'connect', reason: 'times out' } }] as const;
  serving.pass(10, { ...cluster({ results }), ...silent }).pass(2, cluster());
  expect(serving.report().outageMs).toBe(10 * MINUTE_MS);
  expect(serving.minutesOf('p/web')).toEqual({ up: 7, down: 10 });
  expectOneFigure(serving);
});

test('for any faults, pauses and restarts, an instance is down as long as its outages, also without its rows', async () => {
  const step = fc.record({
    observed: fc.constantFrom('up', 'down', 'deadMember'),
    minutes: fc.constantFrom(0.25, 1, 3, 30),
    signal: fc.constantFrom(undefined, undefined, undefined, 'TERM' as const, 'KILL' as const),
  });
  const property = fc.property(fc.array(step, { minLength: 6, maxLength: 16 }), (steps) => {
    const serving = new Serving('UTC', '2026-12-21T23:50').pass(1);
    for (const { minutes, observed, signal } of steps) {
      if (signal) serving.restart(1, signal);
      serving.pass(minutes, { up, down, deadMember }[observed], minutes);
    }
    serving.pass(1).restart(0);
    for (const hasRows of [true, false]) {
      if (!hasRows) rmSync(fileOf(serving, 'uptime'));
      const { outageMs, uptime } = serving.pass(1).report();
      expect(uptime.find(({ name }) => name === 'p/web')?.times.down).toBeCloseTo(outageMs, -1);
    }
  });
  await fc.assert(property, { numRuns: 20 });
});

test.each<[string, (serving: Serving) => Serving]>([
  ['rackwatch does not run', (one) => one.restart(30)],
  ['the API is silent', (one) => one.pass(30, silent)],
])('the time in which %s stands beside each figure', (_, play) => {
  const serving = play(new Serving().pass(5)).pass(5);
  const pages = ['/week', '/instances/p/web', '/instances?show=uptime'].map((url) => textOf(serving.page(url)));
  for (const text of pages) expect(text).toContain('100 % no data for 30 min');
  expect(messageOf(serving)).toContain('Uptime of 2 instances: 100 % (no data for 30 min)');
  expect(renderReport(toReportResponse(serving.report()))).toContain('had 100 %, with no data for 30 min.');
});

test('no data is missing before an instance was created, or after its deletion', () => {
  const without = lxd({ instances: [instance('db', 'b')] });
  const serving = new Serving().pass(14, without).pass(15).pass(20, without);
  expect(serving.report().uptime).toMatchObject([{ noDataMs: 0 }, { noDataMs: 0 }]);
});

test('a small step back of the clock loses no time', () => {
  expect(new Serving().pass(2).stepClock(-2000).read(up).pass(20).minutesOf('p/web')).toEqual({ up: 22 });
});

test('what 0.5.0 has stored as unknown keeps its figure, with the time without data beside it', () => {
  const serving = new Serving('UTC', '2026-12-21T01:00');
  const journals = new Journals(serving.stateFile, () => undefined);
  const period = { fromMs: serving.nowMs - 15 * MINUTE_MS, toMs: serving.nowMs };
  const monitored = { ...noTimes(), up: 15 * MINUTE_MS };
  new UptimeFile(journals).append(
    period,
    new Map([
      ['instance p/web', noTimes()],
      ['monitoring ', monitored],
    ]),
  );
  const affected = [
    { kind: 'instance', names: ['p/web'], condition: 'unknown', ...period, durationMs: 15 * MINUTE_MS },
  ];
  const entry = { check: 'MemberOffline', thing: 'server.a', cause: 'a is offline', state: 'broken', ...period };
  journals.lasting.append('incidents', period.fromMs, () => [{ ...entry, outages: [period], affected }]);
  expect(serving.pass(5).minutesOf('p/web')).toEqual({ up: 5 });
  expect(serving.report().uptime.find(({ name }) => name === 'p/web')?.noDataMs).toBe(15 * MINUTE_MS);
});
