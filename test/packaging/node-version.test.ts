import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/temporary.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const wanted = readFileSync(`${root}.nvmrc`, 'utf8').trim();
const folder = temporaryFolder();

function check(version: string) {
  const program = join(folder, 'node');
  // As in the programs from nodejs.org.
  writeFileSync(program, `\0https://nodejs.org/download/release/v${version}/node-v${version}.tar.gz\0`.repeat(2));
  const args = ['-c', '. "$0"; check_node_version "$1"', `${root}packaging/lib.sh`, program];
  return spawnSync('bash', args, { encoding: 'utf8' });
}

function warningFor(version: string): string {
  const { status, stderr, stdout } = check(version);
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  return stderr;
}

test('.nvmrc names the Node of the image', () => {
  const stages = readFileSync(`${root}Dockerfile`, 'utf8').match(/^FROM \S+/gm);
  expect([...new Set(stages)]).toEqual([`FROM node:${wanted}-slim`]);
});

test.each(['24.24.0', '26.3.0'])('a build refuses Node %s', (version) => {
  expect(check(version)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`it is Node ${version}, and rackwatch needs 26.15 or newer`),
  });
});

test('a build with an older patch release says what that means', () => {
  expect(warningFor('26.15.0')).toContain(`include Node 26.15.0, which may lack the security fixes of ${wanted}`);
});

test('a build warns if it cannot find the version', () => {
  expect(warningFor('')).toContain('Node of an unknown version');
});

test.each([wanted, '100.0.0'])('a build with Node %s has no warning', (version) => {
  expect(warningFor(version)).toBe('');
});
