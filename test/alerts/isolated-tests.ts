import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { parse } from 'yaml';
import { temporaryFolder } from '../support/temporary.ts';

interface Rule {
  readonly alert?: string;
  readonly record?: string;
}

interface RuleFile {
  readonly groups: readonly { readonly name: string; readonly rules: readonly Rule[] }[];
}

interface TestFile {
  readonly rule_files?: readonly string[];
  readonly tests: readonly object[];
}

/**
 * Splits a test file of promtool into one file per test, with only the rules that the test needs. promtool evaluates all
 * rules in each test, which takes up to thirty times as long. The files are JSON, which is valid YAML and faster to write.
 * @returns paths of the new files
 */
export function isolateTests(path: string): string[] {
  const { rule_files = [], tests, ...settings } = parse(readFileSync(path, 'utf8')) as TestFile;
  const rules = rule_files.map((file) => parse(readFileSync(resolve(dirname(path), file), 'utf8')) as RuleFile);
  const folder = temporaryFolder();
  return tests.map((test, index) => {
    const needed = findNeededRules(rules, JSON.stringify(test));
    const files = rules.map(({ groups }, file) => {
      const name = `rules-${index}-${file}.yml`;
      const filtered = groups.map((group) => ({ ...group, rules: group.rules.filter((rule) => needed.has(rule)) }));
      writeFileSync(`${folder}/${name}`, JSON.stringify({ groups: filtered }));
      return name;
    });
    const testFile = `${folder}/test-${index}.yml`;
    writeFileSync(testFile, JSON.stringify({ ...settings, rule_files: files, tests: [test] }));
    return testFile;
  });
}

/** Rules whose names are in the text of a test, and all rules that these use. */
function findNeededRules(files: readonly RuleFile[], test: string): ReadonlySet<Rule> {
  const all = files.flatMap(({ groups }) => groups.flatMap(({ rules }) => rules));
  const needed = new Set<Rule>();
  const texts = [test];
  for (const text of texts) {
    // JSON has `\n` for a line break, whose `n` is not a part of the next name.
    const names = new Set(text.replaceAll('\\n', ' ').match(/[\w:]+/g));
    for (const rule of all) {
      if (needed.has(rule) || !names.has(rule.record ?? rule.alert ?? '')) continue;
      needed.add(rule);
      texts.push(JSON.stringify(rule));
    }
  }
  return needed;
}
