import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { configFile, main, oneSource } from '../../cli/program.ts';
import { temporaryFolder } from '../../support/temporary.ts';

/** The files of dependencies that a command loads, and the sources in the parts of the bundle that it loads. */
function listLoaded(args: readonly string[]): string {
  const folder = temporaryFolder();
  spawnSync(process.execPath, [main, ...args], { env: { NODE_V8_COVERAGE: folder } });
  const { result } = JSON.parse(readFileSync(join(folder, readdirSync(folder)[0] ?? ''), 'utf8')) as {
    readonly result: readonly { readonly url: string }[];
  };
  const sourcesIn = (url: string) => readFileSync(new URL(url), 'utf8').match(/(?<=^\/\/ )src\/.*/gm) ?? [];
  return result.flatMap(({ url }) => (url.includes('/dist/chunks/') ? sourcesIn(url) : url)).join('\n');
}

const server = [/^src\/app\.ts/m, /^src\/sources\//m, /^src\/http\//m, /^src\/ui\//m, /node_modules\/fastify\//];

test.each(['--help', '--version', 'status --url http://127.0.0.1:1'])('%s does not load the server', (line) => {
  const loaded = listLoaded(line.split(' '));
  expect(server.filter((part) => part.test(loaded))).toEqual([]);
});

test('serve loads the server, but neither the demo nor the setup', () => {
  const loaded = listLoaded(['serve', '--config', configFile(oneSource), '--listen', 'no address']);
  expect(server.filter((part) => !part.test(loaded))).toEqual([]);
  expect(loaded.match(/^src\/(demo\/|cli\/init\/|cli\/host|cli\/alerts\/comments|rules\/yaml).*/gm)).toBeNull();
});

test.each([
  ['', /at showVersion \(.*\/dist\/chunks\/.*\.js:\d+/],
  ['--enable-source-maps', /at showVersion \(.*\/src\/cli\/help\.ts:\d+/],
])('with NODE_OPTIONS=%s, a stack trace has the function and its place', (options, frame) => {
  const args = ['--import', 'data:text/javascript,process.stdout.write = console.trace', main, 'version'];
  expect(spawnSync(process.execPath, args, { env: { NODE_OPTIONS: options }, encoding: 'utf8' }).stderr).toMatch(frame);
});
