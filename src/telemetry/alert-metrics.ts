import { alertLabelNames, thingLabelNames } from '../checks/framework/alert-series.ts';
import { type Emit, gauge, info, type Metric } from '../engine/metric.ts';
import type { ActiveAlert } from '../verdict/alerts/lifecycle.ts';
import type { AlertReport } from '../verdict/alerts/report.ts';
import { formatEndReason } from './end-reason.ts';
import { formatLocalTime } from './local-time.ts';
import { emitOutages } from './outage-metrics.ts';

export const alertMetrics = {
  alert: gauge('rackwatch_alert', {
    help: 'A fault for which the alert fires after its delay, with the labels of that alert and the value for its texts.',
    labels: ['alert', 'rule_file', 'sources', 'explained_by', 'away', ...alertLabelNames],
  }),
  ended: info('rackwatch_alert_ended_info', {
    help: 'A series of rackwatch_alert that has ended within five minutes, if rackwatch knows the reason.',
    labels: ['alert', 'rule_file', 'end_reason', ...alertLabelNames],
  }),
  explained: info('rackwatch_alert_explained_info', {
    help: 'A series of an alert with PromQL that needs no message, with only the labels that identify its thing.',
    labels: ['alert', 'rule_file', 'explained', ...thingLabelNames],
  }),
  accepted: info('rackwatch_alert_accepted_info', {
    help: 'A series of an alert whose findings are accepted, with only the labels that identify its thing.',
    labels: ['alert', ...thingLabelNames],
  }),
  diagnosis: info('rackwatch_alert_diagnosis_info', {
    help: 'The cause, the first affected instances and a hint, for the notification of a series of an alert.',
    labels: ['alert', 'cause', 'affected', 'hint', 'title', 'thing', ...thingLabelNames],
  }),
  period: gauge('rackwatch_alert_last_seen_timestamp_seconds', {
    help: 'When the fault of a series of an alert was last seen, with its start and its end in local time.',
    labels: ['alert', 'rule_file', 'since', 'until', 'thing', ...thingLabelNames],
  }),
};

/** Each scrape of `/metrics` has these, whatever it selects. */
export function emitAlerts(emit: Emit, report: AlertReport): void {
  const emitSome = (metric: Metric<string>, labels: Readonly<Record<string, string>>, value = 1) =>
    emit({ ...metric, labels: Object.keys(labels) }, labels, value);
  for (const alert of report.alerts) emitSome(alertMetrics.alert, labelsOf(alert, report), alert.value);
  for (const { endReason, fault, labels } of report.resolved) {
    const own = { alert: fault.name, rule_file: fault.alert.file, end_reason: formatEndReason(endReason) };
    emitSome(alertMetrics.ended, { ...own, ...labels });
  }
  for (const { alert, file, labels } of report.inhibited)
    emitSome(alertMetrics.explained, { alert, rule_file: file, explained: 'true', ...labels });
  for (const { alert, labels } of report.silenced) emitSome(alertMetrics.accepted, { alert, ...labels });
  for (const { labels, ...diagnosis } of report.diagnoses)
    emitSome(alertMetrics.diagnosis, { ...diagnosis, ...labels });
  for (const { alert, file, fromMs, hasEnded, labels, toMs } of report.periods) {
    // The times are text, because only rackwatch knows which offset its time zone had then.
    const times = { since: formatLocalTime(fromMs), until: hasEnded ? formatLocalTime(toMs) : '' };
    emitSome(alertMetrics.period, { alert, rule_file: file, ...times, ...labels }, toMs / 1000);
  }
  emitOutages(emit, report);
}

function labelsOf(alert: ActiveAlert, { knowsMembers, sources }: AlertReport): Readonly<Record<string, string>> {
  const { fault, inhibitedBy = '', labels } = alert;
  const all = {
    alert: fault.name,
    rule_file: fault.alert.file,
    sources,
    explained_by: inhibitedBy === 'pendingOutage' ? 'outage' : inhibitedBy,
    away: knowsMembers ? '' : findExplainingMember(alert),
    ...labels,
  };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== ''));
}

/** The member whose absence would explain the alert, or `*` for any. Only another process can know of one. */
function findExplainingMember({ fault: { alert }, labels }: ActiveAlert): string {
  if (alert.severity === 'critical') return '';
  if (labels['absent']) return labels['absent'];
  if (alert.labels?.maintenance || labels['maintenance']) return '*';
  return alert.labels?.absent ? (labels['member'] ?? '') : '';
}
