import type { DatedFinding, Finding } from '../../checks/framework/finding.ts';
import { affectsState, findingKey, isAbsence, isWorse, lacksCollector } from '../../checks/framework/finding.ts';
import { merge } from '../../engine/merge.ts';
import { timing } from '../../model/timing.ts';

/** What the start times need of the last verdict. */
interface Past {
  readonly atMs?: number;
  readonly isStored?: true;
  readonly parts: readonly { readonly findings: readonly DatedFinding[] }[];
  readonly switchedOff?: readonly DatedFinding[] | undefined;
}

/**
 * Keeps only the worst finding per check and thing. A fault that gets worse keeps its start time, but a note does not.
 */
export function addStartTimes(
  faults: readonly Finding[],
  past: Past | undefined,
  nowMs: number,
): readonly DatedFinding[] {
  const previous = past?.parts.flatMap(({ findings }) => findings).concat(past.switchedOff ?? []) ?? [];
  const startTimes = new Map(previous.map(({ key, sinceMs }) => [key, sinceMs]));
  const formerStart = ({ formerId }: Finding) =>
    past?.isStored && formerId ? startTimes.get(findingKey(formerId)) : undefined;
  const notes = new Set(
    previous.flatMap(({ isUnconfirmed, key, state }) => (state === 'info' && !isUnconfirmed ? key : [])),
  );
  const confirmed = new Set(previous.filter(({ isUnconfirmed }) => !isUnconfirmed).map(({ key }) => key));
  const unclear = previous.filter(
    ({ isOutOfService, awaitsFirstRead, state }) => awaitsFirstRead || isOutOfService || state === 'unknown',
  );
  const worstByKey = new Map<string, DatedFinding>();
  for (const fault of faults) {
    const key = findingKey(fault);
    const existing = worstByKey.get(key);
    if (existing && !isWorse(fault.state, existing.state)) continue;
    const known = fault.state !== 'info' && notes.has(key) ? undefined : (startTimes.get(key) ?? formerStart(fault));
    // Systems report starts that are too early: Incus reuses the warning of an earlier outage, for example.
    const reported = fault.sinceMs && Math.max(fault.sinceMs, known ?? lastGoodReadMs(fault, unclear, past?.atMs));
    const sinceMs = (confirmed.has(key) ? known : undefined) ?? reported ?? known ?? nowMs;
    worstByKey.set(key, merge(fault, { key, sinceMs }));
  }
  return [...worstByKey.values()];
}

/**
 * The last verdict, unless the thing was already absent then, or rackwatch could not see it. 0 without any good read.
 */
function lastGoodReadMs(
  { check, dependsOn = [], part, thing }: Finding,
  unclear: readonly DatedFinding[],
  atMs = 0,
): number {
  if (unclear.some((earlier) => earlier.awaitsFirstRead && earlier.part === part)) return 0;
  const relevant = unclear.filter(
    (earlier) =>
      earlier.thing === thing ||
      dependsOn.includes(earlier.thing) ||
      (earlier.check === check && lacksCollector(earlier)),
  );
  return Math.min(atMs, ...relevant.map(({ sinceMs }) => sinceMs));
}

/**
 * A cause that has just been confirmed began with its first symptom: an effect that was seen shortly before, or another
 * absence of the same server. The history has that start too.
 */
export function withEarliestStarts(
  findings: readonly DatedFinding[],
  previous: readonly DatedFinding[],
): readonly DatedFinding[] {
  const isSettled = (finding: DatedFinding) =>
    !finding.cause && !finding.isUnconfirmed && !finding.awaitsFirstRead && affectsState(finding);
  const causes = new Map(findings.map(({ cause, key }) => [key, cause && findingKey(cause)]));
  const expired = new Set(findings.filter(({ oldEvidence }) => oldEvidence?.isExpired).map(({ key }) => key));
  const earlierRoots = previous.filter(isSettled);
  const effects = Map.groupBy(earlierRoots, ({ key }) => causes.get(key));
  const absences = Map.groupBy(earlierRoots.filter(isAbsence), ({ thing }) => thing);
  return findings.map((finding) => {
    // A failed read is only the reason why an older fault is unknown, but a silent server also has effects on others.
    const isFailedRead = finding.state === 'unknown' && !isAbsence(finding);
    if (!isSettled(finding) || isFailedRead || finding.wait) return finding;
    const forerunners = [
      ...(effects.get(finding.key) ?? []).filter(({ key }) => finding.state !== 'unknown' || !expired.has(key)),
      ...((isAbsence(finding) && absences.get(finding.thing)) || []),
    ];
    const sinceMs = forerunners
      .filter(
        (forerunner) =>
          finding.sinceMs - forerunner.sinceMs <= timing.finding.sameEvent || (forerunner.planned && finding.planned),
      )
      .reduce((first, forerunner) => Math.min(first, forerunner.sinceMs), finding.sinceMs);
    return sinceMs === finding.sinceMs ? finding : { ...finding, sinceMs };
  });
}
