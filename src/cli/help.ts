import { version } from '../version.ts';
import type { Command } from './commands.ts';
import { type OptionName, optionOf } from './options.ts';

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

export const toSentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

export async function showVersion(): Promise<number> {
  process.stdout.write(`rackwatch ${version}\n`);
  return 0;
}
