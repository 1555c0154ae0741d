import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';

test.each([
  ['var APIExtensions = []string{\n\t"metrics",\n\t"warnings",\n}\nvar others = []string{\n\t"x",\n}\n', 0, ''],
  ['var APIExtensions = []string{\n\t"metrics",\n\t`metrics_novel`, // A comment.\n}\n', 1, 'metrics_novel\n'],
  ['package version\n', 2, ''],
])('for %j, the check of API extensions exits with %d and names %j', (source, status, stdout) => {
  const file = join(mkdtempSync(join(tmpdir(), 'extensions-')), 'api.go');
  writeFileSync(file, source);
  const result = spawnSync('bash', [join(import.meta.dirname, 'unreviewed.sh'), file], { encoding: 'utf8' });
  expect(result).toMatchObject({ status, stdout });
});
