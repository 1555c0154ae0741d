import { once } from 'node:events';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { hostname } from 'node:os';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { hashSync } from 'bcryptjs';
import Fastify, { type FastifyInstance } from 'fastify';
import pino from 'pino';
import { describe, expect, onTestFinished, test } from 'vitest';
import { isKnownHost } from '../../src/http/access-control.ts';
import { machineNames } from '../../src/http/machine-name.ts';
import { limitRequests } from '../../src/http/request-limits.ts';
import { buildServer } from '../../src/http/server.ts';
import { loadWebConfig, type WebConfig } from '../../src/http/web-config.ts';
import { configFile } from '../cli/program.ts';
import { until } from '../support/eventually.ts';
import { quietDemo } from './demo-stage.ts';
import { appOf } from './fake-source.ts';

test.each([
  '127.0.0.1:9947',
  '192.0.2.1',
  '[::1]:9947',
  '[2001:db8::1]',
  'localhost:9947',
  'LOCALHOST',
  'x.localhost:1',
  'rackwatch:9947',
  hostname(),
  'Rackwatch.Example.net:9947',
])('accepts a request for %s', (host) => expect(isKnownHost(host, ['rackwatch.example.NET'])).toBe(true));

test.each([
  'other.example',
  'other.example:9947',
  'localhost.other.example',
  '127.0.0.1.other.example',
  '[::1',
  'a b',
  'rackwatch.example.net.',
  '1.2.3.4.',
])('rejects a request for %s, which may come from DNS rebinding', async (host) => {
  expect(isKnownHost(host, ['rackwatch.example.net'])).toBe(false);
  const app = appOf();
  const answer = await buildServer(app).inject({ url: '/config', headers: { host } });
  expect([answer.statusCode, answer.body]).toEqual([403, expect.stringContaining('"hosts"')]);
  await app.close();
});

test('health checks can use any host name, and Prometheus too if the login is settled and hosts is empty', async () => {
  const routes = [
    '/metrics',
    '/probe?source=fake&target=192.0.2.1',
    '/service-discovery/fake',
    '/-/healthy',
    '/-/ready',
  ];
  const ask = async (options: Parameters<typeof appOf>[0], web?: WebConfig) => {
    const app = appOf(options);
    const server = buildServer(app, web);
    const headers = { host: 'monitoring.example.net:9947', authorization: `Basic ${btoa('me:secret')}` };
    const statuses = [];
    for (const url of [...routes, '/', '/config', '/api/verdict', '/live', '/nope'])
      statuses.push((await server.inject({ url, headers })).statusCode);
    await app.close();
    return statuses;
  };
  const web = loadWebConfig(configFile(`basic_auth_users: { me: "${hashSync('secret', 4)}" }`));
  const onlyHealth = [403, 403, 403, 200, 200, 403, 403, 403, 403, 403];
  const alsoScrapes = [200, 200, 200, 200, 200, 403, 403, 403, 403, 403];
  expect(await ask({ hosts: [] })).toEqual(onlyHealth);
  expect(await ask({ hosts: [], login: 'none' })).toEqual(alsoScrapes);
  expect(await ask({ hosts: [] }, web)).toEqual(alsoScrapes);
  expect(await ask({ hosts: ['other.example.net'], login: 'none' }, web)).toEqual(onlyHealth);
});

test('the full name of the machine comes from /etc/hosts or a search domain', () => {
  const none = { hostname: 'Abydos', hosts: '', resolvConf: '' };
  const hosts =
    '127.0.0.1 localhost\n127.0.1.1\tabydos.example.net abydos # ours\n192.0.2.2 langara.example.net langara\n';
  expect(machineNames(none)).toEqual(['abydos']);
  expect(machineNames({ ...none, hosts })).toEqual(['abydos', 'abydos.example.net', 'abydos']);
  const resolver = '# search no.example\nnameserver 192.0.2.53\nsearch corp.example. Example.org\n';
  expect(machineNames({ ...none, resolvConf: resolver })).toEqual([
    'abydos',
    'abydos.corp.example',
    'abydos.example.org',
  ]);
  expect(machineNames({ ...none, hostname: 'abydos.example.net' })).toEqual(['abydos.example.net']);
});

