import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sources } from '../../src/sources/index.ts';
import { root } from '../../tools/docs/generated-files.ts';
import { readMenu } from '../../tools/docs/menu.ts';
import { block, firstCommands } from './recipes.ts';

const read = (file: string): string => readFileSync(root + file, 'utf8');

test('the README has the commands that the lab of the first steps runs', () => {
  const [, commands = ''] = /^## Watch your cluster$.*?^```sh\n(.*?)^```$/ms.exec(read('README.md')) ?? [];
  expect(commands.replaceAll(/ +#.*/g, '')).toBe(firstCommands);
  for (const pattern of [/^lxc config trust add --name rackwatch$/m, /^incus config trust add rackwatch$/m])
    expect(read('README.md')).toContain(`\`${block('sh', pattern).trim()}\``);
});

test('the README, and so the menu of the site, lists each page of docs/ once', () => {
  const listed = readMenu().flatMap(({ entries }) => entries.map(([, file]) => file));
  const pages = readdirSync(`${root}docs`).filter((name) => name.endsWith('.md'));
  expect(listed.filter((file) => file.startsWith('docs/')).toSorted()).toEqual(
    pages.map((name) => `docs/${name}`).toSorted(),
  );
});

test.each(sources.map(({ name }) => name))('the manual links to the setup of the source %s', (name) => {
  const row = new RegExp(`^\\| [^|]+ \\| \`${name}\` \\|.*\\(\\.\\./src/sources/${name}/README\\.md`, 'm');
  expect(read('docs/sources.md')).toMatch(row);
});
