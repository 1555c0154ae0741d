import { writeFileSync } from 'node:fs';
import { Agent, get } from 'node:https';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { connect } from 'node:tls';
import bcrypt from 'bcryptjs';
import pino from 'pino';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { buildServer } from '../../../src/http/server.ts';
import { checkWebConfig, loadWebConfig } from '../../../src/http/web-config.ts';
import { parseSubjectAltNames } from '../../../src/http/web-tls.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { appOf } from '../../http/fake-source.ts';
import { until } from '../../support/eventually.ts';
import { temporaryFile } from '../../support/temporary.ts';

function fileOf(text: string): string {
  const file = temporaryFile('web.yml');
  writeFileSync(file, text);
  return file;
}

const basic = (user: string, password: string) => ({
  authorization: `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`,
});

test('basic authentication protects every route', async () => {
  const web = loadWebConfig(fileOf(`basic_auth_users:\n  prom: ${bcrypt.hashSync('pass:word', 4)}\n`));
  const app = appOf();
  const server = buildServer(app, web);
  const status = async (url: string, headers = {}) => (await server.inject({ url, headers })).statusCode;
  for (const url of ['/metrics', '/', '/config', '/-/healthy', '/nope']) expect(await status(url), url).toBe(401);
  expect((await server.inject('/metrics')).headers['www-authenticate']).toBe('Basic');
  expect(await status('/metrics', basic('prom', 'pass:word'))).toBe(200);
  expect(await status('/metrics', basic('prom', 'pass:word')), 'remembered').toBe(200);
  expect(await status('/metrics', basic('prom', 'wrong'))).toBe(401);
  expect(await status('/metrics', basic('nobody', 'nobody'))).toBe(401);
  expect(await status('/metrics', { authorization: 'Basic !!!' })).toBe(401);
  expect(await status('/metrics', { authorization: 'Bearer x' })).toBe(401);
  await app.close();
});

test('the login of Prometheus only reads metrics, discovery and health', async () => {
  const app = appOf();
  const web = loadWebConfig(fileOf(`basic_auth_users:\n  rackwatch-metrics: ${bcrypt.hashSync('secret', 4)}\n`));
  const server = buildServer(app, web);
  const ask = (url: string, method: 'GET' | 'POST' = 'GET') =>
    server.inject({ method, url, headers: basic('rackwatch-metrics', 'secret') });
  const allowed = [
    '/metrics',
    '/probe?source=fake&target=192.0.2.1',
    '/service-discovery/fake',
    '/-/healthy',
    '/-/ready',
  ];
  for (const url of allowed) expect((await ask(url)).statusCode, url).toBe(200);
  const refused = { statusCode: 403, body: expect.stringContaining('can only read metrics') };
  for (const url of ['/', '/config', '/api/verdict', '/api/preflight', '/live', '/instances', '/metrics/../config'])
    expect(await ask(url), url).toMatchObject(refused);
  for (const url of ['/accept', '/-/reload', '/metrics']) expect(await ask(url, 'POST'), url).toMatchObject(refused);
  await app.close();
});

test.each(['conf', 'authority', 'certificate', 'env'])('check accepts the user %s, which is also a key', (user) => {
  const file = fileOf(`basic_auth_users:\n  ${user}: ${bcrypt.hashSync('secret', 4)}\n`);
  expect(checkWebConfig(file)).toEqual({ problems: [], warnings: [] });
});

test('empty sections are the same as missing ones', () => {
  const sections = 'tls_server_config:\n  # cert_file: web.crt\nhttp_server_config:\nrate_limit:\nbasic_auth_users:\n';
  expect(loadWebConfig(fileOf(sections))).toMatchObject({ headers: {}, users: new Map() });
  expect(checkWebConfig(fileOf(sections))).toEqual({ problems: [], warnings: [] });
  expect(loadWebConfig(fileOf('http_server_config:\n  headers:\n'))).toMatchObject({ headers: {} });
});

