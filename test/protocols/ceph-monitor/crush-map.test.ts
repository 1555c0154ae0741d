import { expect, test } from 'vitest';
import { decodeCrushMap } from '../../../src/protocols/ceph-monitor/answers/crush-map.ts';

/** `chooseleaf_firstn 0 host` as a step of `osd crush dump`. */
const step = (text: string) => {
  const [op, num, type] = text.split(' ');
  return { op, num: Number(num), type };
};

test.each([
  ['chooseleaf_firstn 0 host', { failureDomain: 'host' }],
  ['chooseleaf_indep 0 osd', { failureDomain: 'osd' }],
  ['choose_firstn 3 rack, chooseleaf_firstn 2 host', { failureDomain: 'host' }],
  ['choose_indep 3 host, choose_indep 2 osd', { failureDomain: 'host', copiesPerDomain: 2 }],
  ['choose_indep 3 host, chooseleaf_indep 2 osd', { failureDomain: 'host', copiesPerDomain: 2 }],
  ['choose_indep 1 host, choose_indep 0 osd', { failureDomain: 'osd' }],
])('a rule with the steps %s distributes copies as %j', (choices, expected) => {
  const steps = [{ op: 'take', item: -1, item_name: 'default' }, ...choices.split(', ').map(step), { op: 'emit' }];
  const rule = { rule_id: 1, rule_name: 'r', type: 3, steps };
  expect(decodeCrushMap({ rules: [rule] }).rules.get(1)).toEqual({
    name: 'r',
    deviceClass: undefined,
    roots: ['default'],
    ...expected,
  });
});

test.each([
  ['the same from two sites', ['east', 'west'], ['2 host', '2 host'], { failureDomain: 'host' }],
  [
    'the same from two sites, over OSDs',
    ['east', 'west'],
    ['2 osd', '2 osd'],
    { failureDomain: 'datacenter', copiesPerDomain: 2 },
  ],
  [
    'one copy on an ssd, the others on hdds',
    ['default~ssd', 'default~hdd'],
    ['1 host', '0 host'],
    { failureDomain: undefined, roots: ['default'] },
  ],
])('a rule with two take steps: %s', (_name, takes, choices, expected) => {
  const steps = takes.flatMap((name, i) => [
    { op: 'take', item: -1 - i, item_name: name },
    step(`chooseleaf_firstn ${choices[i]}`),
    { op: 'emit' },
  ]);
  const buckets = ['east', 'west'].map((name, i) => ({ id: -1 - i, name, type_name: 'datacenter' }));
  const { rules } = decodeCrushMap({ buckets, rules: [{ rule_id: 1, rule_name: 'r', type: 1, steps }] });
  expect(rules.get(1)).toEqual({ name: 'r', deviceClass: undefined, roots: takes, ...expected });
});
