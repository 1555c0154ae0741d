import { rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type RequestListener } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { createServer as createTcpServer, Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Network } from '../../../src/protocols/probe/network.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import type { Protocol } from '../../../src/sources/probes/facts.ts';
import { configFile } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { startSimulatedTime, stopSimulatedTime } from '../../support/scenarios/simulated-time.ts';
import { fileWith, networkOf, openProbes, parseProbes } from './probing.ts';

beforeEach(startSimulatedTime);
afterEach(stopSimulatedTime);

const URL = 'http://site.example/';
const web = (listener: RequestListener) => networkOf(createServer(listener));
const tcp = (listener: (socket: Socket) => void) => networkOf(createTcpServer(listener));
const status = (code: number) => () =>
  web((_, response) => response.writeHead(code, { location: '/next' }).end('hello'));
const once = (network: Network, target: unknown) => openProbes(network, { targets: [target] })();
const failing = (code: string) => Object.assign(new Error(code), { code });

async function secure(options: object = {}, serverOptions: object = {}) {
  const { certificate: cert, key } = await createIdentity({
    commonName: 'site',
    usage: 'server',
    hosts: ['site.example'],
    validDays: 90,
    ...options,
  });
  const requests: IncomingMessage[] = [];
  const server = createHttpsServer({ cert, key, ...serverOptions }, (request, response) =>
    response.end(String(requests.push(request))),
  );
  return { network: await networkOf(server), ca_file: fileWith(cert), requests };
}

