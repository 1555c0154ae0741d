import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';

/** Folder of the shipped files, with a slash at the end. */
export const alertsFolder = fileURLToPath(new URL('../../alerts/', import.meta.url));

export const readShipped = (path: string): string => readFileSync(`${alertsFolder}${path}`, 'utf8');

export const listShipped = (folder: string, extension: string): string[] =>
  readdirSync(`${alertsFolder}${folder}`).filter((name) => name.endsWith(extension));

export interface Alert {
  readonly alert: string;
  readonly expr: string;
  readonly for?: string;
  readonly keep_firing_for?: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly file: string;
}

interface RuleFile {
  readonly groups: readonly { readonly rules: readonly (Omit<Alert, 'file'> & { readonly record?: string })[] }[];
}

/** The parser's default limit is lower than the number of alerts that share their annotations. */
export const parseRules = (text: string) => parse(text, { maxAliasCount: -1 });

/** Alerts and recording rules of all files in a folder. */
export const readRules = (folder: string) =>
  readdirSync(folder).flatMap((file) => {
    const { groups } = parseRules(readFileSync(`${folder}/${file}`, 'utf8')) as RuleFile;
    return groups.flatMap((group) => group.rules).map((rule) => ({ ...rule, file }));
  });

export const rules = readRules(`${alertsFolder}rules`);

/** Without the copies for `/probe`, which have the same names. */
export const alerts: readonly Alert[] = rules.filter(({ alert, file }) => alert && file !== 'bmc-probe.yml');

/** Uncomments settings: `#key` and `#    key`. Comments in words have a single space after `#`, and remain. */
export const uncomment = (text: string): string => text.replaceAll(/^( *)#(?! [^ ])/gm, '$1');

const units: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };

/** Converts `1h30m` to seconds. */
export function secondsOf(duration: string): number {
  const parts = [...duration.matchAll(/(\d+)([smhd])/g)];
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * (units[unit ?? ''] ?? Number.NaN), 0);
}

export interface InhibitRule {
  readonly source_matchers: readonly string[];
  readonly target_matchers: readonly string[];
  readonly equal: readonly string[];
}

interface AlertmanagerFile {
  readonly inhibit_rules: readonly InhibitRule[];
}

export const { inhibit_rules: inhibitRules } = parse(
  // This parser reads unquoted matchers such as `[severity="info"]` as strings, like that of Alertmanager.
  readShipped('alertmanager.yml'),
) as AlertmanagerFile;

export type LabelSet = Readonly<Record<string, string>>;

/** Parses `{name="value", …}`. */
export function readLabels(series: string): LabelSet {
  const pairs = [...series.matchAll(/(\w+)=("(?:[^"\\]|\\.)*")/g)];
  return Object.fromEntries(pairs.map(([, name, quoted = '']) => [name, JSON.parse(quoted)]));
}

/** Whether a firing source inhibits a target, as in Alertmanager: a missing label equals an empty one. */
export function isMuted(target: LabelSet, source: LabelSet, inhibitions = inhibitRules): boolean {
  return inhibitions.some(
    (rule) =>
      rule.source_matchers.every((matcher) => matches(matcher, source)) &&
      rule.target_matchers.every((matcher) => matches(matcher, target)) &&
      rule.equal.every((label) => (source[label] ?? '') === (target[label] ?? '')),
  );
}

export function readMatcher(matcher: string): { label: string; operator: string; value: string } {
  const [, label = '', operator = '', value = ''] = /^(\w+)(=~|!~|!=|=)"(.*)"$/.exec(matcher) ?? [];
  if (label === '') throw new Error(`unsupported matcher: ${matcher}`);
  return { label, operator, value };
}

export function matches(matcher: string, labels: LabelSet): boolean {
  const { label, operator, value } = readMatcher(matcher);
  const actual = labels[label] ?? '';
  const isEqual = operator.endsWith('~') ? new RegExp(`^(?:${value})$`).test(actual) : actual === value;
  return isEqual !== operator.startsWith('!');
}
