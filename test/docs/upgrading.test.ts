import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { renamedAlerts, renamedRecordings } from '../../src/cli/upgrade-check/old-names.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { adapt, block } from './recipes.ts';

const page = readFileSync(new URL('../../docs/upgrading-from-older-releases.md', import.meta.url), 'utf8');

test('the manual lists the renamed alerts and recording rules', () => {
  const rows = [...page.matchAll(/^\| `(\w+|\w+:\S+)` \| `([\w:]+)` \|/gm)].map(([, oldName, newName]) => [
    oldName,
    newName,
  ]);
  expect(rows).toEqual([...Object.entries(renamedAlerts), ...Object.entries(renamedRecordings)]);
});

test('the copies of the dashboards get other UIDs and titles, and link to each other', () => {
  const folder = temporaryFolder();
  const shipped = fileURLToPath(new URL('../../dashboards', import.meta.url));
  const recipe = adapt(block('sh', /^mkdir dashboards-0\.8$/m), { 'sudo ': '', '/etc/rackwatch/dashboards': shipped });
  execFileSync('sh', ['-e', '-c', recipe], { cwd: folder });
  const names = readdirSync(join(folder, 'dashboards-0.8'));
  expect(names).toHaveLength(17);
  for (const name of names) {
    const text = readFileSync(join(folder, 'dashboards-0.8', name), 'utf8');
    expect(JSON.parse(text)).toMatchObject({
      uid: `rackwatch08-${basename(name, '.json')}`,
      title: expect.stringMatching(/^rackwatch 0\.8 \/ /),
    });
    expect(text).not.toContain('/d/rackwatch-');
  }
});
