import { withPrometheus } from '../framework/applies.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { recorded } from '../framework/recordings.ts';
import { cluster, delay, promql, template } from '../framework/template.ts';
import { alertmanagerNotificationsFailing, watchdog } from './delivery.ts';
import { alertingInterrupted } from './interruptions.ts';
import { configurationNotApplied } from './not-applied.ts';

const prometheusRulesFailing = defineFault({
  name: 'PrometheusRulesFailing',
  applies: withPrometheus,
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    comment: ['Aggregated over the Prometheus servers, which have the same rule files.'],
    expr: promql`sum by (${cluster}, rule_group) (increase(prometheus_rule_evaluation_failures_total[5m])) > 0`,
    for: ['5m', 'a restart may cause a single failure'],
    keepFiringFor: false,
    summary: 'Prometheus cannot evaluate its rules',
    description: template`
      Rules of {{ $labels.rule_group }} fail, so their alerts cannot fire. The log of Prometheus and its page of rules
      show the error.
    `,
    dashboard: ['rackwatch-self', 'Dropped alerts and failed rules'],
  },
});

const prometheusAlertsDropped = defineFault({
  name: 'PrometheusAlertsDropped',
  applies: withPrometheus,
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    comment: [
      'Per replica, because each Prometheus has its own connections to the Alertmanagers. Aggregated over the known',
      'Alertmanagers.',
    ],
    expr: 'sum without (alertmanager) (increase(prometheus_notifications_dropped_total[5m])) > 0',
    for: ['5m', 'a restart of Alertmanager loses nothing, because firing alerts are sent again every minute'],
    keepFiringFor: ['10m', 'there may be no notifications to send for a while'],
    summary: 'Prometheus at {{ $labels.instance }} cannot send its alerts to any Alertmanager',
    description: template`
      Prometheus at {{ $labels.instance }} has dropped its alerts for ${delay}, because no Alertmanager accepted them.
      You received this message because an Alertmanager accepts alerts again, or from another Prometheus. Check that
      Alertmanager runs, and check the section alerting in prometheus.yml.
    `,
    dashboard: ['rackwatch-self', 'Dropped alerts and failed rules'],
  },
});

const alertingConfigLastReloadSuccessful = recorded(
  'instance:alerting_config_last_reload_successful:newest',
  'last_over_time(prometheus_config_last_reload_successful[4m]) or last_over_time(alertmanager_config_last_reload_successful[4m])',
);

const alertingReloadFailed = defineFault({
  name: 'AlertingReloadFailed',
  applies: withPrometheus,
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    comment: ['Per replica, because each has its own configuration file.'],
    expr: promql`${alertingConfigLastReloadSuccessful} == 0`,
    for: ['5m', 'time to correct a mistake and reload again'],
    summary: '{{ $labels.job }} at {{ $labels.instance }} has rejected its configuration',
    description: template`
      {{ $labels.job }} at {{ $labels.instance }} has rejected its file at the last reload and still uses the old
      configuration. It would not start after a restart, and then no alerts would be sent. promtool check config and
      amtool check-config show the line of the mistake.
    `,
    dashboard: ['rackwatch-self', 'Configuration and mesh'],
  },
});

const alertmanagerClusterMembers = recorded(
  'instance:alertmanager_cluster_members:newest',
  'last_over_time(alertmanager_cluster_members[4m])',
);

const alertmanagerMeshBroken = defineFault({
  name: 'AlertmanagerMeshBroken',
  applies: withPrometheus,
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'info',
    comment: ['Aggregated over the scraped Alertmanagers, each of which should know all others.'],
    expr: promql`min by (${cluster}) (${alertmanagerClusterMembers}) < count by (${cluster}) (${alertmanagerClusterMembers})`,
    for: ['15m', 'longer than a restart and the subsequent DNS lookup of the peers'],
    summary: 'Alertmanagers are not connected to each other',
    description: template`
      An Alertmanager only knows {{ $value }} members of its mesh, including itself, but more are scraped. All
      notifications are sent twice, and silences only apply to one Alertmanager. Compare --cluster.peer of both, and
      test port 9094 with TCP and UDP.
    `,
    dashboard: ['rackwatch-self', 'Configuration and mesh'],
  },
});

export const alertingFaults: readonly FaultDefinition[] = [
  watchdog,
  prometheusRulesFailing,
  alertmanagerNotificationsFailing,
  prometheusAlertsDropped,
  alertingReloadFailed,
  alertingInterrupted,
  configurationNotApplied,
  alertmanagerMeshBroken,
];
