import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startDemoRack } from '../../../src/demo/index.ts';
import { configFile, main, oneSource } from '../../cli/program.ts';
import { temporaryFolder } from '../../support/temporary.ts';

function sourcesIn(chunk: string): readonly string[] {
  const { sources } = JSON.parse(readFileSync(new URL(`${chunk}.map`), 'utf8')) as {
    readonly sources: readonly string[];
  };
  return sources.flatMap((path) => /^(?:\.\.\/)+(src\/.*)/.exec(path)?.[1] ?? []);
}

/** The files of dependencies that a command loads, and the sources in the parts of the bundle that it loads. */
function listLoaded(args: readonly string[], exitCode?: number): string {
  const folder = temporaryFolder();
  const { status, stderr } = spawnSync(process.execPath, [main, ...args], { env: { NODE_V8_COVERAGE: folder } });
  if (exitCode !== undefined) expect(status, String(stderr)).toBe(exitCode);
  const { result } = JSON.parse(readFileSync(join(folder, readdirSync(folder)[0] ?? ''), 'utf8')) as {
    readonly result: readonly { readonly url: string }[];
  };
  return result.flatMap(({ url }) => (url.includes('/dist/chunks/') ? [url, ...sourcesIn(url)] : url)).join('\n');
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

test('check and accept load no library from node_modules, and no checks, even with all sources', async () => {
  const { close, insights, sources } = await startDemoRack();
  onTestFinished(close);
  const file = configFile(JSON.stringify({ insights, sources, expectations: { state_file: 'state.json' } }));
  for (const command of ['check', 'accept']) {
    const loaded = listLoaded([command, '--config', file], 0);
    expect(loaded).toMatch(/^src\/config\/load\.ts/m);
    expect(loaded.match(/.*\/node_modules\/.*|^node:(https?|tls)$|^src\/(app|checks\/index)\.ts/gm)).toBeNull();
  }
});

test('serve loads its code at the start, because an upgrade replaces the files', () => {
  const loaded = listLoaded(['serve', '--config', configFile(oneSource), '--listen', 'no address']);
  for (const library of ['dns-packet', 'marked', 'net-snmp', 'undici', 'ws'])
    expect(loaded).toContain(`/node_modules/${library}/`);
  // The part with the list of commands has run by then.
  const chunks = loaded.match(/^file:.*\/dist\/chunks\/(?!run-).*/gm) ?? [];
  const later = chunks.flatMap(
    (url) =>
      readFileSync(new URL(url), 'utf8')
        .replaceAll('\\\n', '')
        .match(/(?<=\bimport\(\s*")[^"]+/g) ?? [],
  );
  // These need much memory, and few installations use them. Unlike the parts of the bundle, they keep their file names.
  expect(later).toEqual(['ssh2']);
  expect(loaded).not.toContain('/node_modules/tough-cookie/');
});

test.each([
  ['', /at showVersion \(.*\/dist\/chunks\/.*\.js:\d+/],
  ['--enable-source-maps', /at showVersion \(.*\/src\/cli\/help\.ts:\d+/],
])('with NODE_OPTIONS=%s, a stack trace has the function and its place', (options, frame) => {
  const args = ['--import', 'data:text/javascript,process.stdout.write = console.trace', main, 'version'];
  expect(spawnSync(process.execPath, args, { env: { NODE_OPTIONS: options }, encoding: 'utf8' }).stderr).toMatch(frame);
});

test.each([
  ['24.21.0', 1],
  ['26.14.9', 1],
  ['26.15.0', 0],
  ['27.0.0', 0],
])('with Node %s, the exit code is %d', (version, code) => {
  const preload = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  const { status, stderr } = spawnSync(process.execPath, ['--import', preload, main, 'version'], { encoding: 'utf8' });
  expect([status, stderr.includes('is too old')]).toEqual([code, code === 1]);
});
