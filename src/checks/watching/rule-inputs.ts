import { withPrometheus } from '../framework/applies.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { heldMerged, onProcess, RANK } from '../framework/recordings.ts';
import { cluster, promql, template } from '../framework/template.ts';

/* Alerts for when rackwatch's series are missing, or don't have the labels that the rules expect. */

const withoutAlerts = heldMerged(
  'without_alerts',
  promql`
    group by (${cluster}) (rackwatch_build_info unless on (${cluster}) ${RANK}
    or rackwatch_target_up and ${onProcess} rackwatch_build_info unless on (${cluster}, source) (rackwatch_target_up and ${onProcess} ${RANK}))
  `,
);

export const rackwatchTooOld = defineFault({
  name: 'RackwatchTooOld',
  applies: withPrometheus,
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'critical',
    comment: ['One new replica for each source is sufficient.'],
    expr: withoutAlerts,
    for: ['5m', 'an upgrade may replace the rules first'],
    summary: 'rackwatch is older than its alert rules',
    description: template`
      These rules need rackwatch 0.7 or later, so most faults raise no alert now. Upgrade rackwatch. After a
      rollback, restore the rules and alertmanager.yml of the older release.
    `,
    dashboard: ['rackwatch-self', 'Successful scrapes'],
  },
});

/** Labels that the rules select by, in addition to the labels in the alert definitions. */
const ruleLabels = ['alert', 'away', 'explained', 'explained_by', 'outage', 'rule_file', 'sources', 'urgency'];

/**
 * Labels that scrape targets often have, and that are usually harmless. `type` only describes an instance. `zone` only
 * conflicts with DNS series, which the rule checks separately.
 */
const toleratedLabels = ['type', 'zone'];

/** @param faults the definitions whose alert labels must not be set on rackwatch's scrape target */
export function defineLabelConflict(faults: readonly FaultDefinition[]): FaultDefinition {
  const alertLabels = faults.flatMap(({ alert }) => [...(alert.thingLabels ?? []), ...(alert.otherLabels ?? [])]);
  const names = [...new Set([...alertLabels, ...ruleLabels])]
    .filter((name) => !toleratedLabels.includes(name))
    .toSorted();
  const conflicts = heldMerged(
    'label_conflict',
    promql`
      group without (instance, replica, job, version, revision, node_version, demo) (
      rackwatch_build_info unless group without (${names.join(', ')}) (rackwatch_build_info)
      or rackwatch_build_info and ${onProcess} {__name__=~"dns_answer_correct|nsd_zone_state", exported_zone!=""})
      or on (${cluster}) max by (${cluster}) (count by (${cluster}, sources) (group without (instance, replica, job) (${RANK}))) > 1
    `,
    ['1 with the labels of a target that has one of ours. Otherwise the number of replicas whose labels differ.'],
  );
  const printMatchingLabels = (pattern: string) =>
    `{{ range $name, $_ := $labels }}{{ if match "^(${pattern})$" $name }} {{ $name }}{{ $isNamed = true }}{{ end }}{{ end }}`;
  return defineFault({
    name: 'RackwatchLabelConflict',
    applies: withPrometheus,
    alert: {
      file: 'rackwatch',
      component: 'rackwatch',
      severity: 'warning',
      expr: conflicts,
      for: ['10m', 'the series of a changed target remain for five minutes'],
      summary: template`
        {{ if gt $value 1.0 }}The replicas of rackwatch have different labels in Prometheus{{ else -}}
        The target of rackwatch has a label that its alerts need:{{ $isNamed := false }}${printMatchingLabels(names.join('|'))}{{ if not $isNamed }} zone{{ end }}{{ end }}
      `,
      description: template`
        {{ if gt $value 1.0 }}Each replica raises alerts of its own. Only instance, replica and job may differ.{{ else -}}
        Prometheus replaces the label of rackwatch by that of the target, so alerts name the wrong thing or are missing.{{ end }}
        Remove the label from this job with labeldrop in relabel_configs.
      `,
      dashboard: ['rackwatch-self', 'Successful scrapes'],
    },
  });
}
