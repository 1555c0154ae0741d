import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { expressionsOf } from '../../src/checks/framework/alert-inputs.ts';
import { followsFindings, hasFindings } from '../../src/checks/framework/alert-series.ts';
import { faults } from '../../src/checks/index.ts';
import { renderRules } from '../../src/rules/render.ts';
import { readShippedRules } from '../alerts/rule-files.ts';
import { alerts } from '../alerts/shipped.ts';
import { buildCatalogue } from '../support/catalogue.ts';
import { labelsOf } from '../support/promql.ts';

const catalogue = buildCatalogue();
const rules = renderRules();

test('the committed files have the rendered rules', () => {
  expect(readShippedRules().flatMap((group) => group.rules)).toEqual(rules);
});

test('no two files record the same series', () => {
  const names = readShippedRules()
    .flatMap((group) => group.rules)
    .flatMap(({ record }) => record ?? []);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

test('a rule only reads recordings that are evaluated before it, or itself', () => {
  const all = new Set(
    readShippedRules()
      .filter(({ interval }) => !interval)
      .flatMap((group) => group.rules.map(({ record }) => record)),
  );
  const late = readShippedRules()
    .filter(({ rules }) => rules.some(({ alert }) => alert))
    .flatMap((group) =>
      group.rules.flatMap(({ expr }, index) => {
        const known = new Set(group.rules.slice(0, index + 1).map(({ record }) => record));
        return (expr.match(/\w+(?::\w+)+/g) ?? []).filter((name) => all.has(name) && !known.has(name));
      }),
    );
  // Without their files, an alert only notifies more often.
  expect([...new Set(late)].toSorted()).toEqual([
    'instance:rackwatch_answers:cut_off',
    'instance:rackwatch_replica_rank:speaker',
    'instance:rackwatch_scrapes:success_ratio3m',
    'member:rackwatch_alert:away',
  ]);
});

test('a fault with a check only has PromQL for /probe and other exporters', () => {
  const both = faults.filter((fault) => hasFindings(fault) && fault.alert.expr);
  expect(
    both.filter((fault) => !/:foreign_|\bnode_/.test(expressionsOf(fault).join())).map(({ name }) => name),
  ).toEqual(['MemberInMaintenance']);
  expect(faults.filter((fault) => !hasFindings(fault) && !fault.alert.expr)).toEqual([]);
});

test('no rule reads more than an hour of samples at each evaluation', () => {
  const frequent = readShippedRules()
    .filter(({ interval }) => !interval)
    .flatMap((group) => group.rules);
  expect(frequent.filter(({ expr }) => /\[(?!1h\])\d+[hdw]/.test(expr))).toEqual([]);
});

test('the metrics that definitions name exist', () => {
  expect(faults.flatMap(({ metrics = [] }) => metrics).filter((name) => !catalogue.has(name))).toEqual([]);
});

test.each(faults.filter(followsFindings))('the thingLabels of $name are in its series', (fault) => {
  const { labels } = labelsOf(alerts.find(({ alert }) => alert === fault.name)?.expr ?? '', catalogue);
  expect(fault.alert.thingLabels?.filter((label) => !labels.has(label))).toEqual([]);
  expect(fault.check ?? fault.alert.reports).toBeDefined();
});

test('the example in CONTRIBUTING.md is the real definition', () => {
  const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
  const examples = [...read('CONTRIBUTING.md').matchAll(/`([\w/-]+\.ts)`:\n\n```ts\n(.*?)```/gs)];
  expect(examples).toHaveLength(1);
  for (const [, file, code] of examples) expect(read(`src/checks/${file}`)).toContain(code);
});
