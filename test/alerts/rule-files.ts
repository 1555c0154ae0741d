import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { RuleGroup } from '../../src/rules/rule.ts';
import { parseRules } from './shipped.ts';

const shippedFolder = fileURLToPath(new URL('../../alerts/rules/', import.meta.url));

/** Parses the files of this or another release. The `compat-` files are only for migrations from other exporters. */
export const readShippedRuleFiles = (folder = shippedFolder) =>
  readdirSync(folder)
    .filter((file) => file.endsWith('.yml') && !file.startsWith('compat-'))
    .map((file) => ({ ...(parseRules(readFileSync(join(folder, file), 'utf8')) as { groups: RuleGroup[] }), file }));

export const readShippedRules = (folder?: string): readonly RuleGroup[] =>
  readShippedRuleFiles(folder).flatMap(({ groups }) => groups);

/** The comment above an alert in the text of a rule file, on one line. */
export function commentOf(text: string, alert: string): string {
  const lines = text
    .slice(0, text.indexOf(`- alert: ${alert}\n`))
    .trimEnd()
    .split('\n');
  const start = lines.findLastIndex((line) => !/^ *#/.test(line)) + 1;
  return lines
    .slice(start)
    .map((line) => line.replace(/^ *# */, ''))
    .join(' ');
}
