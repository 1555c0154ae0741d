import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { listen } from '../../../src/demo/server.ts';
import { fetchUrl } from '../../../src/protocols/http/fetch.ts';
import { JsonApi } from '../../../src/protocols/prometheus/api.ts';
import { shakeHands } from '../../../src/protocols/tls/handshake.ts';
import { type TrustOptions, trustFor } from '../../../src/protocols/tls/trust.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { attemptOnce, fileWith } from '../../sources/probes/probing.ts';
import { temporaryFolder } from '../../support/temporary.ts';

afterEach(() => void vi.unstubAllEnvs());

const issue = (commonName: string) => createIdentity({ commonName, usage: 'server', hosts: ['127.0.0.1'] });
const site = await issue('site');
const other = await issue('other');

async function startSite(): Promise<string> {
  const { close, port } = await listen(
    createServer({ cert: site.certificate, key: site.key }, (_, out) => out.end('{}')),
  );
  onTestFinished(close);
  return `https://127.0.0.1:${port}`;
}

const succeeds = (work: Promise<unknown>) =>
  work.then(
    () => true,
    () => false,
  );

function readApi(url: string, options: TrustOptions = {}): Promise<boolean> {
  const api = new JsonApi({ url, ...options });
  return succeeds(api.get('/', new AbortController().signal)).finally(() => api.close());
}

const clients: Record<string, (url: string) => Promise<boolean>> = {
  'a source': readApi,
  'a source with a client certificate': (url) => readApi(url, { identity: other }),
  'a command': (url) => succeeds(fetchUrl(url, {})),
  'a handshake': async (url) => (await shakeHands(url)).isVerified,
  'a probe': async (url) => !(await attemptOnce({ url })).failure,
};

describe.each(['SSL_CERT_FILE', 'SSL_CERT_DIR', 'NODE_EXTRA_CA_CERTS'])('with %s', (variable) => {
  test.each(Object.entries(clients))('%s trusts a CA as soon as the host does', async (_, accepts) => {
    const url = await startSite();
    const folder = temporaryFolder();
    const file = join(folder, '0123abcd.0');
    vi.stubEnv(variable, variable === 'SSL_CERT_DIR' ? folder : file);
    expect(await accepts(url)).toBe(false);
    const damaged = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';
    writeFileSync(file, `\ufeff${damaged}${site.certificate}`.replaceAll('\n', '\r\n'));
    expect(await accepts(url)).toBe(true);
  });
});

test('a CA or a pin replaces the trust of the host', async () => {
  const url = await startSite();
  vi.stubEnv('SSL_CERT_FILE', fileWith(site.certificate));
  expect(await readApi(url)).toBe(true);
  expect(await readApi(url, { ca: other.certificate })).toBe(false);
  expect(await readApi(url, { pin: other.fingerprint })).toBe(false);
});

test('clients with equal settings share one context', () => {
  expect(trustFor({ identity: { ...other } })).toBe(trustFor({ identity: other }));
  expect(trustFor({ identity: site })).not.toBe(trustFor({ identity: other }));
});

test('no client builds its own trust', () => {
  const src = join(import.meta.dirname, '../../../src');
  const files = readdirSync(src, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  const withOwn = files.filter((file) =>
    /createSecureContext\(|(?<![.\w])fetch\(/.test(readFileSync(join(src, file), 'utf8')),
  );
  // The others run in the browser, are the server, or have a parameter of that name.
  expect(withOwn.filter((file) => !/^(browser|http)\/|perf-counters/.test(file)).sort()).toEqual([
    'protocols/http/fetch.ts',
    'protocols/tls/trust.ts',
  ]);
});
