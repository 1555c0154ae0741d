import { realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { probeDialogue } from '../../../cli/init/first-dialogue.ts';
import { block } from '../../../docs/recipes.ts';
import { packInto } from '../../../packaging/checkout.ts';
import { describeLab, run } from '../../../support/labs/lab.ts';
import { lxc, shell, startSingle, stopSingle } from '../../../support/labs/lxd.ts';
import { walkThrough } from './walk-through.ts';

describeLab(['lxd', 'monitoring host'], () => {
  beforeAll(async () => {
    await startSingle();
    await lxc('s1', 'launch', 'bb', 'canary');
  });
  afterAll(stopSingle);

  test('the first steps lead from the package of npm and a token of LXD to messages', { timeout: 1_500_000 }, () =>
    walkThrough({
      tree: 'bare13',
      network: { bridge: 'rwlxd0', address: '10.199.0.50' },
      ownAddress: '10.199.0.1',
      onCluster: (commands) => shell('s1', commands, '/'),
      tokenCommand: block('sh', /^lxc config trust add --name rackwatch$/m),
      stopCommands: block('sh', /^lxc stop --force canary$/m),
      async start(host, dialogue) {
        // The Node of Debian is too old.
        await run('cp', [process.execPath, host.hostPath('/usr/bin/node')]);
        const npm = dirname(dirname(realpathSync((await run('which', ['npm'])).trim())));
        await run('cp', ['-r', npm, host.hostPath('/opt/npm')]);
        await host.asRoot(
          'ln -s /opt/npm/bin/npm-cli.js /usr/bin/npm; mkdir -p /usr/etc; echo offline=true >/usr/etc/npmrc',
        );
        packInto(host.home);
        await host.run(block('sh', /^sudo npm install --global/m));
        const screen = await host.type(block('sh', /^mkdir .* rackwatch init$/m), [...dialogue, ...probeDialogue]);
        // The test with Incus waits for the shipped delay.
        await host.run("echo 'limits: { InstanceDown.for: 1m }' >>rackwatch.yaml", '~/rackwatch');
        host.start(block('sh', /^rackwatch serve$/m), '~/rackwatch');
        const startMonitoring = block('sh', /^sudo rackwatch configure --for debian$/m);
        for (const command of startMonitoring.trim().split('\n')) expect(screen).toContain(command);
        await host.run(startMonitoring, '~/rackwatch');
        return { screen, cwd: '~/rackwatch' };
      },
    }),
  );
});
