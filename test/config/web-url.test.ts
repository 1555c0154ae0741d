import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { inspect } from 'node:util';
import pino from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { App } from '../../src/app.ts';
import { fingerprintOf } from '../../src/config/fingerprint.ts';
import { configSchema } from '../../src/config/schema.ts';
import { webUrl } from '../../src/config/web-url.ts';
import { buildServer } from '../../src/http/server.ts';
import { HttpClient } from '../../src/protocols/http/client.ts';
import { sources } from '../../src/sources/index.ts';
import { eventually, generousTimeout } from '../support/eventually.ts';

const basic = (login: string) => `Basic ${btoa(login)}`;

test.each([
  ['http://me:sesame@host:9090', 'http://host:9090', basic('me:sesame')],
  ['https://me:sesame%2F@x@host/a/', 'https://host/a/', basic('me:sesame/@x')],
  ['http://me:100%sesame@[::1]:1', 'http://[::1]:1', basic('me:100%sesame')],
  ['http://sesame@host', 'http://host', basic('sesame:')],
  ['host:1/@a?token=sesame&user=a@b#sesame', 'http://host:1/@a', undefined],
  ['http://HOST:80/', 'http://HOST:80/', undefined],
])('%s prints as %s', (text, shown, authorization) => {
  const url = webUrl().parse(text);
  expect([`${url}`, JSON.stringify(url), url.authorization?.()]).toEqual([shown, `"${shown}"`, authorization]);
  expect(inspect(url)).not.toContain('sesame');
});

test.each(['12/sesame', '#sesame', '1?sesame', 'x/sesame='])('the password %s needs to be encoded', (password) => {
  const message = webUrl().safeParse(`http://me:${password}@host`).error?.message;
  expect(message).toContain('%2F');
  expect(message).not.toContain('sesame');
});

test('a reload notices a new password', () => {
  const [before, after] = ['a', 'b'].map((word) => fingerprintOf({ url: webUrl().parse(`http://me:${word}@host`) }));
  expect(after).not.toBe(before);
});

test('addresses that cannot have a login lose it', () => {
  const address = 'https://me:sesame@127.0.0.1:8443';
  const bmc = { targets: [{ member: 'a', address, user: 'me', password_file: 'file' }] };
  expect(JSON.stringify(configSchema(sources).parse({ sources: { bmc } }))).not.toContain('sesame');
});

/** Records requests, and answers them with a redirect or not at all. */
async function startProxy(failure: string) {
  const requests: string[] = [];
  const proxy = createServer(({ headers, url }, response) => {
    requests.push(`${url} ${headers.authorization}`);
    if (failure === 'redirect') response.writeHead(301, { location: `https://127.0.0.1${url}` }).end();
    else response.destroy();
  });
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void proxy.close());
  const { port } = proxy.address() as AddressInfo;
  return { requests, urlOf: (path: string) => `http://me:sesame@127.0.0.1:${port}/${path}?token=sesame` };
}

test('the keys for a login take precedence over the URL', async () => {
  const { requests, urlOf } = await startProxy('redirect');
  const url = webUrl().parse(urlOf('a'));
  const http = new HttpClient({ endpoint: url.origin, maxBodyBytes: 1, authorization: () => 'Bearer key' });
  await http.request({ url, path: url.path, signal: generousTimeout() });
  await http.close();
  expect(requests).toEqual(['/a?token=sesame Bearer key']);
});

test.each(['redirect', 'reset'])('login and query are sent, and shown nowhere after a %s', async (failure) => {
  const { requests, urlOf } = await startProxy(failure);
  const config = configSchema(sources).parse({
    links: Object.fromEntries(['rackwatch', 'grafana', 'prometheus', 'alertmanager'].map((key) => [key, urlOf(key)])),
    sources: {
      ceph: { managers: [urlOf('ceph')], exporters: [urlOf('exporter')] },
      haproxy: { servers: [{ name: 'lb', metrics: urlOf('haproxy') }] },
      nginx: { servers: [{ name: 'www', url: urlOf('nginx') }] },
    },
  });
  const texts: string[] = [];
  const app = new App({ config, sources, insights: [], log: pino({}, { write: (line) => texts.push(line) }) });
  const server = buildServer(app);
  onTestFinished(() => server.close().then(() => app.close()));
  await app.delivery.read();
  expect(texts.join()).toContain('query to Alertmanager failed');
  for (const path of ['/metrics', '/', '/history', '/storage', '/monitoring', '/config', '/api/verdict'])
    texts.push((await server.inject(path)).body);
  for (const name of ['ceph', 'haproxy', 'nginx', 'prometheus', 'alertmanager'])
    await eventually(() => expect(requests.join('\n')).toMatch(RegExp(`/${name}.*token=sesame ${basic('me:sesame')}`)));
  expect(texts.join()).toContain('/grafana/d/');
  expect(texts.filter((text) => text.includes('sesame'))).toEqual([]);
});
