import { createServer, type IncomingHttpHeaders, type RequestListener } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createIdentity } from '../../../src/self-signed.ts';
import { startSimulatedTime, stopSimulatedTime } from '../../support/scenarios/simulated-time.ts';
import { fileWith, networkOf, openProbes } from './probing.ts';

beforeEach(startSimulatedTime);
afterEach(stopSimulatedTime);

const [HTTP, HTTPS] = ['http://site.example', 'https://site.example'];

/** The ports that end with 443 have TLS. */
async function openSite(answer: RequestListener, keys: object = {}, validDays = 90) {
  const { certificate: cert, key } = await createIdentity({
    commonName: 'site',
    usage: 'server',
    hosts: ['site.example'],
    ageDays: 9,
    validDays,
  });
  const requests: IncomingHttpHeaders[] = [];
  const listener: RequestListener = (request, response) => {
    requests.push({ ...request.headers, path: request.url });
    answer(request, response);
  };
  const plain = await networkOf(createServer(listener));
  const secure = await networkOf(createHttpsServer({ cert, key }, listener));
  const addresses: string[] = [];
  const connect = (address: string, port: number) => {
    addresses.push(`${address}:${port}`);
    return (port % 1000 === 443 ? secure : plain).connect(address, port);
  };
  const round = openProbes({ ...plain, connect }, { targets: [{ url: HTTP, ca_file: fileWith(cert), ...keys }] });
  return { addresses, requests, round };
}

const redirect =
  (location: string, status = 200, cookies: string[] = []): RequestListener =>
  ({ url }, response) => {
    if (url?.startsWith('/app')) response.writeHead(status).end('Welcome');
    else response.writeHead(302, { location, 'set-cookie': cookies }).end();
  };

test.each([
  ['/app', 200, { text: 'Welcome', status: 200 }, undefined],
  ['/app', 502, {}, 'redirects to a URL that returns 502'],
  ['//SITE.example:81/app', 404, {}, 'redirects to a URL that returns 404'],
  ['/app', 401, {}, undefined],
  ['/app', 403, {}, undefined],
  ['/app', 401, { url: `${HTTP}/app` }, 'returns 401'],
  ['/app', 401, { status: 200 }, 'redirects to a URL that returns 401'],
  ['/app', 502, { status: [200, 302] }, undefined],
  ['/', 200, {}, 'redirects to a URL that still redirects after 10 steps, as in a loop'],
  ['//other.example/app', 200, { text: 'Welcome' }, 'returns 302 to another host without the expected text'],
])('a redirect to %s, which returns %i, with %j', async (location, status, keys, reason) => {
  const { round } = await openSite(redirect(location, status), keys);
  expect((await round()).failure?.reason).toBe(reason);
});

test.each(['//www.site.example/app', 'http://site.example@other.example/app', 'ftp://site.example/app', 'http://['])(
  'a redirect to %s passes untested',
  async (location) => {
    const { requests, round } = await openSite(redirect(location, 502));
    expect(await round()).toMatchObject({ failure: undefined, status: 302, redirectsElsewhere: true });
    expect(requests).toHaveLength(1);
  },
);

test('an upgrade stays at the configured address, and its certificate is verified', async () => {
  const { addresses, round } = await openSite(redirect(`${HTTPS}/app`), { address: '192.0.2.9' }, -1);
  expect(await round()).toMatchObject({
    failure: { step: 'certificate', reason: 'redirects to a URL that has an expired certificate' },
    certificate: { subject: 'site' },
  });
  expect(new Set(addresses)).toEqual(new Set(['192.0.2.9:80', '192.0.2.9:443']));
});

test.each([
  [HTTP, HTTP, true],
  [HTTP, HTTPS, true],
  [HTTPS, HTTPS, true],
  [HTTPS, HTTP, false],
  [HTTP, `${HTTP}:81`, false],
  [HTTP, `${HTTPS}:8443`, false],
  [HTTPS, `${HTTPS}:8443`, false],
])('login and headers go from %s to %s: %s', async (from, to, areSent) => {
  const keys = { url: `${from.replace('//', '//me:pass@')}/?key=1`, headers_file: fileWith('X-Key: 1\nCookie: a=1') };
  const { requests, round } = await openSite(redirect(`${to}/app`), keys);
  await round();
  const { authorization, cookie, path, 'x-key': key } = requests[1] ?? {};
  expect(path).toBe('/app');
  expect([authorization, cookie, key].filter(Boolean)).toEqual(areSent ? ['Basic bWU6cGFzcw==', 'a=1', '1'] : []);
});

test('cookies last for one attempt, and their attributes apply', async () => {
  const cookies = [
    'a=1',
    'a=2=; HttpOnly',
    'b=1; Secure',
    'c=1; Path=/other',
    'd=1',
    'd=; Max-Age=0',
    'e=1; path=/app',
  ];
  const { requests, round } = await openSite(redirect('/app', 200, cookies));
  await round();
  await round();
  expect(requests.map(({ cookie }) => cookie)).toEqual([undefined, 'e=1; a=2=', undefined, 'e=1; a=2=']);
});

test('all redirects share the time of one attempt', async () => {
  const { round } = await openSite((request, response) => setTimeout(redirect('/app'), 3000, request, response));
  expect((await round()).failure).toMatchObject({ step: 'processing', isTimeout: true });
});
