import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { root } from './generated-files.ts';

export type MenuEntry = readonly [title: string, file: string];

export interface MenuGroup {
  readonly title: string;
  readonly entries: readonly MenuEntry[];
}

const INDEX = 'docs/README.md';

/** The pages in the tables of the manual's index, in their order. */
export function readMenu(): readonly MenuGroup[] {
  const groups = readFileSync(root + INDEX, 'utf8')
    .split(/^## /m)
    .slice(1)
    .map(readGroup);
  return [
    {
      title: 'rackwatch',
      entries: [
        ['Introduction', 'README.md'],
        ['Index', INDEX],
      ],
    },
    ...groups,
  ];
}

/** Links to a section of a page, and to other files, get no entry. */
function readGroup(section: string): MenuGroup {
  const links = [...section.matchAll(/\[([^\]]+)\]\(([^)#]+\.md)\)/g)];
  return {
    title: section.slice(0, section.indexOf('\n')),
    entries: links.map(([, title = '', file = '']) => [title, posix.join('docs', file)]),
  };
}
