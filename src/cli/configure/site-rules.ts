import { whileAnyWorks } from '../../checks/watching/delivery.ts';
import type { Config } from '../../config/schema.ts';
import { faultsFile } from '../../rules/faults.ts';
import { renderRuleFiles } from '../../rules/render.ts';
import { mapRules, type Rule, type RuleFile } from '../../rules/rule.ts';
import { withMatcher } from '../../rules/scope.ts';
import { ruleSettingsOf } from '../alerts/rule-settings.ts';
import { type Digest, formatDigest } from './digest.ts';
import { integrationOf, listReceivers } from './receivers.ts';
import { escapePattern } from './routes.ts';
import type { Site } from './site.ts';

/**
 * faults.yml is the same everywhere. The other files get the receivers and complete links, because a webhook gets the
 * links as they are.
 */
export function listRuleFiles(config: Config, site: Site, isShared = false): readonly RuleFile[] {
  const { notify } = config;
  const { cluster, digests, grafanaUrl, url } = site;
  // An Alertmanager that only counts per integration has no `receiver_name`.
  const criticalReceivers = listReceivers(notify)
    .filter(({ projects, severities }) => !projects && severities.includes('critical'))
    .map(({ kind, name }) => `integration="${integrationOf(kind)}", receiver_name=~"|(rackwatch-)?${name}-critical.*"`);
  const adapt = (rule: Rule): Rule => ({
    ...rule,
    ...(rule.alert === 'Watchdog' && { expr: whileAnyWorks(criticalReceivers) }),
    ...(isShared && routeToCluster(rule, cluster, notify.length > 0)),
    ...(rule.annotations && !grafanaUrl && { annotations: { ...rule.annotations, dashboard_url: `${url}/` } }),
  });
  const finish = (rule: Rule) =>
    withDigest(adapt(isShared ? limitToCluster(rule, cluster) : rule), digests?.prometheus);
  return renderRuleFiles(ruleSettingsOf(config, site)).map((file) =>
    file === faultsFile ? file : mapRules(file, (commented) => ({ ...commented, rule: finish(commented.rule) })),
  );
}

const withDigest = (rule: Rule, digest: Digest | undefined): Rule =>
  digest && rule.alert === 'Watchdog'
    ? { ...rule, annotations: { ...rule.annotations, digest: formatDigest(digest) } }
    : rule;

/** The series about Prometheus and Alertmanager, and the digest of the rules, belong to no cluster. */
function limitToCluster(rule: Rule, cluster: string): Rule {
  // The job in the README sets no label `cluster`.
  const ofCluster = `cluster=~${JSON.stringify(`${escapePattern(cluster)}|`)}`;
  const expr = withMatcher(rule.expr, (metric) => {
    if (metric === 'prometheus_rule_evaluation_failures_total') return 'rule_group=~".*;rackwatch(-.*)?"';
    return /(^|:)(prometheus|alertmanager)_|^rackwatch:rules:/.test(metric) ? undefined : ofCluster;
  });
  return { ...rule, expr };
}

/** The alerts about delivery must take our route, but read no series of our job, which sets the label `cluster`. */
function routeToCluster({ alert, expr, labels }: Rule, cluster: string, hasReceivers: boolean): Partial<Rule> {
  if (alert === 'Watchdog') return { labels: { ...labels, cluster } };
  if (alert !== 'AlertmanagerNotificationsFailing' || !hasReceivers) return {};
  const foreign = 'alertmanager_notifications_total{receiver_name!~"|rackwatch-.*"}';
  return {
    labels: { ...labels, cluster },
    expr: `max without (cluster) (${expr}) unless on (receiver_name) ${foreign}`,
  };
}
