import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import Fastify from 'fastify';
import { expect, onTestFinished, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { loadWebConfig } from '../../src/http/web-config.ts';
import { applyWebConfig } from '../../src/http/web-protection.ts';
import { createIdentity } from '../../src/self-signed.ts';
import { temporaryFile } from '../support/temporary.ts';

test('applies an edited file when its certificate appears, and logs the error once', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const file = temporaryFile('web.yml');
  const { certificate, key } = await createIdentity({ commonName: 'server', usage: 'server' });
  writeFileSync(file, stringify({ tls_server_config: { cert: certificate, key } }));
  const web = loadWebConfig(file);
  const server = Fastify({ https: web.tls ?? {} });
  onTestFinished(() => server.close());
  const log = { warn: vi.fn(), error: vi.fn() };
  applyWebConfig(server as never, web, log, () => false);
  const readHeader = async () => {
    vi.advanceTimersByTime(2000);
    return (await server.inject('/')).headers['x-frame-options'];
  };
  const http_server_config = { headers: { 'X-Frame-Options': 'deny' } };
  writeFileSync(file, stringify({ tls_server_config: { cert_file: 'new.crt', key }, http_server_config }));
  expect([await readHeader(), await readHeader()]).toEqual([undefined, undefined]);
  writeFileSync(join(dirname(file), 'new.crt'), certificate);
  expect(await readHeader()).toBe('deny');
  expect(log.error).toHaveBeenCalledOnce();
});
