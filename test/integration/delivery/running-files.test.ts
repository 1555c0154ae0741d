import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { configureDebian } from '../../../src/cli/configure/debian.ts';
import * as notify from '../../../src/config/notify.ts';
import { listen } from '../../../src/demo/server.ts';
import { waitAtMost } from '../../../src/engine/clock.ts';
import { alertsFolder } from '../../alerts/shipped.ts';
import { createDebianRoot, createFolder, receiversOf } from '../../cli/configure/folder.ts';
import { editFile } from '../../cli/configure/installation.ts';
import { runCommand } from '../../cli/run-command.ts';
import { createInstallation, startService } from '../../delivery/service.ts';

const PROMETHEUS = 'Prometheus runs another configuration than rackwatch';
const ALERTMANAGER = 'Alertmanager runs another configuration than rackwatch';
const BOTH = 'Alertmanager and Prometheus run another configuration than rackwatch';

function watchdogOf(folder: string, cluster: string) {
  const { groups } = parse(readFileSync(join(folder, 'rules/rackwatch.yml'), 'utf8'), { maxAliasCount: -1 });
  const rules = groups.flatMap((group: { rules: object[] }) => group.rules);
  const { annotations, labels } = rules.find((rule: { alert?: string }) => rule.alert === 'Watchdog');
  return { labels: { ...labels, cluster, alertname: 'Watchdog' }, annotations, startsAt: '2026-01-01' };
}

