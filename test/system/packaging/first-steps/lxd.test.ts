import { afterAll, beforeAll, test } from 'vitest';
import { block } from '../../../docs/recipes.ts';
import { packInto } from '../../../packaging/checkout.ts';
import { describeLab } from '../../../support/labs/lab.ts';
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
      network: { bridge: 'rwlxd0', address: '10.199.0.50' },
      ownAddress: '10.199.0.1',
      onCluster: (commands) => shell('s1', commands, '/'),
      tokenCommand: block('sh', /^lxc config trust add --name rackwatch$/m),
      stopCommands: block('sh', /^lxc stop --force canary$/m),
      async start(host, dialogue) {
        packInto(host.home);
        await host.run(block('sh', /^sudo npm install --global/m));
        const screen = await host.type(block('sh', /^mkdir .* rackwatch init$/m), dialogue);
        host.start(block('sh', /^rackwatch serve$/m), '~/rackwatch');
        return { screen, cwd: '~/rackwatch' };
      },
    }),
  );
});
