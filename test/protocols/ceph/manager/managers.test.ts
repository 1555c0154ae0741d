import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { HttpTextClient } from '../../../../src/protocols/ceph/manager/http-text.ts';
import { Managers } from '../../../../src/protocols/ceph/manager/managers.ts';
import { WebUrl } from '../../../../src/protocols/http/web-url.ts';
import { generousTimeout } from '../../../support/eventually.ts';
import { type FakeManager, type ManagerBehaviour, startFakeManager } from '../../../support/fakes/ceph-manager.ts';

const body =
  '\n# HELP ceph_health_status Cluster health status\nceph_health_status 0.0\nceph_osd_up{ceph_daemon="osd.0"} 1.0\n';

const closers: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0)) await close();
});

async function startManagers(...behaviours: ManagerBehaviour[]): Promise<FakeManager[]> {
  const managers = await Promise.all(behaviours.map(startFakeManager));
  closers.push(...managers.map((manager) => manager.close));
  return managers;
}

async function readManagers(urls: readonly string[], timeoutMs = 10_000) {
  const http = new HttpTextClient();
  closers.push(() => http.close());
  const managers = urls.map((url) => new WebUrl(url));
  const answers = await new Managers(managers, http.fetch).read(AbortSignal.timeout(timeoutMs), 0, false);
  return answers.map(({ manager: _, ...answer }) => answer);
}

test.each<[string, ManagerBehaviour, object]>([
  [
    'serves metrics',
    { kind: 'active', body },
    { state: 'active', body: Buffer.from(body), clockOffsetSeconds: expect.any(Number) },
  ],
  ['answers 200 and nothing', { kind: 'standby' }, { state: 'standby' }],
  ['redirects to another host', { kind: 'redirect', to: 'http://192.0.2.1:9283/' }, { state: 'standby' }],
  [
    'redirects to itself',
    { kind: 'redirect', to: 'https://127.0.0.1:9283/metrics' },
    {
      state: 'unavailable',
      code: 'protocol',
      cause: 'it redirects to https://127.0.0.1:9283/metrics (303): configure that address',
    },
  ],
  ['answers 503', { kind: 'starting' }, { state: 'unavailable', code: 'unavailable', cause: 'status 503' }],
  [
    'answers HTML',
    { kind: 'html' },
    { state: 'unavailable', code: 'protocol', cause: 'not the metrics of a Ceph cluster: HTML' },
  ],
  [
    'sends half of its page',
    { kind: 'cut', body },
    { state: 'unavailable', code: 'protocol', cause: expect.any(String) },
  ],
  [
    'serves something else',
    { kind: 'active', body: 'up 1\n' },
    { state: 'unavailable', code: 'protocol', cause: 'not the metrics of a Ceph cluster' },
  ],
  [
    'ends in the middle of a line',
    { kind: 'active', body: body.slice(0, -3) },
    { state: 'unavailable', code: 'protocol', cause: 'the response is truncated' },
  ],
])('a manager that %s', async (_, behaviour, answer) => {
  const [manager] = await startManagers(behaviour);
  expect(await readManagers([manager?.url ?? ''])).toEqual([answer]);
});

test('a manager that hangs is unavailable after the timeout', async () => {
  const [manager] = await startManagers({ kind: 'hang' });
  expect(await readManagers([manager?.url ?? ''], 200)).toEqual([
    { state: 'unavailable', code: 'timeout', cause: expect.stringContaining('timed out') },
  ]);
});

test('a manager without a listener is unavailable', async () => {
  const [manager] = await startManagers({ kind: 'standby' });
  await manager?.close();
  expect(await readManagers([manager?.url ?? ''])).toEqual([
    { state: 'unavailable', code: 'connect', cause: expect.stringContaining('ECONNREFUSED') },
  ]);
});

test('a hanging manager does not delay the active one', async () => {
  const managers = await startManagers({ kind: 'hang' }, { kind: 'active', body }, { kind: 'standby' });
  const answers = await readManagers(
    managers.map(({ url }) => url),
    60_000,
  );
  expect(answers.map(({ state }) => state)).toEqual(['unavailable', 'active', 'standby']);
});

test('requests the path of the URL unchanged', async () => {
  const paths: string[] = [];
  const server = createServer(({ url }, response) => {
    paths.push(url ?? '');
    response.end(body);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  closers.push(async () => void server.close());
  await readManagers([base, `${base}/`, `${base}/ceph/metrics`]);
  expect(paths.sort()).toEqual(['/ceph/metrics', '/metrics', '/metrics']);
});

test('rejects an endless page at the size limit', async () => {
  const server = createServer((_, response) => {
    // After the client has disconnected, writes fail immediately in Node 26, and would block the event loop.
    const write = (error?: Error | null) => void (error || response.write('ceph_health_status 0\n'.repeat(500), write));
    write();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const http = new HttpTextClient({ maxBodyBytes: 100_000 });
  closers.push(
    () => http.close(),
    async () => void server.close(),
  );
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/metrics`;
  await expect(http.fetch(new WebUrl(url), generousTimeout())).rejects.toMatchObject({ code: 'too_large' });
});

test('returns the clock offset of the active manager in seconds', async () => {
  const server = createServer((_request, response) => {
    const date = new Date(Date.now() + 3_600_000).toUTCString();
    response.writeHead(200, { 'content-type': 'text/plain', date }).end(body);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  closers.push(async () => void server.close());
  const [answer] = await readManagers([`http://127.0.0.1:${(server.address() as AddressInfo).port}`]);
  const offset = (answer as { clockOffsetSeconds: number }).clockOffsetSeconds;
  expect(Math.abs(offset - 3600)).toBeLessThan(30);
});

test('a standby is read once a minute, unless the active manager does not answer or refreshStandbys is set', async () => {
  const [active, standby] = (await startManagers({ kind: 'active', body }, { kind: 'standby' })) as [
    FakeManager,
    FakeManager,
  ];
  const http = new HttpTextClient();
  closers.push(() => http.close());
  const managers = new Managers([new WebUrl(active.url), new WebUrl(standby.url)], http.fetch);
  /** Responses, and whether the standby was read for them. */
  const read = async (seconds: number, refreshStandbys = false) => {
    const before = standby.requests;
    const answers = await managers.read(generousTimeout(), seconds * 1000, refreshStandbys);
    return [...answers.map(({ state }) => state), standby.requests > before];
  };
  expect(await read(0)).toEqual(['active', 'standby', true]);
  expect([await read(15), await read(45)]).toEqual(Array(2).fill(['active', 'standby', false]));
  expect(await read(60)).toEqual(['active', 'standby', true]);
  expect(await read(75, true)).toEqual(['active', 'standby', true]);
  active.behave({ kind: 'starting' });
  standby.behave({ kind: 'active', body });
  expect(await read(90)).toEqual(['unavailable', 'active', true]);
});
