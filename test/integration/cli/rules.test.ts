import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import type { Rule, RuleGroup } from '../../../src/rules/rule.ts';
import { readShippedRules } from '../../alerts/rule-files.ts';
import { rackwatch } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { freePort } from '../../support/free-port.ts';
import { temporaryFile } from '../../support/temporary.ts';

const shipped = readShippedRules().flatMap(({ rules }) => rules);

async function print(...options: readonly string[]): Promise<string> {
  const { code, stderr, stdout } = await runCommand('rules', ...options);
  expect([code, stderr]).toEqual([0, '']);
  return stdout;
}

const rulesOf = ({ groups }: { readonly groups: readonly RuleGroup[] }): readonly Rule[] =>
  groups.flatMap(({ rules }) => rules);

const find = (rules: readonly Rule[], name: string) => rules.find(({ alert }) => alert === name);

test('every format contains all rules', async () => {
  expect(shipped.length).toBeGreaterThan(100);
  expect(rulesOf(parse((await rackwatch('rules')).stdout))).toEqual(shipped);
  const resources = parseAllDocuments(await print('--format', 'prometheusrule')).map((document) => document.toJS());
  for (const resource of resources)
    expect(resource).toMatchObject({ apiVersion: 'monitoring.coreos.com/v1', kind: 'PrometheusRule' });
  expect(resources.flatMap(({ spec }) => rulesOf(spec))).toEqual(shipped);
  const { prometheusAlerts, prometheusRules } = JSON.parse(await print('--format', 'mixin'));
  expect(rulesOf(prometheusAlerts)).toEqual(shipped.filter(({ alert }) => alert));
  expect(rulesOf(prometheusRules)).toEqual(shipped.filter(({ record }) => record));
  const groups: RuleGroup[] = [...prometheusAlerts.groups, ...prometheusRules.groups];
  expect(new Set(groups.map(({ name }) => name)).size).toBe(groups.length);
});

test('Kubernetes accepts the size of each resource, and the names are different', async () => {
  const links = ['--runbooks', 'https://wiki.example.net/', '--dashboards', 'https://grafana.example.net'];
  const documents = parseAllDocuments(await print('--format', 'prometheusrule', ...links));
  const resources = documents.map((document) => document.toJS());
  // `kubectl apply` stores the whole resource in an annotation, which has this limit.
  for (const resource of resources) expect(JSON.stringify(resource).length).toBeLessThan(262_144);
  const names = resources.map(({ metadata }) => metadata.name);
  expect(names).toEqual(expect.arrayContaining(['rackwatch', 'rackwatch-lxd']));
  expect(new Set(names).size).toBe(names.length);
});

test('limits, durations, links and the cluster label can be changed', async () => {
  const links = ['--runbooks', 'https://wiki.example.net/', '--dashboards', 'https://grafana.example.net'];
  const file = temporaryFile('rackwatch.yaml');
  const limits = 'CephOsdSlow: 0.7, CephOsdNearlyFull.for: 1h';
  writeFileSync(file, `sources: { ceph: { managers: ["http://127.0.0.1:9283"] } }\nlimits: { ${limits} }\n`);
  const rules = rulesOf(parse(await print(...links, '--config', file, '--cluster-label', 'rack')));
  expect(find(rules, 'CephOsdSlow')?.expr).toMatch(/> 0\.7 .* on \(rack\b/s);
  expect(find(rules, 'CephOsdNearlyFull')).toMatchObject({
    for: '1h',
    annotations: {
      runbook_url: 'https://wiki.example.net/runbooks/CephOsdNearlyFull.md',
      dashboard_url: expect.stringMatching(
        /^https:\/\/grafana\.example\.net\/d\/[\w-]+\?.*\$labels\.rack \$externalLabels\.rack\b/,
      ),
    },
  });
  const allRules = rulesOf(parse(await print('--cluster-label', 'rack')));
  const unquoted = allRules.map(({ expr }) => expr.replaceAll(/"[^"]*"/g, '""')).join('\n');
  expect(unquoted).toMatch(/\bby \(rack\b/);
  expect(unquoted).not.toMatch(/\bcluster\b/);
  // Queries in annotations select the same cluster.
  expect(find(rules, 'CephOsdNearlyFull')?.annotations?.['verdict']).toContain(
    "rackwatch_verdict{rack=%q, part='cluster'",
  );
  expect(JSON.stringify(allRules)).not.toMatch(/\bcluster=%q/);
  expect(find(rules, 'CephOsdFull')?.expr).toBe(find(shipped, 'CephOsdFull')?.expr);
});

test('rules of sources that the configuration lacks are omitted', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-rules-'));
  const file = join(folder, 'rackwatch.yaml');
  writeFileSync(file, 'sources: { lxd: { endpoints: ["unix:///s"] } }\n');
  const names = rulesOf(parse(await print('--config', file))).map(({ alert }) => alert);
  rmSync(folder, { recursive: true });
  expect(names).toEqual(expect.arrayContaining(['MemberOffline', 'RackwatchDown', 'ClusterSilent', 'TargetSilent']));
  const otherAlerts = [
    'CephOsdDown',
    'UnboundDown',
    'CephSilent',
    'OvnSilent',
    'FrrRouterSilent',
    'BmcSilent',
    'RouteMissing',
  ];
  expect(otherAlerts.filter((name) => names.includes(name))).toEqual([]);
});

test.each([
  ['nginx: { servers: [{ name: www1, url: "http://127.0.0.1/status" }] }', []],
  ['lxd: { endpoints: ["unix:///s"] }', ['MemberLossNotSurvivable']],
  ['incus: { endpoints: ["unix:///s"] }', ['MemberLossNotSurvivable']],
  ['ovn: { northbound: ["tcp:127.0.0.1:6641"], southbound: ["tcp:127.0.0.1:6642"] }', ['MemberLossNotSurvivable']],
  ['ceph: { managers: ["http://127.0.0.1:9283"] }', ['MemberLossNotSurvivable', 'OsdLossNotSurvivable']],
])('survival alerts are printed only if they can fire with %s', async (source, expected) => {
  const file = temporaryFile('rackwatch.yaml');
  writeFileSync(file, `sources: { ${source} }\n`);
  const rules = rulesOf(parse(await print('--config', file)));
  expect(rules.filter(({ labels }) => labels?.['component'] === 'survival').map(({ alert }) => alert)).toEqual(
    expected,
  );
});

test('rehearse needs an existing alert and an Alertmanager that responds', async () => {
  const unknown = await runCommand('rehearse', 'MemberOfline');
  expect(unknown).toMatchObject({
    code: 1,
    stderr: 'rackwatch: there is no alert MemberOfline: did you mean MemberOffline?\n',
  });
  const url = `http://127.0.0.1:${await freePort()}`;
  const { code, stderr } = await runCommand('rehearse', 'MemberOffline', '--alertmanager', url);
  expect([code, stderr]).toEqual([
    1,
    expect.stringMatching(/cannot read \/api\/v2\/status from http:\/\/127\.0\.0\.1:\d+: .*ECONNREFUSED/),
  ]);
});
