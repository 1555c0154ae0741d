/*
 * `npm run mutants -- [--count N] [--seed N] [--since REF] [FILE…]`: changes the program in one place, runs the Node-only tests that
 * import that file, and reports whether they fail. By default it uses the files of `src/` that differ from REF (HEAD~1). It works
 * on a copy of the repository. Exits with 1 if the tests still pass: add a test, unless the change has no effect.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { type Mutant, mutantsOf } from './mutate.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    count: { type: 'string', default: '20' },
    seed: { type: 'string', default: '1' },
    since: { type: 'string', default: 'HEAD~1' },
  },
});

function changedFiles(): string[] {
  const git = ['diff', '--name-only', '--diff-filter=AM', values.since, '--', 'src'];
  return execFileSync('git', git, { cwd: root, encoding: 'utf8' }).split('\n').filter(Boolean);
}

/** Deterministic random numbers from 0 to 1. */
function* randomNumbers(seed: number): Generator<number, never> {
  for (let state = seed; ;) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    yield state / 2 ** 32;
  }
}

function chooseMutants(mutants: readonly Mutant[], count: number): Mutant[] {
  const numbers = randomNumbers(Number(values.seed));
  const ranked = mutants.map((mutant) => ({ mutant, rank: numbers.next().value }));
  return ranked
    .sort((a, b) => a.rank - b.rank)
    .slice(0, count)
    .map(({ mutant }) => mutant);
}

function copyTree(): string {
  const copy = mkdtempSync(join(tmpdir(), 'rackwatch-mutants-'));
  for (const name of execFileSync('git', ['ls-files'], { cwd: root, encoding: 'utf8' }).split('\n').filter(Boolean))
    cpSync(join(root, name), join(copy, name));
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  return copy;
}

/** Whether a test or the type check failed. Mutants that do not compile do not count. */
function detectorOf(copy: string, file: string): 'types' | 'tests' | undefined {
  const fails = (...args: string[]) =>
    spawnSync(process.execPath, args, { cwd: copy, timeout: 300_000, stdio: 'ignore' }).status !== 0;
  if (fails('node_modules/typescript/bin/tsc', '-p', 'tsconfig.json', '--noEmit')) return 'types';
  const vitest = ['node_modules/vitest/vitest.mjs', 'related', '--run', '--bail', '1'];
  const projects = ['--project', 'unit', '--project', 'integration'];
  return fails(...vitest, ...projects, '--config', 'test/vitest.config.ts', file) ? 'tests' : undefined;
}

const files = positionals.length > 0 ? positionals : changedFiles();
const mutants = files.flatMap((file) => mutantsOf(file, readFileSync(join(root, file), 'utf8')));
const copy = copyTree();
const counts = { tests: 0, types: 0, survived: 0 };
try {
  for (const { after, before, file, line, text } of chooseMutants(mutants, Number(values.count))) {
    const original = readFileSync(join(copy, file), 'utf8');
    writeFileSync(join(copy, file), text);
    const detector = detectorOf(copy, file);
    writeFileSync(join(copy, file), original);
    counts[detector ?? 'survived']++;
    process.stdout.write(
      `${detector ? `detected by ${detector}` : 'SURVIVED'}: ${file}:${line}: ${before} → ${after}\n`,
    );
  }
} finally {
  rmSync(copy, { recursive: true, force: true });
}
const { survived, tests, types } = counts;
process.stdout.write(`${tests} of ${tests + survived} detected by the tests, ${types} more by the type check\n`);
process.exitCode = survived > 0 ? 1 : 0;
