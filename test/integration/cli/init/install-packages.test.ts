import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { CliOptions } from '../../../../src/cli/options.ts';
import { createHost } from '../../../cli/init/fake-host.ts';
import { startPlatform } from '../../../cli/init/fake-platform.ts';
import { runInit } from '../../../cli/init/run-init.ts';

const BOTH = ['prometheus', 'prometheus-alertmanager'];
const STATUS = 'var/lib/dpkg/status';
const RESTART = 'systemctl restart rackwatch';

/** Debian without these packages. Its apt notes the flags with which each package would start. */
function createHostWithout(missing: readonly string[], { candidate = '2.42.0+ds-5', fails = false } = {}) {
  const host = createHost();
  const pathOf = (path: string) => join(host.root, path);
  const status = readFileSync(pathOf(STATUS), 'utf8');
  const isKept = (record: string) => !missing.some((name) => record.startsWith(`Package: ${name}\n`));
  const configs = missing.map((name) => `etc/prometheus/${name.replace('prometheus-', '')}.yml`);
  host.write(STATUS, status.split('\n\n').filter(isKept).join('\n\n'));
  for (const path of [...configs, ...missing.map((name) => `etc/default/${name}`)]) rmSync(pathOf(path));
  host.write('usr/bin/apt-get', '');
  host.write('proc/net/tcp6', '');
  host.outputs['apt-cache'] = `prometheus:\n  Installed: (none)\n  Candidate: ${candidate}`;
  const flagsAtStart: Record<string, string> = {};
  async function runVisibly(_program: string, command?: string, ...args: readonly string[]): Promise<void> {
    if (command === 'update' || fails) throw new Error('apt-get has ended with the exit code 100');
    for (const name of args.filter((word) => BOTH.includes(word)))
      flagsAtStart[name] = readFileSync(pathOf(`etc/default/${name}`), 'utf8');
    host.write(STATUS, status);
    for (const path of configs) host.write(path, '');
  }
  return { ...host, runVisibly, flagsAtStart, pathOf };
}

const initOn = async (host: ReturnType<typeof createHostWithout>, options: CliOptions = { start: true }) =>
  runInit({ config: host.serviceConfig, endpoint: await startPlatform({}), ...options }, { host });

test.each([[BOTH], [['prometheus-alertmanager']]])(
  'installs %j after the flags for loopback, and then configures both',
  async (missing) => {
    const host = createHostWithout(missing);
    await initOn(host);
    expect(Object.keys(host.flagsAtStart)).toEqual(missing);
    for (const flags of Object.values(host.flagsAtStart)) expect(flags).toContain('--web.listen-address=127.0.0.1:');
    expect(host.flagsAtStart['prometheus-alertmanager']).toMatch(/--cluster.listen-address="/);
    for (const name of BOTH)
      expect(readFileSync(host.pathOf(`etc/default/${name}`), 'utf8')).toContain('--web.external-url');
    expect(host.changes).toEqual([
      RESTART,
      'systemctl restart prometheus-alertmanager',
      'systemctl restart prometheus',
    ]);
  },
);

test('--yes installs nothing, and prints no command that would open a port', async () => {
  const host = createHostWithout(BOTH);
  const { code, output } = await initOn(host, {});
  expect([code, host.flagsAtStart, existsSync(host.pathOf('etc/default/prometheus'))]).toEqual([0, {}, false]);
  expect(output).toContain('init --start');
  expect(output).not.toMatch(/apt install.* prometheus( |$)/m);
});

test.each([
  [{ fails: true }, 'apt could not install prometheus and prometheus-alertmanager'],
  [{ candidate: '2.31.2+ds1-1ubuntu1' }, 'Prometheus 2.31 is older than 2.42'],
  [{ candidate: '(none)' }, 'apt does not know the package prometheus'],
])('with %j, the web UI starts, and no flags remain', async (apt, reason) => {
  const host = createHostWithout(BOTH, apt);
  const { code, config, output } = await initOn(host);
  expect([code, host.changes, config.links?.alertmanager]).toEqual([1, [RESTART], undefined]);
  expect(output).toContain(reason);
  expect(output).toMatch(/After you fix the problem, run: .*init --start/);
  expect(existsSync(host.pathOf('etc/default/prometheus'))).toBe(false);
});

test.each(['etc/prometheus/prometheus.yml', 'etc/default/prometheus-alertmanager'])(
  'installs nothing beside an edited %s',
  async (path) => {
    const host = createHostWithout(['prometheus-alertmanager']);
    host.write(path, '# mine');
    const { code, output } = await initOn(host);
    expect([code, host.flagsAtStart, readFileSync(host.pathOf(path), 'utf8')]).toEqual([1, {}, '# mine']);
    expect(output).toContain(`you have edited ${host.pathOf(path)}`);
  },
);
