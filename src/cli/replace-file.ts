import { chmodSync, existsSync, readdirSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { setOwner } from './owner.ts';

/** Deletes the temporary files of runs that were killed while they wrote this file. They can contain secrets. */
export function removeDrafts(file: string): void {
  const folder = dirname(file);
  for (const name of existsSync(folder) ? readdirSync(folder) : [])
    if (/^(.*)\.\d+\.draft$/.exec(name)?.[1] === basename(file)) rmSync(join(folder, name), { force: true });
}

/**
 * Replaces the file atomically. Keeps its owner, and follows symbolic links.
 * @param mode by default, the old one
 */
export function replaceFile(file: string, text: string | Buffer, mode?: number, group?: number): void {
  const oldStats = existsSync(file) ? statSync(file) : undefined;
  const path = oldStats ? realpathSync(file) : file;
  const temporaryFile = `${path}.${process.pid}.draft`;
  const newMode = mode ?? (oldStats && oldStats.mode & 0o777);
  removeDrafts(path);
  try {
    writeFileSync(temporaryFile, text, { flag: 'wx', flush: true, mode: newMode ?? 0o644 });
    setOwner(temporaryFile, { model: path, group });
    if (newMode !== undefined) chmodSync(temporaryFile, newMode);
    renameSync(temporaryFile, path);
  } catch (error) {
    rmSync(temporaryFile, { force: true });
    throw error;
  }
}
