import { readFamily } from '../../../engine/text/read-family.ts';
import type { MemoryFacts } from '../instance-facts.ts';
import { IDLE_CPU_MODES } from '../native-values.ts';
import type { LeftOut } from './instance-tally.ts';
import { readUnavailableMemory } from './native-facts.ts';

/** What `/1.0/metrics` says about the usage of one instance. The counters are by CPU and mode, or by device. */
export interface UsageReadings {
  readonly project: string;
  readonly name: string;
  /** True for a virtual machine whose agent has not answered. */
  readonly isFromQemu: boolean;
  /** True for a container whose root disk is a ZFS dataset. The kernel does not count its I/O. */
  isOnZfs: boolean;
  memoryBytes: number | undefined;
  readonly cpu: Map<string, number>;
  readonly received: Map<string, number>;
  readonly sent: Map<string, number>;
  readonly read: Map<string, number>;
  readonly written: Map<string, number>;
}

const idleModes: ReadonlySet<string | undefined> = new Set(IDLE_CPU_MODES.split('|'));

const deviceFamilies = [
  ['received', 'network_receive_bytes_total'],
  ['sent', 'network_transmit_bytes_total'],
  ['read', 'disk_read_bytes_total'],
  ['written', 'disk_written_bytes_total'],
] as const;

/**
 * The readings of each instance, by `PROJECT/NAME`.
 * @param agents the result of `readAgents`
 * @param memory the result of `readInstanceMemory`
 */
export function readUsage(
  text: Buffer,
  metricPrefix: string,
  agents: ReadonlyMap<string, boolean>,
  memory: readonly MemoryFacts[],
): ReadonlyMap<string, UsageReadings> {
  const usage = new Map<string, UsageReadings>();
  const readingsOf = (project: string | undefined, name: string | undefined): UsageReadings | undefined => {
    if (project === undefined || name === undefined) return undefined;
    const id = `${project}/${name}`;
    if (!usage.has(id)) usage.set(id, emptyReadings(project, name, agents.get(id) === false));
    return usage.get(id);
  };
  for (const { labels, value } of readFamily(text, `${metricPrefix}cpu_seconds_total`)) {
    const readings = readingsOf(labels.get('project'), labels.get('name'));
    if (!idleModes.has(labels.get('mode'))) readings?.cpu.set(`${labels.get('cpu')} ${labels.get('mode')}`, value);
  }
  for (const [quantity, family] of deviceFamilies)
    for (const { labels, value } of readFamily(text, metricPrefix + family))
      readingsOf(labels.get('project'), labels.get('name'))?.[quantity].set(labels.get('device') ?? '', value);
  markContainersOnZfs(usage, text, metricPrefix);

  for (const { bytes, name, project } of memory) (readingsOf(project, name) as UsageReadings).memoryBytes = bytes;
  const withoutMemory = [...usage].filter(
    ([, { isFromQemu, memoryBytes }]) => !isFromQemu && memoryBytes === undefined,
  );
  if (withoutMemory.length > 0) {
    const unavailable = readUnavailableMemory(text, metricPrefix);
    for (const [id, readings] of withoutMemory) readings.memoryBytes = unavailable.get(id);
  }
  return usage;
}

/** Unlike the driver of the pool, the file system also shows a dir pool on ZFS, and spares a ZFS block volume. */
function markContainersOnZfs(usage: ReadonlyMap<string, UsageReadings>, text: Buffer, metricPrefix: string): void {
  for (const { labels } of readFamily(text, `${metricPrefix}filesystem_size_bytes`)) {
    if (labels.get('fstype') !== 'zfs' || labels.get('mountpoint') !== '/') continue;
    const readings = usage.get(`${labels.get('project')}/${labels.get('name')}`);
    // Some releases omit the label `type` from the file systems of containers.
    if (readings) readings.isOnZfs = labels.get('type') !== 'virtual-machine';
  }
}

/** A total with a missing summand is unknown. */
export function forgetIncomplete(usage: ReadonlyMap<string, UsageReadings>, leftOut: readonly LeftOut[]): void {
  for (const { affectsFacts, instance, kind } of leftOut) {
    const readings = usage.get(instance);
    if (!readings || !affectsFacts) continue;
    if (kind === 'interfaces') for (const counters of [readings.received, readings.sent]) counters.clear();
    if (kind === 'disks') for (const counters of [readings.read, readings.written]) counters.clear();
  }
}

const emptyReadings = (project: string, name: string, isFromQemu: boolean): UsageReadings => ({
  project,
  name,
  isFromQemu,
  isOnZfs: false,
  memoryBytes: undefined,
  cpu: new Map(),
  received: new Map(),
  sent: new Map(),
  read: new Map(),
  written: new Map(),
});
