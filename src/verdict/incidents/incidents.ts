import {
  affectsState,
  type DatedFinding,
  findingKey,
  rankOf,
  type VerdictState,
  worst,
} from '../../checks/framework/finding.ts';
import type { ClusterPart } from '../../engine/cluster-part.ts';
import { idsOfWholes } from '../../model/things.ts';
import { timing } from '../../model/timing.ts';
import { faultKey } from '../text/clauses.ts';
import { type Description, describeIncident, type IncidentParts } from '../text/description.ts';
import { type Availability, isLostInstance } from './states/availability.ts';
import { pages } from './urgency.ts';

/** A finding without a cause, or equal ones that have caused one outage, together with all that follows from them. */
export interface Incident extends IncidentParts, Description {
  /** The key of `cause`. */
  readonly key: string;
  /** The first of `causes`. */
  readonly cause: DatedFinding;
  /** The causes and the effects, the worst first. */
  readonly findings: readonly DatedFinding[];
  /** The worst state of its findings, and `broken` if an instance is down. */
  readonly state: VerdictState;
  /** A planned absence that has no outage among its effects. */
  readonly isMaintenance: boolean;
  /** Set if all its findings are accepted: the earliest end of their acceptances. */
  readonly acceptedUntilMs?: number | undefined;
  /** For unreachable services without a cause: an incident that began with them, and may be related. `groupIncidents` sets it. */
  readonly coincident?: Incident | undefined;
}

/**
 * The incidents of some findings: first those that page, and then the worst. A finding whose cause is not among them is a cause itself.
 * @param isSelected by default, those that affect the state
 */
export function listIncidents(
  findings: readonly DatedFinding[],
  availability: readonly Availability[] = [],
  isSelected = affectsState,
): readonly Incident[] {
  const faults = findings.filter(isSelected);
  const byKey = new Map(faults.map((fault) => [fault.key, fault]));
  const rootOf = (finding: DatedFinding) => (finding.cause && byKey.get(findingKey(finding.cause))) ?? finding;
  const firstOf = joinEqualCauses(faults, rootOf);
  const losses = new Map<DatedFinding, Availability[]>();
  for (const loss of availability) {
    const causes = loss.faults?.filter(isSelected).map((fault) => firstOf(rootOf(fault)));
    for (const cause of new Set(causes)) losses.getOrInsert(cause, []).push(loss);
  }
  const incidents: Incident[] = [];
  for (const [cause, ofIncident] of Map.groupBy(faults, (fault) => firstOf(rootOf(fault)))) {
    const others = ofIncident.filter((fault) => fault !== cause && rootOf(fault) === fault);
    incidents.push(toIncident([cause, ...others], ofIncident, losses.get(cause) ?? []));
  }
  return pagesFirst(incidents.sort(worstIncidentFirst));
}

/**
 * An outage has one `cause`, but can have needed several equal faults, such as all sessions with providers. Returns a
 * function that maps each of those to the same one.
 */
function joinEqualCauses(
  faults: readonly DatedFinding[],
  rootOf: (finding: DatedFinding) => DatedFinding,
): (root: DatedFinding) => DatedFinding {
  const byThing = Map.groupBy(faults, ({ thing }) => thing);
  const about = (things: readonly string[] = []) => things.flatMap((thing) => byThing.get(thing) ?? []);
  const joined = new Map<DatedFinding, DatedFinding>();
  const firstOf = (root: DatedFinding): DatedFinding => {
    const other = joined.get(root);
    return other ? firstOf(other) : root;
  };
  for (const outage of faults.filter((fault) => fault.state === 'broken' && rootOf(fault) !== fault)) {
    const first = firstOf(rootOf(outage));
    const absent = about(outage.dependsOn).filter(({ isOutOfService }) => isOutOfService);
    for (const candidate of [...absent, ...about(outage.possibleCauses)]) {
      const other = firstOf(rootOf(candidate));
      if (other !== first && faultKey(other) === faultKey(first)) joined.set(other, first);
    }
  }
  const roots = faults.filter((fault) => joinsWithoutEffect(fault) && firstOf(rootOf(fault)) === fault);
  for (const [first, ...others] of Map.groupBy(roots, (fault) => `${fault.cuts} ${faultKey(fault)}`).values())
    for (const other of others) joined.set(other, first as DatedFinding);
  return firstOf;
}

/**
 * Equal faults that belong together even if no outage follows from them: those that cut the same step, such as the
 * virtual routers of both address families, and the BGP sessions of a host that has none left.
 */
const joinsWithoutEffect = ({ brief, check, cuts, state }: DatedFinding): boolean =>
  (state === 'broken' && cuts !== undefined) || (check === 'BgpSessionDown' && brief !== undefined);

function toIncident(
  causes: IncidentParts['causes'],
  ofIncident: readonly DatedFinding[],
  losses: readonly Availability[],
): Incident {
  const [cause] = causes;
  const findings = ofIncident.toSorted(worstFirst);
  const roots = new Set(causes);
  const parts = { causes, effects: findings.filter((finding) => !roots.has(finding)), losses };
  const ofCluster = findings.filter(({ part }) => part !== 'watching');
  const isOutage = losses.some(isLostInstance);
  const acceptedUntilMs = findings.reduce((until, finding) => Math.min(until, finding.acceptedUntilMs ?? 0), Infinity);
  return {
    key: cause.key,
    cause,
    findings,
    state: isOutage ? 'broken' : worst((ofCluster.length > 0 ? ofCluster : findings).map(({ state }) => state)),
    isMaintenance: !isOutage && findings.every(({ isMaintenance }) => isMaintenance),
    acceptedUntilMs: acceptedUntilMs || undefined,
    ...parts,
    ...describeIncident(parts),
  };
}

