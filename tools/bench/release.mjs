import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';

export const root = join(import.meta.dirname, '../..');

/**
 * Compiles a release once, in a folder from which it finds the dependencies of this checkout.
 * Returns undefined if the history of the checkout lacks it.
 */
export function buildRelease(commit) {
  const folder = join(root, 'node_modules/.cache', commit);
  if (existsSync(join(folder, 'dist/main.js'))) return folder;
  let input;
  try {
    const archive = ['archive', commit, 'src', 'Dockerfile', 'package.json', 'tsconfig.json'];
    input = execFileSync('git', archive, { cwd: root, maxBuffer: 2 ** 28, stdio: ['ignore', 'pipe', 'ignore'] });
  } catch {
    return undefined;
  }
  mkdirSync(folder, { recursive: true });
  execFileSync('tar', ['x'], { cwd: folder, input });
  execFileSync(process.execPath, [join(root, 'node_modules/typescript/bin/tsc'), '--noCheck'], { cwd: folder });
  return folder;
}
