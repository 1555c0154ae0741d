import { execFileSync } from 'node:child_process';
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