test('logs each rejection once, with the line that allows it', async () => {
  const lines: Record<string, unknown>[] = [];
  const app = appOf({ log: pino({ level: 'warn' }, { write: (line: string) => void lines.push(JSON.parse(line)) }) });
  const server = buildServer(app);
  for (const host of ['mon.example.org:9947', 'MON.example.org', '127.0.0.1', 'a b'])
    await server.inject({ url: '/config', headers: { host } });
  await server.inject('/probe?source=fake&target=198.51.100.1');
  await server.inject('/nope');
  expect(lines.map(({ msg, reason, route }) => [msg, route, reason])).toEqual([
    ['request refused', '/config', expect.stringContaining('hosts: [rackwatch.example.net, mon.example.org]')],
    ['request refused', '/config', expect.stringContaining('not a host name')],
    ['request refused', '/probe', '198.51.100.1 may not be probed'],
  ]);
  for (let index = 0; index < 500; index++)
    await server.inject({ url: '/config', headers: { host: `x${index}.example` } });
  expect(lines.length).toBeLessThan(30);
  await app.close();
});

test.each([
  [{ origin: 'http://other.example' }, 403],
  [{ origin: 'null' }, 403],
  [{ origin: 'http://127.0.0.1:9999' }, 403],
  [{ 'sec-fetch-site': 'cross-site' }, 403],
  [{ 'sec-fetch-site': 'same-site' }, 403],
  [{ origin: 'http://127.0.0.1:9947', 'sec-fetch-site': 'same-origin' }, 303],
  [{ origin: 'https://127.0.0.1:9947' }, 303],
  [{ 'sec-fetch-site': 'none' }, 303],
  [{}, 303],
])('requests from other web sites cannot change anything: %j returns %i', async (headers, status) => {
  const app = appOf({ demo: quietDemo() });
  const server = buildServer(app);
  const post = (url: string) => server.inject({ method: 'POST', url, headers: { host: '127.0.0.1:9947', ...headers } });
  expect((await post('/demo/reset')).statusCode).toBe(status);
  // Reload by HTTP is disabled, which also returns 403, but with another text.
  const reload = await post('/-/reload');
  expect(reload.body).toContain(status === 403 ? 'Another web site sent this request' : 'reload_by_http');
  await app.close();
});

test('responses forbid framing, content sniffing and referrers', async () => {
  const app = appOf();
  const server = buildServer(app);
  for (const url of ['/', '/metrics', '/config', '/-/healthy', '/nope', '/probe', '/api/verdict']) {
    const { headers } = await server.inject(url);
    expect(headers, url).toMatchObject({ 'x-content-type-options': 'nosniff', 'referrer-policy': 'same-origin' });
    expect(headers['content-security-policy'], url).toContain("frame-ancestors 'none'");
  }
  await app.close();
});

/** A listening server, for requests that cannot be injected. */
async function listening(app: ReturnType<typeof appOf>) {
  const server = buildServer(app);
  await server.listen({ port: 0, host: '127.0.0.1' });
  onTestFinished(async () => {
    server.server.closeAllConnections();
    await server.close();
    await app.close();
  });
  return (server.server.address() as AddressInfo).port;
}

function* pieces(bytes: number): Generator<Buffer> {
  const piece = Buffer.alloc(64 * 1024, 'x');
  for (let sent = 0; sent < bytes; sent += piece.length) yield piece;
}

/** Response to these bytes, until the server closes the connection. */
function say(port: number, bytes: string): Promise<string> {
  return new Promise((resolve) => {
    let received = '';
    const socket = connect(port, '127.0.0.1', () => socket.write(bytes));
    socket.on('data', (chunk) => {
      received += String(chunk);
    });
    socket.on('error', () => undefined);
    socket.on('close', () => resolve(received));
  });
}

test('several Host headers, or none in HTTP/1.1, are a bad request', async () => {
  const port = await listening(appOf());
  const ask = (hosts: string) => say(port, `GET /-/healthy HTTP/1.1\r\n${hosts}connection: close\r\n\r\n`);
  expect(await ask('host: a\r\nhost: b\r\n')).toMatch(/^HTTP\/1\.1 400 /);
  expect(await ask('host: a\r\nHOST: a\r\n')).toMatch(/^HTTP\/1\.1 400 /);
  expect(await ask('')).toMatch(/^HTTP\/1\.1 400 /);
  expect(await ask('host: a\r\n')).toMatch(/^HTTP\/1\.1 200 /);
  expect(await say(port, 'GET /-/healthy HTTP/1.0\r\n\r\n')).toMatch(/^HTTP\/1\.1 200 /);
});

