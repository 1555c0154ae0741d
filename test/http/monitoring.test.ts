import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import pino from 'pino';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { MonitoringReader, spansOf } from '../../src/http/monitoring.ts';
import { buildServer } from '../../src/http/server.ts';
import { WebUrl } from '../../src/protocols/http/web-url.ts';
import { appOf } from './fake-source.ts';

/** Responses of the server by path. A number is a status without a body. */
let answers: Record<string, unknown> = {};
let requests: URL[] = [];
const server = createServer((request, response) => {
  const url = new URL(request.url ?? '/', 'http://localhost');
  requests.push(url);
  const answer = answers[url.pathname] ?? 404;
  response.writeHead(typeof answer === 'number' ? answer : 200);
  response.end(typeof answer === 'number' ? undefined : typeof answer === 'string' ? answer : JSON.stringify(answer));
});

let origin = '';
beforeEach(async () => {
  [answers, requests] = [{}, []];
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterEach(async () => {
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
});

const alert = (alertname: string, severity: string, annotations: Record<string, string> = {}) => ({
  labels: { alertname, severity },
  annotations,
  startsAt: '2026-01-01T00:00:00.000Z',
  fingerprint: 'f',
});

const matrix = (...result: readonly unknown[]) => ({ status: 'success', data: { resultType: 'matrix', result } });

const MINUTE = 60_000;
const at = (minutes: number) => minutes * MINUTE;

test('converts verdicts to periods, and gaps to unknown', () => {
  const series = [
    { labels: { part: 'storage', state: 'ok' }, timesMs: [at(5), at(10), at(15), at(30)] },
    { labels: { part: 'storage', state: 'broken' }, timesMs: [at(15), at(20)] },
  ];
  const spans = spansOf(series, { fromMs: 0, toMs: at(30), stepMs: at(5) });
  expect(spans.get('storage')).toEqual([
    { state: 'unknown', fromMs: at(-5) },
    { state: 'ok', fromMs: 0 },
    { state: 'broken', fromMs: at(10) },
    { state: 'unknown', fromMs: at(20) },
    { state: 'ok', fromMs: at(25) },
  ]);
});

test('uses the path prefix of a proxy and the label of the cluster', async () => {
  answers = {
    '/prom/api/v1/query_range': matrix({ metric: { part: 'cluster', state: 'ok' }, values: [[300, '1']] }),
  };
  const links = { prometheus: new WebUrl(`${origin}/prom/`), cluster: 'a"b' };
  const reader = new MonitoringReader(() => ({ links }), pino({ level: 'silent' }));
  reader.read(at(10));
  await reader.refresh(at(10));
  const known = reader.read(at(10));
  expect(known.history?.get('cluster')?.at(-1)).toEqual({ state: 'unknown', fromMs: at(5) });
  const query = requests.find(({ pathname }) => pathname.startsWith('/prom'))?.searchParams;
  expect(query?.get('query')).toContain('max_over_time(rackwatch_verdict{cluster="a\\"b"}[300s])');
  await reader.close();
});

test.each([
  ['a refusal', 401],
  ['a fault', 500],
  ['a redirect', 302],
  ['a page of a proxy', '<html>'],
  ['another shape', { data: 1 }],
])('with %s from Prometheus, the history is missing and the log has the reason', async (_, answer) => {
  const lines: string[] = [];
  const log = pino({ level: 'warn' }, { write: (line: string) => void lines.push(line) });
  answers = { '/api/v1/query_range': answer };
  const reader = new MonitoringReader(() => ({ links }), log);
  const links = { prometheus: new WebUrl(origin) };
  reader.read(0);
  await reader.refresh(0);
  expect(reader.read(0)).toEqual({});
  expect(lines.join()).toContain('query to Prometheus failed');
  await reader.close();
});

test('shows alerts by severity with their runbooks, and escapes their text', async () => {
  const repeating = alert('TargetSilent', 'warning', { summary: 'repeats a card' });
  answers = {
    '/api/v2/alerts': [
      alert('Later', 'warning', { summary: '<script>1</script>', runbook_url: 'javascript:alert(1)' }),
      alert('First', 'critical', { summary: 'all is lost', runbook_url: 'https://runbooks.example.net/First.md' }),
      alert('Watchdog', 'none'),
      { ...repeating, labels: { ...repeating.labels, alert_id: '1' } },
      alert('CephScrubDisabled', 'info', { runbook_url: '/runbooks/CephScrubDisabled.md' }),
    ],
  };
  const app = appOf();
  Object.assign(app.config, { links: { alertmanager: new WebUrl(origin) } });
  await app.delivery.read();
  const page = buildServer(app);
  await page.inject('/metrics');
  const { body } = await page.inject('/');
  expect(body.indexOf('First')).toBeLessThan(body.indexOf('Later'));
  expect(body).toContain('href="https://runbooks.example.net/First.md"');
  expect(body).toContain('href="./runbooks/CephScrubDisabled"');
  expect(body).toContain('&lt;script>1');
  expect(body).not.toContain('javascript:');
  expect(body).not.toMatch(/Watchdog|repeats a card/);
  await page.close();
  await app.close();
});
