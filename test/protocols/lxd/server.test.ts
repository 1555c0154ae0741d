import type { RequestListener } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { codeOf } from '../../../src/engine/errors.ts';
import { LxdServer } from '../../../src/protocols/lxd/server.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { httpOnSocket } from '../../support/fakes/http-on-socket.ts';

const successBody = (metadata: unknown) =>
  JSON.stringify({ type: 'sync', status: 'Success', status_code: 200, metadata });
const errorBody = (code: number, error: string) =>
  JSON.stringify({ type: 'error', status: '', status_code: 0, error_code: code, error, metadata: null });

async function failureOf(listener: RequestListener, signal = generousTimeout(), maxBodyBytes = 10_000, path = '/1.0') {
  const http = await httpOnSocket(listener);
  const server = new LxdServer({ endpoint: http.endpoint, maxBodyBytes });
  try {
    const metadata = await server.get(path, signal);
    throw new Error(`the request succeeded: ${JSON.stringify(metadata)}`);
  } catch (error) {
    return { code: codeOf(error), message: (error as Error).message };
  } finally {
    await server.close();
    await http.close();
  }
}

test('returns the metadata of a response, and encodes the query', async () => {
  const http = await httpOnSocket((_request, response) => response.end(successBody({ a: [1] })));
  const server = new LxdServer({ endpoint: http.endpoint, maxBodyBytes: 1000 });
  expect(await server.get('/1.0/x', generousTimeout(), { project: 'a b&c', recursion: 1, target: undefined })).toEqual({
    a: [1],
  });
  expect(http.requests).toEqual(['/1.0/x?project=a+b%26c&recursion=1']);
  await server.close();
  await http.close();
});

test('reuses a connection between scrapes, and replaces it before LXD would close it after 30 s', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const connections = new Set<unknown>();
  const http = await httpOnSocket(({ socket }, response) => {
    connections.add(socket);
    // Like LXD, this server announces no idle timeout, and Node's own must not end the connection.
    socket.setTimeout = () => socket;
    response.setHeader('Connection', 'keep-alive').end(successBody('here'));
  });
  const server = new LxdServer({ endpoint: http.endpoint, maxBodyBytes: 1000 });
  const counts: number[] = [];
  for (const pauseMs of [0, 15_000, 29_000]) {
    await vi.advanceTimersByTimeAsync(pauseMs);
    expect(await server.get('/1.0', generousTimeout())).toBe('here');
    counts.push(connections.size);
  }
  expect(counts).toEqual([1, 1, 2]);
  await server.close();
  await http.close();
});

test('repeats a request once if the server closes the connection', async () => {
  let closed = 0;
  const http = await httpOnSocket((request, response) => {
    if (request.url === '/never' || closed++ === 0) request.socket.destroy();
    else response.end(successBody('here'));
  });
  const server = new LxdServer({ endpoint: http.endpoint, maxBodyBytes: 1000 });
  expect(await server.get('/1.0', generousTimeout())).toBe('here');
  expect(codeOf(await server.get('/never', generousTimeout()).catch((error: unknown) => error))).toBe('connect');
  expect(http.requests).toEqual(['/1.0', '/1.0', '/never', '/never']);
  await server.close();
  await http.close();
});

test.each([
  [401, 'auth'],
  [403, 'forbidden'],
  [404, 'not_found'],
  [423, 'unavailable'],
  [500, 'unavailable'],
  [501, 'unsupported'],
  [503, 'unavailable'],
  [400, 'unavailable'],
  [409, 'protocol'],
])('status %i is %s, with LXD’s reason', async (status, code) => {
  const failure = await failureOf((_request, response) => {
    response.statusCode = status;
    response.end(errorBody(status, 'because'));
  });
  expect(failure).toEqual({ code, message: `/1.0: LXD answered ${status}: because` });
});

test('reports the port of core.metrics_address, which only has /1.0 and /1.0/metrics', async () => {
  const requestPath = (path: string, reason: string) =>
    failureOf(
      (_request, response) => response.writeHead(404).end(errorBody(404, reason)),
      generousTimeout(),
      10_000,
      path,
    );
  const message = expect.stringContaining('use the port of core.https_address');
  expect(await requestPath('/1.0/projects?recursion=1', 'not found')).toEqual({ code: 'not_found', message });
  for (const [path, reason] of [
    ['/1.0/warnings', 'not found'],
    ['/1.0/instances', 'Project not found'],
  ] as const)
    expect((await requestPath(path, reason)).message).toBe(`${path}: LXD answered 404: ${reason}`);
});

test.each([
  ['HTML', '<html>hello</html>'],
  ['nothing', ''],
  ['cut JSON', successBody({ a: 1 }).slice(0, -3)],
  ['binary', '\u0000\u0001\u0002'],
  ['other JSON', '[]'],
  ['null', 'null'],
])('rejects a response that is not from LXD: %s', async (_name, body) => {
  const { code, message } = await failureOf((_request, response) => response.end(body));
  expect(code).toBe('protocol');
  expect(message).toMatch(/is it LXD\?|not in the format of LXD/);
});

test('rejects a response above the size limit', async () => {
  const failure = await failureOf((_request, response) => response.end(successBody('x'.repeat(50_000))));
  expect(failure).toEqual({ code: 'too_large', message: expect.stringContaining('exceeds 10000 bytes') });
});

test('a server that is silent, or stops in the middle of a response, is a timeout', async () => {
  const silent = await failureOf(() => undefined, AbortSignal.timeout(50));
  expect(silent).toEqual({ code: 'timeout', message: expect.stringContaining('/1.0 timed out') });
  const slowError = await failureOf((_request, response) => response.write('{"type":'), AbortSignal.timeout(50));
  expect(slowError.code).toBe('timeout');
});

test('a connection that closes in the middle of a response is a connection error', async () => {
  const failure = await failureOf((request, response) => {
    response.setHeader('content-length', 1000);
    response.write('{"type":"sync"');
    setImmediate(() => request.socket.destroy());
  });
  expect(failure.code).toBe('connect');
});

test('a missing server is a connection error that names the endpoint', async () => {
  const server = new LxdServer({ endpoint: 'unix:///nonexistent/socket', maxBodyBytes: 1000 });
  const failure = await server.get('/1.0', generousTimeout()).catch((error: unknown) => error);
  expect(codeOf(failure)).toBe('connect');
  expect((failure as Error).message).toContain('unix:///nonexistent/socket');
  await server.close();
});

test.each([
  ['an hour ahead', (now: number) => new Date(now + 3_600_000).toUTCString(), 3600],
  ['garbage', () => 'soon', undefined],
])('the description of a server contains its release and clock: %s', async (_name, dateOf, expected) => {
  const info = { auth: 'trusted', api_extensions: [], environment: { server: 'lxd', server_version: '5.0.2' } };
  const http = await httpOnSocket((_request, response) => {
    response.writeHead(200, { date: dateOf(Date.now()) }).end(successBody(info));
  });
  const server = new LxdServer({ endpoint: http.endpoint, maxBodyBytes: 10_000 });
  const description = await server.getServerInfo(generousTimeout());
  expect(description.info).toEqual(info);
  if (expected === undefined) expect(description.clockOffsetSeconds).toBeUndefined();
  else expect(Math.abs((description.clockOffsetSeconds ?? 0) - expected)).toBeLessThan(30);
  await server.close();
  await http.close();
});
