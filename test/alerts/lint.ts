import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';
import type { Catalogue } from '../support/catalogue.ts';
import { labelsOf } from '../support/promql.ts';
import { isRightOfSet, MAX_PAUSE_SECONDS, MAX_SCRAPE_SECONDS, minForSeconds } from './durations.ts';
import { secondsOf } from './shipped.ts';

/** A shipped alerting or recording rule, and its text with comments. */
export interface LintedRule {
  readonly name: string;
  readonly isAlert: boolean;
  readonly expr: string;
  readonly for?: string | undefined;
  readonly keep_firing_for?: string | undefined;
  readonly text: string;
}

type NodeCheck = (node: SyntaxNode, slice: (node: SyntaxNode) => string) => readonly string[];

/** Labels that distinguish replicas of rackwatch and Prometheus, or jobs. */
const REPLICA = ['instance', 'replica', 'job'];

/**
 * Reports problems of a rule with several clusters, with things that differ in one label, and with lost scrapes.
 * Comments that start with "Aggregated", "Per replica", "Across clusters" or "Immediate" explain exceptions.
 */
export function lint(rule: LintedRule, catalogue: Catalogue): readonly string[] {
  const slice = (node: SyntaxNode) => rule.expr.slice(node.from, node.to);
  const problems: string[] = [...checkFor(rule), ...checkKeepFiring(rule), ...checkRecording(rule)];
  const checks = [aggregation(rule), matching(rule), matchers, absence, window, selector(rule, catalogue)];
  parser.parse(rule.expr).iterate({
    enter: ({ node }) => {
      problems.push(...checks.flatMap((check) => check(node, slice)));
    },
  });
  return problems;
}

