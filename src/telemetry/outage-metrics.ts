import { type Emit, gauge, info } from '../engine/metric.ts';
import type { AlertReport } from '../verdict/alerts/report.ts';
import type { Outage } from '../verdict/outages/outage.ts';
import { formatEndReason } from './end-reason.ts';
import { formatLocalTime } from './local-time.ts';

export const outageMetrics = {
  rank: gauge('rackwatch_replica_rank', {
    help: 'Rank for reporting outages: 0 at the start, then 1 plus reachable targets plus a fraction for outages.',
    labels: ['sources'],
  }),
  outage: info('rackwatch_outage_info', {
    help: 'A confirmed outage with the texts of its message, until 135 s after its end.',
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
  alias: info('rackwatch_outage_alias_info', {
    help: 'An id that another replica or an earlier process may have given to the outage.',
    labels: ['outage', 'alias'],
  }),
};

export function emitOutages(emit: Emit, report: AlertReport): void {
  const { exposedOutages, isStarting, openOutages, outages, sources, targets } = report;
  // Of two that reach as many targets, one may have missed a crash.
  const knowledge = 1 - 0.5 ** openOutages.length;
  const rank = isStarting ? 0 : 1 + targets.filter(({ up }) => up).length + knowledge;
  emit(outageMetrics.rank, { sources }, rank);
  for (const { absence, endedAtMs, endReason, id, isCritical, member, sinceMs, texts } of exposedOutages) {
    // Such a title is about the return of the servers, so the message has that time.
    const ofReturn = endedAtMs !== undefined && absence?.closingTitle ? absence : undefined;
    const title = ofReturn?.closingTitle ?? texts.title;
    const untilMs = ofReturn?.returnedAtMs ?? endedAtMs;
    const times = { since: formatLocalTime(sinceMs), until: untilMs === undefined ? '' : formatLocalTime(untilMs) };
    const labels = { outage: id, member, urgency: isCritical ? 'critical' : 'warning', ...texts, title, ...times };
    emit(outageMetrics.outage, { ...labels, end_reason: formatEndReason(endReason) }, 1);
  }
  emitAliases(emit, outages, exposedOutages);
}

/** An alias belongs to the oldest outage that has it, or a new one could pass for one that has been reported. */
function emitAliases(emit: Emit, all: readonly Outage[], exposed: readonly Outage[]): void {
  const taken = new Set(all.map(({ id }) => id));
  for (const outage of all) {
    const free = outage.aliases.filter((alias) => !taken.has(alias));
    for (const alias of free) taken.add(alias);
    if (!exposed.includes(outage)) continue;
    for (const alias of [outage.id, ...free]) emit(outageMetrics.alias, { outage: outage.id, alias }, 1);
  }
}
