import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../', import.meta.url));
/** The README repeats commands of these pages, which test/docs/manual.test.ts compares. */
const pages = readdirSync(`${root}docs`, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md'));
const text = pages.map((page) => readFileSync(`${root}docs/${page}`, 'utf8')).join('\n');

/** The code blocks of a Markdown text in this language, without indentation. */
export const listBlocks = (markdown: string, language: string): readonly string[] =>
  [...markdown.matchAll(/^( *)```(\w+)\n([\s\S]*?)^\1```$/gm)]
    .filter(([, , blockLanguage]) => blockLanguage === language)
    .map(([, indent = '', , body = '']) => body.replaceAll(new RegExp(`^${indent}`, 'gm'), ''));

/** Returns the code block of docs/ that matches the pattern. @throws unless there is exactly one, or identical ones */
export function block(language: string, pattern: RegExp): string {
  const blocks = [...new Set(listBlocks(text, language))].filter((body) => pattern.test(body));
  const [first] = blocks;
  if (first === undefined || blocks.length > 1)
    throw new Error(`${blocks.length} blocks in ${language} match ${pattern}`);
  return first;
}

/** Applies replacements to a recipe. Each must match, so that outdated ones are detected. */
export function adapt(recipe: string, replacements: Readonly<Record<string, string>>): string {
  return Object.entries(replacements).reduce((adapted, [from, to]) => {
    if (!adapted.includes(from)) throw new Error(`the recipe does not contain ${from}`);
    return adapted.replaceAll(from, to);
  }, recipe);
}

export const installPackage = block('sh', /^sudo apt install --yes \.\/rackwatch_/m);

/** From the Debian package to the pages and a test message. */
export const firstCommands = installPackage + block('sh', /^sudo rackwatch init$/m);

export const installTarball = block('sh', /^systemd-sysusers /m);
