import { chownSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createLogins } from '../../src/cli/create-logins.ts';
import { saveSecret } from '../../src/cli/init/files.ts';
import { replaceFile } from '../../src/cli/replace-file.ts';
import { temporaryFolder } from '../support/temporary.ts';

const isRoot = process.getuid?.() === 0;
const [USER, OTHER_USER, GROUP] = [4711, 4712, 4713];

function createFolderOfUser() {
  const folder = temporaryFolder();
  if (isRoot) chownSync(folder, USER, -1);
  const listOwners = () =>
    new Set(readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => statSync(join(folder, name)).uid));
  return { folder, config: join(folder, 'rackwatch.yaml'), listOwners };
}

test('before there is a configuration, logins and secrets belong to the owner of the folder', () => {
  const { config, folder, listOwners } = createFolderOfUser();
  createLogins(config, join(folder, 'web.yml'));
  saveSecret(folder, 'ntfy.url', 'https://ntfy.example/topic');
  expect(listOwners()).toEqual(new Set([statSync(folder).uid]));
});

test('a replaced configuration keeps its owner, who also gets the logins', () => {
  const { config, folder, listOwners } = createFolderOfUser();
  writeFileSync(config, 'old');
  if (isRoot) chownSync(config, OTHER_USER, GROUP);
  const { gid, uid } = statSync(config);
  replaceFile(config, 'new');
  createLogins(config, join(folder, 'web.yml'));
  expect([listOwners(), statSync(config).gid]).toEqual([new Set([uid]), gid]);
});
