import { type Comment, cluster, promql, type Recording, type Template, type Text } from './template.ts';

/* Recording rules through which alerts read metrics. See "Failed scrapes" in alerts/README.md. */

/** A recording rule with exactly this name and expression. It is added to the file of the alerts that use it. */
export function recorded(name: string, expr: Text, comment: Comment = []): Recording {
  const recording: Recording = {
    name,
    expr,
    comment,
    render(context) {
      context.record(recording);
      return name;
    },
  };
  return recording;
}

/** For a range of hours or days, which is too expensive for each evaluation. The result can be four minutes old. */
export const fromHistory = (name: string, expr: Text, comment?: Comment): Recording =>
  Object.assign(recorded(name, expr, comment), { isOfHistory: true } as const);

/** Each scrape of `/metrics` has this series, if rackwatch is new enough to expose its alerts. */
export const RANK = 'rackwatch_replica_rank';

export const onProcess = promql`on (${cluster}, job, instance)`;

/** Recorded by rackwatch.yml, for each target that is a rackwatch. */
export const SUCCESS_RATIO = 'instance:rackwatch_scrapes:success_ratio3m';

/** Every successful scrape has one of these series. */
const scrapedSeries = '{__name__=~"rackwatch_build_info|rackwatch_target_up"}';

/** Each file has its own rules about the state of scrapes, so that users can load any subset of the files. */
export const perFile = (create: (file: string) => Template): Template => ({
  render: (context) => create(context.file).render(context),
});

const holdComment = [
  'Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last',
  'values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that',
  '`keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.',
];

/** BMCs of a fleet are scraped separately, so their file detects lost scrapes for each member. */
const whileLost = perFile((file) => {
  const [labels, series] = file === 'bmc' ? [promql`${cluster}, member`, 'bmc_up'] : [cluster, scrapedSeries];
  const expr = promql`group by (${labels}) (last_over_time(${series}[5m])) unless on (${labels}) ${series}`;
  return promql`on (${labels}) ${recorded(`${file}:rackwatch_scrapes:lost`, expr, holdComment)}`;
});

const whileDown = perFile((file) => {
  const name = `${file}:rackwatch_scrapes:down`;
  const expr = promql`max by (${cluster}) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and ${onProcess} ${SUCCESS_RATIO}) == 0 unless on (${cluster}) (last_over_time(rackwatch_build_info[6m]) or last_over_time(${name}[2m30s]))`;
  return promql`on (${cluster}) ${recorded(name, expr)}`;
});

/** Records `rackwatch_scrapes:NAME`, and keeps its last values while scrapes fail. `expr` must merge the replicas. */
export function heldMerged(name: string, expr: Text, comment?: Comment): Recording {
  const record = `rackwatch_scrapes:${name}`;
  const whileScrapesFail = promql`${record} and ${whileLost} or last_over_time(${record}[5m]) and ${whileDown}`;
  return recorded(record, promql`${expr} or ${whileScrapesFail}`, comment);
}

/** Like `heldMerged`, with the maximum of all replicas. */
export const heldAs = (name: string, expr: Text, comment?: Comment): Recording =>
  heldMerged(name, promql`max without (instance, replica, job) (${expr})`, comment);

/** The current value of a metric of rackwatch, from all replicas and across failed scrapes. */
export const held = (metric: string): Recording => heldAs(metric.replace(/^rackwatch_/, ''), metric);

/** Like `heldAs`, for the series that no check has seen: those of `/probe` and of other exporters. */
export const heldForeign = (name: string, selector = name): Recording =>
  heldAs(`foreign_${name}`, promql`${selector} unless ${onProcess} ${RANK}`);

/** Selects a metric that has the prefix `lxd_` or `incus_`, depending on the server. */
export const lxdOrIncus = (metric: string): string => `{__name__=~"(lxd|incus)_${metric}"}`;

/** Like `held`, for a metric of LXD or Incus. */
export const heldLxd = (metric: string): Recording => heldAs(metric, lxdOrIncus(metric));

/** For metrics of one scrape target, such as node_exporter: keeps the last values for five minutes of failed scrapes. */
export const heldPerInstance = (name: string, expr: Text): Recording =>
  recorded(name, promql`${expr} or ${name} and on (${cluster}, instance) max_over_time(up[5m]) > up`);

/** The names of the series that carry the findings of this file to its alerts (src/rules/finding-rules.ts). */
export const heldAlertsOf = (file: string): string => `${file}:rackwatch_alert:held`;
export const endedAlertsOf = (file: string): string => `${file}:rackwatch_alert:ended`;
export const mergedAlerts: Template = { render: ({ file }) => `${file}:rackwatch_alert:merged` };

/** The series of alerts whose findings are all accepted, with the label `alert` and its `thingLabels`. */
export const heldAcceptances = perFile((file) =>
  heldAs(`${file}_accepted`, 'rackwatch_alert_accepted_info', [
    'Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.',
  ]),
);

/** One series per cluster, with the label `utc_offset`. */
export const utcOffset = perFile((file) => {
  const name = `${file}:rackwatch_utc_offset_seconds:last`;
  const current = promql`topk by (${cluster}) (1, max by (${cluster}, utc_offset) (rackwatch_utc_offset_seconds))`;
  return recorded(name, promql`${current} or on (${cluster}) ${name} and on (${cluster}) up`, [
    'The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.',
  ]);
});

/** The times of the faults of this file, with the label `alert` and the labels that identify its thing. */
export const heldPeriods = perFile((file) => {
  const lastSeen = `rackwatch_alert_last_seen_timestamp_seconds{rule_file="${file}"}`;
  const nextScrape = `${lastSeen} + clamp_max(idelta(${lastSeen}[5m]), 120) or ${lastSeen}`;
  const name = `rackwatch_scrapes:${file}_period`;
  const expr = promql`
    max without (instance, replica, job) ((${nextScrape}) + on (${cluster}) group_left (utc_offset) ${utcOffset})
    or on (${cluster}, alert) ${name} and on (${cluster}, alert) (${heldAlertsOf(file)} or ${endedAlertsOf(file)})
  `;
  return recorded(name, expr, [
    'The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While',
    'rackwatch is absent, the times stay as long as their alerts.',
  ]);
});
