import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';

/** Folder of the installed package or the checkout. */
export const packageFolder = resolve(fileURLToPath(new URL('../../../', import.meta.url)));

export const isInImage = packageFolder === '/app';

export const readShipped = (path: string): string => readFileSync(join(packageFolder, path), 'utf8');

export const listShipped = (folder: string, ending: string): readonly string[] =>
  readdirSync(join(packageFolder, folder))
    .filter((name) => name.endsWith(ending))
    .toSorted();

export const generatedNotice =
  'Written by `rackwatch configure` from rackwatch.yaml. If you edit this file, it is no longer updated.';

/** Uses the quoting of YAML 1.1, in which Go programs read words such as `no` as booleans. */
export const toYaml = (value: object): string =>
  stringify(value, { lineWidth: 0, aliasDuplicateObjects: false, version: '1.1' });

export const toYamlFile = (value: object): string => `# ${generatedNotice}\n${toYaml(value)}`;
