import type { DatedFinding } from '../../checks/finding.ts';
import { groupBy } from '../../engine/list-at.ts';
import { timing } from '../../model/timing.ts';
import { type Incident, mergeIncidents } from '../incidents/incidents.ts';
import { isLostInstance } from '../incidents/states/availability.ts';
import { findingsOf, type Verdict } from '../incidents/verdict.ts';
import { textsOf } from '../text/outage-texts.ts';
import { type Candidate, knows } from './match.ts';
import { hasLiveTrigger, type Outage } from './outage.ts';
import { hasReturned } from './returns.ts';
import { isMajor, isServerTrigger, keysOf } from './triggers.ts';

/* How an open outage follows its incidents. */

const MAX_ALIASES = 100;

/** Makes the newTriggers of an incident a part of the outage. */
export function assign(candidate: Candidate, outage: Outage): void {
  const { outages, signs } = candidate;
  const own = signs.filter(
    (trigger) => !predates(trigger, candidate, outage) && !outages.some((old) => knows(old, trigger)),
  );
  for (const key of own.flatMap(keysOf)) outage.signs.set(key, undefined);
  if (!outages.includes(outage)) outages.push(outage);
  candidate.newTriggers = [];
}

/** The keys of the signs that belong to this outage, and not to another one of the same incident. */
export function listOwnKeys(outage: Outage, candidate: Candidate): readonly string[] {
  const { incident, newTriggers, outages, signs } = candidate;
  if (newTriggers.length > 0) return signs.flatMap(keysOf).filter((key) => hasLiveTrigger(outage, key));
  const successor = outages.find(({ causes }) => causes.has(incident.cause.thing)) ?? outages.at(-1);
  const isOwn = (trigger: DatedFinding) => {
    if (outages.some((other) => knows(other, trigger))) return knows(outage, trigger);
    if (isMajor(trigger)) return outage === outages.at(-1);
    return outage === successor && !predates(trigger, candidate, outage);
  };
  return signs.filter(isOwn).flatMap(keysOf);
}

/** An instance that was stopped before its server has failed does not keep the outage open. */
const predates = (trigger: DatedFinding, { signs }: Candidate, { sinceMs }: Outage): boolean =>
  trigger.subject.kind === 'instance' && trigger !== signs[0] && trigger.sinceMs < sinceMs;

/** Returns a function that lists the findings because of which the end of an outage is not proved. */
export function prepareBlockers(
  verdict: Verdict,
  candidates: readonly Candidate[],
): (outage: Outage) => readonly DatedFinding[] {
  const signs = new Set(candidates.flatMap((candidate) => candidate.signs));
  const others = findingsOf(verdict).filter(
    (one) => !signs.has(one) && !one.isMaintenance && one.acceptedUntilMs === undefined,
  );
  const byThing = groupBy(others, ({ thing }) => thing);
  const notBack = verdict.availability.filter(({ condition }) => condition === 'unknown' || condition === 'down');
  const missing = new Set(notBack.map(({ name }) => name));
  return (outage) => {
    const isNoneBack = outage.lost.size > 0 && [...outage.lost].every((name) => missing.has(name));
    return [...outage.signs.keys()]
      .filter((key) => hasLiveTrigger(outage, key))
      .flatMap((key) => byThing.get(key) ?? [])
      .filter((finding) => mayBeBroken(finding) || (isNoneBack && finding.state === 'degraded'));
  };
}

const mayBeBroken = ({ ifConfirmed, oldEvidence, state, subject }: DatedFinding): boolean =>
  ifConfirmed?.state === 'broken' ||
  (state === 'unknown' && (oldEvidence !== undefined || ['server', 'instance', 'target'].includes(subject.kind)));

/** @param mayEnd false while some targets have not been read */
export function nextTriggers(outage: Outage, keys: ReadonlySet<string>, nowMs: number, mayEnd: boolean): void {
  const { signs } = outage;
  for (const key of keys) signs.set(key, undefined);
  if (keys.size > 0) outage.endedAtMs = undefined;
  if (!mayEnd) return;
  for (const [key, endedAtMs = nowMs] of signs) {
    if (keys.has(key)) continue;
    if (nowMs - endedAtMs < timing.outage.keepFiringFor) signs.set(key, endedAtMs);
    else signs.delete(key);
  }
  if (keys.size > 0) return;
  outage.endedAtMs ??= nowMs;
  outage.growsUntilMs = Math.min(outage.growsUntilMs, nowMs);
}

/** The group of these incidents. One that an earlier outage has reported does not lead. */
export function mergedIncidentOf(candidates: readonly Candidate[]): Incident {
  const sorted = candidates.toSorted((a, b) => a.outages.length - b.outages.length);
  return { ...mergeIncidents(sorted.map(({ incident }) => incident)), coincident: sorted[0]?.group.coincident };
}

/** @param others the outages that these incidents continue too */
export function describe(mergedIncident: Incident, others: readonly Outage[], nowMs: number) {
  const taken = new Set([...new Set(others)].flatMap(({ causes }) => [...causes]));
  const causes = mergedIncident.findings.filter(
    ({ cause, isMaintenance, thing }) => !cause && !isMaintenance && !taken.has(thing),
  );
  const candidates = [...mergedIncident.findings.filter(isMajor), ...causes, ...mergedIncident.findings];
  return {
    texts: textsOf(mergedIncident),
    describedAtMs: nowMs,
    causes: new Set(causes.map(({ thing }) => thing)),
    aliases: [...new Set(candidates.map(({ thing }) => thing))].slice(0, MAX_ALIASES),
    lost: new Set(mergedIncident.losses.filter(isLostInstance).map(({ name }) => name)),
  };
}

/** The sources see a repair one by one, so a new title has to last. "Resolved" then has that of the outage. */
export function nextDescription(
  outage: Outage,
  mergedIncident: Incident,
  others: readonly Outage[],
  nowMs: number,
): void {
  // A new text sends no notification, so it would hide a fault that the boot has left. But early in an outage, a dead
  // member can turn out to be the reason why the cluster was silent.
  if (
    hasReturned(outage) &&
    !(isServerTrigger(mergedIncident.cause) && nowMs - outage.sinceMs < timing.outage.groupWindow)
  )
    return;
  // What has happened to each server only shows when they answer again.
  if (mergedIncident.cause.silence === 'total') outage.growsUntilMs = nowMs + timing.outage.clusterBoot;
  const next = describe(mergedIncident, others, nowMs);
  const things = new Set(mergedIncident.findings.map(({ thing }) => thing));
  const isSmaller = next.lost.size < outage.lost.size || [...outage.causes].some((thing) => !things.has(thing));
  const isGrowing = !isSmaller && (nowMs < outage.growsUntilMs || !outage.isCritical);
  if (!isGrowing && next.texts.title !== outage.texts.title && nowMs - outage.describedAtMs < timing.outage.titleChange)
    return;
  const aliases = [...new Set([...outage.aliases, ...next.aliases])].slice(0, 2 * MAX_ALIASES);
  Object.assign(outage, next, { aliases });
}
