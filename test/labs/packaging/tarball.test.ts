import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { adapt, installTarball } from '../../docs/recipes.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { type Running, start } from '../../support/labs/process.ts';
import { expectPagesWithFiles } from '../../support/page-files.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const scripts = `${root}test/support/labs/debian`;
const UNIT = '/etc/systemd/system/rackwatch.service';
const environment = ['env', '-i', 'PATH=/usr/local/bin:/usr/sbin:/usr/bin'];
const asUser = (name: string) => `setpriv --reuid=${name} --regid=$(id -g ${name}) --clear-groups`;

/** test/system/packaging/installations.test.ts runs the service in booted systems. */
describeLab(['tarball', 'bundle'], () => {
  const folder = temporaryFolder();
  let host: Running;
  let cluster: Running;
  let options: string;
  const enter = (commands: string) => [
    `-t${host.pid}`,
    '-m',
    '-n',
    `--wd=${folder}`,
    ...environment,
    'sh',
    '-ec',
    commands,
  ];
  const onHost = (commands: string) => run('nsenter', enter(commands));
  const build = (node: string) => run(`${root}packaging/tarball.sh`, [folder, node], { env: { GZIP_LEVEL: '1' } });

  beforeAll(async () => {
    host = start('scratch', 'bash', [`${scripts}/scratch.sh`]);
    expect(await until(host.output, { what: 'the host is ready' })).toBe('ready\n');
    await build(process.execPath);
    await onHost(adapt(installTarball, { ' --now': '' }));
    cluster = start(
      'demo',
      'nsenter',
      enter(`TMPDIR=/run exec /opt/rackwatch/node/node ${scripts}/demo-lxd.mjs /opt/rackwatch /run`),
    );
    options = await until(() => onHost('cat /run/options'), { what: 'the simulated cluster', timeoutMs: 180_000 });
  });
  afterAll(() => Promise.all([cluster?.stop(), host?.stop()]));

  test.each([
    ['/usr/bin/curl', 'it needs libcurl'],
    ['/usr/bin/ldd', 'it is no program for amd64 or arm64'],
  ])('the build refuses %s as Node', (program, reason) => expect(build(program)).rejects.toThrow(reason));

  test('the build needs the licence of Node, and includes it', async () => {
    await onHost('install -D /usr/bin/true unlicensed/bin/node; tar czf node.tar.gz unlicensed');
    await expect(build(`${folder}/node.tar.gz`)).rejects.toThrow('it has no LICENSE');
    expect(await onHost('cat /opt/rackwatch/node/LICENSE')).toContain('Node.js');
  });

  test('systemd accepts the unit without a warning, finds its programs, and rates its exposure as low', async () => {
    expect(await onHost(`systemd-analyze verify --man=no --recursive-errors=no ${UNIT}`)).toBe('');
    const rating = await onHost(`systemd-analyze security --offline=true --no-pager ${UNIT}`);
    expect(Number(/exposure level .*: ([\d.]+)/.exec(rating)?.[1])).toBeLessThan(2);
  });

  test('with sudo, init sets up the service, which serves its pages and passes the check of the timer', async () => {
    const screen = await onHost(`umask 077; SUDO_UID=1000 rackwatch init ${options}`);
    expect(screen).toContain('Next: sudo systemctl restart rackwatch\n');
    expect(screen).toContain('  sudo docker compose --file /etc/rackwatch/compose.yaml up');
    expect(screen).toContain('  sudo rackwatch configure --for debian\n');
    expect(await onHost('SUDO_UID=1000 rackwatch configure --for existing')).toMatch(/sudo sh -c '.*\/\*\.json'\n/);
    const command = await onHost(`sed -n s/^ExecStart=//p ${UNIT}`);
    const service = start('unit', 'nsenter', enter(`cd /; exec ${asUser('rackwatch')} ${command}`));
    onTestFinished(async () => void (await service.stop()));
    const get = (path: string) => onHost(`curl -fsS http://127.0.0.1:9947${path}`);
    await until(() => get('/-/healthy'), { what: 'the service answers', timeoutMs: 180_000 });
    await expectPagesWithFiles(get);
    expect(await onHost('/opt/rackwatch/libexec/healthy 127.0.0.1:9947')).toBe('');
  });

  test('in any folder and through links, the programs start and print their own path', async () => {
    await onHost(`cp -al /opt/rackwatch '/opt/a b'; install -d -o nobody /opt/own; cd /opt
      ln -s 'a b/bin/rackwatch' first; ln -s first rw; ln -s 'a b/bin/rackwatch-reboot' loop`);
    expect(await onHost('/opt/loop --help')).toMatch(/^usage: rackwatch-reboot/);
    const screen = await onHost(`cd /opt/own; ${asUser('nobody')} ../rw init ${options}`);
    expect(screen).toContain("To set up the service instead, run: sudo '/opt/a b/bin/rackwatch' init\n");
    expect(screen).toContain("Next: '/opt/a b/bin/rackwatch' serve\n");
  });

  test.each([
    ['true', 2],
    ['echo changed >node-v1-linux-arm64.tar.xz', 0],
    ['sed -i /x64/d SHASUMS256.txt', 0],
  ])('after `%s`, the download of Node accepts %i archives', async (change, count) => {
    const output = await onHost(`cd ${temporaryFolder()}; mkdir v1 out; cd v1
      touch node-v1-linux-x64.tar.xz node-v1-linux-arm64.tar.xz; sha256sum node-* >SHASUMS256.txt; ${change}
      ${root}packaging/download-node.sh "file://$PWD" ../out >log 2>&1 || echo failed; ls ../out | wc -l`);
    expect(output).toBe(count ? `${count}\n` : 'failed\n0\n');
  });
});
