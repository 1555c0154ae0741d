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
  config: {
    type: 'string',
    value: 'FILE',
    help: 'configuration file; rackwatch.yaml by default if the command needs one',
  },
  listen: { type: 'string', value: 'HOST:PORT', help: 'address to listen on, instead of the configured one' },
  strict: { type: 'boolean', help: 'treat warnings as errors' },
  source: { type: 'string', multiple: true, value: 'NAME', help: 'use only this source; can be repeated' },
  json: { type: 'boolean', help: 'print JSON' },
  token: { type: 'string', value: 'TOKEN', help: 'LXD or Incus trust token; use - to read it from standard input' },
  endpoint: { type: 'string', value: 'URL', help: 'LXD or Incus server: https://HOST:PORT or unix:///PATH' },
  certificate: { type: 'string', value: 'FILE', help: 'client certificate that the server trusts' },
  key: { type: 'string', value: 'FILE', help: 'private key for the client certificate' },
  bmc: {
    type: 'string',
    value: 'RANGE',
    help: 'where to search for BMCs: 192.0.2.11-13, 192.0.2.0/27, 2001:db8::11-13 or host names',
  },
  site: {
    type: 'string',
    multiple: true,
    value: 'SITE',
    help: 'website to monitor: a host name or a URL; can be repeated',
  },
  internet: {
    type: 'string',
    multiple: true,
    value: 'URL',
    help: 'check from one instance per network that this URL answers; give two unrelated ones',
  },
  for: {
    type: 'string',
    value: 'SETUP',
    choices: ['compose', 'debian', 'existing'],
    help: 'only write the files for Docker Compose, the Debian packages, or programs that you already run',
  },
  yes: { type: 'boolean', help: 'use the default answers, and answer yes to confirmations' },
  start: {
    type: 'boolean',
    help: "start rackwatch, configure and start Debian's Prometheus and Alertmanager, and send a test notification",
  },
  name: { type: 'string', value: 'NAME', help: 'name of the missing object, such as an OSD or a BGP peer' },
  kind: { type: 'string', value: 'KIND', help: 'all missing objects of this kind, such as osd' },
  target: {
    type: 'string',
    value: 'TARGET',
    help: 'all missing objects on this target (a system that a source reads)',
  },
  until: {
    type: 'string',
    value: 'END',
    help: 'a duration (8h), a time (07:00), the last day (2027-01-31), or "end" (until the fault is fixed)',
  },
  planned: { type: 'boolean', help: 'announce planned work on THING (an instance or server), for up to a week' },
  revoke: { type: 'boolean', help: 'end the acceptance or the planned work now' },
  all: { type: 'boolean', help: 'all missing objects; with --planned, announce work on everything' },
  scenario: {
    type: 'string',
    value: 'NAME',
    help: 'scenario to play, such as rolling-reboot; the demo lists them all',
  },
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
    help: 'a Prometheus rule file (default), PrometheusRule resources or a JSON mixin',
  },
  'cluster-label': {
    type: 'string',
    value: 'NAME',
    help: 'label that identifies a cluster; cluster by default',
  },
  runbooks: { type: 'string', value: 'URL', help: 'base URL of the runbooks' },
  dashboards: { type: 'string', value: 'URL', help: 'Grafana base URL' },
  prometheus: {
    type: 'string',
    value: 'URL',
    help: 'Prometheus URL; by default links.prometheus, or http://127.0.0.1:9090 if that is not set',
  },
  alertmanager: {
    type: 'string',
    value: 'URL',
    help: 'Alertmanager URL; by default links.alertmanager, or http://127.0.0.1:9093 if that is not set',
  },
  member: { type: 'string', value: 'NAME', help: 'value for the member label on the test alert' },
  cluster: {
    type: 'string',
    value: 'NAME',
    help: 'value for the cluster label on the test alert, if your routes match on it; rehearsal by default',
  },
  url: {
    type: 'string',
    value: 'URL',
    help: 'URL of the running rackwatch; by default, its configured address or http://127.0.0.1:9947',
  },
  wait: { type: 'string', value: 'DURATION', help: 'how long to wait until the member can be rebooted, such as 30m' },
  'list-running': {
    type: 'boolean',
    help: 'print the IDs of everything running on the member; the result goes to stderr',
  },
  expect: { type: 'string', value: 'IDS', help: 'also require these IDs from --list-running to be running again' },
  version: { type: 'boolean', help: 'print the version' },
  help: { type: 'boolean', short: 'h', help: 'show help for the command' },
} as const satisfies Readonly<Record<string, Option>>;

export type OptionName = keyof typeof options;
export type CliOptions = ReturnType<typeof parseCommandLine>['values'];

export const optionOf = (name: OptionName): Option => options[name];

/** @throws TypeError for an unknown option or a missing value */
export const parseCommandLine = (args: readonly string[]) =>
  parseArgs({ args: [...args], options, allowPositionals: true });
