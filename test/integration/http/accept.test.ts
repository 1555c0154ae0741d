import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import bcrypt from 'bcryptjs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { buildServer } from '../../../src/http/server.ts';
import { loadWebConfig } from '../../../src/http/web-config.ts';
import { appendAcceptances, readAcceptances } from '../../../src/verdict/silences/acceptances/files.ts';
import { readPlannedWork } from '../../../src/verdict/silences/planned-work/file.ts';
import { appOf } from '../../http/fake-source.ts';
import { temporaryFile } from '../../support/temporary.ts';

const login = { authorization: `Basic ${Buffer.from('ann:secret').toString('base64')}` };

/** A rackwatch with one fault, and the form of its page. */
async function start({ hasLogin = true, isEnabled = true } = {}) {
  const [app, stateFile, webFile] = [
    appOf({ failsWith: 'no answer' }),
    temporaryFile('state'),
    temporaryFile('web.yml'),
  ];
  Object.assign(app.config, { accept_by_http: isEnabled });
  Object.assign(app.config.expectations, { state_file: stateFile });
  writeFileSync(webFile, hasLogin ? `basic_auth_users:\n  ann: ${bcrypt.hashSync('secret', 4)}\n` : '{}');
  const server = buildServer(app, loadWebConfig(webFile));
  onTestFinished(() => server.close().then(() => app.close()));
  const get = async (url: string) => (await server.inject({ url, headers: login })).body;
  await get('/metrics');
  const page = await get('/');
  const [form = ''] =
    page.match(/<form method="post" action="\.\/accept">.*?<\/form>/g)?.filter((one) => one.includes('"finding"')) ??
    [];
  const fields = Object.fromEntries([...form.matchAll(/name="(\w+)" value="([^"]*)"/g)].map((match) => match.slice(1)));
  const post = (changes: object = {}, headers: object = login) =>
    server.inject({
      method: 'POST',
      url: '/accept',
      headers: { 'content-type': 'application/x-www-form-urlencoded', ...headers },
      payload: String(new URLSearchParams({ ...fields, ...changes })),
    });
  return {
    fields,
    get,
    log: app.log,
    page,
    post,
    stateFile,
    accepted: () => [...readAcceptances(stateFile).keys(), ...readPlannedWork(stateFile, Date.now())],
  };
}

test('the button accepts its fault, and the page shows that at once', async () => {
  const { accepted, fields, get, post } = await start();
  const { headers, statusCode } = await post({ until: '2999-01-31' });
  expect([statusCode, headers.location, accepted()]).toEqual([
    303,
    expect.stringMatching(/^\.\/\?done=/),
    [fields.finding],
  ]);
  expect(await get('/')).toMatch(/Accepted by ann until <span[^>]*>31 Jan/);
});

test.each([
  ['the key', { isEnabled: false }, 'set accept_by_http'],
  ['a login', { hasLogin: false }, 'needs a login'],
])('without %s, the page only shows the command', async (_, settings, reason) => {
  const { accepted, fields, page, post } = await start(settings);
  expect(page).toContain('rackwatch accept --config');
  const { body, statusCode } = await post();
  expect([fields, statusCode, body, accepted()]).toEqual([{}, 403, expect.stringContaining(reason), []]);
});

test.each([
  ['without a login', {}, {}, 401],
  ['from another site', {}, { ...login, origin: 'https://other.example' }, 403],
  ['from another site of the same domain', {}, { ...login, 'sec-fetch-site': 'same-site' }, 403],
  ['without the token', { token: '' }, login, 403],
  ['with another token', { token: 'x'.repeat(32) }, login, 403],
  ['as text', {}, { ...login, 'content-type': 'text/plain' }, 415],
  ['for a fault that does not exist', { finding: 'InstanceDown instance.a.b' }, login, 404],
  ['for work without the token', { planned: 'everything', until: '1h', token: '' }, login, 403],
  ['for work on an unknown thing', { planned: 'server.x', until: '1h' }, login, 404],
  ['for work of more than a week', { planned: 'everything', until: '8d' }, login, 400],
  ['with a past date', { until: '2001-01-01' }, login, 400],
])('a request %s accepts nothing', async (_, changes, headers, status) => {
  const { accepted, post } = await start();
  expect([(await post(changes, headers)).statusCode, accepted()]).toEqual([status, []]);
});

test.each(['1h', '08:00', '7d', 'end'])('the button %s accepts the fault, and another one ends that', async (until) => {
  const { get, page, post } = await start();
  expect(page).toContain(`name="until" value="${until}"`);
  await post({ until });
  expect(await get('/')).toMatch(/Accepted by \S+ until.*End acceptance/);
  await post({ revoke: '' });
  expect(await get('/')).not.toContain('Accepted until');
});

test('the overview announces work, shows it with its limits, and ends it', async () => {
  const { get, post } = await start();
  await post({ planned: 'everything', until: '7d' });
  expect(await get('/')).toMatch(/Planned work on everything.*Each replica.*Your own alert rules.*End now/);
  await post({ planned: 'everything', revoke: '' });
  expect(await get('/')).not.toContain('Planned work on');
});

test.each([
  [{ until: '2999-01-31 08:00' }, /Accepted the fault of .+ until .*31 Jan/],
  [{ revoke: '' }, /Ended the acceptance for /],
  [{ planned: 'everything', until: '1h' }, /Announced work on everything until /],
  [{ planned: 'everything', revoke: '' }, /Ended the work on everything\./],
])('the overview confirms %j for a moment', async (form, text) => {
  const { get, page, post } = await start();
  const confirmationIn = (html: string) => /role="status".*?<\/p>/.exec(html)?.[0];
  expect(confirmationIn(page)).toBeUndefined();
  if ('revoke' in form) await post({ until: '1h' });
  const url = String((await post(form)).headers.location).slice(1);
  expect(confirmationIn(await get(url))).toMatch(text);
  expect(confirmationIn(await get('/')), 'for other visitors').toBeUndefined();
  const later = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 60_000);
  onTestFinished(() => later.mockRestore());
  expect(confirmationIn(await get(url))).toBeUndefined();
});

