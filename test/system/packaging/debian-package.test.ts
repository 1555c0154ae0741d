import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { oneSource } from '../../cli/program.ts';
import { block } from '../../docs/recipes.ts';
import { copyWithSecrets, secretPaths } from '../../packaging/checkout.ts';
import { FakeCluster } from '../../reboot/fake-cluster.ts';
import { installPrograms } from '../../reboot/fake-programs.ts';
import { describeLab, run, script, until } from '../../support/labs/lab.ts';
import { newerFolder } from '../../support/labs/needs.ts';
import { expectPagesWithFiles } from '../../support/page-files.ts';

const cleanEnvironment = ['env', '-i', 'PATH=/usr/sbin:/usr/bin', 'DEBIAN_FRONTEND=noninteractive'];
/** By default the mail domain is the host name, which lintian may reject. */
const maintainer = { DEBFULLNAME: 'rackwatch', DEBEMAIL: 'rackwatch@example.org' };
const modules = fileURLToPath(new URL('../../../node_modules', import.meta.url));

describeLab('debian package', () => {
  let folder: string;
  let file: string;
  let init: string;

  /** Runs a command in the booted Debian. */
  const inside = (command: string) =>
    run('nsenter', ['--target', init, '--all', '--root', '--wd', ...cleanEnvironment, 'sh', '-c', command]);
  /** Path of a file in this Debian on the host. */
  const hostPath = (path: string) => `/proc/${init}/root${path}`;
  const install = (): Promise<string> => {
    copyFileSync(file, hostPath('/tmp/rackwatch.deb'));
    return inside('dpkg --install /tmp/rackwatch.deb');
  };

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'rackwatch-deb-'));
    const checkout = join(folder, 'checkout');
    copyWithSecrets(checkout);
    // Copied, because npm does not resolve a link. Other tests write to the cache of vitest meanwhile.
    const entries = readdirSync(modules).filter((name) => !name.includes('vitest-cache'));
    mkdirSync(join(checkout, 'node_modules'));
    await run('cp', ['--archive', ...entries.map((name) => join(modules, name)), join(checkout, 'node_modules')]);
    const build = join(checkout, 'packaging', 'deb.sh');
    file = (await run(build, [folder], { env: maintainer, timeoutMs: 300_000 })).trim().split('\n').at(-1) ?? '';
    rmSync(checkout, { recursive: true });
    const tree = process.env['TREE_SYSTEMD13'] ?? join(newerFolder, 'trees', 'systemd13');
    init = (await script('debian', 'boot.sh', { args: [tree, folder] })).trim();
  }, 400_000);

  test('the package contains the rules, and no secrets of the checkout', async () => {
    const files = (await run('dpkg-deb', ['--contents', file])).split('\n').map((line) => line.split(' ./').at(-1));
    expect(files).toContain('usr/share/rackwatch/alerts/rules/lxd.yml');
    expect(secretPaths().filter((path) => files.includes(`usr/share/rackwatch/${path}`))).toEqual([]);
  });

  test('installs program, manual and completion, and does not start without a configuration', async () => {
    await install();
    expect(await inside('rackwatch version')).toMatch(/^rackwatch \d+\.\d+\.\d+\n$/);
    expect(await inside('rackwatch-reboot --help')).toMatch(/^usage: rackwatch-reboot/);
    expect(await inside('man --where rackwatch; bash -c ". /usr/share/bash-completion/completions/rackwatch"')).toMatch(
      /rackwatch\.1\.gz\n$/,
    );
    expect(await inside('stat -c "%U %G %a" /etc/rackwatch')).toBe('root rackwatch 2750\n');
    expect(await inside('systemctl is-enabled rackwatch; systemctl is-active rackwatch || true')).toBe(
      'enabled\ninactive\n',
    );
  });

  test('runs as its own user, and can read keys of its group', async () => {
    writeFileSync(hostPath('/etc/rackwatch/rackwatch.yaml'), oneSource);
    await inside('chgrp rackwatch /etc/rackwatch/rackwatch.yaml && chmod 640 /etc/rackwatch/rackwatch.yaml');
    await inside('systemctl restart rackwatch');
    await until(() => inside('ps -o user= -C node').then((user) => user === 'rackwat+\n' || user === 'rackwatch\n'), {
      what: 'the process of the service',
    });
    await until(() => inside('curl -fsS http://127.0.0.1:9947/-/healthy'), { what: 'rackwatch answers' });
    await expectPagesWithFiles((path) => inside(`curl -fsS http://127.0.0.1:9947${path}`));
    expect(await inside('systemd-analyze verify --man=no /usr/lib/systemd/system/rackwatch.service')).toBe('');
  });

  test('a hanging process is restarted, and a stopped one is not', { timeout: 200_000 }, async () => {
    expect(await inside('systemctl is-active rackwatch-health.timer')).toBe('active\n');
    expect(await inside('cat /run/rackwatch/address')).toBe('127.0.0.1:9947');
    const pid = await inside('systemctl show -P MainPID rackwatch');
    await inside('systemctl start rackwatch-health');
    expect(await inside('systemctl show -P MainPID rackwatch')).toBe(pid);
    await inside(`kill -STOP ${pid.trim()}; systemctl start rackwatch-health`);
    expect(await inside('systemctl show -P MainPID rackwatch')).not.toBe(pid);
    await until(() => inside('curl -fsS http://127.0.0.1:9947/-/healthy'), { what: 'rackwatch answers again' });
    await inside('systemctl stop rackwatch; systemctl start rackwatch-health');
    expect(await inside('systemctl is-active rackwatch || true')).toBe('inactive\n');
    await inside('systemctl start rackwatch');
  });

  test('an upgrade keeps the configuration and restarts the service', async () => {
    writeFileSync(hostPath('/etc/default/rackwatch'), 'ARGS="--listen 127.0.0.1:9950"\n');
    const pidBefore = await inside('systemctl show -P MainPID rackwatch');
    await install();
    expect(await inside('systemctl show -P MainPID rackwatch')).not.toBe(pidBefore);
    await until(() => inside('curl -fsS http://127.0.0.1:9950/-/healthy'), {
      what: 'rackwatch answers at the configured address',
    });
    expect(readFileSync(hostPath('/etc/rackwatch/rackwatch.yaml'), 'utf8')).toBe(oneSource);
  });

  test('the weekly timer of the manual reboots what needs it, and continues after a stop', async () => {
    const cluster = new FakeCluster();
    cluster.member('a').needsReboot = false;
    let restores = 0;
    await installPrograms(
      hostPath('/usr/local/bin'),
      cluster,
      (call) => call.includes('"action":"restore"') && ++restores === 1,
    );
    const unit = '/etc/systemd/system/rackwatch-reboot';
    onTestFinished(
      async () =>
        void (await inside(`systemctl disable --now rackwatch-reboot.timer; rm -r ${unit}.* /usr/local/bin/*`)),
    );
    for (const file of [`${unit}.service`, `${unit}.timer`])
      writeFileSync(hostPath(file), block('ini', new RegExp(`^# ${file}`)));
    expect(await inside(`systemd-analyze verify ${unit}.*`)).toBe('');
    await inside(block('sh', /enable --now rackwatch-reboot/));
    expect(await inside('systemctl show -P NextElapseUSecRealtime rackwatch-reboot.timer')).toMatch(/^Tue .* 03:00:00/);

    // Instead of waiting for Tuesday.
    mkdirSync(hostPath(`${unit}.timer.d`));
    writeFileSync(hostPath(`${unit}.timer.d/now.conf`), '[Timer]\nOnActiveSec=1ms\nAccuracySec=1ms\n');
    await inside('systemctl daemon-reload; systemctl restart rackwatch-reboot.timer');
    await until(() => restores, { what: 'the restore hangs', timeoutMs: 300_000 });
    await inside('systemctl stop rackwatch-reboot.service');
    expect(cluster.left).toEqual(['rackwatch-reboot-record']);
    const errors = await inside('journalctl --sync; journalctl -t rackwatch-reboot -p err -o cat');
    expect(errors).toMatch(/^error: .*SIGTERM\n$/);

    await expect(inside('systemctl start rackwatch-reboot.service')).rejects.toThrow();
    await inside('PATH=/usr/local/bin:$PATH rackwatch-reboot --resume && systemctl start rackwatch-reboot.service');
    expect(cluster).toMatchObject({
      changes: ['set noout', 'evacuate b', 'reboot b', 'unset noout', 'restore b'],
      left: [],
    });
  });

  test('removal keeps the configuration, and purge deletes everything', async () => {
    await inside('dpkg --remove rackwatch');
    expect(await inside('ls /etc/rackwatch /etc/default/rackwatch; pgrep -x node || true')).toBe(
      '/etc/default/rackwatch\n\n/etc/rackwatch:\nrackwatch.yaml\n',
    );
    await inside('dpkg --purge rackwatch');
    const findRemains =
      "find / -xdev -name '*rackwatch*' -not -path '/proc/*' -not -path '/tmp/*' -not -path '/var/log/*'";
    expect(await inside(findRemains)).toBe('');
  });

  test('lintian finds no error', { timeout: 400_000 }, async () => {
    const output = await run('lintian', ['--allow-root', '--fail-on', 'none', file], { timeoutMs: 380_000 });
    expect(output.split('\n').filter((line) => line.startsWith('E: '))).toEqual([]);
  });

  afterAll(() => {
    // The namespaces and all mounts end with their first process.
    process.kill(Number(readFileSync(join(folder, 'pid'), 'utf8')), 'SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  });
});
