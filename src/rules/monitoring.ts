import type { FaultDefinition, RuleDefinition } from '../checks/framework/definition.ts';
import { faults } from '../checks/index.ts';
import { dashboardOf } from './dashboards.ts';
import { EVALUATION_TIME, LOCAL_TIME, ownLabel } from './faults.ts';
import { monitoringRecordings } from './recordings.ts';
import type { CommentedRule, RuleFile } from './rule.ts';

/** Addresses that complete the links. Without them, annotations have only paths, and Alertmanager adds the host. */
export interface Links {
  readonly runbooks?: string | undefined;
  readonly dashboards?: string | undefined;
}

/** See "Times in messages" in docs/reference/alerts.md. */
const times = {
  last_seen: `{{ ${EVALUATION_TIME} }}`,
  last_seen_local: `{{ range printf "time() + topk(1, rackwatch_utc_offset_seconds{cluster=%q} or on () last_over_time(rackwatch_utc_offset_seconds{cluster=%[1]q}[1d]))" $labels.cluster | query }}${LOCAL_TIME}{{ end }}`,
};

const withoutTrailingSlash = (url = ''): string => url.replace(/\/+$/, '');

/** A rule whose condition Prometheus judges. */
export function renderCondition(fault: FaultDefinition, condition: RuleDefinition, links: Links): CommentedRule {
  const { alert, name } = fault;
  const { comment = [], expr, ...texts } = condition;
  const { panel, uid } = dashboardOf(fault);
  // Alertmanager's templates only add the panel to a path.
  const query = links.dashboards && panel ? `?viewPanel=${panel}` : '';
  return {
    comment,
    notes: { for: alert.for?.[1], keep_firing_for: alert.keepFiringFor?.[1] },
    rule: {
      alert: name,
      expr,
      ...(alert.for && { for: alert.for[0] }),
      ...(alert.keepFiringFor && { keep_firing_for: alert.keepFiringFor[0] }),
      labels: { severity: alert.severity, component: alert.component, ...ownLabel },
      annotations: {
        ...texts,
        runbook_url: `${withoutTrailingSlash(links.runbooks)}/runbooks/${name}.md`,
        dashboard_url: `${withoutTrailingSlash(links.dashboards)}/d/${uid}${query}`,
        ...(panel && { dashboard_panel: panel }),
        ...(name !== 'Watchdog' && times),
      },
    },
  };
}

export const renderMonitoringFile = (links: Links): RuleFile => ({
  name: 'rackwatch',
  comment: ['Alerts about the monitoring itself, which rackwatch cannot judge.'],
  groups: [
    {
      name: 'rackwatch',
      rules: [
        ...monitoringRecordings,
        ...faults.flatMap((fault) => (fault.rule ? renderCondition(fault, fault.rule, links) : [])),
      ],
    },
  ],
});
