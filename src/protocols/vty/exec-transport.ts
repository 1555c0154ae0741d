import { raceAbort } from '../../engine/abort.ts';
import { codeOf, SourceError } from '../../engine/errors.ts';
import { type Command, type Daemon, showVersion } from './commands.ts';
import type { Reply, Transport } from './transport.ts';
import { type Build, parseBuild } from './version.ts';
import { buildVtyshArguments, SEPARATOR_COMMAND, splitOutput, type VtyshResult } from './vtysh-output.ts';

/** Runs a program on a router. */
export interface Exec {
  /** Resolves when the program has ended, without a time limit. @throws SourceError */
  run(argv: readonly string[]): Promise<VtyshResult>;
}

interface PendingCommand {
  readonly command: Command;
  readonly reply: Promise<Reply>;
  readonly resolve: (reply: Reply) => void;
  readonly reject: (error: unknown) => void;
  /** False if the command was only added because the previous cycle used it. */
  isRequested: boolean;
  hasFailed: boolean;
}

interface Cycle {
  readonly commands: Map<string, PendingCommand>;
  /** Commands for the next vtysh run. */
  queue: PendingCommand[];
}

/** Maximum number of vtysh runs for one queue of commands. Each run ends at the first command that fails. */
const MAX_RUNS = 4;

/**
 * Runs vtysh on the router. Starting vtysh costs much more than a command, so the first run of a cycle also includes
 * all commands that the previous cycle used. vtysh is never killed, because it would disconnect from FRR during a
 * reply. No other run starts until it has exited.
 */
export class ExecTransport implements Transport {
  readonly runsCommandsTogether = true;
  readonly #exec: Exec;
  readonly #cycles = new WeakMap<AbortSignal, Cycle>();
  #lastCycle: Cycle | undefined;
  #running: { readonly cycle: Cycle; readonly completion: Promise<void> } | undefined;
  /** Output of `SEPARATOR_COMMAND`. */
  #separator: string | undefined;
  #build: Build | undefined;

  constructor(exec: Exec) {
    this.#exec = exec;
  }

  isConfigured(): boolean {
    return true;
  }

  async readBuild(_: Daemon, signal: AbortSignal): Promise<Build> {
    return this.#build ?? (await this.run(showVersion('watchfrr'), signal)).build;
  }

  run(command: Command, signal: AbortSignal): Promise<Reply> {
    const cycle = this.#cycleOf(signal);
    const pending = cycle.commands.get(command.text) ?? this.#enqueue(cycle, command);
    pending.isRequested = true;
    const createError = () => new SourceError('timeout', 'vtysh did not exit in time and is left running');
    return raceAbort(pending.reply, signal, createError);
  }

  /** Does nothing: the code that created `exec` also closes its connections. */
  async close(): Promise<void> {}

  #cycleOf(signal: AbortSignal): Cycle {
    let cycle = this.#cycles.get(signal);
    if (!cycle) {
      cycle = { commands: new Map(), queue: [] };
      this.#cycles.set(signal, cycle);
      for (const { command, hasFailed, isRequested } of this.#lastCycle?.commands.values() ?? [])
        if (isRequested && !hasFailed) this.#enqueue(cycle, command);
      this.#lastCycle = cycle;
    }
    return cycle;
  }

  #enqueue(cycle: Cycle, command: Command): PendingCommand {
    const pending = createPendingCommand(command);
    cycle.commands.set(command.text, pending);
    if (cycle.queue.push(pending) === 1) setImmediate(() => void this.#runQueue(cycle));
    return pending;
  }

  async #runQueue(cycle: Cycle): Promise<void> {
    if (this.#running?.cycle === cycle) await this.#running.completion;
    // Optional commands come last, so that their failures do not use up the runs of the others.
    const commands = partition(cycle.queue, ({ command }) => !command.isOptional).flat();
    cycle.queue = [];
    if (this.#running) {
      const error = new SourceError('timeout', 'the vtysh of an earlier cycle is still running');
      for (const { reject } of commands) reject(error);
      return;
    }
    const completion = this.#runAll(commands).finally(() => {
      this.#running = undefined;
    });
    this.#running = { cycle, completion };
    await completion;
  }

  async #runAll(commands: readonly PendingCommand[]): Promise<void> {
    let remaining = commands;
    try {
      for (let run = 0; run < MAX_RUNS && remaining.length > 0; run++) {
        this.#separator ??= await this.#readSeparator();
        remaining = await this.#runOnce(remaining, this.#separator);
      }
      if (remaining.length > 0) throw new SourceError('unavailable', 'too many vtysh commands failed');
    } catch (error) {
      const [optional, required] = partition(remaining, ({ command }) => command.isOptional === true);
      for (const { reject } of optional) reject(error);
      // A wrapper of vtysh refuses the whole run because of one command.
      if (optional.length > 0 && codeOf(error) === 'unavailable') await this.#runAll(required);
      else for (const { reject } of required) reject(error);
    }
  }

  /** Settles the commands up to the first that fails; returns the commands for the next run. */
  async #runOnce(pending: readonly PendingCommand[], separator: string): Promise<readonly PendingCommand[]> {
    // A requested `show version` is not added to the arguments, because the separator already is its output.
    const [versionCommands, commands] = partition(pending, ({ command }) => command.text === SEPARATOR_COMMAND);
    const result = await this.#exec.run(buildVtyshArguments(commands.map(({ command }) => command.text)));
    const outcome = splitOutput(result, separator, commands.length);
    if (!outcome) {
      // FRR was upgraded, so the separator changed.
      this.#separator = undefined;
      return pending;
    }
    const { failure, replies } = outcome;
    const build = this.#build as Build;
    for (const { resolve } of versionCommands) resolve({ status: 0, text: separator, build });
    for (const [index, text] of replies.entries()) commands[index]?.resolve({ status: 0, text, build });
    const [failed, ...rest] = commands.slice(replies.length);
    if (!failure || !failed) return [];
    failed.reject(failure);
    // If the daemon is not running, its other commands fail too. Otherwise they are left for the next run.
    const [alsoFailed, remaining] = partition(
      rest,
      ({ command }) => command.daemon === failed.command.daemon && codeOf(failure) === 'connect',
    );
    for (const { reject } of alsoFailed) reject(failure);
    return remaining;
  }

  async #readSeparator(): Promise<string> {
    const { code, stdout, stderr } = await this.#exec.run(buildVtyshArguments([]));
    if (code !== 0)
      throw new SourceError('unavailable', `vtysh exited with ${code}: ${(stderr || stdout).slice(0, 200)}`);
    this.#build = parseBuild(stdout);
    return stdout;
  }
}

const partition = <T>(items: readonly T[], matches: (item: T) => boolean): [T[], T[]] => [
  items.filter(matches),
  items.filter((item) => !matches(item)),
];

function createPendingCommand(command: Command): PendingCommand {
  const { promise: reply, reject, resolve } = Promise.withResolvers<Reply>();
  const pending: PendingCommand = { command, reply, resolve, reject, isRequested: false, hasFailed: false };
  // This handler also prevents an unhandled rejection: a command repeated from the previous cycle may have no caller.
  reply.catch(() => {
    pending.hasFailed = true;
  });
  return pending;
}
