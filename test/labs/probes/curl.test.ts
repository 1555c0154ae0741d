import { execFile, execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createServer as createHttp2Server, createSecureServer } from 'node:http2';
import { createServer as createHttpsServer } from 'node:https';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { brotliCompressSync, deflateSync, gzipSync, zstdCompressSync } from 'node:zlib';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { listen } from '../../../src/demo/server.ts';
import { attemptOnce } from '../../sources/probes/probing.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { temporaryFolder } from '../../support/temporary.ts';

/** The bytes of the answer, one character each. */
type Site = string | ((request: string) => string);

const OK = 'HTTP/1.1 200 OK\r\n';
const page = (header = 'A: b', body = 'Welcome') => `${OK}${header}\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
const packed = (encoding: string, body: Buffer) => page(`Content-Encoding: ${encoding}`, body.toString('latin1'));
const chunked = (chunks: string) => `${OK}Transfer-Encoding: chunked\r\n\r\n${chunks}7\r\nWelcome\r\n0\r\n\r\n`;
const moved = (to: string, header = 'A: b') => `HTTP/1.1 302 Found\r\nLocation: ${to}\r\n${header}\r\n\r\n`;

const working: Record<string, Site> = {
  'lines that end with LF': page().replaceAll('\r', ''),
  'a folded header': page('A: b;\n  c'),
  'a control character in a cookie': (request) =>
    request.includes('/app') ? page() : moved('/app', 'Set-Cookie: a=\x01\r\nSet-Cookie: b=\x7f'),
  '63 kB of headers': page(`A: ${'b'.repeat(63_000)}`),
  'an unsolicited 100': `HTTP/1.1 100 Continue\r\n\r\n${page()}`,
  'early hints': `HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n${page()}`,
  'no reason and no length': 'HTTP/1.0 200\r\n\r\nWelcome',
  'data after the body': `${page()}<!-- cached -->`,
  'chunks and a length': chunked('').replace(OK, `${OK}Content-Length: 7\r\n`),
  'tiny chunks': chunked('1\r\n \r\n'.repeat(70_000)),
  gzip: packed('GZIP', gzipSync('Welcome')),
  'gzip without its end': packed('gzip', gzipSync('Welcome').subarray(0, -8)),
  deflate: packed('deflate', deflateSync('Welcome')),
  Brotli: packed('br', brotliCompressSync('Welcome')),
  zstd: packed('zstd', Buffer.from('28b52ffd200718000057656c210000636f6d65', 'hex')),
  'a zstd window of 8 MiB': packed('zstd', Buffer.from('28b52ffd006818000057656c210000636f6d65', 'hex')),
  'a loop until a cookie is sent': (request) => (request.includes('a=1') ? page() : moved('/', 'Set-Cookie: a=1')),
  'a redirect in UTF-8': (request) => (/GET \/%C3%BC /i.test(request) ? page() : moved('/\xc3\xbc')),
};

const broken: [string, Site, string][] = [
  [
    'a dead application',
    (request) => (request.includes('/app') ? 'HTTP/1.1 502 \r\n\r\n' : moved('/app')),
    'returns 502',
  ],
  ['a loop', moved('/'), 'as in a loop'],
  ['half a body', page().slice(0, -3), 'does not finish its response'],
  ['only a 100', 'HTTP/1.1 100 Continue\r\n\r\n', 'closes the connection without an answer'],
  ['an upgrade', 'HTTP/1.1 101 \r\nConnection: upgrade\r\nUpgrade: a\r\n\r\n', 'valid HTTP'],
  ['damaged gzip', packed('gzip', Buffer.from('not compressed')), 'cannot be decompressed'],
  ['damaged zstd', packed('zstd', Buffer.alloc(20, 255)), 'cannot be decompressed'],
  ['damaged Brotli', packed('br', Buffer.alloc(20, 255)), 'cannot be decompressed'],
  ['a damaged chunk', chunked('x\r\n'), 'invalid chunks'],
];

/** The intended differences, beside HTTP/2. test/sources/probes/redirects.test.ts has those of redirects. */
const onlyCurlReads: [string, Site, string][] = [
  ['a space before a colon', page('A : b'), 'a header with an invalid name'],
  ['a repeated length', page('Content-Length: 7'), 'repeated Content-Length'],
  ['70 kB of headers', page(`A: ${'b'.repeat(70_000)}`), 'more than 64 KiB of headers'],
  ['200 kB of early hints', 'HTTP/1.1 103 Early Hints\r\n\r\n'.repeat(7000) + page(), 'more than 64 KiB of headers'],
  [
    '4 MB of chunk extensions',
    chunked(`1;${'a'.repeat(10_000)}\r\n \r\n`.repeat(400)),
    'too much data without content',
  ],
  [
    'the text after 1 MiB, compressed',
    packed('gzip', gzipSync(`${' '.repeat(2 ** 20)}Welcome`)),
    'without the expected text',
  ],
  [
    'the text after 1 MiB of zstd',
    packed('zstd', zstdCompressSync(`${' '.repeat(2 ** 20)}Welcome`)),
    'without the expected text',
  ],
  [
    'a zstd window of 16 MiB',
    packed('zstd', Buffer.from('28b52ffd007018000057656c210000636f6d65', 'hex')),
    'cannot be decompressed',
  ],
  [
    'two encodings',
    packed('gzip, gzip', gzipSync(gzipSync(`${'a'.repeat(99)}Welcome`))),
    'a compression that probes do not read',
  ],
];

/** Browsers read these too. */
const onlyProbeReads: [string, Site, string | undefined][] = [
  ['a character set in the header', page('Content-Type: text/html; Charset="Windows-1251"', '\xe4\xe0'), 'да'],
  ['a character set in the document', page('A: b', `<meta charset=iso-8859-1>${' '.repeat(1e5)}\xfc\x80`), 'ü€'],
  ['UTF-16', page('A: b', '\xff\xfeo\0k\0'), 'ok'],
  ['wrong declarations', page('Content-Encoding: UTF-8\r\nContent-Type: text/html; charset=latin1', '\xc3\xbc'), 'ü'],
  ['an unfinished event stream', page('Content-Type: text/event-stream').slice(0, -3), undefined],
];

async function urlOf(server: Server, scheme = 'http'): Promise<string> {
  const { close, port } = await listen(server);
  onTestFinished(close);
  return `${scheme}://127.0.0.1:${port}/`;
}

