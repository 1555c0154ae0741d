import { describeError } from '../engine/errors.ts';
import { type CommandCall, parseCommandLine, printError } from './command-line.ts';
import { commands } from './commands.ts';
import { DEFAULT_CONFIG, findConfig } from './default-config.ts';
import { showVersion } from './help.ts';
import type { CliOptions } from './options.ts';

/** An error of a command can list all valid values. */
const MAX_ERROR_LENGTH = 4000;

type CommandHandler = (values: CliOptions, ...words: string[]) => Promise<number>;

/** Each command is imported when it is called, which keeps the start fast. */
const loaders: Readonly<Record<CommandCall['name'], () => Promise<CommandHandler>>> = {
  serve: async () => (await import('./serve.ts')).serve,
  accept: async () => (await import('./accept.ts')).accept,
  check: async () => (await import('./check.ts')).check,
  completion: async () => (await import('./completion.ts')).completion,
  configure: async () => (await import('./configure.ts')).configure,
  demo: async () => (await import('./demo.ts')).demo,
  doctor: async () => (await import('./doctor.ts')).doctor,
  dump: async () => (await import('./dump.ts')).dump,
  init: async () => (await import('./init.ts')).init,
  manual: async () => (await import('./manual.ts')).manual,
  preflight: async () => (await import('./preflight.ts')).preflight,
  rehearse: async () => (await import('./rehearse.ts')).rehearse,
  usage: async () => (await import('./usage.ts')).usage,
  report: async () => (await import('./report.ts')).report,
  rules: async () => (await import('./rules.ts')).rules,
  status: async () => (await import('./status.ts')).status,
  trust: async () => (await import('./trust.ts')).trust,
  version: async () => showVersion,
};

/** @returns the exit code */
export async function runCli(args: readonly string[]): Promise<number> {
  const call = parseCommandLine(args);
  return typeof call === 'number' ? call : runCommand(call);
}

async function runCommand({ name, values, words }: CommandCall): Promise<number> {
  // Exit quietly if a reader such as `head` closes the pipe. `serve` keeps running and handles this in its logger.
  process.stdout.on('error', () => name === 'serve' || process.exit(0));
  try {
    const run = await loaders[name]();
    return await run(commands[name].needsConfig ? withConfig(values) : values, ...words);
  } catch (error) {
    printError(`${isConfigError(error) ? error.message : `rackwatch: ${describeError(error, MAX_ERROR_LENGTH)}`}\n`);
    return 1;
  }
}

function withConfig(values: CliOptions): CliOptions {
  const config = values.config ?? findConfig();
  if (config === undefined)
    throw new Error(`${DEFAULT_CONFIG} does not exist: run rackwatch init, or name the file with --config`);
  return { ...values, config };
}

/** Checks `name` instead of `instanceof`: importing the class would load `yaml` for every command. */
const isConfigError = (error: unknown): error is Error => error instanceof Error && error.name === 'ConfigError';