test.each(['', '\n', '# basic_auth_users:\n', 'null\n', '---\n', '~'])('the empty file %j is an error', (text) => {
  const file = fileOf(text);
  for (const read of [loadWebConfig, checkWebConfig]) expect(() => read(file)).toThrow(`${file} is empty`);
});

test('adds headers to every response', async () => {
  const web = loadWebConfig(fileOf('http_server_config:\n  headers:\n    X-Frame-Options: deny\n'));
  const app = appOf();
  const response = await buildServer(app, web).inject('/nope');
  expect(response.headers['x-frame-options']).toBe('deny');
  await app.close();
});

test.each([
  [
    'a password instead of its hash',
    'basic_auth_users:\n  prom: secret\n',
    ':2:9: basic_auth_users.prom: not a bcrypt hash',
  ],
  ['an unknown key', 'tls: {}\n', ':1:1: tls: unknown key'],
  ['a certificate without key', 'tls_server_config:\n  cert_file: a\n', ':1:1: tls_server_config.key_file: missing'],
])('%s is an error that names the line', (_name, text, message) => {
  const file = fileOf(text);
  expect(() => loadWebConfig(file)).toThrow(`${file}${message}`);
});

const names = ['server', 'client', 'stranger'] as const;

/** Certificates of the server, of a trusted client, and of another client. */
async function identities() {
  const folder = dirname(temporaryFile('x'));
  const made = names.map(async (name) => {
    const identity = await createIdentity({
      commonName: name,
      usage: name === 'server' ? 'server' : 'client',
      hosts: ['127.0.0.1', `${name}.example`, '2001:db8::1'],
    });
    writeFileSync(join(folder, `${name}.crt`), identity.certificate);
    writeFileSync(join(folder, `${name}.key`), identity.key);
    return [name, { cert: identity.certificate, key: identity.key }] as const;
  });
  return { folder, ...Object.fromEntries(await Promise.all(made)) } as { folder: string } & Record<
    (typeof names)[number],
    { cert: string; key: string }
  >;
}

const identity = await identities();

/** Result for each client with this configuration: a status, or `refused`. */
async function answers(tls: object, clients: Readonly<Record<string, object>>) {
  const file = join(identity.folder, `web-${Math.random()}.yml`);
  writeFileSync(file, stringify({ tls_server_config: { cert_file: 'server.crt', key_file: 'server.key', ...tls } }));
  const app = appOf();
  const server = buildServer(app, loadWebConfig(file));
  await server.listen({ port: 0, host: '127.0.0.1' });
  const { port } = server.server.address() as AddressInfo;
  const entries = Object.entries(clients).map(async ([name, options]) => [name, await ask(port, options)] as const);
  const all = Object.fromEntries(await Promise.all(entries));
  await server.close();
  await app.close();
  return all;
}

function ask(port: number, options: object, headers = {}): Promise<number | string> {
  return new Promise((resolve) => {
    const url = { host: '127.0.0.1', port, path: '/-/healthy', rejectUnauthorized: false, agent: false, headers };
    const request = get({ ...url, ...options }, (response) => {
      response.resume();
      resolve(response.statusCode ?? 0);
    });
    request.on('error', () => resolve('refused'));
  });
}

const clients = { none: {}, stranger: identity.stranger, known: identity.client };
const ca = { client_ca_file: 'client.crt' };

