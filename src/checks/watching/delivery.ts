import { withPrometheus } from '../framework/applies.ts';
import { defineFault } from '../framework/definition.ts';

/* src/rules/recordings.ts has the recording rules that these alerts read. */

export const alertmanagerNotificationsFailing = defineFault({
  name: 'AlertmanagerNotificationsFailing',
  applies: withPrometheus,
  rule: {
    comment: [
      'There is one alert per receiver if Alertmanager runs with --enable-feature=receiver-name-in-metrics, and otherwise',
      'one per integration.',
    ],
    expr: 'receiver:alertmanager_notifications:failing',
    summary: 'Notifications by {{ or $labels.receiver_name $labels.integration }} fail',
    description:
      'You may have missed alerts. Read the log of Alertmanager, then test the receiver with rackwatch rehearse InstanceDown.',
  },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'critical',
    for: ['1m', 'the range of the query already delays the alert'],
    keepFiringFor: ['15m', 'there may be no notifications to send for a while'],
    dashboard: ['rackwatch-self', 'Failed notifications'],
  },
});

/**
 * The Watchdog expression, which fires as long as at least one receiver of critical alerts works.
 * @param receivers the label matchers for each of those receivers
 */
export function whileAnyWorks(receivers: readonly string[]): string {
  const dead = receivers.map((matchers) => `receiver:alertmanager_notifications:dead{${matchers}}`);
  return dead.length > 0 ? `vector(1) unless on () (${dead.join(' and on () ')})` : 'vector(1)';
}

export const watchdog = defineFault({
  name: 'Watchdog',
  applies: withPrometheus,
  rule: {
    comment: ['It ends while both mail and the pager fail. `rackwatch configure` names your receivers instead.'],
    expr: whileAnyWorks(['integration="email"', 'integration!="email"']),
    summary: 'Alerting works',
    description:
      "This alert always fires. If the dead man's switch does not receive it any more, Prometheus, Alertmanager or the connection to that service has failed, or no receiver of critical alerts works.",
  },
  alert: { group: 'rackwatch', component: 'rackwatch', severity: 'none', dashboard: ['rackwatch-self'] },
});
