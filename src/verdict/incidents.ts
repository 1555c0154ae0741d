import { affectsState, type DatedFinding, findingKey, rankOf, stateOf, type VerdictState } from '../checks/finding.ts';
import type { ClusterPart } from '../engine/cluster-part.ts';
import { groupBy } from '../engine/list-at.ts';
import { describeIncident } from './describe.ts';

/** A finding without a cause, together with the findings that it explains. */
export interface Incident {
  /** The key of `cause`. */
  readonly key: string;
  readonly cause: DatedFinding;
  /** The worst first, see `worstFirst`. */
  readonly effects: readonly DatedFinding[];
  /** The worst state of the cause and its effects. */
  readonly state: VerdictState;
  /** A planned absence that has no outage among its effects. */
  readonly isMaintenance: boolean;
  /** The cause and its worst effect, without a full stop: `langara is powered off, and 19 instances are down`. */
  readonly title: string;
  /** The second half of `title`. Absent if no effect adds to the cause. */
  readonly worstEffect?: string;
  /** Start of the first of its findings, in milliseconds since the epoch. */
  readonly sinceMs: number;
}

/** The incidents of the findings that affect the state, the worst first. A finding whose cause is not among them is a cause itself. */
export function listIncidents(findings: readonly DatedFinding[]): readonly Incident[] {
  const faults = findings.filter(affectsState);
  const keys = new Set(faults.map(({ key }) => key));
  const rootKey = ({ cause, key }: DatedFinding) => (cause && keys.has(findingKey(cause)) ? findingKey(cause) : key);
  const byRoot = groupBy(faults.toSorted(worstFirst), rootKey);
  return faults
    .filter((finding) => rootKey(finding) === finding.key)
    .map((cause) => {
      const all = byRoot.get(cause.key) ?? [];
      return { incident: toIncident(cause, all), worst: all[0] ?? cause };
    })
    .toSorted(
      (a, b) =>
        Number(a.worst.part === 'watching') - Number(b.worst.part === 'watching') ||
        rankOf(a.worst.state) - rankOf(b.worst.state) ||
        Number(a.incident.isMaintenance) - Number(b.incident.isMaintenance) ||
        byReach(a.worst, b.worst) ||
        b.incident.effects.length - a.incident.effects.length ||
        b.incident.sinceMs - a.incident.sinceMs,
    )
    .map(({ incident }) => incident);
}

function toIncident(cause: DatedFinding, all: readonly DatedFinding[]): Incident {
  const effects = all.filter((finding) => finding !== cause);
  const ofCluster = all.filter(({ part }) => part !== 'watching');
  return {
    key: cause.key,
    cause,
    effects,
    state: stateOf(ofCluster.length > 0 ? ofCluster : all),
    isMaintenance: all.every(({ isMaintenance }) => isMaintenance),
    ...describeIncident([cause], effects),
    sinceMs: effects.reduce((first, { sinceMs }) => Math.min(first, sinceMs), cause.sinceMs),
  };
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
