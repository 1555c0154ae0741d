import { graph } from '../kit/panels.ts';
import { ofCluster, orNone } from '../kit/query.ts';

export const failedNotifications = graph({
  title: 'Failed notifications',
  description: 'Notifications that a receiver did not accept. Alertmanager retries them.',
  queries: orNone(
    `sum by (integration, receiver_name) (rate(alertmanager_notification_requests_failed_total{${ofCluster}}[$__rate_interval])) > 0`,
    `alertmanager_config_last_reload_successful{${ofCluster}}`,
    'integration',
    'receiver_name',
  ),
  unit: 'ops',
  needs: 'Prometheus to scrape Alertmanager',
});

export const droppedAlertsAndFailedRules = graph({
  title: 'Dropped alerts and failed rules',
  description: 'Alerts that Prometheus could not send, and rules that it could not evaluate.',
  queries: {
    'alerts dropped': `sum(rate(prometheus_notifications_dropped_total{${ofCluster}}[$__rate_interval]))`,
    'rules failed': `sum(rate(prometheus_rule_evaluation_failures_total{${ofCluster}}[$__rate_interval]))`,
  },
  unit: 'ops',
  needs: 'Prometheus to scrape itself',
});

export const configurationAndMesh = graph({
  title: 'Configuration and mesh',
  description: '1 if the last configuration reload succeeded, and the number of Alertmanagers in the mesh.',
  queries: {
    'Prometheus reloaded': `min(prometheus_config_last_reload_successful{${ofCluster}})`,
    'Alertmanager reloaded': `min(alertmanager_config_last_reload_successful{${ofCluster}})`,
    Alertmanagers: `min(alertmanager_cluster_members{${ofCluster}})`,
  },
  count: true,
  needs: 'Prometheus to scrape itself and Alertmanager',
});
