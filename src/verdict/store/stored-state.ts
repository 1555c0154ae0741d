import { needsEvidence } from '../../checks/framework/evidence.ts';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import { HOUR_MS } from '../../engine/units.ts';
import { timing } from '../../model/timing.ts';
import { allFindingsOf, type PreviousVerdict, shiftVerdict } from '../incidents/verdict.ts';
import type { Outage, OutageState, Timers } from '../outages/outage.ts';
import { pauseRecoveries } from '../silences/acceptances/recoveries.ts';
import { type EvaluatorState, emptyState, previousFindingsOf, shiftOutages } from '../state.ts';
import { restoreAlerts, storeAlerts } from './stored-alerts.ts';
import { restoreCounts, storeCounts } from './stored-counts.ts';
import type { StoredOutage, StoredVerdict } from './verdict-format.ts';

/* What survives a restart, and under which names. */

/** Undefined until this process has a verdict of its own. */
export function storeState(state: EvaluatorState): StoredVerdict | undefined {
  const { countedSinceMs, outages, unread, verdict } = state;
  if (!verdict || verdict.isStored) return undefined;
  return {
    atMs: verdict.atMs ?? 0,
    verdict,
    switchedOff: verdict.switchedOff,
    unread,
    counts: storeCounts(state.counts, previousFindingsOf(state)),
    countedSinceMs,
    outages: { list: outages.all.map(storeOutage), waits: storeTimers(outages) },
    recoveries: [...pauseRecoveries(state.recoveries).values()],
    ...storeAlerts(state),
  };
}

export function restoreState(stored: StoredVerdict | undefined, nowMs: number): EvaluatorState {
  if (!stored) return emptyState;
  const absentMs = nowMs - stored.atMs;
  const mayContinueWaits = absentMs <= timing.startup.maxGap;
  // A host without a battery boots in the past, until it has set its clock.
  const isClockUnset = absentMs < -HOUR_MS;
  const unshifted = restoreVerdict(stored, mayContinueWaits);
  const verdict = isClockUnset ? shiftVerdict(unshifted, absentMs) : unshifted;
  const findings = allFindingsOf(verdict);
  const { list = [], waits = [] } = stored.outages ?? {};
  const outages = {
    all: list.map((outage) => restoreOutage(outage, findings)),
    ...restoreTimers(mayContinueWaits ? waits : []),
  };
  return {
    ...emptyState,
    verdict,
    resumption: { before: verdict },
    storedStarts: new Set(isClockUnset ? [] : findings.map(({ sinceMs }) => sinceMs)),
    counts: restoreCounts(stored.counts ?? [], findings, absentMs),
    countedSinceMs: stored.counts ? stored.countedSinceMs : nowMs,
    unread: stored.unread ?? [],
    recoveries: new Map(stored.recoveries?.map((recovery) => [recovery.key, recovery])),
    outages: absentMs < 0 ? shiftOutages(outages, absentMs) : outages,
    ...restoreAlerts(stored, findings, absentMs),
  };
}

/**
 * For a verdict that was unreadable at the start. Its findings continue with their starts, unless the next update
 * refutes them. Its alerts and outages have been closed meanwhile, so only the faults that are left notify again.
 */
export function addLateVerdict(state: EvaluatorState, stored: StoredVerdict, nowMs: number): EvaluatorState {
  const restored = restoreState(stored, nowMs);
  const earlier = previousFindingsOf(restored).filter(needsEvidence);
  const addTo = (verdict: PreviousVerdict): PreviousVerdict => ({
    ...verdict,
    parts: verdict.parts.map((part) => {
      const all = [...part.findings, ...earlier.filter((finding) => finding.part === part.part)];
      return { ...part, findings: [...new Map(all.map((finding) => [finding.key, finding])).values()] };
    }),
  });
  const { resumption, verdict } = state;
  return {
    ...state,
    verdict: verdict && addTo(verdict),
    resumption: resumption && { ...resumption, before: addTo(resumption.before) },
    storedStarts: restored.storedStarts,
    counts: new Map([...restored.counts, ...state.counts]),
  };
}

function restoreVerdict({ atMs, switchedOff, verdict }: StoredVerdict, mayContinueWaits: boolean): PreviousVerdict {
  const mayContinue = ({ isUnconfirmed }: DatedFinding) => !isUnconfirmed || mayContinueWaits;
  const parts = verdict.parts.map((part) => ({ ...part, findings: part.findings.filter(mayContinue) }));
  return { ...verdict, parts, switchedOff, atMs, isStored: true };
}

const storeOutage = ({ endReason, seenTriggers: _, triggers, ...outage }: Outage): StoredOutage => ({
  ...outage,
  ending: endReason,
  signs: [...triggers].map(([key, endedAtMs]) => ({ key, endedAtMs })),
  causes: [...outage.causes],
  lost: [...outage.lost],
});

/** @param findings those that were stored with the outage */
function restoreOutage({ ending, signs, ...stored }: StoredOutage, findings: readonly DatedFinding[]): Outage {
  const triggers = new Map(signs.map(({ endedAtMs, key }) => [key, endedAtMs]));
  const seen = findings.filter(({ silence, state, thing }) => triggers.has(thing) && (state === 'broken' || silence));
  return {
    ...stored,
    endReason: ending,
    triggers,
    seenTriggers: new Map(seen.map((trigger) => [trigger.key, trigger])),
    causes: new Set(stored.causes),
    lost: new Set(stored.lost),
  };
}

/** The file has one list for all timers. The keys of pending triggers have no prefix. */
type Waits = NonNullable<StoredVerdict['outages']>['waits'];
const ESCALATION = 'critical ';
const BOOT_QUEUE = 'boot ';

function storeTimers({ bootQueues, escalations, pendingTriggers }: OutageState): Waits {
  const withPrefix = (prefix: string, timers: Timers) =>
    [...timers].map(([key, sinceMs]) => [prefix + key, sinceMs] as const);
  return [...pendingTriggers, ...withPrefix(ESCALATION, escalations), ...withPrefix(BOOT_QUEUE, bootQueues)];
}

function restoreTimers(waits: Waits): Omit<OutageState, 'all'> {
  const ofPrefix = (prefix: string) =>
    new Map(
      waits.filter(([key]) => key.startsWith(prefix)).map(([key, sinceMs]) => [key.slice(prefix.length), sinceMs]),
    );
  const pendingTriggers = new Map(waits.filter(([key]) => !key.startsWith(ESCALATION) && !key.startsWith(BOOT_QUEUE)));
  return { pendingTriggers, escalations: ofPrefix(ESCALATION), bootQueues: ofPrefix(BOOT_QUEUE) };
}
