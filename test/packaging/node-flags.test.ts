import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { NODE_FLAGS } from '../../src/cli/configure/node-flags.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { dockerfile } from './image.ts';

/** The flags with which the launcher starts this Node. Later ones override earlier ones. */
function flagsOfLauncher(command: string, env = {}) {
  const folder = temporaryFolder();
  for (const name of ['node', 'dist']) mkdirSync(join(folder, name));
  cpSync(new URL('../../packaging/launcher.sh', import.meta.url), join(folder, 'bin/rackwatch'));
  symlinkSync(process.execPath, join(folder, 'node/node'));
  writeFileSync(join(folder, 'dist/main.js'), "console.log(process.env.NODE_OPTIONS ?? '', ...process.execArgv)");
  return execFileSync('/bin/sh', [join(folder, 'bin/rackwatch'), command], { env, encoding: 'utf8' }).match(/\S+/g);
}

test('the packages, the image and the generated container start serve with the same flags, which Node accepts', () => {
  expect(flagsOfLauncher('serve')).toEqual(NODE_FLAGS);
  expect(
    dockerfile
      .match(/^(ENV NODE_OPTIONS|ENTRYPOINT).*/gm)
      ?.join(' ')
      .match(/--[\w=-]+/g),
  ).toEqual(NODE_FLAGS);
  expect(flagsOfLauncher('status')).toBeNull();
});

test('the limit for many BMCs overrides that of the launcher', () => {
  const own = '--max-semi-space-size=1';
  expect(flagsOfLauncher('serve', { NODE_OPTIONS: own })?.findLast((flag) => flag.includes('semi-space'))).toBe(own);
});
