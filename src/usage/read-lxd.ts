import type { FactsView } from '../engine/insight.ts';
import type { Snapshot } from '../engine/snapshot.ts';
import { instanceName, instancesByName } from '../model/instances/index-of-instances.ts';
import { rootDisks } from '../model/instances/instance-disks.ts';
import { instanceUsages, serverCpuTime } from '../model/instances/usage.ts';
import { currentNodeFacts } from '../model/members/hosts.ts';
import { spaceOfPool } from '../model/storage/storage-pools.ts';
import { listVolumes } from '../model/storage/volumes.ts';
import type { LxdFacts, UsageCounter } from '../sources/lxd/facts.ts';
import type { Measure } from './measures.ts';
import { readHost } from './read-host.ts';
import { byFirst, byPair, type Recording, recordCounters, recordGauges } from './recording.ts';
import { sumSamples } from './samples.ts';

/** For LXD and Incus. Each target has only some of these families. */
export function readLxd(snapshot: Snapshot, recording: Recording, facts: FactsView): void {
  readInstances(snapshot, recording, facts);
  readServer(snapshot, recording, facts);
  const { source } = snapshot;
  const ofLinks = (family: string) => sumSamples(snapshot, `${source}_link_${family}`, ['member', 'device'], byPair);
  recordCounters(recording, 'linkReceive', ofLinks('receive_bytes_total'));
  recordCounters(recording, 'linkSend', ofLinks('transmit_bytes_total'));
  const ofPools = (family: string) =>
    sumSamples(snapshot, `${source}_storage_pool_${family}`, ['pool', 'member'], (labels) =>
      labels[1] ? byPair(labels) : byFirst(labels),
    );
  const { poolUse = [] } = snapshot.facts as Partial<LxdFacts>;
  const spaces = new Map(
    poolUse.map((pool) => [[pool.name, pool.member].filter(Boolean).join('/'), spaceOfPool(facts, pool)]),
  );
  for (const [id, { total }] of ofPools('used_bytes'))
    recording.gauge('poolUsed', id, spaces.get(id)?.usedBytes ?? total);
  for (const [id, { total }] of ofPools('size_bytes'))
    recording.gauge('poolSize', id, spaces.get(id)?.sizeBytes ?? total);
}

/** The values of node_exporter take precedence. */
function readServer(snapshot: Snapshot, recording: Recording, facts: FactsView): void {
  const { source, target } = snapshot;
  readHost(snapshot, recording, facts);
  const cpu = serverCpuTime(facts, target);
  if (cpu?.scope === 'instances')
    recording.counter('serverCpu', target, { total: cpu.busySeconds / cpu.cpus, parts: cpu.cpus });
  if (currentNodeFacts(facts, target).hostLoad !== undefined) return;
  const loads = sumSamples(snapshot, `${source}_cluster_member_load_average`, ['member', 'window'], (labels) =>
    labels[1] === '1m' ? labels[0] : undefined,
  );
  recordGauges(recording, 'serverLoad', loads);
}

function readInstances(snapshot: Snapshot, recording: Recording, facts: FactsView): void {
  for (const reported of (snapshot.facts as Partial<LxdFacts>).instanceUsage ?? []) {
    const id = instanceName(reported);
    const { member, usage } = instanceUsages(facts).get(id) ?? {};
    if (!usage || member !== snapshot.target) continue;
    const startedAtMs = 1000 * (instancesByName(facts).get(id)?.lastUsedAt ?? 0);
    const count = (measure: Measure, counter: UsageCounter) => {
      const total = usage[counter];
      if (total === undefined) return;
      recording.counter(measure, id, { total, parts: 1 });
      recording.increase(measure, id, { steady: total, total: usage.sinceStart?.[counter] ?? total }, startedAtMs);
    };
    count('instanceCpu', 'cpuSeconds');
    count('instanceReceive', 'receivedBytes');
    count('instanceSend', 'sentBytes');
    count('instanceRead', 'readBytes');
    count('instanceWrite', 'writtenBytes');
    recording.gauge('instanceMemory', id, usage.memoryBytes);
  }
}

/** Needs the facts of all targets: the members report file systems, and the list of instances has the devices. */
export function recordVolumes(facts: FactsView, recording: Recording): void {
  // The allocated blocks of a stopped virtual machine must not continue the series of its file system.
  const volumes = listVolumes(facts).filter(({ isUpperBound, kind }) => !isUpperBound || kind === 'custom');
  for (const { id, usedBytes } of volumes) recording.gauge('volumeUsed', id, usedBytes);
  for (const [id, { sizeBytes, usedBytes }] of rootDisks(facts)) {
    recording.gauge('instanceDiskUsed', id, usedBytes);
    recording.gauge('instanceDiskSize', id, sizeBytes);
  }
}
