import { appendFileSync, cpSync, existsSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { apply } from '../../../src/cli/configure/apply.ts';
import type { Host } from '../../../src/cli/host.ts';
import { createDebianRoot } from '../../cli/configure/folder.ts';
import { createHost } from '../../cli/init/fake-host.ts';
import { runCommand } from '../../cli/run-command.ts';
import { pathOf } from '../../released/releases.ts';
import { temporaryFolder } from '../../support/temporary.ts';

// The last release whose Prometheus and Alertmanager had no login.
const RELEASE = '22dbd9e';
const BOTH = ['alertmanager', 'prometheus'];
const OLD_PASSWORD = 'secrets/rackwatch.password';

const listLogins = (folder: string) =>
  BOTH.filter((name) => 'basic_auth_users' in parse(readFileSync(join(folder, `logins/${name}-web.yml`), 'utf8')));

function copyFolder() {
  const folder = temporaryFolder();
  cpSync(pathOf(RELEASE, 'setup'), folder, { recursive: true });
  return { folder, file: join(folder, 'rackwatch.yaml') };
}

/** The packages, as that release has left them. test/system/packaging has the real ones. */
function copyPackages() {
  const { root, write, ...base } = createHost(createDebianRoot('0.28.1'));
  cpSync(pathOf(RELEASE, 'etc'), join(root, 'etc'), { recursive: true });
  const { file } = copyFolder();
  write('etc/prometheus/rackwatch-origin.v1.json', JSON.stringify({ version: 1, config: file }));
  const etc = join(root, 'etc/prometheus');
  const state = { failing: '', restarts: [] as object[] };
  const host: Host = {
    ...base,
    root,
    async run(_program, verb = '', ...args) {
      if (args.includes('ActiveState')) return 'active';
      if (verb !== 'restart' && verb !== 'kill') return '0';
      if (args.at(-1) === state.failing) throw new Error('Job failed');
      state.restarts.push({ logins: listLogins(etc), hasOldPassword: existsSync(join(etc, OLD_PASSWORD)) });
      return '';
    },
    get: async () =>
      BOTH.map((name) => `${name}_config_last_reload_success_timestamp_seconds ${state.restarts.length}`).join('\n'),
  };
  async function configure(): Promise<string> {
    const spy = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
    try {
      await apply(file, host);
      return spy.mock.calls.join('');
    } finally {
      spy.mockRestore();
    }
  }
  return { configure, etc, root, state, write };
}

test('the logins are switched on, and the old password is deleted, only after both programs have restarted', async () => {
  const { configure, etc, state } = copyPackages();
  expect(await configure()).toContain('For Alertmanager and Prometheus, use the login of rackwatch.');
  expect(state.restarts).toEqual(Array(2).fill({ logins: [], hasOldPassword: true }));
  expect([listLogins(etc), existsSync(join(etc, OLD_PASSWORD))]).toEqual([BOTH, false]);
  expect(await configure()).toContain('No file in');
});

test('while Prometheus does not take its new files, it can still scrape and send alerts', async () => {
  const { configure, etc, state } = copyPackages();
  state.failing = 'prometheus';
  for (const _attempt of [1, 2]) expect(await configure()).toContain('stay as they are');
  expect([listLogins(etc), existsSync(join(etc, OLD_PASSWORD))]).toEqual([[], true]);
  state.failing = '';
  await configure();
  expect(listLogins(etc)).toEqual(BOTH);
});

test.each([
  ['prometheus/prometheus.yml', []],
  ['prometheus/alertmanager.yml', BOTH],
  ['default/prometheus', ['alertmanager']],
  ['default/prometheus-alertmanager', ['prometheus']],
])('with an edited %s, %j require the login, and both once it is taken over', async (path, expected) => {
  const { configure, etc, root } = copyPackages();
  const file = join(root, 'etc', path);
  appendFileSync(file, '# edited\n');
  const output = await configure();
  expect(listLogins(etc)).toEqual(expected);
  expect(output.includes(`login yet, because your version of ${file} lacks it`)).toBe(expected.length < 2);
  expect(existsSync(join(etc, OLD_PASSWORD))).toBe(expected.length === 0);
  if (existsSync(`${file}.new`)) renameSync(`${file}.new`, file);
  appendFileSync(file, '# edited\n');
  await configure();
  expect(listLogins(etc)).toEqual(BOTH);
  writeFileSync(join(etc, 'prometheus.yml'), 'broken: [');
  await configure();
  expect(listLogins(etc)).toEqual(BOTH);
});

test.each(['etc/default/prometheus', 'etc/systemd/system/prometheus.service.d/own.conf'])(
  'Alertmanager stays open if %s gives Prometheus a configuration without the login',
  async (path) => {
    const { configure, etc, write } = copyPackages();
    write(path, 'ARGS="--config.file /srv/prometheus.yml"\n');
    write('srv/prometheus.yml', readFileSync(join(etc, 'prometheus.yml'), 'utf8'));
    await configure();
    expect(listLogins(etc)).toEqual([]);
  },
);

const DATA_SOURCE = 'dashboards/provisioning/datasources/prometheus.yml';

test.each([
  ['rackwatch.yaml', BOTH, true],
  ['alerts/prometheus-ha.yml', [], true],
  ['compose.yaml', [], false],
  [DATA_SOURCE, ['alertmanager'], false],
])('with Compose and an edited %s, %j require the login', async (path, expected, hasGrafanaLogin) => {
  const { file, folder } = copyFolder();
  appendFileSync(join(folder, path), '# edited\n');
  await runCommand('configure', '--config', file);
  expect(listLogins(join(folder, 'alerts'))).toEqual(expected);
  expect(readFileSync(join(folder, DATA_SOURCE), 'utf8').includes('basicAuth')).toBe(hasGrafanaLogin);
});

test('Grafana finds its passwords, and no other container gets that of people', async () => {
  const { file, folder } = copyFolder();
  await runCommand('configure', '--config', file);
  const read = (path: string) => readFileSync(join(folder, path), 'utf8');
  const { alertmanager, grafana, prometheus } = parse(read('compose.yaml')).services;
  const { source, target } = grafana.volumes[0];
  const pathOfSetting = (value: string) => /__file\{(.*)\}/.exec(value)?.[1]?.replace(target, source) ?? '';
  const [{ basicAuthUser, secureJsonData }] = parse(read(DATA_SOURCE)).datasources;
  const paths = [grafana.environment.GF_SECURITY_ADMIN_PASSWORD, secureJsonData.basicAuthPassword].map(pathOfSetting);
  expect(paths.map(read)).toEqual(['web', 'metrics'].map((name) => read(`secrets/${name}.password`).trim()));
  for (const { gid, mode } of paths.map((path) => statSync(join(folder, path))))
    expect([[String(gid)], mode & 0o777]).toEqual([grafana.group_add, 0o640]);
  expect(basicAuthUser).toBe('rackwatch-metrics');
  expect(JSON.stringify([alertmanager, prometheus])).not.toContain(source);
  expect(JSON.stringify(grafana)).not.toMatch(/ANONYMOUS|datasources-login/);
});
