import { appendFileSync, existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareSync } from 'bcryptjs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { NODE_IMAGE } from '../../../../src/cli/configure/compose.ts';
import { configureDebian } from '../../../../src/cli/configure/debian.ts';
import { loadConfig } from '../../../../src/config/load.ts';
import { insights } from '../../../../src/insights/index.ts';
import { createIdentity } from '../../../../src/self-signed.ts';
import { sources } from '../../../../src/sources/index.ts';
import { readShipped } from '../../../alerts/shipped.ts';
import {
  allReceivers,
  createDebianRoot,
  createFolder,
  listFiles,
  receiversOf,
  SECRET,
} from '../../../cli/configure/folder.ts';
import { runCommand } from '../../../cli/run-command.ts';
import { expectations, withReport } from '../../../cli/weekly/site.ts';

const notify = allReceivers('https://192.0.2.1');
const only = (...kinds: readonly string[]) => receiversOf(kinds);
const night = { from: '22:00', to: '7:00', time_zone: 'europe/KYIV' };
const configure = (file: string, ...args: readonly string[]) => runCommand('configure', '--config', file, ...args);

test('no written file has a placeholder, and only the files of secrets have a secret', async () => {
  const { file, folder, read } = createFolder({ notify });
  const { code, stderr, stdout } = await configure(file);
  expect([code, stderr, stdout.includes(SECRET)]).toEqual([0, '', false]);
  const files = listFiles(folder);
  expect(files.filter((path) => /(git|grafana|mail|deadmansswitch)\.example\.net|rack1/.test(read(path)))).toEqual([]);
  const withSecret = files.filter((path) => read(path).includes(SECRET));
  const ofLogins = files.filter((path) => /\.password$|logins\//.test(path));
  expect(withSecret).toEqual(files.filter((path) => path.includes('secrets/') && !ofLogins.includes(path)));
  const passwords = ['web', 'metrics', 'alerts'].map((name) => read(`secrets/${name}.password`).trim());
  const hasPassword = (text: string) => passwords.some((password) => text.includes(password));
  expect([stdout, ...files.filter((path) => !ofLogins.includes(path)).map(read)].filter(hasPassword)).toEqual([]);
  for (const path of [...withSecret, ...ofLogins]) expect(statSync(join(folder, path)).mode & 0o007, path).toBe(0);
});

test.each([
  ['https://ntfy.sh/topic', /^\{\{if .*\}\}low\{\{else\}\}urgent\{\{end\}\}$/],
  ['https://ntfy.example.org/topic', /^urgent$/],
  ['https://ntfy.sh/topic?priority=high', /^high$/],
])('only ntfy.sh gets a template that lowers the priority of closing messages: %s', async (url, priority) => {
  const { file, folder, read } = createFolder({ notify: only('ntfy', 'pushover') });
  writeFileSync(join(folder, 'secrets/ntfy'), url);
  await configure(file);
  expect(new URL(read('alerts/secrets/ntfy-critical.webhook_url')).searchParams.get('priority')).toMatch(priority);
  expect(read('alerts/alertmanager.yml')).toContain('}}2{{ else }}-1{{ end }}');
});

test('links lead to rackwatch, and to Grafana only if its address is known', async () => {
  const { change, file, read } = createFolder({ notify });
  await configure(file);
  expect(read('alerts/rules/rackwatch.yml')).toContain('runbook_url: http://10.0.0.5:9947/runbooks/RackwatchDown.md\n');
  expect(read('alerts/rules/rackwatch.yml')).not.toContain('/d/rackwatch');
  expect(read('dashboards/overview.json')).toContain('"query": "http://10.0.0.5:9947"');
  expect(read('dashboards/overview.json')).toContain('"url": "http://10.0.0.5:9947/"');
  change({
    notify,
    links: { rackwatch: `https://me:${SECRET}@mon.example.org/{{x}}/`, grafana: 'https://g.example.org' },
  });
  await configure(file);
  expect(read('alerts/rules/rackwatch.yml')).toContain('runbook_url: https://mon.example.org/%7B%7Bx%7D%7D/runbooks/');
  expect(read('alerts/rules/rackwatch.yml')).toContain('https://g.example.org/d/rackwatch');
});

test('Prometheus gets the listen address and the name of the cluster', async () => {
  const { file, read } = createFolder({
    listen: '[::]:9000',
    links: { cluster: 'no' },
  });
  await configure(file);
  const { global, scrape_configs: jobs } = parse(read('alerts/prometheus.yml'), { version: '1.1' });
  expect([global.external_labels.cluster, jobs[0].static_configs[0].targets]).toEqual(['no', ['127.0.0.1:9000']]);
  expect(jobs[0].relabel_configs).toEqual([{ target_label: 'cluster', replacement: 'no' }]);
  expect(read('alerts/prometheus.yml')).not.toContain('9947');
});

test.each([
  ['lxd', { lxd: { endpoints: ['unix:///run/lxd.socket'] } }],
  ['incus', { incus: { endpoints: ['unix:///run/incus.socket'] } }],
  [undefined, { ceph: { managers: ['http://192.0.2.1:9283'] } }],
])('Prometheus only asks for the targets of configured sources: %s', async (name, sources) => {
  const { file, read } = createFolder({ sources });
  await configure(file);
  for (const path of ['alerts/prometheus.yml', 'alerts/prometheus-ha.yml']) {
    const asked = [...read(path).matchAll(/service-discovery\/(\w+)/g)].map(([, source]) => source);
    expect([...new Set(asked)], path).toEqual(name ? [name] : []);
  }
});

test('the inhibition rules and the timing of the routes are the shipped ones', async () => {
  const notify = [...only('mail').map(withReport), ...only('pagerduty', 'heartbeat')];
  const { file, read } = createFolder({ notify, expectations });
  await configure(file);
  const [written, shipped] = [parse(read('alerts/alertmanager.yml')), parse(readShipped('alertmanager.yml'))];
  expect(written.inhibit_rules).toEqual(shipped.inhibit_rules);
  const timingOf = ({
    continue: _continue,
    matchers: _matchers,
    receiver: _receiver,
    ...timing
  }: Record<string, unknown>) => timing;
  expect(written.route.routes.map(timingOf)).toEqual(shipped.route.routes.map(timingOf));
});

test.each([
  [only('pagerduty'), ['– pagerduty is set to get critical, warning']],
  [
    only('pushover', 'heartbeat'),
    ['– pushover is set to get critical, warning', '– heartbeat is set to get a request every minute'],
  ],
  [only('mail', 'pagerduty'), ['– mail is set to get critical, warning, info', '– pagerduty is set to get critical']],
  [
    [{ ...only('slack')[0], severities: ['critical'] }],
    ['– slack is set to get critical', '! no receiver gets the severity warning'],
  ],
  [
    [
      { ...only('ntfy')[0], quiet_hours: night },
      { ...only('pushover')[0], quiet_hours: night },
    ],
    [
      '– ntfy is set to get critical, warning; no warning from 22:00 to 07:00 (Europe/Kyiv)',
      '! pushover is set to get critical, so its quiet hours have no effect unless you set hold_critical',
    ],
  ],
])('lists the severities of the receivers: case %#', async (entries, lines) => {
  const { stdout } = await configure(createFolder({ notify: entries }).file);
  expect(stdout.match(/^([✓!]|– \S+ is set) .*/gm)).toEqual(lines);
});

test.each([
  [[{ slack: { url_file: 'secrets/word' } }], 'notify: slack: url_file does not contain a URL'],
  [[{ slack: { url_file: 'secrets/none' } }], 'secrets/none'],
  [[{ slack: { url: `https://192.0.2.1/${SECRET}` } }], 'unknown key'],
  [[{ ...notify[0], ...notify[1] }], 'needs exactly one of mail, pagerduty'],
  [[{ mail: { to: ['{{.}}@example.org'], from: 'a@example.org', server: 'a:25' } }], 'not a mail address'],
  [[{ ...notify[0], quiet_hours: { ...night, time_zone: 'CET' } }], 'not a time zone'],
  [[{ ...notify[0], quiet_hours: { ...night, time_zone: 'Europe/Berlim' } }], 'not a time zone'],
  [[{ ...notify[0], quiet_hours: { ...night, to: '22:00' } }], 'must differ'],
  [[{ ...only('heartbeat')[0], quiet_hours: night }], 'must not pause'],
])('writes nothing for a wrong receiver: case %#', async (entries, reason) => {
  const { file, folder } = createFolder({ notify: entries });
  const { code, stderr } = await configure(file);
  expect([code, stderr, stderr.includes(SECRET)]).toEqual([1, expect.stringContaining(reason), false]);
  expect(existsSync(join(folder, 'alerts'))).toBe(false);
});

test('a second run applies a change, and removes the secrets that are no longer needed', async () => {
  const { change, file, folder } = createFolder({ notify: only('slack') });
  await configure(file);
  expect((await configure(file)).stdout).toContain(`No file in ${folder} changed.`);
  change({ notify: only('heartbeat') });
  await configure(file);
  expect(listFiles(join(folder, 'alerts/secrets'))).toEqual(['heartbeat.url']);
});

test('an edited file is never overwritten, and a change that it lacks is reported until it is taken over', async () => {
  const { change, file, folder, read } = createFolder({ notify: only('slack') });
  const path = 'alerts/alertmanager.yml';
  await configure(file);
  appendFileSync(join(folder, path), '# mine\n');
  const edited = read(path);
  expect(await configure(file)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining(`Kept your version of ${path}.`),
  });
  change({ notify: only('slack', 'discord') });
  for (const _run of [1, 2])
    expect(await configure(file)).toMatchObject({ code: 1, stdout: expect.stringContaining(`changes of ${path}.new`) });
  expect(read(`${path}.new`)).toContain('discord_configs');
  rmSync(join(folder, `${path}.new`));
  expect((await configure(file)).code).toBe(0);
  rmSync(join(folder, '.checksums.json'));
  expect([(await configure(file)).code, read(path)]).toEqual([1, edited]);
});

