import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const read = (file: string): string => readFileSync(join(root, file), 'utf8');

/** Output of `git ls-files`. */
export const listFiles = (folder: string, ...args: readonly string[]): readonly string[] =>
  execFileSync('git', ['-C', folder, 'ls-files', '-z', ...args], { encoding: 'utf8' })
    .split('\0')
    .filter(Boolean);

/** Writes the npm package of the built checkout to this folder, and returns its path. */
export function packInto(folder: string): string {
  const args = ['pack', '--silent', '--ignore-scripts', '--pack-destination', folder];
  return join(folder, execFileSync('npm', args, { cwd: root, encoding: 'utf8' }).trim());
}

/** Paths of keys, passwords and configurations in a checkout, according to the documentation. */
export function secretPaths(): readonly string[] {
  const alertmanager = [...read('alerts/alertmanager.yml').matchAll(/_file: \/etc\/alertmanager\/(\S+)/g)];
  const example = [
    ...read('rackwatch.example.yaml').matchAll(/(?:(?:key|password|url)_file|keyring): (?:secrets\/)?(\S+)/g),
  ];
  const ofInit = [...read('docs/guides/deployment.md').matchAll(/^\| `(rackwatch\.yaml|lxd\.crt)`(?:, `(\S+)`)? \|/gm)];
  const paths = [
    ...alertmanager.flatMap(([, name = '']) => [`alerts/${name}`, `alerts/secrets/${name}`]),
    ...example.flatMap(([, name = '']) => [name, `rackwatch/${name}`, `rackwatch/secrets/${name}`]),
    ...ofInit.flatMap(([, ...names]) => names.filter(Boolean)),
    'alerts/logins/alerts.password',
    'state/state.json',
    'rackwatch/rackwatch.yaml',
    '.env',
  ];
  return [...new Set(paths)].sort();
}

/** Copies the files of the checkout without tests into a new repository, and adds files with secrets. */
export function copyWithSecrets(folder: string): void {
  const files = listFiles(root, '--cached', '--others', '--exclude-standard', '--', '.', ':!test');
  for (const file of files) cpSync(join(root, file), join(folder, file));
  execFileSync('git', ['-C', folder, 'init', '--quiet']);
  execFileSync('git', ['-C', folder, 'add', '--all']);
  for (const path of secretPaths()) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), 'hunter2\n');
  }
}
