import { cpSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { imageFiles } from '../../packaging/image.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import { expectDemoPages } from './demo-pages.ts';

test('the demo serves its pages from the files that the Dockerfile copies', async () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'app'));
  for (const { source, target } of imageFiles) {
    if (target.endsWith('/node_modules')) symlinkSync(source, folder + target);
    else cpSync(source, folder + target, { recursive: true });
  }
  await expectDemoPages(join(folder, 'app/dist/main.js'));
});