test('an acceptance names its author, and can only be ended once', async () => {
  const { get, post } = await start();
  await post({ until: '1h' });
  expect(await get('/')).toContain('Accepted by ann until');
  expect((await post({ revoke: '' })).statusCode).toBe(303);
  expect((await post({ revoke: '' })).body).toContain('This acceptance has already ended');
});

const browser = { ...login, accept: 'text/html,*/*' };

test.each([
  ['behind a proxy that changes the host', {}, { origin: 'https://rack.example' }, 403, 'proxy_set_header Host'],
  ['after a restart', { token: 'old' }, {}, 403, 'Open the overview, and try again'],
  ['on a fault that has ended', { finding: 'InstanceDown instance.a.b' }, {}, 404, 'This fault has ended'],
  ['with markup as its end', { until: '<b>' }, {}, 400, 'until &lt;b>: not a date'],
])('a tap %s gets a page with the remedy and a link back', async (_, changes, headers, status, remedy) => {
  const { log, post } = await start();
  const warn = vi.spyOn(log, 'warn');
  const response = await post(changes, { ...browser, ...headers });
  expect(warn).toHaveBeenCalledWith(
    expect.objectContaining({ reason: expect.not.stringContaining('html') }),
    'request refused',
  );
  expect([response.statusCode, response.headers['content-type']]).toEqual([status, 'text/html; charset=utf-8']);
  for (const text of [remedy, 'name="viewport"', 'href="./">Back']) expect(response.body).toContain(text);
});

test('a tap names the state folder if that cannot be written', async () => {
  const { post, stateFile } = await start();
  mkdirSync(`${stateFile}.planned`);
  const { body, statusCode } = await post({ planned: 'everything', until: '1h' }, browser);
  expect([statusCode, body]).toEqual([500, expect.stringContaining(`${dirname(stateFile)} has free space`)]);
});

test('only a request with the new field ends after the recovery', async () => {
  const { fields, post, stateFile } = await start();
  const endsEarly = () => readAcceptances(stateFile).get(fields.finding)?.endsAfterRecovery;
  expect(fields).not.toHaveProperty('ends_after_recovery');
  await post({ until: '7d', ends_after_recovery: 'true' });
  expect(endsEarly()).toBe(true);
  await post({ until: '7d' });
  expect(endsEarly()).toBeUndefined();
});

test('the overview lists an acceptance whose fault is not active, and its button ends it', async () => {
  const { get, post, stateFile } = await start();
  appendAcceptances(stateFile, [{ check: 'InstanceDown', thing: 'instance.a.b', untilMs: Date.UTC(2999, 0) }]);
  await get('/metrics');
  expect(await get('/')).toMatch(/instance\.a\.b.*Not active now.*value="InstanceDown instance\.a\.b".*End acceptance/);
  expect((await post({ finding: 'InstanceDown instance.a.b', revoke: '' })).statusCode).toBe(303);
  expect(await get('/')).not.toContain('Not active now');
});

test('planned work has a metric until it ends', async () => {
  const { get, post, stateFile } = await start();
  await post({ planned: 'everything', until: '1h' });
  const seconds = Math.round((readPlannedWork(stateFile, Date.now())[0]?.untilMs ?? 0) / 1000);
  const name = 'rackwatch_planned_work_end_timestamp_seconds';
  expect(await get('/metrics')).toContain(`${name}{thing="everything",name="everything"} ${seconds}\n`);
  await post({ planned: 'everything', revoke: '' });
  expect(await get('/metrics')).not.toContain(`${name}{`);
});
