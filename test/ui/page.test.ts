import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { App } from '../../src/app.ts';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { type DemoRack, startDemoRack } from '../../src/demo/index.ts';
import { buildServer } from '../../src/http/server.ts';
import { insights } from '../../src/insights/index.ts';
import { sources, sourcesOn } from '../../src/sources/index.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { allItems, itemKinds } from '../../src/ui/rack/item.ts';
import { renderLive } from '../../src/ui/render.tsx';
import { views } from '../../src/ui/routes.ts';
import { dashboardUrl } from '../../src/ui/urls.ts';
import { built } from '../dashboards/built.ts';
import { eventually } from '../support/eventually.ts';
import { linksOf, pictureOf, rowsOf, textOf } from './render.ts';

const grafana = 'https://grafana.example.net/';
const variablesByUid = new Map(built.map(([, { templating, uid }]) => [uid, templating.list.map(({ name }) => name)]));

function expectDashboard(link: string, origin: string): void {
  const { pathname, searchParams } = new URL(link);
  const known = variablesByUid.get(pathname.slice('/d/'.length));
  expect(known, origin).toEqual(
    expect.arrayContaining([...searchParams.keys()].map((name) => name.slice('var-'.length))),
  );
}

let rack: DemoRack;
let app: App;
let statusServer: ReturnType<typeof buildServer>;

beforeAll(async () => {
  rack = await startDemoRack();
  // Sufficient on a busy machine.
  const settings = Object.entries({ ...rack.sources, probes: rack.probes.config }).map(([name, source]) => [
    name,
    { ...source, timeout: '5m' },
  ]);
  const text = stringify({
    sources: Object.fromEntries(settings),
    insights: rack.insights,
    links: { grafana, cluster: 'rack' },
    scrape_timeout: '5m',
  });
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  app = new App({ config, sources: sourcesOn(rack.probes.network), insights, log: createLogger('silent') });
  statusServer = buildServer(app);
  // Sessions with databases are opened in parallel to the first scrape.
  await eventually(async () => {
    await app.scrape(app.deadline());
    expect(app.evaluator.records.latest?.verdict.sentence).toBe('All is well.');
  });
});

afterAll(async () => {
  await app?.close();
  await rack?.close();
});

/** Follows all links from the overview, as a browser would below a reverse proxy. */
async function crawl(): Promise<ReadonlyMap<string, string>> {
  const root = 'http://proxy/below/';
  const pages = new Map([['', '']]);
  for (const path of pages.keys()) {
    const { body, headers, statusCode } = await statusServer.inject(`/${path}`);
    expect(statusCode, path).toBe(200);
    if (!String(headers['content-type']).startsWith('text/html') || path.startsWith('runbooks/')) continue;
    pages.set(path, body);
    for (const link of linksOf(body).filter((href) => !href.startsWith('https:'))) {
      const { href, pathname } = new URL(link, root + path);
      expect(href, `${link} on ${path}`).toMatch(root);
      const next = pathname.slice('/below/'.length);
      if (!pages.has(next)) pages.set(next, '');
    }
  }
  return pages;
}

