import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { loadWebConfig } from '../../src/http/web-config.ts';
import { createIdentity } from '../../src/self-signed.ts';
import { run } from '../support/labs/lab.ts';
import { type AlertLab, programOf } from '../support/labs/needs.ts';

const pair = { cert_file: 'web.crt', key_file: 'web.key' };
const hash = '$2a$10$N9qo8uLOickgx2ZMRZoMyeIjZAgcfl7p92ldGxad68LJZdL17lhWy';

/**
 * Configurations that rackwatch and the exporter toolkit of Prometheus both accept or reject, because all exporters of
 * a host use one file.
 */
export function testWebConfigs(lab: AlertLab): void {
  let folder: string;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'rackwatch-web-'));
    const { certificate, key } = await createIdentity({ commonName: 'web', usage: 'server', hosts: ['127.0.0.1'] });
    writeFileSync(join(folder, 'web.crt'), certificate);
    writeFileSync(join(folder, 'web.key'), key);
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  test.each<[what: string, config: object, isTaken: boolean]>([
    ['nothing', {}, true],
    ['TLS', { tls_server_config: pair }, true],
    ['a minimum TLS version', { tls_server_config: { ...pair, min_version: 'TLS13' } }, true],
    [
      'client certificates',
      { tls_server_config: { ...pair, client_ca_file: 'web.crt', client_auth_type: 'RequireAndVerifyClientCert' } },
      true,
    ],
    ['users', { basic_auth_users: { prom: hash } }, true],
    ['headers', { http_server_config: { headers: { 'X-Frame-Options': 'deny' } } }, true],
    ['TLS without a certificate', { tls_server_config: {} }, true],
    ['client CAs without a policy', { tls_server_config: { ...pair, client_ca_file: 'web.crt' } }, false],
    [
      'a policy without client CAs',
      { tls_server_config: { ...pair, client_auth_type: 'RequireAndVerifyClientCert' } },
      true,
    ],
    ...[
      'RequestClientCert',
      'RequireAnyClientCert',
      'RequireClientCert',
      'VerifyClientCertIfGiven',
      'NoClientCert',
    ].map((type): [string, object, boolean] => [
      type,
      { tls_server_config: { ...pair, client_auth_type: type } },
      true,
    ]),
    ['an unknown policy', { tls_server_config: { ...pair, client_auth_type: 'Maybe' } }, false],
    ['a policy without a certificate', { tls_server_config: { client_auth_type: 'RequireAnyClientCert' } }, false],
    [
      'ciphers, curves and preferences',
      {
        tls_server_config: {
          ...pair,
          cipher_suites: [
            'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256',
            'TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256',
            'TLS_AES_128_GCM_SHA256',
          ],
          curve_preferences: ['X25519', 'CurveP256', 'CurveP384', 'CurveP521'],
          prefer_server_cipher_suites: false,
          max_version: 'TLS13',
        },
      },
      true,
    ],
    ['an unknown cipher', { tls_server_config: { ...pair, cipher_suites: ['TLS_NULL'] } }, false],
    ['an unknown curve', { tls_server_config: { ...pair, curve_preferences: ['P256'] } }, false],
    ['HTTP/2 off', { http_server_config: { http2: false } }, true],
    ['a reserved header', { http_server_config: { headers: { Server: 'x' } } }, false],
    ['a header name with other case', { http_server_config: { headers: { 'x-frame-options': 'deny' } } }, false],
    ['an invalid header value', { http_server_config: { headers: { 'X-Frame-Options': 'DENY' } } }, false],
    ['nosniff', { http_server_config: { headers: { 'X-Content-Type-Options': 'nosniff' } } }, true],
    ['a plain password instead of a hash', { basic_auth_users: { prom: 'secret' } }, false],
    ['an unknown key', { tls: pair }, false],
    ['a certificate without its key', { tls_server_config: { cert_file: 'web.crt' } }, false],
    ['a missing file', { tls_server_config: { ...pair, cert_file: 'none.crt' } }, false],
    ['an unknown version', { tls_server_config: { ...pair, min_version: 'TLS14' } }, false],
  ])('%s', async (_what, config, isTaken) => {
    const file = join(folder, 'web.yml');
    writeFileSync(file, stringify(config));
    const check = run(programOf(lab, 'promtool'), ['check', 'web-config', file]);
    if (isTaken) {
      expect(await check).toContain('SUCCESS');
      expect(() => loadWebConfig(file)).not.toThrow();
    } else {
      await expect(check).rejects.toThrow('FAILED');
      expect(() => loadWebConfig(file)).toThrow();
    }
  });
}