const linkIn = (folder: string) =>
  /http:[^"\n]*?(?=\/runbooks)/.exec(readFileSync(join(folder, 'alerts/rules/rackwatch.yml'), 'utf8'))?.[0];

/** Both programs run the files of `configure`, and only Alertmanager answers. two-commands.test.ts has the real ones. */
async function setUp() {
  const fake = { status: 200, alerts: [] as object[], original: '', beforeStatus: async () => {} };
  const server = await listen(
    createServer(async ({ url = '' }, response) => {
      const body = JSON.stringify(url.includes('status') ? { config: { original: fake.original } } : fake.alerts);
      if (url.includes('status')) await fake.beforeStatus();
      response.writeHead(fake.status).end(body);
    }),
  );
  onTestFinished(server.close);
  const links = { alertmanager: `http://127.0.0.1:${server.port}`, cluster: 'rack1' };
  for (const name of ['LOCAL_ALERTMANAGER', 'LOCAL_PROMETHEUS'] as const) {
    const spy = vi.spyOn(notify, name, 'get').mockReturnValue(links.alertmanager as never);
    onTestFinished(() => spy.mockRestore());
  }
  const installation = await createInstallation({ links });
  const folder = dirname(installation.file);
  const run = (...args: readonly string[]) => runCommand(...args, '--config', installation.file);
  const load = (from = join(folder, 'alerts'), cluster = 'rack1') => {
    fake.alerts = [watchdogOf(from, cluster)];
    fake.original = readFileSync(join(from, 'alertmanager.yml'), 'utf8');
  };
  await run('configure');
  load();
  const service = await startService(installation);
  const look = () => service.pass(20).then(service.faults);
  const change = async (settings: { links?: object } & Record<string, unknown>) => {
    installation.change({ ...settings, links: { ...links, ...settings.links } });
    await service.app.reload();
  };
  return { ...service, change, fake, folder, installation, load, look, run };
}

test.each([
  ['a receiver', { notify: receiversOf(['slack']) }, [BOTH]],
  ['its severities', { notify: [{ ...receiversOf(['webhook'])[0], severities: ['critical'] }] }, [ALERTMANAGER]],
  ['the link to Grafana', { links: { grafana: 'http://192.0.2.6' } }, [BOTH]],
  ['a delay', { limits: { 'CephOsdDown.for': '9m' } }, []],
  ['the link to the pages', { links: { rackwatch: 'http://192.0.2.5' } }, [BOTH]],
  ['a threshold', { limits: { MemberMemoryFull: 0.1 } }, []],
])('a change of %s is a fault until the programs have loaded it', async (_name, settings, faults) => {
  const { change, load, look, run } = await setUp();
  expect(await look()).toEqual([]);
  await change(settings);
  expect(await look()).toEqual(faults);
  await run('configure');
  expect(await look()).toEqual(faults);
  load();
  expect(await look()).toEqual([]);
});

test('status is right as soon as rackwatch has reloaded', async () => {
  const { app, change, load, look, run } = await setUp();
  await change({ notify: receiversOf(['slack']) });
  expect(await look()).toEqual([BOTH]);
  await run('configure');
  load();
  await app.reload();
  expect(await run('status')).toMatchObject({ code: 0, stdout: expect.not.stringContaining('another configuration') });
});

test('a slow comparison from before a reload does not replace the newer one', async () => {
  const { app, change, fake, faults, load, run } = await setUp();
  await change({ notify: receiversOf(['slack']) });
  await run('configure');
  let reloading: Promise<void> | undefined;
  fake.beforeStatus = async () => {
    if (reloading) return;
    load();
    reloading = app.reload();
    await waitAtMost(reloading, 200);
  };
  await app.delivery.read();
  await reloading;
  expect(faults()).toEqual([]);
});

test('a new name of the cluster does not make the files foreign', async () => {
  const { change, look } = await setUp();
  await change({ links: { cluster: 'rack2' } });
  expect(await look()).toEqual([BOTH]);
});

test('a new secret is on the overview and in doctor, with the command, and outlasts restarts', async () => {
  const { fake, folder, installation, look, run, server, stop } = await setUp();
  writeFileSync(join(folder, 'secrets/webhook'), 'http://127.0.0.1:1/new');
  expect(await look()).toEqual([ALERTMANAGER]);
  const command = `rackwatch configure --config ${installation.file}`;
  expect((await server.inject('/')).body).toContain(command);
  expect(await run('doctor')).toMatchObject({ code: 1, stdout: expect.stringContaining(command) });
  await stop();
  fake.status = 503;
  expect((await startService(installation)).faults()).toEqual([ALERTMANAGER]);
});

test.each(['secrets/webhook', '.setup.v1.json'])('without access to %s, the rest is still compared', async (path) => {
  const { change, folder, look } = await setUp();
  rmSync(join(folder, path));
  expect(await look()).toEqual([]);
  await change({ notify: receiversOf(['slack']) });
  expect(await look()).toEqual([BOTH]);
});

test('who knows the configuration and guesses the secret gets another digest', async () => {
  const digestOf = async (base: string) => {
    const { file, read } = createFolder({ notify: receiversOf(['ntfy']) }, base);
    await runCommand('configure', '--config', file);
    return /rackwatch-digest-(\w+-\w+)-(\w+)/.exec(read('alerts/alertmanager.yml')) ?? [];
  };
  const [own, right, wrong] = [await digestOf('http://a'), await digestOf('http://a'), await digestOf('http://b')];
  expect([right[1], wrong[1]]).toEqual([own[1], own[1]]);
  expect(right[2]).not.toBe(own[2]);
});

test('the shipped files, which have no digest, are no fault', async () => {
  const { load, look } = await setUp();
  load(alertsFolder);
  expect(await look()).toEqual([]);
});

test('the files of another cluster are no fault', async () => {
  const { load, look } = await setUp();
  const other = createFolder({ links: { cluster: 'rack2' } });
  await runCommand('configure', '--config', other.file);
  load(join(other.folder, 'alerts'), 'rack2');
  expect(await look()).toEqual([]);
});

test('an edited file need not take over the digest, but a change of its content', async () => {
  const { change, folder, load, look, run } = await setUp();
  for (const path of ['alertmanager.yml', 'rules/rackwatch.yml'])
    appendFileSync(join(folder, 'alerts', path), '# mine\n');
  load();
  expect(await look()).toEqual([]);
  const listen = '127.0.0.1:1';
  const links = { rackwatch: linkIn(folder) };
  await change({ listen, links });
  expect([await look(), (await run('configure')).code, await look()]).toEqual([[PROMETHEUS], 0, []]);
  await change({ listen, links, notify: [{ ...receiversOf(['webhook'])[0], severities: ['critical'] }] });
  expect([(await run('configure')).code, await look()]).toEqual([1, [ALERTMANAGER]]);
  rmSync(join(folder, 'alerts/alertmanager.yml.new'));
  expect([(await run('configure')).code, await look()]).toEqual([0, []]);
});

test.each([
  ['alertmanager.yml', 'Alertmanager', 'an old digest'],
  ['alertmanager.yml', 'Alertmanager', 'no digest'],
  ['rules/rackwatch.yml', 'Prometheus', 'an old digest'],
])('an edited %s whose .new was deleted leaves %s not verified, with %s', async (path, program, digest) => {
  const { app, change, folder, load, look, run, server } = await setUp();
  const file = join(folder, 'alerts', path);
  const subject = `whether ${program} has the current settings`;
  const warning = `! Could not verify that alerts/${path} has the current settings`;
  const observe = async () => {
    const { code, stdout } = await run('configure');
    load();
    const faults = await look();
    const isListed = app.verdict().notVerified.some((item) => item.subject === subject);
    return { code, faults, isListed, warns: stdout.includes(warning) };
  };
  const verified = { code: 0, faults: [], isListed: false, warns: false };
  appendFileSync(file, '# mine\n');
  expect(await observe()).toEqual(verified);
  if (digest === 'no digest') editFile(file, (text) => text.replace(/rackwatch-digest-\S+/, 'mine'));
  await change({ notify: receiversOf(['webhook', 'mail']) });
  await run('configure');
  rmSync(`${file}.new`);
  expect(await observe()).toEqual({ code: 0, faults: [], isListed: true, warns: true });
  expect((await server.inject('/monitoring')).body).toContain(subject.slice(1));
  expect(await run('doctor')).toMatchObject({ code: 0, stdout: expect.stringContaining(subject) });
  rmSync(file);
  await run('configure');
  appendFileSync(file, '# mine\n');
  expect(await observe()).toEqual(verified);
});

test('an edited file with the current digest is a fault until it is loaded', async () => {
  const { change, folder, look, run } = await setUp();
  await change({ listen: '127.0.0.1:1', links: { rackwatch: linkIn(folder) } });
  await run('configure');
  appendFileSync(join(folder, 'alerts/rules/rackwatch.yml'), '# mine\n');
  expect([(await run('configure')).code, await look()]).toEqual([0, [PROMETHEUS]]);
});

test('an edited file that keeps an old secret is a fault, also after its .new was deleted', async () => {
  const { folder, load, look, run } = await setUp();
  const file = join(folder, 'alerts/alertmanager.yml');
  appendFileSync(file, '# mine\n');
  writeFileSync(join(folder, 'secrets/webhook'), 'http://127.0.0.1:1/new');
  await run('configure');
  rmSync(`${file}.new`);
  expect((await run('configure')).stdout).toContain('The new one is alerts/secrets/webhook-critical.url.2');
  expect(await look()).toEqual([ALERTMANAGER]);
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/\.url$/gm, '.url.2'));
  await run('configure');
  load();
  expect(await look()).toEqual([]);
});

