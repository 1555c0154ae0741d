import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';

const file = new URL('../../rackwatch.example.yaml', import.meta.url);

test('the example is a valid configuration with all sources, and one of two alternatives', () => {
  const config = parseConfig(configSchema(sources, insights), readFileSync(file, 'utf8'), 'rackwatch.example.yaml');
  expect(Object.keys(config.sources).sort()).toEqual(
    sources
      .filter(({ name }) => name !== 'incus')
      .map(({ name }) => name)
      .sort(),
  );
});

test('each key of the example has a comment, beside or above it', () => {
  const lines = readFileSync(file, 'utf8').split('\n');
  const keys = [...lines.entries()].filter(([, line]) => /^[ -]*\w+:/.test(line));
  const bare = keys.filter(([index, line]) => !line.includes(' # ') && !/^ *# /.test(lines[index - 1] ?? ''));
  expect(keys.length).toBeGreaterThan(50);
  expect(bare).toEqual([]);
});
