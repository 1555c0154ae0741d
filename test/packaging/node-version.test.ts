import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/temporary.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const wanted = readFileSync(`${root}.nvmrc`, 'utf8').trim();
const folder = temporaryFolder();

function warningFor(version: string): string {
  const program = join(folder, 'node');
  // As in the programs of Node 20.20.2 and 24.21.0.
  writeFileSync(program, `\0https://nodejs.org/download/release/v${version}/node-v${version}.tar.gz\0`.repeat(2));
  const args = ['-c', '. "$0"; warn_of_old_node "$1"', `${root}packaging/lib.sh`, program];
  const { status, stderr, stdout } = spawnSync('bash', args, { encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  return stderr;
}

test('.nvmrc names the Node of the image', () => {
  const stages = readFileSync(`${root}Dockerfile`, 'utf8').match(/^FROM \S+/gm);
  expect([...new Set(stages)]).toEqual([`FROM node:${wanted}-slim`]);
});

test.each(['24.24.0', '26.3.0'])('a build with Node %s says what that means', (version) => {
  expect(warningFor(version)).toContain(`include Node ${version}, which may lack the security fixes of ${wanted}`);
});

test('a build warns if it cannot find the version', () => {
  expect(warningFor('')).toContain('Node of an unknown version');
});

test.each([wanted, '100.0.0'])('a build with Node %s has no warning', (version) => {
  expect(warningFor(version)).toBe('');
});
