import type { DatedFinding } from '../../checks/framework/finding.ts';
import { findingsOf, type Verdict } from '../incidents/verdict.ts';
import type { Candidate } from './match.ts';
import { hasLiveTrigger, type Outage } from './outage.ts';

/** Returns a function that lists the findings that keep an outage open without data: its triggers may still be broken. */
export function prepareBlockers(
  verdict: Verdict,
  candidates: readonly Candidate[],
): (outage: Outage) => readonly DatedFinding[] {
  const triggers = new Set(candidates.flatMap((candidate) => candidate.triggers));
  const others = findingsOf(verdict).filter(
    (finding) => !triggers.has(finding) && !finding.isMaintenance && finding.acceptedUntilMs === undefined,
  );
  const byThing = Map.groupBy(others, ({ thing }) => thing);
  const notBack = verdict.availability.filter(({ condition }) => condition === 'unknown' || condition === 'down');
  const missing = new Set(notBack.map(({ name }) => name));
  return (outage) => {
    const isNoneBack = outage.lost.size > 0 && [...outage.lost].every((name) => missing.has(name));
    return [...outage.triggers.keys()]
      .filter((key) => hasLiveTrigger(outage, key))
      .flatMap((key) => byThing.get(key) ?? [])
      .filter((finding) => mayBeBroken(finding) || (isNoneBack && finding.state === 'degraded'));
  };
}

const mayBeBroken = ({ ifConfirmed, oldEvidence, state, subject }: DatedFinding): boolean =>
  ifConfirmed?.state === 'broken' ||
  (state === 'unknown' && (oldEvidence !== undefined || ['server', 'instance', 'target'].includes(subject.kind)));
