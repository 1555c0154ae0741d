import { readFamily, type Sample } from '../../../engine/text/read-family.ts';
import type { MemoryFacts, ProcessCount } from '../facts.ts';
import type { DiskFacts } from '../limit-facts.ts';
import { IGNORED_FILESYSTEM_DEVICES, IGNORED_FILESYSTEM_TYPES, PROCESS_MEMORY_FIELDS } from '../native-values.ts';

const BROKEN_DEVICE = '\n",fstype="';

/** The server takes the name of a loop device's file from sysfs, with its line feed, and does not escape it. */
export const repairDeviceNames = (text: Buffer): Buffer =>
  text.includes(BROKEN_DEVICE)
    ? Buffer.from(text.toString('latin1').replaceAll(BROKEN_DEVICE, BROKEN_DEVICE.slice(1)), 'latin1')
    : text;

const isMachine = ({ labels }: Sample): boolean => labels.get('type') === 'virtual-machine';

/** Whether the agent of each virtual machine has answered, by `PROJECT/NAME`. If not, the values that need it are 0. */
export function readAgents(text: Buffer, metricPrefix: string): ReadonlyMap<string, boolean> {
  const agents = new Map<string, boolean>();
  if (!text.includes('type="virtual-machine"')) return agents;
  for (const family of ['procs_total', 'memory_Cached_bytes'])
    for (const { name, project, value } of [...readSamples(text, metricPrefix + family).values()].filter(isMachine))
      agents.set(`${project}/${name}`, value > 0 || agents.get(`${project}/${name}`) === true);
  return agents;
}

/** Memory usage of running instances, from `/1.0/metrics` of their member. Omits instances with missing values. */
export function readInstanceMemory(
  text: Buffer,
  metricPrefix: string,
  agents = readAgents(text, metricPrefix),
): MemoryFacts[] {
  const readField = (field: string) => readSamples(text, `${metricPrefix}memory_${field}_bytes`);
  const [free, cached, shared] = ['MemFree', 'Cached', 'Shmem'].map(readField);
  const pageLists = PROCESS_MEMORY_FIELDS.map(readField);
  const available = agents.size > 0 ? readField('MemAvailable') : undefined;
  return [...readField('MemTotal')].flatMap(([key, { name, project, value: total }]) => {
    const findValue = (values?: ReturnType<typeof readField>) => values?.get(key)?.value ?? Number.NaN;
    const hasAgent = agents.get(`${project}/${name}`);
    if (hasAgent !== undefined) {
      // The kernel of the guest can also free its buffers and most of its slabs.
      const bytes = total - findValue(available);
      return hasAgent && total > 0 && bytes >= 0 ? [{ project, name, bytes, totalBytes: total }] : [];
    }
    const used = total - findValue(free);
    // Cached memory includes shared memory, which is in use.
    const cache = Math.max(0, findValue(cached) - findValue(shared));
    // If the kernel does not report the cache, Incus reports more free than total memory. The usage is then unknown.
    if (!(used >= 0 && cache >= 0)) return [];
    const withKernel = Math.max(0, used - cache);
    const ofProcesses = pageLists.reduce((sum, list) => sum + findValue(list), 0);
    return ofProcesses > 0 && ofProcesses < withKernel
      ? [{ project, name, bytes: ofProcesses, kernelBytes: withKernel - ofProcesses, totalBytes: total }]
      : [{ project, name, bytes: withKernel, totalBytes: total }];
  });
}

/** `MemTotal` minus `MemAvailable` by `PROJECT/NAME`, for the instances that do not report their page cache. */
export function readUnavailableMemory(text: Buffer, metricPrefix: string): ReadonlyMap<string, number> {
  const available = readSamples(text, `${metricPrefix}memory_MemAvailable_bytes`);
  const unavailable = new Map<string, number>();
  for (const [key, { name, project, value: total }] of readSamples(text, `${metricPrefix}memory_MemTotal_bytes`)) {
    const bytes = total - (available.get(key)?.value ?? Number.NaN);
    if (bytes >= 0) unavailable.set(`${project}/${name}`, bytes);
  }
  return unavailable;
}

