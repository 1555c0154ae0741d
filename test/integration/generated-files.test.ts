import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../..', import.meta.url));

async function linesOf(command: string, ...args: readonly string[]): Promise<string[]> {
  const { stdout } = await promisify(execFile)(command, args, { cwd: root });
  return stdout.split('\n').filter(Boolean);
}

const { scripts } = JSON.parse(readFileSync(`${root}package.json`, 'utf8')) as { scripts: Record<string, string> };

/** The scripts whose files `npm run check` compares. */
const generators = [...(scripts['check'] ?? '').matchAll(/npm run -s (\S+) -- --check/g)].map(([, name = '']) => name);

/** Pages in which a generator only replaces tables or examples. */
const handWritten = ['README.md', 'alerts/runbooks/README.md', 'docs/development/delays.md'];

/** Tests and `npm run released` write these folders. */
const RECORDED = /^test\/(.+\/golden|released\/([0-9a-f]{7}|interface))\//;

test('.gitattributes marks the files that the generators write, and no others', async () => {
  expect(generators).toContain('rules');
  const lists = await Promise.all(generators.map((name) => linesOf('npm', 'run', '-s', name, '--', '--list')));
  const listFiles = (...paths: string[]) => linesOf('git', 'ls-files', '-co', '--exclude-standard', '--', ...paths);
  const generated = [...lists.flat(), ...(await listFiles('test')).filter((file) => RECORDED.test(file))];
  const marked = await listFiles(':(attr:linguist-generated)');
  expect([...marked, ...handWritten].toSorted()).toEqual(generated.toSorted());
});
