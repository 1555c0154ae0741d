import { needsEvidence } from '../checks/framework/evidence.ts';
import type { DatedFinding } from '../checks/framework/finding.ts';
import type { TargetView } from '../engine/target.ts';
import { timing } from '../model/timing.ts';
import { allFindingsOf, findingsOf, type PreviousVerdict, type Verdict } from './incidents/verdict.ts';

/*
 * After a start or a reload, the targets are read one by one. Until then, a missing finding doesn't show that its fault
 * has ended. This file has all answers to "is rackwatch still starting?".
 */

/** Whether a part of the cluster has not been read yet, however long that takes. No incident or period ends meanwhile. */
export const hasUnreadTargets = (findings: readonly DatedFinding[]): boolean =>
  findings.some(({ awaitsFirstRead }) => awaitsFirstRead);

export interface Startup {
  /** Like `hasUnreadTargets`, but only for a limited time. No outage ends meanwhile. */
  readonly awaitsReads: boolean;
  /** True once the process could have confirmed the outages that it has found at its start. Until then, it exposes none. */
  readonly isComplete: boolean;
  /** For how long some targets have been unread. */
  readonly unreadForMs?: number | undefined;
  /** For how long `awaitsReads` has been false. */
  readonly readForMs?: number | undefined;
}

export const justStarted: Startup = { awaitsReads: true, isComplete: false };

export function nextStartup(last: Startup, findings: readonly DatedFinding[], elapsedMs: number): Startup {
  const count = (isTrue: boolean, forMs: number | undefined) => {
    if (!isTrue) return undefined;
    return forMs === undefined ? 0 : forMs + elapsedMs;
  };
  const unreadForMs = count(hasUnreadTargets(findings), last.unreadForMs);
  const awaitsReads = unreadForMs !== undefined && unreadForMs < timing.startup.maxFirstRead;
  const readForMs = count(!awaitsReads, last.readForMs);
  const isComplete = last.isComplete || (readForMs ?? 0) >= timing.startup.confirmOutages;
  return { awaitsReads, isComplete, unreadForMs, readForMs };
}

/** From a restart or a reload until each target has been read, every verdict continues the one from before. */
export interface Resumption {
  readonly before: PreviousVerdict;
  /** Undefined before the first update. */
  readonly forMs?: number;
}

/** Undefined once all targets have been read, or have had the time after which their data would be stale. */
export function nextResumption(last: Resumption | undefined, views: readonly TargetView[], elapsedMs: number) {
  if (!last) return undefined;
  const forMs = last.forMs === undefined ? 0 : last.forMs + elapsedMs;
  // A target that nobody scrapes may never be read.
  return views.some(({ lastCycle, maxAgeMs }) => !lastCycle && forMs < maxAgeMs) ? { ...last, forMs } : undefined;
}

/** The verdict from before the interruption, with the faults that have begun since, so that these keep their starts. */
export function resumedVerdict({ before }: Resumption, current: Verdict): PreviousVerdict {
  const known = new Set(allFindingsOf(before).map(({ key }) => key));
  // A renamed fault is not new.
  const added = findingsOf(current).filter(
    (finding) => needsEvidence(finding) && !known.has(finding.key) && !finding.formerId,
  );
  const parts = before.parts.map((earlier) => ({
    ...earlier,
    findings: [...earlier.findings, ...added.filter(({ part }) => part === earlier.part)],
  }));
  return { ...before, parts };
}
