import { expect, test } from 'vitest';
import { metricNamesIn } from '../../../src/checks/framework/metric-names.ts';
import { readShippedAlerts } from '../../../src/cli/alerts/shipped-alerts.ts';
import { alertsOnDroppedFamilies } from '../../../src/cli/doctor/unmatched/families.ts';
import { listUnmatched } from '../../../src/cli/doctor/unmatched/index.ts';
import { describeUnmatched } from '../../../src/cli/doctor/unmatched/line.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { factsView } from '../../../src/engine/insight.ts';
import type { TargetView } from '../../../src/engine/target.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';

const view = (source: string, target: string, facts: object, { families = [] as readonly string[], up = true } = {}) =>
  ({
    source,
    target,
    up,
    ageSeconds: 1,
    lastCycle: { outcomes: [] },
    snapshot: { facts, texts: [new Map(families.map((name) => [name, { series: 0 }]))] },
  }) as unknown as TargetView;

const member = (name: string) => ({ name, url: '', status: 'online', roles: [] });
const rack = [
  view('lxd', 'cluster', { members: [member('abydos'), member('langara')] }, { families: ['lxd_cpu_seconds_total'] }),
  view('lxd', 'abydos', { devices: ['bond0', 'bond0.50', 'eno1'], links: [] }),
  view('ceph', 'cluster', { pools: [{ name: 'lxd-ssd' }], osds: [{ id: '0', member: '', host: 'node1' }] }),
];

function inputOf(yaml: string, views: readonly TargetView[] = rack) {
  const config = parseConfig(configSchema(sources, insights), yaml, 'test');
  return { config, facts: factsView(views), views, sources, insights, alerts: readShippedAlerts(), nowMs: 0 };
}
const lxd = (more: string) => `sources: { lxd: { endpoints: ["unix:///s"], ${more} } }\n`;
const report = (yaml: string, views = rack) => listUnmatched(inputOf(yaml, views)).map(describeUnmatched);

test.each([
  [
    'a link that no member has',
    lxd('links: [{ device: bond0.5O, role: wan }, { device: "bond*", role: uplink }]'),
    ['sources.lxd.links.0.device: bond0.5O: no member has this device: did you mean bond0.50?'],
  ],
  [
    'a link that an earlier entry takes',
    lxd('links: [{ device: "bond*", role: uplink }, { device: bond0.50, role: wan }]'),
    ['sources.lxd.links.1.device: bond0.50: an earlier entry matches all of its devices'],
  ],
  [
    'a member and its name in Ceph',
    `${lxd('')}members: { abydoss: {}, langara: { ceph_host: node2 } }\n`,
    [
      'members.abydoss: abydoss: no member has this name: did you mean abydos?',
      'members.langara.ceph_host: node2: no host of Ceph has this name: did you mean node1?',
    ],
  ],
  [
    'the member of a BMC',
    'sources: { bmc: { targets: [{ member: langarra, address: a }] } }\n',
    ['sources.bmc.targets.0.member: langarra: no member has this name: did you mean langara?'],
  ],
  [
    'families',
    lxd('keep_families: ["lxd_cpuu_*"], drop_families: [lxd_link_upp, "lxd_cpu_*"]'),
    [
      'sources.lxd.keep_families.0: lxd_cpuu_*: no metric family matches: did you mean lxd_cpu_*?',
      'sources.lxd.drop_families.0: lxd_link_upp: no metric family matches: did you mean lxd_link_up?',
    ],
  ],
  [
    'a pool',
    'sources: { ceph: { managers: ["http://h:1"], pools: { lxd-sdd: { size: 3 } } } }\n',
    ['sources.ceph.pools.lxd-sdd: lxd-sdd: Ceph has no pool of this name: did you mean lxd-ssd?'],
  ],
  [
    'expected and accepted things',
    `${lxd('')}expectations:
  expected:
    - { source: lxd, target: cluster, kind: member, name: orilla }
    - { source: lxd, target: cluster, kind: membre, name: abydos }
  accepted: [{ source: lxdd }, { source: lxd, kind: member, name: gone }]\n`,
    [
      'expectations.expected.0.name: orilla: nothing in the cluster has this name',
      'expectations.expected.1.kind: membre: nothing in the cluster has this kind: did you mean member?',
      'expectations.accepted.0.source: lxdd: nothing in the cluster has this source: did you mean lxd?',
    ],
  ],
])('unmatched: %s', (_what, yaml, lines) => {
  expect(report(yaml)).toEqual(lines);
});

