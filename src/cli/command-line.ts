import { Argument, CommanderError, InvalidArgumentError, Option, Command as Parser } from 'commander';
import { version } from '../version.ts';
import { type CommandName, commandGroups, commands } from './commands.ts';
import { formatOption, programDescription, toSentence } from './help.ts';
import { type CliOptions, type OptionName, optionOf, options } from './options.ts';

export interface CommandCall {
  readonly name: Exclude<CommandName, 'help'>;
  readonly values: CliOptions;
  readonly words: readonly string[];
}

const USAGE_ERROR = 2;

/** Messages quote wrong arguments, and one of them may be a trust token, which is a JSON object in base64. */
export const printError = (text: string) => process.stderr.write(text.replaceAll(/eyJ[\w+/=-]{16,}/g, '<token>'));

/** Returns the command to run, or the exit code if it has printed the help, the version or a usage error. */
export function parseCommandLine(args: readonly string[]): CommandCall | number {
  const program = createProgram();
  let result: CommandCall | number = 0;
  for (const { names, title } of commandGroups) {
    program.commandsGroup(`${title}:`);
    for (const name of names) {
      const parser = addCommand(program, name);
      parser.action(() => {
        if (name === 'help') (program.commands.find((other) => other.name() === parser.args[0]) ?? program).help();
        else result = { name, values: valuesOf(parser), words: parser.args };
      });
    }
  }
  try {
    rejectLeadingOption(program, args);
    program.parse(args, { from: 'user' });
    return result;
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    return error.exitCode === 0 ? 0 : USAGE_ERROR;
  }
}

/** Commander would call the option unknown. */
function rejectLeadingOption(program: Parser, [first = '']: readonly string[]): void {
  const [flag] = first.split('=');
  const name = (Object.keys(options) as OptionName[]).find((option) => flag === `--${option}`);
  if (name && name !== 'help')
    program.error(`error: put options after the command: rackwatch COMMAND ${formatOption(name)}`);
}

/** Commands inherit these settings. */
const createProgram = (): Parser =>
  new Parser('rackwatch')
    .usage('COMMAND [OPTION …]')
    .description(
      `${programDescription}.\n\nRun \`rackwatch help COMMAND\` to see the options for a command. \`rackwatch demo\` needs no configuration.`,
    )
    .version(`rackwatch ${version}`, '--version')
    .helpCommand(false)
    .showHelpAfterError(describeUsage('COMMAND [OPTION …]', 'help'))
    .exitOverride()
    .configureOutput({
      writeErr: printError,
      outputError: (text, write) => write(text.replace(/^error:/, 'rackwatch:')),
    })
    .configureHelp({
      subcommandTerm: (parser) => parser.name(),
      visibleOptions: (parser) => (parser.parent ? [...parser.options] : []),
      visibleArguments: () => [],
    });

const describeUsage = (usage: string, help: string): string =>
  `\nUsage: rackwatch ${usage}\nRun \`rackwatch ${help}\` for details.`;

function addCommand(program: Parser, name: CommandName): Parser {
  const { argument, extraHelp, failureCondition, help, optionNames = [] } = commands[name];
  const paragraphs = [toSentence(help), extraHelp, failureCondition && `Exits with 1 if ${failureCondition}.`];
  const placeholder = argument?.optional ? `[${argument.name}]` : argument?.name;
  const usage = [placeholder, optionNames.length > 0 && '[OPTION …]'].filter(Boolean).join(' ');
  const parser = program
    .command(name)
    .summary(help)
    .description(paragraphs.filter(Boolean).join('\n\n'))
    // An empty text would select the default, `[options]`.
    .usage(usage || ' ')
    .showHelpAfterError(describeUsage(`${name} ${usage}`.trim(), `help ${name}`));
  for (const word of argument?.name.split(' ') ?? []) {
    const definition = new Argument(argument?.optional ? `[${word}]` : `<${word}>`);
    parser.addArgument(argument?.choices ? definition.choices(argument.choices()) : definition);
  }
  for (const option of optionNames) parser.addOption(createOption(option));
  return parser;
}

function createOption(name: OptionName): Option {
  const { help, multiple, value } = optionOf(name);
  if (value === undefined) return new Option(`--${name}`, help);
  const option = new Option(`--${name} <value>`, help).argParser<string | string[]>((text, previous = []) => {
    // Such as `--expect $IDS --json` with an empty variable.
    if (text.startsWith('--')) throw new InvalidArgumentError('The value is missing.');
    return multiple ? [previous, text].flat() : text;
  });
  // The help shows the option as the manual page does.
  option.flags = formatOption(name);
  return option;
}

/** Commander stores `--list-running` as `listRunning`. */
function valuesOf(parser: Parser): CliOptions {
  const entries = parser.options.map((option) => [option.name(), parser.getOptionValue(option.attributeName())]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}
