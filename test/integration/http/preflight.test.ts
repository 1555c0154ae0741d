import { afterAll, beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { type DemoRack, startDemoRack } from '../../../src/demo/index.ts';
import { buildServer } from '../../../src/http/server.ts';
import { insights } from '../../../src/insights/index.ts';
import type { Preflight } from '../../../src/preflight/preflight.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { configFile } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';

let rack: DemoRack;
let app: App;
let text: string;
let server: ReturnType<typeof buildServer>;

beforeAll(async () => {
  rack = await startDemoRack();
  const { lxd } = rack.sources;
  // Sufficient on a busy machine.
  text = stringify({
    sources: { lxd: { ...lxd, timeout: '5m' } },
    scrape_timeout: '5m',
    not_monitored: ['ceph', 'ovn', 'bgp'],
  });
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  app = new App({ config, sources, insights, log: createLogger('silent') });
  server = buildServer(app);
  // Members become targets in the second cycle.
  await app.scrape(app.deadline());
});

afterAll(async () => {
  await app?.close();
  await rack?.close();
});

const ask = (query: string) => server.inject(`/api/preflight${query}`);

test('the case of the member name does not matter', async () => {
  const response = await ask('?member=LANGARA');
  expect(response.statusCode).toBe(200);
  expect(response.json<Preflight>()).toMatchObject({ member: 'langara', answer: 'yes' });
});

test('the answer identifies the cluster', async () => {
  const { identity } = (await ask('?member=langara')).json<Preflight>();
  expect(identity).toMatchObject({ isSimulated: false, certificate: expect.stringMatching(/^[0-9a-f]{64}$/) });
});

test.each([
  ['?member=langar', 404, 'there is no member langar; there are: abydos, langara, orilla\n'],
  ['', 400, 'name one member: /api/preflight?member=NAME\n'],
  ['?member=a&member=b', 400, 'name one member: /api/preflight?member=NAME\n'],
])('%j is rejected with %i', async (query, status, sentence) => {
  const response = await ask(query);
  expect([response.statusCode, response.body]).toEqual([status, sentence]);
});

test('`rackwatch preflight --config` returns the same without a running rackwatch', async () => {
  const { code, stderr, stdout } = await runCommand('preflight', 'langara', '--json', '--config', configFile(text));
  expect([code, stderr]).toEqual([0, '']);
  // The free memory of the demo changes all the time.
  const parse = (json: string): unknown => JSON.parse(json.replace(/[\d.]+ GiB/, ''));
  // A new server does not wait for the minimum interval.
  app.registry.clear();
  server = buildServer(app);
  expect(parse(stdout)).toEqual(parse((await ask('?member=langara')).body));
});

test.each(['/api/preflight?member=langara', '/metrics', '/probe', '/-/ready'])(
  'another site cannot load %s',
  async (url) => {
    expect((await server.inject({ url, headers: { 'sec-fetch-site': 'cross-site' } })).statusCode).toBe(403);
  },
);

const browser = { 'user-agent': 'Mozilla/5.0', 'accept-language': 'en', accept: '*/*', host: '10.0.0.5:9947' };

test.each([
  [{ ...browser, referer: 'http://other.example.org/' }, 403],
  [browser, 403],
  [{ ...browser, referer: 'http://10.0.0.5:9947/servers' }, 200],
  [{ ...browser, accept: 'text/html,*/*' }, 200],
  [{ 'user-agent': 'Mozilla/5.0 PowerShell/7.5' }, 200],
])('over plain HTTP, a read with %j gets %d', async (headers, status) => {
  expect((await server.inject({ url: '/-/ready', headers })).statusCode).toBe(status);
});
