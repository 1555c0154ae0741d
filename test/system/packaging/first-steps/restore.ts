import { copyFileSync, cpSync } from 'node:fs';
import { expect, onTestFinished } from 'vitest';
import { probeDialogue, startDialogue } from '../../../cli/init/first-dialogue.ts';
import { block, firstCommands } from '../../../docs/recipes.ts';
import { run, until } from '../../../support/labs/lab.ts';
import { fetchText } from '../../../support/page-files.ts';
import { buildPackages } from '../packages.ts';
import { bootMonitoringHost } from './monitoring-host.ts';
import { AUTHORITIES, type Installation } from './walk-through.ts';

/** Follows the restore steps of docs/guides/cluster-changes.md, on a new host with another address. */
export async function restoreOnNewHost({ host: old, login, network, tree }: Installation, address: string) {
  await old.run('sudo rackwatch accept InstanceDown instance.default.canary --until 1d');
  await old.run(block('sh', /^sudo tar --create .* etc\/rackwatch /m));
  await old.asRoot('systemctl stop rackwatch prometheus prometheus-alertmanager');

  const host = await bootMonitoringHost(tree, { ...network, address });
  onTestFinished(host.stop);
  cpSync(old.hostPath(AUTHORITIES), host.hostPath(AUTHORITIES), { recursive: true });
  copyFileSync(`${old.home}/rackwatch.tar.gz`, `${host.home}/rackwatch.tar.gz`);
  await run('cp', [(await buildPackages()).deb, host.home]);
  // Another user takes the next free id, so rackwatch gets a different one than on the old host.
  await host.asRoot('useradd --system --user-group backups');
  const [install = '', init = ''] = firstCommands.trim().split('\n');
  const steps = [
    install,
    block('sh', /^sudo tar --extract --file rackwatch\.tar\.gz /m),
    `sudo sed --in-place s/${network.address}/${address}/ /etc/rackwatch/rackwatch.yaml`,
    init,
  ];
  const screen = await host.type(`set -e\n${steps.join('\n')}`, [
    ['BMC addresses', ''],
    ...probeDialogue,
    ...startDialogue,
  ]);
  expect(await host.asRoot('id -u rackwatch')).not.toBe(await old.asRoot('id -u rackwatch'));
  expect(screen).toContain('✓ incus');
  expect(screen).toContain('✓ mail accepted the test notification');

  const url = `http://${address}:9947`;
  const alertingFiles = await host.asRoot('grep -rh :9947 /etc/prometheus');
  expect([alertingFiles.includes(url), alertingFiles.includes(network.address)]).toEqual([true, false]);
  await until(async () => /accepted.*canary|canary.*accepted/i.test(await host.run('sudo rackwatch status || true')), {
    what: 'the outage is still accepted',
    everyMs: 3000,
  });
  expect(await fetchText(`${url}/history`, login)).toContain('canary');
}
