import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { constants, hostname, networkInterfaces, userInfo } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Clock, systemClock } from '../engine/clock.ts';

/** The machine on which the loop runs. All effects of the loop pass through it. */
export interface Host extends Clock {
  readonly name: string;
  readonly user: string;
  readonly pid: number;
  /** Survives a reboot. */
  readonly machineId: string;
  readonly bootId: string;
  /** IP and MAC addresses, except for loopback. */
  readonly addresses: readonly string[];
  /** Distinguishes a process from others that had its pid. Undefined if it does not run. */
  startOf(pid: number): string | undefined;
  isInstalled(program: string): boolean;
  /** Like `sleep`, it only rejects after a signal. */
  run(command: readonly string[], timeoutMs: number): Promise<Exit>;
  sleep(ms: number): Promise<void>;
  /** For the cleanup: later calls of `run` and `sleep` ignore signals. */
  ignoreSignals(): void;
}

export interface Exit {
  /** As in a shell: 127 if the program is missing, and 128 + N after signal N, which includes a timeout. */
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

export function createHost(interruption: AbortSignal): Host {
  let signal = interruption;
  const bootId = readOptional('/proc/sys/kernel/random/boot_id');
  const path = process.env['PATH'] ?? '';
  return {
    ...systemClock,
    name: hostname(),
    user: readUser(),
    pid: process.pid,
    // machine-id(5) asks not to publish the id itself.
    machineId: createHash('sha256')
      .update(`rackwatch ${hostname()} ${readOptional('/etc/machine-id')}`)
      .digest('hex'),
    bootId,
    addresses: Object.values(networkInterfaces()).flatMap((entries = []) =>
      entries.flatMap(({ address, internal, mac }) => (internal ? [] : [address, mac])),
    ),
    startOf: (pid) => readStart(pid, bootId),
    isInstalled: (program) => path.split(delimiter).some((folder) => existsSync(join(folder, program))),
    async run(command, timeoutMs) {
      signal.throwIfAborted();
      const exit = await runProgram(command, timeoutMs, signal);
      signal.throwIfAborted();
      return exit;
    },
    sleep: (ms) => sleep(ms, undefined, { signal }).catch(() => signal.throwIfAborted()),
    ignoreSignals() {
      signal = new AbortController().signal;
    },
  };
}

/** The user of a container may have no name. */
function readUser(): string {
  try {
    return userInfo().username;
  } catch {
    return String(process.getuid?.());
  }
}

function readOptional(file: string): string {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    return '';
  }
}

/** Empty if the process exists, but /proc does not show it. */
function readStart(pid: number, bootId: string): string | undefined {
  // The fields of proc_pid_stat(5) from the third on.
  const { 0: state, 19: startTicks } = readOptional(`/proc/${pid}/stat`)
    .replace(/^.*\) /s, '')
    .split(' ');
  if (startTicks !== undefined) return state === 'Z' ? undefined : `${bootId}/${startTicks}`;
  return sendSignal(pid, 0) ? '' : undefined;
}

/** Returns whether the process exists. */
function sendSignal(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, signal);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}

const KILL_AFTER_MS = 10_000;
/** A program can leave a daemon that keeps its output open, such as the control master of ssh. */
const DRAIN_MS = 2000;

function runProgram([program = '', ...args]: readonly string[], timeoutMs: number, signal: AbortSignal): Promise<Exit> {
  // In its own process group, so that the children of a shell end with it.
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'], detached: true });
  const output = { stdout: '', stderr: '' };
  const timers: NodeJS.Timeout[] = [];
  const after = (ms: number, action: () => void) => timers.push(setTimeout(action, ms));
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].setEncoding('utf8').on('data', (text: string) => {
      output[name] += text;
    });
    child.on('exit', () => after(DRAIN_MS, () => child[name].destroy()));
  }
  const stop = () => {
    const { pid } = child;
    if (pid !== undefined && sendSignal(-pid, 'SIGTERM')) after(KILL_AFTER_MS, () => sendSignal(-pid, 'SIGKILL'));
  };
  signal.addEventListener('abort', stop);
  after(timeoutMs, () => {
    output.stderr += `\n${program} timed out after ${Math.round(timeoutMs / 1000)} s`;
    stop();
  });
  return new Promise<Exit>((resolve) => {
    child.on('error', ({ code }: NodeJS.ErrnoException) => {
      resolve({
        status: 127,
        stdout: '',
        stderr: `${program} ${code === 'ENOENT' ? 'is not installed' : `cannot start: ${code}`}`,
      });
    });
    child.on('close', (code, name) =>
      resolve({ status: code ?? 128 + constants.signals[name ?? 'SIGKILL'], ...output }),
    );
  }).finally(() => {
    for (const timer of timers) clearTimeout(timer);
    signal.removeEventListener('abort', stop);
  });
}
