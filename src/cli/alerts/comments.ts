import { hasFindings } from '../../checks/framework/alert-series.ts';
import type { FaultDefinition } from '../../checks/framework/definition.ts';
import { defaultLimits, delayKey, keyedLimitsOf } from '../../checks/framework/limits.ts';
import type { Limits } from '../../checks/framework/template.ts';
import { faultsByName } from '../../checks/index.ts';
import { mapRules, type Rule, type RuleFile } from '../../rules/rule.ts';
import { readCondition, withThresholds } from './conditions.ts';
import { describeDelay } from './delays.ts';

/** For the top of a file. A reload of rackwatch changes a threshold without changing the file. */
export const limitsNotice = [
  'The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that',
  'rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.',
];

/** Adds a comment to each alert that says when it fires, with the delay and the thresholds in force. */
export const withComments = (file: RuleFile, limits: Limits = defaultLimits): RuleFile =>
  mapRules(file, (commented) => {
    const { comment, rule } = commented;
    const fault = faultsByName.get(rule.alert ?? '');
    return fault
      ? { ...commented, comment: [...describeAlert(fault, rule, limits).flatMap(wrap), ...comment] }
      : commented;
  });

function describeAlert(fault: FaultDefinition, rule: Rule, limits: Limits): readonly string[] {
  const { alert, name } = fault;
  const lines = [
    `Fires when: ${withoutLinks(withThresholds(readCondition(fault), fault, limits))}`,
    `Delay: ${describeDelay(fault, rule.for, limits)}. ${describeKey(delayKey(name), rule.for, alert.for?.[0])}`,
  ];
  const applied = hasFindings(fault) ? ', applied by rackwatch' : '';
  for (const [key, limit] of keyedLimitsOf(fault)) {
    const value = limits.of(limit);
    lines.push(`Threshold: ${value}${applied}. ${describeKey(key, value, limit.defaultValue)}`);
  }
  if (hasFindings(fault) && limits.isOff(name))
    lines.unshift(`Switched off by \`${name}: false\`, so it does not fire.`);
  return lines;
}

const describeKey = (key: string, value?: string | number, defaultValue?: string | number): string =>
  value === defaultValue ? `Key: ${key}` : `Key: ${key} (default: ${defaultValue ?? 'none'})`;

const withoutLinks = (markdown: string): string => markdown.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1');

/** Breaks a text at spaces, but not before a percent sign. Its later lines are indented. */
const wrap = (text: string): readonly string[] =>
  [...text.matchAll(/\S.{0,112}(?= [^%]|$)|\S+/g)].map(([line], index) => (index > 0 ? `  ${line}` : line));