test.each([
  [{ client_auth_type: 'NoClientCert' }, { none: 200, stranger: 200, known: 200 }],
  [{ client_auth_type: 'RequestClientCert' }, { none: 200, stranger: 200, known: 200 }],
  [
    { client_auth_type: 'RequestClientCert', ...ca },
    { none: 200, stranger: 200, known: 200 },
  ],
  [{ client_auth_type: 'RequireAnyClientCert' }, { none: 'refused', stranger: 200, known: 200 }],
  [{ client_auth_type: 'RequireClientCert' }, { none: 'refused', stranger: 200, known: 200 }],
  [
    { client_auth_type: 'VerifyClientCertIfGiven', ...ca },
    { none: 200, stranger: 'refused', known: 200 },
  ],
  [
    { client_auth_type: 'RequireAndVerifyClientCert', ...ca },
    { none: 'refused', stranger: 'refused', known: 200 },
  ],
  // Without `client_ca_file`, only certificates of public CAs are valid.
  [{ client_auth_type: 'RequireAndVerifyClientCert' }, { none: 'refused', stranger: 'refused', known: 'refused' }],
  [{ client_auth_type: 'VerifyClientCertIfGiven' }, { none: 200, stranger: 'refused', known: 'refused' }],
  [
    { client_auth_type: 'RequireAnyClientCert', client_allowed_sans: ['stranger.example'] },
    { none: 'refused', stranger: 200, known: 'refused' },
  ],
  [
    { client_auth_type: 'RequireAndVerifyClientCert', ...ca, client_allowed_sans: ['stranger.example', '192.0.2.1'] },
    { none: 'refused', stranger: 'refused', known: 'refused' },
  ],
  [
    { client_auth_type: 'RequireAndVerifyClientCert', ...ca, client_allowed_sans: ['2001:DB8:0::1'] },
    { none: 'refused', stranger: 'refused', known: 200 },
  ],
  [
    { client_auth_type: 'RequireAndVerifyClientCert', ...ca, client_allowed_sans: ['127.0.0.1'] },
    { none: 'refused', stranger: 'refused', known: 200 },
  ],
])('%j accepts the clients %j', async (tls, expected) => {
  expect(await answers(tls, clients)).toEqual(expected);
});

test('the file can contain certificates', async () => {
  const inline = { cert: identity.server.cert, key: identity.server.key, client_ca: identity.client.cert };
  const file = fileOf(stringify({ tls_server_config: { ...inline, client_auth_type: 'RequireAndVerifyClientCert' } }));
  expect(loadWebConfig(file).tls).toMatchObject({ cert: identity.server.cert, ca: identity.client.cert });
});

test('uses the versions, ciphers and curves of the file', async () => {
  const at = (minVersion: string, maxVersion = minVersion) => ({
    minVersion,
    maxVersion,
    ciphers: 'DEFAULT:@SECLEVEL=0',
  });
  const byVersion = { old: at('TLSv1', 'TLSv1.1'), tls12: at('TLSv1.2'), tls13: at('TLSv1.3') };
  expect(await answers({}, byVersion)).toEqual({ old: 'refused', tls12: 200, tls13: 200 });
  expect(await answers({ min_version: 'TLS13' }, byVersion)).toEqual({ old: 'refused', tls12: 'refused', tls13: 200 });
  expect(await answers({ max_version: 'TLS12' }, byVersion)).toEqual({ old: 'refused', tls12: 200, tls13: 'refused' });
  const chosen = { cipher_suites: ['TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256'], curve_preferences: ['CurveP384'] };
  const by12 = { maxVersion: 'TLSv1.2' };
  const offered = {
    chosen: { ...by12, ciphers: 'ECDHE-ECDSA-AES128-GCM-SHA256', ecdhCurve: 'P-384' },
    other: { ...by12, ciphers: 'ECDHE-ECDSA-AES256-GCM-SHA384', ecdhCurve: 'P-384' },
    curve: { ...by12, ciphers: 'ECDHE-ECDSA-AES128-GCM-SHA256', ecdhCurve: 'P-256' },
    tls13: { minVersion: 'TLSv1.3' },
  };
  expect(await answers(chosen, offered)).toMatchObject({ chosen: 200, other: 'refused', curve: 'refused', tls13: 200 });
});

test('compares the names of a certificate exactly', () => {
  expect(parseSubjectAltNames('DNS:a.example, IP Address:192.0.2.1, email:x@y, URI:spiffe://z')).toEqual([
    'a.example',
    '192.0.2.1',
    'x@y',
    'spiffe://z',
  ]);
  expect(parseSubjectAltNames('DNS:"a, DNS:prom"')).toEqual(['a, DNS:prom']);
  expect(parseSubjectAltNames('')).toEqual([]);
});

