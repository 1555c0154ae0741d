import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from '../../../cli/run-command.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { expectPagesWithFiles } from '../../../support/page-files.ts';
import { canRun, resolveServices, startHost } from './containers.ts';

describeLab(['newest compose', 'newest alertmanager', 'bundle'], () => {
  test('the compose.yaml of `configure` starts, keeps its state, and reads the secret of a heartbeat', async () => {
    const host = await startHost();
    onTestFinished(host.stop);
    const [file, state] = [join(host.folder, 'rackwatch.yaml'), join(host.folder, 'state')];
    const { bmc } = JSON.parse(readFileSync(file, 'utf8').replaceAll('/etc/rackwatch/', '')).sources;
    const settings = {
      notify: [{ heartbeat: { url_file: 'ping' } }],
      expectations: { state_file: 'state/state.json' },
    };
    writeFileSync(file, JSON.stringify({ sources: { bmc }, ...settings }));
    writeFileSync(join(host.folder, 'ping'), 'http://127.0.0.1:8080/ping\n', { mode: 0o600 });
    mkdirSync(state);
    expect(await runCommand('configure', '--config', file)).toMatchObject({ code: 0, stderr: '' });

    const services = Object.entries(await resolveServices(['--project-directory', host.folder]));
    expect(services.map(([name]) => name).sort()).toEqual(['alertmanager', 'grafana', 'prometheus', 'rackwatch']);
    for (const { source, type } of services.flatMap(([, { volumes = [] }]) => volumes))
      expect(type === 'volume' || existsSync(source), source).toBe(true);
    const runnable = services.filter(([, service]) => canRun(service));
    for (const [name, service] of runnable) host.start(name, service);
    const wait = (what: string, condition: () => unknown) =>
      until(condition, { what, everyMs: 500, timeoutMs: 180_000 }).catch((cause) => {
        throw new Error(host.logs(), { cause });
      });
    for (const [name, service] of runnable) await wait(name, () => host.checkHealth(name, service).then(() => true));
    await wait('a heartbeat', async () => JSON.parse(await host.ask('http://127.0.0.1:8080/')).pings > 0);
    await wait('the state file', () => existsSync(join(state, 'state.json')));
    await expectPagesWithFiles((path) => host.ask(`http://127.0.0.1:9947${path}`));
  });
});
