import { parser } from '@prometheus-io/lezer-promql';
import { seriesOf as familiesOf } from '../../support/promql.ts';
import { type LabelSet, lacksPromql, matches, rules } from '../shipped.ts';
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

const selectorsByRule = new Map<Rule, readonly Selector[]>();

function selectorsOf(rule: Rule): readonly Selector[] {
  const selectors = selectorsByRule.get(rule) ?? parseSelectors(rule.expr);
  selectorsByRule.set(rule, selectors);
  return selectors;
}

/** Whether the selector reads the results of the rule. */
const readsRule = ({ families, matchers }: Selector, { alert, record }: Rule): boolean =>
  record === undefined
    ? families.includes('ALERTS') && matchers.includes(`alertname="${alert}"`)
    : families.includes(record);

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

/** A rule and all rules whose results it needs. */
function withDependencies(first: Rule, all: readonly Rule[]): readonly Rule[] {
  const needed = new Set([first]);
  for (const rule of needed)
    for (const other of all) if (selectorsOf(rule).some((selector) => readsRule(selector, other))) needed.add(other);
  return [...needed];
}

/** Many alerts read these, and none fires because of them. */
const isOfExplanations = ({ name }: Series): boolean => /^rackwatch_(replica_rank|alert_explained_info)$/.test(name);

/** Selects few of these rules, because promtool is slow. */
function indexRules(all: readonly Rule[]) {
  // Watchdog reports no fault: it fires while all is well.
  const byAlert = all.filter(({ alert }) => alert && alert !== 'Watchdog').map((rule) => withDependencies(rule, all));
  const select = (isWanted: (alert: Rule, needed: readonly Rule[]) => boolean) => {
    const needed = new Set(byAlert.filter((own) => isWanted(own[0] as Rule, own)).flat());
    return all.filter((rule) => needed.has(rule));
  };
  return {
    /** The families that alerts read, directly or through recording rules. */
    familiesOfAlerts: new Set(
      byAlert.flat().flatMap((rule) => selectorsOf(rule).flatMap(({ families }) => families)),
    ) as ReadonlySet<string>,
    /** The rules of the alerts that read any of these series. */
    rulesThatRead(series: readonly Series[]) {
      const exposed = new Set(series.map(({ labels }) => labels['alert']));
      return select((rule, needed) =>
        lacksPromql(rule) ? exposed.has(rule.alert) : !inputsOf(needed, series).every(isOfExplanations),
      );
    },
    /** The rules of these alerts, and of those that only mute others, which an acceptance can start. */
    rulesOf: (alerts: readonly LabelSet[]) =>
      select(
        ({ alert, labels }) => alerts.some(({ alertname }) => alertname === alert) || labels['severity'] === 'none',
      ),
  };
}

export const { familiesOfAlerts, rulesOf, rulesThatRead } = indexRules(rules);
