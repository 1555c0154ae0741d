import { chmodSync, chownSync, existsSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';

/** Replaces the file atomically. Keeps its owner, and follows symbolic links. @param mode by default, the old one */
export function replaceFile(file: string, text: string, mode?: number): void {
  const oldStats = existsSync(file) ? statSync(file) : undefined;
  const path = oldStats ? realpathSync(file) : file;
  const temporaryFile = `${path}.${process.pid}.new`;
  const newMode = mode ?? (oldStats && oldStats.mode & 0o777);
  try {
    writeFileSync(temporaryFile, text, { flag: 'wx', mode: newMode ?? 0o644 });
    if (oldStats && process.getuid?.() === 0) chownSync(temporaryFile, oldStats.uid, oldStats.gid);
    if (newMode !== undefined) chmodSync(temporaryFile, newMode);
    renameSync(temporaryFile, path);
  } catch (error) {
    rmSync(temporaryFile, { force: true });
    throw error;
  }
}
