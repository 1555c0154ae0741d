import type { CheckInput } from '../../checks/framework/check.ts';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { movingGateways } from '../../model/network/moving-gateways.ts';
import { listProbes } from '../../model/probes/probes.ts';
import { thingId } from '../../model/things.ts';
import { selectSeries } from '../alerts/series.ts';
import type { Incident } from '../incidents/incidents.ts';
import { isLostInstance } from '../incidents/states/availability.ts';
import { isCriticalAlert, isMajor, isUrgent, mayBeWanted } from '../incidents/urgency.ts';
import type { Verdict } from '../incidents/verdict.ts';
import { isOutage } from '../text/clauses.ts';
import type { BootQueue } from './boot-queue.ts';

/* A trigger is a finding because of which an incident is broken. It begins an outage if it lasts. */

/** A broken incident, with what decides about its outage. */
export interface BrokenIncident {
  readonly incident: Incident;
  /** The group in which the web UI shows the incident. */
  readonly group: Incident;
  readonly isGroupCritical: boolean;
  /** Major triggers first, and then causes before effects. */
  readonly triggers: readonly DatedFinding[];
  /** A user may have stopped the instances, which have their own alerts, or they are in the boot queue. */
  readonly beginsNoOutage: boolean;
  /** The server is about to start the instances, so nothing notifies. */
  readonly isInBootQueue: boolean;
}

/** A trigger is identified by its thing, because its check can change. Two checks report a lost quorum, with different things and the same words. */
export const keysOf = ({ affectsAll, brief, thing }: DatedFinding): readonly string[] =>
  affectsAll && brief ? [thing, brief] : [thing];

/** Whether the next round of a probe decides the urgency. A warning would then be followed by a second message. */
export function awaitsProbe({ incident, isGroupCritical }: BrokenIncident, input: CheckInput): boolean {
  const lost = incident.losses.find(isLostInstance);
  if (isGroupCritical || !lost) return false;
  return listProbes(input).some(
    ({ instances, passedAtMs = 0 }) =>
      passedAtMs <= incident.sinceMs && instances.map(instanceName).includes(lost.name),
  );
}

export function listBrokenIncidents({ groups, incidents }: Verdict, queue: BootQueue): readonly BrokenIncident[] {
  const groupsByFinding = new Map<DatedFinding, Pick<BrokenIncident, 'group' | 'isGroupCritical'>>();
  for (const group of groups.filter(({ state }) => state === 'broken')) {
    const entry = { group, isGroupCritical: isUrgent(group) };
    for (const finding of group.findings) groupsByFinding.set(finding, entry);
  }
  const brokenIncidents: BrokenIncident[] = [];
  for (const incident of incidents) {
    const entry = groupsByFinding.get(incident.cause);
    if (!entry) continue;
    const triggers = listTriggers(incident);
    const isInBootQueue = incident.causes.every((cause) => queue.get(cause) === 'waiting');
    const mayBeRequested = (cause: DatedFinding) => mayBeWanted(cause) && queue.get(cause) !== 'overdue';
    const beginsNoOutage = isInBootQueue || (incident.causes.every(mayBeRequested) && !triggers.some(isMajor));
    brokenIncidents.push({ ...entry, incident, triggers, beginsNoOutage, isInBootQueue });
  }
  return brokenIncidents;
}

function listTriggers({ causes, findings, losses }: Incident): readonly DatedFinding[] {
  const cutting = new Set(losses.filter(isLostInstance).flatMap(({ faults = [] }) => faults));
  const roots = new Set(causes);
  const rankOf = (trigger: DatedFinding) => (isMajor(trigger) ? 0 : 2) + (roots.has(trigger) ? 0 : 1);
  return findings
    .filter((finding) => isOutage(finding) || finding.silence || cutting.has(finding))
    .toSorted((a, b) => rankOf(a) - rankOf(b) || (a.thing < b.thing ? -1 : 1));
}

/** The findings that become triggers when their checks stop waiting. None during a new stop, which may be their cause. */
export function listUnconfirmedTriggers(findings: readonly DatedFinding[]): readonly DatedFinding[] {
  const waiting = findings.filter(({ ifConfirmed }) => ifConfirmed?.state === 'broken');
  return waiting.some(({ mayBeRequested }) => mayBeRequested) ? [] : waiting;
}

/**
 * The findings that may be triggers once a server has been read, or OVN after the loss of a server. Their timers run
 * meanwhile, so that this wait delays no outage.
 */
export function listUndecidedTriggers(
  findings: readonly DatedFinding[],
  { facts }: CheckInput,
): readonly DatedFinding[] {
  const hosts = new Set([...movingGateways(facts)].map(({ active }) => thingId('server', active?.member ?? '')));
  const mayCutGateway = ({ cause, subject, thing }: DatedFinding) =>
    hosts.has(subject.kind === 'tunnel' && cause ? cause.thing : thing);
  return findings.filter(
    (finding) =>
      (finding.ifConfirmed ?? finding).state !== 'unknown' && (finding.wait?.forServer || mayCutGateway(finding)),
  );
}

/** The trigger whose delay applies to this trigger. A delay for a lesser fault does not hold back a major effect. */
export function leaderOf(trigger: DatedFinding, { triggers: [first = trigger] }: BrokenIncident): DatedFinding {
  return isMajor(trigger) && !first.silence ? trigger : first;
}

/** Returns a function that looks up the delay that `limits` sets for the most severe alerts of a trigger. */
export function indexDelays(all: readonly DatedFinding[], input: CheckInput) {
  const { limits } = input;
  const alerts = new Map<string, string[]>();
  for (const { fault, findings } of selectSeries(all, input).values())
    for (const key of findings.flatMap(keysOf)) alerts.getOrInsert(key, []).push(fault.name);
  return (trigger: DatedFinding): number | undefined => {
    const all = keysOf(trigger).flatMap((key) => alerts.get(key) ?? []);
    const worst = all.some(isCriticalAlert) ? all.filter(isCriticalAlert) : [trigger.check];
    const delays = worst.filter(limits.hasOwnDelay).map(limits.delayMsOf);
    return delays.length > 0 ? Math.min(...delays) : undefined;
  };
}
