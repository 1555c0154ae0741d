import { asConfirmed } from '../../../checks/framework/confirmation.ts';
import { type DatedFinding, findingKey } from '../../../checks/framework/finding.ts';
import { type Availability, isLostInstance } from '../../incidents/states/availability.ts';
import type { PlannedWork } from './work.ts';
import type { WorkScope } from './work-scope.ts';

export interface Judged {
  readonly findings: readonly DatedFinding[];
  readonly availability: readonly Availability[];
}

/** Turns the faults that planned work covers into a maintenance. See "Planned work" in docs/reference/acceptances.md. */
export function applyPlannedWork(workScope: WorkScope, judged: Judged, previous: readonly DatedFinding[]): Judged {
  const workOf = prepareCover(workScope, judged, previous);
  const covered = new Map<unknown, DatedFinding>();
  for (const finding of judged.findings) {
    const work = workOf(finding);
    if (work) covered.set(finding, asMaintenance(finding, work));
  }
  const replace = (finding: DatedFinding) => covered.get(finding) ?? finding;
  const availability = judged.availability.map((entry): Availability => {
    if (!entry.faults?.some((fault) => covered.has(fault))) return entry;
    const others = entry.faults.filter((fault) => !covered.has(fault));
    if (entry.condition !== 'down') return { ...entry, faults: entry.faults.map(replace) };
    if (others.length > 0) return { ...entry, faults: others };
    return { ...entry, condition: 'planned', faults: entry.faults.map(replace), cuts: [] };
  });
  return { findings: judged.findings.map(replace), availability };
}

function prepareCover(workScope: WorkScope, { availability, findings }: Judged, previous: readonly DatedFinding[]) {
  const lostElsewhere = availability.filter((entry) => isLostInstance(entry) && !workScope.ofInstance(entry.name));
  const harmful = new Set(lostElsewhere.flatMap(({ faults = [] }) => faults));
  const byKey = new Map(findings.map((finding) => [finding.key, finding]));
  const coveredBefore = new Map(previous.map(({ key, work }) => [key, work?.thing]));
  const workOf = (finding: DatedFinding, cause?: DatedFinding): PlannedWork | undefined => {
    if (harmful.has(finding)) return undefined;
    const directWork = workScope.ofFinding(finding);
    if (directWork) return directWork;
    if (asConfirmed(finding).state === 'broken') return cause && workOf(cause) && workScope.ofAllServers;
    // An effect can outlast its cause, as the recovery of Ceph does.
    return cause ? workOf(cause) : workScope.ofThing(coveredBefore.get(finding.key) ?? '');
  };
  return (finding: DatedFinding) =>
    finding.awaitsFirstRead ? undefined : workOf(finding, finding.cause && byKey.get(findingKey(finding.cause)));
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
