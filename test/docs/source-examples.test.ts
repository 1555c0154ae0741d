import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { root } from '../../tools/docs/generated-files.ts';

test.each(sources.map(({ name }) => name))('the README of the source %s starts with a whole configuration', (name) => {
  const file = `src/sources/${name}/README.md`;
  const [introduction = ''] = readFileSync(root + file, 'utf8').split(/^## /m);
  const [, example = ''] = /^```yaml\n(.*?)^```$/ms.exec(introduction) ?? [];
  expect(example, 'a placeholder would pass as the name of a file').not.toContain('…');
  expect(parseConfig(configSchema(sources, insights), example, file).sources).toHaveProperty(name);
});
