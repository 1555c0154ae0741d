import { execFileSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** Builds a commit in an empty folder, with the dependencies of this checkout. Returns its `main.js`. */
export function buildCommit(commit: string, tree: string): string {
  execFileSync('sh', ['-c', 'git archive "$1" | tar x -C "$2"', 'sh', commit, tree], { cwd: root });
  symlinkSync(join(root, 'node_modules'), join(tree, 'node_modules'));
  execFileSync('node_modules/.bin/tsc', ['-p', 'tsconfig.json', '--noCheck'], { cwd: tree, stdio: 'inherit' });
  return join(tree, 'dist/main.js');
}
