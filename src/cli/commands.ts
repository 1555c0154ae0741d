import type { OptionName } from './options.ts';

export interface Command {
  readonly help: string;
  /** Further sentences of the help text. */
  readonly more?: string;
  /** Completes the sentence "Exits with 1 if …". */
  readonly fails?: string;
  readonly takes?: readonly OptionName[];
  /** Required options, which are also listed in `takes`. */
  readonly needs?: readonly OptionName[];
  readonly argument?: Argument;
}

interface Argument {
  readonly name: string;
  readonly optional?: true;
  /** Number of words; 1 by default. */
  readonly words?: number;
  /** A function, because the choices of `help` are the keys of the object that contains it. */
  readonly choices?: () => readonly string[];
}

/** Every command. Help, completion, manual page and reference are generated from this list, in this order. */
const definitions = {
  demo: {
    help: 'serve a simulated cluster and play scenarios on it',
    takes: ['listen', 'scenario', 'speed', 'server', 'members', 'instances', 'osds', 'peers'],
  },
  init: {
    help: 'read an LXD or Incus server and write a configuration for it and for Ceph, OVN, FRR and BMCs',
    more: 'If the file exists, only new sources are added to it.',
    fails: 'the server cannot be read or the file cannot be written',
    takes: ['config', 'endpoint', 'certificate', 'key', 'bmc', 'yes'],
  },
  check: {
    help: 'validate a configuration and the files that it refers to, without network access',
    fails: 'there is a problem; each is printed as FILE:line:column: path: message',
    takes: ['config', 'strict'],
    needs: ['config'],
  },
  doctor: {
    help: 'read every target once, and report failed connections, missing rights, unmatched names and the impact of the next failure',
    fails: 'a target is not reached, a collector fails or a name matches nothing',
    takes: ['config', 'source', 'json'],
    needs: ['config'],
  },
  dump: {
    help: 'read every target once and print the metrics',
    fails: 'a collector failed',
    takes: ['config', 'source'],
    needs: ['config'],
  },
  serve: {
    help: 'serve /metrics and the status page until SIGTERM; SIGHUP reloads the configuration',
    fails: 'the server cannot start',
    takes: ['config', 'listen', 'source'],
    needs: ['config'],
  },
  accept: {
    help: 'accept a known fault until a date, or list missing things and accept their absence',
    more: 'The configuration must have expectations: state_file. CHECK and THING are labels of rackwatch_finding. The acceptance ends after the date, or when the fault is resolved or gets worse.',
    fails: 'no missing thing matches',
    takes: ['config', 'until', 'name', 'kind', 'target', 'source', 'all'],
    argument: { name: 'CHECK THING', optional: true, words: 2 },
    needs: ['config'],
  },
  preflight: {
    help: 'check whether a member can be rebooted now, and list the reasons if not',
    more: 'It asks the running rackwatch at --url, or reads the systems itself with --config. It exits with 3 if facts are missing or rackwatch does not answer. Reboot only if it exits with 0.',
    fails: 'the member cannot be rebooted now, or not before --wait ends',
    takes: ['url', 'config', 'wait', 'json'],
    argument: { name: 'MEMBER' },
  },
  rules: {
    help: 'print the alert rules for Prometheus, the Prometheus operator or a mixin',
    more: 'With --config, the rules use the limits of that configuration, and rules of sources that it does not configure are omitted.',
    takes: ['config', 'format', 'cluster-label', 'runbooks', 'dashboards', 'set'],
  },
  rehearse: {
    help: 'send a test alert and its recovery to Alertmanager, and list the notified receivers',
    fails: 'a notification failed or was not sent',
    takes: ['alertmanager', 'member', 'cluster'],
    argument: { name: 'ALERT' },
  },
  'upgrade-check': {
    help: 'compare the running Prometheus and Alertmanager with this release, and print the lines to change',
    more: 'It reads rules, targets, routes, inhibition rules and silences, and changes nothing.',
    fails: 'a line has to be changed, or Prometheus or Alertmanager does not answer',
    takes: ['prometheus', 'alertmanager'],
  },
  completion: {
    help: 'print the completion script for a shell',
    more: 'For bash: rackwatch completion bash > /etc/bash_completion.d/rackwatch',
    argument: { name: 'SHELL', choices: () => ['bash', 'zsh', 'fish'] },
  },
  manual: { help: 'print the manual page: rackwatch manual | man -l -' },
  help: {
    help: 'explain a command',
    argument: { name: 'COMMAND', optional: true, choices: (): readonly string[] => Object.keys(definitions) },
  },
  version: { help: 'print the version' },
} as const satisfies Readonly<Record<string, Command>>;

export type CommandName = keyof typeof definitions;
export const commands: Readonly<Record<CommandName, Command>> = definitions;
export const isCommand = (name: string): name is CommandName => Object.hasOwn(definitions, name);
