import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { MALLOC_SETTING, NODE_FLAGS } from '../../src/cli/configure/node-flags.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { dockerfile } from './image.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));

/** What the launcher of a package passes to Node. Later flags override earlier ones. */
function launch(command: string, env = {}) {
  const folder = temporaryFolder();
  const [node, launcher] = [join(folder, 'node/node'), join(folder, 'bin/rackwatch')];
  for (const name of ['node', 'bin']) mkdirSync(join(folder, name));
  writeFileSync(node, '#!/bin/sh\necho "$NODE_OPTIONS" "$@"; env\n', { mode: 0o755 });
  copyFileSync(`${root}packaging/launcher.sh`, launcher);
  const output = execFileSync('/bin/sh', [launcher, command], { env, encoding: 'utf8' });
  const [words = '', ...variables] = output.split('\n');
  return { flags: words.split(' ').filter((word) => word.startsWith('--')), variables };
}

test('the packages, the image and the generated container start serve with the same flags and allocator setting', () => {
  expect(launch('serve')).toEqual({ flags: NODE_FLAGS, variables: expect.arrayContaining([MALLOC_SETTING]) });
  expect(
    dockerfile
      .match(/^(ENV NODE_OPTIONS|ENTRYPOINT).*/gm)
      ?.join(' ')
      .match(/--[\w=-]+/g),
  ).toEqual(NODE_FLAGS);
  expect(dockerfile).toContain(`\nENV ${MALLOC_SETTING}\n`);
});

test('other commands get neither', () => {
  expect(launch('status')).toEqual({ flags: [], variables: expect.not.arrayContaining([MALLOC_SETTING]) });
});

test('this Node accepts the flags of a package that includes it', () => {
  const { flags } = launch('serve');
  const result = spawnSync(process.execPath, [...flags, '--eval', '0'], { encoding: 'utf8' });
  expect(result).toMatchObject({ status: 0, stderr: '' });
});

test('the settings of a site override those of the launcher', () => {
  const smallerLimit = '--max-semi-space-size=1';
  const { flags, variables } = launch('serve', { NODE_OPTIONS: smallerLimit, MALLOC_ARENA_MAX: '2' });
  expect(flags.findLast((flag) => flag.includes('semi-space'))).toBe(smallerLimit);
  expect(variables).toContain('MALLOC_ARENA_MAX=2');
});
