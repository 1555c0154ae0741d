import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { labRoot } from './exporters.mjs';

export const root = join(import.meta.dirname, '../..');

/**
 * Builds a release once, with the dependencies of this checkout. Returns its folder, or undefined if the history of the
 * checkout lacks it.
 */
export function buildRelease(commit) {
  // Not below node_modules, where esbuild would ignore tsconfig.json.
  const folder = join(labRoot, 'releases', commit);
  const isBuilt = existsSync(join(folder, 'built'));
  if (!isBuilt && !unpack(commit, folder)) return undefined;
  // Another checkout may have built it.
  rmSync(join(folder, 'node_modules'), { force: true });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  if (!isBuilt) compile(folder);
  return folder;
}

/** Returns false if the history lacks the commit. */
function unpack(commit, folder) {
  const { status, stdout } = spawnSync('git', ['archive', commit], { cwd: root, maxBuffer: 2 ** 28 });
  if (status !== 0) return false;
  mkdirSync(folder, { recursive: true });
  execFileSync('tar', ['x'], { cwd: folder, input: stdout });
  return true;
}

function compile(cwd) {
  execFileSync(process.execPath, ['node_modules/typescript/bin/tsc', '--noCheck'], { cwd });
  // Releases before 0.5.0 have no bundle.
  if (existsSync(join(cwd, 'packaging/bundle.mjs'))) execFileSync(process.execPath, ['packaging/bundle.mjs'], { cwd });
  writeFileSync(join(cwd, 'built'), '');
}

/** Like `buildRelease`, for a benchmark that cannot run without the release. */
export function requireRelease(commit) {
  const folder = buildRelease(commit);
  if (!folder) throw new Error(`the history of this checkout lacks ${commit}: run git fetch --unshallow`);
  return folder;
}
