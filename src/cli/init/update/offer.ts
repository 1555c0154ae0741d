import { withoutLogin } from '../../../config/web-url.ts';
import { alignColumns } from '../../layout.ts';
import { print } from '../../print.ts';
import { printable } from '../../printable.ts';
import type { ConfigFile } from '../config-file.ts';
import type { Prompt } from '../prompt.ts';
import { applyChanges, type Change } from './settings.ts';

/** Shows the changes, and saves them if the user agrees. @returns whether they were saved */
export async function offerChanges(file: ConfigFile, prompt: Prompt, title: string, changes: readonly Change[]) {
  if (changes.length === 0) return false;
  print(title, ...describeChanges(changes));
  if (!(await prompt.recommend(`Apply these changes to ${file.path}?`, 'Yes (--yes).'))) return false;
  file.update(applyChanges(file.read(), changes));
  return true;
}

/** URLs can contain a password, or a token in their query. */
function withoutSecrets(value: string | number | object): string {
  if (typeof value !== 'object') return withoutLogin(String(value)).replace(/\?.*/, '');
  const pairs = Object.entries(value).map(([key, child]) => `${key}: ${withoutSecrets(child)}`);
  return `{ ${pairs.join(', ')} }`;
}

function describeChanges(changes: readonly Change[]): readonly string[] {
  const rows = changes.map((change) =>
    'setting' in change
      ? [change.setting.key, withoutSecrets(change.setting.value), `→ ${withoutSecrets(change.to)}`]
      : [change.path.join('.'), '(new)', `→ ${withoutSecrets(change.add)}`],
  );
  return [...new Set(alignColumns(rows.map((row) => row.map(printable))))].map((line) => `  ${line}`);
}
