import { listAlertSeries } from '../checks/framework/alert-series.ts';
import type { TargetView } from '../engine/target.ts';
import { listExposed, nextActiveAlerts } from './alerts/lifecycle.ts';
import { nextResolvedAlerts } from './alerts/resolved.ts';
import { nextInhibited, nextPeriods, nextSilenced } from './alerts/rule-hints.ts';
import { allFindingsOf, findingsOf } from './incidents/verdict.ts';
import { nextOutages } from './outages/lifecycle.ts';
import type { OutageSeverity } from './outages/outage.ts';
import type { Evaluation } from './records.ts';
import { nextRecoveries } from './silences/acceptances/recoveries.ts';
import { nextResumption, nextStartup, resumedVerdict, type Startup } from './startup.ts';
import { type EvaluatorState, previousFindingsOf } from './state.ts';

export interface Update extends Evaluation, Pick<EvaluatorState, 'lastSeenIn' | 'unread'> {
  readonly views: readonly TargetView[];
  /** Undefined in the first update of a process. */
  readonly previous: Evaluation | undefined;
}

/** Takes a new verdict through the outages and the alerts. It reads no file and no clock, and changes no argument. */
export function nextState(state: EvaluatorState, update: Update) {
  const { input, lastSeenIn, unread, verdict, views } = update;
  const elapsedMs = input.nowMs - (state.updatedAtMs ?? input.nowMs);
  const resumption = nextResumption(state.resumption, views, elapsedMs);
  const startup = nextStartup(state.startup, findingsOf(verdict), elapsedMs);
  const series = listAlertSeries(findingsOf(verdict), input);
  const outages = nextOutages(state.outages, { input, verdict, elapsedMs, startup, series });
  const next: EvaluatorState = {
    ...state,
    updatedAtMs: input.nowMs,
    startup,
    resumption,
    ...(resumption ? { verdict: resumedVerdict(resumption, verdict) } : { verdict, lastSeenIn, unread }),
    counts: input.counts,
    recoveries: nextRecoveries(state.recoveries, input, verdict),
    outages: outages.state,
    ...nextAlerts(state, { ...update, elapsedMs, startup, series, outageSeverityByFinding: outages.severityByFinding }),
  };
  return { state: next, outageChanges: outages.changes };
}

interface AlertUpdate extends Update {
  readonly elapsedMs: number;
  readonly startup: Startup;
  readonly series: ReturnType<typeof listAlertSeries>;
  readonly outageSeverityByFinding: ReadonlyMap<string, OutageSeverity>;
}

function nextAlerts(
  state: EvaluatorState,
  update: AlertUpdate,
): Pick<EvaluatorState, 'activeAlerts' | 'resolvedAlerts' | 'hints'> {
  const { hints } = state;
  const { previous, verdict } = update;
  const step = { ...update, findings: allFindingsOf(verdict) };
  const { active, findInhibition } = nextActiveAlerts(state.activeAlerts, step);
  return {
    activeAlerts: active,
    resolvedAlerts: nextResolvedAlerts(state.resolvedAlerts, {
      ...step,
      exposed: listExposed(active),
      previous: previous && { ...previous, exposed: listExposed(state.activeAlerts) },
      previousFindings: previousFindingsOf(state),
    }),
    hints: {
      silenced: nextSilenced(hints.silenced, step),
      inhibited: nextInhibited(hints.inhibited, { ...step, findInhibition }),
      periods: nextPeriods(hints.periods, { ...step, findings: findingsOf(verdict) }),
    },
  };
}
