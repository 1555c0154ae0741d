import { defineInsight, type FactsView } from '../engine/insight.ts';
import { counter, type Emit, emitKnown, gauge } from '../engine/metric.ts';
import { instancesByName } from '../model/instances/index-of-instances.ts';
import { rootDisks } from '../model/instances/instance-disks.ts';
import { usableMemory } from '../model/instances/machines.ts';
import { instanceUsages, serverCpuTime } from '../model/instances/usage.ts';
import { hostSizes } from '../model/members/hosts.ts';

/** All families have the same labels, so that a query can divide one by another without `on`. */
const labels = ['project', 'name', 'member'] as const;

const instanceMetrics = {
  cpuTime: counter('rackwatch_instance_cpu_seconds_total', {
    help: 'CPU time that the instance has used.',
    labels,
  }),
  cpuLimit: gauge('rackwatch_instance_cpu_limit_cores', {
    help: 'CPU limit of the instance: the lower of `limits.cpu` and a hard `limits.cpu.allowance`.',
    labels,
  }),
  memoryUsed: gauge('rackwatch_instance_memory_used_bytes', {
    help: 'Memory that the instance uses, without caches.',
    labels,
  }),
  memoryLimit: gauge('rackwatch_instance_memory_limit_bytes', {
    help: 'Memory that the instance may use, if it has a limit.',
    labels,
  }),
  rootUsed: gauge('rackwatch_instance_root_disk_used_bytes', {
    help: "Used space of the instance's root disk.",
    labels,
  }),
  rootSize: gauge('rackwatch_instance_root_disk_size_bytes', {
    help: "Size or quota of the instance's root disk.",
    labels,
  }),
  received: counter('rackwatch_instance_network_receive_bytes_total', {
    help: 'Bytes that the instance has received, without the bridges and tunnels inside it.',
    labels,
  }),
  sent: counter('rackwatch_instance_network_transmit_bytes_total', {
    help: 'Bytes that the instance has sent, without the bridges and tunnels inside it.',
    labels,
  }),
  read: counter('rackwatch_instance_disk_read_bytes_total', {
    help: 'Bytes that the instance has read from its disks, counted once for stacked devices.',
    labels,
  }),
  written: counter('rackwatch_instance_disk_written_bytes_total', {
    help: 'Bytes that the instance has written to its disks, counted once for stacked devices.',
    labels,
  }),
};

const serverCpu = counter('rackwatch_member_cpu_seconds_total', {
  help: 'Used CPU time of the host (`scope="host"`), or without node_exporter, of its instances (`scope="instances"`).',
  labels: ['member', 'scope'],
});
const serverCpus = gauge('rackwatch_member_cpus', { help: 'Logical CPUs of the host.', labels: ['member'] });

export const usage = defineInsight({
  name: 'usage',
  help: 'CPU, memory, disk and network usage of each instance, and CPU usage of each server, as in the web UI.',
  metrics: [...Object.values(instanceMetrics), serverCpu, serverCpus],
  derive({ emit, facts }) {
    emitUsage(emit, facts);
    emitLimitsAndDisks(emit, facts);
    for (const { cpus, member } of hostSizes(facts).values()) {
      emit(serverCpus, { member }, cpus);
      const time = serverCpuTime(facts, member);
      if (time) emit(serverCpu, { member, scope: time.scope }, toMicroseconds(time.busySeconds));
    }
  },
});

/** A sum of many increases would otherwise be printed with 17 digits. */
const toMicroseconds = (seconds: number): number => Math.round(1e6 * seconds) / 1e6;

function emitUsage(emit: Emit, facts: FactsView): void {
  for (const { member, usage: values } of instanceUsages(facts).values()) {
    const instance = { project: values.project, name: values.name, member };
    if (values.cpuSeconds !== undefined) emit(instanceMetrics.cpuTime, instance, toMicroseconds(values.cpuSeconds));
    emitKnown(emit, instanceMetrics.memoryUsed, instance, values.memoryBytes);
    emitKnown(emit, instanceMetrics.received, instance, values.receivedBytes);
    emitKnown(emit, instanceMetrics.sent, instance, values.sentBytes);
    emitKnown(emit, instanceMetrics.read, instance, values.readBytes);
    emitKnown(emit, instanceMetrics.written, instance, values.writtenBytes);
  }
}

function emitLimitsAndDisks(emit: Emit, facts: FactsView): void {
  const instances = instancesByName(facts);
  // The list of instances can show a move earlier or later than the metrics of the members.
  const labelsOf = (id: string, { name, project }: { readonly project: string; readonly name: string }) => {
    const { member = '' } = instanceUsages(facts).get(id) ?? instances.get(id) ?? {};
    return { project, name, member };
  };
  for (const [id, instance] of instances) {
    const instanceLabels = labelsOf(id, instance);
    emitKnown(emit, instanceMetrics.cpuLimit, instanceLabels, instance.cpuLimit);
    emitKnown(emit, instanceMetrics.memoryLimit, instanceLabels, usableMemory(facts, instance));
  }
  for (const [id, disk] of rootDisks(facts)) {
    const instanceLabels = labelsOf(id, disk);
    // The allocated blocks of a stopped virtual machine include deleted data.
    if (!disk.isUpperBound) emit(instanceMetrics.rootUsed, instanceLabels, disk.usedBytes);
    emitKnown(emit, instanceMetrics.rootSize, instanceLabels, disk.sizeBytes);
  }
}
