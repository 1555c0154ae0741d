import { once } from 'node:events';
import { cpSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import type { FastifyInstance } from 'fastify';
import type { App } from '../../src/app.ts';
import type { DemoRack } from '../../src/demo/index.ts';
import { MINUTE_MS } from '../../src/engine/units.ts';
import type { EventsResponse } from '../../src/http/responses/events.ts';
import type { ReportResponse } from '../../src/http/responses/report.ts';
import { startProgram } from '../cli/program.ts';
import { clockOf } from '../support/clock.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { listFields } from './fields.ts';
import { modulesOf } from './modules.ts';

// Outages and weekly reports need more time than `serve` has in situations.ts, so this file runs the application of a
// build with a simulated clock. The dates are in the same weeks in all time zones. Recordings depend on them.
const START_MS = Date.parse('2026-12-19T08:55Z');
const NEXT_WEEK_MS = Date.parse('2026-12-22T08:00Z');
/** For a day, the sender repeats a report that Alertmanager has lost. */
export const RESTART_MS = Date.parse('2026-12-24T08:00Z');

/** It has no autostart, and no probe that would wait for its timeout. */
export const FAILED_INSTANCE = 'games/factorio';

const MAX_MINUTES = 120;
/** The simulated LXD sends its events at this interval of real time. */
export const EVENT_INTERVAL_MS = 250;

async function startAlertmanager(tree: string) {
  const status = { config: { original: readFileSync(join(tree, 'alerts/alertmanager.yml'), 'utf8') } };
  const alerts: unknown[] = [];
  const server = createServer(async (request, response) => {
    if (request.method === 'POST') alerts.push(...((await json(request)) as unknown[]));
    response.end(JSON.stringify(request.url?.includes('/alerts') ? alerts : status));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { alerts, server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

function settingsOf({ insights, probes, sources }: DemoRack, stateFile: string, alertmanager: string) {
  // The stored states know the internet probes by these URLs.
  const probesConfig = JSON.parse(
    JSON.stringify(probes.config).replaceAll(/https(?=:\/\/example\.(com|org)\/)/g, 'http'),
  );
  const patient = Object.entries({ ...sources, probes: probesConfig }).map(([name, settings]) => [
    name,
    { ...settings, timeout: '100s', min_age: '1ms', ...(name === 'ovn' && { answer_timeout: '60s' }) },
  ]);
  const mail = { to: ['ops@example.org'], from: 'ops@example.org', server: 'mail.example.org:25' };
  return {
    sources: Object.fromEntries(patient),
    insights,
    scrape_timeout: '110s',
    expectations: { state_file: stateFile },
    links: { alertmanager, rackwatch: 'http://127.0.0.1:9947' },
    notify: [{ mail, weekly_report: true }],
  };
}

export type Finish = <T>(work: Promise<T>) => Promise<T>;

/**
 * Starts the simulated cluster of a build, an Alertmanager and the application. Nothing is read yet.
 * @param finish lets simulated timers run, so that reads of a dead server don't time out in real time
 */
export async function startSite(tree: string, stateFile: string, finish: Finish = (work) => work) {
  const load = modulesOf(tree);
  const [{ App }, { startDemoRack }, { parseConfig }, { configSchema }, { sourcesOn }, { insights }] =
    await Promise.all(
      ['app', 'demo/index', 'config/problems', 'config/schema', 'sources/index', 'insights/index'].map(load),
    );
  const time = { nowMs: START_MS };
  const clock = clockOf(() => time.nowMs);
  const rack: DemoRack = await startDemoRack(clock);
  const alertmanager = await startAlertmanager(tree);
  // This network leads all probes to loopback.
  const sources = sourcesOn(rack.probes.network);
  const settings = JSON.stringify(settingsOf(rack, stateFile, alertmanager.url));
  const config = parseConfig(configSchema(sources, insights), settings, 'week');
  const log = (await load('telemetry/logger')).createLogger('silent');
  const app: App = new App({ config, sources, insights, log, clock, writesStateFile: true });
  const { instances }: typeof import('../../src/demo/rack.ts') = await load('demo/rack');
  const instance = (key: string) => instances.find((one) => one.key === key) as (typeof instances)[number];
  const server: FastifyInstance = (await load('http/server')).buildServer(app);
  const url = await server.listen({ host: '127.0.0.1', port: 0 });
  const close = async () => {
    await finish(server.close());
    await finish(app.close());
    await rack.close();
    alertmanager.server.close();
  };
  return { alertmanager, app, close, finish, instance, load, state: rack.state, stateFile, time, tree, url };
}

export type Site = Awaited<ReturnType<typeof startSite>>;

/** Reads the cluster once a minute, until the condition holds. */
export async function passUntil({ app, finish, time }: Site, isDone: (minutes: number) => boolean): Promise<void> {
  for (let minutes = 0; !isDone(minutes); minutes++) {
    if (minutes === MAX_MINUTES) throw new Error(`timed out: ${isDone}`);
    time.nowMs += MINUTE_MS;
    await Promise.all([finish(app.read(app.deadline())), setTimeout(EVENT_INTERVAL_MS)]);
    app.update();
  }
}

export const pass = (site: Site, count: number) => passUntil(site, (minutes) => minutes === count);

export async function sendReport({ app, load }: Site, atMs: number): Promise<void> {
  const [{ ReportSender }, { weeklyDigest }] = await Promise.all(['cli/weekly/sender', 'report/digest'].map(load));
  await new ReportSender(app, (week: unknown) => weeklyDigest(app.evaluator.records, week)).sendIfDue(atMs);
  if (app.evaluator.weeklyReport.error) throw new Error(app.evaluator.weeklyReport.error);
}

/** Writes an archive with an outage, a maintenance, a failed start that lasts, and a sent report. */
export async function watchWeek(tree: string, stateFile: string): Promise<void> {
  const site = await startSite(tree, stateFile);
  const { instance, state } = site;
  try {
    await pass(site, 6);
    state.stop(instance('web/blog'));
    await pass(site, 8);
    state.start(instance('web/blog'));
    await pass(site, 8);
    state.evacuate('orilla');
    await pass(site, 8);
    state.restore('orilla');
    await pass(site, 12);
    state.faults.startErrors.set(FAILED_INSTANCE, 'Missing source path "/srv/data" for disk "data"');
    state.stop(instance(FAILED_INSTANCE));
    await pass(site, 3);
    await sendReport(site, NEXT_WEEK_MS);
  } finally {
    await site.close();
  }
}

/** Starts in the next week with a copy of the archive of `watchWeek`. Only the archive has the failed start. */
export async function reopenWeek(tree: string, archive: string): Promise<Site> {
  const stateFile = join(temporaryFolder(), 'state.json');
  cpSync(archive, `${stateFile}.archive`, { recursive: true });
  const site = await startSite(tree, stateFile);
  site.state.stop(site.instance(FAILED_INSTANCE));
  site.time.nowMs = RESTART_MS;
  await pass(site, 4);
  return site;
}

/** The output of `report --json last`, and the body of `/api/events`. */
export async function readWeek({ tree, url }: Site) {
  const { stdout } = await startProgram(join(tree, 'dist/main.js'), ['report', 'last', '--json', '--url', url]).ended;
  const events = await fetch(`${url}/api/events`);
  return { report: JSON.parse(stdout) as ReportResponse, events: (await events.json()) as EventsResponse };
}

/** Adds the past of the demo to the archive, because forecasts need weeks of values. Returns the fields of `readWeek`. */
export async function listFieldsAfterYear(site: Site): Promise<ReadonlySet<string>> {
  const { app, load, state, stateFile } = site;
  (await load('demo/past/index')).simulatePast(state, app.evaluator.records, app.facts(), stateFile);
  app.update();
  return listFields(await readWeek(site));
}