test('users of their own Prometheus and Grafana get lines to add, and no data source', async () => {
  const { stdout } = await configure(createFolder({ notify }).file, '--for', 'existing');
  expect(stdout).toContain('    - job_name: rackwatch\n');
  expect(stdout).toContain('  providers:\n');
  expect(stdout).not.toMatch(/datasources|global:/);
});

test('the container of rackwatch gets the state folder, and the files and variables outside of the folder', async () => {
  const lxd = { endpoints: ['unix:///run/lxd/unix.socket'] };
  const bmc = { targets: [{ member: 'a', address: '192.0.2.1', user: 'u', password: { env: 'BMC' } }] };
  const { file, read } = createFolder({ sources: { lxd, bmc }, expectations: { state_file: 'state/state.json' } });
  await configure(file);
  const { environment, image, volumes } = parse(read('compose.yaml')).services.rackwatch;
  expect(volumes.slice(1)).toMatchObject([
    { source: '.', target: '/etc/rackwatch', read_only: true },
    { source: './state', target: '/etc/rackwatch/state', read_only: false },
    { source: '/run/lxd', target: '/run/lxd' },
  ]);
  expect([environment, image]).toEqual([['BMC', expect.stringMatching(/^TZ=\w/), 'MALLOC_ARENA_MAX=1'], NODE_IMAGE]);
  expect(readFileSync(new URL('../../../../Dockerfile', import.meta.url), 'utf8')).toContain(`FROM ${NODE_IMAGE}\n`);
});

