import type { CheckInput } from '../../checks/framework/check.ts';
import { type DatedFinding, enumerate } from '../../checks/framework/finding.ts';
import { lxdTargetsOf, refusesConnections, rememberedMembers } from '../../checks/watching/silent-servers.ts';
import { thingId } from '../../model/things.ts';
import { isServerTrigger } from '../incidents/urgency.ts';
import { findingsOf, type Verdict } from '../incidents/verdict.ts';
import type { Evaluation } from '../records.ts';
import { type Absence, isForceResolved, type Outage } from './outage.ts';

/** Evacuating a dead server, or announcing work on it, lowers its state without bringing it back. */
const isStillAway = ({ planned, state, work }: DatedFinding): boolean =>
  planned === 'absent' || ['broken', 'unknown'].includes(work?.state ?? state);

/**
 * Whether the failed servers of an outage are back. A server that was silent is back as soon as it refuses connections.
 * Undefined if the outage is not about servers.
 */
export function observeAbsence(
  outage: Outage,
  { input, verdict }: Evaluation,
): { readonly absence: Absence; readonly areOthersAway: boolean } | undefined {
  const findings = findingsOf(verdict);
  const failed = findings.filter(isServerTrigger).map(({ thing }) => thing);
  const things = [...new Set([...(outage.absence?.things ?? []), ...failed.filter((id) => outage.causes.has(id))])];
  if (things.length === 0) return undefined;
  const away = findings.filter((finding) => things.includes(finding.thing) && isStillAway(finding));
  const silent = away.filter((finding) => !isRefusing(finding, input));
  const wasSilent = outage.absence?.wasSilent || silent.some(isServerTrigger);
  const isBack = isForceResolved(outage) || (wasSilent ? silent : away).length === 0;
  const returnedAtMs = isBack ? (outage.absence?.returnedAtMs ?? input.nowMs) : undefined;
  const closingTitle = isBack ? findClosingTitle(outage, things, { input, verdict }) : undefined;
  return {
    absence: { things, wasSilent, returnedAtMs, closingTitle },
    areOthersAway: failed.some((id) => !things.includes(id)),
  };
}

function isRefusing({ name, subject }: DatedFinding, input: CheckInput): boolean {
  const targets = lxdTargetsOf(input).filter(({ target }) => subject.kind !== 'server' || target === name);
  return targets.length > 0 && targets.every(refusesConnections);
}

const hasLeftovers = ({ lost, sinceMs }: Outage, verdict: Verdict): boolean =>
  findingsOf(verdict).some(
    (finding) => (finding.ifConfirmed ?? finding).state === 'broken' && finding.sinceMs >= sinceMs,
  ) ||
  verdict.availability.some(({ condition, name }) => lost.has(name) && condition !== 'up' && condition !== 'stopped');

/** An outage that was ended by force must not report the repair of everything, even once its leftovers have gone. */
function findClosingTitle(outage: Outage, things: readonly string[], { input, verdict }: Evaluation) {
  if (hasLeftovers(outage, verdict)) return `${describeReturn(things, input)}, but not everything is back yet`;
  return isForceResolved(outage) ? describeReturn(things, input) : undefined;
}

function describeReturn(things: readonly string[], input: CheckInput): string {
  const members = rememberedMembers(input);
  const names = members.length === 1 ? members : members.filter((name) => things.includes(thingId('server', name)));
  const subject = enumerate(names) || 'the cluster';
  return `${subject} ${names.length > 1 ? 'answer' : 'answers'} again`;
}