test('so is an old secret within the edited file of Alertmanager 0.25, also with the new digest', async () => {
  const { app, folder, installation, load, look } = await setUp();
  const root = createDebianRoot('0.25.0');
  const file = join(root, 'etc/prometheus/alertmanager.yml');
  const configure = () => {
    rmSync(`${file}.new`, { force: true });
    const { outcomes } = configureDebian(app.config, root, installation.file);
    load(dirname(file));
    return outcomes.get('prometheus/alertmanager.yml');
  };
  configure();
  appendFileSync(file, '# mine\n');
  writeFileSync(join(folder, 'secrets/webhook'), 'http://127.0.0.1:1/new');
  configure();
  expect([configure(), await look()]).toEqual(['stale', [ALERTMANAGER]]);
  const merged = `${readFileSync(`${file}.new`, 'utf8')}# mine\n`;
  writeFileSync(file, merged.replace(':1/new', ':1/old'));
  expect([configure(), await look()]).toEqual(['stale', [ALERTMANAGER]]);
  writeFileSync(file, merged);
  expect([configure(), await look()]).toEqual(['edited', []]);
});

test('a change that waits in a file without the digest is a fault', async () => {
  const { change, folder, load, look, run } = await setUp();
  appendFileSync(join(folder, 'alerts/prometheus.yml'), '# mine\n');
  await change({ listen: '127.0.0.1:1' });
  await run('configure');
  load();
  expect(await look()).toEqual([PROMETHEUS]);
  rmSync(join(folder, 'alerts/prometheus.yml.new'));
  await run('configure');
  expect(await look()).toEqual([]);
});

test('an edit in the folder does not excuse the packages of Debian', async () => {
  const { app, change, folder, installation, look, run } = await setUp();
  configureDebian(app.config, createDebianRoot('0.28.1'), installation.file);
  appendFileSync(join(folder, 'alerts/rules/rackwatch.yml'), '# mine\n');
  await change({ notify: receiversOf(['webhook', 'mail']) });
  await run('configure', '--for', 'compose');
  rmSync(join(folder, 'alerts/rules/rackwatch.yml.new'));
  await run('configure', '--for', 'compose');
  expect(await look()).toEqual(['Alertmanager and Prometheus run another configuration than rackwatch']);
});
