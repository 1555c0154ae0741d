import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { tryReadText } from '../../config/configured-file.ts';
import { ConfigError } from '../../config/problems.ts';
import type { GeneratedFile } from './written-files.ts';

/** Beside the configuration. Prometheus can't read that folder, so it loads copies from a folder of the same name. */
export const OWN_RULES_FOLDER = 'rules.d';

export interface OwnRuleFile {
  readonly file: string;
  readonly name: string;
  readonly text: string;
}

/** @throws ConfigError if a file cannot be read */
export function readOwnRules(configFile: string | undefined): readonly OwnRuleFile[] {
  const folder = configFile && join(dirname(configFile), OWN_RULES_FOLDER);
  if (!folder || !existsSync(folder)) return [];
  const names = readdirSync(folder).filter((name) => /^[^.].*\.ya?ml$/i.test(name));
  return names.toSorted().map((name) => {
    const file = join(folder, name);
    const { fault, text } = tryReadText(file);
    if (fault !== undefined) throw new ConfigError([`${file} ${fault}`]);
    return { file, name, text };
  });
}

/** The copies, relative to prometheus.yml. An annotation can contain a secret link. */
export const renderOwnRules = (configFile: string | undefined): readonly GeneratedFile[] =>
  readOwnRules(configFile).map(({ name, text }) => ({
    path: `${OWN_RULES_FOLDER}/${name.endsWith('.yml') ? name : `${name}.yml`}`,
    text,
    isSecret: true,
  }));
