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
  /** One placeholder for each word. */
  readonly name: string;
  readonly optional?: true;
  /** This is a function because the choices of `help` refer to `definitions`, which is still being initialized. */
  readonly choices?: () => readonly string[];
}

/** The help, the shell completions, the manual page and the command reference are generated from this. */
const definitions = {
  demo: {
    help: 'run rackwatch on a simulated cluster or server, and try out failure and maintenance scenarios',
    optionNames: ['listen', 'scenario', 'speed', 'server', 'members', 'instances', 'osds', 'peers'],
  },
  init: {
    help: 'inspect an LXD or Incus server and write a configuration file',
    extraHelp:
      'It also looks for node_exporter, Ceph, OVN, FRR and BMCs. It creates its own read-only key with the trust token, certificate or socket that you give it. If the server has no such keys, or withholds events from them, init asks, and a script needs --read-only or --full-access. It asks where to send notifications. It also asks for your websites, the Ceph key and the BMC login, and tests them. If the file already exists, init connects with the credentials in it, adds anything new, and offers to update outdated addresses, member names and BGP roles. If you installed the service from the Debian package or the tarball and run init as root, it writes to /etc/rackwatch, unless the working directory contains a rackwatch.yaml. In a terminal, it then offers to start the services. With --yes or piped input, it starts them only if you add --start.',
    failureCondition:
      'the server cannot be read, the file cannot be written, or a service start or test notification that you asked for fails',
    optionNames: [
      'config',
      'token',
      'endpoint',
      'certificate',
      'key',
      'fingerprint',
      'read-only',
      'full-access',
      'listen',
      'router',
      'copy-ovn-key',
      'bmc',
      'site',
      'internet',
      'yes',
      'start',
      'join-socket-group',
    ],
  },
  configure: {
    help: 'apply the configuration to rackwatch, Prometheus and Alertmanager',
    extraHelp:
      'Run it after every configuration change and every upgrade. It updates the files that were generated from this configuration, copies your own rules from rules.d, then reloads the services whose files have changed, or prints the command to run next. If you have edited a file, it keeps your version and writes the new one to NAME.new.',
    failureCondition:
      'the service cannot read a file, a rule in rules.d is invalid, a file cannot be written, a file that you edited is missing a change, or a reload fails',
    optionNames: ['config', 'for', 'dry-run', 'json'],
    needsConfig: true,
  },
  trust: {
    help: 'show the new LXD or Incus cluster certificate, and trust it once you confirm',
    extraHelp:
      'It replaces the pinned certificate in every source. If a CA issued the new certificate, as with ACME, it offers to verify the CA and server name instead.',
    failureCondition:
      'you do not confirm the certificate, no endpoint responds, or the endpoints have different certificates',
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
    help: 'read every monitored system once, and report setup problems',
    extraHelp:
      'It reports failed connections, missing permissions, configured names that match nothing, and the impact of the next failure.',
    failureCondition:
      'a system is unreachable, some of its data cannot be collected, a name matches nothing, or nobody would receive alerts',
    optionNames: ['config', 'source', 'json'],
    needsConfig: true,
  },
  dump: {
    help: 'read every monitored system once and print the metrics',
    failureCondition: 'some data could not be collected',
    optionNames: ['config', 'source'],
    needsConfig: true,
  },
  serve: {
    help: 'serve /metrics and the web UI until SIGTERM; SIGHUP reloads the configuration',
    failureCondition: 'the server cannot start',
    optionNames: ['config', 'listen', 'source'],
    needsConfig: true,
  },
  status: {
    help: 'print the current state, the incidents and the servers',
    extraHelp:
      'It queries the running rackwatch. Without --url, it takes the listen address and login from the configuration. It exits with 0 if all is well, with 3 if the state is unknown or rackwatch does not respond, and with 4 if the cluster is degraded or in maintenance.',
    failureCondition: 'the cluster is broken',
    optionNames: ['url', 'config', 'json'],
  },
  report: {
    help: 'print the weekly report: what needs attention and what happened',
    extraHelp:
      'It queries the running rackwatch. WEEK is "last" or a week such as 2026-W52. If you omit it, the report covers the last 7 days.',
    failureCondition: 'rackwatch does not respond, or there is no such week',
    optionNames: ['url', 'config', 'json'],
    argument: { name: 'WEEK', optional: true },
  },
  usage: {
    help: 'print how much CPU, memory, disk and network each instance or project has used',
    extraHelp:
      'It queries the running rackwatch. PERIOD is hour, day, week, month or year, which end now, or a calendar month such as 2026-12. The default is week.',
    failureCondition: 'rackwatch does not respond, or there is no such period',
    optionNames: ['url', 'config', 'by', 'csv', 'json'],
    argument: { name: 'PERIOD', optional: true },
  },
  accept: {
    help: 'accept (acknowledge) a known fault or missing objects, announce planned work, or list them',
    extraHelp:
      'CHECK is the type of fault and THING is the affected object, as in the check and thing labels of the rackwatch_finding metric. For THING, you can also use the name shown in the web UI. You can omit CHECK if the object has only one fault. An accepted fault sends no notifications, as long as Prometheus scrapes rackwatch_finding. If the fault clears and comes back, it is still accepted, unless you used --until end. The acceptance does not apply while the fault is worse than when you accepted it.',
    failureCondition:
      'the running rackwatch has not seen the fault in the last day, the name is ambiguous, or no missing object matches',
    optionNames: ['config', 'until', 'planned', 'revoke', 'name', 'kind', 'target', 'source', 'all'],
    argument: { name: 'CHECK THING', optional: true },
    needsConfig: true,
  },
  preflight: {
    help: 'check whether a cluster member can be rebooted now, and explain why or why not',
    extraHelp:
      'It queries the running rackwatch. With --config, it reads the monitored systems directly instead. It exits with 3 if information is missing or rackwatch does not respond. Reboot only if it exits with 0.',
    failureCondition: 'the member cannot be rebooted now, or still cannot be when --wait runs out',
    optionNames: ['url', 'config', 'wait', 'json', 'list-running', 'expect'],
    argument: { name: 'MEMBER' },
  },
  rules: {
    help: 'print the alert rules for Prometheus, the Prometheus operator or a mixin',
    extraHelp:
      'rackwatch applies thresholds and delays itself. --config only adds your links, and omits the rules for /probe if you have no fleet.',
    optionNames: ['config', 'format', 'cluster-label', 'runbooks', 'dashboards'],
  },
  rehearse: {
    help: 'send a test alert and its recovery to Alertmanager, and list who was notified',
    extraHelp: '`rackwatch rehearse Outage` follows the same route as a critical outage.',
    failureCondition: 'a notification failed or was not sent',
    optionNames: ['config', 'alertmanager', 'member', 'cluster'],
    argument: { name: 'ALERT' },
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

/** Every command once, the main ones first. */
export const commandGroups: readonly { readonly title: string; readonly names: readonly CommandName[] }[] = [
  { title: 'Get started', names: ['demo', 'init', 'serve', 'doctor'] },
  { title: 'Day to day', names: ['status', 'report', 'usage', 'accept', 'preflight'] },
  { title: 'Notifications and dashboards', names: ['configure', 'rehearse', 'rules'] },
  { title: 'Maintain the setup', names: ['check', 'trust', 'dump'] },
  { title: 'About rackwatch', names: ['help', 'manual', 'completion', 'version'] },
];
