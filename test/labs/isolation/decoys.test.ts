import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeLab, run } from '../../support/labs/lab.ts';
import { isolate, labs, outside } from './runs.ts';

const amongDecoys = (...command: readonly string[]) =>
  run(isolate, ['bash', join(import.meta.dirname, 'decoys.sh'), ...command], { env: outside(), timeoutMs: 400_000 });

/** The address is that of the lab's server, whose bridge is missing. */
const CLIENTS = 'lxc list; lxc list local:; curl -s --max-time 60 http://10.199.0.10:8443; echo tried';

/** They run before the isolation, or are part of it. */
const isPreparation = (file: string) => /^(install|add-packages|mirror|newest|newer\/tree|isolate)\.sh$/.test(file);
const isProgram = (path: string) => statSync(path).isFile() && /^#!.*sh\n/.test(readFileSync(path, 'utf8'));
const scripts = readdirSync(labs, { recursive: true, encoding: 'utf8' }).filter(
  (file) => isProgram(join(labs, file)) && !isPreparation(file),
);

describeLab('isolation', () => {
  test('without isolation, clients reach all decoys', async () => {
    expect(await amongDecoys('bash', '-c', CLIENTS)).toContain('tried\nreached: [daemon remote route]');
  });

  test('in isolation, they reach none', async () => {
    expect(await amongDecoys(isolate, 'bash', '-c', CLIENTS)).toContain('tried\nreached: []');
  });

  test('a lab creates its containers on its own server', async () => {
    const commands = `"$0/lxd/single.sh" && LXD_DIR=$TMPDIR/rackwatch-lab/lxd/s1 lxc list -f csv -c ns`;
    expect(await amongDecoys(isolate, 'bash', '-c', commands, labs)).toContain('c1,RUNNING\nc2,FROZEN\nreached: []');
  });

  test('each script of the labs refuses to start by hand', async () => {
    expect(scripts).toContain('lxd/single.sh');
    const commands = 'for file; do message=$(bash "$0/$file" 6 cli 2>&1); echo "$file $? $message"; done';
    const output = await amongDecoys('bash', '-c', commands, labs, ...scripts);
    expect(output.trim().split('\n')).toEqual([
      ...scripts.map((file) => expect.stringMatching(`^${file} 2 .*only.*(isolat|emulated)`)),
      'reached: []',
    ]);
  });

  test.each([
    'npx vitest run --config test/vitest.config.ts --project labs labs/lxd/token',
    'node tools/bench/run.mjs fleet',
    'node tools/soak.ts',
    'node --import ./tools/preview/compile-jsx.ts tools/pictures/main.ts',
  ])('%s refuses to start', async (command) => {
    const output = await amongDecoys('env', '-u', 'GITHUB_ACTIONS', ...command.split(' '));
    expect(output).toMatch(/only runs in isolation.*\nstatus 1\nreached: \[\]/s);
  });
});
