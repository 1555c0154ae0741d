import { renderRules } from '../../rules/render.ts';
import { type MetricNames, metricNamesIn } from './metric-names.ts';

export interface ShippedAlert {
  readonly name: string;
  /** Includes the metrics of the recording rules that the alert uses. */
  readonly metrics: MetricNames;
  /** The BGP peer roles (label `role`) that the alert selects. */
  readonly roles: readonly string[];
}

/** Matches the recording rules that only track failed or slow scrapes. Their metrics are not inputs of an alert. */
const scrapeStateRule = /rackwatch_scrapes:(lost|down|slow)$/;

export function readShippedAlerts(): readonly ShippedAlert[] {
  const rules = renderRules();
  const recordings = new Map(
    rules.flatMap(({ expr, record }) => (record && !scrapeStateRule.test(record) ? [[record, expr] as const] : [])),
  );
  return rules.flatMap(({ alert, expr }) => {
    if (!alert) return [];
    const expressions = withRecordings(expr, recordings);
    return [{ name: alert, metrics: metricNamesIn(expressions.join('\n')), roles: expressions.flatMap(rolesIn) }];
  });
}

/** Returns the expression and the expressions of all recording rules that it uses, directly or indirectly. */
function withRecordings(expr: string, recordings: ReadonlyMap<string, string>): readonly string[] {
  const expressions = new Set([expr]);
  // The set grows during this loop.
  for (const expression of expressions) {
    const names = metricNamesIn(expression);
    for (const [record, recordExpr] of recordings) if (names.has(record)) expressions.add(recordExpr);
  }
  return [...expressions];
}

/** Ignores selectors after `unless`: they only exclude BGP peers, so the alert does not need peers of these roles. */
const rolesIn = (expr: string): readonly string[] =>
  [...(expr.split(/\bunless\b/)[0] ?? '').matchAll(/\brole="(\w+)"/g)].map(([, role = '']) => role);
