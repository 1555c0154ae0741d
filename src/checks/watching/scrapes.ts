import { withPrometheus } from '../framework/applies.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { inPercent, ratioLimit } from '../framework/limit.ts';
import { fromHistory, onProcess, recorded, SUCCESS_RATIO } from '../framework/recordings.ts';
import { cluster, delay, promql, type Text, template } from '../framework/template.ts';

const minSuccess = ratioLimit(
  0.25,
  'Successful scrapes within three minutes that at least one replica needs, as a ratio.',
);

const formerTargets = fromHistory(
  'instance:rackwatch_build_info:seen1d',
  promql`group by (${cluster}, job, instance) (last_over_time(rackwatch_build_info[1d]))`,
);

const successRatio = (window: string, others: Text) => promql`
  avg_over_time(up{exporter="rackwatch"}[${window}]) or avg_over_time(up{job="rackwatch"}[${window}])
  or avg_over_time(up[${window}]) and ${onProcess} ${others}
`;

const successRatio3m = recorded(
  SUCCESS_RATIO,
  successRatio('3m', promql`(last_over_time(rackwatch_build_info[10m]) or ${formerTargets})`),
  [
    'A scrape target counts as rackwatch if its job is called rackwatch, if it has the label `exporter: rackwatch`,',
    'or if it has responded as one within the last day.',
  ],
);

const rackwatchDown = defineFault({
  name: 'RackwatchDown',
  isRequiredBecause: 'it mutes other alerts',
  subject: 'a failure of rackwatch itself',
  limit: minSuccess,
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'critical',
    comment: [
      template`Aggregated over replicas, because one that responds is sufficient. The threshold is ${inPercent(minSuccess)}: an occasional`,
      'successful scrape is not enough to monitor the cluster, and a restart fails only two to four scrapes.',
    ],
    expr: promql`max by (${cluster}) (${successRatio3m}) < ${minSuccess}`,
    for: ['1m', 'with the three minutes of the average, this is over twice the duration of a restart'],
    summary: 'No scrape of rackwatch succeeds',
    description: template`
      For every rackwatch process, less than ${inPercent(minSuccess)} of the scrapes in the last three minutes have
      succeeded (at most {{ $value | humanizePercentage }}). Its other alerts may neither fire nor end. Check that
      rackwatch runs, and look at the Targets page of Prometheus.
    `,
    dashboard: ['rackwatch-self', 'Successful scrapes'],
  },
});

const minSteadySuccess = ratioLimit(0.9, 'Minimum of successful scrapes of a replica within 15 minutes, as a ratio.');

const outageSuccess = ratioLimit(
  0.25,
  'Successful scrapes below which the replica counts as down instead, as a ratio.',
);

const successRatio15m = recorded('instance:rackwatch_scrapes:success_ratio15m', successRatio('15m', successRatio3m));

const rackwatchScrapesFailing = defineFault({
  name: 'RackwatchScrapesFailing',
  applies: withPrometheus,
  limit: minSteadySuccess,
  otherLimits: { down: outageSuccess },
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    comment: [
      'Per replica, because each is scraped separately. A restart causes a single lost scrape; continuous losses',
      'delay all alerts. An outage lowers the average for 15 minutes after its end. RackwatchDown has reported it,',
      'and resets `for` until less than ten of these minutes remain.',
    ],
    expr: promql`
      (${successRatio15m} < ${minSteadySuccess}) >= ${outageSuccess}
      unless on (${cluster}) max_over_time(ALERTS{alertname="RackwatchDown", alertstate="firing"}[3m])
    `,
    for: ['10m', 'longer than an upgrade with its restarts'],
    keepFiringFor: ['15m', 'the average of 15 minutes varies around the threshold'],
    summary: 'Only {{ $value | humanizePercentage }} of the scrapes of rackwatch at {{ $labels.instance }} succeed',
    description: template`
      {{ $value | humanizePercentage }} of the scrapes of rackwatch at {{ $labels.instance }} in the last 15 minutes
      have succeeded. Alerts are late, and those with a long \`for\` may not fire. The page of targets in Prometheus
      shows the reason, and scrape_duration_seconds shows whether scrapes are slow.
    `,
    dashboard: ['rackwatch-self', 'Successful scrapes'],
  },
});

const minReplicaSuccess = ratioLimit(
  0.25,
  'Successful scrapes within three minutes that each replica needs, as a ratio.',
);

const rackwatchReplicaDown = defineFault({
  name: 'RackwatchReplicaDown',
  applies: withPrometheus,
  limit: minReplicaSuccess,
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'info',
    comment: ['Per replica, because RackwatchDown covers the loss of all replicas.'],
    expr: promql`${successRatio3m} < ${minReplicaSuccess}`,
    for: ['10m', 'the host of the replica may be rebooting'],
    labels: mutedInMaintenance,
    summary: 'rackwatch at {{ $labels.instance }} is not scraped',
    description: template`
      One of the rackwatch processes has not responded for ${delay}. Alerts still work as long as another one responds.
      Check that rackwatch runs there.
    `,
    dashboard: ['rackwatch-self', 'Successful scrapes'],
  },
});

export const scrapeFaults: readonly FaultDefinition[] = [rackwatchDown, rackwatchScrapesFailing, rackwatchReplicaDown];
