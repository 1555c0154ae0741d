import type { TargetView } from '../engine/target.ts';
import { type AlertStep, nextActiveAlerts } from './alerts/lifecycle.ts';
import { nextResolvingAlerts } from './alerts/resolved.ts';
import { allFindingsOf, findingsOf } from './incidents/verdict.ts';
import { nextOutages } from './outages/lifecycle.ts';
import type { Evaluation } from './records.ts';
import { nextRecoveries } from './silences/acceptances/recoveries.ts';
import { nextResumption, nextStartup, resumedVerdict } from './startup.ts';
import { type EvaluatorState, previousFindingsOf } from './state.ts';

export interface Update extends Evaluation, Pick<EvaluatorState, 'lastSeenIn' | 'unread'> {
  readonly views: readonly TargetView[];
}

/** Takes a new verdict through the outages and the alerts. It reads no file and no clock, and changes no argument. */
export function nextState(state: EvaluatorState, update: Update) {
  const { input, lastSeenIn, unread, verdict, views } = update;
  const elapsedMs = input.nowMs - (state.updatedAtMs ?? input.nowMs);
  const resumption = nextResumption(state.resumption, views, elapsedMs);
  const startup = nextStartup(state.startup, findingsOf(verdict), elapsedMs);
  const outages = nextOutages(state.outages, { input, verdict, elapsedMs, startup });
  const next: EvaluatorState = {
    ...state,
    updatedAtMs: input.nowMs,
    startup,
    resumption,
    ...(resumption ? { verdict: resumedVerdict(resumption, verdict) } : { verdict, lastSeenIn, unread }),
    counts: input.counts,
    recoveries: nextRecoveries(state.recoveries, input, verdict),
    outages: outages.state,
    ...nextAlerts(state, { ...update, elapsedMs, startup, outageSeverityByFinding: outages.severityByFinding }),
  };
  return { state: next, outageChanges: outages.changes };
}

function nextAlerts(
  state: EvaluatorState,
  update: Omit<AlertStep, 'findings'>,
): Pick<EvaluatorState, 'activeAlerts' | 'resolvingAlerts'> {
  const { activeAlerts: before, resolvingAlerts } = state;
  const step = { ...update, findings: allFindingsOf(update.verdict) };
  const active = nextActiveAlerts(before, step, (key) => resolvingAlerts.has(key));
  const previousFindings = previousFindingsOf(state);
  return {
    activeAlerts: active,
    resolvingAlerts: nextResolvingAlerts(resolvingAlerts, { ...step, before, active, previousFindings }),
  };
}
