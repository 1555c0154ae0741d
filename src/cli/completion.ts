import { commands } from './commands.ts';
import { type CliOptions, type OptionName, optionOf } from './options.ts';

export async function completion(_options: CliOptions, shell: string): Promise<number> {
  const renderScript = shell === 'zsh' ? renderZsh : shell === 'fish' ? renderFish : renderBash;
  process.stdout.write(`${renderScript().join('\n')}\n`);
  return 0;
}

const commandList = Object.entries(commands).map(([name, { argument, help, optionNames = [] }]) => ({
  name,
  help,
  optionNames: [...optionNames, 'help'] as readonly OptionName[],
  choices: argument?.choices?.() ?? [],
}));

const usedOptions = [...new Set(commandList.flatMap(({ optionNames }) => optionNames))];

function renderBash(): string[] {
  const valueCases = usedOptions.flatMap((option) => {
    const { choices, value } = optionOf(option);
    if (value === undefined) return [];
    const compgenFlags = value === 'FILE' ? '-f' : `-W '${choices?.join(' ') ?? ''}'`;
    return [`    --${option}) COMPREPLY=($(compgen ${compgenFlags} -- "$word")); return ;;`];
  });
  return [
    '# bash completion of rackwatch',
    '_rackwatch() {',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: this is bash
    '  local word=${COMP_WORDS[COMP_CWORD]} words',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: this is bash
    '  case ${COMP_WORDS[COMP_CWORD - 1]} in',
    ...valueCases,
    '  esac',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: this is bash
    '  case ${COMP_WORDS[1]} in',
    ...commandList.map(
      ({ choices, name, optionNames }) =>
        `    ${name}) words='${[...choices, ...optionNames.map((option) => `--${option}`)].join(' ')}' ;;`,
    ),
    '  esac',
    `  [ "$COMP_CWORD" -eq 1 ] && words='${commandList.map(({ name }) => name).join(' ')}'`,
    '  COMPREPLY=($(compgen -W "$words" -- "$word"))',
    '}',
    'complete -o filenames -F _rackwatch rackwatch',
  ];
}

const shellQuote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
/** Escapes the separators of zsh's `_arguments` and `_describe`. */
const escapeForZsh = (text: string): string => text.replaceAll(/[:[\]\\]/g, '\\$&');

function renderZsh(): string[] {
  const optionSpecOf = (option: OptionName): string => {
    const { choices, help, value } = optionOf(option);
    // If the action is a space, zsh expects a value but offers no completions.
    const action = value === 'FILE' ? '_files' : choices ? `(${choices.join(' ')})` : ' ';
    const repeatPrefix = 'multiple' in optionOf(option) ? '*' : '';
    return shellQuote(
      `${repeatPrefix}--${option}[${escapeForZsh(help)}]${value === undefined ? '' : `:${value}:${action}`}`,
    );
  };
  return [
    '#compdef rackwatch',
    '_rackwatch() {',
    '  if (( CURRENT == 2 )); then',
    '    local -a commands=(',
    ...commandList.map(({ help, name }) => `      ${shellQuote(`${name}:${escapeForZsh(help)}`)}`),
    '    )',
    "    _describe 'command' commands",
    '    return',
    '  fi',
    '  local command=$words[2]',
    '  shift words; (( CURRENT-- ))',
    '  case $command in',
    ...commandList.map(({ choices, name, optionNames }) => {
      const firstArgument = choices.length > 0 ? [shellQuote(`1:argument:(${choices.join(' ')})`)] : [];
      return `    ${name}) _arguments ${[...firstArgument, ...optionNames.map(optionSpecOf)].join(' ')} ;;`;
    }),
    '  esac',
    '}',
    // The script works both as a file in $fpath, which zsh runs at the first completion, and with `source`.
    'if [ "$funcstack[1]" = _rackwatch ]; then _rackwatch "$@"; else compdef _rackwatch rackwatch; fi',
  ];
}

function renderFish(): string[] {
  const line = (...words: readonly string[]) => ['complete -c rackwatch', ...words].join(' ');
  return [
    '# fish completion of rackwatch',
    // `-f` disables the completion of file names; `-F` enables it again for one option.
    line('-f'),
    ...commandList.map(({ help, name }) => line('-n __fish_use_subcommand', `-a ${name}`, `-d ${shellQuote(help)}`)),
    ...commandList.flatMap(({ choices, name, optionNames }) => {
      const condition = `-n '__fish_seen_subcommand_from ${name}'`;
      return [
        ...(choices.length > 0 ? [line(condition, `-a ${shellQuote(choices.join(' '))}`)] : []),
        ...optionNames.map((option) => {
          const { choices: optionChoices, help, value } = optionOf(option);
          const valueFlags = value === undefined ? [] : value === 'FILE' ? ['-r -F'] : ['-x'];
          if (optionChoices) valueFlags.push(`-a ${shellQuote(optionChoices.join(' '))}`);
          return line(condition, `-l ${option}`, ...valueFlags, `-d ${shellQuote(help)}`);
        }),
      ];
    }),
  ];
}
