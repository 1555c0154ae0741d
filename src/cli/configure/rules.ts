import { createLimits } from '../../checks/limits.ts';
import { whileAnyWorks } from '../../checks/watching/delivery.ts';
import type { Config } from '../../config/schema.ts';
import { renderRuleFiles } from '../../rules/render.ts';
import { groupsOf, type Rule } from '../../rules/rule.ts';
import { ownLabel } from './additions.ts';
import { integrationOf, listReceivers } from './receivers.ts';
import { toYamlFile } from './shipped.ts';
import type { Site } from './site.ts';
import type { GeneratedFile } from './written-files.ts';

/**
 * The rules with the limits of the configuration. Their links are complete, because a webhook gets them as they are.
 * @param isShared whether Prometheus and Alertmanager also serve others
 */
export function renderRules({ limits, notify }: Config, site: Site, isShared = false): readonly GeneratedFile[] {
  const { cluster, grafanaUrl, url } = site;
  // An Alertmanager that only counts per integration has no `receiver_name`.
  const criticalReceivers = listReceivers(notify)
    .filter(({ severities }) => severities.includes('critical'))
    .map(({ kind, name }) => `integration="${integrationOf(kind)}", receiver_name=~"|(rackwatch-)?${name}-critical.*"`);
  const adapt = (rule: Rule): Rule => ({
    ...rule,
    ...(rule.alert === 'Watchdog' && { expr: whileAnyWorks(criticalReceivers) }),
    ...(rule.alert && isShared && markAsOwn(rule, cluster, notify.length > 0)),
    ...(rule.annotations && !grafanaUrl && { annotations: { ...rule.annotations, dashboard_url: `${url}/` } }),
  });
  return renderRuleFiles({ limits: createLimits(limits), runbooks: url, dashboards: grafanaUrl }).map((file) => ({
    path: `rules/${file.name}.yml`,
    text: toYamlFile({ groups: groupsOf(file).map((group) => ({ ...group, rules: group.rules.map(adapt) })) }),
  }));
}

/** The alerts about delivery must take our route, but read no series of our job, which sets the label `cluster`. */
function markAsOwn({ alert, expr, labels }: Rule, cluster: string, hasReceivers: boolean): Partial<Rule> {
  const own = { ...labels, ...ownLabel };
  if (alert === 'Watchdog') return { labels: { ...own, cluster } };
  if (alert !== 'AlertmanagerNotificationsFailing' || !hasReceivers) return { labels: own };
  const foreign = 'alertmanager_notifications_total{receiver_name!~"|rackwatch-.*"}';
  return { labels: { ...own, cluster }, expr: `max without (cluster) (${expr}) unless on (receiver_name) ${foreign}` };
}
