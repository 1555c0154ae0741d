import { expect, test } from 'vitest';
import { ConfigError, parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { sources } from '../../src/sources/index.ts';
import { oneSource } from '../cli/program.ts';

const lxd = (lines: string) => `sources:\n  lxd:\n    certificate: c\n    key_file: k\n${lines}`;
const endpoints = '    endpoints: ["https://h:8443"]\n';

/** One mistake each, with the complete message. */
const invalidConfigs: readonly [name: string, yaml: string, message: string][] = [
  [
    'not YAML',
    'a: [\n',
    'f.yaml:2:1: Flow sequence in block collection must be sufficiently indented and end with a ]',
  ],
  ['a list', '- 1\n', 'f.yaml:1:1: expected a mapping of keys, not a list'],
  ['repeated key', 'listen: a:1\nlisten: b:1\n', 'f.yaml:2:1: duplicate key'],
  ['unknown key', 'listn: x\n', 'f.yaml:1:1: listn: unknown key: did you mean listen?'],
  [
    'removed key',
    'expectations: { forget_after: 7d }\n',
    'f.yaml:1:17: expectations.forget_after: remove this key: a missing thing is now reported until it returns, is replaced or is accepted',
  ],
  ['unknown source', 'sources:\n  lxc: {}\n', 'f.yaml:2:3: sources.lxc: unknown key: did you mean lxd?'],
  ['wrong type', 'listen: 9947\n', 'f.yaml:1:9: listen: expected text, not a number'],
  [
    'no port',
    'listen: localhost\n',
    'f.yaml:1:9: listen: not an address: use HOST:PORT, with an IPv6 address in brackets',
  ],
  [
    'IPv6 without brackets',
    'listen: "::1:9947"\n',
    'f.yaml:1:9: listen: not an address: use HOST:PORT, with an IPv6 address in brackets',
  ],
  ['missing key', 'sources:\n  lxd: {}\n', 'f.yaml:2:3: sources.lxd.endpoints: missing'],
  [
    'bad duration',
    'scrape_timeout: 10\n',
    'f.yaml:1:17: scrape_timeout: not a duration: use a number and a unit, such as 500ms, 30s, 5m or 1h30m',
  ],
  [
    'duration without unit',
    'scrape_timeout: "10"\n',
    'f.yaml:1:17: scrape_timeout: not a duration: use a number and a unit, such as 500ms, 30s, 5m or 1h30m',
  ],
  [
    'wrong scheme',
    lxd('    endpoints: ["http://h"]\n'),
    'f.yaml:5:17: sources.lxd.endpoints.0: not an endpoint: https://HOST:PORT or unix:///PATH/unix.socket',
  ],
  [
    'https without certificate',
    'sources:\n  lxd:\n    endpoints: ["https://h:8443"]\n',
    'f.yaml:3:5: sources.lxd.endpoints: an https endpoint needs certificate and key_file',
  ],
  [
    'two pins',
    lxd(`${endpoints}    server_certificate: s\n    server_fingerprint: "${'ab'.repeat(32)}"\n`),
    'f.yaml:7:25: sources.lxd.server_fingerprint: server_certificate and server_fingerprint are mutually exclusive',
  ],
  [
    'unknown collector',
    lxd(`${endpoints}    collectors: { natve: false }\n`),
    'f.yaml:6:19: sources.lxd.collectors.natve: unknown key: did you mean native?',
  ],
  [
    'role with a capital',
    lxd(`${endpoints}    links:\n      - { device: eth0, role: WAN }\n`),
    'f.yaml:7:31: sources.lxd.links.0.role: not a role: lower case letters, digits, _ and -',
  ],
  ['an invalid port', 'listen: "[::1]:70000"\n', 'f.yaml:1:9: listen: the port is out of range: use 1 to 65535'],
  [
    'an endpoint with an invalid port',
    lxd('    endpoints: ["https://h:84430"]\n'),
    'f.yaml:5:17: sources.lxd.endpoints.0: the port is out of range: use 1 to 65535',
  ],
  [
    'an OVN server with an invalid port',
    'sources:\n  ovn: { northbound: ["tcp:10.0.0.11:66410"] }\n',
    'f.yaml:2:23: sources.ovn.northbound.0: the port is out of range: use 1 to 65535',
  ],
  [
    'a misspelled required key: one line, not two',
    lxd('    endpoint: ["https://h:8443"]\n'),
    'f.yaml:5:5: sources.lxd.endpoint: unknown key: did you mean endpoints?',
  ],
  ['a key that does not resemble another one', 'watch: everything\n', 'f.yaml:1:1: watch: unknown key'],
  [
    'a key below a list',
    'sources:\n  bmc:\n    targets:\n      - { member: a, adress: b, address: c }\n',
    'f.yaml:4:22: sources.bmc.targets.0.adress: unknown key: did you mean address?',
  ],
  [
    'an enumeration',
    'log: { level: warning }\n',
    'f.yaml:1:15: log.level: expected one of fatal, error, warn, info, debug, trace',
  ],
  [
    'a misspelled value of an enumeration',
    'log: { level: debgu }\n',
    'f.yaml:1:15: log.level: expected one of fatal, error, warn, info, debug, trace: did you mean debug?',
  ],
  ['an empty list', lxd('    endpoints: []\n'), 'f.yaml:5:5: sources.lxd.endpoints: must have at least one entry'],
  [
    'a number as a duration, with a source',
    lxd(`${endpoints}    stale_after: 180\n`),
    'f.yaml:6:18: sources.lxd.stale_after: not a duration: use a number and a unit, such as 500ms, 30s, 5m or 1h30m',
  ],
  [
    'values that would disappear before the next read',
    lxd(`${endpoints}    min_age: 5m\n`),
    'f.yaml:6:14: sources.lxd.min_age: longer than stale_after: values would disappear before the next read',
  ],
  [
    'a tab, without errors that result from it',
    'sources:\n  lxd:\n\tendpoints: [a]\n    certificate: c\n    key_file: k\n',
    'f.yaml:3:1: this line is indented with a tab; YAML allows only spaces',
  ],
  ['an undefined alias', 'sources: *all\n', 'f.yaml:1:10: put *all in quotes: otherwise it refers to an anchor &all'],
  ...['[::]:9947', '[2001:db8::1]:9947'].map((address): (typeof invalidConfigs)[number] => [
    `${address} without quotes`,
    `# Or "::1".\nlisten: ${address} # any\nsources:\n  ceph: { managers: ["http://h:1"] }\n`,
    `f.yaml:2:9: put ${address} in quotes: otherwise YAML reads the brackets as a list`,
  ]),
  [
    'a URL with an IPv6 address without quotes in a list',
    'sources:\n  lxd: { endpoints: [https://[fd00::11]:8443] }\n',
    'f.yaml:2:22: put https://[fd00::11]:8443 in quotes: otherwise YAML reads the brackets as a list',
  ],
  [
    'a monitor that is a URL',
    'sources:\n  ceph: { managers: ["http://h:1"], monitors: ["http://10.0.0.11"] }\n',
    'f.yaml:2:48: sources.ceph.monitors.0: http://10.0.0.11: not the address of a monitor',
  ],
  [
    'mon_host without quotes in a list',
    'sources:\n  ceph: { managers: ["http://h:1"], monitors: [[v2:10.0.0.11:3300,v1:10.0.0.11:6789]] }\n',
    'f.yaml:2:48: sources.ceph.monitors.0: put the brackets in quotes: "[v2:…,v1:…]"',
  ],
  [
    'a code block of a Markdown page',
    '```yaml\nlisten: a:1\n```\n',
    'f.yaml:1:1: remove the lines with ``` of the Markdown page',
  ],
  ['a key without a space', 'listen:127.0.0.1:9947\na: b\n', 'f.yaml:1:1: a space is missing after listen:'],
  ...['    -10.0.0.11\n    -10.0.0.12\n', '    - 10.0.0.11\n    -10.0.0.12\n'].map(
    (items, index): (typeof invalidConfigs)[number] => [
      `item ${index} without a space`,
      `sources:\n  ceph:\n    monitors:\n${items}`,
      `f.yaml:${index + 4}:5: a space is missing after -`,
    ],
  ),
  ...['ssl:10.0.0.11:6641', 'unix:/run/ovn/nb.sock', 'https://[fd00::11]:8443'].map(
    (item): (typeof invalidConfigs)[number] => [
      `${item} in another column than the item above`,
      `sources:\n  ovn:\n    northbound:\n      - ${item}\n     - ${item}\n`,
      'f.yaml:5:1: A block sequence may not be used as an implicit map key',
    ],
  ),
  [
    'a host name instead of a URL',
    'links: { grafana: grafana.example.net }\n',
    'f.yaml:1:19: links.grafana: not a URL such as http://127.0.0.1:9090',
  ],
  [
    'a DNS server with a port in its address',
    'sources:\n  dns: { resolvers: { names: [a.b], servers: [{ name: a, address: "10.0.0.53:53" }] } }\n',
    'f.yaml:2:67: sources.dns.resolvers.servers.0.address: not an IP address',
  ],
  [
    'a prefix without a length',
    'sources:\n  frr: { prefixes: [10.0.0.0], routers: [{ name: a, sockets: /run/frr }] }\n',
    'f.yaml:2:21: sources.frr.prefixes.0: not a prefix such as 192.0.2.0/24',
  ],
  [
    'another file',
    '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\nsources:',
    'f.yaml:1:1: this is a certificate or key in PEM, not a configuration',
  ],
];

/** Adds a source to configurations without one, which would be a second mistake. */
const complete = (yaml: string) => (/sources:|^a:|^-/m.test(yaml) ? yaml : yaml + oneSource);

test.each(invalidConfigs)('%s', (_name, yaml, message) => {
  expect(() => parseConfig(configSchema(sources), complete(yaml), 'f.yaml')).toThrow(new ConfigError([message]));
});

test('lists all problems in the order of the file', () => {
  const yaml = 'listen: 1\nsources:\n  lxd:\n    min_age: soon\n    endpoints: []\nextra: 1\n';
  const problems = () => parseConfig(configSchema(sources), yaml, 'f.yaml');
  expect(problems).toThrow(ConfigError);
  let lines: readonly string[] = [];
  try {
    problems();
  } catch (error) {
    lines = (error as ConfigError).problems.map((line) => line.replace(/^f.yaml:(\d+):.*?: ([a-z_.]+): .*/, '$1 $2'));
  }
  expect(lines).toEqual(['1 listen', '4 sources.lxd.min_age', '5 sources.lxd.endpoints', '6 extra']);
});

test('lists the missing keys of an empty file', () => {
  const message = 'f.yaml:1:1: sources: no source is configured';
  expect(() => parseConfig(configSchema(sources), '', 'f.yaml')).toThrow(new ConfigError([message]));
});

test('rejects a password in the file without printing it', () => {
  const target = 'targets: [{ member: a, address: b, user: u, password: open-sesame }]';
  const parse = () => parseConfig(configSchema(sources), `sources:\n  bmc: { ${target} }\n`, 'f.yaml');
  const message =
    'f.yaml:2:64: sources.bmc.targets.0.password: secrets are not allowed in the configuration: use `{ env: NAME }` for an environment variable, or the key that ends in _file';
  expect(parse).toThrow(new ConfigError([message]));
});

test('reads the spaces of a web page as spaces', () => {
  const copied = `listen:\u00a0127.0.0.1:1\n${oneSource}`.replaceAll('  ', '\u00a0 ');
  expect(parseConfig(configSchema(sources), copied, 'f.yaml').listen).toBe('127.0.0.1:1');
});

test('ignores invisible characters of a web page', () => {
  const copied = `\u200blisten: 127.0.0.1:1\u200b\n\u2060${oneSource}`;
  expect(parseConfig(configSchema(sources), copied, 'f.yaml').listen).toBe('127.0.0.1:1');
});

test('adds the scheme to the addresses of Prometheus and Alertmanager', () => {
  const links = 'links: { prometheus: localhost:9090, alertmanager: 10.0.0.5:9093, grafana: https://g.example.net }\n';
  const config = parseConfig(configSchema(sources), links + oneSource, 'f.yaml');
  expect(JSON.parse(JSON.stringify(config.links))).toEqual({
    prometheus: 'http://localhost:9090',
    alertmanager: 'http://10.0.0.5:9093',
    grafana: 'https://g.example.net',
  });
});

test('missing keys have defaults', () => {
  const config = parseConfig(configSchema(sources), oneSource, 'f.yaml');
  expect(config).toMatchObject({
    expectations: { expected: [], accepted: [] },
    links: {},
    listen: '127.0.0.1:9947',
    scrape_timeout: 10_000,
    reload_by_http: false,
    log: { level: 'info' },
    sources: { ceph: expect.anything() },
    members: {},
    insights: {},
  });
});

test('common settings of sources have defaults in milliseconds', () => {
  const config = parseConfig(configSchema(sources), lxd(endpoints), 'f.yaml');
  expect(config.sources['lxd']).toMatchObject({ min_age: 5000, timeout: 9000, stale_after: 180_000, links: [] });
});
