import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { createIdentity } from '../../../src/self-signed.ts';
import { oneSource } from '../../cli/program.ts';
import { block } from '../../docs/recipes.ts';
import { secretPaths } from '../../packaging/checkout.ts';
import { FakeCluster } from '../../reboot/fake-cluster.ts';
import { installPrograms } from '../../reboot/fake-programs.ts';
import { describeLab, run, script, until } from '../../support/labs/lab.ts';
import { treeOf } from '../../support/labs/needs.ts';
import { expectPagesWithFiles } from '../../support/page-files.ts';
import { type BootedDebian, bootDebian } from './booted-debian.ts';
import { buildPackages } from './packages.ts';

/** By its arguments, because Node names its process MainThread. */
const FIND_SERVE = "pgrep -f 'main[.]js serve'";

describeLab('debian package', () => {
  let file: string;
  let debian: BootedDebian;
  const inside = (commands: string) => debian.inside(commands);
  const hostPath = (path: string) => debian.hostPath(path);
  const install = () => inside('dpkg --install rackwatch_*.deb');

  beforeAll(async () => {
    file = (await buildPackages()).deb;
    debian = await bootDebian('systemd13', file);
  });
  afterAll(() => debian?.stop());

  test('the checksums cover the package and the tarball', async () => {
    const output = await run('env', ['-C', (await buildPackages()).folder, 'sha256sum', '--check', 'SHA256SUMS']);
    expect(output).toMatch(/\.tar\.gz: OK\n.*\.deb: OK\n$/);
  });

  test('the package contains the rules, and no secrets of the checkout', async () => {
    const files = (await run('dpkg-deb', ['--contents', file])).split('\n').map((line) => line.split(' ./').at(-1));
    expect(files).toContain('usr/share/rackwatch/alerts/rules/faults.yml');
    expect(files).toContain('usr/lib/rackwatch/LICENSE');
    expect(secretPaths().filter((path) => files.includes(`usr/share/rackwatch/${path}`))).toEqual([]);
  });

  test('the package depends on libatomic, which Node needs and a minimal Debian lacks', async () => {
    expect(await run('dpkg-deb', ['--field', file, 'Pre-Depends'])).toContain('libatomic1');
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
    const readUser = () => inside(`ps -o user:20= -p "$(${FIND_SERVE})"`);
    await until(async () => (await readUser()) === 'rackwatch\n', { what: 'the process of the service' });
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

  test('an upgrade judges the configuration as the unit would start with it', { timeout: 600_000 }, async () => {
    const readPid = () => inside('systemctl show -P MainPID rackwatch');
    const configure = () => inside('dpkg --configure -a 2>&1');
    const dropIns = '/etc/systemd/system/rackwatch.service.d';
    const pid = await readPid();
    onTestFinished(async () => {
      writeFileSync(hostPath('/etc/rackwatch/rackwatch.yaml'), oneSource);
      await inside(`rm -rf ${dropIns} /etc/rackwatch/lxd.*; echo ARGS= >/etc/default/rackwatch
        systemctl daemon-reload; systemctl restart rackwatch`);
    });
    const { certificate, key } = await createIdentity({ commonName: 'rackwatch', usage: 'client' });
    writeFileSync(hostPath('/etc/rackwatch/lxd.crt'), certificate);
    writeFileSync(hostPath('/etc/rackwatch/lxd.key'), key, { mode: 0o600 });
    const lxd = { endpoints: ['https://127.0.0.1:1'], certificate: 'lxd.crt', key_file: 'lxd.key' };
    writeFileSync(hostPath('/etc/rackwatch/rackwatch.yaml'), JSON.stringify({ sources: { lxd } }));
    await expect(install()).rejects.toThrow(/old one keeps running:\n.*lxd.key.*dpkg --configure -a/s);
    await inside('chmod 640 /etc/rackwatch/lxd.key; echo \'ARGS="--listen :9950"\' >/etc/default/rackwatch');
    await expect(configure()).rejects.toThrow('--listen: other hosts can reach :9950');
    await inside('test -s /run/rackwatch/address');
    expect([await readPid(), await inside('ls /run/systemd/system')]).toEqual([
      pid,
      expect.not.stringContaining('rackwatch'),
    ]);

    // A service that doesn't run blocks nothing.
    await inside('systemctl stop rackwatch');
    await configure();

    // Only this unit can read the key, and it ignores ARGS.
    await inside(`mv /etc/rackwatch/lxd.key /root; mkdir ${dropIns}`);
    const start =
      'ExecStart=\nExecStart=/usr/bin/rackwatch serve \\\n  --config /etc/rackwatch/rackwatch.yaml --listen 127.0.0.1:9951';
    writeFileSync(hostPath(`${dropIns}/own.conf`), `[Service]\nLoadCredential=lxd.key:/root/lxd.key\n${start}\n`);
    // Credentials need shared mounts, which systemd only sets up outside of containers.
    await inside('mount --make-rshared /; systemctl daemon-reload; systemctl restart rackwatch');
    await until(() => inside('curl -fsS http://127.0.0.1:9951/-/healthy'), { what: 'the changed unit answers' });
    const changedPid = await readPid();
    await install();
    expect(await readPid()).not.toBe(changedPid);
    // The path of a credential can also be absolute.
    const key_file = '/run/credentials/rackwatch.service/lxd.key';
    writeFileSync(
      hostPath('/etc/rackwatch/rackwatch.yaml'),
      JSON.stringify({ sources: { lxd: { ...lxd, key_file } } }),
    );
    await inside('dpkg-reconfigure rackwatch');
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
    // The fake programs need a Node in the PATH.
    await inside('ln -s /usr/lib/rackwatch/node /usr/local/bin/node');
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
    await inside('rackwatch-reboot --resume && systemctl start rackwatch-reboot.service');
    expect(cluster).toMatchObject({
      changes: ['set noout', 'evacuate b', 'reboot b', 'unset noout', 'restore b'],
      left: [],
    });
  });

  test('removal keeps the configuration, and purge deletes everything', async () => {
    await inside('dpkg --remove rackwatch');
    expect(await inside(`ls /etc/rackwatch /etc/default/rackwatch; ${FIND_SERVE} || true`)).toBe(
      '/etc/default/rackwatch\n\n/etc/rackwatch:\nrackwatch.yaml\n',
    );
    await inside('dpkg --purge rackwatch');
    const findRemains =
      "find / -xdev -name '*rackwatch*' -not -path '/proc/*' -not -path '/root/*' -not -path '/var/log/*'";
    expect(await inside(findRemains)).toBe('');
  });

  test('lintian finds no error', { timeout: 400_000 }, async () => {
    const tree = treeOf('lintian12');
    copyFileSync(file, `${tree}/tmp/rackwatch.deb`);
    const args = ['-', 'lintian', '--allow-root', '--fail-on', 'none', '/tmp/rackwatch.deb'];
    const output = await script('newer', 'enter.sh', { args, env: { TREE: tree }, timeoutMs: 380_000 });
    expect(output.split('\n').filter((line) => line.startsWith('E: '))).toEqual([]);
  });
});
