import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { configFile, main, oneSource } from '../program.ts';
import { runCommand } from '../run-command.ts';

const listStateProblems = (stderr: string) => stderr.split('\n').filter((line) => line.includes('state_file'));

test('doctor accepts a state folder that serve has yet to create, and leaves that to serve', async () => {
  const file = configFile(oneSource);
  expect(listStateProblems((await runCommand('doctor', '--config', file)).stderr)).toEqual([]);
  expect(existsSync(join(dirname(file), 'state'))).toBe(false);
});

test.each(['', 'expectations: { state_file: state/state.json }'])(
  'doctor reports a file in place of the state folder once, with "%s"',
  async (setting) => {
    const file = configFile(oneSource + setting);
    writeFileSync(join(dirname(file), 'state'), '');
    const { stderr } = await runCommand('doctor', '--config', file);
    expect(listStateProblems(stderr)).toEqual([
      expect.stringMatching(/state\.json cannot be written: .* not a folder/),
    ]);
  },
);

test('doctor reports a state folder that it may not create', () => {
  const file = configFile(oneSource);
  chmodSync(dirname(file), 0o500);
  onTestFinished(() => chmodSync(dirname(file), 0o700));
  // Without this capability, permissions also apply to root.
  const prefix = process.getuid?.() === 0 ? ['setpriv', '--bounding-set=-dac_override'] : [];
  const [program = '', ...args] = [...prefix, process.execPath, main, 'doctor', '--config', file];
  expect(listStateProblems(spawnSync(program, args, { encoding: 'utf8' }).stderr)).toEqual([
    expect.stringContaining(`${dirname(file)}/state cannot be written: its folder cannot be written to by the user`),
  ]);
});
