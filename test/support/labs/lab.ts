import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, test } from 'vitest';
import { type LabName, labsRequired, missingFor, needsNewerRelease, unstableLabs } from './needs.ts';
import { suiteName } from './skipped-labs.ts';
import { slowdown } from './slowdown.ts';

/** Each lab has its files in `<labRoot>/<area>`. */
export const labRoot = join(process.env.TMPDIR ?? tmpdir(), 'rackwatch-lab');

/** isolate.sh keeps the logs of a failed run. Each isolation has a folder there, because their pids repeat. */
export const logFolder = join(process.env.RACKWATCH_TEST_LOGS ?? join(labRoot, 'logs'), basename(tmpdir()));

/**
 * A test suite that needs real daemons. If a requirement is missing, it is skipped with the reason on stderr, or fails
 * with RACKWATCH_LABS=required. Start the daemons in `beforeAll` and stop them in `afterAll`.
 */
export function describeLab(needs: LabName | readonly LabName[], suite: () => void): void {
  const labs = [needs].flat();
  if (process.env.RACKWATCH_TEST_TIER === undefined)
    throw new Error(`${suiteName(labs)} needs more than Node: move the test to test/labs`);
  if (process.env.RACKWATCH_TEST_TIER === 'labs' && labs.some(needsNewerRelease))
    throw new Error(`${suiteName(labs)} needs programs that are not in Debian 12: move the test to test/system`);
  if (process.env.RACKWATCH_TEST_TIER === 'system' && labs.some((lab) => unstableLabs.includes(lab)))
    throw new Error(`${suiteName(labs)} needs programs that are not in Debian 12 or 13: move the test to test/explore`);
  const missing = labs.flatMap((lab) => missingFor(lab).map((requirement) => `${requirement} (lab ${lab})`));
  const name = suiteName(labs);
  if (missing.length > 0 && labsRequired) {
    test(`${name} can run`, () => {
      throw new Error(`missing: ${missing.join(', ')}`);
    });
    return;
  }
  describe.skipIf(missing.length > 0)(name, suite);
}

interface ScriptOptions {
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly timeoutMs?: number;
}

/**
 * Runs `<area>/<name>` of this folder with bash. Writes its output to `<logFolder>/<area>-<name>.log`, so that daemons
 * do not keep a pipe open, and returns it. Errors include the output.
 */
export function script(area: string, name: string, options: ScriptOptions = {}): Promise<string> {
  const path = fileURLToPath(new URL(`${area}/${name}`, import.meta.url));
  const log = join(logFolder, `${area}-${name}.log`);
  return run('bash', [path, ...(options.args ?? [])], { ...options, log });
}

/** Runs a program until it exits and returns the output of both streams. Rejects if it fails or times out. */
export async function run(
  command: string,
  args: readonly string[],
  { env = {}, timeoutMs = 150_000, log }: Omit<ScriptOptions, 'args'> & { readonly log?: string } = {},
): Promise<string> {
  const path = log ?? join(logFolder, `run-${process.pid}-${++runs}.log`);
  mkdirSync(join(path, '..'), { recursive: true });
  const file = openSync(path, 'w');
  const child = spawn(command, args, { stdio: ['ignore', file, file], env: { ...process.env, ...env } });
  closeSync(file);
  const timer = setTimeout(() => child.kill('SIGKILL'), timeoutMs);
  const failure = await new Promise<string | undefined>((resolve) => {
    child.on('error', (error) => resolve(error.message));
    child.on('exit', (code, signal) => resolve(code === 0 ? undefined : `ended with ${code ?? signal}`));
  });
  clearTimeout(timer);
  const output = readFileSync(path, 'utf8');
  if (failure === undefined) {
    if (log === undefined) rmSync(path);
    return output;
  }
  throw new Error(`${[command, ...args].join(' ')}: ${failure}\n${output.slice(-4000)}\n(complete output in ${path})`);
}

let runs = 0;

interface Waiting {
  /** Description of the condition for the error. */
  readonly what: string;
  readonly timeoutMs?: number;
  /** By default, the interval grows with the time, because most conditions start a program or scrape. */
  readonly everyMs?: number;
}

const MAX_BACKOFF_MS = 500;

/**
 * Repeats the condition until it returns a truthy value, and returns that. Errors count as false; the last one is the
 * cause of the timeout error.
 */
export async function until<T>(
  condition: () => T | Promise<T>,
  { what, timeoutMs = 60_000, everyMs }: Waiting,
): Promise<Exclude<T, false | 0 | '' | null | undefined>> {
  const began = performance.now();
  const end = began + timeoutMs * slowdown;
  let cause: unknown;
  do {
    try {
      const value = await condition();
      if (value) return value as Exclude<T, false | 0 | '' | null | undefined>;
      cause = undefined;
    } catch (error) {
      cause = error;
    }
    const backoffMs = Math.min(MAX_BACKOFF_MS, (performance.now() - began) / 10);
    await new Promise((resolve) => setTimeout(resolve, everyMs ?? Math.max(100, backoffMs)));
  } while (performance.now() < end);
  throw new Error(`timed out after ${timeoutMs * slowdown} ms: ${what}`, { cause });
}
