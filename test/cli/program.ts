import { type ChildProcess, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { shortRunFlags } from '../support/node-flags.ts';
import { temporaryFile } from '../support/temporary.ts';

export const main = fileURLToPath(new URL('../../dist/main.js', import.meta.url));

export interface ProgramResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the built program until it exits. */
export function rackwatch(...args: readonly string[]): Promise<ProgramResult> {
  return startRackwatch(...args).ended;
}

/** Starts the built program. */
export const startRackwatch = (...args: readonly string[]) => startProgram(main, args);

/** Starts the `main.js` of any build. */
export function startProgram(
  program: string,
  args: readonly string[],
): {
  readonly child: ChildProcess;
  readonly ended: Promise<ProgramResult>;
  /** Output of both streams. */
  readonly output: () => string;
} {
  const child = spawn(process.execPath, [...shortRunFlags, program, ...args], { stdio: ['ignore', 'pipe', 'pipe'] });
  let stdout = '';
  let stderr = '';
  child.stdout.on('data', (chunk) => {
    stdout += String(chunk);
  });
  child.stderr.on('data', (chunk) => {
    stderr += String(chunk);
  });
  const ended = new Promise<ProgramResult>((resolve) => child.on('close', (code) => resolve({ code, stdout, stderr })));
  return { child, ended, output: () => stdout + stderr };
}

export function configFile(text: string): string {
  const file = temporaryFile('rackwatch.yaml');
  writeFileSync(file, text);
  return file;
}

/** A valid configuration with a source at a closed port. */
export const oneSource = 'sources: { ceph: { managers: ["http://127.0.0.1:1"] } }\n';