describe('a configured probe', () => {
  test('reports its phases, its status and the end of its chain', async () => {
    const { ca_file, network, requests } = await secure();
    const endsAt = Date.now() / 1000 + 90 * 86_400;
    const { page } = await once(network, { url: 'https://site.example/', ca_file });
    expect(page.value('rackwatch_probe_success', { probe: 'site.example' })).toBe(1);
    expect(page.labelValues('rackwatch_probe_phase_duration_seconds', 'phase').join()).toBe(
      'connect,processing,resolve,tls,transfer',
    );
    expect(page.value('rackwatch_probe_http_status_code')).toBe(200);
    expect(page.value('rackwatch_probe_chain_expiry_timestamp_seconds')).toBe(endsAt);
    expect(requests).toMatchObject([{ headers: { host: 'site.example' }, socket: { servername: 'site.example' } }]);
  });

  test.each([
    ['the expected redirect', status(302), { status: 302 }, undefined],
    ['an error', status(503), {}, 'status: returns 503'],
    ['the expected error', status(401), { status: [401, 403] }, undefined],
    ['another status', status(200), { status: 204 }, 'status: returns 200'],
    ['another text', status(200), { text: 'bye' }, 'text: returns 200 without the expected text'],
    [
      'a text in two chunks',
      () => web((_, out) => out.write('he', () => out.end('llo'))),
      { text: 'hello' },
      undefined,
    ],
    [
      'a text beyond the limit',
      () => web((_, out) => out.end(`${' '.repeat(2e6)}x`)),
      { text: 'x' },
      'text: returns 200 without the expected text',
    ],
    ['an endless body', () => web((_, out) => out.write(' '.repeat(1e5))), {}, undefined],
    ['half a body', () => web((_, out) => out.write('a')), {}, 'transfer: does not finish its response'],
    [
      'HTTP/1.0',
      () => tcp((socket) => socket.once('data', () => socket.end('HTTP/1.0 200 OK\r\n\r\nhi'))),
      {},
      undefined,
    ],
    ['silence', () => web(() => undefined), {}, 'processing: accepts connections, but does not answer'],
    [
      'a closed connection',
      () => tcp((socket) => socket.destroy()),
      {},
      'processing: closes the connection without an answer',
    ],
    [
      'another protocol',
      () => tcp((socket) => socket.write('220 <b>\r\n')),
      {},
      'processing: does not answer with valid HTTP',
    ],
    ['no TLS', status(200), { url: 'tls://site.example:993' }, 'tls: does not answer with TLS'],
    [
      'a stalled handshake',
      () => tcp(() => undefined),
      { url: 'https://site.example' },
      'tls: times out in the TLS handshake',
    ],
    ['an open port', () => tcp((socket) => socket.end()), { url: 'tcp://site.example:25' }, undefined],
  ])('with %s', async (_, serve, keys, expected) => {
    const { failure } = await once(await serve(), { url: URL, ...keys });
    expect(failure && `${failure.step}: ${failure.reason}`).toBe(expected);
  });

  test.each([
    [{ validDays: -1, ageDays: 9 }, true, 'expired'],
    [{ hosts: ['other.example'] }, true, 'another name'],
    [{}, false, 'unknown authority'],
  ])('sends nothing to a server with the certificate %j', async (options, isTrusted, reason) => {
    const { ca_file, network, requests } = await secure(options);
    const result = await once(network, { url: 'https://me:pass@site.example/', ...(isTrusted && { ca_file }) });
    expect(result).toMatchObject({
      failure: { step: 'certificate', reason: expect.stringContaining(reason) },
      certificate: { subject: 'site' },
    });
    expect(requests).toEqual([]);
  });

  test.each([
    ['has no address in DNS', false, { resolve: () => Promise.reject(failing('ENOTFOUND')) }],
    ['has a name for which the resolver gives no answer', true, { resolve: () => new Promise<never>(() => undefined) }],
    ['times out at the connection', false, { connect: () => new Socket() }],
    ['has no route', false, { connect: () => new Socket().destroy(failing('ENETUNREACH')) }],
    ['has no route from this host', true, { connect: () => new Socket(), canSendTo: async () => false }],
  ])('%s', async (reason, isLocal, change) => {
    expect((await once({ ...(await status(200)()), ...change }, URL)).failure).toMatchObject({ reason, isLocal });
  });

  test.each([
    [{}, '192.0.2.1', true],
    [{ family: 'ipv6' }, '2001:db8::1', false],
    [{ address: '192.0.2.9' }, '192.0.2.9', true],
  ])('with %j connects to %s while IPv6 is broken', async (keys, address, passes) => {
    const real = await status(200)();
    const network: Network = {
      ...real,
      resolve: async (_, family) => ['2001:db8::1', '2001:db8::2', ...(family === 6 ? [] : ['192.0.2.1'])],
      connect: (host, port) => (host.includes(':') ? new Socket() : real.connect(host, port)),
    };
    expect(await once(network, { url: URL, ...keys })).toMatchObject({ address, hasAnswered: passes });
  });

  test('converts an international name of any scheme', async () => {
    const { ca_file, network } = await secure({ hosts: ['xn--bcher-kva.test'] });
    expect(await once(network, { url: 'tls://Bücher.test:993', ca_file })).toMatchObject({
      host: 'xn--bcher-kva.test',
      failure: undefined,
    });
  });

  test('watches an appliance by its pin, whatever its name and dates', async () => {
    const { ca_file, network, requests } = await secure({ hosts: ['other'], validDays: -1, ageDays: 9 });
    const url = 'https://site.example/';
    const { failure } = await once(network, { url, server_fingerprint: 'AB'.repeat(32) });
    expect([failure?.reason, requests]).toEqual(['has another certificate than the pinned one', []]);
    expect(await once(network, { url, server_certificate: ca_file })).toMatchObject({
      failure: undefined,
      certificate: undefined,
    });
  });

  test('sends and verifies server_name', async () => {
    const { ca_file, network, requests } = await secure();
    await once(network, { url: 'https://192.0.2.1/', ca_file, server_name: 'site.example' });
    expect(requests).toMatchObject([{ headers: { host: '192.0.2.1' }, socket: { servername: 'site.example' } }]);
  });

  test('sends secrets from files, and shows none', async () => {
    const { ca_file, network, requests } = await secure();
    const headers_file = fileWith('\ufeff# key\r\nX-Key: s3cret \r\n\r\nUser-Agent: mine\r\n');
    const target = {
      url: 'https://site.example/a?key=s3cret',
      ca_file,
      headers_file,
      user: 'me',
      password_file: fileWith('s3cret\n'),
    };
    const result = await once(network, target);
    expect(requests).toMatchObject([
      {
        url: '/a?key=s3cret',
        headers: { 'x-key': 's3cret', 'user-agent': 'mine', authorization: 'Basic bWU6czNjcmV0' },
      },
    ]);
    expect(JSON.stringify([result, parseProbes({ targets: [target] })])).not.toContain('s3cret');
  });

  test('a wrong or missing file is no outage', async () => {
    const network = await status(200)();
    expect(() => once(network, { url: URL, headers_file: fileWith('A: b\ns3cret') })).toThrow(/^(?!.*s3cret).*line 2$/);
    const token_file = fileWith('token');
    const round = openProbes(network, { targets: [{ url: URL, token_file }, `${URL}other`] });
    for (const damage of [() => writeFileSync(token_file, 'two\nlines'), () => rmSync(token_file)]) {
      damage();
      expect(await round()).toMatchObject({ results: [{ name: `${URL}other` }], outcomes: [{ partial: true }] });
    }
  });

  test.each([
    ['.x........', 1],
    ['.xxxxxxxx.', 1],
    ['.x..x..x..x.', 4],
    [`.x..x..x..x${'.'.repeat(16)}`, 0],
  ])('counts the answers %s as %i losses', async (pattern, losses) => {
    const answers = [...pattern];
    const round = openProbes(await web((_, out) => out.writeHead(answers.shift() === 'x' ? 500 : 200).end()), {
      targets: [URL],
    });
    let result = await round();
    while (answers.length > 0) result = await round();
    expect(result.lossesAtMs).toHaveLength(losses);
    expect(result.page.value('rackwatch_probe_failed_requests_total')).toBe(pattern.split('x').length - 1);
  });

  test('starts at most 50 probes a second', async () => {
    const starts: number[] = [];
    const network = await tcp(() => starts.push(Date.now()));
    const targets = Array.from({ length: 51 }, (_, index) => `tcp://site.example:${index + 1}`);
    await openProbes(network, { targets })();
    expect(Math.max(...starts) - Math.min(...starts)).toBeGreaterThanOrEqual(1000);
  });
});

