import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, test } from 'vitest';
import { eventually } from '../support/eventually.ts';
import { temporaryFolder } from '../support/temporary.ts';

const script = join(import.meta.dirname, '../../bin/rackwatch-reboot');

/** Shell commands that run before the calls that match a pattern. */
type Hooks = Readonly<Record<string, string>>;

function start(args: readonly string[], hooks: Hooks = {}, files: Readonly<Record<string, string>> = {}) {
  const folder = temporaryFolder();
  for (const name of ['ceph', 'lxc', 'incus', 'ssh', 'rackwatch', 'sleep'])
    symlinkSync(join(import.meta.dirname, 'stub.sh'), join(folder, name));
  const cases = Object.entries(hooks).map(
    ([pattern, action]) => `case $call in *${pattern.replaceAll(' ', '\\ ')}*) ${action} ;; esac\n`,
  );
  for (const [name, content] of Object.entries({ ...files, calls: '', hooks: cases.join('') }))
    writeFileSync(join(folder, name), content);
  const env = { ...process.env, STATE: folder, PATH: `${folder}:${process.env['PATH']}` };
  const child = spawn(script, args, { env });
  const readCalls = () => readFileSync(join(folder, 'calls'), 'utf8').split('\n').filter(Boolean);
  const result = Promise.all([once(child, 'exit'), text(child.stdout), text(child.stderr)]).then(
    ([[code], stdout, stderr]) => ({
      code: code as number,
      output: stdout + stderr,
      calls: readCalls(),
      /** The files `noout` and `lock`, if they exist at the end. */
      left: ['noout', 'lock'].filter((name) => existsSync(join(folder, name))),
      rebooted: readCalls().flatMap((call) => /(\w+) reboot$/.exec(call)?.[1] ?? []),
    }),
  );
  return { child, readCalls, result };
}

const run = (...args: Parameters<typeof start>) => start(...args).result;
const changes = (calls: readonly string[]) => calls.filter((call) => !/config get|osd dump|boot_id|query/.test(call));

test('asks before the evacuation and before the reboot, and waits for each member', async () => {
  const { calls, code, left, output } = await run(['a', 'b', '--url', 'http://rackwatch']);
  const stepsOf = (member: string, ...flags: string[]) => [
    `rackwatch preflight ${member} --wait 30m --list-running --url http://rackwatch`,
    ...flags,
    `lxc cluster evacuate ${member} --force`,
    `rackwatch preflight ${member} --wait 30m --url http://rackwatch`,
    `ssh -o BatchMode=yes -o ConnectTimeout=10 ${member} reboot`,
    `lxc cluster restore ${member} --force`,
    `rackwatch preflight ${member} --wait 30m --expect server.${member},osd.0 --url http://rackwatch`,
  ];
  expect(changes(calls)).toEqual([
    expect.stringMatching(/^lxc config set user\.rackwatch\.lock \S+@\S+,pid=\d+,since=/),
    ...stepsOf('a', 'ceph osd set noout'),
    ...stepsOf('b'),
    'ceph osd unset noout',
    'lxc config unset user.rackwatch.lock',
  ]);
  expect([code, left]).toEqual([0, []]);
  expect(output).toMatch(/rebooted and back: a b\n.* left behind: nothing\n$/);
});

test.each([
  ['the first answer is no', { 'preflight a*--list-running': 'exit 1' }, [], 'nothing'],
  ['the first answer is unknown', { 'preflight a*--list-running': 'exit 3' }, [], 'nothing'],
  ['ssh does not work', { boot_id: 'exit 255' }, [], 'nothing'],
  ['Ceph does not answer', { 'osd dump': 'exit 1' }, [], 'nothing'],
  ['the cluster does not answer', { 'config get': 'exit 1' }, [], 'nothing'],
  ['the evacuation fails', { 'evacuate a': 'exit 1' }, [], 'a may be partly evacuated'],
  ['the evacuation hangs', { 'evacuate a': 'exec tail -f /dev/null' }, [], 'a may be partly evacuated'],
  [
    'a fault begins during it',
    { evacuate: ': >fault', preflight: '[ ! -e fault ] || exit 1' },
    [],
    'a is evacuated, and was not',
  ],
  ['the server does not reboot', { 'a reboot': 'exit 1' }, ['a'], 'a is evacuated, and may be down'],
  ['it does not come back', { boot_id: '[ ! -e boot-a ] || exit 255' }, ['a'], 'a is evacuated, and may be down'],
  ['the restore fails', { 'restore a': 'exit 1' }, ['a'], 'a was rebooted, and may still be evacuated'],
  [
    'the last server lacks its OSDs',
    { 'preflight b*--expect': 'exit 1' },
    ['a', 'b'],
    'b was rebooted and restored, but',
  ],
])('stops if %s', async (name, hooks, rebooted, leftBehind) => {
  const result = await run(['--wait', name.endsWith('hangs') ? '1s' : '1m', 'a', 'b'], hooks);
  expect(result).toMatchObject({ code: 1, rebooted, left: [] });
  expect(result.output).toContain(`left behind: ${leftBehind}`);
});

