import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';

export interface Rule {
  readonly alert?: string;
  readonly record?: string;
  readonly expr: string;
  readonly for?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

export interface RuleGroup {
  readonly name: string;
  readonly rules: readonly Rule[];
}

const shippedFolder = fileURLToPath(new URL('../../../alerts/rules/', import.meta.url));

export interface RuleFile {
  readonly file: string;
  readonly groups: readonly RuleGroup[];
}

/** Empty if the program was installed without `alerts/rules`. */
export const readShippedRules = (folder = shippedFolder): readonly RuleGroup[] =>
  readShippedRuleFiles(folder).flatMap(({ groups }) => groups);

/** `doctor` needs the rules several times, and parsing them takes a quarter of a second. */
const filesByFolder = new Map<string, readonly RuleFile[]>();

export function readShippedRuleFiles(folder = shippedFolder): readonly RuleFile[] {
  const files = filesByFolder.get(folder) ?? parseRuleFiles(folder);
  filesByFolder.set(folder, files);
  return files;
}

function parseRuleFiles(folder: string): readonly RuleFile[] {
  if (!existsSync(folder)) return [];
  // The `compat-` files are only for migrations from other exporters.
  const files = readdirSync(folder).filter((file) => file.endsWith('.yml') && !file.startsWith('compat-'));
  return files.map((file) => ({ ...(parse(readFileSync(join(folder, file), 'utf8')) as RuleFile), file }));
}
