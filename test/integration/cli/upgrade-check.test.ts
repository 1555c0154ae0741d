import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { checkAlertmanager, migrateMatcher } from '../../../src/cli/upgrade-check/check-alertmanager.ts';
import { checkPrometheus, type LoadedGroup } from '../../../src/cli/upgrade-check/check-prometheus.ts';
import { parseMatchers } from '../../../src/protocols/prometheus/matchers.ts';
import { renderRuleFiles } from '../../../src/rules/render.ts';
import type { RuleGroup } from '../../../src/rules/rule.ts';
import { readShippedRuleFiles } from '../../alerts/rule-files.ts';
import { configFile, oneSource } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';

test.each([
  ['alertname="LxdMemberOffline"', 'alertname="MemberOffline"'],
  ['alertname!="LxdSilent"', 'alertname!="ClusterSilent"'],
  ['alertname=LxdSilent', 'alertname="ClusterSilent"'],
  ['alertname="CephHealthReduced"', 'alertname="CephHealthWarning", maintenance="expected"'],
  [
    'alertname=~"LxdInstance(Down|Displaced)"',
    'alertname=~"LxdInstance(Down|Displaced)|InstanceDisplaced|InstanceDown"',
  ],
  ['alertname=~"CephOsdDown|LxdMemberSilent"', 'alertname=~"CephOsdDown|MemberSilent"'],
  ['alertname=~"(Lxd)?MemberSilent"', undefined],
  ['alertname=~".*"', undefined],
  ['alertname="MemberOffline"', undefined],
  ['member="LxdSilent"', undefined],
  ['{ alertname="LxdSilent", severity="critical" }', 'alertname="ClusterSilent"'],
  ['severity="critical",alertname=~"LxdSilent|Other"', 'alertname=~"ClusterSilent|Other"'],
])('%s becomes %s', (text, migrated) => {
  expect(parseMatchers(text).flatMap((matcher) => migrateMatcher(matcher) ?? [])).toEqual(migrated ? [migrated] : []);
});

test('reads routes and inhibition rules in their oldest syntax at all levels', () => {
  const config = {
    route: { receiver: 'mail', routes: [{ routes: [{ receiver: 'pager', match: { alertname: 'LxdSilent' } }] }] },
    inhibit_rules: [{ target_match_re: { alertname: 'LxdMemberBlocked|Other' }, equal: ['cluster', 'absent'] }],
  };
  expect(checkAlertmanager(config, []).map(({ location, suggestedLines }) => [location, ...suggestedLines])).toEqual([
    ['alertmanager.yml: route to pager: alertname="LxdSilent"', 'alertname="ClusterSilent"'],
    [
      'alertmanager.yml: inhibit_rules[0].target_matchers: alertname=~"LxdMemberBlocked|Other"',
      'alertname=~"MemberBlocked|Other"',
    ],
  ]);
});

const shipped = readShippedRuleFiles();
const load = (path: (name: string) => string, names = shipped.map(({ file }) => file)): LoadedGroup[] =>
  shipped
    .filter(({ file }) => names.includes(file))
    .flatMap(({ file, groups }) =>
      groups.map(({ rules }) => ({
        file: path(file),
        rules: rules.map(({ alert, expr, record = '' }) => ({ name: alert ?? record, query: expr })),
      })),
    );
const inFolder = (name: string) => `/etc/rules/${name}`;
const allBut = (missing: string) => shipped.map(({ file }) => file).filter((file) => file !== missing);
const check = (groups: readonly LoadedGroup[], more = {}) =>
  checkPrometheus({ groups, targets: [], patterns: [], ...more }, renderRuleFiles()).map(
    ({ location, suggestedLines }) => [location, ...suggestedLines],
  );

test.each(shipped.map(({ file }) => file))('names the missing file %s', (file) => {
  expect(check(load(inFolder, allBut(file)))).toEqual([['prometheus.yml: rule_files', `- /etc/rules/${file}`]]);
});

test('names a rackwatch that is older than the rules', () => {
  const withState = (state: string) =>
    load(inFolder).map((group) => ({ ...group, rules: group.rules.map((rule) => ({ ...rule, state })) }));
  expect(check(withState('inactive'))).toEqual([]);
  expect(check(withState('pending')).map(([location]) => location)).toEqual(['the running rackwatch']);
});

