import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const folder = fileURLToPath(new URL('../../../../tools/bench/', import.meta.url));

test('all benchmarks find what they import, which the type check does not cover', () => {
  const names = execFileSync(process.execPath, ['run.mjs', '--list'], { cwd: folder, encoding: 'utf8' });
  const files = names
    .trim()
    .split('\n')
    .map((name) => `${name}.mjs`);
  expect(files.length).toBeGreaterThan(10);
  const code = `await Promise.all(${JSON.stringify(files)}.map((file) => import('${folder}' + file)));`;
  execFileSync(process.execPath, ['--input-type=module', '--eval', code], { cwd: folder, stdio: 'pipe' });
});

test('the labs that benchmarks load by name exist', () => {
  const names = readdirSync(folder)
    .filter((file) => file.endsWith('.mjs'))
    .flatMap((file) => [...readFileSync(folder + file, 'utf8').matchAll(/\bload(?:Lab)?\('([\w-]+)'\)/g)])
    .map(([, name]) => name);
  expect(names.length).toBeGreaterThan(5);
  expect(names.filter((name) => !existsSync(`${folder}../../test/support/labs/${name}.ts`))).toEqual([]);
});
