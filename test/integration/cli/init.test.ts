import { spawn, spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { text as readAll } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { chooseAccess, parseEndpoint } from '../../../src/cli/init/access.ts';
import { askUser } from '../../../src/cli/init/prompt.ts';
import { type DemoRack, startDemoRack } from '../../../src/demo/index.ts';
import { fakeLookups, runInit, withoutProbes } from '../../cli/init/run-init.ts';
import { configFile, main } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { shortRunFlags } from '../../support/node-flags.ts';
import { temporaryFile, temporaryFolder } from '../../support/temporary.ts';

interface LxdAccess {
  readonly endpoints: readonly string[];
  readonly certificate: string;
  readonly key_file: string;
  readonly server_certificate: string;
}

let rack: DemoRack;
let lxd: LxdAccess;
let access: { readonly endpoint: string; readonly certificate: string; readonly key: string };

beforeAll(async () => {
  rack = await startDemoRack();
  lxd = rack.sources['lxd'] as unknown as LxdAccess;
  access = { endpoint: lxd.endpoints[1] as string, certificate: lxd.certificate, key: lxd.key_file };
});
afterAll(() => rack.close());

test('discovers the cluster, the OVN databases and the routers from one endpoint', async () => {
  const northbound = rack.sources['ovn']?.['northbound'] as readonly string[];
  const databases = Object.fromEntries(northbound.map((remote) => [remote.replace('tcp:', ''), 'tcp' as const]));
  const { file, output: stdout } = await runInit(access, { databases });
  expect(stdout).toContain('✓ lxd   3 members, LXD 5.21.4\n');
  expect(stdout).toContain('✓ ovn   3 northbound servers, 0 southbound\n');
  expect(stdout).toContain('! frr   not monitored in frr1, frr2 and frr3, so rackwatch cannot see their BGP sessions');
  expect(stdout).toMatch(/^! ceph {2}used by .*, but no manager answers/m);
  expect(stdout).toContain('– bmc   ');
  const text = readFileSync(file, 'utf8');
  const certificate = new X509Certificate(readFileSync(lxd.server_certificate));
  expect(parse(text)).toEqual({
    listen: '127.0.0.1:9947',
    sources: {
      lxd: {
        endpoints: lxd.endpoints,
        certificate: 'lxd.crt',
        key_file: 'lxd.key',
        server_fingerprint: certificate.fingerprint256.replaceAll(':', '').toLowerCase(),
        links: [
          { device: 'bond-sw01.51', role: 'uplink' },
          { device: 'bond-sw01', role: 'switch' },
          { device: 'bond-mesh01', role: 'mesh' },
          { device: 'bond-mesh02', role: 'mesh' },
        ],
      },
      ovn: { northbound },
      probes: { derived: true },
    },
  });
  expect(text).not.toMatch(/# (frr|bmc|ovn):/);
  expect(await runCommand('check', '--config', file)).toMatchObject({ code: 0, stdout: `${file}: OK\n` });
  const folder = dirname(file);
  expect(stdout).toContain(`Written: ${file}.\n`);
  expect(readdirSync(join(folder, 'secrets')).sort()).toEqual(['alerts.password', 'metrics.password', 'web.password']);
  expect(readFileSync(join(folder, 'lxd.key'), 'utf8')).toBe(readFileSync(lxd.key_file, 'utf8'));
  expect(statSync(join(folder, 'lxd.key')).mode & 0o007).toBe(0);
  expect(readdirSync(join(folder, 'alerts')).sort()).toEqual([
    'alertmanager-additions.yml',
    'alertmanager.yml',
    'logins',
    'prometheus-ha.yml',
    'prometheus.yml',
    'rules',
    'templates',
  ]);
  // On another host, with enough time on a busy machine.
  const copy = temporaryFolder();
  cpSync(folder, copy, { recursive: true });
  const copiedConfig = join(copy, 'rackwatch.yaml');
  writeFileSync(
    copiedConfig,
    `scrape_timeout: 5m\n${withoutProbes(text).replaceAll(/^ {2}(lxd|ovn):$/gm, '$&\n    timeout: 5m')}`,
  );
  rmSync(folder, { recursive: true });
  const dump = await runCommand('dump', '--config', copiedConfig);
  expect([dump.code, dump.stderr]).toEqual([0, '']);
});

test('keeps existing entries and adds new ones', async () => {
  const existing =
    '# Mine.\nlisten: "[::1]:0" # and why\nsources:\n  ovn: { northbound: ["tcp:192.0.2.1:6641"] } # only this\n';
  const file = configFile(existing);
  const first = await runInit({ ...access, config: file });
  expect(first.output).toContain(`Added to ${file}: lxd, probes.\n`);
  const text = readFileSync(file, 'utf8');
  for (const line of existing.trimEnd().split('\n'))
    expect(text.replaceAll(/[ "]/g, '')).toContain(line.replaceAll(/[ "]/g, ''));
  expect(parse(text).sources.lxd.endpoints).toEqual(lxd.endpoints);
  const second = await runInit({ config: file });
  expect(second.output).toContain(`${file} already has these sources and was not changed.\n`);
  expect(readFileSync(file, 'utf8')).toBe(text);
  writeFileSync(file, 'sources: [\n');
  await expect(runInit({ ...access, config: file })).rejects.toThrow(file);
  expect(readFileSync(file, 'utf8')).toBe('sources: [\n');
});

test('extends a configuration that only has another source', async () => {
  const routers = 'routers: [{ name: r1, lxd: { project: infra, instance: r1 } }]';
  const file = configFile(`sources:\n  frr: { lxd: { endpoints: ["unix:///run/lxd/unix.socket"] }, ${routers} }\n`);
  expect((await runInit({ ...access, config: file })).output).toContain(`Added to ${file}: lxd, ovn, probes.\n`);
});

test.each([
  [
    ['--config', '/nowhere/rackwatch.yaml'],
    '/nowhere/rackwatch.yaml cannot be written: the directory /nowhere does not exist',
  ],
  [['--config', '/dev/null/x'], '/dev/null/x cannot be written: /dev/null is not a directory'],
  [['--endpoint', 'y'], 'invalid LXD or Incus endpoint: y: use https://HOST:8443 or unix:///PATH/unix.socket'],
  [['--endpoint', 'http://192.0.2.1:8443'], 'invalid LXD or Incus endpoint: http://192.0.2.1:8443'],
  [
    ['--certificate', '/nowhere/lxd.crt'],
    '/nowhere/lxd.crt does not exist. With a trust token, init --token creates its own key',
  ],
])('rejects %j before any request', async (args, reason) => {
  // No server listens there, which would cause another message.
  const { code, stderr } = await runCommand(
    'init',
    '--yes',
    '--config',
    temporaryFile('x.yaml'),
    '--endpoint',
    'localhost:1',
    ...args,
  );
  expect([code, stderr]).toEqual([1, expect.stringContaining(`rackwatch: ${reason}`)]);
});

test.each([
  ['192.0.2.11:8443', 'https://192.0.2.11:8443'],
  ['lxd1.example.net', 'https://lxd1.example.net:8443'],
  ['https://lxd.example.net:443', 'https://lxd.example.net:443'],
  ['https://[2001:db8::1]:9443/', 'https://[2001:db8::1]:9443'],
  ['unix:///run/incus/unix.socket', 'unix:///run/incus/unix.socket'],
])('%s is interpreted as %s', (text, endpoint) => {
  expect(parseEndpoint(text)).toBe(endpoint);
});

test('ends with a message if the input ends', () => {
  const folder = temporaryFolder();
  const { status, stderr } = spawnSync(process.execPath, [...shortRunFlags, main, 'init'], {
    input: '',
    cwd: folder,
    encoding: 'utf8',
  });
  const reason = /end of input without an answer: use --endpoint, or use --yes to accept the defaults/;
  expect([status, stderr]).toEqual([1, expect.stringMatching(reason)]);
});

test.each([
  ['localhost:1\n', /use --certificate, or use --yes/],
  ['y\n', /invalid LXD or Incus endpoint: y/],
])('ends with a message if the input ends after %j', async (input, reason) => {
  const prompt = askUser(Readable.from([input]), new PassThrough());
  const context = { config: undefined, folder: temporaryFolder(), lookups: fakeLookups({}), prompt };
  await expect(chooseAccess({}, context, async () => undefined)).rejects.toThrow(reason);
});

test('uses the answers of a pipe that has ended, and shows the questions', async () => {
  const [input, output] = [Readable.from(['first\nsecond\n']), new PassThrough()];
  const prompt = askUser(input, output);
  await once(input, 'close');
  expect([await prompt.ask('One', '', '--one'), await prompt.ask('Two', '', '--two')]).toEqual(['first', 'second']);
  expect(await readAll(output.end())).toBe('One []: \nTwo []: \n');
});

test('names an LXD server that does not respond', async () => {
  const file = temporaryFile('rackwatch.yaml');
  const away = ['--endpoint', 'https://127.0.0.1:1', '--certificate', access.certificate, '--key', access.key];
  const { code, stderr } = await runCommand('init', '--yes', '--config', file, ...away);
  expect(code).toBe(1);
  expect(stderr).toMatch(/^rackwatch: cannot reach https:\/\/127\.0\.0\.1:1: .*ECONNREFUSED/);
  expect(existsSync(file)).toBe(false);
});

test('asks questions on a terminal, and the certificate can be rejected', async () => {
  const file = temporaryFile('rackwatch.yaml');
  const answers = [lxd.endpoints[0], lxd.certificate, lxd.key_file, 'no'];
  const child = spawn(process.execPath, [...shortRunFlags, main, 'init', '--config', file], {
    stdio: ['pipe', 'pipe', 'pipe'],
  });
  let output = '';
  let answered = 0;
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk) => {
      output += String(chunk);
      // Answers every question after it was asked.
      for (; (output.match(/\]: /g) ?? []).length > answered; answered++) child.stdin.write(`${answers[answered]}\n`);
    });
  }
  const code = await new Promise((resolve) => child.on('close', resolve));
  expect(code).toBe(1);
  expect(output).toContain('LXD or Incus endpoint [');
  expect(output).toContain(`rackwatch: the certificate of ${lxd.endpoints[0]} was not confirmed\n`);
  expect(existsSync(file)).toBe(false);
});
