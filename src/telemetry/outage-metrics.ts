import { type Emit, info } from '../engine/metric.ts';
import { type AlertReport, closingOf } from '../verdict/alerts/report.ts';
import { formatEndReason } from './end-reason.ts';
import { formatLocalTime } from './local-time.ts';

export const outageMetrics = {
  outage: info('rackwatch_outage_info', {
    help: 'A confirmed outage with the texts of its message, for as long as its alert fires.',
    labels: [
      'outage',
      'member',
      'urgency',
      'check',
      'title',
      'action',
      'hint',
      'affected',
      'since',
      'until',
      'end_reason',
    ],
  }),
};

export function emitOutages(emit: Emit, { recentOutages }: AlertReport): void {
  for (const outage of recentOutages) {
    const { endReason, id, isCritical, member, sinceMs, texts } = outage;
    const { endedAtMs, title } = closingOf(outage);
    const times = { since: formatLocalTime(sinceMs), until: endedAtMs === undefined ? '' : formatLocalTime(endedAtMs) };
    const labels = { outage: id, member, urgency: isCritical ? 'critical' : 'warning', ...texts, title, ...times };
    emit(outageMetrics.outage, { ...labels, end_reason: formatEndReason(endReason) }, 1);
  }
}
