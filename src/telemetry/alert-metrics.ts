import { hash } from 'node:crypto';
import { hasFindings } from '../checks/framework/definition.ts';
import { faults } from '../checks/index.ts';
import { type Emit, gauge, info, type Metric } from '../engine/metric.ts';
import { rulesDigest } from '../rules/faults.ts';
import type { AlertReport, FiringAlert } from '../verdict/alerts/report.ts';
import { labelNamesOf } from '../verdict/alerts/series.ts';
import { type LinkBases, linksOf } from './alert-links.ts';
import { formatEndReason } from './end-reason.ts';
import { formatLocalTime, formatUtcOffset, utcOffsetMs } from './local-time.ts';
import { emitOutages } from './outage-metrics.ts';

/* What the rules in alerts/rules/faults.yml read. See "How an alert is decided" in docs/reference/alerts.md. */

const objectLabels = [...new Set(faults.filter(hasFindings).flatMap(labelNamesOf))].toSorted();

export const alertMetrics = {
  alert: gauge('rackwatch_alert', {
    help: 'An alert that is pending, explained or firing, with its labels and its measured value.',
    labels: ['alert', 'phase', 'explained_by', ...objectLabels],
  }),
  firing: gauge('rackwatch_alert_firing_timestamp_seconds', {
    help: 'Time of the last update, for each alert that fires.',
    labels: ['alertname', 'alert_id', 'sources', 'outage', 'severity', ...objectLabels],
  }),
  text: gauge('rackwatch_alert_text_local_seconds', {
    help: 'The texts and links of a firing alert, and the local time at which its fault was last seen.',
    labels: [
      ...['alert_id', 'summary', 'description', 'verdict', 'since', 'last_seen', 'utc_offset', 'end_reason'],
      ...['card_url', 'runbook_url', 'dashboard_url', 'dashboard_panel'],
    ],
  }),
  updated: gauge('rackwatch_alerts_timestamp_seconds', {
    help: 'Time of the last update of the alerts, absent while rackwatch starts.',
    labels: ['sources'],
  }),
  rank: gauge('rackwatch_alerts_rank', {
    help: 'Rank among replicas: the reached targets, plus fractions for open outages and age.',
    labels: ['sources'],
  }),
  rules: info('rackwatch_rules_info', {
    help: 'Digest of the rule file faults.yml that this release needs.',
    labels: ['digest'],
  }),
};

export interface AlertContext {
  readonly links: LinkBases;
  readonly startedAtMs: number;
}

/**
 * Of two replicas that reach as many targets, one may have missed a crash. If they are equal in that too, the older one
 * is better, so that the best one doesn't alternate.
 */
const rankOf = ({ openOutages, reachedTargets }: AlertReport, startedAtMs: number): number =>
  reachedTargets + (Math.min(openOutages.length, 9) + 1 - startedAtMs / 1e13) / 10;

/** Each scrape of `/metrics` has these, whatever it selects. @param report undefined before the first update */
export function emitAlerts(emit: Emit, report: AlertReport | undefined, { links, startedAtMs }: AlertContext): void {
  emit(alertMetrics.rules, { digest: rulesDigest }, 1);
  if (!report) return;
  const emitSome = (metric: Metric<string>, all: Readonly<Record<string, string>>, value: number) => {
    const labels = Object.fromEntries(Object.entries(all).filter(([, text]) => text !== ''));
    emit({ ...metric, labels: Object.keys(labels) }, labels, value);
  };
  for (const { fault, inhibitedBy = '', labels, phase, value } of report.active) {
    const explained_by = inhibitedBy === 'pendingOutage' ? 'outage' : inhibitedBy;
    emitSome(alertMetrics.alert, { alert: fault.name, phase, explained_by, ...labels }, value);
  }
  if (report.isStarting) return;
  const { firing, sources, updatedAtMs } = report;
  const seconds = Math.floor(updatedAtMs / 1000);
  emit(alertMetrics.updated, { sources }, seconds);
  emit(alertMetrics.rank, { sources }, rankOf(report, startedAtMs));
  for (const alert of firing) {
    const labels = labelsOf(alert);
    const alert_id = hash('sha256', JSON.stringify(labels)).slice(0, 12);
    emitSome(
      alertMetrics.firing,
      { ...labels, alert_id, sources: alert.fault.alert.isAboutReach ? sources : '' },
      seconds,
    );
    const lastSeenMs = alert.endedAtMs ?? updatedAtMs;
    const texts = { alert_id, ...textsOf(alert, lastSeenMs), ...linksOf(alert, links) };
    emitSome(alertMetrics.text, texts, Math.floor((lastSeenMs + utcOffsetMs(lastSeenMs)) / 1000));
  }
  emitOutages(emit, report);
}

/** The labels by which users route and silence. The rule adds `severity` and `component`. */
function labelsOf({ fault: { alert, name }, labels }: FiringAlert): Readonly<Record<string, string>> {
  const { absent, maintenance } = alert.labels ?? {};
  return {
    alertname: name,
    ...labels,
    ...(absent && { absent: labels[absent] ?? '' }),
    ...(maintenance && { maintenance }),
  };
}

/** The times are text, because only rackwatch knows which offset its time zone had then. */
const textsOf = ({ endedAtMs, endReason, texts: { sinceMs, ...texts } }: FiringAlert, lastSeenMs: number) => ({
  ...texts,
  since: formatLocalTime(sinceMs),
  last_seen: endedAtMs === undefined ? '' : new Date(endedAtMs).toISOString().slice(0, 16).replace('T', ' '),
  utc_offset: formatUtcOffset(lastSeenMs),
  end_reason: formatEndReason(endReason),
});
