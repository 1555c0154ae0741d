import { withPrometheus } from '../framework/applies.ts';
import { defineFault } from '../framework/definition.ts';
import { countLimit, ratioLimit } from '../framework/limit.ts';
import { recorded } from '../framework/recordings.ts';
import { cluster, promql, type Text, template } from '../framework/template.ts';

const maxFailedRatio = ratioLimit(0.5, 'Failed notifications of a receiver within 15 minutes, as a ratio.');

const maxFailedCount = countLimit(1.5, 'Number of these failures up to which they are ignored.');

const alertmanagerNotificationsFailedIncrease15m = recorded(
  'instance:alertmanager_notifications_failed:increase15m',
  'increase(alertmanager_notifications_failed_total[15m]) and last_over_time(alertmanager_notifications_failed_total[4m])',
);

const perReceiver = (series: Text) => promql`sum by (${cluster}, integration, receiver_name) (${series})`;

const failed = perReceiver(alertmanagerNotificationsFailedIncrease15m);

const accepted = recorded(
  'receiver:alertmanager_notification_requests_accepted:increase15m',
  perReceiver(
    'increase(alertmanager_notification_requests_total[15m]) - increase(alertmanager_notification_requests_failed_total[15m])',
  ),
);

/**
 * The counter has risen in each of the last three 6-minute periods. A period is longer than the `group_interval` for
 * warnings.
 */
const keepsRising = (counter: string) => promql`
  ${perReceiver(`increase(${counter}[6m])`)} > 0
  and ${perReceiver(`increase(${counter}[6m] offset 6m)`)} > 0
  and ${perReceiver(`increase(${counter}[6m] offset 12m)`)} > 0
`;

const stuck = recorded(
  'receiver:alertmanager_notifications:stuck',
  promql`
    ${keepsRising('alertmanager_notification_requests_failed_total')}
    unless ${accepted} > 0.5
    or ${keepsRising('alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}')}
  `,
  [
    'Lasting failures that the ratio of failed notifications misses. The digest only counts as failed after a day of',
    "failed requests. Without names of receivers, the frequent notifications to the dead man's switch outnumber those",
    'to a failing webhook.',
  ],
);

const failing = promql`
  ${failed} > ${maxFailedCount}
  and ${failed}
  / ${perReceiver('increase(alertmanager_notifications_total[15m])')} > ${maxFailedRatio}
  or ${stuck}
`;

export const alertmanagerNotificationsFailing = defineFault({
  name: 'AlertmanagerNotificationsFailing',
  applies: withPrometheus,
  limit: maxFailedRatio,
  otherLimits: { count: maxFailedCount },
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'critical',
    comment: [
      'Alertmanager repeats a failed notification with the next one of its group, so only repeated failures in more',
      'than half of all attempts count. Aggregated over the reasons, and over the Alertmanagers, which use the same',
      'receivers. There is one alert per receiver if Alertmanager runs with',
      '--enable-feature=receiver-name-in-metrics, and otherwise one per integration.',
    ],
    expr: failing,
    for: ['1m', 'the range of the query already delays the alert'],
    keepFiringFor: ['15m', 'there may be no notifications to send for a while'],
    summary: 'Notifications by {{ or $labels.receiver_name $labels.integration }} fail',
    description: template`
      Alertmanager's notifications through {{ or $labels.receiver_name $labels.integration }} keep failing, so you may
      have missed alerts. Read the log of Alertmanager, then test the receiver with rackwatch rehearse InstanceDown.
    `,
    dashboard: ['rackwatch-self', 'Failed notifications'],
  },
});

const deadReceivers = recorded(
  'receiver:alertmanager_notifications:dead',
  promql`(${failing}) unless (${accepted} > 0.5 unless ${accepted}{integration="webhook", receiver_name=""})`,
  [
    'Failing receivers without a recent success. Without names of receivers, the successes of webhooks can be those of',
    "the dead man's switch.",
  ],
);

/**
 * The Watchdog expression, which fires as long as at least one receiver of critical alerts works.
 * @param receivers the label matchers for each of those receivers
 */
export function whileAnyWorks(receivers: readonly string[]): string {
  const dead = receivers.map((matchers) => `${deadReceivers.name}{${matchers}}`);
  return dead.length > 0 ? `vector(1) unless on () (${dead.join(' and on () ')})` : 'vector(1)';
}

export const watchdog = defineFault({
  name: 'Watchdog',
  isRequiredBecause: 'it proves that alerts arrive',
  applies: withPrometheus,
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'none',
    comment: [
      "Immediate and permanent. A dead man's switch outside of the cluster raises an alarm if it no longer receives",
      'this alert. It ends while both mail and the pager fail; `rackwatch configure` names your receivers instead.',
    ],
    expr: promql`
      vector(1)
      unless on () (${deadReceivers}{integration="email"} and on () ${deadReceivers}{integration!="email"})
    `,
    keepFiringFor: false,
    summary: 'Alerting works',
    description: template`
      This alert always fires. If the dead man's switch does not receive it any more, Prometheus, Alertmanager or the
      connection to that service has failed, or no receiver of critical alerts works.
    `,
    hasVerdict: false,
    dashboard: ['rackwatch-self'],
  },
});
