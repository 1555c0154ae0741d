import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allReceivers, createFolder } from '../../cli/configure/folder.ts';
import { testConfiguredFiles } from '../../cli/configure/with-alertmanager.ts';
import { runCommand } from '../../cli/run-command.ts';
import { describeLab, run } from '../../support/labs/lab.ts';
import { programOf } from '../../support/labs/needs.ts';

describeLab('newest alertmanager', () => {
  testConfiguredFiles('newest alertmanager');

  test('amtool accepts the configuration of the container, and the additions only take alerts of this cluster', async () => {
    const { file, folder } = createFolder({ notify: allReceivers('https://192.0.2.1'), links: { cluster: 'rack 2' } });
    await runCommand('configure', '--config', file);
    const amtool = (...args: readonly string[]) => run(programOf('newest alertmanager', 'amtool'), args);
    expect(await amtool('check-config', join(folder, 'alerts/alertmanager.yml'))).toContain('SUCCESS');
    const own = join(folder, 'own.yml');
    const addOwnReceiver = `sed 's/^route:$/&\\n  receiver: mine/; s/^receivers:$/&\\n  - name: mine/' "$0" >"$1"`;
    await run('sh', ['-c', addOwnReceiver, join(folder, 'alerts/alertmanager-additions.yml'), own]);
    const route = (cluster: string) =>
      amtool('config', 'routes', 'test', `--config.file=${own}`, 'severity=info', `cluster="${cluster}"`);
    expect([await route('rack 2'), await route('other')]).toEqual([
      expect.stringMatching(/^rackwatch-mail-info$/m),
      expect.stringMatching(/^mine$/m),
    ]);
  });
});
