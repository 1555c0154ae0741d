import { defineInsight } from '../engine/insight.ts';
import { type Emit, emitState, gauge } from '../engine/metric.ts';
import { type ClusterView, runningElsewhere, viewCluster } from '../model/cluster-view.ts';
import type { MemberFacts } from '../sources/lxd/facts.ts';
import { isHealed } from './healing.ts';

const phases = ['evacuating', 'evacuated', 'restoring'] as const;
type Phase = (typeof phases)[number];

const inMaintenance = gauge('rackwatch_member_maintenance', {
  help: '1 if the member is in maintenance, from the start of its evacuation to the end of its restore.',
  labels: ['member'],
});
const maintenancePhase = gauge('rackwatch_member_maintenance_phase', {
  help: 'Phase of the maintenance of the member: 1 for the current phase, 0 for the others.',
  labels: ['member', 'phase'],
});
const maintenanceStart = gauge('rackwatch_member_maintenance_start_timestamp_seconds', {
  help: 'Start of the maintenance, in seconds since the epoch.',
  labels: ['member'],
});
const reachable = gauge('rackwatch_member_reachable', {
  help: '1 if rackwatch can reach the member.',
  labels: ['member'],
});

export const maintenance = defineInsight({
  name: 'maintenance',
  help: 'Members in maintenance: their phase, and whether they can be reached.',
  metrics: [inMaintenance, maintenancePhase, maintenanceStart, reachable],
  derive({ facts, emit }) {
    const view = viewCluster(facts);
    for (const member of view.members ?? []) {
      const isReachable = view.reachable.get(member.name);
      if (isReachable !== undefined) emit(reachable, { member: member.name }, isReachable ? 1 : 0);
      const phase = phaseOf(member, view);
      if (phase !== undefined) emitPhase(emit, member.name, phase, view);
    }
  },
});

function emitPhase(emit: Emit, member: string, phase: Phase | 'none', view: ClusterView): void {
  emit(inMaintenance, { member }, phase === 'none' ? 0 : 1);
  if (view.maintenance) emitState(emit, maintenancePhase, { member }, 'phase', phases, phase);
  const startedAt = phase === 'none' ? undefined : startTimeOf(member, view);
  if (startedAt !== undefined) emit(maintenanceStart, { member }, startedAt);
}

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
function phaseOf(member: MemberFacts, view: ClusterView): Phase | 'none' | undefined {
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

function startTimeOf(member: string, view: ClusterView): number | undefined {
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
