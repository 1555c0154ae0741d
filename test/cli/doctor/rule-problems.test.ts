import { expect, test } from 'vitest';
import { listRuleProblems } from '../../../src/cli/doctor/rule-problems.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { readRules, rules } from '../../alerts/shipped.ts';
import { INTERFACE, pathOf } from '../../released/releases.ts';

const text = 'sources: { lxd: { endpoints: ["unix:///x"] } }\nlimits: { StoragePoolFull: 0.9, InstanceDown.for: 1h }';
const config = parseConfig(configSchema(sources, insights), text, 'test');
const released = readRules(pathOf(INTERFACE, 'rules'));
const without = (name: string) => rules.filter(({ file }) => file !== name);

test.each([
  ['the rules of this release, whatever the limits', rules, []],
  ['a Prometheus without rules of rackwatch', [], []],
  ['a missing faults.yml', without('faults.yml'), ['lacks faults.yml']],
  ['a missing rackwatch.yml', without('rackwatch.yml'), ['lacks rackwatch.yml']],
  ['the rules of 0.9', released, ['lacks faults.yml', 'lacks rackwatch.yml', 'still loads rule files of release 0.9']],
  ['a file of 0.9 that was left', [...rules, ...released.filter(({ file }) => file === 'ceph.yml')], ['still loads']],
])('%s', (_, loaded, expected) => {
  const reported = loaded.map(({ alert, expr, labels, record }) => ({ name: record ?? alert, query: expr, labels }));
  expect(listRuleProblems(config, reported)).toMatchObject(
    expected.map((problem) => ({ problem: expect.stringContaining(problem) })),
  );
});
