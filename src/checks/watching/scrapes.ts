import { withPrometheus } from '../framework/applies.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';

/* What only Prometheus can see of rackwatch. src/rules/recordings.ts has the recording rules that these alerts read. */

const SUCCESS_3M = 'instance:rackwatch_scrapes:success_ratio3m';

const alert = {
  group: 'rackwatch',
  component: 'rackwatch',
  dashboard: ['rackwatch-self', 'Successful scrapes'],
} as const;

const rackwatchDown = defineFault({
  name: 'RackwatchDown',
  subject: 'a failure of rackwatch itself',
  rule: {
    comment: [
      'One replica that responds is enough. A restart fails only two to four scrapes. The second line is for a rackwatch',
      'that responds, but never finishes its start or no longer updates its alerts.',
    ],
    expr: [
      `max by (cluster) (${SUCCESS_3M}) < 0.25`,
      'or group by (cluster) (rackwatch_rules_info and rackwatch_rules_info offset 5m)',
      'unless on (cluster) changes(rackwatch_alerts_timestamp_seconds[15m]) > 0',
    ].join('\n'),
    summary: 'rackwatch is down',
    description:
      'Its scrapes fail, or it no longer updates its alerts, so they can neither fire nor end. Check that rackwatch runs, and look at the Targets page of Prometheus.',
  },
  alert: {
    ...alert,
    severity: 'critical',
    for: ['1m', 'with the three minutes of the average, this is over twice the duration of a restart'],
    keepFiringFor: ['5m', 'a process that keeps crashing answers now and then'],
  },
});

const rackwatchScrapesFailing = defineFault({
  name: 'RackwatchScrapesFailing',
  applies: withPrometheus,
  rule: {
    comment: ['One or two outages also lower the average, but RackwatchDown or RackwatchReplicaDown reports those.'],
    expr: `avg_over_time(up[15m]) < 0.9 and changes(up[30m]) > 4 and ${SUCCESS_3M}`,
    summary: 'Only {{ $value | humanizePercentage }} of the scrapes of rackwatch at {{ $labels.instance }} succeed',
    description:
      'Alerts are late. The Targets page of Prometheus shows the reason, and scrape_duration_seconds shows whether scrapes are slow.',
  },
  alert: {
    ...alert,
    severity: 'warning',
    for: ['10m', 'longer than an upgrade with its restarts'],
    keepFiringFor: ['15m', 'the average of 15 minutes varies around the threshold'],
  },
});

const rackwatchReplicaDown = defineFault({
  name: 'RackwatchReplicaDown',
  applies: withPrometheus,
  rule: {
    expr: `${SUCCESS_3M} < 0.25 and on (cluster) ${SUCCESS_3M} >= 0.25`,
    summary: 'rackwatch at {{ $labels.instance }} is not scraped',
    description: 'Alerts still work, because another replica responds. Check that rackwatch runs there.',
  },
  alert: {
    ...alert,
    severity: 'info',
    for: ['10m', 'the host of the replica may be rebooting'],
    keepFiringFor: ['5m', 'a process that keeps crashing answers now and then'],
  },
});

const rackwatchRulesOutdated = defineFault({
  name: 'RackwatchRulesOutdated',
  applies: withPrometheus,
  rule: {
    comment: [
      'faults.yml records its digest, and rackwatch exports the one that it needs. One such replica is enough.',
    ],
    expr: [
      'group by (cluster) (last_over_time(rackwatch_build_info[5m]))',
      'unless on (cluster) (last_over_time(rackwatch_rules_info[5m]) and on (digest) rackwatch:rules:info)',
    ].join('\n'),
    summary: 'rackwatch and its alert rules are from different releases',
    description:
      'Faults may raise no alert now. Run rackwatch configure, or load the rule files of the running release, including faults.yml.',
  },
  alert: {
    ...alert,
    severity: 'critical',
    for: ['5m', 'an upgrade replaces the program and the rules one after the other'],
  },
});

/** Labels that the rules select by, in addition to the labels in the definitions. */
const ruleLabels = ['alert_id', 'alertname', 'digest', 'outage', 'severity', 'sources'];

/** Scrape targets often have these labels. `type` only describes an instance, and the rule checks `zone` separately. */
const toleratedLabels = ['type', 'zone'];

/** @param faults the definitions whose alert labels must not be set on rackwatch's scrape target */
export function defineLabelConflict(faults: readonly FaultDefinition[]): FaultDefinition {
  const alertLabels = faults.flatMap(({ alert }) => [...(alert.thingLabels ?? []), ...(alert.otherLabels ?? [])]);
  const names = [...new Set([...alertLabels, ...ruleLabels])]
    .filter((name) => !toleratedLabels.includes(name))
    .toSorted();
  return defineFault({
    name: 'RackwatchLabelConflict',
    applies: withPrometheus,
    rule: {
      comment: ['`zone` only conflicts if rackwatch reads DNS. The last line counts the replicas whose labels differ.'],
      expr: [
        'group without (instance, replica, job, version, revision, node_version, demo) (',
        `rackwatch_build_info unless group without (${names.join(', ')}) (rackwatch_build_info)`,
        'or rackwatch_build_info and on (cluster, job, instance) {__name__=~"dns_answer_correct|nsd_zone_state", exported_zone!=""})',
        'or on (cluster) max by (cluster) (count by (cluster, sources) (group without (instance, replica, job) (rackwatch_alerts_rank))) > 1',
      ].join('\n'),
      summary:
        '{{ if gt $value 1.0 }}The replicas of rackwatch have different labels in Prometheus{{ else }}The target of rackwatch has a label that its alerts need{{ end }}',
      description:
        '{{ if gt $value 1.0 }}Each replica raises alerts of its own. Only instance, replica and job may differ.{{ else }}Alerts name the wrong object or are missing. This alert has the labels of the target.{{ end }} Remove the label from this job with labeldrop in relabel_configs.',
    },
    alert: {
      ...alert,
      severity: 'warning',
      for: ['10m', 'the series of a changed target remain for five minutes'],
      keepFiringFor: ['5m', 'a failed scrape hides the labels'],
    },
  });
}

export const scrapeFaults: readonly FaultDefinition[] = [
  rackwatchDown,
  rackwatchScrapesFailing,
  rackwatchReplicaDown,
  rackwatchRulesOutdated,
];
