import { defineInsight } from '../engine/insight.ts';
import { type Emit, emitState, gauge } from '../engine/metric.ts';
import { type ClusterView, viewCluster } from '../model/cluster-view.ts';
import { type Phase, phaseOf, phases, startTimeOf } from '../model/members/maintenance.ts';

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
