import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readList } from './choice.ts';
import { gaps } from './gaps.ts';

const page = readFileSync(new URL('../../../docs/limitations.md', import.meta.url), 'utf8');
const section = page.split('\n## ').find((text) => text.startsWith('Faults that rackwatch can miss\n'));

test.each(Object.entries(gaps))('%s is a fault of the lab, and the manual has its gap', (name, { documented }) => {
  expect(readList()).toContain(name);
  expect(section).toContain(documented);
});
