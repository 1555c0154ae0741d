import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { renderRules } from '../../../src/rules/render.ts';
import type { Rule, RuleGroup } from '../../../src/rules/rule.ts';
import { parseRules } from '../../alerts/shipped.ts';
import { rackwatch } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { freePort } from '../../support/free-port.ts';

const shipped = renderRules();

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
  expect(rulesOf(parseRules((await rackwatch('rules')).stdout))).toEqual(shipped);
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

test('the links and the cluster label can be changed', async () => {
  const links = ['--runbooks', 'https://wiki.example.net/', '--dashboards', 'https://grafana.example.net'];
  const rules = rulesOf(parseRules(await print(...links, '--cluster-label', 'rack')));
  expect(find(rules, 'RackwatchDown')?.annotations).toMatchObject({
    runbook_url: 'https://wiki.example.net/runbooks/RackwatchDown.md',
    dashboard_url: expect.stringMatching(/^https:\/\/grafana\.example\.net\/d\/rackwatch-self\?viewPanel=\d+$/),
  });
  expect(rules.map(({ expr }) => expr).join()).not.toMatch(/\bcluster\b/);
  // Queries in annotations select the same cluster.
  expect(find(rules, 'CephOsdNearlyFull')?.annotations?.['summary']).toMatch(/\{rack=%q.*\$labels\.rack /);
  expect(JSON.stringify(rules)).not.toMatch(/\bcluster=%|abels\.cluster/);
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
