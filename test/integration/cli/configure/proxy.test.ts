import { appendFileSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { configureDebian } from '../../../../src/cli/configure/debian.ts';
import { digestsOf } from '../../../../src/cli/configure/wanted-digests.ts';
import { loadConfig } from '../../../../src/config/load.ts';
import { insights } from '../../../../src/insights/index.ts';
import { sources } from '../../../../src/sources/index.ts';
import { allReceivers, createDebianRoot, createFolder, listFiles, receiversOf } from '../../../cli/configure/folder.ts';
import { runCommand } from '../../../cli/run-command.ts';
import { expectations, withReport } from '../../../cli/weekly/site.ts';

const BASE = 'https://hooks.example.net';
const url = 'http://squid.example.net:3128';
const header = `Basic ${btoa('alice:s3cret')}`;
const login = new RegExp(`alice|s3cret|${header}`);

const load = (file: string) => loadConfig(file, sources, insights);
const configure = (file: string, setup = 'compose') => runCommand('configure', '--config', file, '--for', setup);

function withLogin(notify: readonly object[], base = BASE) {
  const created = createFolder({ notify, expectations, proxy: { url_file: 'secrets/proxy' } }, base);
  const setProxy = (text: string) => writeFileSync(join(created.folder, 'secrets/proxy'), text, { mode: 0o600 });
  setProxy('http://alice:s3cret@squid.example.net:3128\n');
  return { ...created, setProxy };
}

/** The `http_config` of each integration, by the name of its receiver. */
function readHttpConfigs(text: string): ReadonlyMap<string, Record<string, unknown> | undefined> {
  const configs = new Map();
  for (const { name, ...integrations } of parse(text).receivers)
    for (const [keys] of Object.values<[{ http_config?: object }]>(integrations)) configs.set(name, keys.http_config);
  return configs;
}

test('each setup has the proxy in all HTTP integrations, and its login only in protected files', async () => {
  const { file, folder, read } = withLogin([...allReceivers(BASE), ...receiversOf(['ntfy']).map(withReport)]);
  const printed = [
    await configure(file),
    await configure(file, 'existing'),
    await runCommand('check', '--config', file),
  ];
  const root = createDebianRoot('0.25.0');
  configureDebian(load(file), root, file);
  const ofDebian = readFileSync(join(root, 'etc/prometheus/alertmanager.yml'), 'utf8');
  const expected = { proxy_url: url, proxy_connect_header: { 'Proxy-Authorization': [header] } };
  for (const text of [read('alerts/alertmanager.yml'), read('alerts/alertmanager-additions.yml'), ofDebian]) {
    const configs = readHttpConfigs(text);
    expect([...configs.keys()].join()).toMatch(/^(?=.*heartbeat)(?=.*weekly)/);
    for (const [name, config] of configs) {
      if (name.includes('mail')) expect(config).toBeUndefined();
      else expect(config, name).toMatchObject(expected);
      if (/ntfy|webhook/.test(name)) expect(config, name).toHaveProperty('authorization');
    }
  }
  const paths = [folder, root].flatMap((top) => listFiles(top).map((path) => join(top, path)));
  const publicFiles = paths.filter((path) => (statSync(path).mode & 0o004) !== 0);
  expect(publicFiles.filter((path) => login.test(readFileSync(path, 'utf8')))).toEqual([]);
  expect(JSON.stringify([printed, load(file)])).not.toMatch(login);
  expect(printed[1]?.stdout).toContain('These entries contain the proxy login');
});

test('configure prints which receivers use the proxy', async () => {
  const [mail, pagerduty, ntfy, slack, heartbeat] = receiversOf(['mail', 'pagerduty', 'ntfy', 'slack', 'heartbeat']);
  const notify = [mail, { pagerduty: { ...pagerduty?.pagerduty, url: undefined } }, ntfy, slack, heartbeat];
  const { file, folder, read } = createFolder({ notify, proxy: { url, no_proxy: 'a.example, .pagerduty.com' } }, BASE);
  writeFileSync(join(folder, 'secrets/ntfy'), 'http://10.0.0.7/topic');
  expect((await configure(file)).stdout).toContain(
    [
      `– through the proxy ${url}: slack and heartbeat`,
      '– without the proxy: ntfy (loopback or private address)',
      '– without the proxy: pagerduty (listed in no_proxy)',
      "– without the proxy: mail (email can't use an HTTP proxy)",
    ].join('\n'),
  );
  const proxied = [...readHttpConfigs(read('alerts/alertmanager.yml'))].filter(([, config]) => config?.['proxy_url']);
  expect(proxied.map(([name]) => name)).toEqual(['slack-critical', 'slack-warning', 'heartbeat']);
  expect(statSync(join(folder, 'alerts/alertmanager.yml')).mode & 0o777).toBe(0o644);
});

test.each([
  ['localhost 127.1.2.3 [::1] 10.1.2.3 172.31.0.1 192.168.0.1 100.64.0.1 [fd00::1] [::ffff:10.0.0.1]', undefined],
  ['172.32.0.1 [2001:db8::1] 10.0.0.1.example.net localhost.example.net ntfy', { proxy_url: url }],
])('the hosts %s get %j', (hosts, expected) => {
  const notify = hosts
    .split(' ')
    .map((host) => ({ telegram: { token_file: 'secrets/word', chat_id: 1, url: `http://${host}` } }));
  const root = createDebianRoot('0.25.0');
  configureDebian(load(createFolder({ notify, proxy: { url } }).file), root);
  const configs = readHttpConfigs(readFileSync(join(root, 'etc/prometheus/alertmanager.yml'), 'utf8'));
  expect([...configs.values()]).toEqual(Array(2 * notify.length).fill(expected));
});

test('a receiver without TLS gets the encoded login in the URL, which needs Alertmanager 0.27', async () => {
  const { file, read, setProxy } = withLogin(receiversOf(['heartbeat']), 'http://hooks.example.net');
  setProxy('alice:s3cret/#%$&@squid.example.net:3128');
  expect((await configure(file, 'existing')).stdout).toMatch(/notify: heartbeat: .*Alertmanager 0\.27 or newer/);
  expect(readHttpConfigs(read('alerts/alertmanager.yml')).get('heartbeat')).toEqual({
    proxy_url: 'http://alice:s3cret%2F%23%25%24%26@squid.example.net:3128',
  });
  expect(() => configureDebian(load(file), createDebianRoot('0.26.0'))).toThrow('0.27 or newer; this is 0.26');
});

test.each([
  [{ url: 'http://alice:s3cret@proxy:3128' }, 'proxy.url: a login is a secret'],
  ['http://alice:s3cret@proxy:3128', 'proxy: '],
  [{ url_file: 'http://alice:s3cret@proxy:3128' }, 'proxy.url_file: not a path'],
  [{ url, no_proxy: ['alice:s3cret@proxy'] }, 'proxy.no_proxy.0: not a domain'],
  [{ url: 'socks5://proxy:1080' }, 'proxy.url: not an HTTP proxy'],
  [{ url, url_file: 'secrets/word' }, 'proxy: needs either url or url_file'],
  [{ url_file: 'secrets/missing' }, 'secrets/missing'],
])('%j is refused without showing a login', async (proxy, message) => {
  const { code, stderr, stdout } = await configure(createFolder({ notify: receiversOf(['ntfy']), proxy }).file);
  expect([code, stderr]).toEqual([1, expect.stringContaining(message)]);
  expect(stdout + stderr).not.toMatch(login);
});

test('a file with something else than a proxy is refused without showing it', async () => {
  const { file, setProxy } = withLogin(receiversOf(['ntfy']));
  setProxy('alice:s3cret');
  const { stderr } = await configure(file);
  expect(stderr).toContain('proxy: url_file does not contain an HTTP proxy');
  expect(stderr).not.toMatch(login);
});

test('each change of the proxy changes the digest', () => {
  const notify = receiversOf(['ntfy']);
  const { change, file, setProxy } = withLogin(notify);
  const digests = new Set<string>();
  const record = () => digests.add(JSON.stringify(digestsOf(load(file), 'key').alertmanager));
  record();
  setProxy('alice:other@squid.example.net:3128');
  record();
  for (const proxy of [undefined, { url }, { url: 'other:3128' }, { url, no_proxy: ['example.net'] }]) {
    change({ notify, expectations, proxy });
    record();
  }
  expect(digests.size).toBe(6);
});

test('an edited file with an old proxy login is reported', async () => {
  const { file, folder, setProxy } = withLogin(receiversOf(['slack']));
  await configure(file);
  appendFileSync(join(folder, 'alerts/alertmanager.yml'), '# mine\n');
  expect((await configure(file)).code).toBe(0);
  setProxy('alice:other@squid.example.net:3128');
  expect((await configure(file)).stdout).toContain('has another secret');
  expect(statSync(join(folder, 'alerts/alertmanager.yml.new')).mode & 0o777).toBe(0o640);
});
