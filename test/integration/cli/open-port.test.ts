import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkAsService } from '../../../src/cli/check-as-service.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { createHost } from '../../cli/init/fake-host.ts';
import { configFile, oneSource, rackwatch, startRackwatch } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { eventually, until } from '../../support/eventually.ts';

const USERS = `basic_auth_users: { me: $2b$04$${'a'.repeat(53)} }`;
const bothFixes = /needs a login\. To create one, add .*add "login: none"/;

const { certificate: cert, key } = await createIdentity({ commonName: 'server', usage: 'server' });
const withTls = (keys: object) => JSON.stringify({ tls_server_config: { cert, key, ...keys } });

const createConfig = (lines: string, web = '') =>
  configFile(`${lines}\n${web && `web_config_file: ${configFile(web)}\n`}${oneSource}`);

async function serve(file: string, ...args: readonly string[]) {
  const server = startRackwatch('serve', '--config', file, ...args);
  onTestFinished(() => void server.child.kill());
  const port = await until(() => /"url":"[^"]+:(\d+)"/.exec(server.output())?.[1], { what: 'its port' });
  const ask = async (headers = {}) => (await fetch(`http://127.0.0.1:${port}/config`, { headers })).status;
  return { ...server, ask };
}

test.each([
  ['an empty host', 'listen: ":9947"', '', true],
  ['a wildcard', 'listen: "[::]:9947"', '', true],
  ['a host name', 'listen: rackwatch.example.net:9947', '', true],
  ['no users', 'listen: 0.0.0.0:9947', 'basic_auth_users: {}', true],
  ['only TLS', 'listen: 0.0.0.0:9947', withTls({}), true],
  ['any certificate', 'listen: 0.0.0.0:9947', withTls({ client_auth_type: 'RequireAnyClientCert' }), true],
  ['a public CA', 'listen: 0.0.0.0:9947', withTls({ client_auth_type: 'RequireAndVerifyClientCert' }), true],
  [
    'an optional certificate',
    'listen: 0.0.0.0:9947',
    withTls({ client_auth_type: 'VerifyClientCertIfGiven', client_ca: cert }),
    true,
  ],
  [
    'a verified certificate',
    'listen: 0.0.0.0:9947',
    withTls({ client_auth_type: 'RequireAndVerifyClientCert', client_ca: cert }),
    false,
  ],
  ['a user', 'listen: 0.0.0.0:9947', USERS, false],
  ['login: none', 'listen: 0.0.0.0:9947\nlogin: none', '', false],
  ['loopback', 'listen: "[::1]:9947"', '', false],
  ['localhost', 'listen: localhost:9947', '', false],
])('check decides about the port with %s', async (_name, lines, web, isRefused) => {
  const { code, stderr } = await runCommand('check', '--config', createConfig(lines, web));
  expect([code, bothFixes.test(stderr)]).toEqual([Number(isRefused), isRefused]);
});

test('serve refuses what check refuses, the same address in --listen, and an empty web configuration', async () => {
  const file = createConfig('listen: 0.0.0.0:0');
  const { stderr } = await runCommand('check', '--config', file);
  expect(await rackwatch('serve', '--config', file)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining(stderr),
  });
  const ofOption = await rackwatch('serve', '--config', createConfig(''), '--listen', '0.0.0.0:0');
  expect(ofOption).toMatchObject({ code: 1, stderr: expect.stringMatching(bothFixes) });
  const ofEmpty = await rackwatch('serve', '--config', createConfig('listen: 127.0.0.1:0', '# nothing\n'));
  expect(ofEmpty).toMatchObject({ code: 1, stderr: expect.stringContaining('is empty') });
  expect(await (await serve(file, '--listen', '127.0.0.1:0')).ask()).toBe(200);
});

test('check uses the --listen of the service', () => {
  const file = createConfig('');
  const { write, ...host } = createHost();
  write('etc/default/rackwatch', 'ARGS="--source ceph --listen [::]:9947"\n');
  onTestFinished(() => void delete process.env['ARGS']);
  expect(checkAsService(file, { ...host, serviceConfig: file }).problems).toEqual([expect.stringMatching(bothFixes)]);
});

test('configure creates a missing web configuration, whose login only `login: none` lets go', async () => {
  const lines = 'listen: 0.0.0.0:0\nweb_config_file: web.yml\n';
  const file = createConfig(lines);
  expect((await runCommand('check', '--config', file)).stderr).toContain('"rackwatch configure" creates it');
  const { stdout } = await runCommand('configure', '--config', file);
  const password = readFileSync(join(dirname(file), 'secrets/web.password'), 'utf8').trim();
  expect(stdout).not.toContain(password);
  const { ask, child, output } = await serve(file);
  expect([await ask(), await ask({ authorization: `Basic ${btoa(`rackwatch:${password}`)}` })]).toEqual([401, 200]);

  const expectLoginAfter = (logged: string) =>
    eventually(async () => expect([await ask(), output()]).toEqual([401, expect.stringContaining(logged)]));
  writeFileSync(file, `listen: 0.0.0.0:0\n${oneSource}`);
  child.kill('SIGHUP');
  await expectLoginAfter('configuration not reloaded');
  // TLS needs a restart, so these certificates would not be checked.
  const certificates = withTls({ client_auth_type: 'RequireAndVerifyClientCert', client_ca: cert });
  writeFileSync(join(dirname(file), 'web.yml'), certificates);
  await expectLoginAfter('would remove the login');
  writeFileSync(join(dirname(file), 'web.yml'), '{}');
  writeFileSync(file, `${lines}login: none\n${oneSource}`);
  child.kill('SIGHUP');
  await eventually(async () => expect(await ask()).toBe(200));
});
