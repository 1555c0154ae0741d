import { existsSync, realpathSync } from 'node:fs';
import { basename, delimiter, dirname, join, relative, resolve } from 'node:path';
import { SERVICE_FOLDER } from '../config/state-location.ts';
import { shellWord } from '../engine/shell-word.ts';
import { configOfInit, DEFAULT_CONFIG, findConfig, LAUNCHER } from './default-config.ts';

/** sudo replaces the PATH of the user. */
const foldersOfSudo = ['/usr/local/bin', '/usr/bin'];

/** Empty in a shell of root, because a minimal system has no sudo. */
export const sudo = process.getuid?.() === 0 && process.env['SUDO_UID'] === undefined ? '' : 'sudo ';

/** A command line for the user to copy. It has `--config` only if the command would not find the file. */
export function suggestCommand(words: string, file: string, needsRoot = false): string {
  const isForRoot = needsRoot || dirname(resolve(file)) === SERVICE_FOLDER;
  const prefix = isForRoot ? sudo : '';
  const defaultFile = words.startsWith('init') ? configOfInit(isForRoot || undefined) : findConfig();
  const option = resolve(file) === resolve(defaultFile ?? DEFAULT_CONFIG) ? '' : ` --config ${shellWord(file)}`;
  return `${prefix}${nameProgram(prefix !== '')} ${words}${option}`;
}

/** The words that start this installation, and no other one. */
function nameProgram(usesSudo: boolean): string {
  const [, program = ''] = process.argv;
  if (!existsSync(LAUNCHER))
    return basename(program) === 'main.js' ? `node ${shellWord(relative('.', program))}` : 'rackwatch';
  const found = (process.env['PATH'] ?? '')
    .split(delimiter)
    .filter((folder) => !usesSudo || foldersOfSudo.includes(folder))
    .map((folder) => join(folder, 'rackwatch'))
    .find((path) => existsSync(path));
  return found && realpathSync(found) === LAUNCHER ? 'rackwatch' : shellWord(LAUNCHER);
}
