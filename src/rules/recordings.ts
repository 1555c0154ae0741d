import { recorded } from './rule.ts';

/* The recording rules that the alerts about the monitoring itself read. */

/** The dashboards compute it for other windows too. */
export const successRatio = (window: string) => [
  `avg_over_time(up[${window}]) and on (cluster, job, instance)`,
  '(up{job="rackwatch"} or up{exporter="rackwatch"} or last_over_time(rackwatch_build_info[1d]))',
];

const perReceiver = (series: string) => `sum by (cluster, integration, receiver_name) (${series})`;
const increase = (counter: string, range: string) => perReceiver(`increase(alertmanager_${counter}${range})`);

const failed = increase('notifications_failed_total', '[15m]');

/** A period of six minutes is longer than the `group_interval` for warnings. */
const keepsRising = (counter: string) =>
  ['[6m]', '[6m] offset 6m', '[6m] offset 12m'].map((range) => `${increase(counter, range)} > 0`).join('\nand ');

const ACCEPTED = 'receiver:alertmanager_notification_requests_accepted:increase15m';
const FAILING = 'receiver:alertmanager_notifications:failing';

export const monitoringRecordings = [
  recorded('instance:rackwatch_scrapes:success_ratio3m', successRatio('3m'), [
    'A scrape target counts as rackwatch if its job is called rackwatch, if it has the label `exporter: rackwatch`,',
    'or if it has responded as one within the last day.',
  ]),
  recorded(ACCEPTED, [
    increase('notification_requests_total', '[15m]'),
    `- ${increase('notification_requests_failed_total', '[15m]')}`,
  ]),
  recorded(
    FAILING,
    [
      `${failed} > 1.5`,
      `and ${failed} / ${increase('notifications_total', '[15m]')} > 0.5`,
      `and ${perReceiver('last_over_time(alertmanager_notifications_failed_total[4m])')}`,
      `or ${keepsRising('notification_requests_failed_total')} unless ${ACCEPTED} > 0.5`,
      `or ${keepsRising('notifications_failed_total{integration="webhook", receiver_name=""}')}`,
    ],
    [
      'Alertmanager repeats a failed notification, so only repeated failures in more than half of all attempts count. The',
      'other two terms find failures that last for 18 minutes: the digest only counts as failed after a day, and without',
      "names of receivers, the notifications to the dead man's switch outnumber those to a failing webhook.",
    ],
  ),
  recorded(
    'receiver:alertmanager_notifications:dead',
    [`${FAILING} unless (${ACCEPTED} > 0.5`, `unless ${ACCEPTED}{integration="webhook", receiver_name=""})`],
    [
      "Failing receivers without a recent success. The successes of unnamed webhooks can be those of the dead man's switch.",
    ],
  ),
];
