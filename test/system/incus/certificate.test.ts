import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { testReadOnlyCluster } from '../../cli/init/read-only-cluster.ts';
import { runInit, runTrust, withoutProbes } from '../../cli/init/run-init.ts';
import { startRackwatch } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { eventually } from '../../support/eventually.ts';
import { freePort } from '../../support/free-port.ts';
import { incusLab } from '../../support/labs/incus.ts';
import { describeLab, run } from '../../support/labs/lab.ts';
import { fetchText } from '../../support/page-files.ts';
import { temporaryFolder } from '../../support/temporary.ts';

vi.setConfig({ testTimeout: 600_000 });

const DOMAIN = 'incus.example.net';
const TARGETS = 5;

interface Files {
  readonly certificate: string;
  readonly key: string;
}

/** A certificate for 90 days, followed by that of its issuer, as ACME delivers it. A name without a dot gives a CA. */
async function issue(name: string, issuer?: Files): Promise<Files> {
  const folder = temporaryFolder();
  const [certificate, key] = [join(folder, 'crt'), join(folder, 'key')];
  await run('openssl', [
    ...'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 90'.split(' '),
    ...['-subj', `/CN=${name}`, '-keyout', key, '-out', certificate],
    ...(issuer ? ['-CA', issuer.certificate, '-CAkey', issuer.key] : []),
    ...(name.includes('.') ? ['-addext', `subjectAltName=DNS:${name}`, '-addext', 'basicConstraints=CA:FALSE'] : []),
  ]);
  if (issuer) appendFileSync(certificate, readFileSync(issuer.certificate));
  return { certificate, key };
}

const countUp = (metrics: string): number => metrics.match(/^rackwatch_target_up\{.*\} 1$/gm)?.length ?? 0;
const readOnce = async (file: string) => countUp((await runCommand('dump', '--config', file)).stdout);

describeLab('incus7', () => {
  const lab = incusLab('7');
  beforeAll(lab.start, 400_000);
  afterAll(lab.stop);

  testReadOnlyCluster('7');
});

describeLab(['incus6', 'key tools'], () => {
  const lab = incusLab('6');
  beforeAll(lab.start, 400_000);
  afterAll(lab.stop);

  async function replaceCertificate({ certificate, key }: Files): Promise<void> {
    const body = {
      cluster_certificate: readFileSync(certificate, 'utf8'),
      cluster_certificate_key: readFileSync(key, 'utf8'),
    };
    await lab.incus('m1', 'query', '-X', 'PUT', '-d', JSON.stringify(body), '/1.0/cluster/certificate');
  }
  async function init() {
    const { config, file, text } = await runInit({
      token: await lab.incus('m1', 'config', 'trust', 'add', 'rackwatch'),
    });
    writeFileSync(file, withoutProbes(text));
    return { config, file, text: withoutProbes(text) };
  }

  test('a running rackwatch refuses a replaced certificate until trust and a reload', async () => {
    const { file, text } = await init();
    writeFileSync(file, text.replace('  incus:\n', '$&    min_age: 0s\n'));
    const address = `127.0.0.1:${await freePort()}`;
    const { child } = startRackwatch('serve', '--config', file, '--listen', address);
    onTestFinished(() => void child.kill());
    const expectUp = (count: number) =>
      eventually(async () => expect(countUp(await fetchText(`http://${address}/metrics`))).toBe(count), 2000);
    await expectUp(TARGETS);
    await replaceCertificate(await issue(DOMAIN));
    await expectUp(0);
    const { incidents, state } = JSON.parse(await fetchText(`http://${address}/api/verdict`));
    expect([state, incidents[0].cause.thing]).toEqual(['unknown', 'program.rackwatch.pin']);
    const { environment } = JSON.parse(await lab.incus('m2', 'query', '/1.0'));
    expect(await runTrust(file, ['y'])).toContain(environment.certificate_fingerprint);
    child.kill('SIGHUP');
    await expectUp(TARGETS);
  });

  test('with a certificate of a CA, a renewal needs nothing, and another name is refused', async () => {
    const root = await issue('root');
    const renew = async (name: string) => replaceCertificate(await issue(name, await issue('intermediate', root)));
    await renew(DOMAIN);
    const pinned = await init();
    vi.stubEnv('NODE_EXTRA_CA_CERTS', root.certificate);
    onTestFinished(() => void vi.unstubAllEnvs());
    const { config, file } = await init();
    expect([pinned.config.sources.incus.server_name, config.sources.incus.server_name]).toEqual([undefined, DOMAIN]);
    await runTrust(pinned.file, ['y']);
    await renew(DOMAIN);
    for (const each of [file, pinned.file])
      await eventually(async () => expect(await readOnce(each)).toBe(TARGETS), 2000);
    await renew('other.example.net');
    expect(await readOnce(file)).toBe(0);
  });
});