test.each([
  [{ grafana: 'http://10.0.0.5:3000' }, 'compose', ['grafana']],
  [{ grafana: 'http://10.0.0.5:3000' }, 'existing', []],
  [{ prometheus: 'http://localhost:9090', alertmanager: 'https://am.example.org' }, 'compose', ['alertmanager']],
  [{ rackwatch: 'http://mon.example.org:9947' }, 'compose', []],
  [{ rackwatch: 'http://10.0.0.6:9947' }, 'existing', ['rackwatch']],
])('of the links %j for %s, nothing listens at %j', async (links, setup, keys) => {
  const { stdout } = await configure(createFolder({ links }).file, '--for', setup);
  expect(stdout.match(/(?<=^! links\.)\w+/gm) ?? []).toEqual(keys);
});

test('without receivers of ours, the additions leave the alerts to the routes of the operator', async () => {
  const { file, read } = createFolder({});
  expect((await configure(file, '--for', 'existing')).stdout).not.toContain('alerts/secrets');
  expect(parse(read('alerts/alertmanager-additions.yml')).route.routes[0].matchers).toContain('severity="none"');
});

test('mail without a login warns of the global one of an existing Alertmanager', async () => {
  const mail = { to: ['ops@example.org'], from: 'rackwatch@example.org', server: '127.0.0.1:25' };
  expect((await configure(createFolder({ notify: [{ mail }] }).file, '--for', 'existing')).stdout).toContain(
    'smtp_auth_',
  );
});

