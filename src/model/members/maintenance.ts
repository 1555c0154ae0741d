import type { FactsView } from '../../engine/insight.ts';
import type { InstanceFacts, MemberFacts } from '../../sources/lxd/facts.ts';
import { type ClusterView, runningElsewhere, viewCluster } from '../cluster-view.ts';
import { oncePerView } from '../once-per-view.ts';
import { isHealed } from './healing.ts';

export const phases = ['evacuating', 'evacuated', 'restoring'] as const;
export type Phase = (typeof phases)[number];

/**
 * The phase according to LXD, which also reports healed members as evacuated. LXD shows a member as evacuated from the
 * start of the evacuation, and as online from the start of the restore. So the phase comes from LXD's operations, or
 * from the member states `evacuating` and `restoring` if the server has them.
 */
export function reportedPhase({ name, status }: MemberFacts, { maintenance }: ClusterView): Phase | undefined {
  const operation = maintenance?.find(({ member }) => member === name);
  return operation?.kind ?? phases.find((phase) => phase === status);
}

/** Returns undefined for an online member if LXD's operations are unreadable and LXD lacks the state `restoring`. */
export function phaseOf(member: MemberFacts, view: ClusterView): Phase | 'none' | undefined {
  const phase = reportedPhase(member, view);
  if (phase === 'evacuated') return phaseOfEvacuated(member, view);
  return phase ?? (view.maintenance ? 'none' : undefined);
}

/** Undefined if cluster healing may have evacuated the member: a failure must not mute alerts as maintenance does. */
function phaseOfEvacuated(member: MemberFacts, view: ClusterView): Phase | 'none' | undefined {
  const healed = isHealed(member, view);
  if (healed === undefined && view.healingAfterSeconds) return undefined;
  return healed ? 'none' : 'evacuated';
}

export function startTimeOf(member: string, view: ClusterView): number | undefined {
  const operation = view.maintenance?.find((candidate) => candidate.member === member);
  if (operation?.kind === 'evacuating') return operation.startedAt;
  const { seenAt, startedAt } = view.histories.get(member) ?? {};
  if (startedAt !== undefined) return startedAt;
  // A container restarts when it moves, so its start time is the time of the move. Virtual machines can move live.
  const moveTimes = runningElsewhere(member, view).flatMap(({ kind, lastUsedAt }) =>
    kind === 'container' && lastUsedAt !== undefined ? [lastUsedAt] : [],
  );
  const times = [seenAt, operation?.startedAt, ...moveTimes].filter((time) => time !== undefined);
  return times.length > 0 ? Math.min(...times) : undefined;
}

const changingMembers = oncePerView((facts): readonly string[] => {
  const view = viewCluster(facts);
  return (view.members ?? []).flatMap((member) =>
    ['evacuating', 'restoring'].includes(reportedPhase(member, view) ?? '') ? member.name : [],
  );
});

/** The member whose evacuation or restore may currently be stopping, moving or starting the instance. */
export const memberThatMoves = (facts: FactsView, { evacuateOrigin, member }: InstanceFacts): string | undefined =>
  changingMembers(facts).find((name) => name === member || name === evacuateOrigin);
