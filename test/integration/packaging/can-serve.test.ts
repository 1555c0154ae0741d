import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { findRefusal } from '../../../src/cli/dry-start.ts';
import { configFile, main, oneSource, startProgram } from '../../cli/program.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const refusalOf = (lines: string, ...args: readonly string[]) =>
  findRefusal(['--config', configFile(`${lines}\n${oneSource}`), ...args]);

function useRuntimeFolder(): string {
  const folder = temporaryFolder();
  vi.stubEnv('RUNTIME_DIRECTORY', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  return folder;
}

test.each([
  ['an unknown key', 'listne: 127.0.0.1:9947', [], /listne/],
  ['an open port', 'listen: 0.0.0.0:9947', [], /needs a login/],
  ['an open port in the options', '', ['--listen', ':9947'], /--listen: .*needs a login/],
  ['a missing web configuration', 'web_config_file: /nowhere/web.yml', [], /web\.yml/],
  ['an address of another host', 'listen: 192.0.2.1:9947\nlogin: none', [], /cannot listen on 192\.0\.2\.1/],
  ['a source that is not configured', '', ['--source', 'lxd'], /source lxd is not configured/],
])('refuses %s', async (_what, lines, args, reason) => {
  expect(await refusalOf(lines, ...args)).toMatch(reason);
});

test('accepts what only `check` refuses, and writes no state', async () => {
  const folder = temporaryFolder();
  const lines = `notify: [{ ntfy: { url_file: /nowhere/ntfy.url } }]\nexpectations: { state_file: ${folder}/state }`;
  expect(await refusalOf(lines, '--listen', '127.0.0.1:0')).toBeUndefined();
  expect(readdirSync(folder)).toEqual([]);
});

test('only the running service may hold the port', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const folder = useRuntimeFolder();
  expect(await refusalOf(`listen: ${address}`)).toContain('cannot listen');
  writeFileSync(join(folder, 'address'), address);
  expect(await refusalOf(`listen: ${address}`)).toBeUndefined();
});

test('the built program leaves the reason in the runtime directory', async () => {
  const file = join(useRuntimeFolder(), 'refusal');
  const run = (listen: string) =>
    startProgram(join(main, '../can-serve.js'), ['--config', configFile(oneSource), '--listen', listen]).ended;
  expect([(await run('127.0.0.1:0')).code, existsSync(file)]).toEqual([0, false]);
  expect([(await run(':9947')).code, readFileSync(file, 'utf8')]).toEqual([
    1,
    expect.stringContaining('needs a login'),
  ]);
});
