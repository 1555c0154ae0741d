import { rulesDigest } from '../../src/rules/faults.ts';
import { type Series, STEP_SECONDS } from './messages/promtool.ts';
import type { LabelSet } from './shipped.ts';

/* What Prometheus stores of a rackwatch process. The histories have one character per scrape. */

export interface Process {
  /** A digit is its rank. `s`: it is starting; `_`: the scrape fails; `o`: release 0.9 answers; a space: it is no target. */
  readonly scrapes: string;
  /** By the name of the alert. A letter is its summary, and `?` a sample that is still on its way. */
  readonly alerts?: Readonly<Record<string, string>>;
  /** Of the target. */
  readonly labels?: LabelSet;
  readonly sources?: string;
  readonly digest?: string;
  /** The time of the update in a scrape, in seconds. */
  readonly clock?: (scrape: number) => number;
}

export function expose(process: Process, scrapeSeconds = 60): readonly Series[] {
  const {
    alerts = {},
    clock = (scrape) => 1e9 + scrape * scrapeSeconds,
    digest = rulesDigest,
    scrapes,
    sources = 'lxd',
  } = process;
  const gap = Array<'_'>(scrapeSeconds / STEP_SECONDS - 1).fill('_');
  const seriesOf = (
    name: string,
    labels: LabelSet,
    valueAt: (state: string, scrape: number) => Series['values'][0],
  ) => ({
    name,
    labels: { cluster: 'rack1', job: 'anything', instance: 'a', ...process.labels, ...labels },
    values: [...scrapes].flatMap((state, scrape) => [valueAt(state, scrape), ...gap]),
  });
  const during = (states: RegExp) => (state: string) => (states.test(state) ? 1 : undefined);
  const timeAt = (state: string, scrape: number) => (/\d/.test(state) ? clock(scrape) : undefined);
  const ofAlerts = Object.entries(alerts).flatMap(([alertname, history]) => {
    const whileShown = (texts: RegExp) => (state: string, scrape: number) =>
      history[scrape] === '?' ? '_' : texts.test(history[scrape] ?? '') ? timeAt(state, scrape) : undefined;
    const ofOutage = alertname === 'Outage' ? { sources, outage: 'server.a', severity: 'critical' } : {};
    const alert_id = alertname;
    return [
      seriesOf('rackwatch_alert_firing_timestamp_seconds', { alertname, alert_id, ...ofOutage }, whileShown(/[a-z]/)),
      ...[...new Set(history.match(/[a-z]/g))].map((summary) =>
        seriesOf('rackwatch_alert_text_local_seconds', { alert_id, summary }, whileShown(new RegExp(summary))),
      ),
    ];
  });
  return [
    seriesOf('up', {}, (state) => (state === ' ' ? undefined : Number(state !== '_'))),
    seriesOf('rackwatch_build_info', {}, during(/[\dso]/)),
    seriesOf('rackwatch_rules_info', { digest }, during(/[\ds]/)),
    seriesOf('rackwatch_alerts_rank', { sources }, (state) => (/\d/.test(state) ? Number(state) : undefined)),
    seriesOf('rackwatch_alerts_timestamp_seconds', { sources }, timeAt),
    ...ofAlerts,
  ];
}
