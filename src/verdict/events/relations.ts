import type { DatedFinding } from '../../checks/framework/finding.ts';
import type { FactsView } from '../../engine/insight.ts';
import { DAY_MS } from '../../engine/units.ts';
import type { SystemEvent } from '../../model/events/event.ts';
import { isChangeByUser } from '../../model/events/lxd.ts';
import type { Incident } from '../incidents/incidents.ts';
import { thingsOfIncident } from './things-of-incident.ts';

/** A system can report an error this long before its effect becomes a finding. */
const NEARBY_MS = 10 * 60_000;
/** The event of a change comes at its end, and by another clock. */
const MAX_LAG_MS = 60_000;
/** The logs of Redfish are read every five minutes. */
const SAME_TIME_MS = 6 * 60_000;

/** Whether the event is about the faulty thing or its absent server, or about the same part when the fault began. */
function concerns({ atMs, member, part, text, thing }: SystemEvent, finding: DatedFinding): boolean {
  if (atMs < finding.sinceMs - NEARBY_MS || finding.part === 'watching') return false;
  if (finding.thing === thing.id) return true;
  if (finding.subject.kind === 'server' && finding.isOutOfService) return (member ?? finding.member) === finding.member;
  // Ceph ends the line about a health check with its name.
  if (finding.subject.kind === 'ceph' && text.endsWith(`(${finding.subject.keys.at(-1)})`)) return true;
  const isOfCluster = finding.state === 'broken' || finding.check === 'CephHealthError';
  const isOfSamePlace = finding.member === undefined ? isOfCluster : finding.member === member;
  const isOfSamePart = finding.part === part && isOfSamePlace && thing.kind !== 'instance';
  return isOfSamePart && Math.abs(atMs - finding.sinceMs) < SAME_TIME_MS;
}

/** An event stays explained after the fault has ended. Returns the same list if nothing has changed. */
export function markExplained(
  events: readonly SystemEvent[],
  findings: readonly DatedFinding[],
): readonly SystemEvent[] {
  const faults = findings.filter(({ state }) => state === 'broken' || state === 'degraded');
  const explained = new Set(
    events.filter((event) => !event.isExplained && faults.some((fault) => concerns(event, fault))),
  );
  return explained.size === 0
    ? events
    : events.map((event) => (explained.has(event) ? { ...event, isExplained: true } : event));
}

/** The errors of the last day that no finding has explained. */
export const unexplainedErrors = (events: readonly SystemEvent[], nowMs: number): readonly SystemEvent[] =>
  events.filter(({ atMs, isExplained, level }) => level === 'error' && !isExplained && nowMs - atMs < DAY_MS);

/** The changes to the things of an incident, the errors and warnings that concern it, and the others just before it. */
export function eventsOfIncident(
  events: readonly SystemEvent[],
  incident: Incident,
  facts: FactsView,
): readonly SystemEvent[] {
  const { causes, effects } = incident;
  const sinceMs = Math.min(incident.sinceMs, incident.cause.sinceMs);
  const nearby = events.filter(({ atMs, level }) => level !== 'info' && atMs >= sinceMs - NEARBY_MS);
  const changes = events.filter(
    (event) =>
      isChangeByUser(event) && event.atMs >= sinceMs - NEARBY_MS && event.firstAtMs <= incident.sinceMs + MAX_LAG_MS,
  );
  const things = changes.length > 0 ? thingsOfIncident(facts, incident) : undefined;
  return [
    ...changes.filter(({ thing }) => things?.has(thing.id)),
    ...new Set([
      ...nearby.filter((event) => causes.some((cause) => concerns(event, cause))),
      ...nearby.filter((event) => effects.some((effect) => concerns(event, effect))),
      ...nearby.filter(({ atMs, firstAtMs }) => (firstAtMs >= sinceMs - NEARBY_MS ? firstAtMs : atMs) <= sinceMs),
    ]),
  ];
}