test.each([
  ['repeats a restore that LXD refuses, and starts what it has stopped', '', ['lxc start pg1 --project db.eu']],
  ['starts nothing after a restore that succeeds at once', 'tried', []],
])('%s', async (_, file, starts) => {
  const hooks = {
    restore: '[ -e tried ] || { : >tried; exit 1; }',
    'list-running': 'echo server.a,instance.db.eu.pg1,instance.web.blog; exit',
    'instances/pg1': `echo '{ "status": "Stopped" }'; exit`,
    'instances/blog': `echo '{ "status": "Running" }'; exit`,
  };
  const { calls, code } = await run(['a'], hooks, file ? { [file]: '' } : {});
  expect([code, calls.filter((call) => call.startsWith('lxc start'))]).toEqual([0, starts]);
});

test.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
  ['SIGHUP', 129],
] as const)('cleans up after %s', async (signal, code) => {
  const { child, readCalls, result } = start(['a'], { restore: 'exec tail -f /dev/null' });
  await eventually(() => expect(readCalls().at(-1)).toContain('restore'));
  child.kill(signal);
  expect(await result).toMatchObject({ code, left: [], output: expect.stringContaining('lxc cluster restore a') });
});

test('keeps a noout that was set before', async () => {
  const { calls, code, left, output } = await run(['a'], {}, { noout: '' });
  expect([code, left, calls.filter((call) => call.includes('noout'))]).toEqual([0, ['noout'], []]);
  expect(output).toContain('noout was set before, and stays set');
});

test.each([
  ['unset noout', 'noout', 'Run: ceph osd unset noout'],
  ['config unset', 'lock', 'Run: lxc config unset user.rackwatch.lock'],
])('fails and names the command if %s fails', async (call, file, advice) => {
  const result = await run(['a'], { [call]: 'exit 1' });
  expect(result).toMatchObject({ code: 1, left: [file], output: expect.stringContaining(advice) });
});

describe('the lock of another copy', () => {
  test('stops the script before any change', async () => {
    const { calls, code, left, output } = await run(['a'], {}, { lock: 'ann@desk' });
    expect([code, left, changes(calls)]).toEqual([1, ['lock'], []]);
    expect(output).toContain('another reboot holds the lock: ann@desk');
  });

  test.each(['--list-running', 'evacuate'])('is noticed and kept if it is set during %s', async (call) => {
    const result = await run(['a'], { [call]: 'echo ann@desk >lock' });
    expect(result).toMatchObject({ code: 1, rebooted: [], left: ['lock'] });
    expect(result.calls.some((one) => one.includes('evacuate'))).toBe(call === 'evacuate');
  });
});

test('--dry-run asks for each member and changes nothing', async () => {
  const { calls, code, output } = await run(['--dry-run', 'a', 'b'], { 'preflight a': 'exit 1' });
  expect([code, changes(calls)]).toEqual([1, ['rackwatch preflight a', 'rackwatch preflight b']]);
  expect(output).toMatch(/would run: lxc cluster evacuate b --force.*cannot be rebooted now: a/s);
  expect((await run(['--dry-run', 'a'])).code).toBe(0);
});

test.each([
  ['touch "$STATE/rebooted"', 0],
  ['true', 1],
])('Incus without ssh and Ceph, with --reboot %s', async (command, code) => {
  const result = await run(['--client', 'incus', '--no-ceph', '--wait', '1m', '--reboot', command, 'a']);
  expect([result.code, result.calls.includes('incus cluster restore a --force')]).toEqual([code, code === 0]);
  expect(result.calls.filter((call) => /^(ssh|ceph|lxc)/.test(call))).toEqual([]);
});

test('--boot-id replaces the uptime', async () => {
  const commands = ['--reboot', 'echo "$1" >"$STATE/id"', '--boot-id', 'cat "$STATE/id"'];
  expect((await run([...commands, 'a'], { query: 'exit 1' }, { id: 'first' })).code).toBe(0);
});

test.each([[[]], [['--wait', 'soon', 'a']], [['--wait', '5', 'a']], [['--force', 'a']], [['a;b']], [['a', '--url']]])(
  'refuses the arguments %j',
  async (args) => {
    expect(await run(args)).toMatchObject({ code: 2, calls: [], output: expect.stringContaining('usage:') });
  },
);
