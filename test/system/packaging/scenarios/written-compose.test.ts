import { chownSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from '../../../cli/run-command.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { expectPagesWithFiles } from '../../../support/page-files.ts';
import { canRun, compose, type Host, resolveServices, startHost } from './containers.ts';

const readLogin = ({ folder }: Host) =>
  `rackwatch:${readFileSync(join(folder, 'secrets/web.password'), 'utf8').trim()}`;

async function expectLogins(host: Host, ports: readonly number[]): Promise<void> {
  for (const port of ports) {
    await expect(host.ask(`http://127.0.0.1:${port}/metrics`)).rejects.toThrow();
    expect(await host.ask(`http://${readLogin(host)}@127.0.0.1:${port}/metrics`)).toContain('_build_info');
  }
}

const waitOn = (host: Host) => (what: string, condition: () => unknown) =>
  until(condition, { what, everyMs: 500, timeoutMs: 180_000 }).catch((cause) => {
    throw new Error(host.logs(), { cause });
  });

describeLab(['newest compose', 'newest alertmanager', 'bundle'], () => {
  test('the compose.yaml of `configure` starts, keeps its state, and reads the secret of a heartbeat', async () => {
    const host = await startHost();
    onTestFinished(host.stop);
    const [file, state] = [join(host.folder, 'rackwatch.yaml'), join(host.folder, 'state')];
    const { bmc } = JSON.parse(readFileSync(file, 'utf8').replaceAll('/etc/rackwatch/', '')).sources;
    writeFileSync(file, JSON.stringify({ sources: { bmc }, notify: [{ heartbeat: { url_file: 'ping' } }] }));
    writeFileSync(join(host.folder, 'ping'), 'http://127.0.0.1:8080/ping\n', { mode: 0o600 });
    expect(await runCommand('configure', '--config', file)).toMatchObject({ code: 0, stderr: '' });

    const services = Object.entries(await resolveServices(['--project-directory', host.folder]));
    expect(services.map(([name]) => name).sort()).toEqual(['alertmanager', 'grafana', 'prometheus', 'rackwatch']);
    for (const { source, type } of services.flatMap(([, { volumes = [] }]) => volumes))
      expect(type === 'volume' || existsSync(source), source).toBe(true);
    const runnable = services.filter(([, service]) => canRun(service));
    for (const [name, service] of runnable) host.start(name, service);
    const wait = waitOn(host);
    for (const [name, service] of runnable) await wait(name, () => host.checkHealth(name, service).then(() => true));
    await wait('a heartbeat', async () => JSON.parse(await host.ask('http://127.0.0.1:8080/')).pings > 0);
    await expectLogins(host, [9090, 9093]);
    await wait('the state file', () => existsSync(join(state, 'state.json')));
    await expectPagesWithFiles((path) => host.ask(`http://127.0.0.1:9947${path}`));
  });

  test('the pair of the checkout requires the logins of `configure`, and each Alertmanager gets the alerts', async () => {
    const host = await startHost();
    onTestFinished(host.stop);
    chownSync(host.folder, 1000, 1000);
    chownSync(join(host.folder, 'rackwatch.yaml'), 1000, 1000);
    expect(await runCommand('configure', '--config', join(host.folder, 'rackwatch.yaml'))).toMatchObject({ code: 0 });
    const folders = { RACKWATCH_FOLDER: host.folder, ALERTS_FOLDER: join(host.folder, 'alerts') };
    const services = Object.entries(await compose('ha', folders)).filter(([, service]) => canRun(service));
    for (const [name, service] of services) host.start(name, service);
    const wait = waitOn(host);
    for (const [name, service] of services) await wait(name, () => host.checkHealth(name, service).then(() => true));
    await expectLogins(host, [9090, 9091, 9093, 9095]);
    const ask = (port: number, path: string) => host.ask(`http://${readLogin(host)}@127.0.0.1:${port}${path}`);
    for (const port of [9093, 9095])
      await wait('Watchdog', async () => (await ask(port, '/api/v2/alerts')).includes('Watchdog'));
    const query = encodeURIComponent('up{job=~"prometheus|alertmanager"} == 1');
    const countScrapes = async (port: number) =>
      JSON.parse(await ask(port, `/api/v1/query?query=${query}`)).data.result.length;
    for (const port of [9090, 9091]) await wait('their own scrapes', async () => (await countScrapes(port)) === 4);
    // Their common configuration is read-only, and names no state file.
    for (const port of [9947, 9948]) {
      const metrics = await host.ask(`http://127.0.0.1:${port}/metrics`);
      expect(metrics).toMatch(/^rackwatch_expectations_saved 1$/m);
      expect(metrics).not.toContain('check="RackwatchStateNotSaved"');
    }
  });
});
