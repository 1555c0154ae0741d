import type { FactsView } from '../engine/insight.ts';
import type { Snapshot } from '../engine/snapshot.ts';
import { devicesOf, fastestFan, hottestCelsius } from '../model/hardware/sensors/sensors.ts';
import { hostMemories } from '../model/members/host-memory.ts';
import { currentNodeFacts, distinctFilesystems, nodesByMember } from '../model/members/hosts.ts';
import type { Recording } from './recording.ts';

/** Needs the facts of all targets, because the server stands in for node_exporter. */
export function recordHostMemories(facts: FactsView, recording: Recording): void {
  for (const { member, usedBytes } of hostMemories(facts).values()) recording.gauge('serverMemory', member, usedBytes);
}

/** The values of node_exporter, if this snapshot is the one that has them for its member. */
export function readHost({ source, target: member }: Snapshot, recording: Recording, facts: FactsView): void {
  const node = nodesByMember(facts).get(member);
  if (node?.source !== source) return;
  const { hostCpu: cpu, hostLoad } = currentNodeFacts(facts, member);
  if (cpu) recording.counter('serverCpu', member, { total: cpu.busySeconds, parts: cpu.cpus }, cpu.totalSeconds);
  recording.gauge('serverLoad', member, hostLoad);
  recording.gauge('serverTemperature', member, hottestCelsius(devicesOf(facts, member)));
  recording.gauge('serverFans', member, fastestFan(facts, member)?.value);
  if (node.oldLists?.includes('hostFilesystems')) return;
  for (const { availableBytes, mountpoint, sizeBytes } of distinctFilesystems(node.facts.hostFilesystems)) {
    recording.gauge('filesystemUsed', member + mountpoint, sizeBytes - availableBytes);
    recording.gauge('filesystemSize', member + mountpoint, sizeBytes);
  }
}
