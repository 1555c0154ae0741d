import { appendFileSync, existsSync, readdirSync, writeFileSync } from 'node:fs';
import { parser } from '@prometheus-io/lezer-promql';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { escapePattern } from '../../../src/cli/configure/routes.ts';
import { withMatcher } from '../../../src/rules/scope.ts';
import { parseRules, readRules, readShipped, rules } from '../../alerts/shipped.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import { runCommand } from '../run-command.ts';
import { addWrittenFile, createFolder, runCopyCommands } from './folder.ts';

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

test('a new installation loads the two rule files, and your own', async () => {
  const { file, folder, read } = createFolder({});
  await runCommand('configure', '--config', file);
  const names = ['faults.yml', 'rackwatch.yml'];
  expect(readdirSync(`${folder}/alerts/rules`)).toEqual(names);
  expect(parse(read('alerts/prometheus.yml')).rule_files).toEqual([
    ...names.map((name) => `rules/${name}`),
    'rules.d/*.yml',
  ]);
});

test.each([[[]], [['--for', 'existing']]])(
  'faults.yml is the shipped one, whatever the limits, with %j',
  async (options) => {
    const { file, read } = createFolder({
      limits: { CephOsdNearlyFull: 0.7, 'CephOsdDown.for': '1h' },
      links: { cluster: 'a' },
    });
    await runCommand('configure', ...options, '--config', file);
    expect(parseRules(read('alerts/rules/faults.yml'))).toEqual(parseRules(readShipped('rules/faults.yml')));
  },
);

test('the conditions of a guest only read its cluster, whatever its name, and the series about the delivery', async () => {
  const cluster = 'a"} or $& {b';
  const { file, folder } = createFolder({ links: { cluster } });
  await runCommand('configure', '--for', 'existing', '--config', file);
  const selectors = readRules(`${folder}/alerts/rules`)
    .filter((rule) => rule.file !== 'faults.yml')
    .flatMap(({ expr }) => listSelectors(expr));
  const others = selectors.filter(
    (selector) => !selector.endsWith(`cluster=~${JSON.stringify(`${escapePattern(cluster)}|`)}}`),
  );
  expect(others.filter((selector) => !/^(\w+:)?(prometheus_|alertmanager_|rules:)/.test(selector))).toEqual([]);
});

const RETIRED = 'alerts/rules/recording.yml';

/** A folder in which an earlier release has also written a rule file that no longer exists. */
async function createUpgradedFolder(...options: readonly string[]) {
  const created = createFolder({});
  const { file, folder, read } = created;
  const configure = () => runCommand('configure', ...options, '--config', file);
  await configure();
  addWrittenFile(folder, RETIRED, `${read('alerts/rules/faults.yml').split('\n')[0]}\ngroups: []\n`);
  const prometheus = read('alerts/prometheus.yml').replace('rule_files:\n', '$&  - rules/recording.yml\n');
  addWrittenFile(folder, 'alerts/prometheus.yml', prometheus);
  return { ...created, configure };
}

test('a rule file that is no longer written is removed, and no longer loaded', async () => {
  const { configure, folder, read } = await createUpgradedFolder();
  expect((await configure()).code).toBe(0);
  expect(existsSync(`${folder}/${RETIRED}`)).toBe(false);
  expect(read('alerts/prometheus.yml')).not.toContain('recording.yml');
});

test('if it was edited, it is kept and reported', async () => {
  const { configure, folder, read } = await createUpgradedFolder();
  appendFileSync(`${folder}/${RETIRED}`, '# mine\n');
  expect((await configure()).stdout).toContain(`! ${RETIRED} was edited and is kept`);
  expect(read(RETIRED)).toContain('# mine');
  expect(read('alerts/prometheus.yml')).not.toContain('recording.yml');
});

test('it stays for as long as an edited prometheus.yml loads it', async () => {
  const { configure, folder, read } = await createUpgradedFolder();
  appendFileSync(`${folder}/alerts/prometheus.yml`, '# mine\n');
  expect((await configure()).stdout).toContain('Take over the changes of alerts/prometheus.yml.new');
  expect(existsSync(`${folder}/${RETIRED}`)).toBe(true);
  writeFileSync(`${folder}/alerts/prometheus.yml`, `${read('alerts/prometheus.yml.new')}# mine\n`);
  await configure();
  expect(existsSync(`${folder}/${RETIRED}`)).toBe(false);
});

test("the commands for an existing Prometheus remove its copy, and keep the operator's own files", async () => {
  const { configure, folder, read } = await createUpgradedFolder('--for', 'existing');
  const copy = temporaryFolder();
  writeFileSync(`${copy}/recording.yml`, read(RETIRED));
  writeFileSync(`${copy}/mine.yml`, 'groups: []\n');
  await configure();
  runCopyCommands((await configure()).stdout, '/etc/prometheus/rackwatch', copy);
  expect(readdirSync(copy)).toEqual([...readdirSync(`${folder}/alerts/rules`), 'mine.yml'].toSorted());
});
