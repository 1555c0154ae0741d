import { readdir, readFile } from 'node:fs/promises';

const folder = new URL('../../alerts/runbooks/', import.meta.url);

/** The HTML of a shipped runbook. */
export async function readRunbook(name: string): Promise<string | undefined> {
  const file = `${name}.md`;
  if (!(await readdir(folder)).includes(file)) return undefined;
  // Loaded on first use, because most processes never show a runbook.
  const { renderMarkdown } = await import('../ui/markdown.ts');
  return renderMarkdown(await readFile(new URL(file, folder), 'utf8'));
}
