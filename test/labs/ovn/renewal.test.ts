import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { App } from '../../../src/app.ts';
import { systemLookups } from '../../../src/cli/init/lookups.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { freePort } from '../../support/free-port.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { start } from '../../support/labs/process.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const folder = temporaryFolder();
const path = (name: string): string => join(folder, name);

async function issue(name: string, subject: string, days: number): Promise<void> {
  const signer = name === 'ca' ? [] : ['-CA', path('ca.crt'), '-CAkey', path('ca.key')];
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:secp384r1', '-nodes', '-keyout', path('new.key')];
  await run('openssl', [
    'req',
    '-x509',
    ...key,
    ...signer,
    '-subj',
    subject,
    '-days',
    `${days}`,
    '-out',
    path('new.crt'),
  ]);
  for (const ending of ['key', 'crt']) renameSync(path(`new.${ending}`), path(`${name}.${ending}`));
}

/** A northbound database with TLS and without. */
async function startServer() {
  const [tlsPort, plainPort] = [await freePort(), await freePort()];
  await run('ovsdb-tool', ['create', path('nb.db'), '/usr/share/ovn/ovn-nb.ovsschema']);
  const server = start('ovsdb', 'ovsdb-server', [
    ...[path('nb.db'), `--remote=pssl:${tlsPort}:127.0.0.1`, `--remote=ptcp:${plainPort}:127.0.0.1`],
    ...[`--private-key=${path('server.key')}`, `--certificate=${path('server.crt')}`, `--ca-cert=${path('ca.crt')}`],
    `--unixctl=${path('ctl')}`,
  ]);
  onTestFinished(async () => void (await server.stop()));
  return { tlsPort, plainPort };
}

describeLab(['ovsdb', 'key tools'], () => {
  test('a certificate of MicroOVN is only reported once its renewal is overdue, and a renewal is seen', async () => {
    await issue('ca', '/O=MicroOVN/CN=MicroOVN CA', 3650);
    await issue('client', '/O=MicroOVN/OU=client/CN=m1', 730);
    await issue('server', '/O=MicroOVN/OU=ovnnb/CN=m1', 20);
    const { plainPort, tlsPort } = await startServer();
    await until(async () => (await systemLookups.findDatabase('127.0.0.1', plainPort)) === 'tcp', {
      what: 'plain port',
    });
    expect(await systemLookups.findDatabase('127.0.0.1', tlsPort)).toBe('ssl');
    const tls = { authority: path('ca.crt'), certificate: path('client.crt'), key_file: path('client.key') };
    const ovn = { northbound: [`ssl:127.0.0.1:${tlsPort}`], tls, min_age: '0s' };
    const config = parseConfig(configSchema(sources), JSON.stringify({ sources: { ovn } }), 'test');
    const app = new App({ config, sources, insights: [], log: createLogger('silent') });
    onTestFinished(() => app.close());
    onTestFinished(() => void vi.useRealTimers());
    const read = async () => {
      const metrics = Buffer.concat(await app.scrape(app.deadline())).toString();
      const checks = findingsOf(app.verdict()).map(({ check }) => check);
      return {
        isRead: metrics.includes('ovn_certificate_renewal_due'),
        isExpiring: checks.includes('CertificateExpiring'),
      };
    };
    await until(async () => (await read()).isRead, { what: 'the certificate is read' });
    expect((await read()).isExpiring).toBe(false);
    let skippedMs = 0;
    const realNow = performance.now.bind(performance);
    const monotonic = vi.spyOn(performance, 'now').mockImplementation(() => realNow() + skippedMs);
    onTestFinished(() => monotonic.mockRestore());
    vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 12 * 86_400_000 });
    await until(async () => (await read()).isExpiring, { what: 'the renewal is overdue' });
    await issue('server', '/O=MicroOVN/OU=ovnnb/CN=m1', 730);
    const isRenewed = async () => {
      skippedMs += 3_600_000;
      const { isExpiring, isRead } = await read();
      return isRead && !isExpiring;
    };
    // The timeout of `until` would count the skipped time.
    await vi.waitUntil(isRenewed, { interval: 100, timeout: 120_000 });
  });
});
