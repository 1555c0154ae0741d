import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { createIdentity } from '../../../src/self-signed.ts';
import { pathOf } from '../../released/releases.ts';
import { freePort } from '../../support/free-port.ts';
import { run, until } from '../../support/labs/lab.ts';
import type { AlertLab } from '../../support/labs/needs.ts';
import { type Prometheus, runPromtool, startPrometheus } from '../../support/labs/prometheus.ts';
import { startRackwatch } from '../program.ts';
import { runCommand } from '../run-command.ts';
import { createFolder, listFiles } from './folder.ts';
import { editFile } from './installation.ts';

const bmc = {
  fleet: {
    modules: { default: { user: 'monitor', password_file: 'secrets/word' } },
    members: [{ member: 'a', address: '127.0.0.1' }],
  },
  timeout: '100ms',
};

async function serve(file: string): Promise<void> {
  const server = startRackwatch('serve', '--config', file);
  onTestFinished(() => void server.child.kill());
  await until(() => server.output().includes('listening'), { what: 'rackwatch listens' });
}

async function configure(file: string, ...args: readonly string[]): Promise<string> {
  const { code, stderr, stdout } = await runCommand('configure', '--config', file, ...args);
  expect([code, stderr]).toEqual([0, '']);
  return stdout;
}

/** A copy beside the written file, so that `configure` sees no edit. It only has the jobs for rackwatch. */
function writeFastJobs(folder: string, address = '127.0.0.1:9947'): string {
  const text = readFileSync(join(folder, 'alerts/prometheus.yml'), 'utf8').replaceAll('127.0.0.1:9947', address);
  const jobs = (parse(text).scrape_configs as { job_name: string }[])
    .filter(({ job_name }) => ['rackwatch', 'bmc'].includes(job_name))
    .map((job) => ({ ...job, scrape_interval: '3s', scrape_timeout: '3s' }));
  writeFileSync(join(folder, 'alerts/fast.yml'), stringify({ scrape_configs: jobs }));
  return join(folder, 'alerts/fast.yml');
}

async function startScraping(lab: AlertLab, file: string): Promise<Prometheus> {
  const prometheus = await startPrometheus(file, undefined, lab);
  onTestFinished(prometheus.stop);
  return prometheus;
}

const expectScrapes = (prometheus: Prometheus, count: number) =>
  until(async () => (await prometheus.query('up == 1')).length === count, { what: 'the scrapes work' }).catch(
    async (cause) => {
      throw new Error(JSON.stringify(await prometheus.targets()) + prometheus.log(), { cause });
    },
  );

async function writeSelfSigned(folder: string): Promise<void> {
  const { certificate, key } = await createIdentity({ commonName: 'web', usage: 'server', hosts: ['*.example.org'] });
  writeFileSync(join(folder, 'web.crt'), certificate);
  writeFileSync(join(folder, 'web.key'), key);
}

/** Keeps an existing CA, as a renewal does. */
async function writeIssued(folder: string): Promise<void> {
  const create = 'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes';
  const commands = `cd "$0"; [ -e ca.crt ] || ${create} -subj /CN=ca -keyout ca.key -out ca.crt
    ${create} -subj /CN=web -addext subjectAltName=IP:192.0.2.7 -CA ca.crt -CAkey ca.key -keyout web.key -out leaf.crt
    cat leaf.crt ca.crt >web.crt`;
  await run('sh', ['-ec', commands, folder]);
}

export function testLogins(lab: AlertLab): void {
  test.each([
    ['a self-signed certificate', writeSelfSigned, async () => undefined],
    ['a renewed certificate of a private CA', writeIssued, writeIssued],
  ])('the jobs and their discovery work with the login and %s', async (_name, create, renew) => {
    const listen = `127.0.0.1:${await freePort()}`;
    const { file, folder } = createFolder({ listen, web_config_file: 'web.yml', sources: { bmc } });
    await configure(file);
    await create(folder);
    editFile(
      join(folder, 'web.yml'),
      (text) => `${text}tls_server_config: { cert_file: web.crt, key_file: web.key }\n`,
    );
    expect(await configure(file)).not.toContain('web.yml');
    await runPromtool(['check', 'web-config', join(folder, 'web.yml')], lab);
    await renew(folder);
    await serve(file);
    await expectScrapes(await startScraping(lab, writeFastJobs(folder)), 2);
  });

  test('the Prometheus of 0.9 gets its own login without a failed scrape', async () => {
    const listen = `127.0.0.1:${await freePort()}`;
    const { change, file, folder } = createFolder({});
    cpSync(pathOf('22dbd9e', 'setup'), folder, { recursive: true });
    writeFileSync(
      join(folder, 'secrets/web.password'),
      readFileSync(join(folder, 'alerts/secrets/rackwatch.password')),
    );
    change({ listen, web_config_file: 'rackwatch-web.yml' });
    await serve(file);
    const prometheus = await startScraping(lab, writeFastJobs(folder, listen));
    const countScrapes = async () => Number((await prometheus.query('sum(count_over_time(up[1h]))'))[0]?.value[1]);
    const awaitScrapes = async () => {
      const before = await countScrapes();
      await until(async () => (await countScrapes()) > before + 1, { what: 'two more scrapes' });
    };
    await expectScrapes(prometheus, 1);
    await configure(file);
    await awaitScrapes();
    writeFastJobs(folder);
    prometheus.reload();
    const readConfig = async () => (await fetch(`${prometheus.url}/api/v1/status/config`)).text();
    await until(async () => (await readConfig()).includes('rackwatch-metrics'), { what: 'the reload' });
    await configure(file);
    await awaitScrapes();
    expect(await prometheus.query('min(min_over_time(up[1h]))')).toMatchObject([{ value: [expect.any(Number), '1'] }]);
    expect(existsSync(join(folder, 'alerts/secrets/rackwatch.password'))).toBe(false);
    const password = readFileSync(join(folder, 'secrets/web.password'), 'utf8').trim();
    const readable = listFiles(join(folder, 'alerts')).map((path) =>
      readFileSync(join(folder, 'alerts', path), 'utf8'),
    );
    expect(readable.join()).not.toContain(password);
  });
}
