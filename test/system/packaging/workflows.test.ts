import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { run } from '../../support/labs/lab.ts';

const folder = fileURLToPath(new URL('../../../.github/workflows/', import.meta.url));

test.each(readdirSync(folder))('the workflow %s matches the schema of GitHub', async (file) => {
  await expect(run('npx', ['--no', 'action-validator', folder + file])).resolves.not.toContain('errors');
});

test('a release runs the short tier, and each area once', () => {
  const tiers: string[] = JSON.parse(parse(readFileSync(`${folder}release.yml`, 'utf8')).jobs.test.with.tiers);
  const areas = tiers.flatMap((tier) => tier.split(' ').slice(1));
  expect(tiers).toContain('');
  // `.ci/run full alerts` includes this area.
  expect([...areas, 'checks'].sort()).toEqual(readdirSync(new URL('..', import.meta.url)).sort());
});
