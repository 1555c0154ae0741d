import { timing } from '../../model/timing.ts';
import { type Incident, mergeIncidents } from '../incidents/incidents.ts';
import { isLostInstance } from '../incidents/states/availability.ts';
import { isServerTrigger } from '../incidents/urgency.ts';
import { textsOf } from '../text/outage-texts.ts';
import type { Candidate } from './match.ts';
import { hasReturned, type Outage, type OutageDescription } from './outage.ts';

/* Which texts and causes an outage takes over from its incidents. */

/** Merges the incidents into one. An incident that an earlier outage has reported does not lead. */
export function mergeCandidates(candidates: readonly Candidate[]): Incident {
  const sorted = candidates.toSorted((a, b) => a.outages.length - b.outages.length);
  return { ...mergeIncidents(sorted.map(({ incident }) => incident)), coincident: sorted[0]?.group.coincident };
}

/** @param otherOutages also continue this incident, and keep their causes */
export function describeOutage(incident: Incident, otherOutages: readonly Outage[], nowMs: number): OutageDescription {
  const { findings, losses } = incident;
  const taken = new Set([...new Set(otherOutages)].flatMap(({ causes }) => [...causes]));
  const causes = findings.filter(({ cause, isMaintenance, thing }) => !cause && !isMaintenance && !taken.has(thing));
  return {
    texts: textsOf(incident),
    describedAtMs: nowMs,
    causes: new Set(causes.map(({ thing }) => thing)),
    lost: new Set(losses.filter(isLostInstance).map(({ name }) => name)),
  };
}

/** The fields of an outage that change with its incident. Once the outage has stopped growing, a new title has to last. */
export function nextDescription(
  outage: Outage,
  incident: Incident,
  otherOutages: readonly Outage[],
  nowMs: number,
): Partial<Outage> {
  // A new text sends no notification, so it would hide a fault that the boot has left. But early in an outage, a dead
  // member can turn out to be the reason why the cluster was silent.
  const namesDeadServer = isServerTrigger(incident.cause) && nowMs - outage.sinceMs < timing.outage.groupWindow;
  if (hasReturned(outage) && !namesDeadServer) return {};
  // In a blackout, what has happened to each server only shows when the servers answer again.
  const growsUntilMs = incident.cause.silence === 'total' ? nowMs + timing.outage.clusterBoot : outage.growsUntilMs;
  const next = describeOutage(incident, otherOutages, nowMs);
  const things = new Set(incident.findings.map(({ thing }) => thing));
  const isSmaller = next.lost.size < outage.lost.size || [...outage.causes].some((thing) => !things.has(thing));
  const isGrowing = !isSmaller && (nowMs < growsUntilMs || !outage.isCritical);
  const isTitleTooNew =
    next.texts.title !== outage.texts.title && nowMs - outage.describedAtMs < timing.outage.titleChange;
  if (!isGrowing && isTitleTooNew) return { growsUntilMs };
  return { ...next, growsUntilMs };
}