test('a rule file must be listed or match a pattern', () => {
  const groups = load(inFolder, allBut('dns.yml'));
  expect(check(load(inFolder))).toEqual([]);
  expect(check(groups, { patterns: ['/etc/other/*.yml'] })).toEqual([
    ['prometheus.yml: rule_files', '- /etc/rules/dns.yml'],
  ]);
  const copied = [
    ['/etc/rules/dns.yml', 'the file alerts/rules/dns.yml of this release, or that of `rackwatch configure`'],
  ];
  expect(check(groups, { patterns: ['/etc/rules/*.yml'] })).toEqual(copied);
});

test('prints a single file again if it is older, but not for sources that are not configured', async () => {
  const { stdout } = await runCommand('rules', '--config', configFile(oneSource));
  const { groups } = parse(stdout) as { readonly groups: readonly RuleGroup[] };
  const rules = groups.flatMap((group) =>
    group.rules.map(({ alert, expr, record = '' }) => ({ name: alert ?? record, query: expr })),
  );
  const checkRules = (names: readonly string[]) =>
    check([{ file: '/etc/rackwatch.yml', rules: rules.filter(({ name }) => !names.includes(name)) }]);
  expect(checkRules([])).toEqual([]);
  expect(checkRules(['CephOsdDown'])).toEqual([
    ['/etc/rackwatch.yml', 'the output of `rackwatch rules` with your options'],
  ]);
});

test('accepts that OsdLossNotSurvivable is omitted without Ceph', async () => {
  const file = configFile('sources: { lxd: { endpoints: ["unix:///s"] } }');
  const { stdout } = await runCommand('rules', '--config', file);
  const { groups } = parse(stdout) as { readonly groups: readonly RuleGroup[] };
  const rules = groups.flatMap((group) =>
    group.rules.map(({ alert, expr, record = '' }) => ({ name: alert ?? record, query: expr })),
  );
  expect(check([{ file: '/etc/rackwatch.yml', rules }])).toEqual([]);
});

test('accepts that the Prometheus operator has no rules for sources that are not configured', () => {
  const path = (name: string) =>
    `/etc/prometheus/rules/prometheus-k8s-rulefiles-0/monitoring-rackwatch-${name.replace('.yml', '')}-0b8f2c1e-5d0c-4f57-9a39-6f2f6c1d0a11.yaml`;
  const groups = load(path, allBut('dns.yml'));
  expect(check(groups)).toEqual([]);
  const older = groups.map(({ file, rules }) => ({ file, rules: rules.filter(({ name }) => name !== 'CephOsdDown') }));
  expect(check(older)).toEqual([[path('ceph.yml'), 'the output of `rackwatch rules` with your options']]);
});

test('does not mistake a file of another project for an older one, although it has alerts with the same name', () => {
  const foreign = { name: 'HaproxyServerDown', query: 'haproxy_server_up == 0', labels: { severity: 'critical' } };
  const groups = [...load(inFolder, allBut('haproxy.yml')), { file: '/etc/rules/balancers.yml', rules: [foreign] }];
  expect(check(groups)).toEqual([['prometheus.yml: rule_files', '- /etc/rules/haproxy.yml']]);
});

test('finds old names in custom rules', () => {
  const rules = [
    { name: 'Own', query: 'ALERTS{alertname="LxdMemberOffline"} or member_device:lxd_link_utilization:ratio5m > 1' },
    { name: 'Other', query: 'my:member_device:lxd_link_utilization:ratio5m' },
  ];
  expect(check([...load(inFolder), { file: '/etc/own.yml', rules }])).toEqual([
    ['/etc/own.yml: Own', 'MemberOffline'],
    ['/etc/own.yml: Own', 'member_device:link_utilization:ratio5m'],
  ]);
});

test('prints the line that allows the host name of a target', () => {
  const target = { scrapeUrl: 'http://monitoring.example.net:9947/metrics', labels: { job: 'monitoring' } };
  const refused = { ...target, health: 'down', lastError: 'server returned HTTP status 403 Forbidden' };
  const other = { ...refused, scrapeUrl: 'http://monitoring.example.net:9100/metrics' };
  const healthy = { ...target, health: 'up', lastError: '' };
  expect(check(load(inFolder), { targets: [refused, other, healthy] })).toEqual([
    [
      'target http://monitoring.example.net:9947/metrics',
      '- monitoring.example.net   # under hosts: in rackwatch.yaml',
    ],
  ]);
});

test('names a Prometheus that does not respond', async () => {
  const { code, stderr } = await runCommand(
    'upgrade-check',
    '--prometheus',
    'http://127.0.0.1:1',
    '--alertmanager',
    'http://127.0.0.1:1',
  );
  expect(code).toBe(1);
  expect(stderr).toMatch(/^rackwatch: cannot read \S+ from http:\/\/127\.0\.0\.1:1: /);
});