function checkFor({ expr, for: wait = '0s', isAlert, text }: LintedRule): readonly string[] {
  if (!isAlert || /# .*\bImmediate\b/.test(text)) return [];
  const minSeconds = minForSeconds(expr);
  return secondsOf(wait) < minSeconds ? [`fires after a single reading: needs for: ${minSeconds}s`] : [];
}

/**
 * Alerts that end with a lost scrape send a false recovery and restart `for`. Alerts on numbers of events depend on
 * their window instead.
 */
function checkKeepFiring({ expr, isAlert, keep_firing_for, name, text }: LintedRule): readonly string[] {
  if (!isAlert || name === 'Watchdog' || /\bincrease\(/.test(expr)) return [];
  if (keep_firing_for === undefined) return ['has no keep_firing_for'];
  const isShort = secondsOf(keep_firing_for) < MAX_PAUSE_SECONDS && !/keep_firing_for: .* # shorter than /.test(text);
  return isShort ? ['ends while rackwatch is down: keep_firing_for'] : [];
}

/** Recordings of rackwatch's metrics keep the last values while scrapes fail, with the same expression everywhere. */
function checkRecording({ expr, isAlert, name }: LintedRule): readonly string[] {
  const start = 'max without (instance, replica, job) (';
  if (isAlert || !name.startsWith('rackwatch_scrapes:') || !expr.startsWith(start)) return [];
  // The times of a fault stay as long as its alert.
  if (/:rackwatch_alert:held or \w+:rackwatch_alert:ended\)$/.test(expr)) return [];
  const [, file = ''] = / (\w+):rackwatch_scrapes:lost /.exec(expr) ?? [];
  const labels = file === 'bmc' ? 'cluster, member' : 'cluster';
  const end = `) or ${name} and on (${labels}) ${file}:rackwatch_scrapes:lost or last_over_time(${name}[5m]) and on (cluster) ${file}:rackwatch_scrapes:down`;
  return expr.endsWith(end) ? [] : [`must end with ${end}`];
}

const aggregation =
  ({ isAlert, text }: LintedRule): NodeCheck =>
  (node, slice) => {
    if (node.name !== 'AggregateExpr') return [];
    const excerpt = slice(node).slice(0, 60);
    const modifier = node.getChild('AggregateModifier');
    const isWithout = modifier?.getChild('Without') != null;
    const named = modifier ? namesIn(modifier, slice) : [];
    if (named.includes('cluster') === isWithout) return [`aggregates clusters together: ${excerpt}`];
    // Only selects series and does not remove labels.
    if (!isAlert || /^topk\b/.test(excerpt) || /# .*\bAggregated\b/.test(text)) return [];
    if (!isWithout) return [`removes all labels except ${named.join(', ')} without a reason: ${excerpt}`];
    const constant = constantLabels(slice(node));
    const removed = named.filter((label) => !REPLICA.includes(label) && !constant.includes(label));
    return removed.length > 0 ? [`removes ${removed.join(', ')} without a reason: ${excerpt}`] : [];
  };

/** Labels with a single value according to the selectors, which can be removed without loss. */
const constantLabels = (text: string): readonly string[] =>
  [...text.matchAll(/(\w+)\s*=\s*"[^"]*"/g)].map(([, name = '']) => name);

/** `on ()` joins with a global value such as absent(). */
const matching =
  ({ text }: LintedRule): NodeCheck =>
  (node, slice) => {
    if (node.name !== 'MatchingModifierClause' || !node.getChild('On')) return [];
    const [labels] = node.getChildren('GroupingLabels');
    const named = labels ? namesIn(labels, slice) : [];
    if (named.length === 0 || named.includes('cluster') || /# .*\bAcross clusters\b/.test(text)) return [];
    return [`joins different clusters: ${slice(node)}`];
  };

const matchers: NodeCheck = (node, slice) => {
  if (!/Matcher$/.test(node.name)) return [];
  const [, operator = '', value = ''] = /^\w+\s*(=~|!~|!=|=)\s*"(.*)"$/s.exec(slice(node)) ?? [];
  if (!operator.endsWith('~')) return [];
  if (!/[.*+?|()[\]{}^$\\]/.test(value)) return [`needs no regular expression: ${slice(node)}`];
  if (/^\^|\$$/.test(value)) return [`has redundant anchors: ${slice(node)}`];
  if (/\|\||^\||\|$/.test(value)) return [`also matches series without the label: ${slice(node)}`];
  return [];
};

/** absent() has no label `cluster`, so the expression needs another metric with all clusters. */
const absence: NodeCheck = (node, slice) => {
  if (node.name !== 'FunctionCall' || !/^absent/.test(slice(node))) return [];
  let root = node;
  while (root.parent) root = root.parent;
  return /by \(cluster\)/.test(slice(root)) ? [] : [`only works with one cluster: ${slice(node)}`];
};

/** Time for a response and an evaluation. */
const DELAY_SECONDS = 30;

/** A window without a sample resets `for`. Functions that compare samples need two. */
const window: NodeCheck = (node, slice) => {
  if (node.name !== 'MatrixSelector') return [];
  const [, range = ''] = /\[(\w+)\]$/.exec(slice(node)) ?? [];
  const [name = ''] = /^\w+/.exec(slice(node.parent?.parent ?? node)) ?? [];
  const samples = /^(i?rate|i?delta|increase|changes|resets|deriv|predict_linear|sum_over_time)$/.test(name) ? 2 : 1;
  const isShort = secondsOf(range) < samples * MAX_SCRAPE_SECONDS + DELAY_SECONDS;
  return isShort ? [`finds too few samples if scraped every two minutes: ${name} [${range}]`] : [];
};

/** Longer windows are for history. */
const MAX_CURRENT_SECONDS = 600;

/** Whether a selector returns current values, directly or with last_over_time(). */
function isCurrent(node: SyntaxNode, slice: (node: SyntaxNode) => string): boolean {
  for (let above = node.parent; above; above = above.parent) if (/Subquery/.test(above.name)) return false;
  if (node.parent?.name !== 'MatrixSelector') return true;
  const [, range] = /^last_over_time\(.*\[(\w+)\]/s.exec(slice(node.parent.parent?.parent ?? node)) ?? [];
  return range !== undefined && secondsOf(range) <= MAX_CURRENT_SECONDS;
}

/** Alerts must use recordings instead of series that a lost scrape hides, and fire once for two replicas. */
const selector =
  ({ isAlert, text }: LintedRule, catalogue: Catalogue): NodeCheck =>
  (node, slice) => {
    if (node.name !== 'VectorSelector' || !isAlert) return [];
    const name = slice(node).replace(/\{.*/s, '');
    const problems: string[] = [];
    // Like recordings, ALERTS comes from Prometheus itself.
    if (isCurrent(node, slice) && !name.includes(':') && name !== 'ALERTS')
      problems.push(`unclear whether ${name} has ended: use a recording`);
    // node_exporter has one target per host, so `instance` can be the only label of the host. An outage has its id there.
    const hasInstance = !/^(node_|host:|outage:)/.test(name) && labelsOf(slice(node), catalogue).labels.has('instance');
    if (hasInstance && !isMerged(node, slice) && !/# .*\bPer replica\b/.test(text)) {
      problems.push(`two replicas send two alerts of ${name}`);
    }
    return problems;
  };

/** Whether the labels of replicas are removed or not part of the result. */
function isMerged(selected: SyntaxNode, slice: (node: SyntaxNode) => string): boolean {
  for (let node = selected; node.parent; node = node.parent) {
    const modifier = node.name === 'AggregateExpr' ? node.getChild('AggregateModifier') : null;
    if (modifier) {
      const named = namesIn(modifier, slice);
      if (modifier.getChild('Without') ? named.includes('instance') : !named.includes('instance')) return true;
    }
    if (isRightOfSet(node)) return true;
  }
  return false;
}

function namesIn(node: SyntaxNode, slice: (node: SyntaxNode) => string): string[] {
  if (node.name === 'LabelName') return [slice(node)];
  const names: string[] = [];
  for (let child = node.firstChild; child; child = child.nextSibling) names.push(...namesIn(child, slice));
  return names;
}
