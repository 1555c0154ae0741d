import { MINUTE_MS, prometheusDuration } from '../../engine/units.ts';
import { timing } from '../../model/timing.ts';
import { defineFault } from '../framework/definition.ts';
import { onProcess, perFile, RANK, recorded } from '../framework/recordings.ts';
import { cluster, promql, type Text, template } from '../framework/template.ts';

/*
 * These rules only pass outages on to Alertmanager. src/verdict/outages decides what counts as an outage.
 * The "speaker" in the recorded names is the replica whose outages are reported.
 */

const SPEAKER = 'instance:rackwatch_replica_rank:speaker';
const ANNOUNCED = 'outage:rackwatch_outage_info:announced';
const TEXTS = 'check, title, action, hint, affected, since, until, end_reason';

const best = recorded(
  'instance:rackwatch_replica_rank:best',
  promql`(${RANK} > 0) == on (${cluster}, sources) group_left max by (${cluster}, sources) (${RANK})`,
  ['The replicas that reach the most targets. One that is cut off would report a blackout.'],
);

const speaker = recorded(
  SPEAKER,
  promql`
    ${best} and ${SPEAKER}
    or on (${cluster}, sources) topk by (${cluster}, sources) (1, ${best})
    or on (${cluster}, sources) (${SPEAKER} unless ${onProcess} ${RANK} > 0)
    and on (${cluster}, job) (${RANK} == 0 or last_over_time(up[${prometheusDuration(timing.rules.keepDuringRestart)}]) unless ${onProcess} rackwatch_build_info)
  `,
  ['The one replica that reports outages. It keeps that task until another one is better, also while it is absent.'],
);

/** Records the speaker's series, and keeps their last values while the speaker is down or still starting. */
const recordFromSpeaker = (name: string, expr: Text, source: Text, comment: readonly string[]) =>
  recorded(name, promql`(${expr}\nor ${name} unless ${onProcess} ${RANK} > 0) and ${onProcess} ${source}`, comment);

/**
 * Only rackwatch.yml records the speaker, and the other rule files read that series. Without rackwatch.yml the series
 * is missing. That is intended: there is no `Outage` alert then, so it can't explain other alerts.
 */
export const speakers = perFile((file) => promql`${file === 'rackwatch' ? speaker : SPEAKER}`);

export const explainedAlerts = perFile((file) =>
  recordFromSpeaker(
    `${file}:rackwatch_alert_explained_info:speaker`,
    `rackwatch_alert_explained_info{rule_file="${file}"}`,
    speakers,
    ['The alerts with PromQL that need no message. They get the label `explained`, unless they have fired without it.'],
  ),
);

const outages = recordFromSpeaker(
  'instance:rackwatch_outage_info:speaker',
  promql`
    label_replace((rackwatch_outage_alias_info and on (${cluster}, alias) label_replace(ALERTS{alertname="Outage"}, "alias", "$1", "outage", "(.+)"))
    * on (${cluster}, job, instance, outage) group_left (member, urgency, ${TEXTS}) rackwatch_outage_info
    or on (${cluster}, job, instance, outage) rackwatch_outage_info, "outage", "$1", "alias", "(.+)")
  `,
  speaker,
  ['The outages with their texts. One that fires under the id of another process keeps that id.'],
);

const announced = recorded(
  ANNOUNCED,
  promql`
    ${ANNOUNCED} and on (${cluster}, outage) ${outages}
    or on (${cluster}, outage, severity) label_replace(
    max without (instance, replica, job, alias, urgency, ${TEXTS}) (label_replace(${outages}{until=""}, "severity", "$1", "urgency", "(.+)")),
    "instance", "$1", "outage", "(.+)")
    unless on (${cluster}, outage) ${ANNOUNCED}{severity="critical"}
  `,
  [
    'A warning that has become critical keeps firing, because its end would send a closing message. For the same reason,',
    'an outage keeps the labels with which it was announced, even if older rules did that.',
  ],
);

/**
 * Alertmanager's example configurations let a critical alert mute a warning with the same `alertname` and `service`
 * (Debian), or the same `alertname` and `instance` (upstream). Only Debian's rule also compares the cluster.
 * A rule's label would replace an external label with the same name, so the templates use the external label if there
 * is one. The templates add neither label to an outage that older rules have announced.
 */
const distinctLabels = {
  service: '{{ or $labels.service $externalLabels.service $labels.instance }}',
  instance: template`{{ with $externalLabels.instance }}{{ . }}{{ else }}{{ with $labels.instance }}{{ with or $labels.${cluster} $externalLabels.${cluster} }}{{ . }}/{{ end }}{{ . }}{{ end }}{{ end }}`,
};

/** For annotations: a template in which `.Labels` has the texts of the alert's outage. */
export const ofOutage = (text: Text) =>
  template`{{ range printf "topk(1, ${outages}{${cluster}=%q, outage=%q})" $labels.${cluster} $labels.outage | query }}${text}{{ end }}`;

export const outage = defineFault({
  name: 'Outage',
  isRequiredBecause: 'it replaces the messages of other alerts',
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'critical',
    comment: [
      'Immediate, because rackwatch has already waited for that delay. The labels `service` and `instance` differ for each',
      "outage, so that Alertmanager's stock inhibition rules don't let one outage mute another. Your own values take precedence.",
    ],
    expr: announced,
    keepFiringFor: [
      `${timing.rules.keepOutageFiring / MINUTE_MS}m`,
      'shorter than usual, because the recording rules keep the outage while rackwatch is down',
    ],
    labels: { severity: '{{ $labels.severity }}', ...distinctLabels },
    summary: ofOutage('{{ .Labels.title }}'),
    description: ofOutage(
      '{{ with .Labels.hint }}{{ . }}. {{ end }}{{ .Labels.action }}.{{ with .Labels.affected }} Affected: {{ . }}.{{ end }}',
    ),
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});
