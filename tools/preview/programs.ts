import { type ChildProcess, spawn } from 'node:child_process';
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

/** A program in the background. */
export interface BackgroundProgram {
  /** Its output. */
  output(): string;
  /** Rejects with the output if the program exits. */
  readonly failed: Promise<never>;
  stop(): Promise<void>;
}

/** Finds a program by one of its names. @throws with the command that installs it */
export function findProgram(names: readonly string[], installCommand: string): string {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  const found = names.flatMap((name) => folders.map((folder) => join(folder, name))).find(isExecutable);
  if (found === undefined) throw new Error(`${names[0]} is not installed: ${installCommand}`);
  return found;
}

export const findChromium = (): string =>
  findProgram(['chromium', 'chromium-browser', 'google-chrome'], 'apt-get install chromium');

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

const children = new Set<ChildProcess>();
// Started programs must not outlive this process.
process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL');
});

export function startProgram(command: string, args: readonly string[], cwd: string): BackgroundProgram {
  const child = spawn(command, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  children.add(child);
  let text = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      text = (text + chunk).slice(-20_000);
    });
  }
  const ended = new Promise<string>((resolve) => {
    child.on('error', (error) => resolve(error.message));
    child.on('close', (code, signal) => resolve(`exited with ${code ?? signal}`));
  }).finally(() => children.delete(child));
  let isWanted = true;
  const failed = ended.then((outcome) => {
    if (isWanted) throw new Error(`${command}: ${outcome}\n${text.slice(-3000)}`);
    return new Promise<never>(() => undefined);
  });
  failed.catch(() => undefined);
  return {
    output: () => text,
    failed,
    stop: async () => {
      isWanted = false;
      child.kill('SIGTERM');
      const timer = setTimeout(() => child.kill('SIGKILL'), 8000);
      await ended;
      clearTimeout(timer);
    },
  };
}

/** Runs a program and shows its output; rejects if it fails. */
export function runProgram(command: string, args: readonly string[], cwd: string): Promise<void> {
  const child = spawn(command, args, { cwd, stdio: ['ignore', 'inherit', 'inherit'] });
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('exit', (code, signal) => {
      if (code === 0) resolve();
      else reject(new Error(`${[command, ...args].join(' ')}: exited with ${code ?? signal}`));
    });
  });
}

/** Repeats a check until it returns true. Errors count as false; the last one is the cause of the timeout error. */
export async function waitUntil(
  description: string,
  seconds: number,
  condition: () => Promise<boolean>,
): Promise<void> {
  const end = performance.now() + seconds * 1000;
  let cause: unknown;
  while (performance.now() < end) {
    try {
      if (await condition()) return;
    } catch (error) {
      cause = error;
    }
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
  throw new Error(`timeout: waited ${seconds} s until ${description}`, { cause });
}
