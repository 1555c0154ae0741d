import { version } from '../version.ts';
import { type Command, type CommandName, commands, isCommand } from './commands.ts';
import { type CliOptions, type OptionName, optionOf } from './options.ts';

export const about = 'Prometheus exporter for a cluster of LXD or Incus, Ceph, OVN, FRR and BMCs';

export const exitCodes = [
  [0, 'success'],
  [1, 'the command failed or found a problem'],
  [2, 'invalid command line'],
  [3, '`preflight` only: facts are missing, or rackwatch does not answer'],
] as const;

/** Formats an option with its placeholder: `--config FILE`. */
export function nameOption(name: OptionName): string {
  const { choices, value } = optionOf(name);
  return value === undefined ? `--${name}` : `--${name} ${choices?.join('|') ?? value}`;
}

/** `check --config FILE [--strict]` */
export function synopsisOf(name: string, { argument, needs = [], takes = [] }: Command): string {
  const placeholder = argument?.choices && name !== 'help' ? argument.choices().join('|') : argument?.name;
  return [
    name,
    ...(placeholder === undefined ? [] : [argument?.optional ? `[${placeholder}]` : placeholder]),
    ...takes.map((option) => (needs.includes(option) ? nameOption(option) : `[${nameOption(option)}]`)),
  ].join(' ');
}

/** Printed by `rackwatch help` and after an invalid command line. */
export function overview(): string {
  const lines = Object.entries(commands).map(([name, command]) => `  ${name.padEnd(15)}${command.help}`);
  return [
    `rackwatch ${version}: ${about}`,
    '',
    'Usage: rackwatch COMMAND [OPTION …]',
    '',
    ...lines,
    '',
    'Run `rackwatch help COMMAND` for the options of a command. `rackwatch demo` needs no configuration.',
    '',
  ].join('\n');
}

export function explain(name: CommandName): string {
  const { fails, help: summary, more, takes = [] } = commands[name];
  const options = takes.map((option) => ({ usage: nameOption(option), help: optionOf(option).help }));
  const width = Math.min(30, Math.max(0, ...options.map(({ usage }) => usage.length)) + 2);
  const optionLines = options.map(({ help, usage }) =>
    usage.length < width ? `  ${usage.padEnd(width)}${help}` : `  ${usage}\n  ${' '.repeat(width)}${help}`,
  );
  return [
    `Usage: rackwatch ${synopsisOf(name, commands[name])}`,
    '',
    `${sentence(summary)}${more === undefined ? '' : ` ${more}`}`,
    ...(optionLines.length > 0 ? ['', ...optionLines] : []),
    ...(fails === undefined ? [] : ['', `Exits with 1 if ${fails}.`]),
    '',
  ].join('\n');
}

export const sentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

export async function help(_values: CliOptions, name = ''): Promise<number> {
  process.stdout.write(isCommand(name) ? explain(name) : overview());
  return 0;
}

export async function showVersion(): Promise<number> {
  process.stdout.write(`rackwatch ${version}\n`);
  return 0;
}
