import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { parseCommandLine } from '../../src/cli/command-line.ts';
import { type CommandName, commands } from '../../src/cli/commands.ts';
import { httpOnSocket } from '../support/fakes/http-on-socket.ts';
import { temporaryFile } from '../support/temporary.ts';
import { configFile, main, oneSource, rackwatch } from './program.ts';
import { runCommand } from './run-command.ts';

const names = Object.keys(commands) as CommandName[];
const root = fileURLToPath(new URL('../..', import.meta.url));

test('--version, --help and the commands of the same names print to standard output', async () => {
  const version = { code: 0, stderr: '', stdout: expect.stringMatching(/^rackwatch \d+\.\d+\.\d+\n$/) };
  expect(await rackwatch('--version')).toEqual(version);
  expect(await runCommand('version')).toEqual(version);
  const help = await runCommand('help');
  expect(help).toEqual({ code: 0, stderr: '', stdout: await runCommand('--help').then(({ stdout }) => stdout) });
  for (const command of names) expect(help.stdout).toMatch(new RegExp(`^  ${command} `, 'm'));
});

test('the help and the manual page list each command once, under its task', async () => {
  const { stdout: help } = await runCommand('help');
  const listed = help.match(/(?<=^ {2})\S+/gm);
  expect(listed?.toSorted()).toEqual(names.toSorted());
  expect(help).toMatch(/\n\nGet started:\n {2}demo .*\n( {3}.*\n)* {2}init /);
  const manual = (await runCommand('manual')).stdout.replaceAll('\\-', '-');
  expect(manual.match(/(?<=^\.TP\n\.B )[a-z]\S+/gm)).toEqual(listed);
  expect(manual.match(/(?<=^\.SS ).+/gm)).toEqual(help.match(/^.+(?=:$)/gm));
});

test.each(names)('the help of %s lists all of its options', async (name) => {
  const { code, stdout } = await runCommand('help', name);
  expect(code).toBe(0);
  expect(stdout).toMatch(new RegExp(`^Usage: rackwatch ${name}`));
  for (const option of commands[name].optionNames ?? []) expect(stdout).toMatch(new RegExp(`^  --${option}\\b`, 'm'));
  expect((await runCommand(name, '--help')).stdout).toBe(stdout);
});

test('bash completes commands, options, choices and files', async () => {
  const { stdout } = await runCommand('completion', 'bash');
  const complete = (...words: readonly string[]) => {
    const script = `${stdout}COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _rackwatch; printf '%s\n' "\${COMPREPLY[@]}"`;
    const out = execFileSync('bash', ['-c', script, 'bash', 'rackwatch', ...words], { cwd: root, encoding: 'utf8' });
    return out.trim().split('\n');
  };
  expect(complete('')).toEqual(names);
  expect(complete('check', '--')).toEqual(['--config', '--strict', '--help']);
  expect(complete('rules', '--format', '')).toEqual(['files', 'prometheusrule', 'mixin']);
  expect(complete('check', '--config', 'rackwatch.ex')).toEqual(['rackwatch.example.yaml']);
});

test.each(['zsh', 'fish'])('%s completes every command', async (shell) => {
  const { stdout } = await runCommand('completion', shell);
  for (const name of names) expect(stdout).toMatch(new RegExp(`['\\s]${name}[:) ]`));
});

test.each([
  [['fly'], "unknown command 'fly'"],
  [['docter'], "unknown command 'docter'\n(Did you mean doctor?)"],
  [['check', '--config', 'a', 'b'], "too many arguments for 'check'. Expected 0 arguments but got 1: b."],
  [['accept', 'a', 'b', 'c'], "too many arguments for 'accept'"],
  [['check', '--config', 'a', '--listen', 'b:1'], "unknown option '--listen'"],
  [['dump', '--config', 'a', '--json'], "unknown option '--json'"],
  [['--config', 'a', 'check'], 'put options after the command: rackwatch COMMAND --config FILE'],
  [['--config=a', 'check'], 'put options after the command: rackwatch COMMAND --config FILE'],
  [['--json', 'status'], 'put options after the command: rackwatch COMMAND --json'],
  [['--frob', 'serve'], "unknown option '--frob'"],
  [['serve', '--frob'], "unknown option '--frob'"],
  [['check', '--config'], "option '--config FILE' argument missing"],
  [['preflight', 'a', '--expect', '--json'], "option '--expect IDS' argument '--json' is invalid"],
  [['rehearse'], "missing required argument 'ALERT'"],
  [['help', 'fly'], "command-argument value 'fly' is invalid"],
  [
    ['completion', 'tcsh'],
    "command-argument value 'tcsh' is invalid for argument 'SHELL'. Allowed choices are bash, zsh, fish.",
  ],
])('%j is a usage error with exit code 2', async (args, reason) => {
  const { code, stderr, stdout } = await runCommand(...args);
  expect(code).toBe(2);
  expect(stdout).toBe('');
  expect(stderr).toContain(`rackwatch: ${reason}`);
  expect(stderr).toContain('Usage: rackwatch');
});

test('without a command, the list of commands is a usage error', async () => {
  expect(await runCommand()).toEqual({ code: 2, stdout: '', stderr: (await runCommand('help')).stdout });
});

