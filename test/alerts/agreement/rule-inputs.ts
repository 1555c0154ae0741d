import { parser } from '@prometheus-io/lezer-promql';
import { seriesOf as familiesOf } from '../../support/promql.ts';
import { type LabelSet, matches, rules } from '../shipped.ts';
import type { Series } from './series.ts';

export type Rule = (typeof rules)[number];

interface Selector {
  readonly families: readonly string[];
  readonly matchers: readonly string[];
}

function parseSelectors(expr: string): readonly Selector[] {
  const text = ({ from, to }: { from: number; to: number }) => expr.slice(from, to);
  const selectors: Selector[] = [];
  parser.parse(expr).iterate({
    enter: ({ name, node }) => {
      if (name !== 'VectorSelector') return;
      const matchers = node.getChild('LabelMatchers')?.getChildren('UnquotedLabelMatcher').map(text) ?? [];
      const families = familiesOf(node, text);
      selectors.push({ families, matchers: matchers.filter((matcher) => !matcher.startsWith('__name__')) });
    },
  });
  return selectors;
}

const selectorsByRule = new Map(rules.map((rule) => [rule, parseSelectors(rule.expr)]));
const selectorsOf = (rule: Rule): readonly Selector[] => selectorsByRule.get(rule) ?? [];

/** Whether the selector reads the results of the rule. */
const readsRule = ({ families, matchers }: Selector, { alert, record }: Rule): boolean =>
  record === undefined
    ? families.includes('ALERTS') && matchers.includes(`alertname="${alert}"`)
    : families.includes(record);

/** An alert and all rules whose results it needs. */
function withDependencies(alert: Rule): readonly Rule[] {
  const needed = new Set([alert]);
  for (const rule of needed)
    for (const other of rules) if (selectorsOf(rule).some((selector) => readsRule(selector, other))) needed.add(other);
  return [...needed];
}

/** Watchdog reports no fault: it fires while all is well. */
const rulesByAlert = rules.filter(({ alert }) => alert && alert !== 'Watchdog').map(withDependencies);

/** The families that alerts read, directly or through recording rules. */
export const familiesOfAlerts: ReadonlySet<string> = new Set(
  rulesByAlert.flat().flatMap((rule) => selectorsOf(rule).flatMap(({ families }) => families)),
);

/** The series that any of the rules reads. */
export function inputsOf(readers: readonly Rule[], series: readonly Series[]): readonly Series[] {
  const selectors = readers.flatMap(selectorsOf);
  const names = new Set(selectors.flatMap(({ families }) => families));
  const isRead = ({ labels, name }: Series) =>
    names.has(name) &&
    selectors.some(
      ({ families, matchers }) => families.includes(name) && matchers.every((one) => matches(one, labels)),
    );
  return series.filter(isRead);
}

function inOrderOfEvaluation(selected: readonly (readonly Rule[])[]): readonly Rule[] {
  const needed = new Set(selected.flat());
  return rules.filter((rule) => needed.has(rule));
}

/** Nearly all alerts read these, and none fires because of them. */
const isOfExplanations = ({ name }: Series): boolean => /^rackwatch_(replica_rank|alert_explained_info)$/.test(name);

/** The rules of the alerts that read any of these series. */
export const rulesThatRead = (series: readonly Series[]): readonly Rule[] =>
  inOrderOfEvaluation(rulesByAlert.filter((ofAlert) => !inputsOf(ofAlert, series).every(isOfExplanations)));

/** The rules of these alerts, and of those that only mute others, which an acceptance can start. */
export function rulesOf(alerts: readonly LabelSet[]): readonly Rule[] {
  const names = new Set(alerts.map(({ alertname }) => alertname));
  return inOrderOfEvaluation(
    rulesByAlert.filter(([rule]) => names.has(rule?.alert) || rule?.labels['severity'] === 'none'),
  );
}
