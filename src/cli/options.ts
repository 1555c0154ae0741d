/** An option, with its texts for help, completion and the manual page. */
interface Option {
  readonly multiple?: boolean;
  readonly help: string;
  /** Placeholder for the value in help texts, such as `FILE`. Absent for a boolean option. */
  readonly value?: string;
  readonly choices?: readonly string[];
}

export const options = {
  config: {
    value: 'FILE',
    help: 'configuration file; rackwatch.yaml by default if the command needs one',
  },
  listen: {
    value: 'HOST:PORT',
    help: 'address to listen on, instead of the configured one; init saves it, and creates the logins',
  },
  strict: { help: 'treat warnings as errors' },
  source: { multiple: true, value: 'NAME', help: 'use only this source; can be repeated' },
  json: { help: 'print JSON' },
  csv: { help: 'print CSV' },
  by: {
    value: 'KIND',
    choices: ['instance', 'project'],
    help: 'one row for each instance, which is the default, or each project',
  },
  token: { value: 'TOKEN', help: 'LXD or Incus trust token; use - to read it from standard input' },
  endpoint: { value: 'URL', help: 'LXD or Incus server: https://HOST:PORT or unix:///PATH' },
  certificate: { value: 'FILE', help: 'client certificate that the server trusts' },
  key: { value: 'FILE', help: 'private key for the client certificate' },
  fingerprint: { value: 'SHA256', help: "with --certificate: the server's certificate_fingerprint from `lxc info`" },
  'read-only': { help: 'keep only a read-only key; the default on LXD 5.21.3, 6.2 and Incus 7.6 or newer' },
  'full-access': { help: 'keep all the access that the token, certificate or socket gives' },
  router: {
    multiple: true,
    value: 'INSTANCE',
    help: 'monitor FRR by running vtysh in this instance, NAME or PROJECT/NAME; can be repeated',
  },
  'copy-ovn-key': { help: "copy the server's OVN client key, which can also write to OVN" },
  'join-socket-group': {
    help: "with --start: add the service to the Unix socket's group, which is equivalent to root",
  },
  bmc: {
    value: 'RANGE',
    help: 'where to search for BMCs: 192.0.2.11-13, 192.0.2.0/27, 2001:db8::11-13 or host names',
  },
  site: {
    multiple: true,
    value: 'SITE',
    help: 'website to monitor: a host name or a URL; can be repeated',
  },
  internet: {
    multiple: true,
    value: 'URL',
    help: 'check from two instances per network that this URL answers; give two unrelated ones',
  },
  for: {
    value: 'SETUP',
    choices: ['compose', 'debian', 'existing'],
    help: 'only write the files for Docker Compose, the Debian packages (installed if missing), or your own programs',
  },
  'dry-run': { help: 'show what would change, and change nothing' },
  yes: { help: 'take the default answer to each question; those that default to no have their own options' },
  start: {
    help: "start rackwatch, install and start Debian's Prometheus and Alertmanager, and test new receivers",
  },
  name: { value: 'NAME', help: 'name of the missing object, such as an OSD or a BGP peer' },
  kind: { value: 'KIND', help: 'all missing objects of this kind, such as osd' },
  target: {
    value: 'TARGET',
    help: 'all missing objects on this target (a system that a source reads)',
  },
  until: {
    value: 'END',
    help: 'a duration (8h), a time (07:00), the last day (2027-01-31), or "end" (until the fault is fixed)',
  },
  planned: { help: 'announce planned work on THING (an instance or server), for up to a week' },
  revoke: { help: 'end the acceptance or the planned work now' },
  all: { help: 'all missing objects; with --planned, announce work on everything' },
  scenario: {
    value: 'NAME',
    help: 'scenario to play, such as rolling-reboot; the demo lists them all',
  },
  speed: { value: 'FACTOR', help: 'how many times faster the scenario runs' },
  members: { value: 'N', help: 'number of simulated servers: 1 for a standalone server, or 3 to 200' },
  instances: { value: 'N', help: 'number of instances; 21 per member by default' },
  osds: { value: 'N', help: 'number of OSDs; 4 per member by default' },
  peers: { value: 'N', help: 'number of BGP peers per router' },
  server: { value: 'NAME', choices: ['lxd', 'incus'], help: 'server to simulate; lxd by default' },
  format: {
    value: 'FORMAT',
    choices: ['files', 'prometheusrule', 'mixin'],
    help: 'a Prometheus rule file (default), PrometheusRule resources or a JSON mixin',
  },
  'cluster-label': {
    value: 'NAME',
    help: 'label that identifies a cluster; cluster by default',
  },
  runbooks: { value: 'URL', help: 'base URL of the runbooks, for the alerts that Prometheus judges' },
  dashboards: { value: 'URL', help: 'Grafana base URL, for the same alerts' },
  alertmanager: {
    value: 'URL',
    help: 'Alertmanager URL; by default links.alertmanager, or http://127.0.0.1:9093 if that is not set',
  },
  member: { value: 'NAME', help: 'value for the member label on the test alert' },
  cluster: {
    value: 'NAME',
    help: 'value for the cluster label on the test alert, if your routes match on it; rehearsal by default',
  },
  url: {
    value: 'URL',
    help: 'URL of the running rackwatch; by default, its configured address or http://127.0.0.1:9947',
  },
  wait: { value: 'DURATION', help: 'how long to wait until the member can be rebooted, such as 30m' },
  'list-running': {
    help: 'print the IDs of everything running on the member; the result goes to stderr',
  },
  expect: { value: 'IDS', help: 'also require these IDs from --list-running to be running again' },
  help: { help: 'show help for the command' },
} as const satisfies Readonly<Record<string, Option>>;

export type OptionName = keyof typeof options;

type ValueOf<T> = T extends { multiple: true } ? string[] : T extends { value: string } ? string : boolean;

/** The options on a command line. */
export type CliOptions = { [Name in OptionName]?: ValueOf<(typeof options)[Name]> };

export const optionOf = (name: OptionName): Option => options[name];