/** `PROJECT/NAME` of the containers without a memory controller. Incus takes their usage as -1, so more than all is free. */
export function listWithoutMemoryCgroup(text: Buffer, metricPrefix: string): readonly string[] {
  // It then also reports -1 kills.
  if (!text.includes('} -1\n')) return [];
  const free = readSamples(text, `${metricPrefix}memory_MemFree_bytes`);
  return [...readSamples(text, `${metricPrefix}memory_MemTotal_bytes`)]
    .filter(([key, total]) => !isMachine(total) && (free.get(key)?.value ?? 0) > total.value)
    .map(([, { name, project }]) => `${project}/${name}`);
}

/** The processes and threads of each running container. */
export const readProcessCounts = (text: Buffer, metricPrefix: string): ProcessCount[] =>
  [...readSamples(text, `${metricPrefix}procs_total`).values()]
    .filter((sample) => sample.value > 0 && !isMachine(sample))
    .map(({ name, project, value: count }) => ({ project, name, count }));

/** A CPU time that grows while an instance is active, by `PROJECT/NAME`. */
export function readInstanceCpuSeconds(text: Buffer, metricPrefix: string): ReadonlyMap<string, number> {
  const samples = readSamples(text, `${metricPrefix}cpu_seconds_total`);
  const seconds = new Map<string, number>();
  for (const { labels, name, project, value } of samples.values()) {
    const key = `${project}/${name}`;
    // Whole milliseconds, so that the sum does not depend on the order of the samples.
    const totalMs = Math.round(1000 * value) + Math.round(1000 * (seconds.get(key) ?? 0));
    // Without an agent, the user time of a virtual machine can fall.
    if (labels.get('mode') !== (isMachine({ labels, value }) ? 'user' : 'idle')) seconds.set(key, totalMs / 1000);
  }
  return seconds;
}

const ignoredTypes = new RegExp(`^(${IGNORED_FILESYSTEM_TYPES})$`);
const ignoredDevices = new RegExp(`^(${IGNORED_FILESYSTEM_DEVICES})$`);

export const isIgnoredFilesystem = (type = '', device = ''): boolean =>
  ignoredTypes.test(type) || ignoredDevices.test(device);

/**
 * File systems of running instances, from `/1.0/metrics` of their member. Omits those of a whole dir or btrfs pool,
 * which LXD reports for a root disk with an empty `device`, and again for each volume of that pool with its name.
 */
export function readInstanceFilesystems(text: Buffer, metricPrefix: string): DiskFacts[] {
  const available = readSamples(text, `${metricPrefix}filesystem_avail_bytes`);
  const sizes = readSamples(text, `${metricPrefix}filesystem_size_bytes`);
  const identify = ({ labels, name, project, value }: InstanceSample) =>
    `${project}/${name} ${labels.get('fstype')} ${value}`;
  const pools = new Set([...sizes.values()].filter(({ labels }) => !labels.get('device')).map(identify));
  return [...sizes].flatMap(([key, sample]) => {
    const { labels, name, project, value: sizeBytes } = sample;
    const free = available.get(key)?.value;
    const isIgnored = isIgnoredFilesystem(labels.get('fstype'), labels.get('device')) || pools.has(identify(sample));
    if (free === undefined || sizeBytes === 0 || isIgnored) return [];
    const mountOrDevice = labels.get('mountpoint') ?? '';
    const usedBytes = Math.max(0, sizeBytes - free);
    const disk: DiskFacts = {
      project,
      name,
      mountOrDevice,
      isRoot: /^(\/|C:)$/.test(mountOrDevice),
      usedBytes,
      sizeBytes,
    };
    return labels.get('fstype') === 'zfs' ? { ...disk, isDataset: true } : disk;
  });
}

interface InstanceSample extends Sample {
  readonly project: string;
  readonly name: string;
}

/** The samples of instances in a family, keyed by their labels. */
function readSamples(text: Buffer, family: string): ReadonlyMap<string, InstanceSample> {
  const samples = new Map<string, InstanceSample>();
  for (const { labels, value } of readFamily(text, family)) {
    const [project, name] = [labels.get('project'), labels.get('name')];
    if (project !== undefined && name !== undefined)
      samples.set(JSON.stringify([...labels]), { labels, project, name, value });
  }
  return samples;
}
