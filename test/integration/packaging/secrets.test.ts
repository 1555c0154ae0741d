import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { copyWithSecrets, listFiles, secretPaths } from '../../packaging/checkout.ts';
import { temporaryFile } from '../../support/temporary.ts';

const folder = dirname(temporaryFile('checkout'));
const linesOf = (file: string): string[] => readFileSync(join(folder, file), 'utf8').split('\n').filter(Boolean);

beforeAll(() => {
  copyWithSecrets(folder);
  mkdirSync(join(folder, 'dist'));
  writeFileSync(join(folder, 'dist', 'main.js'), '');
});

test('the documentation names paths of secrets', () => {
  expect(secretPaths()).toEqual(
    expect.arrayContaining([
      'alerts/smtp-password',
      'alerts/pagerduty-key',
      'lxd.key',
      'rackwatch.yaml',
      'bmc.password',
    ]),
  );
});

test('git add --all adds no secret', () => {
  expect(listFiles(folder, '--others', '--exclude-standard')).toEqual([]);
  expect(listFiles(folder, '--cached', '--ignored', '--exclude-standard')).toEqual([]);
});

test('the npm package, which the Debian package contains, has the rules and no secret', () => {
  const output = execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
    cwd: folder,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const [{ files }] = JSON.parse(output) as [{ files: { path: string }[] }];
  const packed = files.map(({ path }) => path);
  expect(packed).toEqual(
    expect.arrayContaining(['dist/main.js', 'alerts/rules/faults.yml', 'alerts/alertmanager.yml']),
  );
  expect(packed.filter((path) => secretPaths().includes(path))).toEqual([]);
});

/**
 * https://docs.docker.com/build/concepts/context/#dockerignore-files: the last line that matches the path or a parent
 * folder applies.
 */
function isSent(path: string, rules: readonly string[]): boolean {
  const lastMatch = rules.findLast((rule) => {
    const pattern = rule.replace(/^!/, '').replaceAll('.', '\\.').replaceAll('*', '[^/]*');
    return new RegExp(`^${pattern}(/|$)`).test(path);
  });
  return lastMatch === undefined || lastMatch.startsWith('!');
}

test('the build context of the image has the rules and no secret', () => {
  const rules = linesOf('.dockerignore');
  expect(isSent('alerts/rules/faults.yml', rules)).toBe(true);
  expect(secretPaths().filter((path) => isSent(path, rules))).toEqual([]);
});

test('all packages have the same files of alerts/', () => {
  const tracked = listFiles(folder, 'alerts').filter((path) => !path.startsWith('alerts/tests/'));
  const { files } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { files: string[] };
  const trackedIn = (paths: readonly string[]) =>
    tracked.filter((file) => paths.some((path) => file === path || file.startsWith(`${path}/`)));
  expect(trackedIn(files)).toEqual(tracked);
  const dockerPaths = linesOf('.dockerignore').map((line) => line.replace(/^!/, ''));
  expect(trackedIn(dockerPaths)).toEqual(tracked.filter((path) => !/^alerts\/[^/]+\.md$/.test(path)));
});
