import { createLimits, type LimitSettings } from '../../../src/checks/framework/limits.ts';
import { renderRules } from '../../../src/rules/render.ts';
import { query } from '../replay/promtool.ts';
import { familiesOfAlerts, inputsOf, rulesOf, rulesThatRead } from '../replay/rule-inputs.ts';
import { hasChanged, type Series } from '../replay/series.ts';
import { type LabelSet, readLabels, secondsOf } from '../shipped.ts';
import { type Recording, STEP_SECONDS } from './recording.ts';

/** The firing alerts at each evaluation. One that is ending also has its annotation `end_reason` among its labels. */
export type Timeline = readonly (readonly LabelSet[])[];

/** One value per step. Until the next scrape, counters grow evenly, and other values stay. */
export function toSeries({ scrapes, startMs, steps }: Recording, instance: string, families = familiesOfAlerts) {
  const scraped = new Map<string, number[]>();
  for (const [index, { text }] of scrapes.entries()) {
    const lines = `${text ?? ''}\nup ${text ? 1 : 0}`.matchAll(/^((\w+).*) (\S+)$/gm);
    for (const [, key = '', name = '', value] of lines) {
      if (!families.has(name) || !Number.isFinite(Number(value))) continue;
      const values = scraped.get(key) ?? [];
      values[index] = Number(value) - (name.endsWith('_timestamp_seconds') ? startMs / 1000 : 0);
      scraped.set(key, values);
    }
  }
  return [...scraped].map(([key, own]): Series => {
    const [name = ''] = key.split('{');
    const values = scrapes.flatMap(({ step }, index) => {
      const length = (scrapes[index + 1]?.step ?? steps) - step;
      const value = own[index];
      const rise = /_(total|sum|count)$/.test(name) ? Math.max(0, (own[index + 1] ?? 0) - (value ?? 0)) : 0;
      return Array.from({ length }, (_, passed) => (value === undefined ? value : value + (rise * passed) / length));
    });
    return { name, labels: { ...readLabels(key), cluster: 'rack1', job: 'rackwatch', instance }, values };
  });
}

/** Evaluates the rules with their own delays. */
export function toTimeline(rules: readonly object[], series: readonly Series[]): Timeline {
  const length = series[0]?.values.length ?? 0;
  // If the label `absent` of a rule is empty in an alert, ALERTS has its template instead.
  const times = 'label_replace(timestamp(ALERTS{alertstate="firing"}), "absent", "", "absent", "[{].*")';
  const reasons = `label_replace(timestamp(${REASONS}), "is_reason", "true", "", "")`;
  const expr = `count_over_time(count_values without (alertstate) ("at", ${times} or ${reasons})[${length * STEP_SECONDS}s:${STEP_SECONDS}s])`;
  const steps = Array.from({ length }, () => ({ alerts: [] as LabelSet[], reasons: [] as LabelSet[] }));
  for (const { at, is_reason, ...labels } of query(expr, rules, series, STEP_SECONDS))
    steps[Number(at) / STEP_SECONDS]?.[is_reason ? 'reasons' : 'alerts'].push(labels);
  // Prometheus keeps the annotations of an outage after its series has gone.
  const ofOutages = new Map<string | undefined, string | undefined>();
  return steps.map(({ alerts, reasons }) => {
    for (const { end_reason, outage } of reasons) if (outage) ofOutages.set(outage, end_reason);
    return alerts.map((alert) => {
      const reason = ofOutages.get(alert['outage']) ?? reasons.find((one) => isAbout(one, alert))?.['end_reason'];
      return reason ? { ...alert, end_reason: reason } : alert;
    });
  });
}

/** What the annotation `end_reason` reads. message-times.ts tests the annotation itself. */
const REASONS = '{__name__=~".+:rackwatch_alert:ended|instance:rackwatch_outage_info:speaker"}';

const isAbout = ({ alert: _, end_reason: __, rule_file: ___, ...labels }: LabelSet, alert: LabelSet): boolean =>
  Object.entries(labels).every(([name, value]) => alert[name] === value);

/** An alert that fires has been pending for a minute, unless it has no delay. A cheap pass finds those. */
function findCandidates(series: readonly Series[]): readonly LabelSet[] {
  const seconds = (series[0]?.values.length ?? 0) * STEP_SECONDS;
  const possible = rulesThatRead(series.filter(hasChanged))
    .filter((rule) => rule.alert && rule.labels['severity'] !== 'info' && secondsOf(rule.for ?? '') < seconds)
    .map(({ alert, for: delay = '' }) => ({ alertname: alert, delay }));
  const rules = rulesOf(possible);
  const rare = inputsOf(rules, series).map((one) => ({
    ...one,
    values: one.values.filter((_, step) => step % 4 === 0),
  }));
  const conditions = rules.map(({ annotations: _, file: __, ...rule }) => rule);
  const pending = query('group by (alertname) (count_over_time(ALERTS[1d]))', conditions, rare, 4 * STEP_SECONDS);
  return [...pending, ...possible.filter(({ delay }) => !delay)];
}

/** The alerts above info of the shipped rules, in a Prometheus that scrapes these processes. */
export function evaluate(recordings: readonly Recording[], limits?: LimitSettings): Timeline {
  const series = recordings.flatMap((recording, index) => toSeries(recording, `rackwatch${index}`));
  const selected = rulesOf(findCandidates(series));
  const changed = limits ? renderRules({ limits: createLimits(limits) }) : [];
  const rules = selected.map(({ file: _, ...shipped }) => ({
    ...(changed.find(({ alert }) => alert && alert === shipped.alert) ?? shipped),
    annotations: undefined,
  }));
  return toTimeline(rules, inputsOf(selected, series));
}
