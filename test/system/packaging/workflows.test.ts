import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { run } from '../../support/labs/lab.ts';

const folder = fileURLToPath(new URL('../../../.github/workflows/', import.meta.url));

test.each(readdirSync(folder))('the workflow %s matches the schema of GitHub', async (file) => {
  await expect(run('npx', ['--no', 'action-validator', folder + file])).resolves.not.toContain('errors');
});