test('lists rules without an instance, and zones without a server', () => {
  const yaml = `sources:
  dns:
    lxd: { endpoints: ["unix:///s"] }
    authoritative: { zones: [example.net, exmaple.org], instances: [{ name: ns* }, { name: dnss1 }] }\n`;
  const server = {
    project: '',
    name: 'ns1',
    member: '',
    role: 'authoritative',
    group: 'authoritative',
    hasAnswered: true,
  };
  const correct = new Map([
    ['example.net', true],
    ['exmaple.org', false],
  ]);
  const views = [
    view('dns', 'discovery', {
      instanceCounts: new Map([['authoritative', 1]]),
      unmatchedRules: new Map([['authoritative', [1]]]),
    }),
    view('dns', 'ns1', { server, isCorrectByDomain: correct }),
    view('lxd', 'instances', { instances: [{ project: 'default', name: 'dns1' }] }),
  ];
  expect(report(yaml, views)).toEqual([
    'sources.dns.authoritative.instances.1: name: dnss1: no instance matches this rule: did you mean name: dns1?',
    'sources.dns.authoritative.zones.1: exmaple.org: no server has this zone',
  ]);
});

test('reports no missing link while a member does not respond', () => {
  const silent = view('lxd', 'langara', {}, { up: false });
  expect(report(lxd('links: [{ device: bond9, role: wan }]'), [...rack, silent])).toEqual([]);
});

test('lists alerts that use excluded metrics', () => {
  const [idle] = alertsOnDroppedFamilies(inputOf(lxd('keep_families: ["lxd_cpu_*"]')));
  expect(idle).toMatchObject({ source: 'lxd', intended: true, reason: expect.stringContaining('keep_families: ') });
  expect(idle?.alerts).toEqual(expect.arrayContaining(['MemberOffline', 'StoragePoolFull', 'CertificateExpiring']));
  expect(alertsOnDroppedFamilies(inputOf(lxd('')))).toEqual([]);
});

test('finds names in regular expressions of __name__ as well', () => {
  const names = metricNamesIn('max({__name__=~"(lxd|incus)_(instance|volume)_up\\\\.?", job="x"}) or ceph_osd_up');
  for (const name of ['lxd_instance_up', 'incus_volume_up', 'ceph_osd_up']) expect(names.has(name), name).toBe(true);
  for (const name of ['lxd_instance_up_total', 'xlxd_instance_up', 'lxd_pool_up'])
    expect(names.has(name), name).toBe(false);
});

test('a prefix matches the table of a router in any notation', () => {
  const routers = [view('frr', 'r1', { routes: { complete: ['ipv6'], paths: new Map([['2001:db8::/48', [{}]]]) } })];
  const prefixes = '["2001:DB8:0::/48", "2001:db8:1::/48"]';
  expect(report(`sources: { frr: { prefixes: ${prefixes}, routers: [{ name: r1, sockets: /s }] } }`, routers)).toEqual([
    'sources.frr.prefixes.1: 2001:db8:1::/48: no router has a path to this prefix',
  ]);
});

test.each([
  ['abydos', []],
  ['outside', []],
  ['node4', []],
  ['abidos', ['insights.survival.servers.frr01: abidos: no member has this name: did you mean abydos?']],
])('a server may be outside the cluster, unless its name looks like a typo: %s', (name, expected) => {
  const views = [view('lxd', 'cluster', { members: [member('abydos'), member('node3')] })];
  expect(report(`${lxd('')}insights: { survival: { servers: { frr01: ${name} } } }`, views)).toEqual(expected);
});
