import { type LabelSet, readLabels, rules } from '../shipped.ts';
import { countSteps, query, type Series, STEP_SECONDS } from './promtool.ts';
import type { Recording } from './recording.ts';

/** The firing alerts at each evaluation. One that is ending also has its annotation `end_reason` among its labels. */
export type Timeline = readonly (readonly LabelSet[])[];

/** The shipped rules for these alerts. promtool would take ten times as long with all of them. */
export const rulesOf = (names: readonly string[]) =>
  rules
    .filter(({ alert, file }) => /^(faults|rackwatch)\./.test(file) && (!alert || names.includes(alert)))
    .map(({ file: _, ...rule }) => rule);

const familiesOfRules = new Set(
  rulesOf(['RackwatchDown', 'RackwatchRulesOutdated']).flatMap(({ expr }) => expr.split(/\W+/)),
);

/** One value per step. Until the next scrape, times advance, counters grow evenly, and other values stay. */
export function toSeries({ scrapes, steps }: Recording, instance: string, families = familiesOfRules) {
  const scraped = new Map<string, number[]>();
  for (const [index, { text }] of scrapes.entries()) {
    const lines = `${text ?? ''}\nup ${text ? 1 : 0}`.matchAll(/^((\w+).*) (\S+)$/gm);
    for (const [, key = '', name = '', value] of lines)
      if (families.has(name) && Number.isFinite(Number(value))) scraped.getOrInsert(key, [])[index] = Number(value);
  }
  return [...scraped].map(([key, scrapedValues]): Series => {
    const [name = ''] = key.split('{');
    const values = scrapes.flatMap(({ step }, index) => {
      const length = (scrapes[index + 1]?.step ?? steps) - step;
      const value = scrapedValues[index];
      if (value === undefined) return Array<undefined>(length).fill(undefined);
      const increase = /_(total|sum|count)$/.test(name) ? Math.max(0, (scrapedValues[index + 1] ?? 0) - value) : 0;
      const rise = name.endsWith('_timestamp_seconds') ? STEP_SECONDS : increase / length;
      return Array.from({ length }, (_, passed) => value + rise * passed);
    });
    return { name, labels: { ...readLabels(key), cluster: 'rack1', job: 'rackwatch', instance }, values };
  });
}

/** What the annotation `end_reason` reads. message-times.ts tests the annotation itself. */
const REASONS = 'group by (cluster, alert_id, end_reason) (rackwatch:alert_texts{end_reason!=""})';

export function toTimeline(selected: readonly object[], series: readonly Series[]): Timeline {
  const length = countSteps(series);
  const times = `timestamp(ALERTS{alertstate="firing"}) or timestamp(${REASONS})`;
  const expr = `count_over_time(count_values without (alertstate) ("at", ${times})[${length * STEP_SECONDS}s:${STEP_SECONDS}s])`;
  const withoutTexts = selected.map((rule) => ({ ...rule, annotations: undefined }));
  const steps = Array.from({ length }, (): LabelSet[] => []);
  for (const { at, ...labels } of query(expr, withoutTexts, series)) steps[Number(at) / STEP_SECONDS]?.push(labels);
  return steps.map((all) => {
    const { alerts = [], reasons = [] } = Object.groupBy(all, ({ alertname }) => (alertname ? 'alerts' : 'reasons'));
    return alerts.map((alert) => ({
      ...alert,
      ...reasons.find(({ alert_id, cluster }) => alert_id === alert['alert_id'] && cluster === alert['cluster']),
    }));
  });
}

/** The alerts above info of the shipped rules, in a Prometheus that scrapes these processes. */
export function evaluate(recordings: readonly Recording[]): Timeline {
  const series = recordings.flatMap((recording, index) => toSeries(recording, `rackwatch${index}`));
  const exposed = series.flatMap(({ labels }) => labels['alertname'] ?? []);
  const selected = rulesOf([...exposed, 'RackwatchDown', 'RackwatchRulesOutdated']);
  return toTimeline(
    selected.filter(({ labels }) => labels?.['severity'] !== 'info'),
    series,
  );
}
