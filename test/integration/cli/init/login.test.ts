import { once } from 'node:events';
import { appendFileSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { createIdentity } from '../../../../src/self-signed.ts';
import { listFiles } from '../../../cli/configure/folder.ts';
import { startPlatform } from '../../../cli/init/fake-platform.ts';
import { readLogin } from '../../../cli/init/first-dialogue.ts';
import { runInit } from '../../../cli/init/run-init.ts';
import { oneSource, startRackwatch } from '../../../cli/program.ts';
import { runCommand } from '../../../cli/run-command.ts';
import { eventually } from '../../../support/eventually.ts';
import { freePort } from '../../../support/free-port.ts';
import { fetchText } from '../../../support/page-files.ts';

const host = {
  ownAddresses: ['203.0.113.5', '10.0.0.5', 'fd00::5'],
  names: { 'mon.example.org': ['203.0.113.5'], mon: ['127.0.1.1'] },
};
const receiver = ['webhook', 'http://192.0.2.1/', ''];
const initWith = async (...answers: readonly string[]) =>
  runInit({ endpoint: await startPlatform({}) }, host, [...receiver, ...answers]);

test.each([
  [['[::1]'], 'http://[::1]:9947', '127.0.0.1:9947', undefined],
  [[''], 'http://10.0.0.5:9947', '10.0.0.5:9947', undefined],
  [['fd00::5'], 'http://[fd00::5]:9947', '[fd00::5]:9947', undefined],
  [['mon.example.org'], 'http://mon.example.org:9947', '203.0.113.5:9947', ['mon.example.org']],
  [['mon', 'all', '0.0.0.0'], 'http://mon:9947', '0.0.0.0:9947', undefined],
  [['https://mon.example.org/rack/'], 'https://mon.example.org/rack', '127.0.0.1:9947', ['mon.example.org']],
])('the answers %j open one address, with a login', async (answers, url, listen, hosts) => {
  const { config } = await initWith(...answers);
  expect([config.links.rackwatch, config.listen, config.hosts]).toEqual([url, listen, hosts]);
  expect('web_config_file' in config).toBe(listen !== '127.0.0.1:9947');
  expect(config.accept_by_http === true).toBe('web_config_file' in config);
});

test('the login can be refused', async () => {
  const { config, output } = await initWith('10.0.0.5', 'No');
  expect([config.listen, config.web_config_file, config.login]).toEqual(['10.0.0.5:9947', undefined, 'none']);
  expect(output).toContain('! listen: every host that reaches 10.0.0.5:9947 can read the pages without a login');
});

test('--listen ends an earlier refusal, and names an address that the host lacks', async () => {
  const { file } = await initWith('10.0.0.5', 'No');
  const { config, output } = await runInit({ config: file, listen: '192.0.2.77:9947' }, host);
  expect([config.web_config_file, config.login]).toEqual(['rackwatch-web.yml', undefined]);
  expect(output).toContain('this machine does not have the address 192.0.2.77');
});

test.each([
  ['http://10.0.0.5:9947', 'https://10.0.0.5:9947'],
  ['http://proxy:8080', 'http://proxy:8080'],
])('after TLS was added, links to %s use %s', async (link, expected) => {
  const { file, folder, text } = await initWith('10.0.0.5');
  const { certificate: cert, key } = await createIdentity({ commonName: 'own', usage: 'server', hosts: ['own'] });
  appendFileSync(join(folder, 'rackwatch-web.yml'), `tls_server_config: ${JSON.stringify({ cert, key })}\n`);
  writeFileSync(file, text.replace('http://10.0.0.5:9947', link));
  expect((await runInit({ config: file }, host)).output).toContain(`Then open ${expected}/`);
  const generated = listFiles(folder).filter((path) => /^(alerts|dashboards)\//.test(path));
  const links = generated.flatMap(
    (path) => readFileSync(join(folder, path), 'utf8').match(/https?:\/\/(10\.0\.0\.5|proxy):\d+(?=\/runbooks)/g) ?? [],
  );
  expect(new Set(links)).toEqual(new Set([expected]));
});

test('the password is shown once, and Prometheus has its own, which it only sends to rackwatch', async () => {
  const { file, folder, output } = await initWith('10.0.0.5');
  const [, password = ''] = readLogin(output).split(':');
  const read = (path: string) => readFileSync(join(folder, path), 'utf8');
  expect((output + (await runInit({ config: file })).output).split(password)).toHaveLength(2);
  const copies = listFiles(folder).filter((path) => read(path).includes(password));
  expect(new Set(copies.map((path) => statSync(join(folder, path)).mode & 0o777))).toEqual(new Set([0o640]));
  expect(copies.filter((path) => path.startsWith('alerts/'))).toEqual([]);
  const [rackwatch, node] = parse(read('alerts/prometheus.yml')).scrape_configs;
  expect(rackwatch).toMatchObject({
    static_configs: [{ targets: ['10.0.0.5:9947'] }],
    basic_auth: { username: 'rackwatch-metrics' },
  });
  expect([node.basic_auth, node.http_sd_configs[0].basic_auth]).toEqual([undefined, rackwatch.basic_auth]);
});

test.each([
  ['10.0.0.5:9950', 'http://10.0.0.5:9950', undefined],
  ['0.0.0.0:9950', 'http://10.0.0.5:9950', undefined],
  ['mon.example.org:9950', 'http://mon.example.org:9950', ['mon.example.org']],
])('--listen %s with --yes creates both logins, and prints the job', async (listen, url, hosts) => {
  const { config, file, folder, output, text } = await runInit({ endpoint: await startPlatform({}), listen }, host);
  expect([config.listen, config.links.rackwatch, config.hosts]).toEqual([listen, url, hosts]);
  const read = (path: string) => readFileSync(join(folder, path), 'utf8').trim();
  const users = read(config.web_config_file);
  expect(Object.keys(parse(users).basic_auth_users)).toEqual(['rackwatch', 'rackwatch-metrics']);
  expect(output).toMatch(/metrics\.password (\S+)\n.*username: rackwatch-metrics\n +password_file: \1\n/s);
  for (const name of ['web', 'metrics']) expect(output).not.toContain(read(`secrets/${name}.password`));
  const again = await runInit({ config: file, listen }, host);
  expect([again.text, read(config.web_config_file)]).toEqual([text, users]);
  expect(again.output).not.toContain('no longer listen');
  const moved = await runInit({ config: file, listen: '[fd00::5]:9951' }, host);
  expect(moved.config).toMatchObject({ listen: '[fd00::5]:9951', links: { rackwatch: 'http://[fd00::5]:9951' } });
});

test('an invalid --listen is refused before the server is asked', async () => {
  await expect(runInit({ endpoint: 'unix:///nowhere', listen: '10.0.0.5' })).rejects.toThrow('use HOST:PORT');
});

test('a web configuration without users gets the login and keeps its lines', async () => {
  const { file, folder } = await runInit({ endpoint: await startPlatform({}) });
  appendFileSync(file, 'web_config_file: web.yml\naccept_by_http: false\n');
  writeFileSync(join(folder, 'web.yml'), '\ufeff# Mine.\r\nbasic_auth_users:\r\n');
  const { config } = await runInit({ config: file }, host, [...receiver, '10.0.0.5']);
  expect(readFileSync(join(folder, config.web_config_file), 'utf8')).toMatch(/# Mine.*rackwatch: \$2/s);
  expect(config.accept_by_http).toBe(false);
});

test('serve requires the shown password, and status sends it only to its own rackwatch', async () => {
  const { folder, output } = await initWith('10.0.0.5');
  const [file, port] = [join(folder, 'local.yaml'), await freePort()];
  const url = `http://127.0.0.1:${port}`;
  writeFileSync(file, `listen: 127.0.0.1:${port}\nweb_config_file: rackwatch-web.yml\n${oneSource}`);
  const server = startRackwatch('serve', '--config', file);
  onTestFinished(() => void server.child.kill());
  await eventually(() => expect(server.output()).toContain('listening'));
  expect((await fetch(`${url}/metrics`)).status).toBe(401);
  expect(await fetchText(`${url}/metrics`, readLogin(output))).toContain('rackwatch_');
  const errorOf = async (...args: string[]) => (await runCommand('status', '--config', file, ...args)).stderr;
  expect([await errorOf(), await errorOf('--url', `${url}/`)]).toEqual(['', '']);
  expect(await errorOf('--url', `${url}/other`)).toContain('it requires a user and a password');
  // On another host, with the configuration of the manual and only the password.
  const manual = readFileSync(new URL('../../../../docs/guides/rolling-reboot.md', import.meta.url), 'utf8');
  writeFileSync(
    file,
    (/```yaml\n(.*?)```/s.exec(manual)?.[1] ?? '').replace(/http:\S+/, url).replace('-web', '-missing'),
  );
  expect(await errorOf('--url', url)).toBe('');
  rmSync(join(folder, 'secrets/web.password'));
  expect(await errorOf('--url', url)).toContain('secrets/web.password does not exist');
});

test('with TLS, status only accepts the certificate of its own web configuration', async () => {
  const { folder } = await initWith('10.0.0.5');
  const [own, other] = await Promise.all(
    ['own', 'other'].map((commonName) => createIdentity({ commonName, usage: 'server' })),
  );
  const [port, users] = [await freePort(), readFileSync(join(folder, 'rackwatch-web.yml'), 'utf8')];
  const configure = (name: string, tls: object) => {
    writeFileSync(join(folder, `${name}.yml`), `${users}tls_server_config: ${JSON.stringify(tls)}\n`);
    writeFileSync(join(folder, name), `listen: 127.0.0.1:${port}\nweb_config_file: ${name}.yml\n${oneSource}`);
    return join(folder, name);
  };
  writeFileSync(join(folder, 'own.crt'), `${own?.certificate}`);
  const file = configure('own', { cert_file: 'own.crt', key: own?.key });
  const server = startRackwatch('serve', '--config', file);
  onTestFinished(() => void server.child.kill());
  await eventually(() => expect(server.output()).toContain('listening'));
  const errorOf = async (...args: string[]) => (await runCommand('status', '--config', ...args)).stderr;
  expect([await errorOf(file), await errorOf(file, '--url', `https://127.0.0.1:${port}`)]).toEqual(['', '']);
  expect(await errorOf(configure('other', { cert: other?.certificate }))).toContain(own?.fingerprint.slice(0, 12));
});

test.each([
  ['tls_server_config: { cert_file: own.crt }', 'own.crt does not exist'],
  ['tls_server_config: { cert_file: local.yaml }', 'local.yaml is not valid'],
  ['tls_server_config: [', 'rackwatch-web.yml is not valid'],
])('with %j, status names the file and sends no password', async (line, cause) => {
  const { folder } = await initWith('10.0.0.5');
  const [file, port] = [join(folder, 'local.yaml'), await freePort()];
  appendFileSync(join(folder, 'rackwatch-web.yml'), `${line}\n`);
  writeFileSync(file, `listen: 127.0.0.1:${port}\nweb_config_file: rackwatch-web.yml\n`);
  const logins: unknown[] = [];
  const server = createServer(({ headers }, response) => {
    logins.push(headers.authorization);
    response.writeHead(401).end();
  });
  onTestFinished(() => void server.close());
  await once(server.listen(port, '127.0.0.1'), 'listening');
  expect((await runCommand('status', '--config', file)).stderr).toContain(cause);
  expect(logins).toEqual([undefined]);
});
