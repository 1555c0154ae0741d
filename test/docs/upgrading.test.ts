import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { renamedAlerts, renamedRecordings } from '../../src/cli/upgrade-check/old-names.ts';

const page = readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8');

test('the changelog lists the renamed alerts and recording rules', () => {
  const rows = [...page.matchAll(/^\| `(\w+|\w+:\S+)` \| `([\w:]+)` \|/gm)].map(([, oldName, newName]) => [
    oldName,
    newName,
  ]);
  expect(rows).toEqual([...Object.entries(renamedAlerts), ...Object.entries(renamedRecordings)]);
});
