import { chmodSync, chownSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { block } from '../../../docs/recipes.ts';
import { describeLab, run, until } from '../../../support/labs/lab.ts';
import { type ComposedService, composeFile, resolveServices, startHost } from './containers.ts';

const OPERATOR = 1234;

const runAs = (uid: number, gid: number, folder: string, commands: string) =>
  run('env', ['-C', folder, 'setpriv', `--reuid=${uid}`, `--regid=${gid}`, '--clear-groups', 'sh', '-ec', commands]);

describeLab(['newest compose', 'newest alertmanager', 'bundle'], () => {
  test('after the guide for a checkout, Alertmanager reads its secret, and no other user reads any', async () => {
    const host = await startHost();
    onTestFinished(host.stop);
    const checkout = join(host.folder, 'checkout');
    await run('install', ['--directory', `--owner=${OPERATOR}`, checkout]);
    chmodSync(join(host.folder, '..'), 0o755);
    const guide = block('sh', /^docker compose run .* init /m);
    await runAs(OPERATOR, OPERATOR, checkout, guide.replaceAll(/^docker .*/gm, ''));

    // In place of `init`, which needs a token.
    const folder = join(checkout, 'rackwatch');
    const files = {
      'rackwatch.yaml': JSON.stringify({
        sources: { ceph: { managers: ['http://127.0.0.1:1'] } },
        notify: [{ heartbeat: { url_file: 'ping' } }],
      }),
      ping: 'http://127.0.0.1:8080/ping\n',
    };
    for (const [name, text] of Object.entries(files)) {
      writeFileSync(join(folder, name), text, { mode: 0o640 });
      chownSync(join(folder, name), OPERATOR, OPERATOR);
    }
    const services = await resolveServices([
      '-f',
      composeFile,
      '--project-directory',
      checkout,
      '--profile',
      'cluster',
    ]);
    const wait = (what: string, condition: () => unknown) =>
      until(condition, { what, everyMs: 500, timeoutMs: 180_000 }).catch((cause) => {
        throw new Error(host.logs(), { cause });
      });
    host.start('configure', {
      ...(services['rackwatch'] as ComposedService),
      command: ['configure', '--config', '/etc/rackwatch/rackwatch.yaml'],
      volumes: [{ type: 'bind', source: folder, target: '/etc/rackwatch' }],
    });
    await wait('configure has ended', () => host.logs().includes('docker compose'));
    for (const name of ['rackwatch', 'prometheus', 'alertmanager']) host.start(name, services[name] as ComposedService);
    await wait('a heartbeat', async () => JSON.parse(await host.ask('http://127.0.0.1:8080/')).pings > 0);

    expect(await runAs(OPERATOR, OPERATOR, checkout, 'find rackwatch -type f -readable')).toContain('alerts/secrets/');
    for (const [uid, gid] of [
      [65534, 65534],
      [1000, 1000],
      [1000, OPERATOR],
    ] as const)
      expect(await runAs(uid, gid, checkout, 'test -r .env; test -x rackwatch || echo closed')).toBe('closed\n');
    expect(await run('find', [folder, '-group', '65534'])).toBe('');
  });
});
