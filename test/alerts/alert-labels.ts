import { hasFindings, labelNamesOf } from '../../src/checks/framework/alert-series.ts';
import { faultsByName } from '../../src/checks/index.ts';
import type { Catalogue } from '../support/catalogue.ts';
import { labelsOf } from '../support/promql.ts';
import type { Alert } from './shipped.ts';

/** The labels that the series of an alert can have, before those of its rule. */
export function labelsOfAlert({ alert, expr }: Alert, catalogue: Catalogue): ReadonlySet<string> {
  const fault = faultsByName.get(alert);
  return new Set([
    'cluster',
    ...(fault && hasFindings(fault) ? labelNamesOf(fault) : []),
    ...(fault?.alert.isPerReplica ? ['instance', 'job'] : []),
    ...(expr.includes(':rackwatch_alert:') ? [] : labelsOf(expr, catalogue).labels),
  ]);
}
