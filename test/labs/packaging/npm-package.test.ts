import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { block } from '../../docs/recipes.ts';
import { packInto } from '../../packaging/checkout.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import { expectDemoPages } from './demo-pages.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** The published package, installed as in the manual. Not a unit test, because npm is slow. Only needs Node. */
const folder = temporaryFolder();
const installed = join(folder, 'lib/node_modules/rackwatch');
const program = join(folder, 'bin/rackwatch');

beforeAll(() => {
  packInto(folder);
  // Without a registry: the package contains its dependencies, and each of them must support this Node.
  const env = {
    ...process.env,
    npm_config_prefix: folder,
    npm_config_offline: 'true',
    npm_config_engine_strict: 'true',
  };
  // This prefix needs no root.
  const commands = `sudo() { "$@"; }\n${block('sh', /^sudo npm install --global/m)}`;
  execFileSync('sh', ['-ec', commands], { cwd: folder, env, stdio: 'pipe' });
});

afterAll(() => rmSync(folder, { recursive: true }));

const run = (...args: readonly string[]) => execFileSync(process.execPath, [program, ...args], { encoding: 'utf8' });

test('an installation has the dependencies that were tested', () => {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as {
    packages: Readonly<Record<string, { version: string; dev?: true; optional?: true }>>;
  };
  const dependencies = Object.entries(packages).filter(([path, { dev, optional }]) => path !== '' && !dev && !optional);
  const versionOf = (path: string) =>
    (JSON.parse(readFileSync(join(installed, path, 'package.json'), 'utf8')) as { version: string }).version;
  expect(dependencies.length).toBeGreaterThan(20);
  expect(dependencies.map(([path]) => [path, versionOf(path)])).toEqual(
    dependencies.map(([path, { version }]) => [path, version]),
  );
});

test('the links of all pages work', () => {
  const files = readdirSync(installed, { recursive: true, encoding: 'utf8' });
  const pages = files.filter((name) => name.endsWith('.md') && !name.startsWith('node_modules/'));
  expect(pages).toEqual(
    expect.arrayContaining(['README.md', 'docs/guides/deployment.md', 'alerts/runbooks/README.md']),
  );
  const brokenLinks = pages.flatMap((page) =>
    [...readFileSync(join(installed, page), 'utf8').matchAll(/\]\(([^)#\s]+)/g)]
      .flatMap(([, link = '']) => (/^[a-z]+:/.test(link) ? [] : [normalize(join(dirname(page), link))]))
      .filter((path) => !existsSync(join(installed, path)))
      .map((path) => `${page}: ${path}`),
  );
  expect(brokenLinks).toEqual([]);
});

test('the package contains its rules and the schema of the configuration', () => {
  expect(run('rules')).toContain('alert: MemberOffline');
  expect(existsSync(join(installed, 'src/config/rackwatch.schema.json'))).toBe(true);
  expect(readdirSync(join(installed, 'alerts'))).not.toContain('tests');
});

test('the package installs the reboot script', () => {
  const script = join(folder, 'bin/rackwatch-reboot');
  expect(execFileSync(script, ['--help'], { encoding: 'utf8' })).toMatch(/^usage: rackwatch-reboot/);
});

test('the demo starts from the package, and serves its pages', () => expectDemoPages(program));
