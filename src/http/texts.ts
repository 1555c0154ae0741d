import { glob, readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import type { Text } from '../ui/markdown.ts';

const folder = new URL('../../', import.meta.url);

let listing: Promise<readonly string[]> | undefined;

/** A runbook or a page of the manual. @param file from the folder of the package */
export async function readText(file: string): Promise<Text | undefined> {
  listing ??= Array.fromAsync(glob(['*.md', '{alerts,docs,src}/**/*.md'], { cwd: fileURLToPath(folder) }));
  const served = new Set(await listing);
  return served.has(file) ? { file, served, markdown: await readFile(new URL(file, folder), 'utf8') } : undefined;
}
