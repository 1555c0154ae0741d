import { basename } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { version } from '../../../src/version.ts';
import { adapt, block, installPackage, installTarball } from '../../docs/recipes.ts';
import { LATEST_RELEASE } from '../../released/releases.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { bootDebian } from './booted-debian.ts';
import { buildPackages, buildReleasedPackage } from './packages.ts';

async function boot(tree: string, ...files: readonly string[]) {
  const debian = await bootDebian(tree, ...files);
  onTestFinished(debian.stop);
  return debian;
}

describeLab('debian package', () => {
  test.each(['minimal12', 'minimal13'])('on %s, the package, init and its command start the service', async (tree) => {
    const { expectPages, inside, startCluster } = await boot(tree, (await buildPackages()).deb);
    await inside('dpkg --purge procps');
    await inside(adapt(installPackage, { 'sudo ': '' }));
    expect(await inside('which node nodejs sudo || true')).toBe('');
    const screen = await inside(`umask 077; rackwatch init ${await startCluster('/usr/share/rackwatch')}`);
    await inside(/^Next: (.+)/m.exec(screen)?.[1] ?? 'false');
    await expectPages();
    const pid = await inside('systemctl show -P MainPID rackwatch');
    await inside('systemctl reload rackwatch; systemctl start rackwatch-health; rackwatch-reboot --help');
    expect(await inside('systemctl show -P MainPID rackwatch')).toBe(pid);
  });

  test('the service of the tarball takes over the folder of a user', async () => {
    const { expectPages, inside, startCluster } = await boot('minimal12', (await buildPackages()).tarball);
    await inside(`umask 077\n${installTarball}`);
    const init = `${block('sh', /^mkdir .* rackwatch init$/m).trim()} ${await startCluster('/opt/rackwatch')}`;
    await inside(`useradd -m ops; runuser -l ops -c '${init} && touch state/kept'`);
    await inside(`cd ~ops/rackwatch\n${block('sh', /^cp -rT state /m)}rm -r ~ops/rackwatch`);
    await expectPages();
    await inside('systemctl is-active rackwatch-health.timer; systemctl stop rackwatch');
    expect(await inside('cd /var/lib/rackwatch; stat -c %U kept state.json')).toBe('rackwatch\nrackwatch\n');
  });

  test('the package of the latest release upgrades with its configuration and state', async () => {
    const [old, { deb }] = [await buildReleasedPackage(LATEST_RELEASE), await buildPackages()];
    const { expectPages, get, inside, startCluster } = await boot('systemd13', old, deb);
    const install = (file: string) => inside(`apt install --yes ./${basename(file)}`);
    await install(old);
    // That release lacks the options from this one on.
    const [options] = (await startCluster('/usr/share/rackwatch')).split(' --fingerprint ');
    await inside(`rackwatch init --config /etc/rackwatch/rackwatch.yaml ${options}
      sed -i 's|^sources:|&\\n  nginx: { servers: [{ name: dead, url: "http://127.0.0.1:1/" }] }|' /etc/rackwatch/rackwatch.yaml
      echo SITE=own >>/etc/default/rackwatch; rackwatch check; systemctl restart rackwatch`);
    const startOfFault = /^rackwatch_finding_since_timestamp_seconds\{check="TargetSilent".*dead.* (\S+)$/m;
    const observe = async () => {
      await expectPages();
      return {
        version: /^rackwatch_build_info.*\bversion="(.+?)"/m.exec(await get('/metrics'))?.[1],
        since: await until(async () => startOfFault.exec(await get('/metrics'))?.[1], { what: 'the fault' }),
        files: await inside('find /etc/rackwatch /etc/default/rackwatch -type f | sort | xargs sha256sum'),
        unreadable: await inside('find /var/lib/rackwatch -name "*.invalid-*"'),
      };
    };
    const before = await observe();
    await install(deb);
    expect(await observe()).toEqual({ ...before, version });
  });
});
