import { existsSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { parseVariables } from '../../../../src/cli/check-as-service.ts';
import { apply } from '../../../../src/cli/configure/apply.ts';
import { configureDebian, packages } from '../../../../src/cli/configure/debian.ts';
import type { Host } from '../../../../src/cli/host.ts';
import { loadConfig } from '../../../../src/config/load.ts';
import { insights } from '../../../../src/insights/index.ts';
import { sources } from '../../../../src/sources/index.ts';
import { version } from '../../../../src/version.ts';
import { createFolder, receiversOf } from '../../../cli/configure/folder.ts';
import { createHost } from '../../../cli/init/fake-host.ts';
import { runCommand } from '../../../cli/run-command.ts';

const notify = receiversOf(['ntfy']);
const ALL_RELOADS = ['kill prometheus-alertmanager', 'kill prometheus', 'kill rackwatch'];

/** The three services run. test/system/packaging has the real ones. */
function setUp() {
  const folder = createFolder({ notify });
  const { root, write, ...base } = createHost();
  configureDebian(loadConfig(folder.file, sources, insights), root, folder.file);
  for (const unit of ['prometheus', 'prometheus-alertmanager']) utimesSync(join(root, 'etc/default', unit), 0, 0);
  const startedAt = String(process.hrtime.bigint() / 1000n - 1_000_000n);
  const state = { stopped: '', reload: {}, changes: [] as string[] };
  const loadedAtMs = new Map<string | undefined, number>();
  const report = () =>
    write(
      'run/rackwatch/reload.v1.json',
      JSON.stringify({
        release: version,
        count: state.changes.length,
        loadedAtMs: loadedAtMs.get('rackwatch'),
        needsRestart: false,
        ...state.reload,
      }),
    );
  report();
  const host: Host = {
    ...base,
    root,
    serviceConfig: folder.file,
    async run(program, verb = '', ...args) {
      if (program === 'runuser') throw new Error('invalid URL hunter2');
      if (args.includes('ActiveState')) return args.at(-1) === state.stopped ? 'inactive' : 'active';
      if (verb === 'kill' || verb === 'restart') {
        state.changes.push(`${verb} ${args.at(-1)}`);
        loadedAtMs.set(args.at(-1), performance.timeOrigin + performance.now());
      }
      report();
      return startedAt;
    },
    async get(url) {
      const program = url.includes('9090') ? 'prometheus' : 'alertmanager';
      return `${program}_config_last_reload_success_timestamp_seconds ${(loadedAtMs.get(packages[program]) ?? 0) / 1000}`;
    },
  };
  async function run(file = folder.file, difference: Partial<Host> = {}, isDryRun = false) {
    const spy = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
    try {
      return {
        ...(await apply(file, { ...host, ...difference }, isDryRun)),
        output: spy.mock.calls.join(''),
        changes: state.changes,
      };
    } finally {
      spy.mockRestore();
    }
  }
  const readRoutes = () => readFileSync(join(root, 'etc/prometheus/alertmanager.yml'), 'utf8');
  return { ...folder, readRoutes, root, run, state, write };
}

test.each(['this release', 'an earlier release'])(
  'a new topic reaches the packages that %s has set up',
  async (release) => {
    const { folder, readRoutes, root, run } = setUp();
    if (release !== 'this release') rmSync(join(root, 'etc/prometheus/rackwatch-origin.v1.json'));
    writeFileSync(join(folder, 'secrets/ntfy'), 'https://192.0.2.1/new-topic');
    const { changes, isApplied, output } = await run();
    expect([isApplied, changes, readRoutes()]).toEqual([true, ALL_RELOADS, expect.stringContaining('new-topic')]);
    expect(output).toMatch(/prometheus\/alertmanager\.yml.*✓ rackwatch has reloaded\n$/s);
    expect(output).not.toMatch(/docker|new-topic/);
  },
);

test('only the services whose files have changed are reloaded, also after an edit or an interrupted run', async () => {
  const { file, folder, root, run, state, write } = setUp();
  const reloaded = async (isDryRun = false) => (await run(file, {}, isDryRun)).services;
  await run();
  expect(await run()).toMatchObject({ files: [], services: [] });
  writeFileSync(join(folder, 'secrets/ntfy'), 'https://192.0.2.1/new-topic');
  expect([await reloaded(true), state.changes]).toEqual([['prometheus-alertmanager'], ALL_RELOADS]);
  configureDebian(loadConfig(file, sources, insights), root, file);
  expect([await reloaded(), await reloaded()]).toEqual([['prometheus-alertmanager'], []]);
  write('etc/prometheus/rules/faults.yml', 'groups: []');
  expect(await reloaded()).toEqual(['prometheus']);
});

test('the files of other setups are removed with their secrets, but not the dashboards', async () => {
  const { file, folder, run } = setUp();
  await runCommand('configure', '--config', file, '--for', 'compose');
  await run();
  const names = ['alerts', 'grafana', 'compose.yaml', 'dashboards/overview.json'];
  expect(names.filter((name) => existsSync(join(folder, name)))).toEqual(['dashboards/overview.json']);
});

test('another configuration only gets its folder, until the packages are set up from it', async () => {
  const { readRoutes, root, run } = setUp();
  const [before, other] = [readRoutes(), createFolder({ notify: receiversOf(['slack']) })];
  expect(await run(other.file)).toMatchObject({
    changes: [],
    output: expect.stringMatching(/written from \S+rackwatch\.yaml\. --for debian/),
  });
  expect([readRoutes(), existsSync(join(other.folder, 'compose.yaml'))]).toEqual([before, true]);
  configureDebian(loadConfig(other.file, sources, insights), root, other.file);
  expect((await run(other.file)).changes).toEqual(ALL_RELOADS.slice(0, 2));
  expect([(await run()).changes, readRoutes()]).toEqual([ALL_RELOADS, expect.stringContaining('slack')]);
});

test('new flags, a new address and a new release need a restart', async () => {
  const { change, run, state } = setUp();
  change({ notify, links: { prometheus: 'https://prometheus.example.org' } });
  state.reload = { needsRestart: true };
  expect((await run()).changes.slice(1)).toEqual(['restart prometheus', 'kill rackwatch', 'restart rackwatch']);
  state.reload = { release: '0.1.0' };
  expect((await run()).changes.slice(-2)).toEqual(['restart prometheus', 'restart rackwatch']);
});

test('a stopped program stays stopped, and a failure does not prevent the other reloads', async () => {
  const { run, state, write } = setUp();
  write('usr/bin/amtool', '');
  Object.assign(state, { stopped: 'prometheus', reload: { error: 'no such key' } });
  const { changes, isApplied, output } = await run();
  expect([isApplied, changes]).toEqual([false, ['kill rackwatch']]);
  expect(output).toMatch(
    /amtool check-config.*✗ rackwatch has not reloaded: no such key.*systemctl start prometheus\n$/s,
  );
  expect(output).not.toContain('hunter2');
});

test('without root, or with a file that the service lacks, nothing changes', async () => {
  const { change, file, folder, readRoutes, run, state, write } = setUp();
  const before = readRoutes();
  const bmc = { targets: [{ member: 'a', address: '127.0.0.1', user: 'u', password_file: 'secrets/word' }] };
  change({ notify: receiversOf(['slack']), sources: { bmc } });
  await expect(run(file, { isRoot: false })).rejects.toThrow('need root');
  write('etc/passwd', 'rackwatch:x:999:999::/:/usr/sbin/nologin\n');
  const asUser: Host['asUser'] = (_name, work) => {
    rmSync(join(folder, 'secrets/word'));
    return work();
  };
  await expect(run(file, { asUser })).rejects.toThrow(/secrets\/word .* the group rackwatch.*Nothing was changed/s);
  expect([readRoutes(), state.changes]).toEqual([before, []]);
  write('etc/systemd/system/rackwatch.service.d/keys.conf', '[Service]\nLoadCredential=word:/root/word\n');
  expect((await run()).changes).toEqual(ALL_RELOADS);
});

test('Docker gets one next command, and your own programs their steps', async () => {
  const { file, root, run, write } = setUp();
  rmSync(join(root, 'etc/prometheus'), { recursive: true });
  write('usr/bin/docker', '');
  await runCommand('configure', '--config', file, '--for', 'compose');
  expect((await run()).output).toMatch(/✓ rackwatch has reloaded\n\n.*\nNext: docker compose .*\n$/);
  await runCommand('configure', '--config', file, '--for', 'existing');
  expect((await run()).output).toContain('Prometheus: copy the rules');
});

test('the variables of the service have the values that systemd gives them', () => {
  const lines = ['# A=1', 'B=abc#def \r', ' C = a\\ b', 'D="a\\"b\\n #c"', "E='a\\b'", 'F='];
  expect(Object.fromEntries(parseVariables(lines.join('\n')))).toEqual({
    B: 'abc#def',
    C: 'a b',
    D: 'a"b\\n #c',
    E: 'a\\b',
    F: '',
  });
});
