import { SUCCESS_RATIO } from '../../checks/framework/recordings.ts';
import { whileAnyWorks } from '../../checks/watching/delivery.ts';
import type { Config } from '../../config/schema.ts';
import { alertFiles } from '../../rules/files.ts';
import { renderRuleFiles } from '../../rules/render.ts';
import { mapRules, type Rule, type RuleFile } from '../../rules/rule.ts';
import { withMatcher } from '../../rules/scope.ts';
import { ruleSettingsOf } from '../alerts/rule-settings.ts';
import { ownLabel } from './additions.ts';
import { type Digest, formatDigest } from './digest.ts';
import { integrationOf, listReceivers } from './receivers.ts';
import type { Site } from './site.ts';

/**
 * The rules for the sources of the configuration, with its limits. Their links are complete, because a webhook gets them
 * as they are.
 */
export function listRuleFiles(config: Config, site: Site, isShared = false): readonly RuleFile[] {
  const { notify } = config;
  const { cluster, digests, grafanaUrl, url } = site;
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
  const settings = { ...ruleSettingsOf(config), pages: url, runbooks: url, dashboards: grafanaUrl };
  const finish = (rule: Rule) =>
    withDigest(adapt(isShared ? limitToCluster(rule, cluster) : rule), digests?.prometheus);
  return renderRuleFiles(settings).map((file) =>
    mapRules(file, (commented) => ({ ...commented, rule: finish(commented.rule) })),
  );
}

const withDigest = (rule: Rule, digest: Digest | undefined): Rule =>
  digest && rule.alert === 'Watchdog'
    ? { ...rule, annotations: { ...rule.annotations, digest: formatDigest(digest) } }
    : rule;

const ownGroups = Object.keys(alertFiles)
  .map((name) => `${name}.yml;${name}`)
  .join('|');

/** The series about Prometheus and Alertmanager belong to no cluster. */
function limitToCluster(rule: Rule, cluster: string): Rule {
  const ofCluster = `cluster=${JSON.stringify(cluster)}`;
  const expr = withMatcher(rule.expr, (metric) => {
    if (metric === 'prometheus_rule_evaluation_failures_total') return `rule_group=~".*(${ownGroups})"`;
    return /(^|:)(prometheus|alertmanager|alerting)_/.test(metric) ? undefined : ofCluster;
  });
  // A job without this label would otherwise end all alerts unnoticed.
  return {
    ...rule,
    expr: rule.alert === 'RackwatchDown' ? `${expr} or 0 * absent(${SUCCESS_RATIO}{${ofCluster}})` : expr,
  };
}

/** The alerts about delivery must take our route, but read no series of our job, which sets the label `cluster`. */
function markAsOwn({ alert, expr, labels }: Rule, cluster: string, hasReceivers: boolean): Partial<Rule> {
  const own = { ...labels, ...ownLabel };
  if (alert === 'Watchdog') return { labels: { ...own, cluster } };
  if (alert !== 'AlertmanagerNotificationsFailing' || !hasReceivers) return { labels: own };
  const foreign = 'alertmanager_notifications_total{receiver_name!~"|rackwatch-.*"}';
  return { labels: { ...own, cluster }, expr: `max without (cluster) (${expr}) unless on (receiver_name) ${foreign}` };
}
