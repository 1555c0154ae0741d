import { version } from '../version.ts';
import { type Command, type CommandName, commandGroups, commands, isCommand } from './commands.ts';
import { type CliOptions, type OptionName, optionOf } from './options.ts';

export const programDescription = 'Prometheus exporter for LXD or Incus clusters with Ceph, OVN, FRR and BMCs';

export const exitCodes = [
  [0, 'success'],
  [1, 'the command failed or found a problem'],
  [2, 'invalid command line'],
  [3, '`preflight` and `status`: information is missing, or rackwatch does not respond'],
  [4, '`status` only: the cluster is degraded or in maintenance'],
] as const;

/** Formats an option with its placeholder: `--config FILE`. */
export function formatOption(name: OptionName): string {
  const { choices, value } = optionOf(name);
  return value === undefined ? `--${name}` : `--${name} ${choices?.join('|') ?? value}`;
}

/** For example `check [--config FILE] [--strict]` */
export function synopsisOf(name: string, { argument, optionNames = [] }: Command): string {
  const placeholder = argument?.choices && name !== 'help' ? argument.choices().join('|') : argument?.name;
  return [
    name,
    ...(placeholder === undefined ? [] : [argument?.optional ? `[${placeholder}]` : placeholder]),
    ...optionNames.map((option) => `[${formatOption(option)}]`),
  ].join(' ');
}

/** Printed by `rackwatch help` and after an invalid command line. */
export function overview(): string {
  const lines = commandGroups.flatMap(({ names, title }) => [
    `${title}:`,
    ...names.map((name) => `  ${name.padEnd(15)}${commands[name].help}`),
    '',
  ]);
  return [
    `rackwatch ${version}: ${programDescription}`,
    '',
    'Usage: rackwatch COMMAND [OPTION …]',
    '',
    ...lines,
    'Run `rackwatch help COMMAND` to see the options for a command. `rackwatch demo` needs no configuration.',
    '',
  ].join('\n');
}

export function commandHelp(name: CommandName): string {
  const { failureCondition, help: summary, extraHelp, optionNames = [] } = commands[name];
  const options = optionNames.map((option) => ({ usage: formatOption(option), help: optionOf(option).help }));
  const width = Math.min(30, Math.max(0, ...options.map(({ usage }) => usage.length)) + 2);
  const optionLines = options.map(({ help, usage }) =>
    usage.length < width ? `  ${usage.padEnd(width)}${help}` : `  ${usage}\n  ${' '.repeat(width)}${help}`,
  );
  return [
    `Usage: rackwatch ${synopsisOf(name, commands[name])}`,
    '',
    `${toSentence(summary)}${extraHelp === undefined ? '' : ` ${extraHelp}`}`,
    ...(optionLines.length > 0 ? ['', ...optionLines] : []),
    ...(failureCondition === undefined ? [] : ['', `Exits with 1 if ${failureCondition}.`]),
    '',
  ].join('\n');
}

export const toSentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

export async function help(_options: CliOptions, name = ''): Promise<number> {
  process.stdout.write(isCommand(name) ? commandHelp(name) : overview());
  return 0;
}

export async function showVersion(): Promise<number> {
  process.stdout.write(`rackwatch ${version}\n`);
  return 0;
}
