import { existsSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as z from 'zod';
import { ConfigError, parseConfig } from '../../config/problems.ts';
import { describeError } from '../../engine/errors.ts';
import type { Host } from '../host.ts';
import { type OwnRuleFile, readOwnRules } from './own-rules.ts';

const DURATION = /^(0|(?=\d)(\d+y)?(\d+w)?(\d+d)?(\d+h)?(\d+m)?(\d+s)?(\d+ms)?)$/;
const duration = z
  .unknown()
  .refine((value) => DURATION.test(String(value)), 'not a duration such as 10m')
  .nullish();
const scalar = z.union([z.string(), z.number(), z.boolean()], { error: 'expected a text; put it in quotes' });
const texts = z.record(z.string(), scalar.nullable()).nullish();

/** The format of a rule file in Prometheus 3. */
async function createSchema() {
  const { parser } = await import('@prometheus-io/lezer-promql');
  const isPromql = (text: unknown): boolean => {
    let isValid = true;
    parser.parse(String(text)).iterate({ enter: ({ type }) => (isValid &&= !type.isError) });
    return isValid;
  };
  const rule = z
    .strictObject({
      alert: scalar.optional(),
      record: scalar.optional(),
      expr: scalar.refine(isPromql, 'not valid PromQL'),
      for: duration,
      keep_firing_for: duration,
      labels: texts,
      annotations: texts,
    })
    .refine(({ alert, record }) => (alert === undefined) !== (record === undefined), 'needs either alert or record');
  const group = z.strictObject({
    name: scalar,
    interval: duration,
    query_offset: duration,
    limit: z.int().nullish(),
    labels: texts,
    rules: z.array(rule).nullish(),
  });
  const groups = z
    .array(group)
    .refine((all) => new Set(all.map(({ name }) => name)).size === all.length, 'two groups have the same name');
  return z.strictObject({ groups: groups.nullish() });
}

/** promtool also checks types and templates, and knows what its release of Prometheus accepts. */
async function askPromtool({ file, text }: OwnRuleFile, host: Host): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'rackwatch-'));
  const copy = join(folder.path, 'rules.yml');
  writeFileSync(copy, text);
  await host.run('promtool', 'check', 'rules', '--lint=none', copy).catch((error: Error) => {
    const lines = error.message.split('\n').filter((line) => line.includes(copy));
    const problems = lines.map((line) => line.replace(copy, file).trim());
    throw new ConfigError(problems.length > 0 ? [...new Set(problems)] : [`${file}: ${describeError(error)}`]);
  });
}

/** Prometheus would not start with one broken file, so this comes before any change. @throws ConfigError */
export async function checkOwnRules(configFile: string, host: Host): Promise<void> {
  const files = readOwnRules(configFile);
  if (files.length === 0) return;
  const schema = await createSchema();
  const problems: string[] = [];
  for (const rules of files)
    try {
      parseConfig(schema, rules.text, rules.file);
      if (existsSync(join(host.root, 'usr/bin/promtool'))) await askPromtool(rules, host);
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      problems.push(...error.problems);
    }
  if (problems.length > 0) throw new ConfigError(problems);
}