test('the rules are limited to the cluster with --for existing, and stay so', async () => {
  const { file, read } = createFolder({ notify });
  const limited = [];
  for (const setup of ['compose', 'existing', 'compose']) {
    await configure(file, '--for', setup);
    limited.push(read('alerts/rules/rackwatch.yml').includes('up{cluster=~'));
  }
  expect(limited).toEqual([false, true, true]);
});

test('a login in the address of a receiver is used, and is in no file that all users can read', async () => {
  const { file, folder, read } = createFolder({
    notify: receiversOf(['pagerduty', 'telegram'], 'https://me:tr0ub4dor@192.0.2.1'),
  });
  await configure(file);
  const withLogin = listFiles(folder).filter((path) => path !== 'rackwatch.yaml' && read(path).includes('tr0ub4dor'));
  expect(withLogin).toContain('alerts/alertmanager.yml');
  expect(withLogin.filter((path) => statSync(join(folder, path)).mode & 0o004)).toEqual([]);
});

test('Prometheus gets its own password in each setup, and a new one after its file was deleted', async () => {
  const { file, folder, read } = createFolder({ web_config_file: 'web.yml' });
  writeFileSync(join(folder, 'web.yml'), `# Mine.\nbasic_auth_users: { me: $2b$04$${'a'.repeat(53)} }\n`);
  const { stdout } = await configure(file, '--for', 'existing');
  expect(stdout).toMatch(/metrics\.password (\S+)\n.*username: rackwatch-metrics\n +password_file: \1\n/s);
  expect(read('web.yml')).toMatch(/# Mine.*me: .*rackwatch-metrics: /s);
  const password = read('secrets/metrics.password').trim();
  expect(stdout).not.toContain(password);
  const path = parse(read('alerts/prometheus.yml')).scrape_configs[0].basic_auth.password_file;
  const root = createDebianRoot('0.28.1');
  configureDebian(loadConfig(file, sources, insights), root);
  const copies = [read(`alerts/${path}`), readFileSync(join(root, 'etc/prometheus', path), 'utf8')];
  expect(copies).toEqual([password, password]);
  expect(parse(read('compose.yaml')).services.prometheus.group_add).toEqual([String(statSync(folder).gid)]);
  rmSync(join(folder, 'secrets/metrics.password'));
  await configure(file);
  const accepts = (text: string) => compareSync(text, parse(read('web.yml')).basic_auth_users['rackwatch-metrics']);
  expect([accepts(password), accepts(read(`alerts/${path}`))]).toEqual([false, true]);
});

test('configure names what the jobs still need for TLS', async () => {
  const { file, folder } = createFolder({ web_config_file: 'web.yml' });
  const { certificate: cert, key } = await createIdentity({ commonName: 'web', usage: 'server' });
  const tls = { cert, key, client_ca: cert, client_auth_type: 'RequireAndVerifyClientCert' };
  writeFileSync(join(folder, 'web.yml'), JSON.stringify({ tls_server_config: tls }));
  expect((await configure(file)).stdout).toMatch(/! .* has no subjectAltName.*\n! .* requires a client certificate/);
});

test('implicit TLS on another port names the Alertmanager that it needs', async () => {
  const { file } = createFolder({
    notify: [{ mail: { ...notify[0]?.mail, server: '192.0.2.1:2465', tls: 'implicit' } }],
  });
  const need = 'notify: mail: implicit TLS needs port 465, or Alertmanager 0.31 or newer';
  expect(await runCommand('check', '--config', file)).toMatchObject({ code: 0, stdout: expect.stringContaining(need) });
  expect(() => configureDebian(loadConfig(file, sources, insights), createDebianRoot('0.28.1'))).toThrow(need);
});

describe('the packages of Debian', () => {
  const config = () => loadConfig(createFolder({ notify }).file, sources, insights);

  test.each([
    ['0.25.0-1+b4', true],
    ['0.28.1+ds-1', false],
  ])('Alertmanager %s has secrets in its configuration: %s', (version, isInline) => {
    const root = createDebianRoot(version);
    const { notes } = configureDebian(config(), root);
    const file = join(root, 'etc/prometheus/alertmanager.yml');
    expect([
      readFileSync(file, 'utf8').includes(SECRET),
      notes.some((note) => note.includes('secrets from files')),
    ]).toEqual([isInline, isInline]);
    expect(statSync(file).mode & 0o777).toBe(isInline ? 0o640 : 0o644);
    expect(readFileSync(join(root, 'etc/default/prometheus'), 'utf8')).toMatch(/^ARGS=".*--web.listen-address.*"$/m);
  });

  test.each([
    ['another secret', SECRET, 'other', 'stale'],
    ['another priority of ntfy', 'priority=urgent', 'priority=high', 'edited'],
    ['a renamed receiver', 'ntfy-critical', 'phone', 'edited'],
    ['its own file for a secret', 'bot_token: ', 'bot_token_file: /', 'edited'],
    ['invalid YAML', 'receivers:', 'receivers: [', 'edited'],
  ])('compares the secrets in an alertmanager.yml with %s', (_name, from, to, outcome) => {
    const root = createDebianRoot('0.25.0');
    configureDebian(config(), root);
    const file = join(root, 'etc/prometheus/alertmanager.yml');
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(from, to));
    expect(configureDebian(config(), root).outcomes.get('prometheus/alertmanager.yml')).toBe(outcome);
    expect(existsSync(`${file}.new`)).toBe(outcome === 'stale');
  });

  test('a copy of each replaced file is kept, and a second run adds none', () => {
    const root = createDebianRoot('0.28.1');
    const read = (path: string) => readFileSync(join(root, path), 'utf8');
    const originals = new Map(listFiles(root).map((path) => [path, read(path)]));
    for (let run = 0; run < 2; run++) configureDebian(config(), root);
    const replaced = [...originals].filter(([path, text]) => read(path) !== text);
    expect(replaced.length).toBeGreaterThan(1);
    const copies = listFiles(root).filter((path) => path.includes('.before-rackwatch'));
    expect(new Map(copies.map((path) => [path.replace('.before-rackwatch', ''), read(path)]))).toEqual(
      new Map(replaced),
    );
  });

  test('a Prometheus that already has a configuration is left alone', () => {
    const root = createDebianRoot('0.28.1');
    writeFileSync(join(root, 'etc/prometheus/prometheus.yml'), '# mine\n');
    const before = listFiles(root);
    expect(() => configureDebian(config(), root)).toThrow('is your own configuration, so nothing was changed');
    expect(listFiles(root)).toEqual(before);
  });

  test('must be installed, and new enough', () => {
    expect(() => configureDebian(config(), createDebianRoot('0.23.0-4'))).toThrow('0.23 is older than 0.25');
    expect(() => configureDebian(config(), '/nowhere')).toThrow(/not installed: .*--for debian/);
  });
});

test('a link to Alertmanager on loopback is no reverse proxy for mails', async () => {
  const links = { prometheus: 'https://prometheus.example.org', alertmanager: 'http://127.0.0.1:9093' };
  const { stdout } = await configure(createFolder({ links, notify: only('mail') }).file);
  expect(stdout).toContain('only works on this host');
});
