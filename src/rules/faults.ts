import { hash } from 'node:crypto';
import { type FaultDefinition, hasAlert, hasFindings } from '../checks/framework/definition.ts';
import { faults } from '../checks/index.ts';
import { outage } from '../checks/watching/outage.ts';
import { HOUR_MS } from '../engine/units.ts';
import { timing } from '../model/timing.ts';
import { type CommentedGroup, type CommentedRule, groupsOf, type RuleFile, recorded } from './rule.ts';

/* The rules that pass rackwatch's alerts on. They judge nothing. See "How an alert is decided" in docs/reference/alerts.md. */

const PROCESS = 'cluster, job, instance';
const WHILE_DOWN = `${timing.alert.keepWhileDown / HOUR_MS}h`;
const LAST_UPDATE = `last_over_time(rackwatch_alerts_timestamp_seconds[${WHILE_DOWN}])`;
const FIRING = 'rackwatch_alert_firing_timestamp_seconds';
const TEXT = 'rackwatch_alert_text_local_seconds';

/** Marks our alerts in an Alertmanager that also serves others, whose alerts can have the same names and `cluster`. */
export const ownLabel = { ruleset: 'rackwatch' } as const;

/** The texts precede the alerts, so that another group, which may run at the same time, never finds an alert without them. */
const recordings = [
  recorded(
    'rackwatch:replicas',
    [
      'rackwatch_alerts_rank',
      `or last_over_time(rackwatch_alerts_rank[5m]) and on (${PROCESS}) idelta(up[5m]) == -1`,
      `or on (cluster, sources) topk by (cluster, sources) (1, ${LAST_UPDATE} and on (${PROCESS}) last_over_time(up[5m]))`,
    ],
    [
      'The processes of rackwatch whose alerts count: those that answer, or have missed only one scrape. If none does, the',
      'one that answered last, until its target is removed. So nothing is resolved while rackwatch is down, for up to a day.',
    ],
  ),
  recorded(
    'rackwatch:replica_alerts',
    [
      `(${FIRING} or last_over_time(${FIRING}[${WHILE_DOWN}])`,
      `== on (${PROCESS}) group_left () max by (${PROCESS}) (${LAST_UPDATE}))`,
      `and on (${PROCESS}) rackwatch:replicas`,
    ],
    ['Their alerts: the current ones, or else those of their last scrape, which have the same time.'],
    ownLabel,
  ),
  recorded(
    'rackwatch:alert_texts',
    [`topk by (cluster, alert_id) (1, ${TEXT} or on (cluster, alert_id) last_over_time(${TEXT}[${WHILE_DOWN}]))`],
    ['The texts are a series of their own, so that they can change without starting a new alert.'],
  ),
  recorded(
    'rackwatch:alerts',
    [
      'max without (instance, job, replica, sources) (rackwatch:replica_alerts{sources=""}',
      `or rackwatch:replica_alerts and on (${PROCESS}, sources) topk by (cluster, sources) (1, rackwatch:replicas))`,
    ],
    [
      'Any replica can fire an alert. Outages and alerts about missing answers have the label `sources`, and only count',
      'from the replica that reaches the most targets: one that is cut off would report a blackout.',
    ],
  ),
];

const fromText = (template: string): string =>
  `{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}${template}{{ end }}`;

/** Formats a sample whose value is a local time: `2026-12-18 23:44 +0100`. */
export const LOCAL_TIME = '{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}';

/** The minute of the evaluation in UTC. */
export const EVALUATION_TIME = 'query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s"';

const copied = [
  'summary',
  'description',
  'verdict',
  'end_reason',
  'card_url',
  'runbook_url',
  'dashboard_url',
  'dashboard_panel',
];

const annotations = {
  ...Object.fromEntries(copied.map((name) => [name, fromText(`{{ .Labels.${name} }}`)])),
  fault_period: fromText(`{{ .Labels.since }}/${LOCAL_TIME}`),
  last_seen_local: fromText(LOCAL_TIME),
  last_seen: fromText(`{{ or .Labels.last_seen (${EVALUATION_TIME}) }}`),
};

/**
 * Alertmanager's example configurations let a critical alert mute a warning with the same `alertname` and `service`
 * (Debian), or the same `alertname` and `instance` (upstream). Only Debian's rule also compares the cluster. A rule's
 * label would replace an external label with the same name, so the templates use the external label if there is one.
 */
const outageRule: CommentedRule = {
  comment: [
    "`service` and `instance` differ for each outage, so that Alertmanager's stock inhibition rules don't let one outage",
    'mute another. Your own values take precedence.',
  ],
  rule: {
    alert: outage.name,
    expr: 'rackwatch:alerts{alertname="Outage"}',
    labels: {
      component: outage.alert.component,
      service: '{{ or $labels.service $externalLabels.service $labels.outage }}',
      instance:
        '{{ with $externalLabels.instance }}{{ . }}{{ else }}{{ with or $labels.cluster $externalLabels.cluster }}{{ . }}/{{ end }}{{ $labels.outage }}{{ end }}',
    },
    annotations,
  },
};

const passOn = ({ alert: { component, isPerReplica, severity }, name }: FaultDefinition): CommentedRule => ({
  comment: [],
  rule: {
    alert: name,
    expr: `rackwatch:${isPerReplica ? 'replica_alerts' : 'alerts'}{alertname="${name}"}`,
    labels: { severity, component },
    annotations,
  },
});

/** Mimir accepts no larger group by default. */
const MAX_GROUP_SIZE = 20;

function listGroups(): readonly CommentedGroup[] {
  const passed = faults.filter((fault) => hasFindings(fault) && hasAlert(fault));
  return [...Map.groupBy(passed, ({ alert }) => alert.group)].flatMap(([group, ofGroup]) => {
    const count = Math.ceil(ofGroup.length / MAX_GROUP_SIZE);
    const size = Math.ceil(ofGroup.length / count);
    return Array.from({ length: count }, (_, index) => ({
      name: `rackwatch-${group === 'rackwatch' ? 'self' : group}${index > 0 ? `-${index + 1}` : ''}`,
      rules: ofGroup.slice(index * size, (index + 1) * size).map(passOn),
    }));
  });
}

// `Outage` follows the recording rules in their group, so that a page does not wait for another evaluation.
const fileWith = (...first: readonly CommentedRule[]): RuleFile => ({
  name: 'faults',
  comment: [
    'rackwatch decides when each of these alerts fires, and writes its texts. The rules only pass the alerts on, and are the',
    'same for every installation. The comments have the default thresholds and delays, which `limits:` can change.',
  ],
  groups: [{ name: 'rackwatch-alerts', rules: [...first, ...recordings, outageRule] }, ...listGroups()],
});

/** Changes with every rule of the file, but not with its comments. */
export const rulesDigest = hash('sha256', JSON.stringify(groupsOf(fileWith()))).slice(0, 12);

export const faultsFile = fileWith({
  comment: ['RackwatchRulesOutdated compares this digest with the one that rackwatch exports.'],
  rule: { record: 'rackwatch:rules:info', expr: 'vector(1)', labels: { digest: rulesDigest } },
});
