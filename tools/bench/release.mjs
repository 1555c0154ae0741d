import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { labRoot } from './exporters.mjs';

export const root = join(import.meta.dirname, '../..');

/** The release that the benchmarks compare with. */
export const LATEST_RELEASE = JSON.parse(readFileSync(join(root, 'test/released/latest.json'), 'utf8'));

/**
 * Builds a release once for each run, with the dependencies of this checkout. Returns its folder, or undefined if the history of the
 * checkout lacks it.
 */
export function buildRelease(commit) {
  // Not below node_modules, where esbuild would ignore tsconfig.json.
  const folder = join(labRoot, 'releases', commit);
  if (existsSync(join(folder, 'built'))) return folder;
  if (!unpack(commit, folder)) return undefined;
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  compile(folder);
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
  execFileSync(process.execPath, ['packaging/bundle.mjs'], { cwd });
  writeFileSync(join(cwd, 'built'), '');
}

/** Like `buildRelease`, for a benchmark that cannot run without the release. */
export function requireRelease(commit) {
  const folder = buildRelease(commit);
  if (!folder) throw new Error(`the history of this checkout lacks ${commit}: run git fetch --unshallow`);
  return folder;
}