test.each([[], ...names.map((name) => [name])].map((words) => ({ words })))(
  'help $words fits 80 columns',
  async ({ words }) => {
    const { stdout } = await runCommand('help', ...words);
    expect(stdout.split('\n').filter((line) => line.length > 80)).toEqual([]);
  },
);

test('options keep their names, and only those that can be repeated are lists', () => {
  const parse = (line: string) => parseCommandLine(line.split(' '));
  expect(parse('preflight --list-running a --url x --url=y')).toEqual({
    name: 'preflight',
    words: ['a'],
    values: { 'list-running': true, url: 'y' },
  });
  expect(parse('init --site a --token - --site b')).toMatchObject({ values: { site: ['a', 'b'], token: '-' } });
});

test('check accepts a valid file and lists all problems of an invalid one', async () => {
  const good = configFile(`listen: "[::1]:0"\n${oneSource}`);
  expect(await rackwatch('check', '--config', good)).toEqual({ code: 0, stdout: `${good}: OK\n`, stderr: '' });
  const bad = configFile(`listen: x\nfoo: 1\n${oneSource}`);
  const { code, stderr } = await runCommand('check', '--config', bad);
  expect(code).toBe(1);
  expect(stderr.split('\n')).toEqual([
    `${bad}:1:9: listen: not an address: use HOST:PORT, with an IPv6 address in brackets`,
    `${bad}:2:1: foo: unknown key`,
    '',
  ]);
});

test('a command that needs a configuration takes rackwatch.yaml, and `rules` does not', () => {
  const cwd = dirname(configFile(oneSource));
  const run = (command: string) => spawnSync(process.execPath, [main, command], { cwd, encoding: 'utf8' }).stdout;
  expect(run('check')).toContain('rackwatch.yaml: OK\n');
  expect(run('rules')).toContain('alert: MemberOffline');
});

test('every command that reads a file names a missing one', async () => {
  for (const command of ['check', 'dump', 'doctor', 'serve']) {
    const { code, stderr } = await runCommand(command, '--config', '/nonexistent.yaml');
    expect([code, stderr]).toEqual([1, expect.stringContaining('/nonexistent.yaml does not exist')]);
  }
});

test('every command that needs a certificate names the key and line of a missing one', async () => {
  const lines = 'certificate: /nonexistent.crt\n    key_file: /nonexistent.key';
  const file = configFile(`sources:\n  lxd:\n    endpoints: ["https://127.0.0.1:1"]\n    ${lines}\n`);
  for (const command of ['check', 'dump', 'doctor', 'serve']) {
    const { code, stderr } = await runCommand(command, '--config', file);
    expect([command, code, ...stderr.split('\n').slice(0, 2)]).toEqual([
      command,
      1,
      `${file}:4:18: sources.lxd.certificate: /nonexistent.crt does not exist`,
      `${file}:5:15: sources.lxd.key_file: /nonexistent.key does not exist`,
    ]);
  }
});

test('a warning only fails in strict mode', async () => {
  const secret = temporaryFile('password');
  writeFileSync(secret, 'sesame\n');
  chmodSync(secret, 0o644);
  const target = `{ member: a, address: 127.0.0.1, user: u, password_file: ${secret} }`;
  const file = configFile(`sources:\n  bmc:\n    targets: [${target}]\n`);
  const warned = { stderr: expect.stringMatching(/password_file: .* every user of this host: .* \(warning\)\n$/) };
  expect(await runCommand('check', '--config', file)).toEqual({ code: 0, stdout: `${file}: OK\n`, ...warned });
  expect(await runCommand('check', '--strict', '--config', file)).toEqual({ code: 1, stdout: '', ...warned });
});

test('a listen address that this machine does not have is a warning', async () => {
  const file = configFile(`listen: 192.0.2.1:9947\nlogin: none\n${oneSource}`);
  const stderr = `${file}: listen: this machine does not have the address 192.0.2.1, so serve will not start (warning)\n`;
  expect(await runCommand('check', '--config', file)).toMatchObject({
    code: 0,
    stderr: expect.stringContaining(stderr),
  });
});

test('dump prints the page, and fails with the reason if a collector failed', async () => {
  const web = await httpOnSocket((_request, response) => response.end('<html>not LXD</html>'));
  const file = configFile(`sources:\n  lxd:\n    endpoints: ["${web.endpoint}"]\n`);
  const { code, stderr, stdout } = await rackwatch('dump', '--config', file);
  await web.close();
  expect(code).toBe(1);
  expect(stdout).toContain('rackwatch_target_up{source="lxd",target="cluster"} 0\n');
  expect(stdout).toContain('collector="members",code="protocol"} 1\n');
  expect(stderr).toContain('lxd cluster members: /1.0: unix://');
  expect(stderr).toContain('not JSON: is it LXD? (protocol)');
});

test('dump of an unconfigured source is an error', async () => {
  const { code, stderr } = await runCommand('dump', '--config', configFile(oneSource), '--source', 'lxd');
  expect([code, stderr]).toEqual([1, expect.stringContaining('source lxd is not configured')]);
});
