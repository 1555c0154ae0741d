import { renderRules } from '../../../src/rules/render.ts';
import { withMatcher } from '../../../src/rules/scope.ts';
import { ofCluster } from './query.ts';
import { job } from './shared.ts';

/* Panels must work without the rule files, so they contain the expressions of the recording rules that they show. */

const expressions = new Map(renderRules().map(({ expr, record }) => [record, expr]));

const RECORDING_NAME = /\b[a-z_]+(?::\w+)+/g;

/** @throws for an unknown recording, and for one that reads its own earlier values */
function expand(name: string, parents: readonly string[] = []): string {
  const expr = expressions.get(name);
  if (expr === undefined) throw new Error(`there is no recording rule ${name}`);
  if (parents.includes(name)) throw new Error(`${name} reads itself, so a panel cannot compute it`);
  const expanded = expr.replaceAll(RECORDING_NAME, (inner) => expand(inner, [...parents, name]));
  return `(${expanded.replaceAll(/\s*\n\s*/g, ' ')})`;
}

const joinMatchers = (...matchers: readonly string[]): string => matchers.filter(Boolean).join(', ');

/**
 * The expression of a recording rule, for the selected cluster and job. node_exporter has a job of its own.
 * @param matchers are added to every selector, so each metric in the expression must have their labels
 */
export const computed = (name: string, matchers = ''): string =>
  withMatcher(expand(name), (metric) => joinMatchers(metric.startsWith('node_') ? ofCluster : job, matchers));

/** A condition for `orZero` and `orNoRow`: it has a result while Prometheus evaluates rackwatch.yml, even if rackwatch is down. */
export const hasRules = `instance:rackwatch_scrapes:success_ratio3m{${ofCluster}}`;

/** Ends the description of a panel that shows alerts. */
export const ALERTS_NOTE =
  'Alerts that an outage, another alert or a maintenance explains are left out. Prometheus needs the rule files of rackwatch for this panel.';
