import { withPrometheus } from '../framework/applies.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { alertmanagerNotificationsFailing, watchdog } from './delivery.ts';
import { alertingInterrupted } from './interruptions.ts';
import { configurationNotApplied } from './not-applied.ts';

const alert = { group: 'rackwatch', component: 'rackwatch' } as const;

const prometheusRulesFailing = defineFault({
  name: 'PrometheusRulesFailing',
  applies: withPrometheus,
  rule: {
    expr: 'sum by (cluster, rule_group) (increase(prometheus_rule_evaluation_failures_total[5m])) > 0',
    summary: 'Prometheus cannot evaluate its rules',
    description:
      'Rules of {{ $labels.rule_group }} fail, so their alerts cannot fire. The log of Prometheus and its Rules page show the error.',
  },
  alert: {
    ...alert,
    severity: 'warning',
    for: ['5m', 'a restart may cause a single failure'],
    dashboard: ['rackwatch-self', 'Dropped alerts and failed rules'],
  },
});

const prometheusAlertsDropped = defineFault({
  name: 'PrometheusAlertsDropped',
  applies: withPrometheus,
  rule: {
    expr: 'sum without (alertmanager) (increase(prometheus_notifications_dropped_total[5m])) > 0',
    summary: 'Prometheus at {{ $labels.instance }} cannot send its alerts to any Alertmanager',
    description:
      'You received this message because an Alertmanager accepts alerts again, or from another Prometheus. Check that Alertmanager runs, and check the section alerting in prometheus.yml.',
  },
  alert: {
    ...alert,
    severity: 'warning',
    for: ['5m', 'a restart of Alertmanager loses nothing, because firing alerts are sent again every minute'],
    keepFiringFor: ['10m', 'there may be no notifications to send for a while'],
    dashboard: ['rackwatch-self', 'Dropped alerts and failed rules'],
  },
});

const alertingReloadFailed = defineFault({
  name: 'AlertingReloadFailed',
  applies: withPrometheus,
  rule: {
    expr: [
      'last_over_time(prometheus_config_last_reload_successful[4m]) == 0',
      'or last_over_time(alertmanager_config_last_reload_successful[4m]) == 0',
    ].join('\n'),
    summary: '{{ $labels.job }} at {{ $labels.instance }} has rejected its configuration',
    description:
      'It still uses the old one, and would not start after a restart. promtool check config and amtool check-config show the line of the mistake.',
  },
  alert: {
    ...alert,
    severity: 'warning',
    for: ['5m', 'time to correct a mistake and reload again'],
    keepFiringFor: ['5m', 'a correction may be wrong again'],
    dashboard: ['rackwatch-self', 'Configuration and mesh'],
  },
});

const MESH_MEMBERS = 'last_over_time(alertmanager_cluster_members[4m])';

const alertmanagerMeshBroken = defineFault({
  name: 'AlertmanagerMeshBroken',
  applies: withPrometheus,
  rule: {
    expr: `min by (cluster) (${MESH_MEMBERS})\n< count by (cluster) (${MESH_MEMBERS})`,
    summary: 'Alertmanagers are not connected to each other',
    description:
      'All notifications are sent twice, and silences only apply to one Alertmanager. Compare --cluster.peer of both, and test port 9094 with TCP and UDP.',
  },
  alert: {
    ...alert,
    severity: 'info',
    for: ['15m', 'longer than a restart and the subsequent DNS lookup of the peers'],
    keepFiringFor: ['5m', 'a weak link connects them now and then'],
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