const serve = (site: Site) =>
  urlOf(
    createServer((socket) => {
      socket.on('error', () => undefined);
      socket.once('data', (request) => socket.end(typeof site === 'string' ? site : site(String(request)), 'latin1'));
    }),
  );

async function askBoth(target: { url: string; text?: string | undefined; ca_file?: string }, ...flags: string[]) {
  const { ca_file, text = '', url } = target;
  const args = ['-q', '-fsL', '--compressed', '--noproxy', '*', '-b', '', ...(ca_file ? ['--cacert', ca_file] : [])];
  const curl = await new Promise((resolve) =>
    execFile('curl', [...args, ...flags, url], { maxBuffer: 2 ** 22 }, (error, body) =>
      resolve(!error && body.includes(text)),
    ),
  );
  return { curl, probe: (await attemptOnce(target)).failure?.reason ?? true };
}

const folder = temporaryFolder();
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const keysOf = (...chain: string[]) => ({
  key: read('site.key'),
  cert: chain.map((name) => read(`${name}.crt`)).join(''),
});

/** `cross` is the root, signed by an old one. */
function createCertificates(): void {
  const newKey = (name: string) =>
    `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -keyout ${name}.key -out ${name}.crt -subj /CN=${name}`;
  const by = (name: string) => `-CA ${name}.crt -CAkey ${name}.key`;
  for (const args of [
    `${newKey('old')} -days 9`,
    `${newKey('root')} -days 900`,
    `-key root.key -out cross.crt -subj /CN=root -days 8 ${by('old')}`,
    `${newKey('intermediate')} -days 50 ${by('root')}`,
    `${newKey('site')} -days 90 ${by('intermediate')} -addext subjectAltName=IP:127.0.0.1`,
    newKey('foreign'),
  ])
    execFileSync('openssl', `req -x509 -nodes ${args}`.split(' '), { cwd: folder, stdio: 'ignore' });
}

describeLab('curl', () => {
  beforeAll(createCertificates);
  const text = 'Welcome';

  test.each(Object.entries(working))('both read %s', async (_, site) => {
    const url = await serve(site);
    for (const target of [{ url }, { url, text }]) expect(await askBoth(target)).toEqual({ curl: true, probe: true });
  });

  test.each(broken)('both fail for %s', async (_, site, reason) => {
    expect(await askBoth({ url: await serve(site), text })).toEqual({
      curl: false,
      probe: expect.stringContaining(reason),
    });
  });

  test.each(onlyCurlReads)('only curl reads %s', async (_, site, reason) => {
    expect(await askBoth({ url: await serve(site), text })).toEqual({
      curl: true,
      probe: expect.stringContaining(reason),
    });
  });

  test.each(onlyProbeReads)('only the probe reads %s', async (_, site, wanted) => {
    expect(await askBoth({ url: await serve(site), text: wanted })).toEqual({ curl: false, probe: true });
  });

  test('only curl reads HTTP/2', async () => {
    const expected = { curl: true, probe: 'refuses HTTP/1.1, and probes do not use HTTP/2' };
    const secure = await urlOf(
      createSecureServer(keysOf('site', 'intermediate'), (_, out) => out.end()),
      'https',
    );
    expect(await askBoth({ url: secure, ca_file: join(folder, 'root.crt') })).toEqual(expected);
    const plain = await urlOf(createHttp2Server((_, out) => out.end()));
    expect(await askBoth({ url: plain }, '--http2-prior-knowledge')).toEqual(expected);
  });

  test.each([
    ['site intermediate cross', 'root', true, 'intermediate'],
    ['site intermediate cross', 'old', true, 'root'],
    ['site intermediate cross', 'intermediate', true, 'intermediate'],
    ['site', 'intermediate', true, 'intermediate'],
    ['site', 'root', false, 'site'],
    ['site intermediate root', 'foreign', false, 'intermediate'],
  ])('the chain "%s" with trust in %s is valid: %s, and %s expires first', async (chain, trusted, isValid, first) => {
    const url = await urlOf(
      createHttpsServer(keysOf(...chain.split(' ')), (_, out) => out.end()),
      'https',
    );
    const target = { url, ca_file: join(folder, `${trusted}.crt`) };
    expect(await askBoth(target)).toEqual({
      curl: isValid,
      probe: isValid || expect.stringContaining('unknown authority'),
    });
    expect((await attemptOnce(target)).certificate?.subject).toBe(first);
  });
});
