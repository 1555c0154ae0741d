import { writeFileSync } from 'node:fs';
import bcrypt from 'bcryptjs';
import { expect, onTestFinished, test } from 'vitest';
import { buildServer } from '../../src/http/server.ts';
import { loadWebConfig } from '../../src/http/web-config.ts';
import { readAcceptances } from '../../src/verdict/acceptances/files.ts';
import { readPlannedWork } from '../../src/verdict/planned-work/file.ts';
import { temporaryFile } from '../support/temporary.ts';
import { appOf } from './fake-source.ts';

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
    page,
    post,
    accepted: () => [...readAcceptances(stateFile).keys(), ...readPlannedWork(stateFile, Date.now())],
  };
}

test('the button accepts its fault, and the page shows that at once', async () => {
  const { accepted, fields, get, post } = await start();
  const { headers, statusCode } = await post({ until: '2999-01-31' });
  expect([statusCode, headers.location, accepted()]).toEqual([303, './', [fields.finding]]);
  expect(await get('/')).toContain('Accepted until 2999-01-31');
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
  expect(await get('/')).toMatch(/Accepted until.*End acceptance/);
  await post({ revoke: '' });
  expect(await get('/')).not.toContain('Accepted until');
});

test('the overview announces work, shows it with its limits, and ends it', async () => {
  const { get, post } = await start();
  await post({ planned: 'everything', until: '7d' });
  expect(await get('/')).toMatch(/Planned work on everything.*Each replica.*Alerts without a check.*End now/);
  await post({ planned: 'everything', revoke: '' });
  expect(await get('/')).not.toContain('Planned work on');
});
