import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { HttpTextClient, type HttpTextOptions } from '../../../../src/protocols/ceph/manager/http-text.ts';
import { Managers } from '../../../../src/protocols/ceph/manager/managers.ts';
import { basic } from '../../../../src/protocols/http/authorization.ts';
import { WebUrl } from '../../../../src/protocols/http/web-url.ts';
import { createIdentity } from '../../../../src/self-signed.ts';
import { generousTimeout } from '../../../support/eventually.ts';
import { startFakeManager } from '../../../support/fakes/ceph-manager.ts';

const body = '# TYPE ceph_health_status gauge\nceph_health_status 0.0\n';

const closers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

async function readManager(url: string, access: HttpTextOptions = {}) {
  const http = new HttpTextClient(access);
  closers.push(() => http.close());
  const [answer] = await new Managers([new WebUrl(url)], http.fetch).read(generousTimeout(), 0, false);
  return answer;
}

test.each([
  [401, 'auth', 'it requires a user and a password (401)'],
  [403, 'forbidden', 'access denied (403)'],
  [404, 'not_found', 'page not found (404)'],
  [500, 'unavailable', 'status 500'],
])('status %d has its own message', async (status, code, cause) => {
  const { close, url } = await startFakeManager({ kind: 'status', status });
  closers.push(close);
  expect(await readManager(url)).toEqual({ manager: url, state: 'unavailable', code, cause });
});

test('reports that collecting takes longer than scrape_interval, and how to change it', async () => {
  const message =
    'Gathering data took 21.40 seconds, metrics are stale for 6.40 seconds, returning &quot;service unavailable&quot;.';
  const { close, url } = await startFakeManager({ kind: 'status', status: 503, text: message });
  closers.push(close);
  expect(await readManager(url)).toMatchObject({
    cause: expect.stringMatching(/^collecting takes 21\.40 s.*scrape_interval/),
  });
});

/**
 * A manager behind TLS with a self-signed certificate, like that of cephadm's secured monitoring stack. It
 * requires a client certificate if `ca` is set.
 */
async function startSecured(options: {
  readonly ca?: string;
  readonly authorization?: string;
  readonly hosts?: string[];
}) {
  const { authorization, ca, hosts = ['127.0.0.1'] } = options;
  const { certificate, key } = await createIdentity({ commonName: 'manager', usage: 'server', hosts });
  const clientCertificates = ca === undefined ? {} : { ca, requestCert: true, rejectUnauthorized: true };
  const server = createServer({ cert: certificate, key, ...clientCertificates }, (request, response) => {
    const isAuthorized = authorization === undefined || request.headers.authorization === authorization;
    response.writeHead(isAuthorized ? 200 : 401).end(isAuthorized ? body : '');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  closers.push(() => new Promise<void>((resolve) => server.close(() => resolve())));
  return { url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`, certificate };
}

test('reports a self-signed certificate, with the setting that accepts it', async () => {
  const { certificate, url } = await startSecured({});
  const cause = 'its certificate is self-signed: set ca_file or server_fingerprint';
  expect(await readManager(url)).toMatchObject({ state: 'unavailable', code: 'tls', cause });
  expect(await readManager(url, { ca: certificate })).toMatchObject({ state: 'active' });
});

test('reports a certificate for another name', async () => {
  const { certificate, url } = await startSecured({ hosts: ['192.0.2.7'] });
  const cause = 'its certificate is for another name';
  expect(await readManager(url, { ca: certificate })).toMatchObject({ state: 'unavailable', code: 'tls', cause });
});

test('reads a secured manager with a CA, a password and a client certificate', async () => {
  const identity = await createIdentity({ commonName: 'rackwatch', usage: 'client' });
  const authorization = basic('rackwatch', 'secret');
  const { certificate: ca, url } = await startSecured({ ca: identity.certificate, authorization });
  expect(await readManager(url, { ca })).toMatchObject({ state: 'unavailable' });
  const cause = 'it requires a user and a password (401)';
  expect(await readManager(url, { ca, identity })).toMatchObject({ state: 'unavailable', code: 'auth', cause });
  expect(await readManager(url, { ca, identity, authorization: () => authorization })).toMatchObject({
    state: 'active',
  });
});

test('reports an https:// URL of a manager that does not use TLS', async () => {
  const { close, url } = await startFakeManager({ kind: 'standby' });
  closers.push(close);
  const answer = await readManager(url.replace('http:', 'https:'));
  expect(answer).toMatchObject({ state: 'unavailable', cause: 'it does not use TLS on this port: use http://' });
});