test.each([
  [
    'client CAs without a policy',
    { tls_server_config: { cert: 'a', key: 'b', client_ca: 'c' } },
    'client certificates are not requested',
  ],
  [
    'names without client certificates',
    {
      tls_server_config: {
        cert: 'a',
        key: 'b',
        client_auth_type: 'VerifyClientCertIfGiven',
        client_allowed_sans: ['x'],
      },
    },
    'client_allowed_sans',
  ],
  ['both ways', { tls_server_config: { cert: 'a', cert_file: 'a', key: 'b' } }, 'are mutually exclusive'],
  ['no certificate', { tls_server_config: { cert: 'a', key: 'b' } }, 'cannot be used'],
  ['no file', { tls_server_config: { cert_file: 'nowhere', key_file: 'nowhere' } }, 'nowhere'],
  [
    'minimum version above the maximum',
    { tls_server_config: { cert: 'a', key: 'b', min_version: 'TLS13', max_version: 'TLS12' } },
    'older than min_version',
  ],
  ['an unknown cipher', { tls_server_config: { cert: 'a', key: 'b', cipher_suites: ['RC4'] } }, 'not a cipher suite'],
  [
    'a header with a line break',
    { http_server_config: { headers: { 'Content-Security-Policy': 'a\r\nX-B: c' } } },
    'not allowed in a header',
  ],
  ['a reserved header', { http_server_config: { headers: { Server: 'x' } } }, 'cannot be set'],
  ['a hash with an excessive cost', { basic_auth_users: { u: `$2y$31$${'a'.repeat(53)}` } }, 'the cost must be'],
  ['a duration', { rate_limit: { interval: 'often', burst: 1 } }, 'not a duration'],
])('rejects %s at startup', (_name, config, message) => {
  expect(() => loadWebConfig(fileOf(stringify(config)))).toThrow(message);
});

test('reloads users and certificates without a restart, and keeps the old ones if the new ones are invalid', async () => {
  const { folder } = identity;
  const file = join(folder, 'renewed.yml');
  const write = (password: string, name: string) =>
    writeFileSync(
      file,
      stringify({
        tls_server_config: { cert_file: `${name}.crt`, key_file: `${name}.key` },
        basic_auth_users: { prom: bcrypt.hashSync(password, 4) },
      }),
    );
  write('first', 'server');
  const app = appOf();
  const server = buildServer(app, loadWebConfig(file));
  await server.listen({ port: 0, host: '127.0.0.1' });
  const { port } = server.server.address() as AddressInfo;
  const status = (password: string) => ask(port, {}, basic('prom', password));
  expect([await status('first'), await status('second')]).toEqual([200, 401]);
  write('second', 'stranger');
  await until(async () => (await status('second')) === 200 || undefined, { what: 'the new password is right' });
  expect(await status('first')).toBe(401);
  await until(async () => (await shownName(port)) === 'stranger' || undefined, {
    what: 'the new certificate is shown',
  });
  writeFileSync(file, 'basic_auth_users: { prom: secret }\n');
  await until(async () => (await status('wrong')) === 401 || undefined, { what: 'the broken file is not used' });
  expect(await status('second')).toBe(200);
  await server.close();
  await app.close();
});

test('logs removed protection, but not an unchanged or empty file', async () => {
  const { folder } = identity;
  const file = join(folder, 'changed.yml');
  const write = (config: object) => writeFileSync(file, stringify(config));
  const tls = { tls_server_config: { cert_file: 'server.crt', key_file: 'server.key' } };
  write({ ...tls, basic_auth_users: { prom: bcrypt.hashSync('secret', 4) } });
  const lines: string[] = [];
  const app = appOf({ log: pino({ level: 'warn' }, { write: (line: string) => void lines.push(line) }) });
  const server = buildServer(app, loadWebConfig(file));
  await server.listen({ port: 0, host: '127.0.0.1' });
  const { port } = server.server.address() as AddressInfo;
  const isLogged = (text: string) => async () => {
    await ask(port, {}, basic('prom', 'secret'));
    return lines.some((line) => line.includes(text)) || undefined;
  };
  writeFileSync(file, '');
  await until(isLogged('is empty'), { what: 'the empty file is logged' });
  expect(await ask(port, {}, basic('prom', 'wrong'))).toBe(401);
  write({});
  await until(isLogged('TLS stays on'), { what: 'the removal of TLS is logged' });
  expect(lines.filter((line) => line.includes('no password is required'))).toHaveLength(1);
  expect(await ask(port, {})).toBe(200);
  await server.close();
  await app.close();
});

