import { type Counts, shiftCounts } from '../checks/framework/counts.ts';
import type { DatedFinding } from '../checks/framework/finding.ts';
import type { ActiveAlerts } from './alerts/lifecycle.ts';
import type { ResolvingAlerts } from './alerts/resolved.ts';
import type { LastSeenIn } from './findings/evidence/evidence.ts';
import { allFindingsOf, type PreviousVerdict, shiftVerdict } from './incidents/verdict.ts';
import { noOutages, type Outage, type OutageState, type Timers } from './outages/outage.ts';
import { pauseRecoveries, type Recoveries } from './silences/acceptances/recoveries.ts';
import { justStarted, type Resumption, type Startup } from './startup.ts';

/** What one update passes on to the next. It is plain data, and nothing changes it. store/stored-state.ts saves a part of it. */
export interface EvaluatorState {
  /** Undefined before the first update of this process. */
  readonly updatedAtMs?: number | undefined;
  readonly startup: Startup;
  readonly resumption?: Resumption | undefined;

  readonly verdict?: PreviousVerdict | undefined;
  /** The starts of findings that are from the clock of an earlier process. A step of this clock doesn't move them. */
  readonly storedStarts: ReadonlySet<number>;
  readonly counts: Counts;
  /** See `CheckInput.countedSinceMs`. */
  readonly countedSinceMs?: number | undefined;
  readonly lastSeenIn: LastSeenIn;
  /** See `listUnread`. */
  readonly unread: readonly string[];

  readonly recoveries: Recoveries;
  readonly outages: OutageState;
  readonly activeAlerts: ActiveAlerts;
  readonly resolvingAlerts: ResolvingAlerts;
}

export const emptyState: EvaluatorState = {
  startup: justStarted,
  storedStarts: new Set(),
  counts: new Map(),
  lastSeenIn: new Map(),
  unread: [],
  recoveries: new Map(),
  outages: noOutages,
  activeAlerts: new Map(),
  resolvingAlerts: new Map(),
};

export const previousFindingsOf = ({ verdict }: EvaluatorState): readonly DatedFinding[] =>
  verdict ? allFindingsOf(verdict) : [];

/** For a reload. The sources that it opens again have to be read anew, as after a restart. */
export const interruptState = (state: EvaluatorState): EvaluatorState => ({
  ...state,
  resumption: state.resumption ?? (state.verdict && { before: state.verdict }),
});

/**
 * Moves all times of the state with a step of the wall clock, so that all ages stay as they are. Only values that are
 * shown or stored are times. The other timers count elapsed time, and need nothing here.
 */
export function shiftState(state: EvaluatorState, stepMs: number): EvaluatorState {
  const { resumption, storedStarts, updatedAtMs, verdict } = state;
  return {
    ...state,
    updatedAtMs: shiftTime(updatedAtMs, stepMs),
    resumption: resumption && { ...resumption, before: shiftVerdict(resumption.before, stepMs, storedStarts) },
    verdict: verdict && shiftVerdict(verdict, stepMs, storedStarts),
    counts: shiftCounts(state.counts, stepMs),
    recoveries: pauseRecoveries(state.recoveries),
    outages: shiftOutages(state.outages, stepMs),
    // The next update describes the alerts again, with the new starts of their findings.
    activeAlerts: mapValues(state.activeAlerts, (alert) => ({ ...alert, textsAgeMs: Number.POSITIVE_INFINITY })),
    resolvingAlerts: mapValues(state.resolvingAlerts, ({ endedAtMs, texts, ...alert }) => ({
      ...alert,
      endedAtMs: endedAtMs + stepMs,
      texts: { ...texts, sinceMs: texts.sinceMs + stepMs },
    })),
  };
}

export function shiftOutages(
  { all, bootQueues, escalations, pendingTriggers }: OutageState,
  stepMs: number,
): OutageState {
  const shiftTimers = (timers: Timers) => mapValues(timers, (sinceMs) => sinceMs + stepMs);
  return {
    all: all.map((outage) => shiftOutage(outage, stepMs)),
    pendingTriggers: shiftTimers(pendingTriggers),
    escalations: shiftTimers(escalations),
    bootQueues: shiftTimers(bootQueues),
  };
}

const shiftOutage = ({ absence, ...outage }: Outage, stepMs: number): Outage => ({
  ...outage,
  sinceMs: outage.sinceMs + stepMs,
  growsUntilMs: outage.growsUntilMs + stepMs,
  describedAtMs: outage.describedAtMs + stepMs,
  endedAtMs: shiftTime(outage.endedAtMs, stepMs),
  triggers: mapValues(outage.triggers, (endedAtMs) => shiftTime(endedAtMs, stepMs)),
  absence: absence && { ...absence, returnedAtMs: shiftTime(absence.returnedAtMs, stepMs) },
});

const shiftTime = (atMs: number | undefined, stepMs: number) => (atMs === undefined ? undefined : atMs + stepMs);

const mapValues = <Value>(map: ReadonlyMap<string, Value>, change: (value: Value) => Value) =>
  new Map([...map].map(([key, value]) => [key, change(value)]));
