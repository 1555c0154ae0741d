import { parseArgs } from 'node:util';

/** An option for `parseArgs`, with its texts for help, completion and the manual page. */
interface Option {
  readonly type: 'string' | 'boolean';
  readonly short?: string;
  readonly multiple?: boolean;
  readonly help: string;
  /** Placeholder for the value in help texts, such as `FILE`. Absent for a boolean option. */
  readonly value?: string;
  readonly choices?: readonly string[];
}

export const options = {
  config: { type: 'string', value: 'FILE', help: 'configuration file; where one is needed, rackwatch.yaml by default' },
  listen: { type: 'string', value: 'HOST:PORT', help: 'address to listen on, instead of the configured one' },
  strict: { type: 'boolean', help: 'treat warnings as errors' },
  source: { type: 'string', multiple: true, value: 'NAME', help: 'only this source; can be repeated' },
  json: { type: 'boolean', help: 'print JSON' },
  token: { type: 'string', value: 'TOKEN', help: 'trust token of LXD or Incus; - reads it from standard input' },
  endpoint: { type: 'string', value: 'URL', help: 'LXD or Incus server: https://HOST:PORT or unix:///PATH' },
  certificate: { type: 'string', value: 'FILE', help: 'client certificate that the server trusts' },
  key: { type: 'string', value: 'FILE', help: 'private key of the client certificate' },
  bmc: {
    type: 'string',
    value: 'RANGE',
    help: 'where to search for BMCs: 192.0.2.11-13, 192.0.2.0/27, 2001:db8::11-13 or host names',
  },
  site: {
    type: 'string',
    multiple: true,
    value: 'SITE',
    help: 'web site to check: a host name or a URL; can be repeated',
  },
  for: {
    type: 'string',
    value: 'SETUP',
    choices: ['compose', 'debian', 'existing'],
    help: 'only write the files for Docker Compose, the packages of Debian, or programs that you already run',
  },
  yes: { type: 'boolean', help: 'accept every proposed answer' },
  start: {
    type: 'boolean',
    help: "start rackwatch, configure and start Debian's Prometheus and Alertmanager, and send a test message",
  },
  name: { type: 'string', value: 'NAME', help: 'name of the missing thing, such as an OSD or a BGP peer' },
  kind: { type: 'string', value: 'KIND', help: 'all missing things of a kind, such as osd' },
  target: { type: 'string', value: 'TARGET', help: 'all missing things of a target' },
  until: {
    type: 'string',
    value: 'END',
    help: 'duration (8h), time (07:00), last day (2027-01-31), or "end" for as long as the fault lasts',
  },
  planned: { type: 'boolean', help: 'announce work on the instance or server THING, for at most a week' },
  revoke: { type: 'boolean', help: 'end the acceptance or the planned work now' },
  all: { type: 'boolean', help: 'all missing things; with --planned, work on everything' },
  scenario: { type: 'string', value: 'NAME', help: 'scenario to play, such as rolling-reboot; the demo lists all' },
  speed: { type: 'string', value: 'FACTOR', help: 'how many times faster the scenario runs' },
  members: { type: 'string', value: 'N', help: 'number of simulated servers: 1 for a standalone server, or 3 to 200' },
  instances: { type: 'string', value: 'N', help: 'number of instances; 21 per member by default' },
  osds: { type: 'string', value: 'N', help: 'number of OSDs; 4 per member by default' },
  peers: { type: 'string', value: 'N', help: 'number of BGP peers per router' },
  server: { type: 'string', value: 'NAME', choices: ['lxd', 'incus'], help: 'server to simulate; lxd by default' },
  format: {
    type: 'string',
    value: 'FORMAT',
    choices: ['files', 'prometheusrule', 'mixin'],
    help: 'Prometheus rule file (default), PrometheusRule resources or mixin in JSON',
  },
  'cluster-label': {
    type: 'string',
    value: 'NAME',
    help: 'label that identifies a cluster; cluster by default',
  },
  runbooks: { type: 'string', value: 'URL', help: 'base URL of the runbooks' },
  dashboards: { type: 'string', value: 'URL', help: 'base URL of Grafana' },
  set: {
    type: 'string',
    multiple: true,
    value: 'NAME=VALUE',
    help: 'limit (CephOsdNearlyFull=0.75) or duration (CephOsdNearlyFull.for=1h) of an alert; can be repeated',
  },
  prometheus: {
    type: 'string',
    value: 'URL',
    help: 'Prometheus server; by default links.prometheus, or else http://127.0.0.1:9090',
  },
  alertmanager: {
    type: 'string',
    value: 'URL',
    help: 'Alertmanager; by default links.alertmanager, or else http://127.0.0.1:9093',
  },
  member: { type: 'string', value: 'NAME', help: 'value of the label member of the test alert' },
  cluster: {
    type: 'string',
    value: 'NAME',
    help: 'value of the label cluster of the test alert, for routes that match on it; the default value is rehearsal',
  },
  url: {
    type: 'string',
    value: 'URL',
    help: 'URL of the running rackwatch; by default, its configured address or http://127.0.0.1:9947',
  },
  wait: { type: 'string', value: 'DURATION', help: 'how long to wait until the member can be rebooted: 30m' },
  'list-running': { type: 'boolean', help: 'print the ids of all that runs on the member, and the answer to stderr' },
  expect: { type: 'string', value: 'IDS', help: 'also require that these ids from --list-running run again' },
  version: { type: 'boolean', help: 'print the version' },
  help: { type: 'boolean', short: 'h', help: 'show the help of the command' },
} as const satisfies Readonly<Record<string, Option>>;

export type OptionName = keyof typeof options;
export type CliOptions = ReturnType<typeof parseCommandLine>['values'];

export const optionOf = (name: OptionName): Option => options[name];

/** @throws TypeError for an unknown option or a missing value */
export const parseCommandLine = (args: readonly string[]) =>
  parseArgs({ args: [...args], options, allowPositionals: true });
