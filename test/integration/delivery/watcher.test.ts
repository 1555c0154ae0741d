import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import * as notify from '../../../src/config/notify.ts';
import { readShipped } from '../../alerts/shipped.ts';
import { runCommand } from '../../cli/run-command.ts';
import { createInstallation, startService } from '../../delivery/service.ts';

const UNSCRAPED = 'Prometheus does not scrape rackwatch';
const SILENT = 'Alertmanager does not answer';
const NO_RULES = 'Alertmanager does not get the alerts of rackwatch';

const alertOf = (alertname: string, labels: object = {}, summary = '') => ({
  labels: { alertname, severity: 'warning', cluster: 'rack1', ...labels },
  annotations: { summary },
  startsAt: '2026-01-01T00:00:00Z',
});
const watchdog = alertOf('Watchdog', { severity: 'none', component: 'rackwatch' });

/** With the status 0, it closes each connection. */
async function openAlertmanager(status: number) {
  const answers = { status, alerts: [watchdog], original: '', peers: [{ name: 'a' }] };
  const fake = { ...answers, posts: [] as unknown[], logins: new Set(), url: '' };
  const server = createServer(async (request, response) => {
    fake.logins.add(request.headers.authorization);
    if (fake.status === 0) return request.socket.destroy();
    if (request.method === 'POST') fake.posts.push(await json(request));
    const { alerts, original, peers } = fake;
    const body = request.url?.includes('status') ? { cluster: { peers }, config: { original } } : alerts;
    return response.writeHead(fake.status).end(JSON.stringify(body));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  fake.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return fake;
}

type Fake = Awaited<ReturnType<typeof openAlertmanager>>;

/** `linked` is at `links.alertmanager`, unless it is false. `onHost` is at the default address, and down by default. */
async function setUp(given: { linked?: Partial<Fake> | false; onHost?: Partial<Fake>; settings?: object } = {}) {
  const linked = Object.assign(await openAlertmanager(200), given.linked);
  const onHost = Object.assign(await openAlertmanager(given.onHost ? 200 : 0), given.onHost);
  const local = vi.spyOn(notify, 'LOCAL_ALERTMANAGER', 'get').mockReturnValue(onHost.url as never);
  onTestFinished(() => local.mockRestore());
  const alertmanager = given.linked === false ? undefined : linked.url.replace('//', '//ops:hunter2@');
  const installation = await createInstallation({ links: { alertmanager, cluster: 'rack1' }, ...given.settings });
  const run = (...args: readonly string[]) => runCommand(...args, '--config', installation.file);
  return { ...(await startService(installation)), installation, linked, onHost, run };
}

test('a receiver without Prometheus is never "All is well", and becomes a fault on the page, in status and in doctor', async () => {
  const { app, pass, run, server } = await setUp({ linked: false });
  expect(app.verdict()).toMatchObject({ state: 'ok', headline: expect.stringContaining('not scraped rackwatch yet') });
  await pass(140, 'unscraped');
  expect((await server.inject('/')).body).toContain(`${UNSCRAPED}, so alerts reach nobody`);
  expect(await run('status')).toMatchObject({ code: 4, stdout: expect.stringContaining(UNSCRAPED) });
  expect(await run('doctor')).toMatchObject({ code: 1, stdout: expect.stringMatching(/^NOT OK: notifications/) });
  expect((await run('doctor', '--source', 'probes')).code).toBe(0);
});

test.each([
  ['is down', { linked: { status: 0 } }, SILENT],
  ['is down behind a proxy', { linked: { status: 502 } }, SILENT],
  ['has no alert', { linked: { alerts: [] } }, NO_RULES],
  ['only has the Watchdog of other rules', { linked: { alerts: [alertOf('Watchdog')] } }, NO_RULES],
  [
    'runs on this host with our routes, and has no alert',
    { linked: false as const, onHost: { alerts: [], original: readShipped('alertmanager.yml') } },
    NO_RULES,
  ],
  [
    'reaches no receiver',
    { linked: { alerts: [alertOf('AlertmanagerNotificationsFailing')] } },
    'Alertmanager cannot reach any receiver of critical alerts',
  ],
])('it is a fault if Alertmanager %s', async (_, given, fault) => {
  const { faults, pass, run, server } = await setUp(given);
  expect(faults()).toEqual([]);
  await pass(160);
  expect(faults()).toEqual([fault]);
  const { code, stdout } = await run('doctor');
  expect([code, stdout]).toEqual([1, expect.stringContaining(fault)]);
  expect(stdout + (await server.inject('/api/verdict')).body).not.toContain('hunter2');
});

test.each([
  ['is remote, and not configured', { linked: false as const }, 'may run on another'],
  ['on this host serves others', { linked: false as const, onHost: { alerts: [] } }, 'lacks the configuration'],
  ['refuses the login', { linked: { status: 401 } }, 'cannot read'],
  ['is behind a login page', { linked: { status: 302 } }, '302'],
  [
    'has one Watchdog for all clusters',
    { linked: { alerts: [alertOf('Watchdog', { ...watchdog.labels, cluster: 'all' })] } },
    'another label',
  ],
])('it is only not verified if Alertmanager %s', async (_, given, reason) => {
  const { doubt, faults, pass, run } = await setUp(given);
  await pass(200);
  expect([faults(), doubt()]).toEqual([[], expect.stringContaining(reason)]);
  expect(await run('status')).toMatchObject({ code: 0, stdout: expect.stringContaining('not verified') });
  expect(await run('doctor')).toMatchObject({ code: 0, stdout: expect.stringContaining(reason) });
});

test('the local Alertmanager stands in for a proxy that only browsers reach, and gets no login', async () => {
  const { doubt, faults, onHost, pass } = await setUp({ linked: { status: 0 }, onHost: {} });
  await pass(100);
  expect([faults(), doubt(), [...onHost.logins]]).toEqual([[], undefined, [undefined]]);
});

test('the local Alertmanager must keep answering once it has had our Watchdog', async () => {
  const { faults, onHost, pass, run } = await setUp({ linked: false, onHost: {} });
  onHost.status = 0;
  await pass(60);
  expect([faults(), (await run('doctor')).code]).toEqual([[SILENT], 1]);
});

test('without notify and links, nothing is asked or expected', async () => {
  const { app, onHost, pass } = await setUp({ linked: false, onHost: {}, settings: { notify: [] } });
  await pass(200, 'unscraped');
  expect([app.verdict().headline, onHost.logins.size]).toEqual(['All is well.', 0]);
});

test('scrapes every two minutes and a restart of Alertmanager are no fault, but a crash loop is', async () => {
  const { faults, linked, pass } = await setUp();
  await pass(20);
  Object.assign(linked, { status: 0, alerts: [] });
  await pass(20, 'unscraped');
  linked.status = 200;
  await pass(100, 'unscraped');
  expect(faults()).toEqual([]);
  for (const status of [0, 200, 0]) {
    linked.status = status;
    await pass(20);
    expect(faults()).toHaveLength(1);
  }
});

test('neither a restart of rackwatch nor one request by hand ends the faults', async () => {
  const first = await setUp({ linked: { status: 0 } });
  await first.pass(140, 'unscraped');
  await first.stop();
  const { faults, pass, server } = await startService(first.installation);
  await server.inject('/metrics');
  expect(faults().toSorted()).toEqual([SILENT, UNSCRAPED]);
  first.linked.status = 200;
  await pass(20);
  expect(faults()).toEqual([]);
});

test('the Alertmanager of this host stays ours across a restart, until the link changes', async () => {
  const first = await setUp({ linked: false, onHost: {} });
  await first.pass(20);
  await first.stop();
  first.onHost.status = 0;
  const second = await startService(first.installation);
  await second.pass(60);
  expect(second.faults()).toEqual([SILENT]);
  await second.stop();
  const { app, faults, pass } = await startService(first.installation);
  expect(faults()).toEqual([SILENT]);
  first.linked.status = 401;
  first.installation.change({ links: { alertmanager: first.linked.url } });
  await app.reload();
  await pass(60);
  expect(faults()).toEqual([]);
});

test('a silent Alertmanager leaves the alerts to the peers that it had at its last answer', async () => {
  const WITH_PEERS = `${SILENT}, so alerts depend on its peers`;
  const first = await setUp({ linked: { peers: [{ name: 'a' }, { name: 'b' }] } });
  const { installation, linked, run } = first;
  linked.status = 0;
  await first.pass(60);
  expect(first.faults()).toEqual([WITH_PEERS]);
  expect(await run('doctor')).toMatchObject({ code: 1, stdout: expect.stringContaining(WITH_PEERS) });
  await first.stop();
  const { faults, pass } = await startService(installation);
  await pass(60);
  expect(faults()).toEqual([WITH_PEERS]);
  Object.assign(linked, { status: 200, peers: [{ name: 'a' }] });
  await pass(20);
  linked.status = 0;
  await pass(60);
  expect(faults()).toEqual([SILENT]);
});

test('the texts of alerts lose their escape and direction characters', async () => {
  const { app } = await setUp({ linked: { alerts: [alertOf('CephPoolFillingUp', {}, 'a\u001b\u202eb')] } });
  expect(app.delivery.alerts[0]?.annotations.summary).toBe('a b');
});

test('without the service, doctor still judges Alertmanager', async () => {
  const { linked, run, stop } = await setUp();
  await stop();
  expect(await run('doctor')).toMatchObject({ code: 0, stdout: expect.stringContaining('only the running rackwatch') });
  linked.status = 0;
  expect(await run('doctor')).toMatchObject({ code: 1, stdout: expect.stringContaining(SILENT) });
});

test.each([
  ['after ten minutes', {}, 560, 600],
  ['after its configured delay', { settings: { limits: { 'AlertingInterrupted.for': '3m' } } }, 140, 180],
  ['without notify, if Watchdog has arrived', { settings: { notify: [] } }, 560, 600],
])('the warning about the scrapes is posted %s', async (_, given, early, due) => {
  const { linked, pass } = await setUp(given);
  await pass(early, 'unscraped');
  expect(linked.posts).toEqual([]);
  await pass(due - early, 'unscraped');
  expect(linked.posts[0]).toMatchObject([{ labels: { alertname: 'AlertingInterrupted', cluster: 'rack1' } }]);
});

test.each([
  ['if it is switched off', { settings: { limits: { AlertingInterrupted: false } } }],
  ['to an Alertmanager of others', { linked: false as const, onHost: { alerts: [] } }],
])('it is not posted %s', async (_, given) => {
  const { linked, onHost, pass } = await setUp(given);
  await pass(640, 'unscraped');
  expect([...linked.posts, ...onHost.posts]).toEqual([]);
});

test('the warning closes as repaired when the scrapes return', async () => {
  const { linked, pass } = await setUp();
  await pass(620, 'unscraped');
  expect(linked.posts.at(-1)).toMatchObject([{ annotations: { end_reason: '' } }]);
  await pass(40);
  expect(linked.posts.at(-1)).toMatchObject([{ annotations: { end_reason: 'repaired' } }]);
});

test('a restart of rackwatch does not delay the warning', async () => {
  const first = await setUp();
  await first.pass(400, 'unscraped');
  await first.stop();
  await (await startService(first.installation)).pass(220, 'unscraped');
  expect(first.linked.posts).not.toEqual([]);
});

describe('the headline', () => {
  test('names the worst alert without a check as text, and the state stays', async () => {
    const critical = alertOf('RackwatchDown', { severity: 'critical' }, '<b>\nbold.');
    const { app, linked, pass, run, server } = await setUp({
      linked: { alerts: [watchdog, alertOf('CephPoolFillingUp'), critical] },
    });
    await pass(20);
    expect(await run('status')).toMatchObject({ code: 0, stdout: 'OK: An alert is firing: <b> bold (and 1 more).\n' });
    expect((await server.inject('/')).body).toContain('<h1>An alert is firing: &lt;b> bold');
    expect((await server.inject('/metrics')).body).toContain('rackwatch_verdict{part="cluster",state="ok"} 1');
    linked.status = 0;
    await pass(20);
    expect(app.verdict().headline).toContain('An alert is firing');
  });

  test('ignores other clusters, other rules, rehearsals, notes, and alerts that outlast their finding', async () => {
    const others = [{ cluster: 'office' }, { component: 'db' }, { rehearsal: '1' }, { severity: 'info' }];
    const alerts = [
      watchdog,
      alertOf('Foreign'),
      alertOf('ProbeFailing', { alert_id: '1' }),
      ...others.map((labels) => alertOf('CephPoolFillingUp', labels)),
    ];
    const { app, pass } = await setUp({ linked: { alerts } });
    await pass(20);
    expect(app.verdict().headline).toBe('All is well.');
  });
});
