import type { OptionName } from './options.ts';

export interface Command {
  readonly help: string;
  /** Additional sentences, shown after `help`. */
  readonly extraHelp?: string;
  /** Completes the sentence "Exits with 1 if …". */
  readonly failureCondition?: string;
  readonly optionNames?: readonly OptionName[];
  /** Whether the command cannot run without a configuration, so that `--config` has a default. */
  readonly needsConfig?: true;
  readonly argument?: Argument;
}

interface Argument {
  readonly name: string;
  readonly optional?: true;
  /** Number of command-line words that the argument consists of; 1 by default. */
  readonly words?: number;
  /** This is a function because the choices of `help` refer to `definitions`, which is still being initialized. */
  readonly choices?: () => readonly string[];
}

/** The help, the shell completions, the manual page and the command reference are generated from this. */
const definitions = {
  demo: {
    help: 'serve a simulated cluster or server, and play scenarios on it',
    optionNames: ['listen', 'scenario', 'speed', 'server', 'members', 'instances', 'osds', 'peers'],
  },
  init: {
    help: 'read an LXD or Incus server and write a configuration',
    extraHelp:
      'It also looks for node_exporter, Ceph, OVN, FRR and BMCs. With a trust token, it creates its own key. It asks who gets notifications. It also asks for your web sites, the Ceph key and the BMC login, and tests them. If the file exists, it uses the access in it, adds what is new, and offers to update outdated addresses, member names and BGP roles. With the Debian package or the service of the tarball, root writes to /etc/rackwatch, unless the working directory has a rackwatch.yaml. At a terminal, it then offers to start the services. With --yes or a pipe, only --start does that.',
    failureCondition:
      'the server cannot be read, the file cannot be written, or a requested start or test message fails',
    optionNames: ['config', 'token', 'endpoint', 'certificate', 'key', 'bmc', 'site', 'yes', 'start'],
  },
  configure: {
    help: 'apply the configuration to rackwatch, Prometheus and Alertmanager',
    extraHelp:
      'Run it after each change and upgrade. It updates the setup that was written from this configuration, and reloads its services or prints the next command. It never overwrites a file that was edited, and writes the new version to NAME.new.',
    failureCondition:
      'the service cannot read a file, a file cannot be written, an edited file lacks a change, or a reload fails',
    optionNames: ['config', 'for'],
    needsConfig: true,
  },
  trust: {
    help: 'show the new certificate of the LXD or Incus cluster, and trust it after a confirmation',
    extraHelp:
      'It replaces the old pin in every source. If a CA has issued the certificate, as with ACME, it offers verification by CA and name instead.',
    failureCondition:
      'the certificate is not confirmed, no endpoint answers, or the endpoints have different certificates',
    optionNames: ['config'],
    needsConfig: true,
  },
  check: {
    help: 'validate a configuration and the files that it refers to, without network access',
    failureCondition: 'there is a problem; each is printed as FILE:line:column: path: message',
    optionNames: ['config', 'strict'],
    needsConfig: true,
  },
  doctor: {
    help: 'read every target once, and report problems of the setup',
    extraHelp: 'It reports failed connections, missing rights, unmatched names and the impact of the next failure.',
    failureCondition: 'a target is not reached, a collector fails, a name matches nothing, or alerts reach nobody',
    optionNames: ['config', 'source', 'json'],
    needsConfig: true,
  },
  dump: {
    help: 'read every target once and print the metrics',
    failureCondition: 'a collector failed',
    optionNames: ['config', 'source'],
    needsConfig: true,
  },
  serve: {
    help: 'serve /metrics and the pages until SIGTERM; SIGHUP reloads the configuration',
    failureCondition: 'the server cannot start',
    optionNames: ['config', 'listen', 'source'],
    needsConfig: true,
  },
  status: {
    help: 'print the current state, the incidents and the servers',
    extraHelp:
      'It asks the running rackwatch. Without --url, it uses the listen address and the login of the configuration. It exits with 0 if all is well, with 3 if the state is unknown or rackwatch does not answer, and with 4 if the cluster is degraded or in maintenance.',
    failureCondition: 'the cluster is broken',
    optionNames: ['url', 'config', 'json'],
  },
  report: {
    help: 'print the things to do and what happened in a week',
    extraHelp:
      'It asks the running rackwatch. WEEK is last, or a week such as 2026-W52. Without it, the report covers the last 7 days.',
    failureCondition: 'rackwatch does not answer, or there is no such week',
    optionNames: ['url', 'config', 'json'],
    argument: { name: 'WEEK', optional: true },
  },
  accept: {
    help: 'accept a known fault or missing things, announce planned work, or list them',
    extraHelp:
      'The configuration must have expectations: state_file. CHECK and THING are labels of rackwatch_finding. THING can also be the name on the pages, and CHECK can be omitted if THING has one fault. An accepted fault notifies nobody if Prometheus scrapes the findings. It stays accepted when it ends and returns, except with --until end, but not while it is worse.',
    failureCondition:
      'the running rackwatch has not seen the fault within a day, the name is ambiguous, or no missing thing matches',
    optionNames: ['config', 'until', 'planned', 'revoke', 'name', 'kind', 'target', 'source', 'all'],
    argument: { name: 'CHECK THING', optional: true, words: 2 },
    needsConfig: true,
  },
  preflight: {
    help: 'check whether a member can be rebooted now, and explain why',
    extraHelp:
      'It asks the running rackwatch, or reads the systems itself with --config. It exits with 3 if facts are missing or rackwatch does not answer. Reboot only if it exits with 0.',
    failureCondition: 'the member cannot be rebooted now, or not before --wait ends',
    optionNames: ['url', 'config', 'wait', 'json', 'list-running', 'expect'],
    argument: { name: 'MEMBER' },
  },
  rules: {
    help: 'print the alert rules for Prometheus, the Prometheus operator or a mixin',
    extraHelp:
      'With --config, the rules use the limits of that configuration, and rules of sources that it does not configure are omitted.',
    optionNames: ['config', 'format', 'cluster-label', 'runbooks', 'dashboards', 'set'],
  },
  rehearse: {
    help: 'send a test alert and its recovery to Alertmanager, and list the notified receivers',
    extraHelp: '`rackwatch rehearse Outage` takes the way of a critical outage.',
    failureCondition: 'a notification failed or was not sent',
    optionNames: ['config', 'alertmanager', 'member', 'cluster'],
    argument: { name: 'ALERT' },
  },
  'upgrade-check': {
    help: 'compare the running Prometheus and Alertmanager with this release, and print the lines to change',
    extraHelp: 'It reads rules, targets, routes, inhibition rules and silences, and changes nothing.',
    failureCondition: 'a line has to be changed, or Prometheus or Alertmanager does not answer',
    optionNames: ['config', 'prometheus', 'alertmanager'],
  },
  completion: {
    help: 'print the completion script for a shell',
    extraHelp: 'For bash: rackwatch completion bash > /etc/bash_completion.d/rackwatch',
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

/** Every command once, the main ones first. */
export const commandGroups: readonly { readonly title: string; readonly names: readonly CommandName[] }[] = [
  { title: 'Get started', names: ['demo', 'init', 'serve', 'doctor'] },
  { title: 'Day to day', names: ['status', 'report', 'accept', 'preflight'] },
  { title: 'Notifications and dashboards', names: ['configure', 'rehearse', 'rules'] },
  { title: 'Maintain the setup', names: ['check', 'trust', 'upgrade-check', 'dump'] },
  { title: 'About rackwatch', names: ['help', 'manual', 'completion', 'version'] },
];
