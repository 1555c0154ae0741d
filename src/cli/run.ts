import { suggest } from '../config/messages.ts';
import { describeError } from '../engine/errors.ts';
import { type Command, type CommandName, commands, isCommand } from './commands.ts';
import { DEFAULT_CONFIG, findConfig } from './default-config.ts';
import { commandHelp, help, overview, showVersion } from './help.ts';
import { type CliOptions, type OptionName, parseCommandLine } from './options.ts';

/** An error of a command can list all valid values. */
const MAX_ERROR_LENGTH = 4000;

const USAGE_ERROR = 2;

type CommandHandler = (values: CliOptions, ...words: string[]) => Promise<number>;

/** Each command is imported when it is called, which keeps the start fast. */
const loaders: Readonly<Record<CommandName, () => Promise<CommandHandler>>> = {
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
  report: async () => (await import('./report.ts')).report,
  rules: async () => (await import('./rules.ts')).rules,
  status: async () => (await import('./status.ts')).status,
  trust: async () => (await import('./trust.ts')).trust,
  'upgrade-check': async () => (await import('./upgrade-check.ts')).upgradeCheck,
  help: async () => help,
  version: async () => showVersion,
};

/** @returns the exit code */
export async function runCli(args: readonly string[]): Promise<number> {
  let parsed: ReturnType<typeof parseCommandLine>;
  try {
    parsed = parseCommandLine(args);
  } catch (error) {
    return usageError(describeError(error), args.find(isCommand));
  }
  const { positionals, values } = parsed;
  const [name = '', ...words] = positionals;
  if (values.help) return help(values, name);
  if (values.version) return showVersion();
  if (name === '') return usageError('no command given');
  if (!isCommand(name)) return usageError(`unknown command: ${name}${suggest(name, Object.keys(commands))}`);
  const problem = findUsageError(name, commands[name], words, values);
  return problem === undefined ? runCommand(name, values, words) : usageError(problem, name);
}

function findUsageError(
  name: string,
  command: Command,
  words: readonly string[],
  values: CliOptions,
): string | undefined {
  const { argument, optionNames = [] } = command;
  const [word] = words;
  const unexpected = words.slice(argument ? (argument.words ?? 1) : 0);
  if (unexpected.length > 0) return `unexpected argument: ${unexpected.join(' ')}`;
  if (argument && word === undefined && !argument.optional) return `${name} needs ${argument.name}`;
  const choices = argument?.choices?.();
  if (word !== undefined && choices?.includes(word) === false)
    return `${name}: ${word} is not one of ${choices.join(', ')}`;
  const usedOptions = Object.keys(values) as OptionName[];
  const unknownOption = usedOptions.find((option) => !optionNames.includes(option));
  return unknownOption && `${name} has no option --${unknownOption}`;
}

async function runCommand(name: CommandName, values: CliOptions, words: readonly string[]): Promise<number> {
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

/** Messages quote wrong arguments, and one of them may be a trust token, which is a JSON object in base64. */
const printError = (text: string) => process.stderr.write(text.replaceAll(/\beyJ[\w+/=-]{16,}/g, '<token>'));

/** Checks `name` instead of `instanceof`: importing the class would load `yaml` for every command. */
const isConfigError = (error: unknown): error is Error => error instanceof Error && error.name === 'ConfigError';

/** @param name the command whose usage is printed; without it, all commands are listed */
function usageError(reason: string, name?: CommandName): number {
  printError(`rackwatch: ${reason}\n\n${name ? commandHelp(name) : overview()}`);
  return USAGE_ERROR;
}
