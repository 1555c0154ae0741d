import { readFileSync, statSync } from 'node:fs';
import { loadConfig } from '../../config/load.ts';
import type { Config } from '../../config/schema.ts';
import { insights } from '../../insights/index.ts';
import { readText } from '../../protocols/text-file.ts';
import { sources } from '../../sources/index.ts';
import { replaceFile } from '../replace-file.ts';
import { checkConfigText, keepAsOld, saveConfig } from './files.ts';

/** The configuration during one run of `init`, which can change it several times. */
export class ConfigFile {
  readonly path: string;
  /** The copy of the file as it was before this run. Undefined until the first change. */
  backup: string | undefined;

  constructor(path: string) {
    this.path = path;
  }

  read(): string {
    return readText(this.path);
  }

  load(): Config {
    return loadConfig(this.path, sources, insights);
  }

  /** @throws ConfigError if the text is not a valid configuration */
  update(text: string): void {
    checkConfigText(this.path, text);
    this.backup ??= this.#backUp();
    saveConfig(this.path, text);
  }

  /** The file may contain passwords, so no more users can read the copy than the original. */
  #backUp(): string {
    const backup = `${this.path}.old`;
    const { gid, mode } = statSync(this.path);
    const isRoot = process.getuid?.() === 0;
    keepAsOld(backup);
    replaceFile(backup, readFileSync(this.path), mode & (isRoot ? 0o666 : 0o606), isRoot ? gid : undefined);
    return backup;
  }
}
