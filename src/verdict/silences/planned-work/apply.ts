import { asConfirmed } from '../../../checks/confirmation.ts';
import { type DatedFinding, findingKey } from '../../../checks/finding.ts';
import { type Availability, isLostInstance } from '../../incidents/states/availability.ts';
import type { PlannedWork } from './work.ts';
import type { Reach } from './work-scope.ts';

export interface Judged {
  readonly findings: readonly DatedFinding[];
  readonly availability: readonly Availability[];
}

/** Turns the faults that planned work covers into a maintenance. See "Planned work" in docs/detection.md. */
export function applyPlannedWork(reach: Reach, judged: Judged, previous: readonly DatedFinding[]): Judged {
  const workOf = prepareCover(reach, judged, previous);
  const covered = new Map<unknown, DatedFinding>();
  for (const finding of judged.findings) {
    const work = workOf(finding);
    if (work) covered.set(finding, asMaintenance(finding, work));
  }
  const replace = (finding: DatedFinding) => covered.get(finding) ?? finding;
  const availability = judged.availability.map((one): Availability => {
    if (!one.faults?.some((fault) => covered.has(fault))) return one;
    const others = one.faults.filter((fault) => !covered.has(fault));
    if (one.condition !== 'down') return { ...one, faults: one.faults.map(replace) };
    if (others.length > 0) return { ...one, faults: others };
    return { ...one, condition: 'planned', faults: one.faults.map(replace), cuts: [] };
  });
  return { findings: judged.findings.map(replace), availability };
}

function prepareCover(reach: Reach, { availability, findings }: Judged, previous: readonly DatedFinding[]) {
  const lostElsewhere = availability.filter((one) => isLostInstance(one) && !reach.ofInstance(one.name));
  const harmful = new Set(lostElsewhere.flatMap(({ faults = [] }) => faults));
  const byKey = new Map(findings.map((finding) => [finding.key, finding]));
  const coveredBefore = new Map(previous.map(({ key, work }) => [key, work?.thing]));
  const workOf = (finding: DatedFinding, cause?: DatedFinding): PlannedWork | undefined => {
    if (harmful.has(finding)) return undefined;
    const own = reach.ofFinding(finding);
    if (own) return own;
    if (asConfirmed(finding).state === 'broken') return cause && workOf(cause) && reach.ofAllServers;
    // An effect can outlast its cause, as the recovery of Ceph does.
    return cause ? workOf(cause) : reach.ofThing(coveredBefore.get(finding.key) ?? '');
  };
  return (finding: DatedFinding) =>
    finding.isPending ? undefined : workOf(finding, finding.cause && byKey.get(findingKey(finding.cause)));
}

function asMaintenance(finding: DatedFinding, { thing, untilMs }: PlannedWork): DatedFinding {
  const { isMaintenance, state } = finding;
  const work = { thing, untilMs, state, isMaintenance };
  return { ...finding, work, isMaintenance: true, state: state === 'broken' ? 'degraded' : state };
}

/** The finding with the state that it has without planned work. Checks, acceptances and preflight need that. */
export function unplanned(finding: DatedFinding): DatedFinding {
  if (!finding.work) return finding;
  const { isMaintenance: _, ...rest } = finding;
  const { isMaintenance, state } = finding.work;
  return isMaintenance ? { ...finding, state } : { ...rest, state };
}
