import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { logFolder, until } from './lab.ts';

/** A program that a test started in the background. */
export interface Running {
  readonly pid: number;
  /** Output of both streams. */
  output(): string;
  signal(signal: NodeJS.Signals): void;
  /** Exit code or name of the signal after its end. */
  readonly ended: Promise<number | string>;
  /** Sends SIGTERM, and SIGKILL after a timeout. */
  stop(): Promise<number | string>;
}

const running = new Set<ChildProcess>();
// Started programs must not outlive the test process.
process.on('exit', () => {
  for (const child of running) child.kill('SIGKILL');
});

/** Starts a program in the background. Its output goes to `<logFolder>/<name>-<n>.log`. */
export function start(
  name: string,
  command: string,
  args: readonly string[],
  { env = {}, cwd }: { readonly env?: Readonly<Record<string, string>>; readonly cwd?: string } = {},
): Running {
  mkdirSync(logFolder, { recursive: true });
  const log = join(logFolder, `${name}-${process.pid}-${++starts}.log`);
  const file = openSync(log, 'w');
  const child = spawn(command, args, {
    stdio: ['ignore', file, file],
    env: { ...process.env, ...env },
    ...(cwd === undefined ? {} : { cwd }),
  });
  closeSync(file);
  running.add(child);
  const ended = new Promise<number | string>((resolve) => {
    child.on('error', (error) => resolve(error.message));
    child.on('exit', (code, signal) => resolve(code ?? signal ?? 'unknown'));
  }).finally(() => running.delete(child));
  const output = () => readFileSync(log, 'utf8');
  const stop = async () => {
    child.kill('SIGTERM');
    const timer = setTimeout(() => child.kill('SIGKILL'), 8000);
    return ended.finally(() => clearTimeout(timer));
  };
  return { pid: child.pid ?? 0, output, signal: (signal) => child.kill(signal), ended, stop };
}

let starts = 0;

/** Whether a process is running. Zombies are not. */
export function isAlive(pid: number): boolean {
  return existsSync(`/proc/${pid}`) && !/^State:\s+Z/m.test(readStatus(pid));
}

function readStatus(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/status`, 'utf8');
  } catch {
    return 'State:\tZ';
  }
}

/** Kills a process that this one did not start and waits for its end. It may already have ended. */
export async function stopPid(pid: number, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
  if (!isAlive(pid)) return;
  try {
    process.kill(pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
  await until(() => !isAlive(pid), { what: `process ${pid} ends after ${signal}`, timeoutMs: 20_000 });
}
