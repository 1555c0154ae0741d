import type { DatedFinding, Finding, OldEvidence } from './finding.ts';
import { findingKey, isWorse, lacksCollector } from './finding.ts';

/** Relates findings to the reads that have failed (verdict/evidence/). No check has to do that itself. */
export interface Evidence {
  /** Undefined if current facts alone show the fault. */
  ofFound(finding: Finding): OldEvidence | undefined;
  /** For a finding that is gone or has a lower state. Undefined if current facts show that. */
  ofLost(previous: DatedFinding): OldEvidence | undefined;
}

/** Whether a finding is about a fault of the cluster, and not about missing data. */
export const needsEvidence = (finding: Finding): boolean =>
  finding.part !== 'watching' &&
  !lacksCollector(finding) &&
  (finding.oldEvidence !== undefined || (finding.ifConfirmed ?? finding).state !== 'unknown');

/** Adds the previous findings of a check that have only ended, or become milder, because their facts are missing. */
export function keepUnrefuted(
  found: readonly Finding[],
  previous: readonly DatedFinding[],
  ofLost: Evidence['ofLost'],
): readonly Finding[] {
  const byKey = new Map(found.map((finding) => [findingKey(finding), finding]));
  const kept = new Map<string, Finding>();
  for (const old of previous.filter(needsEvidence)) {
    const current = byKey.get(old.key);
    if (current && !isWorse(old.state, (current.ifConfirmed ?? current).state)) continue;
    const oldEvidence = ofLost(old);
    if (!oldEvidence) continue;
    if (!oldEvidence.isExpired) kept.set(old.key, { ...undated(old), oldEvidence });
    else if (!current && !old.isUnconfirmed) kept.set(old.key, asUnknown(old, oldEvidence));
  }
  return [...found.filter((finding) => !kept.has(findingKey(finding))), ...kept.values()];
}

/** The default of `stale_after`. */
const MAX_AGE_MS = 180_000;

/** See `Check.lacksInput`. */
export function withoutInput({ oldEvidence }: Finding, nowMs: number): OldEvidence {
  const readAtMs = oldEvidence?.readAtMs ?? nowMs;
  return { readAtMs, unread: [], isExpired: nowMs - readAtMs >= MAX_AGE_MS };
}

/** Ends a kept finding if current facts show a worse fault in its place, as when the last server of a group is silent. */
export function withoutSuperseded(findings: readonly Finding[]): readonly Finding[] {
  const current = new Set(findings.filter((one) => !one.oldEvidence && !one.isUnconfirmed).map(findingKey));
  return findings.filter(
    ({ oldEvidence, supersededBy: check, thing }) =>
      !(oldEvidence && check && current.has(findingKey({ check, thing }))),
  );
}

/** The finding without the fields that each verdict derives anew. */
export function undated(finding: DatedFinding): Finding {
  const { acceptedUntilMs: _accepted, cause: _cause, isMaintenance: _maintenance, key: _key, ...rest } = finding;
  return rest;
}

const UNKNOWN_SUFFIX = ', according to outdated data';

/** It keeps its key, so the fault continues if a read finds it again. It explains nothing, and the failed read explains it. */
function asUnknown(old: DatedFinding, oldEvidence: OldEvidence): Finding {
  const { affects, affectsAll, brief, confirmsCauses, isOutOfService, planned, plural, ...finding } = undated(old);
  const suffix = old.oldEvidence?.isExpired ? '' : UNKNOWN_SUFFIX;
  const text = finding.text + suffix;
  // A note is no reason for an unknown state.
  const state = old.state === 'info' ? 'info' : 'unknown';
  const unknown: Finding = { ...finding, state, text, possibleCauses: oldEvidence.unread, oldEvidence };
  return plural === undefined ? unknown : { ...unknown, plural: plural + suffix };
}
