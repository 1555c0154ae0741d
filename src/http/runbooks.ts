import { readdir, readFile } from 'node:fs/promises';
import { renderMarkdown } from '../ui/markdown.ts';

const folder = new URL('../../alerts/runbooks/', import.meta.url);

/** The HTML of a shipped runbook. */
export async function readRunbook(name: string): Promise<string | undefined> {
  const file = `${name}.md`;
  if (!(await readdir(folder)).includes(file)) return undefined;
  return renderMarkdown(await readFile(new URL(file, folder), 'utf8'));
}
