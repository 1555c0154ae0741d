import { get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import Fastify from 'fastify';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { App } from '../../src/app.ts';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { type DemoRack, startDemoRack } from '../../src/demo/index.ts';
import { liveRoute } from '../../src/http/live.ts';
import { buildServer } from '../../src/http/server.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { allItems, type Item, itemKinds } from '../../src/ui/item.ts';
import { itemLinks, renderPanel } from '../../src/ui/item-panel.ts';
import { buildRack } from '../../src/ui/model.ts';
import { built } from '../dashboards/built.ts';
import { eventually } from '../support/eventually.ts';

let rack: DemoRack;
let app: App;
let statusServer: ReturnType<typeof buildServer>;

beforeAll(async () => {
  rack = await startDemoRack();
  // Sufficient on a busy machine.
  const settings = Object.entries(rack.sources).map(([name, source]) => [name, { ...source, timeout: '5m' }]);
  const text = stringify({ sources: Object.fromEntries(settings), insights: rack.insights, scrape_timeout: '5m' });
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  app = new App({ config, sources, insights, log: createLogger('silent') });
  statusServer = buildServer(app);
  // Sessions with databases are opened in parallel to the first scrape.
  await eventually(async () => {
    await app.scrape(app.deadline());
    expect(app.verdict().sentence).toBe('All is well.');
  });
});

afterAll(async () => {
  await app?.close();
  await rack?.close();
});

test('the page of the reference cluster is small', async () => {
  const { body } = await statusServer.inject('/');
  expect(body).toContain('aria-label="server abydos: online"');
  expect(Buffer.byteLength(body)).toBeLessThan(200_000);
});

test('/api/verdict has its released fields', async () => {
  const verdict = (await statusServer.inject('/api/verdict')).json<{ parts: readonly object[] }>();
  expect(Object.keys(verdict)).toEqual(expect.arrayContaining(['state', 'sentence', 'sinceMs', 'parts', 'unwatched']));
  expect(Object.keys(verdict.parts[0] ?? {})).toEqual(
    expect.arrayContaining(['part', 'state', 'sentence', 'sinceMs', 'findings']),
  );
});

test.each([
  ['/?part=a&part=b', 400],
  ['/?without=abydos&without=orilla', 200],
  ['/?kiosk&kiosk&follow&follow', 200],
  ['/metrics?source=lxd&source=ceph&target=a&target=b', 200],
  ['/probe?source=bmc&target=a&target=b', 400],
  ['/service-discovery/lxd?port=1&port=2', 400],
  ['/api/preflight?member=abydos&member=orilla', 400],
])('%s with a repeated parameter returns %i', async (url, status) => {
  expect((await statusServer.inject(url)).statusCode).toBe(status);
});

test('shows state, findings and alerts of a part with their runbooks', () => {
  const verdict = app.verdict();
  const fire = (member: string) => ({
    labels: { alertname: 'BmcPsuFailed', severity: 'warning', member },
    annotations: { summary: `a supply of ${member}`, runbook_url: 'https://runbooks.example.net/BmcPsuFailed.md' },
    startedAtMs: 0,
  });
  const known = {
    ...{
      rack: buildRack(app.facts(), verdict, app.serverMembers),
      verdict,
      links: { dashboards: app.dashboards },
      nowMs: 0,
    },
    alerts: [fire('abydos'), fire('langara')],
  };
  const panel = renderPanel('server.abydos', known) ?? '';
  expect(panel).toContain('<dt>State</dt><dd>online</dd>');
  expect(panel).toContain('<a href="https://runbooks.example.net/BmcPsuFailed.md" rel="noreferrer">BmcPsuFailed</a>');
  expect(panel).not.toContain('a supply of langara');
  expect(renderPanel('server.nobody', known)).toBeUndefined();
});

test('every part links to an existing dashboard with valid variables', () => {
  const variables = new Map(built.map(([, { templating, uid }]) => [uid, templating.list.map(({ name }) => name)]));
  const picture = buildRack(app.facts(), app.verdict(), app.serverMembers);
  const drawn: readonly (Pick<Item, 'variables'> & { readonly kind: string })[] = [
    ...allItems(picture),
    { kind: 'server' },
  ];
  const linked = new Set<string>();
  for (const part of drawn) {
    const [link] = itemLinks(part, 'abydos', {
      grafana: 'https://grafana.example.net/',
      cluster: 'rack',
      dashboards: app.dashboards,
    });
    const url = new URL(link?.href ?? '');
    const known = variables.get(url.pathname.slice('/d/'.length));
    expect(known, part.kind).toBeDefined();
    for (const name of url.searchParams.keys()) expect(known, `${part.kind} ${name}`).toContain(name.slice(4));
    linked.add(part.kind);
  }
  // Items of the kinds `component` and `finding` only exist during faults.
  expect(itemKinds.filter((kind) => !linked.has(kind) && kind !== 'finding')).toEqual(['component']);
});

test('renders updates once for all clients', async () => {
  let rendered = 0;
  const server = Fastify();
  liveRoute(server, () => `picture ${++rendered}`);
  await server.listen({ host: '127.0.0.1', port: 0 });
  const { port } = server.server.address() as AddressInfo;
  const look = () =>
    new Promise<string>((resolve, reject) => {
      get({ port, host: '127.0.0.1', path: '/live' }, (answer) =>
        answer.once('data', (chunk: Buffer) => resolve(chunk.toString())),
      ).on('error', reject);
    });
  const messages = await Promise.all(Array.from({ length: 20 }, look));
  expect(new Set(messages)).toEqual(new Set(['data: "picture 1"\n\n']));
  expect(rendered).toBe(1);
  // A viewer who comes after all others have left gets no old picture.
  server.server.closeAllConnections();
  await eventually(async () => expect(await promisify(server.server.getConnections).call(server.server)).toBe(0));
  await new Promise(setImmediate);
  expect(await look()).not.toBe('data: "picture 1"\n\n');
  server.server.closeAllConnections();
  await server.close();
});
