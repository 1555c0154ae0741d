import { readFileSync } from 'node:fs';
import { sources } from '../../src/sources/index.ts';
import { root } from './generated-files.ts';

export type MenuEntry = readonly [title: string, file: string];

export interface MenuGroup {
  readonly title: string;
  readonly entries: readonly MenuEntry[];
}

/** The pages in the tables of the README's section "Manual", in their order, with those of the sources after the tasks. */
export function readMenu(): readonly MenuGroup[] {
  const [, manual = ''] = readFileSync(`${root}README.md`, 'utf8').split(/^## Manual$/m);
  const groups = manual.split(/^### /m).slice(1).map(readGroup);
  return [
    { title: 'rackwatch', entries: [['Introduction', 'README.md']] },
    ...groups.slice(0, 1),
    { title: 'Setup of each source', entries: sources.map(({ name }) => [name, `src/sources/${name}/README.md`]) },
    ...groups.slice(1),
  ];
}

/** Links to a section of a page, and to other files, get no entry. */
function readGroup(section: string): MenuGroup {
  const links = [...section.matchAll(/\[([^\]]+)\]\(([^)#]+\.md)\)/g)];
  return {
    title: section.slice(0, section.indexOf('\n')),
    entries: links.map(([, title = '', file = '']) => [title, file]),
  };
}
