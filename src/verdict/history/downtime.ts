import { coveredMs, overlapMs, type Period } from '../../archive/calendar.ts';
import { keyOfSubject, listTimes, noTimes, type Subject, type UptimeByDay } from '../../archive/uptime.ts';
import type { Affected } from './affected.ts';
import type { LogEntry } from './log-entry.ts';

/** When the subjects of a loss were down. */
export function downtimeOf(loss: Affected, outages: readonly Period[] = []): readonly Period[] {
  const { condition, durationMs, fromMs, toMs } = loss;
  if (condition !== 'down') return [];
  const within = outages.filter((outage) => overlapMs(outage, loss) > 0);
  if (within.length === 0) return [{ fromMs, toMs: durationMs < toMs - fromMs ? fromMs : toMs }];
  // Joined losses also span the time between them.
  const share = Math.min(1, durationMs / coveredMs(within, loss));
  return within.map((outage) => {
    const startMs = Math.max(fromMs, outage.fromMs);
    return { fromMs: startMs, toMs: startMs + Math.floor(share * overlapMs(outage, loss)) };
  });
}

/** Adds the downtime that the incidents have and the rows lack, as after a crash, a failed write or a damaged line. */
export function addDowntime(
  uptime: UptimeByDay,
  entries: readonly Pick<LogEntry, 'affected' | 'outages'>[],
  isWanted: (subject: Subject) => boolean = () => true,
): UptimeByDay {
  const all = new Map<string, Subject & { readonly periods: Period[] }>();
  for (const { affected = [], outages } of entries)
    for (const loss of affected) {
      const periods = downtimeOf(loss, outages);
      for (const subject of loss.names.map((name) => ({ kind: loss.kind, name })).filter(isWanted)) {
        const downtime = all.get(keyOfSubject(subject)) ?? { ...subject, periods: [] };
        all.set(keyOfSubject(subject), downtime);
        downtime.periods.push(...periods);
      }
    }
  for (const downtime of all.values()) addMissing(uptime, downtime, downtime.periods);
  return uptime;
}

function addMissing(uptime: UptimeByDay, subject: Subject, periods: readonly Period[]): void {
  for (const { fromMs } of periods) uptime.firstMs = Math.min(uptime.firstMs, fromMs);
  // The rows have the wait for a confirmation on the day of its end, so a later day can make up for an earlier one.
  let surplusMs = 0;
  for (let index = uptime.days.length - 1; index >= 0; index--) {
    const day = uptime.days[index] as Period;
    const within = periods.filter(({ fromMs, toMs }) => fromMs < day.toMs && Math.max(fromMs, toMs - 1) >= day.fromMs);
    if (within.length === 0) continue;
    const recordedMs = uptime.of(subject, index, index).down;
    const missingMs = coveredMs(within, day) - recordedMs - surplusMs;
    surplusMs = within.some(({ fromMs }) => fromMs < day.fromMs) ? Math.max(0, -missingMs) : 0;
    // An outage of one read has no duration yet, and must not leave 100 % either.
    const down = Math.max(missingMs, recordedMs > 0 ? 0 : 1);
    uptime.add(keyOfSubject(subject), index, listTimes({ ...noTimes(), down }));
  }
}
