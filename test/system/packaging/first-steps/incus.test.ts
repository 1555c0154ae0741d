import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, test } from 'vitest';
import { probeDialogue, startDialogue } from '../../../cli/init/first-dialogue.ts';
import { block, firstCommands } from '../../../docs/recipes.ts';
import { incusLab } from '../../../support/labs/incus.ts';
import { describeLab, run } from '../../../support/labs/lab.ts';
import { buildPackages } from '../packages.ts';
import { restoreOnNewHost } from './restore.ts';
import { walkThrough } from './walk-through.ts';

const fileOf = (path: string): string => fileURLToPath(new URL(`../../../../${path}`, import.meta.url));

describeLab(['incus6', 'monitoring host', 'debian package'], () => {
  const lab = incusLab('6');
  beforeAll(async () => {
    await lab.start();
    await lab.incus('m1', 'launch', 'bb', 'canary', '--target', 'm2');
  }, 400_000);
  afterAll(lab.stop);

  test('the Debian package and an Incus token lead to messages, also after a restore on a new host', {
    timeout: 1_500_000,
  }, async () => {
    const installation = await walkThrough({
      tree: 'bare13',
      network: { namespace: 'rwinc6-fab', bridge: 'fab', address: '10.197.6.50' },
      ownAddress: '10.197.6.2',
      onCluster: (commands) =>
        run('bash', [fileOf('test/support/labs/newer/incus/cli.sh'), '6', 'm1', 'sh', '-ec', commands]),
      tokenCommand: block('sh', /^incus config trust add rackwatch$/m),
      stopCommands: block('sh', /^lxc stop --force canary$/m).replaceAll('lxc', 'incus'),
      async start(host, dialogue) {
        await run('cp', [(await buildPackages()).deb, host.home]);
        return {
          screen: await host.type(`set -e\n${firstCommands}`, [
            ...dialogue,
            ['BMC addresses', ''],
            ...probeDialogue,
            ...startDialogue,
          ]),
          cwd: '~',
        };
      },
    });
    await restoreOnNewHost(installation, '10.197.6.51');
  });
});
