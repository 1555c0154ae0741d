import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '../run-command.ts';
import { createFolder, receiversOf } from './folder.ts';

const snapshot = (folder: string) =>
  ['', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })].map((path) => [
    path,
    statSync(join(folder, path)).ctimeMs,
  ]);

test.each([[[]], [['--for', 'existing']]])(
  'configure %j tells what changes, and a repetition touches nothing',
  async (setup) => {
    const { change, file, folder } = createFolder({ notify: receiversOf(['ntfy']) });
    const configure = async (...options: readonly string[]) =>
      JSON.parse((await runCommand('configure', '--config', file, '--json', ...setup, ...options)).stdout);
    for (const kind of ['slack', 'mail']) {
      change({ notify: receiversOf([kind]) });
      const before = snapshot(folder);
      const planned = await configure('--dry-run');
      expect(snapshot(folder)).toEqual(before);
      expect(planned).toMatchObject({
        changed: true,
        files: expect.arrayContaining([`${folder}/alerts/alertmanager.yml`]),
      });
      expect(await configure()).toEqual(planned);
      const after = snapshot(folder);
      for (const options of [[], ['--dry-run']])
        expect(await configure(...options)).toEqual({ changed: false, files: [], services: [] });
      expect(snapshot(folder)).toEqual(after);
    }
  },
);

test('a dry run does not create a missing login', async () => {
  const { file, folder } = createFolder({ web_config_file: 'web.yml' });
  const before = snapshot(folder);
  expect((await runCommand('configure', '--config', file, '--dry-run')).stdout).toContain(
    `Would create ${folder}/web.yml`,
  );
  expect(snapshot(folder)).toEqual(before);
});
