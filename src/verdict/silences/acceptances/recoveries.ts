import type { CheckInput } from '../../../checks/framework/check.ts';
import { type DatedFinding, findingKey } from '../../../checks/framework/finding.ts';
import { MINUTE_MS } from '../../../engine/units.ts';
import { opaqueThing, type Thing } from '../../../model/things.ts';
import { timing } from '../../../model/timing.ts';
import { hidesOtherFaults, isSeenDeleted, isSeenWorking } from '../../incidents/states/seen-working.ts';
import { allFindingsOf, type Verdict } from '../../incidents/verdict.ts';
import { type Acceptance, isFaultOf } from './acceptance.ts';

/** A longer pause between two updates is not all observed time. */
const MAX_STEP_MS = 15 * MINUTE_MS;

/**
 * The observed health of a thing whose acceptance ends with its fault. The fault resets the count; missing data and
 * restarts pause it.
 */
export interface Recovery {
  /** The key of the accepted finding. */
  readonly key: string;
  readonly subject: Thing;
  readonly healthyMs: number;
  /** Undefined while the count is paused. */
  readonly workedAtMs?: number | undefined;
}

export type Recoveries = ReadonlyMap<string, Recovery>;

const listWatched = ({ acceptances = [] }: Verdict): readonly Acceptance[] =>
  acceptances.filter(({ endsAfterRecovery, endsWithFault }) => endsAfterRecovery || endsWithFault);

/** The keys of the acceptances that end. @param earlier the findings of the last update */
export function listRecovered(
  recoveries: Recoveries,
  earlier: readonly DatedFinding[],
  input: CheckInput,
  verdict: Verdict,
): ReadonlySet<string> {
  const watched = listWatched(verdict);
  const byThing = Map.groupBy(watched.length > 0 ? allFindingsOf(verdict) : [], ({ thing }) => thing);
  const isOver = (acceptance: Acceptance): boolean => {
    const { healthyMs = 0, subject } = recoveries.get(findingKey(acceptance)) ?? {};
    if (acceptance.endsAfterRecovery) return healthyMs >= timing.silence.endAfterHealthy;
    const mayBeFault = (finding: DatedFinding) => isFaultOf(acceptance, finding) || hidesOtherFaults(finding);
    if (byThing.get(acceptance.thing)?.some(mayBeFault)) return false;
    const thing = subject ?? earlier.find((finding) => isFaultOf(acceptance, finding))?.subject;
    const fault = { check: acceptance.check, subject: thing ?? opaqueThing(acceptance.thing) };
    return isSeenWorking(fault, input, verdict) || isSeenDeleted(fault.subject, input);
  };
  return new Set(watched.filter(isOver).map(findingKey));
}

export function nextRecoveries(last: Recoveries, input: CheckInput, verdict: Verdict): Recoveries {
  const { nowMs } = input;
  const watched = listWatched(verdict);
  const findings = watched.length > 0 ? allFindingsOf(verdict) : [];
  const next = watched.map((acceptance): Recovery => {
    const key = findingKey(acceptance);
    // A lesser finding, such as the lost requests of a probe, can linger long after the last failure.
    const fault = findings.find(
      (finding) => isFaultOf(acceptance, finding) && (finding.key === key || finding.state === 'broken'),
    );
    if (fault) return { key, subject: fault.subject, healthyMs: 0 };
    const { healthyMs = 0, subject = opaqueThing(acceptance.thing), workedAtMs = nowMs } = last.get(key) ?? {};
    if (!isSeenWorking({ check: acceptance.check, subject }, input, verdict)) return { key, subject, healthyMs };
    return { key, subject, healthyMs: healthyMs + Math.min(nowMs - workedAtMs, MAX_STEP_MS), workedAtMs: nowMs };
  });
  return new Map(next.map((recovery) => [recovery.key, recovery]));
}

/** The time until the next update doesn't count. */
export const pauseRecoveries = (recoveries: Recoveries): Recoveries =>
  new Map([...recoveries].map(([key, { healthyMs, subject }]) => [key, { key, subject, healthyMs }]));
