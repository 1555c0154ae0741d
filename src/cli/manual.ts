import { version } from '../version.ts';
import { type CommandName, commandGroups, commands } from './commands.ts';
import { exitCodes, formatOption, programDescription, synopsisOf, toSentence } from './help.ts';
import { optionOf } from './options.ts';

export async function manual(): Promise<number> {
  process.stdout.write(`${manualLines().join('\n')}\n`);
  return 0;
}

function manualLines(): string[] {
  return [
    `.TH RACKWATCH 1 "" "rackwatch ${version}" "User Commands"`,
    '.SH NAME',
    `rackwatch \\- ${escapeRoff(programDescription)}`,
    '.SH SYNOPSIS',
    '.B rackwatch',
    '.I COMMAND',
    '[\\fIOPTION\\fR ...]',
    '.SH COMMANDS',
    ...commandGroups.flatMap(({ names, title }) => [`.SS ${title}`, ...names.flatMap(commandLines)]),
    '.SH EXIT STATUS',
    ...exitCodes.flatMap(([code, meaning]) => ['.TP', `.B ${code}`, escapeRoff(toSentence(meaning))]),
    '.SH FILES',
    '.TP',
    '.I /etc/rackwatch/rackwatch.yaml',
    'The configuration file for the rackwatch service.',
    '.SH SEE ALSO',
    '.BR prometheus (1),',
    '.BR prometheus\\-alertmanager (1)',
  ];
}

function commandLines(name: CommandName): string[] {
  const command = commands[name];
  return [
    '.TP',
    `.B ${escapeRoff(synopsisOf(name, command))}`,
    escapeRoff([toSentence(command.help), command.extraHelp].filter(Boolean).join(' ')),
    ...(command.optionNames ?? []).flatMap((option) => [
      '.RS',
      '.TP',
      `.B ${escapeRoff(formatOption(option))}`,
      escapeRoff(toSentence(optionOf(option).help)),
      '.RE',
    ]),
  ];
}

/** Escapes hyphens, which roff prints as dashes, and a leading dot or quote, which starts a macro. */
const escapeRoff = (text: string): string =>
  text
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replaceAll('…', '...')
    .replace(/^([.'])/, '\\&$1');
