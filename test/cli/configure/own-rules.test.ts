import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { block } from '../../docs/recipes.ts';
import { runCommand } from '../run-command.ts';
import { createFolder } from './folder.ts';

const example = block('yaml', /alert: ShopUsesMuchMemory/);

function setUp() {
  const { file, folder, read } = createFolder({});
  mkdirSync(join(folder, 'rules.d'));
  const save = (name: string, text: string | Buffer) => writeFileSync(join(folder, 'rules.d', name), text);
  return {
    folder,
    read,
    save,
    configure: (...options: string[]) => runCommand('configure', '--config', file, ...options),
  };
}

test('Prometheus gets a copy of each rule file, until it is deleted', async () => {
  const { configure, folder, read, save } = setUp();
  save('Shop.YAML', `\ufeff${example.replaceAll('\n', '\r\n')}`);
  save('empty.yml', '# later\n');
  for (const name of ['shop.yml~', '.shop.yml', 'notes.txt']) save(name, 'not: [rules');
  expect((await configure()).stdout).toContain('alerts/rules.d/');
  expect(parse(read('alerts/prometheus.yml')).rule_files).toContain('rules.d/*.yml');
  expect(parse(read('alerts/rules.d/Shop.YAML.yml'))).toEqual(parse(example));
  rmSync(join(folder, 'rules.d'), { recursive: true });
  await configure();
  expect(existsSync(join(folder, 'alerts/rules.d'))).toBe(false);
});

test("with the operator's own Prometheus, configure says that the files are not loaded", async () => {
  const { configure, save } = setUp();
  save('shop.yml', example);
  expect((await configure('--for', 'existing')).stdout).toMatch(/doesn't load \S+rules\.d/);
});

test.each<[string, string | Buffer, string]>([
  ['an expression', example.replace('"shop"}', '"shop"'), ':5:15: groups.0.rules.0.expr: not valid PromQL'],
  ['a function', example.replace(/expr: .*/, 'expr: rat(up[5m])'), 'not valid PromQL'],
  ['a key', example.replace('labels:', 'label:'), ':7:9: groups.0.rules.0.label'],
  ['a duration', example.replace('10m', '10 min'), ':6:14: groups.0.rules.0.for: not a duration such as 10m'],
  ['a template without quotes', example.replaceAll(/"\{\{(.*)"/g, '{{$1'), ':10:'],
  ['a list of rules', '- alert: A\n  expr: up\n', ':1:1'],
  ['the encoding', Buffer.from('# für\n', 'latin1'), 'UTF-8'],
])('a mistake in %s is named, and the last good copy stays', async (_, text, problem) => {
  const { configure, read, save } = setUp();
  save('shop.yml', example);
  await configure();
  save('shop.yml', text);
  const { code, stderr } = await configure();
  expect([code, stderr]).toEqual([1, expect.stringContaining('rules.d/shop.yml')]);
  expect(stderr).toContain(problem);
  expect(read('alerts/rules.d/shop.yml')).toBe(example);
});

test('merge keys are valid, and all broken files are named at once', async () => {
  const { configure, save } = setUp();
  save('a.yml', 'groups:\n- name: a\n  rules:\n  - &first {alert: A, expr: up}\n  - {<<: *first, alert: B}\n');
  for (const name of ['b.yml', 'c.yml']) save(name, 'rules: []');
  expect((await configure()).stderr.match(/\w\.yml/g)).toEqual(['b.yml', 'c.yml']);
});
