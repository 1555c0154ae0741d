import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { createHost } from '../../src/reboot/host.ts';
import { parseOptions } from '../../src/reboot/options.ts';
import { eventually } from '../support/eventually.ts';
import { temporaryFile } from '../support/temporary.ts';

const program = fileURLToPath(new URL('../../bin/rackwatch-reboot', import.meta.url));
const host = createHost(new AbortController().signal);

function clientWith(commands: string): string {
  const file = temporaryFile('lxc');
  writeFileSync(file, `#!/bin/sh\n${commands}\n`, { mode: 0o755 });
  return file;
}

test.each([
  '--wait soon a',
  '--wait 5 a',
  '--force a',
  'a;b',
  'a --url',
  '--reboot= a',
  '--all a',
  '--until 24:00 a',
  '--if-needed',
  '-- -oX',
])('refuses the arguments %s', (args) => expect(() => parseOptions(args.split(' '), host)).toThrow());

test('exits with 2 without names', () => {
  expect(spawnSync(program, { encoding: 'utf8' })).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/use --all\nusage:/),
  });
});

test('prints the words of a server as one line without control characters', () => {
  const client = clientWith(String.raw`printf 'Error: not\n\033[2Jauthorized\n' >&2; exit 1`);
  const { status, stderr } = spawnSync(program, ['--client', client, 'a'], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([1, expect.stringMatching(/^\d\d:\d\d:\d\d error: .*\): not \[2Jauthorized\n$/)]);
});

test.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
  ['SIGHUP', 129],
] as const)('%s ends the running command', async (signal, status) => {
  const client = clientWith(': >"$0.started"; tail -f /dev/null');
  const child = spawn(program, ['--client', client, 'a']);
  await eventually(() => expect(existsSync(`${client}.started`)).toBe(true));
  expect(host.startOf(child.pid ?? 0)).toContain(host.bootId);
  child.kill(signal);
  expect(await Promise.all([once(child, 'exit'), text(child.stderr)])).toEqual([
    [status, null],
    expect.stringContaining(signal),
  ]);
  expect(host.startOf(child.pid ?? 0)).toBeUndefined();
});

test('a command that hangs or is missing has a reason', async () => {
  expect(await host.run(['tail', '-f', '/dev/null'], 1)).toMatchObject({
    status: 143,
    stderr: expect.stringContaining('timed out'),
  });
  expect(await host.run([temporaryFile('lxc')], 60_000)).toMatchObject({
    status: 127,
    stderr: expect.stringContaining('not installed'),
  });
});