test('handles 40 requests at a time, rejects further ones with a retry time, and always responds to health checks', async () => {
  const app = appOf({ hangs: true, scrapeTimeoutMs: 60_000 });
  const port = await listening(app);
  const url = `http://127.0.0.1:${port}`;
  const held = new AbortController();
  const next = await Promise.race(Array.from({ length: 41 }, () => fetch(`${url}/metrics`, { signal: held.signal })));
  expect([next.status, next.headers.get('retry-after')]).toEqual([503, '1']);
  // Scrapes and pages have separate limits.
  for (const path of ['/-/healthy', '/config']) expect((await fetch(`${url}${path}`)).status).toBe(200);
  held.abort();
  const headers = { 'x-prometheus-scrape-timeout-seconds': '1' };
  await until(async () => (await fetch(`${url}/metrics`, { headers })).status === 200 || undefined, {
    what: 'the forty requests have ended',
  });
});

test('clients that do not read do not block a scrape', async () => {
  // One scrape is enough: only the size of the responses matters.
  const app = appOf({ things: 40_000, minAgeMs: 3_600_000 });
  const port = await listening(app);
  const sockets = Array.from({ length: 120 }, () => {
    const socket = connect(port, '127.0.0.1');
    socket.pause();
    socket.on('error', () => undefined);
    return socket;
  });
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
  });
  for (const socket of sockets) {
    socket.write('GET /metrics HTTP/1.1\r\nhost: a\r\n\r\n');
    // One after the other, so that at most forty are pending. The socket only reads until its buffer is full.
    await once(socket, 'readable');
  }
  const page = await fetch(`http://127.0.0.1:${port}/metrics`);
  expect(page.status).toBe(200);
  expect((await page.text()).match(/^fake_value\{/gm)).toHaveLength(40_000);
});

describe('a large response', () => {
  const bytes = 32 * 1024 * 1024;

  async function serve(idleMs: number): Promise<FastifyInstance> {
    const server = Fastify();
    limitRequests(server, idleMs);
    server.get('/', (_request, reply) => reply.send(Readable.from(pieces(bytes), { objectMode: false })));
    await server.listen({ port: 0, host: '127.0.0.1' });
    onTestFinished(() => server.close());
    return server;
  }

  /** Requests the response. Returns the sockets of both ends. */
  async function request(server: FastifyInstance): Promise<{ readonly client: Socket; readonly served: Socket }> {
    const client = connect((server.server.address() as AddressInfo).port, '127.0.0.1');
    onTestFinished(() => void client.destroy());
    client.on('error', () => undefined).write('GET / HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n');
    const [served] = await once(server.server, 'connection');
    return { client, served };
  }

  test('is sent completely to a slow client, because the limit is the idle timeout of its socket', async () => {
    const { client, served } = await request(await serve(600_000));
    await until(() => served.writableNeedDrain, { what: 'the server waits for the client' });
    expect(served.timeout).toBe(600_000);
    expect((await buffer(client)).length).toBeGreaterThan(bytes);
  });

  test('is aborted if it is the oldest of 65 that their clients do not read', async () => {
    const server = await serve(600_000);
    const sockets: Socket[] = [];
    while (sockets.length < 65) {
      const { client, served } = await request(server);
      await once(client, 'readable');
      sockets.push(served);
    }
    expect(sockets.flatMap(({ destroyed }, index) => (destroyed ? [index] : []))).toEqual([0]);
  });

  test('is aborted if the client does not read', async () => {
    const { served } = await request(await serve(100));
    await once(served, 'close');
    expect(served.bytesWritten).toBeLessThan(bytes);
  });
});

test('a request without a time limit is answered within two minutes', async () => {
  const app = appOf();
  const deadlines: number[] = [];
  const scrape = app.scrape.bind(app);
  app.scrape = (deadline, filter) => {
    deadlines.push(deadline - performance.now());
    return scrape(deadline, filter);
  };
  const server = buildServer(app);
  for (const seconds of ['1e12', '-1', 'NaN', '30'])
    await server.inject({ url: '/metrics', headers: { 'x-prometheus-scrape-timeout-seconds': seconds } });
  expect(deadlines.map((ms) => Math.ceil(ms / 1000))).toEqual([120, 10, 10, 30]);
  await app.close();
});