describe('a derived probe', () => {
  const derive = (network: Network, protocol: Protocol, isProxied = false) =>
    openProbes(network, { derived: true }, [
      { name: '192.0.2.1:80', host: '192.0.2.1', port: 80, owner: 'o', protocol, isProxied },
    ])();
  const ifLarge = (act: (socket: Socket) => void) => () =>
    web(({ socket }, response) => (socket.bytesRead > 3000 ? act(socket) : response.end()));

  test.each([
    ['404', 'http', status(404), true],
    ['503', 'http', status(503), true],
    ['502', 'http', status(502), false],
    ['a banner', 'http', () => tcp((socket) => socket.end('220 mail\r\n')), true],
    ['a limit on requests', 'http', ifLarge((socket) => socket.destroy()), true],
    ['a proxy without a service', 'http', () => tcp((socket) => socket.end()), false],
    ['a proxy without a service', 'https', () => tcp((socket) => socket.end()), false],
    ['a proxy without a service', 'tcp', () => tcp((socket) => socket.end()), false],
    ['a banner', 'tcp', () => tcp((socket) => socket.end('bye')), true],
    ['a service that waits', 'tcp', () => tcp((socket) => socket.once('data', () => socket.end())), true],
    ['any certificate', 'https', async () => (await secure({ validDays: -1, ageDays: 9 })).network, true],
    ['a TLS alert', 'https', () => networkOf(createHttpsServer()), true],
    ['a request for a certificate', 'https', async () => (await secure({}, { requestCert: true })).network, true],
  ] as const)('with %s by %s', async (_, protocol, serve, passes) => {
    const { hasAnswered, page } = await derive(await serve(), protocol, true);
    expect([hasAnswered, page.value('rackwatch_probe_success')]).toEqual([passes, passes ? 1 : undefined]);
  });

  test('finds that only large requests are lost', async () => {
    expect(await derive(await ifLarge(() => undefined)(), 'http')).toMatchObject({
      onlyLargeFail: true,
      hasAnswered: true,
      failure: { step: 'processing' },
    });
  });

  test('has no time for a phase that has failed', async () => {
    expect((await derive({ ...(await status(200)()), connect: () => new Socket() }, 'tcp')).seconds).toEqual({});
  });

  test('sends one request, and follows no redirect', async () => {
    const paths: unknown[] = [];
    await derive(await web(({ url }, out) => out.writeHead(302, { location: `/${paths.push(url)}` }).end()), 'http');
    expect(paths).toEqual(['/']);
  });
});

test.each([
  [[], 'list a URL, or set derived: true'],
  [['www.example.net'], 'targets.0: not a URL such as https://'],
  [['tcp://host'], 'not a URL'],
  [['http://host:0'], 'not a URL'],
  [[{ url: 'ftp://host' }], 'targets.0.url: not a URL'],
  [[{ url: URL, stauts: 200 }], 'did you mean status?'],
  [[{ url: 'tcp://host:25', text: 'x' }], 'text: needs a URL with http://'],
  [[{ url: 'tcp://host:25', ca_file: 'ca' }], 'ca_file: needs a URL with https://'],
  [[{ url: URL, ca_file: 'ca', server_certificate: 'pin' }], 'mutually exclusive'],
  [[{ url: 'http://192.0.2.1', family: 'ipv6' }], 'family: the address is one of IPv4'],
  [[`${URL}?a`, `${URL}?b`], 'targets.1: two probes are called http://site.example:'],
  [Array.from({ length: 251 }, (_, index) => URL + index), 'more than 250 probes'],
])('the configuration %# is refused', (targets, message) => {
  expect(() => parseProbes({ targets })).toThrow(message);
});

test('an exclusion that can match nothing is refused', () => {
  const parse =
    (...exclude_targets: string[]) =>
    () =>
      parseProbes({ derived: true, exclude_targets });
  for (const text of ['192.0.2.0/99', 'tcp://192.0.2.1:80', 'www.example.net', '192.0.2.1:80-81'])
    expect(parse(text)).toThrow('not an address');
  expect(parse('192.0.2.1', '192.0.2.*:80', '*:25', '[2001:DB8::1]:80', '2001:db8::/64')).not.toThrow();
});

test('no target is up while the cluster does not answer and nothing is probed', async () => {
  const file = configFile('sources: { lxd: { endpoints: ["unix:///nonexistent"] }, probes: { derived: true } }');
  const { stdout } = await runCommand('dump', '--config', file);
  expect(new Set(stdout.match(/(?<=^rackwatch_target_up\{.*\} )\d/gm))).toEqual(new Set(['0']));
});
