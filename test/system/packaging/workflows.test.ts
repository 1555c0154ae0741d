import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { run } from '../../support/labs/lab.ts';

const folder = fileURLToPath(new URL('../../../.github/workflows/', import.meta.url));
const validator = ['--yes', '-p', '@action-validator/core@0.6.0', '-p', '@action-validator/cli@0.6.0'];

test.each(readdirSync(folder))('the workflow %s matches the schema of GitHub', async (file) => {
  await expect(run('npx', [...validator, 'action-validator', folder + file])).resolves.not.toContain('errors');
});
