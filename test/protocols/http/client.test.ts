import { createServer as createHttpServer, type RequestListener } from 'node:http';
import { createSecureServer } from 'node:http2';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { codeOf, describeError } from '../../../src/engine/errors.ts';
import { basic, bearer, explainUnauthorized } from '../../../src/protocols/http/authorization.ts';
import { clockOffsetOf, HttpClient, type HttpOptions, NotSentError } from '../../../src/protocols/http/client.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { generousTimeout } from '../../support/eventually.ts';

let cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.reverse()) await cleanup();
  cleanups = [];
});

async function listen(server: Server): Promise<string> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  cleanups.push(() => server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function open(options: Partial<HttpOptions> & { endpoint: string }): HttpClient {
  const client = new HttpClient({ maxBodyBytes: 1000, ...options });
  cleanups.push(() => client.close());
  return client;
}

const serve = async (listener: RequestListener, options: Partial<HttpOptions> = {}) => {
  const server = createHttpServer(listener);
  const client = open({ endpoint: `http://${await listen(server)}`, ...options });
  cleanups.push(() => server.closeAllConnections());
  return client;
};

const failureOf = (work: Promise<unknown>): Promise<unknown> =>
  work.then(
    () => undefined,
    (error) => error,
  );

test('any status is a response, and redirects are not followed', async () => {
  const paths: string[] = [];
  const client = await serve((request, response) => {
    paths.push(request.url ?? '');
    response.writeHead(307, { location: '/elsewhere', date: 'Tue, 01 Dec 2026 00:00:00 GMT' }).end('moved');
  });
  const response = await client.request({ path: '/a?b=c', signal: generousTimeout() });
  expect(response).toMatchObject({ status: 307, headers: { location: '/elsewhere' }, body: Buffer.from('moved') });
  expect(clockOffsetOf(response)).toBeCloseTo((Date.parse('2026-12-01') - response.requestedAt) / 1000, -1);
  expect(paths).toEqual(['/a?b=c']);
});

test.each([
  'Client sent an HTTP request to an HTTPS server.\n',
  '<center>The plain HTTP request was sent to HTTPS port</center>',
  "Reason: You're speaking plain HTTP to an SSL-enabled server port.<br />",
  'The client sent a plain HTTP request, but this server only speaks HTTPS on this port.',
])('reports a TLS port that answers plain HTTP: %s', async (text) => {
  const client = await serve((_request, response) => response.writeHead(400).end(text));
  const error = await failureOf(client.request({ path: '/', signal: generousTimeout() }));
  expect(codeOf(error)).toBe('tls');
  expect(describeError(error)).toMatch(/requires TLS: write https:/);
});

test.each([
  ['closes the connection', Buffer.alloc(0), 'connect', /if it uses TLS, write https:/],
  ['sends a TLS alert', Buffer.from([21, 3, 1, 0, 2, 2, 70]), 'tls', /requires TLS: write https:/],
])('reports a TLS port that %s', async (_name, reply, code, message) => {
  const server = createServer((socket) => socket.on('error', () => undefined).once('data', () => socket.end(reply)));
  const client = open({ endpoint: `http://${await listen(server)}` });
  const error = await failureOf(client.request({ path: '/', signal: generousTimeout() }));
  expect([codeOf(error), describeError(error)]).toEqual([code, expect.stringMatching(message)]);
});

test('a response shows which credentials were used, but not their value', async () => {
  const explain = async (authorization?: () => string) => {
    const client = await serve((_request, response) => response.writeHead(401).end(), { authorization });
    return explainUnauthorized((await client.request({ path: '/', signal: generousTimeout() })).credentials);
  };
  expect(await explain()).toBe('it requires a user and a password (401)');
  expect(await explain(() => basic('me', 'secret'))).toBe('it refuses the configured user or password (401)');
  expect(await explain(() => bearer('secret'))).toBe('it refuses the configured token (401)');
});

test('sends body, method and credentials, which are read for each request', async () => {
  const received: unknown[] = [];
  let password = 'first';
  const client = await serve(
    async (request, response) => {
      let body = '';
      for await (const chunk of request) body += chunk;
      received.push([request.method, request.headers.authorization, request.headers['x-own'], body]);
      response.end();
    },
    { authorization: () => basic('me', password) },
  );
  await client.request({
    method: 'POST',
    path: '/',
    body: 'hello',
    headers: { 'x-own': '1' },
    signal: generousTimeout(),
  });
  password = 'second';
  await client.request({ path: '/', signal: generousTimeout() });
  const encoded = (text: string) => `Basic ${Buffer.from(text).toString('base64')}`;
  expect(received).toEqual([
    ['POST', encoded('me:first'), '1', 'hello'],
    ['GET', encoded('me:second'), undefined, ''],
  ]);
});

test('rejects a body above the limit, whatever its announced length', async () => {
  const client = await serve((_request, response) => response.write('x'.repeat(1001)));
  const error = await failureOf(client.request({ path: '/big', signal: generousTimeout() }));
  expect(error).toMatchObject({ code: 'too_large', message: '/big: the response exceeds 1000 bytes' });
});

test.each([
  ['in a response', false],
  ['in a TLS handshake without a response', true],
])('the timeout applies %s', async (_, tls) => {
  const address = await listen(createServer((socket) => void cleanups.push(() => socket.destroy())));
  const client = open({ endpoint: `${tls ? 'https' : 'http'}://${address}` });
  const controller = new AbortController();
  const request = failureOf(client.request({ path: '/', signal: controller.signal }));
  controller.abort(new DOMException('over', 'TimeoutError'));
  expect(await request).toMatchObject({ code: 'timeout', message: expect.stringContaining(': / timed out') });
});

test('errors show whether a request was not sent, or may have arrived', async () => {
  const unreachable = open({ endpoint: 'unix:///nonexistent/socket' });
  const unsent = await failureOf(unreachable.request({ path: '/', signal: generousTimeout() }));
  expect(unsent).toBeInstanceOf(NotSentError);
  expect(codeOf(unsent)).toBe('connect');
  const client = await serve((request) => request.socket.destroy());
  const interrupted = await failureOf(client.request({ method: 'POST', path: '/x', signal: generousTimeout() }));
  expect(interrupted).not.toBeInstanceOf(NotSentError);
  expect(interrupted).toMatchObject({ code: 'connect', message: `cannot read POST /x from ${client.endpoint}` });
});

test('closing aborts active requests', async () => {
  const client = await serve(() => undefined);
  const request = failureOf(client.request({ path: '/', signal: generousTimeout() }));
  await client.close();
  expect(codeOf(await request)).toBe('closed');
});

test("the total size of a server's responses per minute is limited, and only responses above it are lost", async () => {
  const client = await serve((_request, response) => void response.end('x'.repeat(400)), { maxBytesPerMinute: 1000 });
  const codes = [];
  for (let i = 0; i < 4; i++)
    codes.push(await client.request({ path: '/', signal: generousTimeout() }).then(({ body }) => body.length, codeOf));
  expect(codes).toEqual([400, 400, 'too_large', 'too_large']);
});

test('a server with a pinned certificate is not contacted without TLS', async () => {
  let requests = 0;
  const client = await serve((_request, response) => void response.end(String(requests++)), { pin: 'ab'.repeat(32) });
  expect(codeOf(await failureOf(client.request({ path: '/', signal: generousTimeout() })))).toBe('protocol');
  expect(requests).toBe(0);
});

test('a server that prefers HTTP/2 is read with HTTP/1.1', async () => {
  const { certificate, key } = await createIdentity({ commonName: 'server', usage: 'server', hosts: ['127.0.0.1'] });
  const server = createSecureServer({ cert: certificate, key, allowHTTP1: true }, (request, response) =>
    response.end(request.httpVersion),
  );
  const client = open({ endpoint: `https://${await listen(server)}`, ca: certificate });
  const { body } = await client.request({ path: '/', signal: generousTimeout() });
  expect(String(body)).toBe('1.1');
});
