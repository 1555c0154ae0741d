import { expect, test } from 'vitest';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { readExample } from '../../tools/docs/source-examples.ts';

test.each(sources.map(({ name }) => name))('the README of the source %s starts with a whole configuration', (name) => {
  const example = readExample(name);
  expect(example, 'a placeholder would pass as the name of a file').not.toContain('…');
  expect(parseConfig(configSchema(sources, insights), example, name).sources).toHaveProperty(name);
});
