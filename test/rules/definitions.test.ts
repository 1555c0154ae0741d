import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hasFindings } from '../../src/checks/framework/definition.ts';
import { faults } from '../../src/checks/index.ts';
import { renderRules } from '../../src/rules/render.ts';
import { readShippedRules } from '../alerts/rule-files.ts';
import { buildCatalogue } from '../support/catalogue.ts';

test('the committed files have the rendered rules', () => {
  expect(new Set(readShippedRules().flatMap((group) => group.rules))).toEqual(new Set(renderRules()));
});

test('either rackwatch or Prometheus judges a fault, and Prometheus only those of the monitoring', () => {
  expect(faults.filter((fault) => hasFindings(fault) === Boolean(fault.rule)).map(({ name }) => name)).toEqual([
    'Outage',
  ]);
  expect(faults.filter(({ alert, rule }) => rule && alert.component !== 'rackwatch')).toEqual([]);
});

test('the metrics that definitions name exist', () => {
  const catalogue = buildCatalogue();
  expect(faults.flatMap(({ metrics = [] }) => metrics).filter((name) => !catalogue.has(name))).toEqual([]);
});

test('the example in CONTRIBUTING.md is the real definition', () => {
  const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
  const examples = [...read('CONTRIBUTING.md').matchAll(/`([\w/-]+\.ts)`:\n\n```ts\n(.*?)```/gs)];
  expect(examples).toHaveLength(1);
  for (const [, file, code] of examples) expect(read(`src/checks/${file}`)).toContain(code);
});
