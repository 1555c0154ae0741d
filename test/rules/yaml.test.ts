import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { renderRuleFiles } from '../../src/rules/render.ts';
import { groupsOf, type RuleFile } from '../../src/rules/rule.ts';
import { toPrometheusRule, toYaml } from '../../src/rules/yaml.ts';

const files = renderRuleFiles();

const pieces = [
  ...['a', 'no', 'null', '1', '0o7', '1_0', '1:20', ' ', '\t', '\n', '\r', '\0', '\u0085', '\u2028', '\ufeff', 'é'],
  ...['#', ': ', '- ', '---', ',', '[', '{', '}', '"', "'", '\\', '*a', '&a', '!', '>', '%'],
];

test('any text stays text in a label, an annotation and a comment', async () => {
  const texts = fc.array(fc.constantFrom(...pieces), { maxLength: 6 }).map((list) => list.join(''));
  const property = fc.property(texts, (text) => {
    const rule = { alert: 'A', expr: 'up', labels: { cluster: text }, annotations: { summary: text, verdict: text } };
    const commented = { rule, comment: [text], notes: { expr: text } };
    const file: RuleFile = { name: 'a', comment: [text], groups: [{ name: 'a', rules: [commented, commented] }] };
    const written = toYaml([text], [file]);
    for (const version of ['1.1', '1.2'] as const)
      expect(parse(written, { version })).toEqual({ groups: groupsOf(file) });
    expect(parse(toPrometheusRule([text], file, 'a')).spec).toEqual({ groups: groupsOf(file) });
    // The parser of Prometheus rejects these, or reads them as line breaks.
    expect(written.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\u2028]/u);
  });
  await fc.assert(property, { numRuns: 500 });
});

test('each file defines its shared annotations once, with anchors of its own', () => {
  const text = toYaml([], files);
  const anchors = [...text.matchAll(/^ +\w+: &(\S+)/gm)].map(([, name]) => name);
  expect(anchors).toEqual(expect.arrayContaining(['texts', 'rackwatch-last_seen', 'bmc-probe-last_seen']));
  expect(new Set(anchors).size).toBe(anchors.length);
  expect(text.match(/\.Labels\.summary/g)).toHaveLength(1);
});

test('the anchors are still defined if the first alerts are left out', () => {
  const shortened = files.map((file) => ({
    ...file,
    groups: file.groups.map((group) => ({ ...group, rules: group.rules.slice(-2) })),
  }));
  expect(parse(toYaml([], shortened))).toEqual({ groups: shortened.flatMap(groupsOf) });
});
