import { appendFileSync, cpSync, readdirSync, rmSync } from 'node:fs';
import { parser } from '@prometheus-io/lezer-promql';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { withMatcher } from '../../../src/rules/scope.ts';
import { commentOf } from '../../alerts/rule-files.ts';
import { readRules, rules } from '../../alerts/shipped.ts';
import { pathOf } from '../../released/releases.ts';
import { runCommand } from '../run-command.ts';
import { createFolder } from './folder.ts';

function listSelectors(expr: string): readonly string[] {
  const selectors: string[] = [];
  parser.parse(expr).iterate({
    enter({ from, name, to, type }) {
      if (type.isError) throw new Error(`not valid: ${expr}`);
      if (name === 'VectorSelector') selectors.push(expr.slice(from, to));
    },
  });
  return selectors;
}

test('a matcher reaches each selector of all rules, and changes nothing else', () => {
  for (const { expr } of rules) {
    const scoped = withMatcher(expr, () => 'site="a"');
    expect(listSelectors(scoped).filter((selector) => !selector.endsWith('site="a"}'))).toEqual([]);
    expect(scoped.replaceAll(/\{site="a"\}|, site="a"/g, '')).toBe(expr);
  }
});

test('a new installation loads the rules of its sources, and no others', async () => {
  const { file, folder, read } = createFolder({});
  expect((await runCommand('configure', '--config', file)).stdout).not.toContain('no longer');
  const names = ['ceph.yml', 'hosts.yml', 'insights.yml', 'rackwatch.yml'];
  expect(readdirSync(`${folder}/alerts/rules`)).toEqual(names);
  expect(parse(read('alerts/prometheus.yml')).rule_files).toEqual(names.map((name) => `rules/${name}`));
  expect(read('alerts/rules/rackwatch.yml')).not.toMatch(/alert: (Bmc|Ovn)Silent/);
});

test.each([[[]], [['--for', 'existing']]])('the comments have the limits of the site with %j', async (options) => {
  const { file, read } = createFolder({ limits: { CephOsdNearlyFull: 0.7, CephQuorumLost: false } });
  await runCommand('configure', ...options, '--config', file);
  const text = read('alerts/rules/ceph.yml');
  expect(commentOf(text, 'CephOsdNearlyFull')).toMatch(/^Fires when: An OSD is more than 70 % full/);
  expect(commentOf(text, 'CephQuorumLost')).toMatch(/^Switched off/);
});

test('a guest only reads its cluster, whatever its name, and the series about the delivery', async () => {
  const cluster = 'a"} or $& {b';
  const { file, folder } = createFolder({ links: { cluster } });
  await runCommand('configure', '--for', 'existing', '--config', file);
  const selectors = readRules(`${folder}/alerts/rules`).flatMap(({ expr }) => listSelectors(expr));
  const others = selectors.filter((selector) => !selector.endsWith(`cluster=${JSON.stringify(cluster)}}`));
  expect(others.filter((selector) => !/^(\w+:)?(prometheus|alertmanager|alerting)_/.test(selector))).toEqual([]);
});

test('an upgrade names the alerts that it drops, and keeps the old recording rules until their file is deleted', async () => {
  const { change, file, folder, read } = createFolder({});
  cpSync(pathOf('31d271f', 'setup'), folder, { recursive: true });
  change({});
  appendFileSync(`${folder}/alerts/rules/frr.yml`, '# mine\n');
  const configure = async () => (await runCommand('configure', '--for', 'existing', '--config', file)).stdout;
  const output = await configure();
  expect(output).toMatch(/HAProxy: .*HaproxyNoServers/);
  expect(output).toMatch(/node_exporter, without the label cluster below: .*HostClockFree/);
  expect(output).toContain('! alerts/rules/frr.yml was edited and is kept, but the generated files no longer use it.');
  await configure();
  const recorded = readRules(`${folder}/alerts/rules`).map(({ record }) => record);
  const ofCeph = readRules(pathOf('31d271f', 'shipped-rules')).filter((rule) => rule.file === 'ceph.yml');
  expect(ofCeph.filter(({ record }) => !recorded.includes(record))).toEqual([]);
  rmSync(`${folder}/alerts/rules/recording.yml`);
  expect(await configure()).toMatch(/rm -f bmc.yml dns.yml haproxy.yml .* recording.yml/);
  expect(read('alerts/prometheus.yml')).not.toContain('recording.yml');
});
