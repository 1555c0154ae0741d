import { raceAbort } from '../../engine/abort.ts';
import { SourceError } from '../../engine/errors.ts';
import type { ControlChannel, Reply } from './channel.ts';

interface ProgramResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a program in the LXD or Incus instance that hosts the service. */
export interface Exec {
  /** Resolves when the program has ended. @throws SourceError */
  run(argv: readonly string[]): Promise<ProgramResult>;
}

/** Timeout of the program. If it is exceeded, the service counts as unresponsive. */
const TIMEOUT_SECONDS = 5;
/** Exit status of the `timeout` command if the program timed out: 124 in coreutils, 143 in BusyBox (Alpine). */
const timeoutExitCodes: readonly number[] = [124, 143];
const EXIT_NOT_FOUND = 127;

/**
 * Reads a service by running its control program, such as unbound-control, in its instance under `timeout`. The
 * control connection is then local, so a slow network or a suspended rackwatch cannot block the service.
 */
export class ControlProgram implements ControlChannel {
  readonly #exec: Exec;
  readonly #argv: readonly string[];
  #pendingRun: Promise<ProgramResult> | undefined;

  constructor(exec: Exec, argv: readonly string[]) {
    this.#exec = exec;
    this.#argv = ['timeout', String(TIMEOUT_SECONDS), ...argv];
  }

  async ask(signal: AbortSignal): Promise<Reply> {
    // If an earlier run has not ended yet, waits for it instead of starting another one.
    this.#pendingRun ??= this.#exec.run(this.#argv).finally(() => {
      this.#pendingRun = undefined;
    });
    const { code, stderr, stdout } = await raceAbort(this.#pendingRun, signal);
    if (code === 0) return { text: stdout };
    const output = stderr.trim() || stdout.trim();
    if (/control-enable is 'no'/.test(output))
      throw new SourceError('unsupported', 'its control channel is disabled: set control-enable: yes');
    if (timeoutExitCodes.includes(code)) return { silence: `no answer in ${TIMEOUT_SECONDS} s`, hasTimedOut: true };
    if (/\bconnect\b/.test(output)) return { silence: output };
    throw new SourceError(code === EXIT_NOT_FOUND ? 'not_found' : 'unavailable', output || `exit status ${code}`);
  }
}
