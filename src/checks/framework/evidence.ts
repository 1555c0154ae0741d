import { partsOfSource } from '../watching/targets.ts';
import type { CheckContext, MissingInput } from './check.ts';
import { asConfirmed, beginWait, type Past } from './confirmation.ts';
import type { FaultDefinition } from './definition.ts';
import type { DatedFinding, Finding, OldEvidence } from './finding.ts';
import { findingKey, isWorse, lacksCollector } from './finding.ts';

/** Relates findings to the reads that have failed (verdict/findings/evidence/). No check has to do that itself. */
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

/** One run of a check. */
interface Run {
  readonly definition: FaultDefinition;
  readonly context: CheckContext;
  readonly evidence: Evidence | undefined;
  readonly past: Past;
}

/** Adds the previous findings of a check that have only ended, or become milder, because their facts are missing. */
export function keepUnrefuted(
  found: readonly Finding[],
  previous: readonly DatedFinding[],
  run: Run,
): readonly Finding[] {
  const { context, definition } = run;
  const byKey = new Map(found.map((finding) => [findingKey(finding), finding]));
  const kept = new Map<string, Finding>();
  for (const old of previous.filter(mayBeKept)) {
    const current = byKey.get(old.key);
    if (current && !isWorse(old.state, (current.ifConfirmed ?? current).state)) continue;
    const missing = definition.check?.lacksInput?.(old, context);
    const oldEvidence = findOldEvidence(old, missing, run);
    if (!oldEvidence) continue;
    if (!oldEvidence.isExpired) kept.set(old.key, waitOn({ ...undated(old), oldEvidence }, missing, run));
    else if (!current && !old.isUnconfirmed) kept.set(old.key, asUnknown(old, oldEvidence));
  }
  return [...found.filter((finding) => !kept.has(findingKey(finding))), ...kept.values()];
}

const mayBeKept = (old: Finding): boolean => !lacksCollector(old) && !old.wait?.needsAnswers;

/** A fault that is taken to go on is confirmed in time. After a failed read, it waits for the next good one. */
const waitOn = (finding: Finding, missing: MissingInput | undefined, { definition, past }: Run): Finding =>
  missing === 'awaited' && finding.isUnconfirmed ? beginWait(asConfirmed(finding), past, definition.delays) : finding;

function findOldEvidence(old: DatedFinding, missing: MissingInput | undefined, run: Run): OldEvidence | undefined {
  const { nowMs, targets } = run.context;
  if (missing === 'awaited') return { readAtMs: nowMs, isExpired: false, ...old.oldEvidence, unread: [] };
  const ofReads = needsEvidence(old) ? run.evidence?.ofLost(old) : undefined;
  if (ofReads || !missing) return ofReads;
  const cause = old.cause && run.past.previous.get(findingKey(old.cause));
  const { readAtMs = nowMs, unread = [] } = old.oldEvidence ?? cause?.oldEvidence ?? {};
  const ofPart = targets.filter(({ profile }) => partsOfSource(profile).includes(old.part));
  return { readAtMs, unread, isExpired: ofPart.every(({ maxAgeMs }) => nowMs - readAtMs >= maxAgeMs) };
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
function undated(finding: DatedFinding): Finding {
  const { acceptedUntilMs, cause, isAcceptedUntilEnd, isMaintenance, key, work, ...rest } = finding;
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
