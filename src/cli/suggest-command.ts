import { basename, dirname, relative, resolve } from 'node:path';
import { shellWord } from '../verdict/acceptances/command.ts';
import { DEFAULT_CONFIG, findConfig, SERVICE_FOLDER } from './default-config.ts';

/** A command line for the user to copy. It has `--config` only if the command would not find the file. */
export function suggestCommand(words: string, file: string, needsRoot = false): string {
  const [, program = ''] = process.argv;
  // The Debian package starts main.js with a script.
  const isInstalled = basename(program) !== 'main.js' || program.startsWith('/usr/share/');
  const defaultFile = (words.startsWith('init') ? undefined : findConfig()) ?? DEFAULT_CONFIG;
  return [
    ...(needsRoot || dirname(resolve(file)) === SERVICE_FOLDER ? ['sudo'] : []),
    isInstalled ? 'rackwatch' : `node ${shellWord(relative('.', program))}`,
    words,
    ...(resolve(file) === resolve(defaultFile) ? [] : ['--config', shellWord(file)]),
  ].join(' ');
}