test('a connection without a certificate is refused once certificates have replaced the passwords', async () => {
  const file = join(identity.folder, 'replaced.yml');
  const tls = { cert_file: 'server.crt', key_file: 'server.key' };
  writeFileSync(file, stringify({ tls_server_config: tls, basic_auth_users: { prom: bcrypt.hashSync('secret', 4) } }));
  const app = appOf();
  const server = buildServer(app, loadWebConfig(file), true);
  await server.listen({ port: 0, host: '127.0.0.1' });
  const { port } = server.server.address() as AddressInfo;
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  expect(await ask(port, { agent })).toBe(401);
  const required = { ...tls, ...ca, client_auth_type: 'RequireAndVerifyClientCert' };
  writeFileSync(file, stringify({ tls_server_config: required }));
  const changedAnswer = async () => [await ask(port, { agent })].find((status) => status !== 401);
  expect(await until(changedAnswer, { what: 'the edit applies' })).toBe(403);
  expect(await ask(port, identity.client)).toBe(200);
  await server.close();
  await app.close();
});

function shownName(port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false }, () => {
      resolve(String(socket.getPeerCertificate().subject.CN));
      socket.destroy();
    });
    socket.on('error', () => resolve(undefined));
  });
}

test('handles at most three logins at a time and rejects further ones with a retry time', async () => {
  const web = loadWebConfig(fileOf(stringify({ basic_auth_users: { prom: bcrypt.hashSync('right', 11) } })));
  const app = appOf();
  const server = buildServer(app, web);
  const ask = async (password: string) =>
    (await server.inject({ url: '/metrics', headers: basic('prom', password) })).statusCode;
  expect(await ask('right')).toBe(200);
  const flood = Array.from({ length: 20 }, (_, i) => ask(`wrong ${i}`));
  expect(await ask('right'), 'a successful login is cached').toBe(200);
  const counts = (await Promise.all(flood)).map(String).sort();
  expect(counts).toEqual([...Array(3).fill('401'), ...Array(17).fill('429')]);
  await server.close();
  await app.close();
});

test('wrong logins of a client do not delay others, and are cached', async () => {
  const web = loadWebConfig(fileOf(stringify({ basic_auth_users: { prom: bcrypt.hashSync('right', 10) } })));
  const app = appOf();
  const server = buildServer(app, web);
  const order: string[] = [];
  const ask = async (password: string, remoteAddress: string) => {
    const { statusCode } = await server.inject({ url: '/-/healthy', headers: basic('prom', password), remoteAddress });
    order.push(`${password} ${statusCode}`);
    return statusCode;
  };
  const flood = Array.from({ length: 20 }, (_, i) => ask(`wrong ${i}`, '192.0.2.1'));
  expect(await ask('right', '192.0.2.2')).toBe(200);
  await Promise.all(flood);
  // One comparison was running, and one of the waiting ones may have started.
  expect(order.slice(0, order.indexOf('right 200')).filter((entry) => entry.endsWith('401')).length).toBeLessThan(3);
  const repeated = Array.from({ length: 20 }, () => ask('wrong 0', '192.0.2.1'));
  expect(new Set(await Promise.all(repeated))).toEqual(new Set([401]));
  await server.close();
  await app.close();
});

test('rejects requests above the rate limit', async () => {
  const web = loadWebConfig(fileOf('rate_limit: { interval: 1h, burst: 2 }\n'));
  const app = appOf();
  const server = buildServer(app, web);
  const statuses = [];
  for (let i = 0; i < 4; i++) statuses.push((await server.inject('/-/healthy')).statusCode);
  expect(statuses).toEqual([200, 200, 429, 429]);
  await server.close();
  await app.close();
});
