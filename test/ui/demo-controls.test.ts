import { expect, test } from 'vitest';
import { buildServer } from '../../src/http/server.ts';
import { quietDemo } from '../http/demo-stage.ts';
import { appOf } from '../http/fake-source.ts';
import { textOf } from './render.ts';

const form = { 'content-type': 'application/x-www-form-urlencoded' };

test('a button starts a scenario, and the page describes it', async () => {
  const demo = quietDemo();
  const server = buildServer(appOf({ demo }));
  const before = (await server.inject('/')).body;
  expect(before).toContain('formaction="./demo/play/psu-fails" title="A &lt;power> supply fails."');
  const answer = await server.inject({ method: 'POST', url: '/demo/play/psu-fails', headers: form, payload: '' });
  expect([answer.statusCode, answer.headers.location]).toEqual([303, '../../']);
  expect(demo.asked).toEqual(['play psu-fails']);
  const after = (await server.inject('/')).body;
  expect(textOf(after)).toMatch(/psu-fails: PS2 of <abydos> fails \(.* UTC \)/);
  expect(after).not.toContain('http-equiv="refresh"');
  expect((await server.inject('/?follow')).body).toContain('<meta http-equiv="refresh" content="5"/>');
  await server.inject({ method: 'POST', url: '/demo/reset', headers: form, payload: '' });
  expect(demo.asked).toEqual(['play psu-fails', 'reset']);
  await server.close();
});

const crash = { name: 'crash', help: 'It crashes.' };

test.each([
  [[crash], 'Simulate a fault crash It crashes. Reset'],
  [
    [{ name: 'hang', help: 'It hangs.' }, crash],
    'Simulate a fault crash It crashes. All 2 scenarios LXD hang crash Reset',
  ],
])('the menu explains the main scenarios, and then lists all if there are more: %#', async (scenarios, text) => {
  const demo = { ...quietDemo(), mainScenarios: [crash], scenarioGroups: [{ title: 'LXD', scenarios }] };
  const server = buildServer(appOf({ demo }));
  expect(textOf((await server.inject('/')).body)).toContain(text);
  await server.close();
});

test.each([
  ['an unknown scenario', '/demo/play/nonsense', {}, 404],
  ['a request from another site', '/demo/play/psu-fails', { 'sec-fetch-site': 'cross-site' }, 403],
])('%s has no effect', async (_name, url, headers, status) => {
  const demo = quietDemo();
  const server = buildServer(appOf({ demo }));
  expect((await server.inject({ method: 'POST', url, headers: { ...form, ...headers } })).statusCode).toBe(status);
  expect(demo.asked).toEqual([]);
  await server.close();
});

test('these buttons only exist in the demo', async () => {
  const server = buildServer(appOf());
  expect((await server.inject('/')).body).not.toContain('method="post"');
  expect((await server.inject({ method: 'POST', url: '/demo/reset' })).statusCode).toBe(404);
  await server.close();
});
