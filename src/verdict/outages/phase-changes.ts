import type { Evaluation } from '../records.ts';
import { isForceResolved, type Outage, type OutagePhase, phaseOf } from './outage.ts';

/** An entry for the log. */
export interface PhaseChange {
  readonly outage: string;
  readonly from: OutagePhase;
  readonly to: OutagePhase;
  readonly severity: 'critical' | 'warning';
  readonly reason: string;
}

/**
 * The outages whose phase or severity has changed in this update.
 * @param after has the outages of `before` in the same order, and then the new ones
 */
export function listPhaseChanges(
  before: readonly Outage[],
  after: readonly Outage[],
  { elapsedMs, input: { nowMs } }: Evaluation & { readonly elapsedMs: number },
): readonly PhaseChange[] {
  return after.flatMap((outage, index) => {
    const earlier = before[index];
    const from = earlier ? phaseOf(earlier, nowMs - elapsedMs) : 'pending';
    const to = phaseOf(outage, nowMs);
    if (from === to && earlier?.isCritical === outage.isCritical) return [];
    const severity = outage.isCritical ? 'critical' : 'warning';
    return { outage: outage.id, from, to, severity, reason: describeReason(from, to, outage) } as const;
  });
}

function describeReason(from: OutagePhase, to: OutagePhase, outage: Outage): string {
  const { endReason, texts } = outage;
  const ending = endReason?.reason ?? 'no known reason';
  if (from === 'pending') return `a trigger has lasted: ${texts.title}`;
  if (from === to) return `it has become critical: ${texts.title}`;
  if (to === 'resolved') return `no trigger has returned (${ending})`;
  if (to === 'resolving')
    return isForceResolved(outage)
      ? `its servers have had time to recover (${ending})`
      : `no trigger is left (${ending})`;
  if (from === 'resolving') return 'its cause has returned';
  return to === 'recovering' ? 'its servers answer again' : 'one of its servers is away again';
}