test('links lead to every page, are relative, and name dashboards that exist', async () => {
  const pages = await crawl();
  for (const route of Object.keys(views).filter((one) => !['/search', '/faults/:alert'].includes(one))) {
    const pattern = new RegExp(`^${route.slice(1).replaceAll(/:\w+/g, '[^/]+')}$`);
    expect(
      [...pages.keys()].some((path) => pattern.test(path)),
      route,
    ).toBe(true);
  }
  for (const [path, html] of pages) {
    expect(textOf(html), path).not.toMatch(/undefined|NaN|Infinity|\[object/);
    expect(html, path).not.toMatch(/ style=|<style|<script(?![^>]* src=)| on[a-z]+=/);
    expect(html.length, path).toBeLessThan(200_000);
    for (const link of linksOf(html).filter((href) => href.startsWith(grafana))) expectDashboard(link, path);
  }
});

test('pages and their files are compressed, and allow nothing inline', async () => {
  for (const url of ['/', '/assets/style.css', '/assets/browser/main.js', '/assets/idiomorph.js']) {
    const { headers, rawPayload } = await statusServer.inject({ url, headers: { 'accept-encoding': 'gzip' } });
    expect(gunzipSync(rawPayload).length, url).toBeGreaterThan(rawPayload.length);
    expect(headers['content-security-policy']).toMatch(/^default-src 'none'(?!.*unsafe)/);
  }
  const { etag = '' } = (await statusServer.inject('/assets/style.css')).headers;
  expect((await statusServer.inject({ url: '/assets/style.css', headers: { 'if-none-match': etag } })).statusCode).toBe(
    304,
  );
  const headers = { 'accept-encoding': 'gzip' };
  const packed = await statusServer.inject({ url: '/assets/style.css', headers });
  const repeated = { ...headers, 'if-none-match': packed.headers.etag ?? '' };
  expect(await statusServer.inject({ url: '/assets/style.css', headers: repeated })).toMatchObject({
    statusCode: 304,
    body: '',
  });
});

test.each(['/servers/none', '/instances/web/none', '/osds/99', '/assets/none.js', '/assets/..%2F..%2Fpackage.json'])(
  '%s is not found',
  async (url) => expect((await statusServer.inject(url)).statusCode).toBe(404),
);

test.each([
  ['10.103.0.15', 'instances/web/blog'],
  ['ABYDOS', 'servers/abydos'],
  ['osd.3', 'osds/3'],
  ['lxd-ssd', 'ceph-pools/lxd-ssd'],
  ['192.0.2.1', 'routers/frr1'],
  ['Gi1/0/23', 'switches/sw01'],
  ['network games', 'networks/games/games'],
  ['osddown', 'runbooks/CephOsdDown'],
])('the search for %s first finds %s', async (q, url) => {
  const { body } = await statusServer.inject(`/search?${new URLSearchParams({ q })}`);
  expect(linksOf(body.slice(body.indexOf('id="results"')))[0]).toBe(`./${url}`);
});

test('the light of a switch port stands beside its limits', async () => {
  const row = rowsOf((await statusServer.inject('/switches/sw01')).body, 'Sensors').find(
    ([name]) => name === 'Gi1/0/1 light transmitted',
  );
  expect(row?.slice(1, 3)).toEqual(['-5.6 dBm', '-9.5 dBm']);
});

test('a sensor stands beside its limits, and a server says why it can be rebooted', async () => {
  const { body } = await statusServer.inject('/servers/abydos');
  expect(rowsOf(body, 'Sensors')).toContainEqual([
    'FAN1',
    'ok',
    expect.stringMatching(/^\d,\d00 rpm$/),
    '700 rpm',
    '25,300 rpm',
    '',
  ]);
  expect(textOf(body)).toMatch(
    /abydos can be rebooted now .* would stop until it is back infra\/frr1 .* Ceph keeps 2 of 3 monitors/,
  );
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

test('?part= shows the state and the alerts of an item', () => {
  const fire = (member: string) => ({
    labels: { alertname: 'OwnSupplyRule', severity: 'warning', member },
    annotations: { summary: `a supply of ${member}` },
    startedAtMs: 0,
  });
  const alerts = vi.spyOn(app.delivery, 'alerts', 'get').mockReturnValue([fire('abydos'), fire('langara')]);
  app.update();
  alerts.mockRestore();
  const show = (part: string) =>
    textOf(
      renderLive(
        { app, path: '', query: new URLSearchParams({ part }), params: {}, nowMs: Date.now(), monitoring: {} },
        views['/'],
      ),
    );
  expect(show('server.abydos')).toMatch(/Server abydos .* State online .* a supply of abydos/);
  expect(show('server.abydos')).not.toContain('a supply of langara');
  expect(show('server.nobody')).toContain('There is no data for server.nobody.');
});

test('every item of the rack links to an existing dashboard with valid variables', () => {
  const linked = new Set<string>();
  for (const { kind, variables = { member: 'abydos' } } of allItems(
    pictureOf(app.facts(), app.verdict(), app.evaluator.serverMembers),
  )) {
    expectDashboard(dashboardUrl({ kind, variables }, { grafana, dashboards: app.dashboards }) ?? '', kind);
    linked.add(kind);
  }
  // Items of the kinds `component` and `finding` only exist during faults.
  expect(itemKinds.filter((kind) => !linked.has(kind) && kind !== 'finding')).toEqual(['component']);
});

test.each([
  ['/', '<title>OK · Overview · rack · rackwatch</title>'],
  ['/rack', 'gw web/web'],
  // test/system/http/browser.test.ts finds these controls by their names.
  ['/instances', '"Name or address"'],
  ['/instances', '>Filter<'],
  ['/instances', '>Next<'],
])('%s contains %s', async (path, text) => {
  expect((await statusServer.inject(path)).body).toContain(text);
});
