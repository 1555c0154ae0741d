import type { FactsView } from '../engine/insight.ts';
import type { Snapshot } from '../engine/snapshot.ts';
import { currentNodeFacts, hasNodeExporter } from '../model/hosts.ts';
import { instanceName } from '../model/index-of-instances.ts';
import { instanceDisks } from '../model/instance-disks.ts';
import { withReserve } from '../model/storage-pools.ts';
import { listVolumes } from '../model/volumes.ts';
import { IDLE_CPU_MODES, type LxdFacts } from '../sources/lxd/facts.ts';
import type { Measure } from './measures.ts';
import { readHost } from './read-host.ts';
import { byFirst, byPair, type Recording, recordCounters, recordGauges } from './recording.ts';
import { sumSamples } from './samples.ts';

const idleModes: ReadonlySet<string | undefined> = new Set(IDLE_CPU_MODES.split('|'));

/** Bridges, tunnels and veths in a guest carry the same packets as its real interfaces, or only local ones. */
const innerDevices = /^(lo$|docker|br-|veth|virbr|lxdbr|incusbr|cni|flannel|cali|tun|tap|wg|tailscale|vrrp)/;
/** Partitions and mapped devices of a guest count the same operations as its disks. */
const innerDisks = /^((s|v|xv)d[a-z]+\d+$|nvme\d+n\d+p|dm-|loop|md\d|zram)/;

/** For LXD and Incus. Each target has only some of these families. */
export function readLxd(snapshot: Snapshot, recording: Recording, facts: FactsView): void {
  readInstances(snapshot, recording);
  readMemory(snapshot, recording);
  readCpu(snapshot, recording, facts);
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
  const pools = new Map(poolUse.map((pool) => [`${pool.name}/${pool.member}`, withReserve(facts, pool)]));
  for (const [id, { total }] of ofPools('used_bytes'))
    recording.gauge('poolUsed', id, pools.get(id)?.usedBytes ?? total);
  recordGauges(recording, 'poolSize', ofPools('size_bytes'));
}

/** The values of node_exporter take precedence. */
function readServer(snapshot: Snapshot, recording: Recording, facts: FactsView): void {
  const { source, target } = snapshot;
  readHost(snapshot, recording, facts);
  if (currentNodeFacts(facts, target).hostLoad !== undefined) return;
  const loads = sumSamples(snapshot, `${source}_cluster_member_load_average`, ['member', 'window'], (labels) =>
    labels[1] === '1m' ? labels[0] : undefined,
  );
  recordGauges(recording, 'serverLoad', loads);
}

/** Sums a family by instance, for the values of a third label that `counts` accepts. */
const sumByInstance = (snapshot: Snapshot, family: string, label: string, counts: (value: string) => boolean) =>
  sumSamples(snapshot, `${snapshot.source}_${family}`, ['project', 'name', label], (labels) =>
    counts(labels[2] as string) ? byPair(labels) : undefined,
  );

function readInstances(snapshot: Snapshot, recording: Recording): void {
  const ofQemu = new Set((snapshot.facts as Partial<LxdFacts>).withoutAgent);
  const count = (measure: Measure, family: string, ignored: RegExp) => {
    // QEMU and the agent have different counters. A change of `parts` begins a new rate.
    for (const [id, sum] of sumByInstance(snapshot, family, 'device', (device) => !ignored.test(device)))
      recording.counter(measure, id, ofQemu.has(id) ? { total: sum.total, parts: -sum.parts } : sum);
  };
  count('instanceReceive', 'network_receive_bytes_total', innerDevices);
  count('instanceSend', 'network_transmit_bytes_total', innerDevices);
  count('instanceRead', 'disk_read_bytes_total', innerDisks);
  count('instanceWrite', 'disk_written_bytes_total', innerDisks);
}

/** Needs the facts of all targets: the members report file systems, and the list of instances has the devices. */
export function recordVolumes(facts: FactsView, recording: Recording): void {
  // The allocated blocks of a stopped virtual machine must not continue the series of its file system.
  const volumes = listVolumes(facts).filter(({ isUpperBound, kind }) => !isUpperBound || kind === 'custom');
  for (const { id, usedBytes } of volumes) recording.gauge('volumeUsed', id, usedBytes);
  for (const disk of instanceDisks(facts)) {
    if (!disk.isRoot) continue;
    recording.gauge('instanceDiskUsed', instanceName(disk), disk.usedBytes);
    recording.gauge('instanceDiskSize', instanceName(disk), disk.sizeBytes);
  }
}

const countInstances = ({ source, texts }: Snapshot): number =>
  texts.reduce((sum, families) => sum + (families.get(`${source}_memory_MemTotal_bytes`)?.series ?? 0), 0);

function readMemory(snapshot: Snapshot, recording: Recording): void {
  const { memoryWithoutCache = [], withoutAgent = [] } = snapshot.facts as Partial<LxdFacts>;
  for (const memory of memoryWithoutCache) recording.gauge('instanceMemory', instanceName(memory), memory.bytes);
  const ofInstances = (field: string) => sumByInstance(snapshot, `memory_${field}_bytes`, '', () => true);
  if (countInstances(snapshot) <= memoryWithoutCache.length + withoutAgent.length) return;
  // Some instances do not report their page cache.
  const known = new Set([...memoryWithoutCache.map(instanceName), ...withoutAgent]);
  const available = ofInstances('MemAvailable');
  for (const [id, { total }] of ofInstances('MemTotal')) {
    const used = total - (available.get(id)?.total ?? Number.NaN);
    if (!known.has(id) && used >= 0) recording.gauge('instanceMemory', id, used);
  }
}

/** Without node_exporter, the CPU time of the instances stands for that of their server. */
function readCpu(snapshot: Snapshot, recording: Recording, facts: FactsView): void {
  const instances = sumByInstance(snapshot, 'cpu_seconds_total', 'mode', (mode) => !idleModes.has(mode));
  const { host, memoryWithoutCache, withoutAgent } = snapshot.facts as Partial<LxdFacts>;
  const unknown = new Set(withoutAgent);
  const rates = [...instances]
    .filter(([id]) => !unknown.has(id))
    .map(([id, sum]) => recording.counter('instanceCpu', id, sum));
  if (!host || host.cpus === 0 || hasNodeExporter(facts, host.member)) return;
  const known = rates.filter((rate) => !Number.isNaN(rate));
  const hasNoInstance = rates.length === 0 && memoryWithoutCache?.length === 0 && countInstances(snapshot) === 0;
  if (known.length > 0 || hasNoInstance)
    recording.gauge('serverCpu', host.member, known.reduce((sum, rate) => sum + rate, 0) / host.cpus);
}