/** Clients have lost something, or no server can tell whether they have. */
export const isOutageIncident = ({ findings, state }: Incident): boolean =>
  state === 'broken' || findings.some(({ silence }) => silence);

/** Describes several incidents as one. Causes of another kind than the first count as effects. @param incidents the worst first */
export function mergeIncidents(incidents: readonly Incident[]): Incident {
  const [first] = incidents as readonly [Incident];
  if (incidents.length === 1) return first;
  const others = incidents
    .flatMap(({ causes }) => causes)
    .filter((cause) => cause !== first.cause && faultKey(cause) === faultKey(first.cause));
  const findings = incidents.flatMap((incident) => incident.findings);
  return toIncident([first.cause, ...others], findings, [...new Set(incidents.flatMap(({ losses }) => losses))]);
}

/** Up to this many incidents without a plural are shown one by one. */
const MAX_SIMILAR = 2;

/** What a reader sees: the same fault of several things takes one clause, card, row or task. */
export function groupIncidents(incidents: readonly Incident[]): readonly Incident[] {
  const byFault = Map.groupBy(incidents, ({ acceptedUntilMs, cause, state }) =>
    [state, cause.work?.thing, acceptedUntilMs, faultKey(cause)].join(' '),
  );
  const merged = [...byFault.values()].flatMap((similar) => {
    if (similar.length > MAX_SIMILAR) return mergeIncidents(similar);
    return [...Map.groupBy(similar, ({ cause }) => cause.brief ?? cause.plural ?? cause.text).values()].map(
      mergeIncidents,
    );
  });
  // Two instances page together, although each alone would not.
  const groups = pagesFirst(merged);
  return groups.map((group) =>
    isUnexplained(group) ? { ...group, coincident: findCoincident(group, groups) } : group,
  );
}

/** A service that refuses or answers has been reached, so a fault on the way doesn't explain its failure. */
const isUnexplained = ({ cause, state }: Incident): boolean =>
  state === 'broken' && cause.subject.kind === 'probe' && cause.timeout !== undefined;

const partsOnTheWay: readonly ClusterPart[] = ['network', 'routing', 'members', 'storage'];

/** The worst incident that began with unreachable services, and concerns their instances or the way to them. */
function findCoincident({ causes, sinceMs }: Incident, all: readonly Incident[]): Incident | undefined {
  const instances = new Set(causes.flatMap(({ affects = [] }) => affects.map(({ thing }) => thing)));
  const mayBeRelated = ({ part, subject }: DatedFinding) =>
    partsOnTheWay.includes(part) || idsOfWholes(subject).some((id) => instances.has(id));
  return all.find(
    ({ cause, findings, sinceMs: otherMs }) =>
      cause.subject.kind !== 'probe' &&
      !cause.awaitsFirstRead &&
      !cause.isUnconfirmed &&
      findings.some(mayBeRelated) &&
      otherMs > sinceMs - timing.incident.effectLead &&
      otherMs < sinceMs + timing.finding.sameEvent,
  );
}

/** Keeps the order otherwise. The faults of rackwatch itself stay behind those of the cluster. */
function pagesFirst(incidents: readonly Incident[]): readonly Incident[] {
  const paging = new Set(incidents.filter((incident) => isOfCluster(incident) && pages(incident)));
  return [...paging, ...incidents.filter((incident) => !paging.has(incident))];
}

export const isOfCluster = ({ findings }: Incident): boolean => findings.some(({ part }) => part !== 'watching');

function worstIncidentFirst(a: Incident, b: Incident): number {
  const [worstOfA = a.cause] = a.findings;
  const [worstOfB = b.cause] = b.findings;
  return (
    Number(worstOfA.part === 'watching') - Number(worstOfB.part === 'watching') ||
    rankOf(a.state) - rankOf(b.state) ||
    Number(a.isMaintenance) - Number(b.isMaintenance) ||
    byReach(worstOfA, worstOfB) ||
    b.effects.length - a.effects.length ||
    b.sinceMs - a.sinceMs
  );
}

/** Parts by how directly clients notice a fault in them. */
const partsByReach: readonly ClusterPart[] = [
  ...(['instances', 'storage', 'routing', 'network'] as const),
  ...(['services', 'members', 'hardware', 'watching'] as const),
];

const byReach = (a: DatedFinding, b: DatedFinding): number =>
  Number(b.affectsAll ?? false) - Number(a.affectsAll ?? false) ||
  partsByReach.indexOf(a.part) - partsByReach.indexOf(b.part);

/** Faults of the cluster before those of rackwatch, then by state, then by how many clients they affect. */
const worstFirst = (a: DatedFinding, b: DatedFinding): number =>
  Number(a.part === 'watching') - Number(b.part === 'watching') || rankOf(a.state) - rankOf(b.state) || byReach(a, b);
