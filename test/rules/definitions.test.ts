import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { faults, faultsWithoutPromql } from '../../src/checks/index.ts';
import { renderRules } from '../../src/rules/render.ts';
import { readShippedRules } from '../alerts/rule-files.ts';
import { alerts, inhibitRules, matches } from '../alerts/shipped.ts';
import { buildCatalogue } from '../support/catalogue.ts';
import { labelsOf } from '../support/promql.ts';

const catalogue = buildCatalogue();
const rules = renderRules();

test('the committed files have the rendered rules', () => {
  expect(readShippedRules().flatMap((group) => group.rules)).toEqual(rules);
});

test('no two files record the same series', () => {
  const names = rules.flatMap(({ record }) => record ?? []);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

test('a rule only reads recordings that are evaluated before it, or itself', () => {
  const all = new Set(rules.map(({ record }) => record));
  const late = readShippedRules()
    .filter(({ rules }) => rules.some(({ alert }) => alert))
    .flatMap((group) =>
      group.rules.flatMap(({ expr }, index) => {
        const known = new Set(group.rules.slice(0, index + 1).map(({ record }) => record));
        return (expr.match(/\w+(?::\w+)+/g) ?? []).filter((name) => all.has(name) && !known.has(name));
      }),
    );
  // Without the file that has Outage, no alert may be explained.
  expect([...new Set(late)]).toEqual(['instance:rackwatch_replica_rank:speaker']);
});

test('an acceptance reaches the alert of every check, unless the alert notifies nobody', () => {
  const withPromql = faults.filter((fault) => !faultsWithoutPromql.includes(fault));
  const unreached = withPromql.filter(({ alert, check }) => (check || alert.reports) && !alert.thingLabels);
  expect(unreached.map(({ alert, name }) => [name, alert.severity])).toEqual([['MemberInMaintenance', 'none']]);
});

test.each(faults.filter(({ alert }) => alert.thingLabels))('the thingLabels of $name are in its series', (fault) => {
  const { labels } = labelsOf(alerts.find(({ alert }) => alert === fault.name)?.expr ?? '', catalogue);
  expect(fault.alert.thingLabels?.filter((label) => !labels.has(label))).toEqual([]);
  expect(fault.check ?? fault.alert.reports).toBeDefined();
});

describe('a superseded fault', () => {
  const superseded = faults.flatMap((fault) =>
    faults.filter(({ explains }) => explains === fault.name).map(({ name }) => ({ ...fault, supersededBy: name })),
  );
  const labelsByName = (name = '') => ({ alertname: name, ...alerts.find(({ alert }) => alert === name)?.labels });

  test.each(superseded)('$name names a check', ({ supersededBy }) => {
    expect(faults.find(({ name }) => name === supersededBy)?.check).toBeDefined();
  });

  const isMuted = ({ name, supersededBy }: (typeof superseded)[number]) =>
    inhibitRules.some(
      ({ source_matchers, target_matchers }) =>
        source_matchers.every((matcher) => matches(matcher, labelsByName(supersededBy))) &&
        target_matchers.every((matcher) => matches(matcher, labelsByName(name))),
    );

  test('is muted by the worse alert, unless they share a mail', () => {
    const notMuted = superseded.filter((fault) => !isMuted(fault));
    const componentOf = (name?: string) => faults.find((fault) => fault.name === name)?.alert.component;
    // Mails are grouped by component. A second critical alert would be a second incident on the pager.
    const twice = notMuted.filter(
      ({ alert, supersededBy }) => alert.severity === 'critical' || alert.component !== componentOf(supersededBy),
    );
    expect(twice.map(({ name }) => name)).toEqual([]);
    expect(superseded.filter(isMuted).map(({ name }) => name)).toContain('CephHealthError');
  });
});

test('the examples in CONTRIBUTING.md are the real definitions', () => {
  const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
  const examples = [...read('CONTRIBUTING.md').matchAll(/`([\w/-]+\.ts)`:\n\n```ts\n(.*?)```/gs)];
  expect(examples).toHaveLength(2);
  for (const [, file, code] of examples) expect(read(`src/checks/${file}`)).toContain(code);
});
