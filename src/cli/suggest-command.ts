import { basename, relative, resolve } from 'node:path';
import { shellWord } from '../verdict/acceptances/command.ts';
import { DEFAULT_CONFIG, findConfig } from './default-config.ts';

/** A command line for the user to copy. It has `--config` only if the file is not the default. */
export function suggestCommand(words: string, file: string): string {
  const [, program = ''] = process.argv;
  // The Debian package starts main.js with a script.
  const name =
    basename(program) === 'main.js' && !program.startsWith('/usr/share/')
      ? `node ${relative('.', program)}`
      : 'rackwatch';
  const isDefault = resolve(file) === resolve(findConfig() ?? DEFAULT_CONFIG);
  return `${name} ${words}${isDefault ? '' : ` --config ${shellWord(file)}`}`;
}
