import type { CheckInput } from '../../checks/check.ts';
import { type DatedFinding, enumerate } from '../../checks/finding.ts';
import { faultsByName } from '../../checks/index.ts';
import { lxdTargetsOf, refuses, rememberedMembers } from '../../checks/watching/silent-servers.ts';
import { instancesByName } from '../../model/index-of-instances.ts';
import { thingId } from '../../model/things.ts';
import { timing } from '../../model/timing.ts';
import { findingsOf, type Verdict } from '../incidents/verdict.ts';
import type { Evaluation } from '../records.ts';
import type { Outage } from './outage.ts';
import { isServerTrigger } from './triggers.ts';

/* A server's outage ends soon after the server returns, so that whatever is still broken gets its own notification. */

export const hasReturned = ({ absence }: Outage): boolean => absence?.returnedAtMs !== undefined;

/** Evacuating a dead server, or announcing work on it, lowers its state without bringing it back. */
const isStillAway = ({ planned, state, work }: DatedFinding): boolean =>
  planned === 'absent' || ['broken', 'unknown'].includes(work?.state ?? state);

/** Notes when the outage's servers return, and ends it if its other signs outlast their recovery. */
export function followReturn(outage: Outage, { input, verdict }: Evaluation): void {
  const { nowMs } = input;
  const findings = findingsOf(verdict);
  const failed = findings.filter(isServerTrigger).map(({ thing }) => thing);
  const things = [...new Set([...(outage.absence?.things ?? []), ...failed.filter((id) => outage.causes.has(id))])];
  if (things.length === 0) return;
  const away = findings.filter((finding) => things.includes(finding.thing) && isStillAway(finding));
  const silent = away.filter((finding) => !isRefusing(finding, input));
  const wasSilent = outage.absence?.wasSilent || silent.some(isServerTrigger);
  const isForceResolved = outage.endedAtMs !== undefined && outage.causes.size === 0;
  const isBack = isForceResolved || (wasSilent ? silent : away).length === 0;
  const returnedAtMs = isBack ? (outage.absence?.returnedAtMs ?? nowMs) : undefined;
  const closingTitle = isBack && hasLeftovers(outage, verdict) ? describeReturn(things, input) : undefined;
  outage.absence = { things, wasSilent, returnedAtMs, closingTitle };
  // After a blackout, the servers return one by one.
  const awaitsOthers = nowMs < outage.growsUntilMs && failed.some((id) => !things.includes(id));
  if (nowMs - (returnedAtMs ?? nowMs) >= timing.outage.serverRecovery && !awaitsOthers) forceResolve(outage, nowMs);
}

/** An instance's outage is not repaired just because a later reboot of its server hides the signs. */
export function isHiddenByReboot(
  outage: Outage,
  rebootFindings: readonly DatedFinding[],
  { facts }: CheckInput,
): boolean {
  const { absence, lost, sinceMs, texts } = outage;
  const part = faultsByName.get(texts.check)?.check?.part;
  if (absence || lost.size === 0 || (part !== 'instances' && part !== 'services')) return false;
  const later = rebootFindings.filter((trigger) => trigger.sinceMs > sinceMs);
  if (later.some(({ silence }) => silence)) return true;
  const away = new Set(later.map(({ name }) => name));
  return [...lost].every((name) => away.has(name) || away.has(instancesByName(facts).get(name)?.member ?? ''));
}

/** Without signs and causes, no incident can continue the outage. */
function forceResolve(outage: Outage, nowMs: number): void {
  outage.signs.clear();
  outage.causes = new Set();
  outage.endedAtMs ??= nowMs;
  outage.growsUntilMs = Math.min(outage.growsUntilMs, nowMs);
}

function isRefusing({ name, subject }: DatedFinding, input: CheckInput): boolean {
  const own = lxdTargetsOf(input).filter(({ target }) => subject.kind !== 'server' || target === name);
  return own.length > 0 && own.every(refuses);
}

const hasLeftovers = ({ lost, sinceMs }: Outage, verdict: Verdict): boolean =>
  findingsOf(verdict).some((one) => (one.ifConfirmed ?? one).state === 'broken' && one.sinceMs >= sinceMs) ||
  verdict.availability.some(({ condition, name }) => lost.has(name) && condition !== 'up' && condition !== 'stopped');

function describeReturn(things: readonly string[], input: CheckInput): string {
  const members = rememberedMembers(input);
  const names = members.length === 1 ? members : members.filter((name) => things.includes(thingId('server', name)));
  const subject = enumerate(names) || 'the cluster';
  return `${subject} ${names.length > 1 ? 'answer' : 'answers'} again, but not everything is back yet`;
}
